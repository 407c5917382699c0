"""Turns each group of troubles and outages into an incident or into planned work.

`grouping.py` makes the groups.  Each is a list of pieces in order of time, so `group[0]` is how it began.  A piece
holds either a trouble or the outage of a service.  For an outage, `piece.shared` lists the outages of the single
resources, and `shared[0]` is the first stop.  A *request* is what made a healthy cluster act, such as a standby.
"""

from collections.abc import Iterable, Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster, per_window
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import (
    ONE_TRANSITION,
    QUICK_RECOVERY,
)
from ha_report.common.time_bounds import Bounds, first_of, last_of, within
from ha_report.facts.all_facts import fact_with_id, facts_following
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.specifics import StopCause
from ha_report.facts.unwatched_stops import was_left_stopped
from ha_report.history.operations.found_running import was_active_twice
from ha_report.history.operations.model import Failure
from ha_report.history.transitions import decision_to_stop
from ha_report.incidents.before_the_logs import is_outside_logs
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.group_requests import began_unseen, cause_first, is_intended, request_of
from ha_report.incidents.grouping import groups_of
from ha_report.incidents.model import Incident, ServiceOutage, facts_of_outages, is_deletion, likely_length_us
from ha_report.incidents.outage_phases import phases_of
from ha_report.incidents.planned_work import (
    first_shutdowns,
    is_meant_to_stop,
    may_be_in_group_of,
    planned_periods,
    unmanaged_periods,
)
from ha_report.incidents.recorded_reasons import (
    decision_to_strand,
    lost_prerequisite,
)
from ha_report.incidents.trouble_pieces import TroublePiece, troubles_in


@per_window
def incidents_of(data: ClusterData) -> list[Incident]:
    """Return the incidents in order of time, with undated incidents last.

    With --from or --to, the incidents are found in all events (`data.whole`).  Those in the window are then numbered
    from 1 again.
    """
    incidents: list[Incident] = []
    if data.whole:
        for incident in incidents_of(data.whole):
            if is_in_window(data, incident):
                number = len(incidents) + 1
                incidents.append(incident._replace(number=number))
        return incidents
    for group in sorted(groups_of(data), key=lambda group: _begin(group).time_us or END_OF_TIME):
        if _is_planned(data, group) or is_outside_logs(data, group):
            continue
        number = len(incidents) + 1
        incidents.append(_incident(data, group, number, request_of(data, group)))
    return incidents


def planned_work_of(data: ClusterData) -> list[Incident]:
    """Return the planned work in order of time.  Everything that one request moved counts as one entry.

    A standby, shutdown, maintenance or unmanaged time gets an entry even if it stopped nothing.  The outages that it
    caused are added to that entry.  Nodes that were shut down together count as one request.
    """
    by_request: dict[Fact, list[TroublePiece]] = {}
    first_shutdown_of = first_shutdowns(data)
    for period in planned_periods(data):
        by_request.setdefault(first_shutdown_of.get(period, period), []).append(_period_piece(period))
    for holds in unmanaged_periods(data):
        by_request[holds[0]] = list(map(_period_piece, holds))  # the fact on the first resource stands for the request
    work = []
    for group in groups_of(data):
        if not _is_planned(data, group) or is_outside_logs(data, group):
            continue
        request = request_of(data, group)
        if request:
            by_request.setdefault(first_shutdown_of.get(request, request), []).extend(group)
        else:
            work.append(_incident(data, group, None, None))
    work += [_incident(data, group, None, request) for request, group in by_request.items()]
    shown = [each for each in work if is_in_window(data, each)]
    return sorted(shown, key=attrgetter("span"))


def _period_piece(period: Fact) -> TroublePiece:
    """Wrap `period`, such as a standby, as a piece, so that `_incident` can treat planned work like any group."""
    return TroublePiece(order_of(period), period.span[1], frozenset(), [period], lasts=period.lasts)


def is_in_window(data: ClusterData, incident: Incident) -> bool:
    """Say whether `incident` overlaps the period that the user asked for.

    Without a status, an incident that is not over counts as ending with its last fact.
    """
    begin_us, end_us = incident.span
    if incident.lasts and not data.snapshots:
        failed = (fact.span[1] for fact in incident.troubles if fact.end)
        end_us = max(begin_us, *failed, *map(order_of, incident.facts))
    return begin_us == END_OF_TIME or data.asked.meets(begin_us, end_us)


def are_of_one_incident(data: ClusterData, first: Failure, second: Failure) -> bool:
    """Say whether two failures belong to the same incident.  One without a time may belong to any."""
    if first.time_us is None or second.time_us is None:
        return True
    positions, facts = _positions_by_trouble(data), failed_facts(data)
    return positions[facts[first].id] == positions[facts[second].id]


@per_cluster
def _positions_by_trouble(data: ClusterData) -> dict[str, int]:
    """Map the id of each trouble to the position of that trouble's group."""
    positions = {}
    for position, group in enumerate(groups_of(data)):
        for trouble in troubles_in(group):
            positions[trouble.id] = position
    return positions


def _is_planned(data: ClusterData, group: Sequence[TroublePiece]) -> bool:
    """Say whether `group` is planned work rather than an incident.

    A group that begins with a disabled or deleted resource is always planned.  Any other is planned if all this holds:

    - Nothing failed, every service is back, and the first stop was not hidden by a gap in the logs.
    - The service was not left stopped behind the cluster's back, and no resource was active on two nodes.
    - A request explains the first stop.
    - That request did not leave a service with nowhere to run.
    """
    if is_intended(group[0]):
        return True
    if any(piece.trouble or piece.lasts for piece in group) or began_unseen(group):
        return False
    if was_left_stopped(data, group[0].shared[0]):
        return False
    if any(was_active_twice(data, stop.resource, stop.time_us) for stop in group[0].shared if stop.resource):
        return False
    request = request_of(data, group)
    if request is None and group[0].shared[0].stop_cause is not StopCause.REQUEST:
        return False
    return not _was_stranded(data, _incident(data, group, None, request))


