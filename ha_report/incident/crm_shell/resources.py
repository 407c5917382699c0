r"""Resources in the crm shell's syntax, each with a first line and indented lines.

    primitive r_ip IPaddr2 \
            params ip=192.168.200.50 nic=eth1 \
            op monitor interval=10s

Sources: https://crmsh.github.io/man/, and what crmsh 4.4 prints.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ha_report.incident.crm_shell.rules import rule
from ha_report.incident.crm_shell.words import (
    RESOURCES,
    NotExpressible,
    before_colon,
    children,
    description_lines,
    pair,
    pairs,
    require_no_children,
    require_only,
    word,
)

SETS = {"instance_attributes": "params", "meta_attributes": "meta", "utilization": "utilization"}
SETS_OF_OPERATION = {"instance_attributes": "op_params", "meta_attributes": "op_meta"}
SETS_OF_NODE = {"instance_attributes": "attributes", "utilization": "utilization"}
HIDDEN_NAMES = "passw"  # crmsh hides values whose names have this prefix, except in XML
HIDDEN = "******"
# Keywords: as the name of a parameter without a value, crmsh would misread them.
SECTIONS = ("rule", "operations", "op", *SETS.values(), *SETS_OF_OPERATION.values())
CONTAINERS = ("docker", "podman", "rkt")
MAPPINGS = {"network": "port-mapping", "storage": "storage-mapping"}


class CibReferences(NamedTuple):
    """The ids, references and nodes of the whole configuration, which single statements depend on."""

    ids: frozenset[str]
    referenced: frozenset[str]  # by an id-ref
    nodes: tuple[str, ...]  # unames


def primitive(element: Element, known: CibReferences) -> list[str]:
    """Return a primitive or a template of primitives."""
    require_only(element, "id", "class", "provider", "type", "template", "description")
    keyword = "primitive" if element.tag == "primitive" else "rsc_template"
    _require_expressible_order(element)
    lines = [f"{keyword} {word(element.get('id'))} {_agent(element)}", *description_lines(element)]
    for child in element:
        lines += _operations(child, known) if child.tag == "operations" else [settings(child, SETS, known)]
    return lines


def _agent(element: Element) -> str:
    """Return class, provider and type; for ocf:heartbeat the type is enough."""
    template = element.get("template")
    if template is not None:
        require_only(element, "id", "template", "description")
        return f"@{word(template)}"
    names = [element.get("class"), element.get("provider"), element.get("type")]
    if names[:2] == ["ocf", "heartbeat"]:
        return word(names[2])
    if (names[0] == "ocf") is not (names[1] is not None):
        raise NotExpressible(names[0])
    return ":".join(word(name) for name in names if name is not None)


def settings(element: Element, keywords: dict[str, str], known: CibReferences) -> str:
    """Return a set of attributes on one line: `params 5: rule #uname eq node01 nic=eth1`."""
    require_only(element, "id", "id-ref", "score")
    keyword = keywords.get(element.tag)
    if keyword is None:
        raise NotExpressible(element.tag)
    if "id-ref" in element.attrib:
        require_only(element, "id-ref")
        require_no_children(element)
        return f"{keyword} $id-ref={word(element.get('id-ref'))}"
    return " ".join([keyword, *_options(element, known), *values(element, known)])


def _options(element: Element, known: CibReferences) -> Iterator[str]:
    """Yield id and score; crmsh prints the id of a set that others refer to only for utilization."""
    identifier, weight = element.get("id"), element.get("score")
    if element.tag == "utilization" and identifier in known.referenced:
        yield f"$id={word(identifier)}"
    if weight is not None:
        yield f"{word(weight)}:"


def _require_expressible_order(element: Element) -> None:
    """Raise NotExpressible if a set follows a reference to one of its kind: crmsh would read them in reverse order."""
    referring = set()
    for child in element:
        if "id-ref" in child.attrib:
            referring.add(child.tag)
        elif child.tag in referring:
            raise NotExpressible(child.tag)


def values(element: Element, known: CibReferences) -> Iterator[str]:
    """Yield the rules of a set, then its names and values."""
    for child in element:
        if child.tag == "rule":
            yield rule(child, known.referenced)
        elif child.tag == "nvpair":
            yield _setting(child, known)
        else:
            raise NotExpressible(child.tag)


def _setting(element: Element, known: CibReferences) -> str:
    require_only(element, "id", "id-ref", "name", "value")
    require_no_children(element)
    reference, name, text = (element.get(attribute) for attribute in ("id-ref", "name", "value"))
    if reference is not None:
        return _referred(element, reference, known)
    if name is None or (text is None and name in SECTIONS):
        raise NotExpressible(name)
    shown = pair(name, text or "")
    if text is None:
        return shown.removesuffix('=""')
    return f'{name}="{HIDDEN}"' if name.startswith(HIDDEN_NAMES) else shown


def _referred(element: Element, reference: str, known: CibReferences) -> str:
    require_only(element, "id-ref", "name")
    if reference not in known.ids:
        raise NotExpressible(reference)
    name = element.get("name")
    return f"@{word(reference)}" if name is None else f"@{word(reference)}:{word(name)}"


def _operations(element: Element, known: CibReferences) -> Iterator[str]:
    require_only(element, "id", "id-ref")
    if "id-ref" in element.attrib:
        require_only(element, "id-ref")
        yield f"operations  $id-ref={word(element.get('id-ref'))}"  # crmsh writes two blanks
    elif "id" in element.attrib:
        yield f"operations $id={word(element.get('id'))}"
    elif not len(element):
        raise NotExpressible(element.tag)
    for operation in element:
        yield from _operation(operation, known)


def _operation(element: Element, known: CibReferences) -> Iterator[str]:
    """Yield an operation's lines; like crmsh, with its description twice."""
    if element.tag != "op":
        raise NotExpressible(element.tag)
    _require_expressible_order(element)
    yield " ".join(["op", word(element.get("name")), *pairs(element, "id", "name")])
    yield from description_lines(element)
    for child in element:
        yield settings(child, SETS_OF_OPERATION, known)


