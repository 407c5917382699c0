"""Reads cluster.conf of CMAN, the membership layer of Pacemaker on RHEL 6.

    <cluster config_version="8" name="alpha">
      <cman two_node="1" expected_votes="1" transport="udpu"/>
      <totem token="30000"/>
      <clusternodes>
        <clusternode name="node01" nodeid="1" votes="1"><altname name="node01-b"/></clusternode>

Source: cluster.conf(5) and cman(5) of cluster 3.0.
"""

from ha_report.cluster.model.configuration import Member, StackFacts
from ha_report.cluster.model.core import Source
from ha_report.placement.cib.values import boolean
from parsers.membership.builder import FactsBuilder, number
from parsers.text.xml_tree import XmlElement

# Elements and their attributes, with the field of the facts that each gives.
_TEXT_FIELDS = {
    ("cluster", "name"): "cluster_name",
    ("cman", "transport"): "transport",
    ("logging", "logfile"): "logfile",
}
_NUMBER_FIELDS = {("totem", "token"): "token_ms", ("cman", "expected_votes"): "expected_votes"}


def read(root: XmlElement, file: str) -> StackFacts:
    """Return the facts in a cluster.conf."""
    facts = FactsBuilder(Source(file, root.line), "cman")
    for element in root.iter("cluster", "cman", "totem", "logging"):
        source = Source(file, element.line)
        for name, value in element.attrib.items():
            if field := _TEXT_FIELDS.get((element.tag, name)):
                facts.set(field, value or None, source)
            elif field := _NUMBER_FIELDS.get((element.tag, name)):
                facts.set(field, number(value), source)
            elif (element.tag, name) == ("cman", "two_node"):
                facts.set(name, boolean(value), source)
    nodes = list(root.iter("clusternode"))
    if nodes:
        facts.set("nodes", tuple(_member(node, file) for node in nodes), Source(file, nodes[0].line))
    return facts.build()


def _member(node: XmlElement, file: str) -> Member:
    """Return a node; its name and alternative names are also its addresses."""
    names = [name for element in (node, *node.findall("altname")) if (name := element.get("name"))]
    votes = number(node.get("votes") or "1")
    return Member(node.get("name"), number(node.get("nodeid")), tuple(names), votes, Source(file, node.line))
