"""Builds the state lines above the headline: what is down and since when, what recovered, and node counts.

A `StateLine` has a kind ("bad", "doubtful", "good", "plain", "caveat" or "source"), a label such as "Down now", a text,
and the ids of the facts that prove it. The `ServiceState` sums up the cluster at the end of the files. Its `hidden` is
the number of resources that a status counts but does not name.
"""

from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter

from ha_report.answer.address_checks import address_lines
from ha_report.answer.open_commands import open_command_lines, released_lines
from ha_report.answer.outage_names import named_outages
from ha_report.answer.past_outages import recovered_lines
from ha_report.answer.service_checks import ailing_lines, all_clear_basis, unasked_lines, unmanaged_service_names
from ha_report.answer.unread_failures import unread_failure_lines, unread_failures
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.model.core import base_name
from ha_report.cluster.requested_window import misses_files
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, ONE_COLLECTION
from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND, TimeWord, microseconds
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_of, facts_of_node, facts_of_services
from ha_report.facts.futile_starts import outages_before_futile_starts
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.facts.specifics import StopCause
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_status import Members, NodeOutage, last_status
from ha_report.history.pending_operations import operations_under_way
from ha_report.history.recent_failures import InDoubt, age_of_unanswered_failure_us
from ha_report.history.service_state_model import Outage, ServiceState
from ha_report.history.settings.open_requests import may_have_started
from ha_report.history.time_bounds import Bounds, last_of
from ha_report.history.transcripts import ends_with_interruption, ends_without_time
from ha_report.history.unlogged_operations import long_gaps, nodes_with_controller
from ha_report.incidents.account.of_transcripts import session_links
from ha_report.incidents.client_services import services_of
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.counted_outages import since_failed_check
from ha_report.wording.times import common_since_phrase, since_phrase, time_formatter
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import CERTAIN_TROUBLES, is_state_unknown
from reports.text.formatting import ZoneWord, list_text

DEGRADED = Phrase("Degraded")
STILL_REPORTING = Phrase("Still reporting errors")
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

IN_DOUBT = Phrase("In doubt")
UNKNOWN_STATE = Phrase("Current state not known")
NOTHING_FAILED = Phrase("the cluster recorded no failure in this period")
NO_FAILURE_LISTED = Phrase("no failure is listed, but the files have no cluster messages from this period")


def state_lines_of(
    data: ClusterData,
    state: ServiceState,
    *,
    has_failures: bool,
    is_healthy: bool = False,
    is_sure: bool = True,
    headline_incident: Incident | None = None,
    has_logs: bool = True,
    is_about_present: bool = False,
) -> tuple[StateLine, ...]:
    """Return the state lines, the most severe first.

    `is_sure` is false if the headline reports an error of a service that the cluster considers healthy.

    `has_failures` suppresses the line that nothing failed, and `has_logs` chooses that line's words. If the answer
    `is_about_present`, past outages are listed only for `headline_incident`. `is_healthy` lets a past outage without a
    failure be called "Interrupted" rather than "Was down".
    """
    lines = [
        *open_command_lines(data),
        *outage_lines(data, state.outages),
        *ailing_lines(data, state),
        *node_lines(data, state.members.down),
        *_starting_lines(data, state),
        *degraded_lines(data, state),
        *overall_lines(data, state, is_sure=is_sure),
        *released_lines(data),
        *unread_failure_lines(data),
        *count_lines(data, state),
    ]
    if headline_incident or not is_about_present:
        lines += recovered_lines(data, headline_incident, is_healthy=is_healthy)
    could_miss_failure = _has_gaps(data) or _may_have_failed(data, state)
    has_events = has_failures or bool(session_links(data))
    if not (has_events or could_miss_failure):
        lines += nothing_failed_lines(state, has_logs=has_logs)
    lines += as_of_lines(data, state)
    lines += _early_status_lines(data, state)
    return tuple(lines)


