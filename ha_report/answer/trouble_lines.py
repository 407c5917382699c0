"""Builds the state lines on the services and nodes that are in trouble, with the time at which each trouble began."""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.service_state import NodeOutage, Outage, ServiceState
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME
from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_node, facts_of_services
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.incidents.lasting_troubles import LastingTrouble, nodes_in_trouble, services_in_trouble
from ha_report.incidents.present_state import present_state
from ha_report.wording.times import common_since_phrase, since_phrase, time_formatter
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import CERTAIN_TROUBLES
from reports.text.formatting import list_text

DEGRADED = Phrase("Degraded")
LABELS = {
    "down": Phrase("Down now"),
    "runs twice": Phrase("Running on two nodes at once"),
    "not promoted": Phrase("Not promoted anywhere"),
    "not monitored": Phrase("In maintenance"),
    "unsure": Phrase("May be down"),
}
MAX_NAMES_WITH_TIMES = 3


def outage_lines(data: ClusterData, outages: Sequence[Outage]) -> Iterator[StateLine]:
    """Yield the services in trouble, a line for each kind of trouble."""
    for trouble, label in LABELS.items():
        if services := services_in_trouble(data, outages, trouble):
            kind = "bad" if trouble in CERTAIN_TROUBLES else "doubtful"
            yield _line_with_start_times(data, kind, label, services)._replace(trouble=trouble)


def node_lines(data: ClusterData, nodes: Sequence[NodeOutage]) -> Iterator[StateLine]:
    """Yield the lines on `nodes`: to be fenced, in separate partitions or clusters, down, lost or offline."""
    unclean = _unclean_members(data, nodes)
    if unclean:
        yield _line_on_unclean_members(data, unclean)
    present = present_state(data)
    splits = present.facts(FactKind.SPLIT)
    partitioned = _partitioned_nodes(splits)
    separated = []
    for node in nodes:
        if node.name in partitioned and not present.facts_of_nodes([node.name], FactKind.ABSENT):
            separated.append(node.name)
    if separated:
        yield StateLine("bad", Phrase("Nodes in separate partitions"), list_text(sorted(partitioned)), ids_of(*splits))
    strays = list(data.stray_nodes)
    if strays:
        absences = present.facts_of_nodes(strays, FactKind.ABSENT)
        yield StateLine("bad", Phrase("In a cluster of its own"), list_text(strays), ids_of(*absences))
    already_listed = {*unclean, *separated, *strays}
    for label, absent in absent_nodes_by_label(nodes):
        if rest := nodes_in_trouble(data, (name for name in absent if name not in already_listed)):
            yield _line_with_start_times(data, "bad", label, rest)


def _unclean_members(data: ClusterData, nodes: Sequence[NodeOutage]) -> list[str]:
    """Return which of `nodes` a status shows as "UNCLEAN (online)", as happens after a failed stop."""
    members = {row.name for row in data.nodes if "(online)" in row.lowercase_state}
    return [node.name for node in nodes if node.name in members and not node.is_confirmed_down]


def _line_on_unclean_members(data: ClusterData, names: Sequence[str]) -> StateLine:
    reasons: list[Fact] = []
    for name in names:
        reasons += facts_of_node(data, name, FactKind.MEMBER, FactKind.FAILED, FactKind.FENCING_REQUESTED)[-1:]
    return StateLine("bad", Phrase("Node to be fenced"), list_text(names), ids_of(*reasons))


def _partitioned_nodes(splits: Sequence[Fact]) -> set[str]:
    names: set[str] = set()
    for split in splits:
        for side in split.sides:
            names.update(side)
    return names