def _was_stranded(data: ClusterData, work: Incident) -> bool:
    """Say whether the request behind `work` left a service nowhere to run, though nobody had asked for a stop."""
    for outage in work.outages:
        if likely_length_us(outage.length) < QUICK_RECOVERY:
            continue
        for begin_us, end_us in _waits_for_node(data, work, outage):
            is_long = end_us - begin_us >= QUICK_RECOVERY
            middle_us = (begin_us + end_us) // 2
            if is_long and not is_meant_to_stop(data, outage, work.request, middle_us):
                return True
    return False


def _waits_for_node(data: ClusterData, work: Incident, outage: ServiceOutage) -> Iterator[tuple[int, int]]:
    """Yield when a service had nowhere to run.  Without the DC's log, a long pause after a change counts as such."""
    yield from _stops_without_node(data, outage, work.request)
    first = outage.facts[0]
    follows_change = work.request is not None and work.request.kind is FactKind.CHANGED
    is_unrecorded = follows_change and decision_to_stop(data, first.resource, first.time_us) is None
    for phase in phases_of(data, work, outage):
        is_long_pause = phase.kind is PhaseKind.UNKNOWN and phase.longest.length_us >= ONE_TRANSITION
        may_be_stranded = is_unrecorded and is_long_pause
        if phase.kind is PhaseKind.NOWHERE_TO_RUN or may_be_stranded:
            yield phase.longest.begin_us, phase.longest.end_us


def _stops_without_node(data: ClusterData, outage: ServiceOutage, request: Fact | None) -> Iterator[tuple[int, int]]:
    """Yield the stops for which the scheduler logged "due to node availability", as after a standby of the last node."""
    is_for_resource = request is not None and request.resource
    for fact in outage.facts:
        if is_for_resource and is_meant_to_stop(data, outage, request, order_of(fact)):
            continue  # it stopped with what was disabled; the phases show any wait after that
        restarted_us = fact.end.earliest_us if fact.end else None
        # No node could take it, or the request stopped something that it needs.
        is_stranded = decision_to_strand(data, fact) or (is_for_resource and lost_prerequisite(data, fact))
        if restarted_us and is_stranded:
            yield order_of(fact), restarted_us


def _incident(data: ClusterData, group: Sequence[TroublePiece], number: int | None, request: Fact | None) -> Incident:
    """Build the incident with this `number` from the pieces in `group`; with None as the number, planned work.

    The incident's facts are the troubles, the facts that the pieces share, and the moves and restarts that ended the
    outages.  The outage of a deleted resource is not counted as an outage.
    """
    troubles = sorted(troubles_in(group), key=cause_first)
    outages = []
    facts: dict[str, Fact] = {}
    for piece in group:
        if piece.outage and not is_deletion(piece.shared[0]):
            outages.append(piece.outage)
        for fact in piece.shared:
            facts[fact.id] = fact
    if number and not troubles:  # orderly shutdowns may have cost the remaining nodes their quorum
        troubles = _quorum_losses(data, facts.values())
    for fact in facts_of_outages(outages):
        for move in facts_following(data, fact, *TRANSFERS):
            facts[move.id] = move
    other_troubles = [fact for fact in troubles if fact.id not in facts]
    lasts = any(piece.lasts for piece in group)
    # Nothing failed, and what stopped may be the rest of a group that somebody disabled.
    may_be_requested = request is not None and not troubles and may_be_in_group_of(data, request)
    return Incident(
        number=number,
        begin=_begin(group),
        end_us=None if lasts else _last_known_end_us(group, outages),
        lasts=lasts,
        troubles=tuple(troubles),
        outages=tuple(outages),
        facts=tuple(sorted([*other_troubles, *facts.values()], key=order_of)),
        request=request,
        may_be_requested=may_be_requested,
    )


def _quorum_losses(data: ClusterData, stops: Iterable[Fact]) -> list[Fact]:
    """Return the losses of quorum that caused some of the stops."""
    losses = {}
    for stop in stops:
        if stop.stop_cause is StopCause.NO_QUORUM and stop.follows:
            losses[stop.follows] = fact_with_id(data, stop.follows)
    return list(losses.values())


def _last_known_end_us(group: Sequence[TroublePiece], outages: Sequence[ServiceOutage]) -> int | None:
    """Return the latest known end among the pieces of `group` and the `outages`; None if no end is known.

    If an outage may have ended in a gap of the logs, its piece ends where the gap begins.  The latest possible end of
    the outage then counts, too.
    """
    ends_us = {piece.end_us for piece in group}
    for outage in outages:
        if outage.seen_until_us:
            ends_us.add(outage.span[1])
    ends_us.discard(END_OF_TIME)
    return max(ends_us, default=None)


def _begin(group: Iterable[TroublePiece]) -> Bounds:
    """Return the bounds of the time at which `group` began, ignoring undated pieces.

    A piece may begin before its first fact was logged, as an outage reaches back to the last good monitor.  So the
    lower bound is the earliest beginning of a piece, and the upper bound is the first time at which a piece had surely
    begun.
    """
    dated = [piece for piece in group if piece.begin_us != END_OF_TIME]
    known_by_us = first_of(*(last_of(piece.begin_us, piece.first_fact.time_us) for piece in dated))
    return within(first_of(*(piece.begin_us for piece in dated)), known_by_us)
