r"""Resources in the crm shell's syntax, each with a first line and indented lines.

    primitive r_ip IPaddr2 \
            params ip=192.168.200.50 nic=eth1 \
            op monitor interval=10s

Sources: https://crmsh.github.io/man/, and what crmsh 4.4 prints.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ha_report.cluster.crm_shell.rules import render_rule
from ha_report.cluster.crm_shell.words import (
    RESOURCES,
    NotExpressible,
    bare_word,
    description_lines,
    ordered_children,
    render_attributes,
    render_pair,
    require_no_children,
    require_only,
    word_without_colon,
)

SET_KEYWORDS = {"instance_attributes": "params", "meta_attributes": "meta", "utilization": "utilization"}
SETS_OF_OPERATION = {"instance_attributes": "op_params", "meta_attributes": "op_meta"}
SETS_OF_NODE = {"instance_attributes": "attributes", "utilization": "utilization"}
MASKED_NAME_PREFIX = "passw"  # crmsh hides values whose names have this prefix, except in XML
MASKED_VALUE = "******"
# Keywords: as the name of a parameter without a value, crmsh would misread them.
RESERVED_WORDS = ("rule", "operations", "op", *SET_KEYWORDS.values(), *SETS_OF_OPERATION.values())
CONTAINERS = ("docker", "podman", "rkt")
MAPPINGS = {"network": "port-mapping", "storage": "storage-mapping"}


class CibReferences(NamedTuple):
    """The ids, references and nodes of the whole configuration, which single statements depend on."""

    ids: frozenset[str]
    referenced: frozenset[str]  # by an id-ref
    nodes: tuple[str, ...]  # unames


def render_primitive(element: Element, references: CibReferences) -> list[str]:
    """Return a primitive or a template of primitives."""
    require_only(element, "id", "class", "provider", "type", "template", "description")
    keyword = "primitive" if element.tag == "primitive" else "rsc_template"
    _require_expressible_order(element)
    lines = [f"{keyword} {bare_word(element.get('id'))} {_agent_name(element)}", *description_lines(element)]
    for child in element:
        if child.tag == "operations":
            lines += _render_operations(child, references)
        else:
            lines.append(render_attribute_set(child, SET_KEYWORDS, references))
    return lines


def _agent_name(element: Element) -> str:
    """Return class, provider and type; for ocf:heartbeat the type is enough."""
    template = element.get("template")
    if template is not None:
        require_only(element, "id", "template", "description")
        return f"@{bare_word(template)}"
    names = [element.get("class"), element.get("provider"), element.get("type")]
    if names[:2] == ["ocf", "heartbeat"]:
        return bare_word(names[2])
    if (names[0] == "ocf") is not (names[1] is not None):
        raise NotExpressible(names[0])
    return ":".join(bare_word(name) for name in names if name is not None)


def render_attribute_set(element: Element, keywords: dict[str, str], references: CibReferences) -> str:
    """Return a set of attributes on one line: `params 5: rule #uname eq node01 nic=eth1`."""
    require_only(element, "id", "id-ref", "score")
    keyword = keywords.get(element.tag)
    if keyword is None:
        raise NotExpressible(element.tag)
    if "id-ref" in element.attrib:
        require_only(element, "id-ref")
        require_no_children(element)
        return f"{keyword} $id-ref={bare_word(element.get('id-ref'))}"
    return " ".join([keyword, *_id_and_score(element, references), *render_set_entries(element, references)])


def _id_and_score(element: Element, references: CibReferences) -> Iterator[str]:
    """Yield id and score; crmsh prints the id of a set that others refer to only for utilization."""
    identifier, weight = element.get("id"), element.get("score")
    if element.tag == "utilization" and identifier in references.referenced:
        yield f"$id={bare_word(identifier)}"
    if weight is not None:
        yield f"{bare_word(weight)}:"


def _require_expressible_order(element: Element) -> None:
    """Raise NotExpressible if a set follows a reference to one of its kind: crmsh would read them in reverse order."""
    referring = set()
    for child in element:
        if "id-ref" in child.attrib:
            referring.add(child.tag)
        elif child.tag in referring:
            raise NotExpressible(child.tag)


def render_set_entries(element: Element, references: CibReferences) -> Iterator[str]:
    """Yield the rules of a set, then its names and values."""
    for child in element:
        if child.tag == "rule":
            yield render_rule(child, references.referenced)
        elif child.tag == "nvpair":
            yield _render_nvpair(child, references)
        else:
            raise NotExpressible(child.tag)


def _render_nvpair(element: Element, references: CibReferences) -> str:
    require_only(element, "id", "id-ref", "name", "value")
    require_no_children(element)
    reference, name, text = (element.get(attribute) for attribute in ("id-ref", "name", "value"))
    if reference is not None:
        return _render_nvpair_reference(element, reference, references)
    if name is None or (text is None and name in RESERVED_WORDS):
        raise NotExpressible(name)
    if text is None:
        return render_pair(name, "").removesuffix('=""')
    rendered = render_pair(name, text)
    if name.startswith(MASKED_NAME_PREFIX):
        return f'{name}="{MASKED_VALUE}"'
    return rendered


def _render_nvpair_reference(element: Element, reference: str, references: CibReferences) -> str:
    require_only(element, "id-ref", "name")
    if reference not in references.ids:
        raise NotExpressible(reference)
    name = element.get("name")
    if name is None:
        return f"@{bare_word(reference)}"
    return f"@{bare_word(reference)}:{bare_word(name)}"


def _render_operations(element: Element, references: CibReferences) -> Iterator[str]:
    require_only(element, "id", "id-ref")
    if "id-ref" in element.attrib:
        require_only(element, "id-ref")
        yield f"operations  $id-ref={bare_word(element.get('id-ref'))}"  # crmsh writes two blanks
    elif "id" in element.attrib:
        yield f"operations $id={bare_word(element.get('id'))}"
    elif not len(element):
        raise NotExpressible(element.tag)
    for operation in element:
        yield from _render_operation(operation, references)


def _render_operation(element: Element, references: CibReferences) -> Iterator[str]:
    """Yield an operation's lines; like crmsh, with its description twice."""
    if element.tag != "op":
        raise NotExpressible(element.tag)
    _require_expressible_order(element)
    yield " ".join(["op", bare_word(element.get("name")), *render_attributes(element, "id", "name")])
    yield from description_lines(element)
    for child in element:
        yield render_attribute_set(child, SETS_OF_OPERATION, references)


