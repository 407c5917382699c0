"""Builds the state lines on the services and nodes that are in trouble, with the time at which each trouble began."""

from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter

from ha_report.answer.outage_names import named_outages
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, ONE_COLLECTION
from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_of_node, facts_of_services
from ha_report.facts.futile_starts import outages_before_futile_starts
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.facts.specifics import StopCause
from ha_report.history.final_status import NodeOutage
from ha_report.history.service_state_model import Outage, ServiceState
from ha_report.history.time_bounds import Bounds, last_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.counted_outages import since_failed_check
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
_FACT_KINDS_BY_TROUBLE = {
    "down": (FactKind.DOWN, FactKind.UNREACHABLE),
    "runs twice": (FactKind.RAN_TWICE,),
    "not promoted": (FactKind.NOT_PROMOTED,),
    "unsure": (FactKind.UNSEEN,),
}


def outage_lines(data: ClusterData, outages: Sequence[Outage]) -> Iterator[StateLine]:
    """Yield the services in trouble, a line for each kind of trouble."""
    for trouble, label in LABELS.items():
        facts_by_name: dict[str, list[Fact]] = {}
        for name, own_outages in named_outages(data, outages, trouble).items():
            facts_by_name[name] = []
            for outage in own_outages:
                facts_by_name[name] += outage_facts(data, outage)
        if facts_by_name:
            kind = "bad" if trouble in CERTAIN_TROUBLES else "doubtful"
            yield _line_with_start_times(data, kind, label, facts_by_name)._replace(trouble=trouble)


def outage_facts(data: ClusterData, outage: Outage) -> list[Fact]:
    """Return the facts that show `outage`, with any preceding planned stops; without such facts, the last failure."""
    present = present_state(data)
    if outage.trouble == "not monitored":
        return present.facts(FactKind.MAINTENANCE)
    ongoing_facts = present.facts_of_services([outage.name], *_FACT_KINDS_BY_TROUBLE[outage.trouble])
    if not ongoing_facts:
        return facts_of_services(data, [outage.name], FactKind.FAILED)[-1:]
    planned_stops = []
    for fact in ongoing_facts:
        if stop := planned_stop_before(data, fact):
            planned_stops.append(stop)
    before_futile_starts = [*outages_before_futile_starts(data, fact) for fact in ongoing_facts]
    return [*planned_stops, *before_futile_starts, *ongoing_facts]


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
        facts_by_name = {}
        for name in absent:
            if name not in already_listed:
                facts_by_name[name] = present.facts_of_nodes([name], FactKind.ABSENT)
        if facts_by_name:
            yield _line_with_start_times(data, "bad", label, facts_by_name)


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


def _line_with_start_times(data: ClusterData, kind: str, label: str, facts: Mapping[str, Sequence[Fact]]) -> StateLine:
    """Return a line that lists each name in `facts`, with the time at which the trouble began.

    The form depends on the times that are known:
    - none: "web, db";
    - all, within `APPROXIMATE_TIME` of each other: "web, db, since 10:00";
    - otherwise, for up to `MAX_NAMES_WITH_TIMES` names: "web since 10:00, db since 11:30";
    - for more names, only the earliest: "web, db, vip, fs, some since 10:00".
    """
    begins: dict[str, Bounds] = {}
    all_facts: list[Fact] = []
    for name, own_facts in facts.items():
        all_facts += own_facts
        if begin := _begin_of(data, own_facts):
            begins[name] = begin
    by_time = sorted(begins.values(), key=attrgetter("latest_us"))
    times = [begin.latest_us for begin in by_time if begin.latest_us is not None]
    names, clock = list_text(list(facts)), time_formatter(data)

    def noting_planned_stop(time: str, *owners: str) -> str:
        """Return `time`, with a remark if the outage of any of `owners` began with a planned stop."""
        for owner in owners:
            if any(planned_stop_before(data, fact) for fact in facts[owner]):
                return Phrase("{time} (including a planned stop)", time=time)
        return time

    since: str | None = None
    if not begins:
        text, since = names, ""
    elif len(begins) == len(facts) and times[-1] - times[0] <= APPROXIMATE_TIME:
        since = noting_planned_stop(common_since_phrase([*begins.values()], clock), *begins)
        text = Phrase("{names}, {since}", names=names, since=since)
    elif len(facts) <= MAX_NAMES_WITH_TIMES:
        entries = []
        for name in facts:
            own_since = noting_planned_stop(since_phrase(begins[name], clock), name) if name in begins else ""
            entries.append(Phrase("{name} {since|}", name=name, since=own_since))
        text = Phrase.joined(entries, ", ")
    else:
        earliest_names = [name for name, begin in begins.items() if begin == by_time[0]]
        earliest_since = noting_planned_stop(since_phrase(by_time[0], clock), *earliest_names)
        text = Phrase("{names}, some {since}", names=names, since=earliest_since)
    return StateLine(kind, label, text, ids_of(*all_facts), names=tuple(facts), since=since)


def _begin_of(data: ClusterData, facts: Sequence[Fact]) -> Bounds | None:
    """Return the bounds for "down since" or the like, from the earliest of `facts`; None to give no time.

    No time is given if it is unknown, or if the trouble is first seen in a status at the end of the files. That status
    only shows when somebody looked, and "since" that time would suggest that the trouble has just begun.
    """
    outages = [since_failed_check(data, fact) for fact in facts if not _is_mere_gap(fact)]
    first = min(outages, key=order_of, default=None)
    if first is None or first.time_us is None:
        return None
    status_times = known_times(snapshot for snapshot in data.snapshots if snapshot.format != "cib")
    is_time_of_status = any(abs(time_us - first.time_us) < SECOND for time_us in status_times)
    end_us = data.window_us[1]
    is_at_end_of_files = end_us is None or end_us - first.time_us <= ONE_COLLECTION
    has_no_history = first.begin.earliest_us is None and first.follows is None
    is_from_last_status = is_time_of_status and is_at_end_of_files
    if has_no_history and is_from_last_status:
        return None
    begin = Bounds(first.span[0], first.time_us)  # an open lower bound is worded as "or earlier"
    is_last_sign_of_life = first.begin.latest_us is None and first.stop_cause is StopCause.LOST_NODE
    if is_last_sign_of_life and first.follows:  # the outage began between that sign and the loss of the node
        begin = begin._replace(latest_us=last_of(first.time_us, fact_with_id(data, first.follows).time_us))
    return begin


def _is_mere_gap(fact: Fact) -> bool:
    """Say whether `fact` only means that the files lose sight of a resource, as on a node without a log."""
    has_no_reason = fact.follows is None and fact.stop_cause is None
    return fact.kind is FactKind.UNSEEN and has_no_reason
