"""Marks the end of ongoing facts as unknown if every node with a log has left the cluster.

The log and the saved CIB of a node that has left show nothing of what the other nodes did afterwards.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.time_bounds import Bounds, last_of
from ha_report.facts.model import Fact, FactKind
from ha_report.history.unlogged_operations import last_witness_left_us

_KINDS_OTHER_NODES_CAN_END = (
    FactKind.RAN, FactKind.PROMOTED, FactKind.BANNED, FactKind.HELD, FactKind.MEMBER, FactKind.STANDBY, FactKind.MAINTENANCE, FactKind.DC, FactKind.TICKET,
    FactKind.PING_LOST,
)  # fmt: skip


def limited_to_evidence(data: ClusterData, kind: FactKind, facts: list[Fact]) -> list[Fact]:
    """Return `facts`, giving an unknown end to those that were ongoing when the last node with a log left."""
    evidence_end_us = last_witness_left_us(data) if kind in _KINDS_OTHER_NODES_CAN_END else None
    if evidence_end_us is None:
        return facts
    return [
        fact._replace(end=Bounds(last_of(evidence_end_us, fact.begin.earliest_us), None)) if fact.lasts else fact
        for fact in facts
    ]