def render_group_or_clone(element: Element, references: CibReferences) -> list[str]:
    """Return a group, a clone, or a "master" of Pacemaker 1, with the names of its members."""
    require_only(element, "id", "description")
    keyword = {"master": "ms"}.get(element.tag, element.tag)
    members = [bare_word(child.get("id")) for child in element if child.tag in RESOURCES]
    if not members:
        raise NotExpressible(element.tag)
    _require_expressible_order(element)
    sets = [render_attribute_set(child, SET_KEYWORDS, references) for child in element if child.tag not in RESOURCES]
    return [" ".join([keyword, bare_word(element.get("id")), *members]), *description_lines(element), *sets]


def render_bundle(element: Element, references: CibReferences) -> list[str]:
    """Return a bundle, which crmsh can express only if the container is the first child."""
    require_only(element, "id", "description")
    parts = ordered_children(element)
    if not parts or parts[0].tag not in CONTAINERS:
        raise NotExpressible(element.tag)
    _require_expressible_order(element)
    return [
        f"bundle {bare_word(element.get('id'))}",
        *description_lines(element),
        *(_render_bundle_child(part, references) for part in parts),
    ]


def _render_bundle_child(element: Element, references: CibReferences) -> str:
    if element.tag == "primitive":
        return f"primitive {bare_word(element.get('id'))}"
    if element.tag in SET_KEYWORDS:
        return render_attribute_set(element, SET_KEYWORDS, references)
    if element.tag not in (*CONTAINERS, *MAPPINGS):
        raise NotExpressible(element.tag)
    return " ".join([element.tag, *render_attributes(element), *_mappings(element)])


def _mappings(element: Element) -> Iterator[str]:
    for child in element:
        require_no_children(child)
        if child.tag != MAPPINGS.get(element.tag):
            raise NotExpressible(child.tag)
        yield " ".join([child.tag, *render_attributes(child)])


def render_node(element: Element, references: CibReferences) -> list[str]:
    """Return a node: `node 1: node01`, or `node node01` where the id is its name."""
    require_only(element, "id", "uname", "type", "description")
    _require_expressible_order(element)
    name, kind = word_without_colon(element.get("uname")), element.get("type")
    rendered = name if element.get("id") == name else f"{_node_id(element)}: {name}"
    head = f"node {rendered}"
    if kind not in (None, "normal"):
        head += f":{bare_word(kind)}"
    return [
        head,
        *description_lines(element),
        *(render_attribute_set(child, SETS_OF_NODE, references) for child in element),
    ]


def _node_id(element: Element) -> str:
    """Return the id of a node; crmsh would read one with a dot as a name."""
    node_id = word_without_colon(element.get("id"))
    if "." in node_id:
        raise NotExpressible(node_id)
    return node_id


Renderer = Callable[[Element, CibReferences], list[str]]
RENDERERS: dict[str, Renderer] = {
    "node": render_node,
    "template": render_primitive,
    "primitive": render_primitive,
    "bundle": render_bundle,
    "group": render_group_or_clone,
    "master": render_group_or_clone,
    "clone": render_group_or_clone,
}
