"""Cluster-wide configuration in the crm shell's syntax: properties, fencing levels, tags, access rights, alerts.

Sources: https://crmsh.github.io/man/, and what crmsh 4.4 prints.
"""

import re
from collections.abc import Callable, Iterator
from itertools import pairwise, takewhile
from xml.etree.ElementTree import Element

from ha_report.cluster.crm_shell.resources import CibReferences, Renderer, render_attribute_set, render_set_entries
from ha_report.cluster.crm_shell.words import (
    NotExpressible,
    bare_word,
    description_lines,
    identifier,
    quoted_value,
    require_no_children,
    require_only,
)
from ha_report.common.safe_regex import lazy_compile

SETS_OF_ALERT = {"meta_attributes": "meta", "instance_attributes": "attributes"}
SELECT_KEYWORDS = {"select_nodes": "nodes", "select_fencing": "fencing", "select_resources": "resources"}
# In crmsh's order.
ACL_WORDS = {"description": "description=", "attribute": "attr:", "object-type": "type:", "reference": "ref:"}
OLD_ACL_TAGS = ("read", "write", "deny", "role_ref")
OLD_ACL_WORDS = ("ref", "tag", "attribute")

_NVPAIR = r"(?:/nvpair\[@name='(?P<attribute>[^']*)'\])?"
_RESOURCE = r"//primitive\[@id='(?P<id>[^']*)'\]"
XPATH_SHORTCUTS = {
    name: lazy_compile(pattern)
    for name, pattern in {
        "cib": "/cib",
        "status": "/cib/status",
        "node": r"//nodes/node(?:\[@uname='(?P<id>[^']*)'\])?",
        "nodeattr": f"//nodes/node/instance_attributes{_NVPAIR}",
        "nodeutil": r"//nodes/node/utilization(?:\[@uname='(?P<id>[^']*)'\])?",
        "property": f"//crm_config/cluster_property_set{_NVPAIR}",
        "meta": f"{_RESOURCE}/meta_attributes{_NVPAIR}",
        "params": f"{_RESOURCE}/instance_attributes{_NVPAIR}",
        "utilization": f"{_RESOURCE}/utilization",
        "location": r"//rsc_location\[@id='cli-prefer-(?P<id>[^']*)' and @rsc='(?P=id)'\]",
    }.items()
}


def settings_renderer(keyword: str) -> Renderer:
    """Return a renderer for a set of properties or defaults, with a line for each value."""

    def lines(element: Element, references: CibReferences) -> list[str]:
        require_only(element, "id")
        return [f"{keyword} {bare_word(element.get('id'))}:", *render_set_entries(element, references)]

    return lines


def render_tag(element: Element, _references: CibReferences) -> list[str]:
    """Return a tag with its objects."""
    require_only(element, "id")
    return [" ".join(["tag", bare_word(element.get("id")), *_child_ids(element, "obj_ref")])]


def _child_ids(element: Element, tag_of_name: str) -> list[str]:
    """Return the names that an element lists; crmsh cannot express an empty list."""
    for child in element:
        require_only(child, "id")
        require_no_children(child)
        if child.tag != tag_of_name:
            raise NotExpressible(child.tag)
    names = [bare_word(child.get("id")) for child in element]
    if not names or not all(name[0].isalpha() or name[0] == "_" for name in names):
        raise NotExpressible(element.tag)
    return names


def render_topology(element: Element, references: CibReferences) -> list[str]:
    """Return the devices of each level for each target, or once if they are the same for all nodes."""
    require_only(element)
    levels: dict[str, list[tuple[int, str]]] = {}
    for child in element:
        levels.setdefault(_level_target(child), []).append(_index_and_devices(child))
    devices_by_target = {target: " ".join(_devices_by_level(levels, target)) for target in levels}
    if len(set(devices_by_target.values())) == 1 and len(devices_by_target) == len(references.nodes):
        if set(devices_by_target) != {f"{node}:" for node in references.nodes}:  # crmsh would read other targets back
            raise NotExpressible(element.tag)
        return [f"fencing_topology {devices_by_target.popitem()[1]}"]
    return ["fencing_topology", *(f"{target} {devices}" for target, devices in devices_by_target.items())]