def _early_status_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield a caveat if the last status is too young to show whether the cluster recovers from a failure."""
    age_us = age_of_unanswered_failure_us(data) if state.outages else None
    if age_us is not None:
        text = Phrase(
            "The status was taken only {duration} after the failure, so the recovery may be under way: check it again",
            duration=duration_text(max(age_us, SECOND) / SECOND),
        )
        yield StateLine("caveat", None, text)


def _lacks_witness(data: ClusterData) -> bool:
    """Say whether a node's log is missing, so that for a while no log would show that node's failures."""
    coverage = coverage_of(data)
    lacks_log = coverage.has_any_log and not all(map(coverage.has_log, nodes_with_controller(data)))
    return lacks_log and not data.snapshots and bool(long_gaps(data, START_OF_TIME, data.window_us[1] or START_OF_TIME))


def _has_gaps(data: ClusterData) -> bool:
    """Say whether a failure could be in what is missing from `data`: a file, its rest, an entry, or a node's log."""
    is_partly_read = any(entry.is_partly_read for entry in data.inputs)
    return bool(misses_files(data) or unread_failures(data) or is_partly_read or _lacks_witness(data))


def _may_have_failed(data: ClusterData, state: ServiceState) -> bool:
    """Say whether something is down, a fencing failed, or a part of the status could not be read."""
    return bool(state.has_trouble or facts_of(data, FactKind.FENCING_FAILED) or _unread_resources_text(data))


def outage_lines(data: ClusterData, outages: Sequence[Outage]) -> Iterator[StateLine]:
    """Yield the services in trouble, a line for each kind of trouble."""
    for trouble, label in LABELS.items():
        facts_by_name: dict[str, list[Fact]] = {}
        for name, own_outages in named_outages(data, outages, trouble).items():
            facts_by_name[name] = []
            for outage in own_outages:
                facts_by_name[name] += _outage_facts(data, outage)
        if facts_by_name:
            kind = "bad" if trouble in CERTAIN_TROUBLES else "doubtful"
            yield _line_with_start_times(data, kind, label, facts_by_name)._replace(trouble=trouble)


def _outage_facts(data: ClusterData, outage: Outage) -> list[Fact]:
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
    before_futile_starts = [earlier for fact in ongoing_facts for earlier in outages_before_futile_starts(data, fact)]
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


def _starting_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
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


def overall_lines(data: ClusterData, state: ServiceState, *, is_sure: bool) -> Iterator[StateLine]:
    """Yield the lines on the cluster as a whole, such as a split, an all-clear or an unknown state."""
    if state.members.is_split:
        sides = Phrase.joined([list_text(side) for side in state.members.sides], " / ")
        yield StateLine(
            "bad", Phrase("The nodes cannot see each other"), sides, ids_of(*present_state(data).facts(FactKind.SPLIT))
        )
    if state.failing_daemons:
        daemons = [Phrase("{program} on {node}", program=program, node=node) for program, node in state.failing_daemons]
        yield StateLine("doubtful", STILL_REPORTING, list_text(daemons))
    if state.has_trouble:
        if state.hidden:
            label = LABELS["unsure"] if state.hidden_may_run else Phrase("Also not running")
            yield StateLine("doubtful", label, _hidden_text(state))
        return
    yield from _lines_without_trouble(data, state, is_sure=is_sure)


def _lines_without_trouble(data: ClusterData, state: ServiceState, *, is_sure: bool) -> Iterator[StateLine]:
    """Yield the verdict on a cluster in which no service is known to be in trouble.

    The first reason for doubt that applies is given, such as an incomplete status or a stop under way. Only without any
    is the verdict "Nothing is down", followed by the checks on which that rests.
    """
    if is_state_unknown(state):
        yield StateLine("doubtful", UNKNOWN_STATE, _unread_resources_text(data))
    elif not state.hidden and _is_outdated_by_command(data):
        yield StateLine("doubtful", UNKNOWN_STATE, None)
    elif state.hidden:
        yield StateLine("doubtful", LABELS["unsure" if state.hidden_may_run else "down"], _hidden_text(state))
    elif stopping := _resources_being_stopped(data):
        yield StateLine("doubtful", Phrase("Being stopped"), list_text(stopping), _running_fact_ids(data))
    elif state.in_doubt:
        yield _unconfirmed_recovery_line(data, state.in_doubt)
    elif state.fence_devices_down:
        yield _stopped_line(data, "doubtful", Phrase("Fence device down"), state.fence_devices_down)
        yield StateLine("good", Phrase("No service is down"), None, _running_fact_ids(data))
    elif state.failing_daemons:
        yield StateLine("good", Phrase("No service is down"), None, _running_fact_ids(data))
    elif state.disabled and not _runs_any_service(data, state):
        yield StateLine("good", Phrase("No service runs, as all are stopped on purpose"), None, _running_fact_ids(data))
    else:
        yield StateLine(
            "good",
            nothing_down_text(state, is_sure=is_sure),
            None,
            _running_fact_ids(data),
            basis=all_clear_basis(data),
            brief_basis=None if unmanaged_service_names(data) else Phrase("Client access was not tested"),
        )
        yield from address_lines(data, _running_fact_ids(data))
        yield from unasked_lines(data)


