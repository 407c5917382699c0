"""Groups the troubles and outages that belong to one incident, and keeps a record of the rules that decided it.

First the joining rules link pairs of pieces, and all pieces that links connect form a group.  Then each splitting rule
may divide a group again.  Each final group becomes an incident or planned work, in `all_incidents.py`.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.facts.model import Fact
from ha_report.incidents import joining, joint_stops
from ha_report.incidents.before_the_logs import split_at_crash
from ha_report.incidents.linked_sets import representatives
from ha_report.incidents.new_faults import split_at_new_faults
from ha_report.incidents.repeated_losses import split_at_new_partition, split_at_recoveries
from ha_report.incidents.service_downtime import service_outages
from ha_report.incidents.trouble_pieces import TroublePiece, links_by_absence, outage_piece, trouble_pieces

Group = list[TroublePiece]

# The keys are what `--trace` prints.
_JOINING_RULES: dict[str, Callable[[ClusterData, Sequence[TroublePiece]], Iterator[joining.Link]]] = {
    "they share an outage or another fact": joining.links_by_fact,
    "a failed start was tried again": joining.links_by_retry,
    "Pacemaker's record ties them": joining.links_by_record,
    "one transition acted on both": joint_stops.links_by_transition,
    "one node stopped them in a row": joint_stops.links_by_sequence,
    "corosync was stopped under Pacemaker": links_by_absence,
    "the nodes came back apart": joining.links_by_separate_start,
    "they failed together on one node": joining.links_by_common_failure,
    "one command touched both": joining.links_by_command,
    "the cluster had not settled between them": joining.links_by_time,
}
_REBALANCING = "the cluster moved a service right after a trouble"
_SPLITTING_RULES: dict[str, Callable[[ClusterData, Group], list[Group]]] = {
    "the node had been back for a while": split_at_recoveries,
    "the crash was over when the network split": split_at_new_partition,
    "the failure is older than the logs": split_at_crash,
    "the service had run again": split_at_new_faults,
}


class GroupingDecision(NamedTuple):
    """A rule put two troubles or outages into one incident, or kept them apart."""

    rule: str
    first: Fact
    second: Fact
    has_joined: bool


class _Grouping(NamedTuple):
    groups: list[Group]
    decisions: list[GroupingDecision]


def groups_of(data: ClusterData) -> list[Group]:
    """Return the pieces that belong together, in order of time."""
    return _grouping(data).groups


def grouping_decisions(data: ClusterData) -> list[GroupingDecision]:
    """Return the decisions of the joining rules, followed by the decisions of the splitting rules."""
    return _grouping(data).decisions


@per_cluster
def _grouping(data: ClusterData) -> _Grouping:
    pieces = trouble_pieces(data)
    for outage in service_outages(data):
        pieces.append(outage_piece(data, outage))
    pieces.sort(key=_begin_us)
    groups, decisions = _joined(data, pieces)
    for rule, split in _SPLITTING_RULES.items():
        parts: list[Group] = []
        for group in groups:
            own_parts = split(data, group)
            parts += own_parts
            for earlier, later in pairwise(own_parts):
                decisions.append(GroupingDecision(rule, earlier[0].first_fact, later[0].first_fact, has_joined=False))
        groups = parts
    groups.sort(key=_begin_of_group_us)
    return _Grouping(groups, decisions)


def _joined(data: ClusterData, pieces: Sequence[TroublePiece]) -> _Grouping:
    """Return the groups that the joining rules make.  Of the rules that link two pieces, the first is recorded."""
    rules_by_link: dict[joining.Link, str] = {}
    for rule, find_links in _JOINING_RULES.items():
        for link in find_links(data, pieces):
            rules_by_link.setdefault(link, rule)
    # This rule comes last, as it needs the groups that the other rules have made.
    for link in joining.links_by_rebalancing(data, pieces, _connected(len(pieces), list(rules_by_link))):
        rules_by_link.setdefault(link, _REBALANCING)
    connected = _connected(len(pieces), list(rules_by_link))
    groups = []
    for positions in connected:
        group = [pieces[position] for position in positions]
        groups.append(group)
    decisions = []
    for (one, other), rule in rules_by_link.items():
        if one != other:
            decisions.append(GroupingDecision(rule, pieces[one].first_fact, pieces[other].first_fact, has_joined=True))
    return _Grouping(groups, decisions)


def _connected(count: int, links: Sequence[joining.Link]) -> list[list[int]]:
    """Return the positions from 0 to `count` - 1, divided into the sets that `links` connect."""
    positions = range(count)
    return list(grouped(positions, representatives(positions, links).get).values())


def _begin_us(piece: TroublePiece) -> int:
    return piece.begin_us


def _begin_of_group_us(group: Group) -> int:
    return group[0].begin_us