def _level_target(element: Element) -> str:
    if element.tag != "fencing-level":
        raise NotExpressible(element.tag)
    target, pattern, attribute = (element.get(f"target{what}") for what in ("", "-pattern", "-attribute"))
    if target is not None:
        require_only(element, "id", "index", "devices", "target")
        return f"{bare_word(target)}:"
    if pattern is not None:
        require_only(element, "id", "index", "devices", "target-pattern")
        return f"pattern:{bare_word(pattern)}"
    require_only(element, "id", "index", "devices", "target-attribute", "target-value")
    return f"attr:{bare_word(attribute)}={bare_word(element.get('target-value'))}"


def _index_and_devices(element: Element) -> tuple[int, str]:
    require_no_children(element)
    index = element.get("index", "")
    if not re.fullmatch("[1-9]", index):  # Pacemaker knows no others
        raise NotExpressible(index)
    return int(index), bare_word(element.get("devices"))


def _devices_by_level(levels: dict[str, list[tuple[int, str]]], target: str) -> list[str]:
    """Return the devices of the levels 1, 2 and so on; crmsh does not print the numbers."""
    ordered = sorted(levels[target])
    if sorted(levels[target], key=_devices) != sorted(ordered, key=_devices):  # levels with equal devices, out of order
        raise NotExpressible(target)
    before = _earlier_level_count(levels, target) if target.startswith("attr:") else 0
    if [index - before for index, _ in ordered] != list(range(1, len(ordered) + 1)):
        raise NotExpressible(target)
    return [devices for _, devices in ordered]


def _devices(level: tuple[int, str]) -> str:
    return level[1]


def _earlier_level_count(levels: dict[str, list[tuple[int, str]]], target: str) -> int:
    """Return the number of earlier levels for the same node attribute: crmsh counts them together."""
    earlier = takewhile(lambda other: other != target, levels)
    attribute = target.partition("=")[0]
    return sum(len(levels[other]) for other in earlier if other.partition("=")[0] == attribute)


def render_acl_role(element: Element, _references: CibReferences) -> list[str]:
    """Return the permissions of a role; before Pacemaker 1.1.12 a user could have permissions, too."""
    require_only(element, "id", "description")
    if not len(element) and "description" not in element.attrib:
        raise NotExpressible(element.tag)
    keyword = "role" if element.tag == "acl_role" else "user"
    return [f"{keyword} {bare_word(element.get('id'))}", *description_lines(element), *map(_render_permission, element)]


def _render_permission(element: Element) -> str:
    require_no_children(element)
    if element.tag in OLD_ACL_TAGS:
        return _render_old_permission(element)
    if element.tag != "acl_permission":
        raise NotExpressible(element.tag)
    require_only(element, "id", "kind", "xpath", *ACL_WORDS)
    path = element.get("xpath")
    conditions = [
        f"{sign}{quoted_value(element.attrib[name])}" for name, sign in ACL_WORDS.items() if name in element.attrib
    ]
    words = [bare_word(element.get("kind")), *conditions]
    if path is not None:
        words.append(_xpath(path))
    return " ".join(words)


def _render_old_permission(element: Element) -> str:
    if element.tag == "role_ref":
        require_only(element, "id")
        return f"role:{bare_word(element.get('id'))}"
    require_only(element, "id", "xpath", *OLD_ACL_WORDS)
    path = element.get("xpath")
    conditions = [f"{name}:{bare_word(element.attrib[name])}" for name in OLD_ACL_WORDS if name in element.attrib]
    if path is None:
        return " ".join([element.tag, *conditions])
    return " ".join([element.tag, _xpath(path), *conditions])


