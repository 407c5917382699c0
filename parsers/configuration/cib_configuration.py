"""Reads the configuration of a CIB: resources, constraints, properties, defaults, nodes.

parsers.configuration.cib_snapshot reads the cluster's state from the same document.  Sources: Pacemaker's xml/*.rng for
0.6 to 3.0.  Heartbeat 2 has `<attributes>` between a set and its nvpairs, underscores where later versions have dashes,
and `master_slave`.
"""

from collections.abc import Callable
from dataclasses import replace

from ha_report.cluster.model.configuration import Configuration
from parsers.configuration.builder import ConfigurationBuilder, ResourceDraft, Settings, build_operation
from parsers.configuration.cib_constraints import read_colocation, read_location, read_order, read_ticket
from parsers.configuration.cib_elements import CibDocument
from parsers.text.xml_tree import XmlElement

FORMAT = "cib"

_KINDS = {
    "primitive": "primitive",
    "template": "template",
    "group": "group",
    "clone": "clone",
    "master": "master",
    "master_slave": "master",
    "bundle": "bundle",
}
_CONTAINERS = ("docker", "podman", "rkt")


def read(root: XmlElement, file: str) -> Configuration:
    """Return the configuration in a CIB or a part of it, such as its resources."""
    builder = ConfigurationBuilder(FORMAT, file)
    document = CibDocument(builder, root)
    for section in root.iter("crm_config", "nodes", "resources", "constraints", "rsc_defaults", "op_defaults"):
        elements = [section] if section.tag.endswith("_defaults") else section.children
        for element in elements:
            read_element(element, document)
    return replace(builder.build(), is_cut_off=(root.find("configuration") or root).is_cut_off)


def read_element(element: XmlElement, document: CibDocument) -> None:
    """Read a configuration element and its descendants; unsupported elements are ignored."""
    if element.tag in _KINDS:
        for resource in element.iter(*_KINDS):
            _read_resource(resource, document)
    elif reader := _READERS.get(element.tag):
        reader(element, document)


def _settings(parent: XmlElement, tag: str, document: CibDocument) -> Settings:
    """Return the settings in an element's attribute sets named `tag`."""
    settings = Settings()
    for child in parent.findall(tag):
        _add_set(document.resolve(child), settings, document)
    return settings


def _add_set(element: XmlElement, settings: Settings, document: CibDocument) -> None:
    has_rule = element.find("rule") is not None
    for entry in element.iter("nvpair"):
        pair = document.resolve(entry)
        name, value = entry.get("name") or pair.get("name"), pair.get("value")
        if name and value is not None:
            settings.add(name, value, document.source(pair), has_rule=has_rule)


def _read_resource(element: XmlElement, document: CibDocument) -> None:
    name = element.get("id")
    if not name:
        return
    draft = document.builder.add(ResourceDraft(name, _KINDS[element.tag], document.source(element)))
    draft.agent, draft.template = _agent(element), element.get("template")
    draft.description = element.get("description")
    draft.parameters = _settings(element, "instance_attributes", document)
    draft.meta = _settings(element, "meta_attributes", document)
    draft.children = [child.attrib["id"] for child in element.children if child.tag in _KINDS and child.get("id")]
    if element.tag == "bundle":
        for part in element.children:
            if part.tag in (*_CONTAINERS, "network"):
                _add_attributes(part, draft.parameters, document)
    _add_operations(element, draft, document)


def _agent(element: XmlElement) -> str | None:
    parts = [part for name in ("class", "provider", "type") if (part := element.get(name))]
    if element.get("type") and element.tag in ("primitive", "template"):
        return ":".join(parts)
    return None


def _add_attributes(element: XmlElement, settings: Settings, document: CibDocument) -> None:
    for name, value in element.attrib.items():
        if name != "id":
            settings.add(name, value, document.source(element))


def _add_operations(element: XmlElement, draft: ResourceDraft, document: CibDocument) -> None:
    for parent in element.findall("operations"):
        for entry in document.resolve(parent).findall("op"):
            attributes = {
                name.replace("_", "-"): value for name, value in entry.attrib.items() if name != "description"
            }
            for tag in ("instance_attributes", "meta_attributes") if entry.children else ():
                attributes = _settings(entry, tag, document).values | attributes
            draft.operations.append(build_operation(entry.attrib.get("name", ""), attributes, document.source(entry)))


def _read_properties(element: XmlElement, document: CibDocument) -> None:
    settings = Settings()
    _add_set(document.resolve(element), settings, document)
    document.builder.property_sets.append((element.attrib.get("id", ""), settings))


def _read_defaults(element: XmlElement, document: CibDocument) -> None:
    builder = document.builder
    settings = builder.rsc_defaults if element.tag == "rsc_defaults" else builder.op_defaults
    for child in element.findall("meta_attributes"):
        _add_set(document.resolve(child), settings, document)


def _read_node(element: XmlElement, document: CibDocument) -> None:
    name = element.get("uname") or element.get("id")
    if name:
        document.builder.nodes[name] = _settings(element, "instance_attributes", document).values


_READERS: dict[str, Callable[[XmlElement, CibDocument], None]] = {
    "rsc_location": read_location,
    "rsc_colocation": read_colocation,
    "rsc_order": read_order,
    "rsc_ticket": read_ticket,
    "cluster_property_set": _read_properties,
    "rsc_defaults": _read_defaults,
    "op_defaults": _read_defaults,
    "node": _read_node,
}