def absent_nodes_by_label(nodes: Sequence[NodeOutage]) -> list[tuple[str, list[str]]]:
    """Return the nodes that are down, lost, offline for no known reason, or not seen by a node that started alone."""
    return [
        (Phrase("Node down"), [node.name for node in nodes if node.is_confirmed_down]),
        (Phrase("Node lost"), [node.name for node in nodes if node.is_lost]),
        (Phrase("Node offline"), [node.name for node in nodes if node.is_merely_offline]),
        (Phrase("Node not seen"), [node.name for node in nodes if node.is_unseen]),
    ]


def starting_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield the nodes whose cluster stack is starting, but that have not joined yet."""
    if nodes := state.members.starting:
        facts = present_state(data).facts_of_nodes(nodes, FactKind.MEMBER, FactKind.ABSENT)
        yield StateLine("doubtful", Phrase("Starting, not yet joined"), list_text(nodes), ids_of(*facts))


def degraded_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield the services that are flapping, and the clones that lack instances."""
    flapping = [
        Phrase("{name} (fails every {length})", name=service.name, length=duration_text(service.every_us // SECOND))
        for service in state.flapping
    ]
    degraded = [
        Phrase("{name} (on {count} of {all} nodes)", name=clone.name, count=str(clone.running), all=str(clone.wanted))
        for clone in state.degraded
    ]
    if flapping:
        failures = facts_of_services(data, (service.name for service in state.flapping), FactKind.FAILED)
        yield StateLine("bad", Phrase("Flapping"), list_text(flapping), ids_of(*failures))
    if degraded:
        clones = [clone.name for clone in state.degraded]
        instances = (base_name(row.id) for row in data.resources if row.parent in clones)
        runs = facts_of_services(data, (*clones, *instances), FactKind.RAN)
        yield StateLine("doubtful", DEGRADED, list_text(degraded), ids_of(*runs))


def _line_with_start_times(data: ClusterData, kind: str, label: str, troubles: Sequence[LastingTrouble]) -> StateLine:
    """Return a line that lists each of `troubles`, with the time at which it began.

    The form depends on the times that are known:
    - none: "web, db";
    - all, within `APPROXIMATE_TIME` of each other: "web, db, since 10:00";
    - otherwise, for up to `MAX_NAMES_WITH_TIMES` names: "web since 10:00, db since 11:30";
    - for more names, only the earliest: "web, db, vip, fs, some since 10:00".
    """
    names = tuple(trouble.name for trouble in troubles)
    dated = [trouble for trouble in troubles if trouble.since]
    begins = sorted((trouble.since for trouble in troubles if trouble.since), key=attrgetter("latest_us"))
    times = [begin.latest_us for begin in begins if begin.latest_us is not None]
    text, clock = list_text(names), time_formatter(data)
    since: str | None = None
    if not dated:
        since = ""
    elif len(dated) == len(troubles) and times[-1] - times[0] <= APPROXIMATE_TIME:
        since = _noting_planned_stop(common_since_phrase(begins, clock), dated)
        text = Phrase("{names}, {since}", names=text, since=since)
    elif len(troubles) <= MAX_NAMES_WITH_TIMES:
        entries = []
        for trouble in troubles:
            own_since = _noting_planned_stop(since_phrase(trouble.since, clock), [trouble]) if trouble.since else ""
            entries.append(Phrase("{name} {since|}", name=trouble.name, since=own_since))
        text = Phrase.joined(entries, ", ")
    else:
        earliest = [trouble for trouble in dated if trouble.since == begins[0]]
        earliest_since = _noting_planned_stop(since_phrase(begins[0], clock), earliest)
        text = Phrase("{names}, some {since}", names=text, since=earliest_since)
    facts = [*trouble.facts for trouble in troubles]
    return StateLine(kind, label, text, ids_of(*facts), names=names, since=since)


def _noting_planned_stop(time: str, troubles: Sequence[LastingTrouble]) -> str:
    """Return `time`, with a remark if any of `troubles` began with a planned stop."""
    if any(trouble.includes_planned_stop for trouble in troubles):
        return Phrase("{time} (including a planned stop)", time=time)
    return time
