"""Every digest that a CIB records, with the sums that its present parameters would give.

Versions of Pacemaker differ in what a sum covers.  The sums of a digest are listed in an order that does not depend on
any value, so the one that it equals in one CIB tells which to take in a copy with other values.
Source: Pacemaker's lib/pengine/pe_digest.c, crm_xml_escape() in lib/common/xml.c, and pcmk_stonith_param() in agents.c.
"""

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import NamedTuple

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.placement.cib.digests import digest_of, digest_parameters
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.implied_parameters import implied_parameters
from ha_report.placement.cib.nodes import node_of_state
from ha_report.placement.cib.operations import interval_of
from ha_report.placement.cib.values import ATTRIBUTE_ESCAPES
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource

Parameters = dict[str, str]
OPERATION_DIGESTS = ("op-digest", "op-restart-digest", "op-secure-digest")
_PRIVATE_FOR_UNFENCING = {"#digests-all": None, "#digests-secure": "passwd password user"}
_OLDER_ESCAPES = ATTRIBUTE_ESCAPES | str.maketrans({"'": "&apos;", "\t": "    ", "\n": r"\n", "\r": r"\r"})
_OCTAL_ESCAPES = str.maketrans({chr(byte): f"\\{byte | 0xFFFFFF00:o}" for byte in range(0x80, 0x100)})  # of a char


class RecordedDigest(NamedTuple):
    """A digest in the history of a resource, or in the node attribute that records an unfencing."""

    element: Element
    attribute: str
    resource: str
    value: str
    covered: Callable[[], Iterator[Parameters]]  # yields each set of parameters that it may cover

    def sums(self) -> Iterator[str]:
        """Yield the values that it may have if the parameters have not changed."""
        for parameters in self.covered():
            yield digest_of(parameters)
            yield digest_of(parameters, _OLDER_ESCAPES)
            as_bytes = {name: value.encode().decode("latin-1") for name, value in parameters.items()}
            yield digest_of(as_bytes, _OLDER_ESCAPES | _OCTAL_ESCAPES)


def recorded_digests(cluster: ClusterModel) -> Iterator[RecordedDigest]:
    """Yield the digests in the order of the document.  That of a resource which is not configured has no sums."""
    for state in children(cluster.document.section("status"), "node_state"):
        if node := node_of_state(cluster, state):
            for history in _below(state, "lrm", "lrm_resources", "lrm_resource"):
                yield from _of_history(cluster, node, history)
            for pair in _below(state, "transient_attributes", "instance_attributes", "nvpair"):
                if pair.attrib.get("name") in _PRIVATE_FOR_UNFENCING:
                    yield from _of_unfencing(cluster, node, pair)


def _below(element: Element, *path: str) -> list[Element]:
    elements = [element]
    for tag in path:
        elements = [*children(outer, tag) for outer in elements]
    return elements


def _configured(cluster: ClusterModel, name: str) -> Resource | None:
    resource = cluster.resource(name) or cluster.resource(f"{base_name(name)}:0")
    return None if resource is None or (resource.removed and resource.parent is None) else resource


def _of_history(cluster: ClusterModel, node: Node, history: Element) -> Iterator[RecordedDigest]:
    name = history.attrib.get("id", "")
    resource = _configured(cluster, name)
    for entry in children(history, "lrm_rsc_op"):
        for attribute in OPERATION_DIGESTS:
            if value := entry.attrib.get(attribute):
                covered = partial(_covered_by_result, cluster, resource, node, entry, attribute)
                yield RecordedDigest(entry, attribute, base_name(name), value, covered)


def _of_unfencing(cluster: ClusterModel, node: Node, pair: Element) -> Iterator[RecordedDigest]:
    """Yield the digests in a list of DEVICE:AGENT:DIGEST."""
    for summary in pair.attrib.get("value", "").split(","):
        device, _, value = summary.rpartition(":")
        if name := device.rpartition(":")[0]:
            covered = partial(_covered_by_unfencing, cluster, _configured(cluster, name), node, pair.attrib["name"])
            yield RecordedDigest(pair, "value", base_name(name), value, covered)


def _covered_by_unfencing(
    cluster: ClusterModel, resource: Resource | None, node: Node, name: str
) -> Iterator[Parameters]:
    if resource is None:
        return
    parameters = digest_parameters(cluster, resource, node, "stonith-on", 0)
    private = _PRIVATE_FOR_UNFENCING[name]
    yield from [parameters] if private is None else _public_parts(parameters, private)


def _covered_by_result(
    cluster: ClusterModel, resource: Resource | None, node: Node, entry: Element, attribute: str
) -> Iterator[Parameters]:
    for parameters in _parameters_of_result(cluster, resource, node, entry) if resource else ():
        if attribute == "op-secure-digest":
            yield from _public_parts(parameters, entry.attrib.get("op-secure-params", ""))
        elif attribute == "op-restart-digest" and "op-force-restart" in entry.attrib:
            yield _only(parameters, entry.attrib["op-force-restart"].split().__contains__)
        else:
            yield parameters
            yield _without_timeout(parameters)


def _parameters_of_result(
    cluster: ClusterModel, resource: Resource, node: Node, entry: Element
) -> Iterator[Parameters]:
    """Yield those of the operation.  The scheduler compares a probe or a promotion with the start."""
    task, interval_ms = entry.attrib.get("operation", ""), interval_of(entry)
    for each in dict.fromkeys([task] if interval_ms else ["start", task]):
        configured = digest_parameters(cluster, resource, node, each, interval_ms)
        implied = list(implied_parameters(cluster, resource, is_recurring=bool(interval_ms)))
        yield from (configured | parameters for parameters in implied or [{}])


def _public_parts(parameters: Parameters, private: str) -> Iterator[Parameters]:
    """Yield what a secure digest covers since Pacemaker 2.1.5, and before: without what only the fencer reads."""
    public = _only(parameters, lambda name: name not in private.split())
    yield public
    yield _without_timeout(public)
    yield _only(_without_timeout(public), lambda name: not name.startswith(("pcmk_", "provides", "stonith-timeout")))


def _without_timeout(parameters: Parameters) -> Parameters:
    return _only(parameters, lambda name: name != "CRM_meta_timeout")


def _only(parameters: Mapping[str, str], is_covered: Callable[[str], bool]) -> Parameters:
    return {name: value for name, value in parameters.items() if is_covered(name)}