def _xpath(path: str) -> str:
    """Return a path, or crmsh's shortcut for it: `meta:r_ip:target-role`."""
    for name, pattern in XPATH_SHORTCUTS.items():
        if match := pattern.fullmatch(path):
            return ":".join([name, *(bare_word(part) for part in match.groups() if part is not None)])
    return f"xpath:{quoted_value(path)}"


def render_acl_target(element: Element, _references: CibReferences) -> list[str]:
    """Return the roles of a user or a group of users."""
    require_only(element, "id")
    return [f"{element.tag} {identifier(element.get('id'))}", *_child_ids(element, "role")]


def render_alert(element: Element, references: CibReferences) -> list[str]:
    """Return an alert agent with its recipients."""
    require_only(element, "id", "path", "description")
    path = element.get("path")
    if not path:
        raise NotExpressible(element.tag)
    _require_default_recipient_ids(element)
    head = [f"alert {bare_word(element.get('id'))} {quoted_value(path)}", *description_lines(element)]
    braces = _braces(element)
    return [*head, *(_render_alert_child(child, braces, references) for child in element)]


def _braces(element: Element) -> tuple[str, ...]:
    """Return the braces that recipients need if settings of the alert follow one of them."""
    tags = [child.tag for child in element]
    if "recipient" in tags and not SETS_OF_ALERT.keys().isdisjoint(tags[tags.index("recipient") :]):
        return "{", "}"
    for before, after in pairwise(element):
        if before.tag == "recipient" and len(before) and after.tag == "select":
            raise NotExpressible(after.tag)  # crmsh would read it as a setting of the recipient
    return ()


def _require_default_recipient_ids(element: Element) -> None:
    """Raise NotExpressible if recipients do not have the ids that crmsh gives them."""
    ids = [child.get("id") for child in element.iterfind("recipient")]
    if ids != [f"{element.get('id')}-recipient-{number}" for number in range(1, len(ids) + 1)]:
        raise NotExpressible(str(ids))


def _render_alert_child(element: Element, braces: tuple[str, ...], references: CibReferences) -> str:
    if element.tag == "recipient":
        return " ".join(["to", *braces[:1], *_recipient_words(element, references), *braces[1:]])
    if element.tag == "select":
        return " ".join(["select", *_select_words(element)])
    return render_attribute_set(element, SETS_OF_ALERT, references)


def _recipient_words(element: Element, references: CibReferences) -> Iterator[str]:
    require_only(element, "id", "value")
    recipient = element.get("value")
    if recipient is None or recipient in ("{", "}"):
        raise NotExpressible(recipient)
    yield quoted_value(recipient)
    yield from (render_attribute_set(child, SETS_OF_ALERT, references) for child in element)


def _select_words(element: Element) -> Iterator[str]:
    require_only(element)
    if not len(element):
        raise NotExpressible(element.tag)
    for child in element:
        require_only(child)
        if child.tag == "select_attributes":
            yield " ".join(["attributes", "{", *map(_attribute_name, child), "}"])
        elif child.tag in SELECT_KEYWORDS:
            require_no_children(child)
            yield SELECT_KEYWORDS[child.tag]
        else:
            raise NotExpressible(child.tag)


def _attribute_name(element: Element) -> str:
    require_only(element, "id", "name")
    require_no_children(element)
    if element.tag != "attribute":
        raise NotExpressible(element.tag)
    return bare_word(element.get("name"))


RENDERERS: dict[str, Callable[[Element, CibReferences], list[str]]] = {
    "tag": render_tag,
    "fencing-topology": render_topology,
    "acl_role": render_acl_role,
    "acl_user": render_acl_role,
    "acl_target": render_acl_target,
    "acl_group": render_acl_target,
    "alert": render_alert,
    "property": settings_renderer("property"),
    "rsc_defaults": settings_renderer("rsc_defaults"),
    "op_defaults": settings_renderer("op_defaults"),
}