def _is_outdated_by_command(data: ClusterData) -> bool:
    """Say whether a command typed after the last status may have stopped or started something."""
    return ends_with_interruption(data) or bool(may_have_started(data))


def _resources_being_stopped(data: ClusterData) -> list[str]:
    names = []
    for request, _ in operations_under_way(data):
        if request.operation == "stop":
            names.append(request.base_resource)
    return list(dict.fromkeys(names))


def _runs_any_service(data: ClusterData, state: ServiceState) -> bool:
    """Say whether any resource that clients use runs, or may run."""
    if state.in_maintenance:
        return True
    present = present_state(data)
    for service in services_of(data):
        if not all(present.is_stopped(name) for name in service.resources):
            return True
    return False


def _hidden_text(state: ServiceState) -> str:
    return Phrase.counted(
        "{count} resource that the status does not name",
        "{count} resources that the status does not name",
        state.hidden,
    )


def _unconfirmed_recovery_line(data: ClusterData, services: Sequence[InDoubt]) -> StateLine:
    """Return the line on services whose monitors could not have reported a second failure yet."""
    last_failures: list[Fact] = []
    for service in services:
        last_failures += facts_of_services(data, [service.name], FactKind.FAILED)[-1:]
    text = Phrase(
        "{names}, running again after a failed check at {time}",
        names=list_text([service.name for service in services]),
        time=time_formatter(data)(max(service.failed_us for service in services)),
    )
    return StateLine("doubtful", IN_DOUBT, text, ids_of(*last_failures))


def _unread_resources_text(data: ClusterData) -> str | None:
    """Return why the last status does not show all resources; None if all are shown, or there is no status."""
    status = last_status(data)
    if status and status.snapshot.limited_to:
        return Phrase("crm_mon was told to show only a part of the cluster")
    if status is None or not status.snapshot.unread_resources:
        return None
    return Phrase("part of the resource list could not be read")


def nothing_down_text(state: ServiceState, *, is_sure: bool) -> str:
    """Return "Nothing is down", or a weaker sentence if an outage could go unnoticed."""
    is_monitored = not (state.in_maintenance and state.resources_unknown)
    if is_sure and is_monitored:
        return Phrase("Nothing is down")
    return Phrase("Nothing is reported down")


def count_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield how many nodes are online and how many resources run, where the files show any of that."""
    members = state.members
    is_any_node_known = members.online or members.down
    if members.is_total_known and is_any_node_known:
        facts = present_state(data).facts(FactKind.MEMBER, FactKind.ABSENT, FactKind.STANDBY, FactKind.MAINTENANCE)
        yield StateLine("plain", None, nodes_text(members, state.in_maintenance), ids_of(*facts))
    if state.resources > state.resources_unknown or state.outages:
        resources = {"count": f"{state.resources_running:,}", "all": f"{state.resources:,}"}
        if any(outage.trouble == "not monitored" for outage in state.outages):
            text = Phrase("{count} of {all} resources shown as running", **resources)
        elif state.resources_unknown or any(outage.trouble not in CERTAIN_TROUBLES for outage in state.outages):
            text = Phrase("{count} of {all} resources known to be running", **resources)
        else:
            text = Phrase("{count} of {all} resources running", **resources)
        # Each side of a split has its own count, and a status may omit stopped resources or be partly unreadable.
        is_count_misleading = members.is_split or state.hidden or _unread_resources_text(data)
        if not is_count_misleading:
            yield StateLine("plain", None, text, _running_fact_ids(data), counts_resources=True)
    yield from disabled_lines(data, state)


def disabled_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield the resources that are stopped on purpose."""
    if state.disabled:
        yield _stopped_line(data, "plain", Phrase("Disabled"), state.disabled)
    if state.stopped_as_configured:
        yield _stopped_line(data, "plain", Phrase("Stopped as configured"), state.stopped_as_configured)