def group(element: Element, known: CibReferences) -> list[str]:
    """Return a group, a clone, or a "master" of Pacemaker 1, with the names of its members."""
    require_only(element, "id", "description")
    keyword = {"master": "ms"}.get(element.tag, element.tag)
    members = [word(child.get("id")) for child in element if child.tag in RESOURCES]
    if not members:
        raise NotExpressible(element.tag)
    _require_expressible_order(element)
    sets = [settings(child, SETS, known) for child in element if child.tag not in RESOURCES]
    return [" ".join([keyword, word(element.get("id")), *members]), *description_lines(element), *sets]


def bundle(element: Element, known: CibReferences) -> list[str]:
    """Return a bundle, which crmsh can express only if the container is the first child."""
    require_only(element, "id", "description")
    parts = children(element)
    if not parts or parts[0].tag not in CONTAINERS:
        raise NotExpressible(element.tag)
    _require_expressible_order(element)
    return [f"bundle {word(element.get('id'))}", *description_lines(element), *(_part(part, known) for part in parts)]


def _part(element: Element, known: CibReferences) -> str:
    if element.tag == "primitive":
        return f"primitive {word(element.get('id'))}"
    if element.tag in SETS:
        return settings(element, SETS, known)
    if element.tag not in (*CONTAINERS, *MAPPINGS):
        raise NotExpressible(element.tag)
    return " ".join([element.tag, *pairs(element), *_mappings(element)])


def _mappings(element: Element) -> Iterator[str]:
    for child in element:
        require_no_children(child)
        if child.tag != MAPPINGS.get(element.tag):
            raise NotExpressible(child.tag)
        yield " ".join([child.tag, *pairs(child)])


def node(element: Element, known: CibReferences) -> list[str]:
    """Return a node: `node 1: node01`, or `node node01` where the id is its name."""
    require_only(element, "id", "uname", "type", "description")
    _require_expressible_order(element)
    name, kind = before_colon(element.get("uname")), element.get("type")
    shown = name if element.get("id") == name else f"{_node_id(element)}: {name}"
    head = f"node {shown}" + (f":{word(kind)}" if kind not in (None, "normal") else "")
    return [head, *description_lines(element), *(settings(child, SETS_OF_NODE, known) for child in element)]


def _node_id(element: Element) -> str:
    """Return the id of a node; crmsh would read one with a dot as a name."""
    found = before_colon(element.get("id"))
    if "." in found:
        raise NotExpressible(found)
    return found


Renderer = Callable[[Element, CibReferences], list[str]]
RENDERERS: dict[str, Renderer] = {
    "node": node,
    "template": primitive,
    "primitive": primitive,
    "bundle": bundle,
    "group": group,
    "master": group,
    "clone": group,
}
