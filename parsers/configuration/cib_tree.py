"""Parses a CIB, standalone or embedded in other text, and completes partial CIBs."""

from pathlib import Path

from ha_report.cluster.config.cib_tree import Element
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.placement.cib.elements import ImplicitElement
from parsers.configuration import cib_sections
from parsers.text import xml_tree

_END = b"</cib>"
_SECTIONS = ("crm_config", "nodes", "resources", "constraints", "rsc_defaults", "op_defaults", "tags", "fencing-topology", "alerts", "acls")  # fmt: skip
# Attributes in which Heartbeat 2 has an underscore.
_HEARTBEAT_ATTRIBUTES = {
    name.replace("-", "_"): name
    for name in ("have-quorum", "dc-uuid", "call-id", "rc-code", "op-status", "transition-key", "transition-magic")
}


def read(path: Path, *, needs_status: bool = True) -> Element | None:
    """Return the root of the first CIB in a file; None if there is none, or the file can no longer be read.

    A truncated CIB also gives None: any missing constraint or node could reverse a scheduler decision.
    """
    try:
        with open_decompressed(path) as stream:
            data = stream.read()
    except DECOMPRESSION_ERRORS:
        return None
    begin = data.find(b"<cib ")
    if begin >= 0:  # pad with empty lines to keep the line numbers
        end = data.find(_END, begin)
        stop = end + len(_END) if end >= 0 else None
        data = b"\n" * data.count(b"\n", 0, begin) + data[begin:stop]
    root = cib_sections.parse(data if needs_status else cib_sections.without_status(data)).root
    if root is not None and root.tag == "cib" and not is_cut_off(root):
        return as_complete_cib(root)
    return None


def is_cut_off(root: xml_tree.XmlElement) -> bool:
    """Return whether a CIB ends before its last section does."""
    return (root.find("status") or root).is_cut_off


def as_complete_cib(root: xml_tree.XmlElement) -> Element:
    """Return a CIB of any version, or a part of one, in the shape that the scheduler reads.

    The attributes of Heartbeat 2 also get their later names, in `root` itself.
    """
    for element in root.iter("cib", "lrm_rsc_op"):
        if not _HEARTBEAT_ATTRIBUTES.keys().isdisjoint(element.attrib):
            element.attrib |= {
                new: element.attrib[old] for old, new in _HEARTBEAT_ATTRIBUTES.items() if old in element.attrib
            }
    sections: dict[str, Element] = {section.tag: section for section in reversed(list(root.iter(*_SECTIONS)))}
    states: list[Element] = list(root.iter("node_state"))
    if "nodes" not in sections:
        sections["nodes"] = ImplicitElement("nodes", {}, root.line, [_node_of(state) for state in states])
    status = next(root.iter("status"), None) or ImplicitElement("status", {}, root.line, states)
    configuration = ImplicitElement("configuration", {}, root.line, list(sections.values()))
    attributes = root.attrib if root.tag == "cib" else {}
    return ImplicitElement("cib", attributes, root.line, [configuration, status])


def _node_of(state: Element) -> Element:
    attributes = {name: state.attrib[name] for name in ("id", "uname") if name in state.attrib}
    if "remote_node" in state.attrib:
        attributes = attributes | {"type": "remote"}
    return ImplicitElement("node", attributes, state.line)
