"""Builds the state lines on the cluster as a whole: the all-clear or the reason for doubt, and the counts.

The `hidden` of a `ServiceState` is the number of resources that a status counts but does not name.
"""

from collections.abc import Iterator, Sequence

from ha_report.answer.service_checks import all_clear_basis, unasked_lines, unchecked_names
from ha_report.answer.trouble_lines import LABELS
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.service_state import ServiceState
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of, facts_of_services
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.incidents.client_services import services_of
from ha_report.incidents.end_record import StatusGap, end_record
from ha_report.incidents.present_state import present_state
from ha_report.wording.times import time_formatter
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import CERTAIN_TROUBLES, is_state_unknown
from reports.text.formatting import list_text
lazy from ha_report.answer.address_checks import address_lines

STILL_REPORTING = Phrase("Still reporting errors")

IN_DOUBT = Phrase("In doubt")
UNKNOWN_STATE = Phrase("Current state not known")
_STATUS_GAPS: dict[StatusGap | None, str] = {
    StatusGap.FILTERED: Phrase("crm_mon was told to show only a part of the cluster"),
    StatusGap.UNREADABLE: Phrase("part of the resource list could not be read"),
}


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
    end = end_record(data)
    if is_state_unknown(state):
        yield StateLine("doubtful", UNKNOWN_STATE, _STATUS_GAPS.get(end.status_gap))
    elif not state.hidden and end.is_overtaken:
        yield StateLine("doubtful", UNKNOWN_STATE, None)
    elif state.hidden:
        yield StateLine("doubtful", LABELS["unsure" if state.hidden_may_run else "down"], _hidden_text(state))
    elif end.stopping:
        yield StateLine("doubtful", Phrase("Being stopped"), list_text(end.stopping), _running_fact_ids(data))
    elif state.in_doubt:
        yield _unconfirmed_recovery_line(data, state)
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
            brief_basis=None if unchecked_names(data) else Phrase("Client access was not tested"),
        )
        yield from address_lines(data, _running_fact_ids(data))
        yield from unasked_lines(data)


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


def _unconfirmed_recovery_line(data: ClusterData, state: ServiceState) -> StateLine:
    """Return the line on services whose monitors could not have reported a second failure yet."""
    last_failures: list[Fact] = []
    for service in state.in_doubt:
        last_failures += facts_of_services(data, [service.name], FactKind.FAILED)[-1:]
    text = Phrase(
        "{names}, running again after a failed check at {time}",
        names=list_text([service.name for service in state.in_doubt]),
        time=time_formatter(data)(max(service.failed_us for service in state.in_doubt)),
    )
    return StateLine("doubtful", IN_DOUBT, text, ids_of(*last_failures))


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
        yield StateLine("plain", None, nodes_text(state), ids_of(*facts))
    if state.resources > state.resources_unknown or state.outages:
        resources = {"count": f"{state.resources_running:,}", "all": f"{state.resources:,}"}
        if any(outage.trouble == "not monitored" for outage in state.outages):
            text = Phrase("{count} of {all} resources shown as running", **resources)
        elif state.resources_unknown or any(outage.trouble not in CERTAIN_TROUBLES for outage in state.outages):
            text = Phrase("{count} of {all} resources known to be running", **resources)
        else:
            text = Phrase("{count} of {all} resources running", **resources)
        # Each side of a split has its own count, and a status may omit stopped resources or be partly unreadable.
        is_count_misleading = members.is_split or state.hidden or end_record(data).status_gap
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


def nodes_text(state: ServiceState) -> str:
    """Return "2 of 2 nodes online (node01 in standby)"."""
    members, in_maintenance = state.members, state.in_maintenance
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
