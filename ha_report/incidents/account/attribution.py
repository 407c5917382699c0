"""Decides whether a change may be said to have set an incident off.  Any other is only an event with its time.

The answer is a *tie*, which says what connects the change with the fault: Pacemaker's own record (RECORD), something
that both concern (OBJECT), or nothing but the time (TIME).  Only the first two justify calling the change a cause.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.model.changes import CONFIGURATION_KINDS, CONSTRAINT
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.history.pending_operations import pending_operations
from ha_report.incidents.account.model import IncidentAccount, LinkRole, Tie
from ha_report.incidents.model import Incident
from ha_report.incidents.recorded_reasons import aborting_change
from ha_report.wording.attributions import TiedChange


def tie_of_change(data: ClusterData, incident: Incident, change: Fact, *, is_in_proof: bool) -> Tie:
    """Return what connects `change` with the fault of `incident`.

    `is_in_proof` is true if the fault's finding rests on the object that was changed.
    """
    stop = incident.outages[0].facts[0] if incident.outages else None
    fault = incident.troubles[0] if incident.troubles else stop
    if fault is None or not _was_well(data, fault, order_of(change)):
        return Tie.TIME
    is_held_up = fault.lasts and bool(pending_operations(data))
    # A ban or standby does not make an operation fail or hang: it only calls for the operation that shows the fault.
    only_uncovered_fault = (fault.kind is FactKind.FAILED or is_held_up) and _is_move(change)
    if only_uncovered_fault:
        return Tie.TIME
    if is_in_proof:
        return Tie.OBJECT
    if fault is stop and aborting_change(data, fault) == change:  # the change made the scheduler plan the stop
        return Tie.RECORD
    if fault.resource and change.resource in name_and_parent_names(data, fault.resource):
        return Tie.OBJECT
    return Tie.TIME


def tied_changes(data: ClusterData, account: IncidentAccount) -> Iterator[TiedChange]:
    """Yield the triggering changes of `account` that Pacemaker's record or the failing object ties to the fault."""
    for link in account.links:
        if (link.role, link.kind) == (LinkRole.TRIGGER, FactKind.CHANGED) and link.tie is not Tie.TIME:
            yield TiedChange(change_of(data, fact_with_id(data, link.statement.facts[0])))


def _is_move(change: Fact) -> bool:
    """Say whether `change` affects where resources run, as a ban or a standby does, rather than one resource."""
    is_to_cluster = change.change_kind in CONFIGURATION_KINDS and change.resource is None
    return change.change_kind == CONSTRAINT or is_to_cluster


def _was_well(data: ClusterData, fault: Fact, changed_us: int) -> bool:
    """Say whether the resource of `fault` was healthy at `changed_us`: had been running, and was not yet failing."""
    if fault.kind in (FactKind.DOWN, FactKind.NOT_PROMOTED):
        return fault.node is not None  # on which it had run, or had been promoted
    failures = facts_during(data, (changed_us, changed_us), FactKind.FAILED)
    return not any(each.resource == fault.resource and order_of(each) < changed_us for each in failures)