def _stopped_line(data: ClusterData, kind: str, label: str, names: Sequence[str]) -> StateLine:
    return StateLine(
        kind,
        label,
        list_text(names),
        ids_of(*present_state(data).facts_of_services(names, FactKind.DOWN, FactKind.HELD)),
    )


def _running_fact_ids(data: ClusterData) -> tuple[str, ...]:
    """Return the ids of the facts that show which resources run: the unended runs, and the present outages."""
    last_runs = {(run.resource, run.node): run for run in facts_of(data, FactKind.RAN)}
    unended = [run for run in last_runs.values() if run.end is None or run.end.latest_us is None]
    outages = present_state(data).facts(FactKind.DOWN, FactKind.UNSEEN)
    ids = ids_of(*unended, *outages)
    if ids:
        return ids
    last_failure = facts_of(data, FactKind.FAILED)[-1:]
    return ids_of(*last_failure)


def nodes_text(members: Members, in_maintenance: Sequence[str]) -> str:
    """Return "2 of 2 nodes online (node01 in standby)"."""
    nodes = {"count": f"{members.online:,}", "all": f"{members.total:,}"}
    if members.is_split:
        text = Phrase("{count} of {all} nodes up", **nodes)
    elif members.online + sum(not node.is_unseen for node in members.down) < members.total:
        text = Phrase("{count} of {all} nodes known to be online", **nodes)
    else:
        text = Phrase("{count} of {all} nodes online", **nodes)
    standby = [name for name in members.standby if name not in in_maintenance]
    if standby:
        text = Phrase("{nodes} ({names} in standby)", nodes=text, names=list_text(standby))
    if in_maintenance:
        text = Phrase("{nodes} ({names} in maintenance)", nodes=text, names=list_text(in_maintenance))
    return text


def nothing_failed_lines(state: ServiceState, *, has_logs: bool) -> Iterator[StateLine]:
    """Yield "nothing failed", provided that the state of some node or resource is known."""
    if state.members.online or state.resources > state.resources_unknown:
        text = NOTHING_FAILED if has_logs else NO_FAILURE_LISTED
        yield StateLine("plain", None, text)


def as_of_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield the line on the time of `state`, with a caveat if only logs show that state."""
    if state.time_us is None:
        return
    time_us = state.confirmed_us or _latest_known_time_us(data, state, state.time_us)
    # The date is included, as the report may be read days later.
    time = Phrase.joined([TimeWord(time_us, dated=True), _zone_name(data)])
    if ends_without_time(data):
        yield StateLine("source", None, Phrase("as of the end of the paste, after {time}", time=time))
    elif state.has_status:
        yield StateLine("source", None, Phrase("as of {time}", time=time))
    else:
        yield StateLine("source", None, Phrase("from logs up to {time}; no crm_mon output was read", time=time))


def _latest_known_time_us(data: ClusterData, state: ServiceState, state_us: int) -> int:
    """Return the latest of `state_us`, the failed operations' times and, given a status, the outages' times."""
    times_us = [state_us]
    for failed in data.failed_operations:
        if failed.time:
            times_us.append(microseconds(failed.time))
    if state.has_status:
        for outage in state.outages:
            times_us += known_times(_outage_facts(data, outage))
    return max(times_us)


def _zone_name(data: ClusterData) -> str:
    return ZoneWord(data.zone.tzname(None) or "") if data.has_zone else ""
