"""Converts a CIB to the crm shell's syntax, as `crm configure show` prints it.

This needs neither crmsh nor a running cluster.  What the syntax cannot express is
written as crmsh writes it, `xml <element .../>`: nothing of the configuration is lost.
The result was compared with crmsh 4.4 in Debian; for some CIBs where that version fails, this module still works.
"""

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ha_report.cluster.crm_shell import cluster, constraints, resources
from ha_report.cluster.crm_shell.resources import CibReferences
from ha_report.cluster.crm_shell.words import (
    COLLECTIVE_RESOURCES,
    LINE_CONTINUATION,
    RESOURCES,
    NotExpressible,
    xml_statement,
)

OBJECT_SECTIONS = ("nodes", "constraints", "tags", "acls", "alerts")
# The keyword of a set, which depends on its section.
SETTING_KEYWORDS = {
    ("crm_config", "cluster_property_set"): "property",
    ("rsc_defaults", "meta_attributes"): "rsc_defaults",
    ("op_defaults", "meta_attributes"): "op_defaults",
}
SECTIONS_OF_SETTINGS = frozenset(section for section, _ in SETTING_KEYWORDS)
# Kinds in one row are sorted together, by their ids.
STATEMENT_ORDER = (
    ("node",),
    ("template",),
    ("primitive",),
    ("bundle",),
    ("group",),
    ("master",),
    ("clone",),
    ("tag",),
    ("rsc_colocation", "rsc_location", "rsc_order"),
    ("rsc_ticket", "fencing-topology"),
    ("property",),
    ("rsc_defaults",),
    ("op_defaults",),
    ("acl_role",),
    ("acl_target", "acl_group", "acl_user"),
    ("alert",),
)
_RANKS = {kind: rank for rank, kinds in enumerate(STATEMENT_ORDER) for kind in kinds}
RENDERERS = resources.RENDERERS | constraints.RENDERERS | cluster.RENDERERS


def crm_syntax(cib: Element, *, is_exact: bool = False) -> str:
    """Return the configuration of a CIB, a statement for each object, in crmsh's order.

    With `is_exact`, it differs from what crmsh prints where crmsh would load other values from that.
    """
    configuration = cib if cib.tag == "configuration" else cib.find("configuration")
    if configuration is None:
        return ""
    references = _references(configuration)
    objects = sorted(_objects(configuration), key=_sort_key)
    return "".join(f"{_statement(kind, element, references, is_exact=is_exact)}\n" for kind, element in objects)


def one_line_statement(element: Element) -> str | None:
    """Return the statement of one resource, constraint or the like; None if the syntax cannot express it."""
    renderer = RENDERERS.get(element.tag)
    try:
        if renderer is None:
            return None
        return " ".join(renderer(element, CibReferences(frozenset(), frozenset(), ())))
    except NotExpressible:
        return None


def _references(configuration: Element) -> CibReferences:
    """Return ids, references and nodes; crmsh ignores references from a rule inside a rule."""
    ids, referenced = set(), set()
    for parent in configuration.iter():
        for child in parent:
            ids.add(child.get("id", ""))
            if (parent.tag, child.tag) != ("rule", "rule"):
                referenced.add(child.get("id-ref", ""))
    unames = tuple(name for element in configuration.iterfind("nodes/node") if (name := element.get("uname")))
    return CibReferences(frozenset(ids), frozenset(referenced), unames)


def _sort_key(kind_and_element: tuple[str, Element]) -> tuple[int, str]:
    kind, element = kind_and_element
    default_id = kind if kind == "fencing-topology" else ""
    return _RANKS.get(kind, len(STATEMENT_ORDER)), element.get("id", default_id)


def _objects(configuration: Element) -> Iterator[tuple[str, Element]]:
    """Yield each object with its kind, also resources inside groups and clones."""
    for section in configuration:
        if section.tag == "resources":
            yield from _resources(section)
        elif section.tag in OBJECT_SECTIONS or section.tag in SECTIONS_OF_SETTINGS:
            yield from ((SETTING_KEYWORDS.get((section.tag, child.tag), child.tag), child) for child in section)
        else:
            yield section.tag, section


def _resources(section: Element) -> Iterator[tuple[str, Element]]:
    """Yield the resources and their members, which the statement of a group or clone only names."""
    pending = list(section)
    while pending:
        element = pending.pop()
        yield element.tag, element
        if element.tag in COLLECTIVE_RESOURCES:
            pending.extend(child for child in element if child.tag in RESOURCES)


def _statement(kind: str, element: Element, references: CibReferences, *, is_exact: bool) -> str:
    renderer = RENDERERS.get(kind)
    try:
        if renderer is None:
            return xml_statement(element, is_exact=is_exact)
        return (LINE_CONTINUATION + "\t").join(renderer(element, references))
    except NotExpressible:
        return xml_statement(element, is_exact=is_exact)
