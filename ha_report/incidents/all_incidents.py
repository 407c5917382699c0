"""Groups the facts into incidents and planned work."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster, per_window
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import (
    CLOCK_SKEW,
    ONE_TRANSITION,
    QUICK_RECOVERY,
    RECURRENCE_PAUSE,
    SERVICE_STARTUP,
    SETTLED,
)
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_following
from ha_report.facts.effects import FENCING_RESULTS, TRANSFERS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.specifics import Operation, StopCause
from ha_report.facts.unwatched_stops import was_left_stopped
from ha_report.history.nodes.absences import Onset
from ha_report.history.operations.found_running import was_active_twice
from ha_report.history.operations.model import Failure
from ha_report.history.time_bounds import Bounds, first_of, last_of, within
from ha_report.history.transitions import decision_to_stop
from ha_report.history.unobserved_runs import long_gaps_of
from ha_report.incidents.before_the_logs import is_outside_logs, split_at_crash
from ha_report.incidents.client_services import family_of
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.linked_sets import representatives
from ha_report.incidents.model import Incident, ServiceOutage, is_deletion, likely_length_us
from ha_report.incidents.outage_phases import phases_of
from ha_report.incidents.planned_work import (
    first_shutdowns,
    is_meant_to_stop,
    planned_periods,
    request_before,
    return_before,
    unmanaged_periods,
)
from ha_report.incidents.recorded_reasons import (
    aborting_change,
    aborting_failure,
    decision_to_strand,
    lost_prerequisite,
)
from ha_report.incidents.repeated_losses import split_at_new_partition, split_at_recoveries
from ha_report.incidents.service_downtime import service_outages
from ha_report.incidents.trouble_pieces import TroublePiece, links_by_absence, outage_piece, trouble_pieces

_Link = tuple[int, int]  # the positions of two pieces
_BY_SCHEDULER = (StopCause.PLACEMENT, StopCause.DEPENDENCY, None)
_RECOVERIES = (FactKind.CLEANED_UP, FactKind.BANNED)


@per_window
def incidents_of(data: ClusterData) -> list[Incident]:
    """Return the incidents in order of time, those without a time last."""
    if data.whole:
        shown = (each for each in incidents_of(data.whole) if is_in_window(data, each))
        return [each._replace(number=number) for number, each in enumerate(shown, 1)]
    unplanned = (group for group in _groups(data) if not (_is_planned(data, group) or is_outside_logs(data, group)))
    return [_incident(data, group, number, _request(data, group)) for number, group in enumerate(unplanned, 1)]


def planned_work_of(data: ClusterData) -> list[Incident]:
    """Return the planned work in order of time.  All that one request moved is one piece of work."""
    by_request: dict[Fact, list[TroublePiece]] = {}
    firsts = first_shutdowns(data)
    for period in planned_periods(data):
        piece = TroublePiece(order_of(period), period.span[1], frozenset(), [period], lasts=period.lasts)
        by_request.setdefault(firsts.get(period, period), []).append(piece)
    for holds in unmanaged_periods(data):
        by_request[holds[0]] = [
            TroublePiece(order_of(hold), hold.span[1], frozenset(), [hold], lasts=hold.lasts) for hold in holds
        ]
    work = []
    for group in _groups(data):
        if not _is_planned(data, group) or is_outside_logs(data, group):
            continue
        if request := _request(data, group):
            by_request.setdefault(firsts.get(request, request), []).extend(group)
        else:
            work.append(_incident(data, group, None, None))
    work += [_incident(data, group, None, request) for request, group in by_request.items()]
    return sorted((each for each in work if is_in_window(data, each)), key=lambda incident: incident.span)


def is_in_window(data: ClusterData, incident: Incident) -> bool:
    """Say whether the asked window touches an incident.  Without a status, one that is not over ends with its last fact."""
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
    groups = enumerate(_groups(data))
    return {piece.trouble.id: position for position, group in groups for piece in group if piece.trouble}


@per_cluster
def _groups(data: ClusterData) -> list[list[TroublePiece]]:
    """Return the pieces that belong together, in order of time."""
    pieces = [*trouble_pieces(data), *(outage_piece(data, outage) for outage in service_outages(data))]
    pieces.sort(key=lambda piece: piece.begin_us)
    positions = range(len(pieces))
    links = [
        *_links_by_fact(pieces),
        *_links_by_retry(data, pieces),
        *_links_by_record(data, pieces),
        *links_by_absence(data, pieces),
        *_links_by_time(data, pieces),
    ]
    groups = grouped(positions, representatives(positions, links).get).values()
    firsts = representatives(positions, [*links, *_links_by_rebalancing(data, pieces, groups)])
    joined = ([pieces[position] for position in group] for group in grouped(positions, firsts.get).values())
    runs = (run for group in joined for part in split_at_recoveries(group) for run in split_at_new_partition(part))
    parts = (part for run in runs for part in split_at_crash(data, run))
    return sorted(parts, key=lambda group: group[0].begin_us)


def _links_by_rebalancing(
    data: ClusterData, pieces: Sequence[TroublePiece], groups: Iterable[list[int]]
) -> Iterator[_Link]:
    """Link moves that nobody asked for to the trouble or outage just before them, which shifted the load."""
    moves: list[list[int]] = []
    unsettled: set[int] = set()  # the pieces of troubles that are not over
    edges: list[tuple[int, int, bool]] = []  # a time, the position of its piece, and whether that is part of a trouble
    for positions in groups:
        group = [pieces[position] for position in positions]
        is_trouble = any(piece.trouble for piece in group)
        lasts = any(piece.lasts for piece in group)
        if is_trouble and lasts:
            unsettled.update(positions)
        if not is_trouble and not any(piece.shared[0].stop_cause not in _BY_SCHEDULER for piece in group):
            moves.append(positions)
            if not lasts:
                continue
        if not _is_intended(group[0]):
            edges += [(pieces[position].begin_us, position, is_trouble) for position in positions]
            edges += [(pieces[position].end_us, position, is_trouble) for position in positions]
    index = TimeIndex(edges, lambda edge: (edge[0] - CLOCK_SKEW, edge[0] + SETTLED))
    dated_moves = [move for move in moves if pieces[move[0]].begin_us != END_OF_TIME]
    for first, *rest in dated_moves:
        begin_us = pieces[first].begin_us
        near = index.overlapping(begin_us, begin_us)
        if any(pieces[position].lasts for position in (first, *rest)):
            near = [edge for edge in near if edge[1] in unsettled]
        if near:
            time_us, position, is_trouble = max(near)
            request = _request(data, [pieces[first]])
            # A clean-up, an expired ban or an older request does not make a move right after a trouble planned work.
            is_rebalancing = request is None or (
                is_trouble and (request.kind in _RECOVERIES or order_of(request) < time_us)
            )
            if is_rebalancing:
                yield position, first


def _links_by_fact(pieces: Sequence[TroublePiece]) -> Iterator[_Link]:
    holders: dict[str, int] = {}
    for position, piece in enumerate(pieces):
        for fact in piece.shared:
            if not fact.is_intended and holders.setdefault(fact.id, position) != position:
                yield holders[fact.id], position


def _links_by_record(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[_Link]:
    """Link each outage to the failure that aborted the transition, and to those that lost their last node with it."""
    holders: dict[object, int] = {piece.trouble.id: position for position, piece in enumerate(pieces) if piece.trouble}
    for position, piece in enumerate(pieces):
        if piece.outage is None or _is_intended(piece):
            continue
        first = piece.outage.facts[0]
        if first.follows is None and (failure := aborting_failure(data, first)):
            yield holders[failure.id], position
        elif first.follows is None and (repaired := _failure_under_repair(data, first)) in holders:
            yield holders[repaired], position
        elif _still_lacks_primary(first) and first.follows in holders:
            yield holders[first.follows], position
        for fact in piece.outage.facts:
            if fact.stop_cause is StopCause.NO_QUORUM and fact.follows:
                yield holders.setdefault(fact.follows, position), position
            elif fact.follows is None:
                decision = decision_to_strand(data, fact)
                if decision and decision.aborts:
                    yield holders.setdefault(decision.aborts[0], position), position


def _still_lacks_primary(outage: Fact) -> bool:
    """Return whether a clone has no promoted instance at the end: a gap in the logs then begins no new incident."""
    return outage.kind is FactKind.NOT_PROMOTED and outage.lasts


def _links_by_retry(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[_Link]:
    """Link a failed start to the one before it, unless the resource ran in between, or may have done so unseen."""
    latest: dict[str | None, int] = {}
    for position, piece in enumerate(pieces):
        if piece.trouble is None or piece.trouble.operation is not Operation.START:
            continue
        resource = piece.trouble.resource
        before, latest[resource] = latest.get(resource), position
        if before is not None and 0 <= piece.begin_us - pieces[before].end_us <= RECURRENCE_PAUSE:
            pause = pieces[before].end_us, piece.begin_us
            has_run = any(run.resource == resource for run in facts_during(data, pause, FactKind.RAN))
            if not has_run and not long_gaps_of(data, str(resource), *pause):
                yield before, position


def _failure_under_repair(data: ClusterData, stop: Fact) -> str | None:
    """Return the id of a trouble, if a change to the service that it had brought down made the cluster stop another."""
    change = aborting_change(data, stop)
    if change is None or change.resource is None:
        return None
    family = family_of(data, change.resource)
    outages = facts_during(data, (order_of(change), order_of(change)), FactKind.DOWN)
    failed = (fact for fact in outages if fact.stop_cause is StopCause.FAILURE and order_of(fact) < order_of(change))
    return next((fact.follows for fact in failed if family_of(data, str(fact.resource)) == family), None)


def _links_by_time(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[_Link]:
    """Link each piece to the one of the same subject that ended last, unless the cluster had settled since."""
    effects = {fact.id for piece in pieces if piece.trouble for fact in piece.shared}
    latest: dict[str | None, int] = {}
    troubled: set[int] = set()
    last_troubles: dict[str | None, Fact] = {}
    for position, piece in enumerate(pieces):
        if _is_intended(piece):
            continue
        if piece.trouble or any(fact.id in effects or fact.kind is FactKind.UNSEEN for fact in piece.shared):
            troubled.add(position)
        for subject in piece.subjects:
            before = latest.setdefault(subject, position)
            end_us = pieces[before].end_us
            continues = _continues(
                data, piece, end_us, is_trouble=position in troubled, after_trouble=before in troubled
            )
            if continues and not _is_new_fault(data, piece, end_us, last_troubles.get(subject)):
                yield before, position
                if not troubled.isdisjoint((before, position)):
                    troubled |= {before, position}
            if piece.end_us >= end_us:
                latest[subject] = position
            if piece.trouble:
                last_troubles[subject] = piece.trouble


def _continues(data: ClusterData, piece: TroublePiece, end_us: int, *, is_trouble: bool, after_trouble: bool) -> bool:
    """Say whether a piece continues what ended at `end_us`.  Planned work that is complete, or new, stands apart."""
    if piece.begin_us < end_us:
        return after_trouble or not _failed_after_settling(piece, end_us)
    if piece.begin_us - end_us > SETTLED:
        return False
    if piece.outage and not is_trouble:
        return request_before(data, piece.outage.facts[0], end_us) is None
    return after_trouble


def _failed_after_settling(piece: TroublePiece, end_us: int) -> bool:
    """Return whether an outage reaches back to `end_us` only because its last good monitor was the one after a start."""
    if piece.outage is None or end_us - piece.begin_us > SERVICE_STARTUP:
        return False
    facts = piece.outage.facts
    return order_of(facts[0]) - end_us > SETTLED and any(fact.stop_cause is StopCause.FAILURE for fact in facts)


def _is_new_fault(data: ClusterData, piece: TroublePiece, recovered_us: int, last_trouble: Fact | None) -> bool:
    """Say whether a service had got over a failed start and was in use, when another of its resources failed."""
    if last_trouble is None or last_trouble.operation is not Operation.START:
        return False
    cause_id = piece.outage.facts[0].follows if piece.outage else None
    trouble = fact_with_id(data, cause_id) if cause_id else piece.trouble
    is_of_other = trouble is not None and trouble.resource not in (None, last_trouble.resource)
    return is_of_other and piece.begin_us - recovered_us > SERVICE_STARTUP


def _is_intended(piece: TroublePiece) -> bool:
    return piece.outage is not None and piece.outage.is_intended


def _request(data: ClusterData, group: Sequence[TroublePiece]) -> Fact | None:
    """Return what made the cluster stop the first service, if no trouble did."""
    stop = _first_stop(group)
    if stop is None or _began_unseen(group):
        return None
    return request_before(data, stop) or return_before(data, stop)


def _began_unseen(group: Sequence[TroublePiece]) -> bool:
    """Say whether a service may have been down already, so that a request may as well have been its repair."""
    outage = group[0].outage
    return outage is not None and outage.seen_from_us is not None and not _is_intended(group[0])


def _first_stop(group: Sequence[TroublePiece]) -> Fact | None:
    """Return the stop of a healthy resource with which a group began: its outage, or else its failure."""
    outage = group[0].outage.facts[0] if group[0].outage else None
    first = min((piece.trouble for piece in group if piece.trouble), key=_cause_first, default=None)
    if outage and _began_as_orderly_stop(outage, first):
        return outage
    if first is None or not first.time_us:
        return None
    is_failed_stop = first.operation in (Operation.STOP, Operation.DEMOTE, Operation.MIGRATE_TO)
    return first._replace(begin=within(group[0].begin_us, first.time_us)) if is_failed_stop else None


def _began_as_orderly_stop(outage: Fact, first_trouble: Fact | None) -> bool:
    """Say whether the cluster stopped a healthy resource before anything failed, as for a move or a shutdown."""
    was_healthy = outage.follows is None or outage.stop_cause is StopCause.REQUEST
    came_first = first_trouble is None or order_of(outage) <= order_of(first_trouble)
    return was_healthy and came_first


def _is_planned(data: ClusterData, group: Sequence[TroublePiece]) -> bool:
    """Say whether a request explains a group.  One that leaves a service down without disabling it is an incident."""
    if _is_intended(group[0]):
        return True
    if any(piece.trouble or piece.lasts for piece in group) or _began_unseen(group):
        return False
    if was_left_stopped(data, group[0].shared[0]):
        return False
    if any(was_active_twice(data, stop.resource, stop.time_us) for stop in group[0].shared if stop.resource):
        return False
    request = _request(data, group)
    if request is None and group[0].shared[0].stop_cause is not StopCause.REQUEST:
        return False
    return not _was_stranded(data, _incident(data, group, None, request))


def _was_stranded(data: ClusterData, work: Incident) -> bool:
    """Say whether a request left a service with nowhere to run, although nobody had asked for it to stop."""
    return any(
        not is_meant_to_stop(data, outage, work.request, (begin_us + end_us) // 2)
        for outage in work.outages
        if likely_length_us(outage.length) >= QUICK_RECOVERY
        for begin_us, end_us in _waits_for_node(data, work, outage)
        if end_us - begin_us >= QUICK_RECOVERY
    )


def _waits_for_node(data: ClusterData, work: Incident, outage: ServiceOutage) -> Iterator[tuple[int, int]]:
    """Yield when a service had nowhere to run.  Without the DC's log, a long pause after a change counts as such."""
    if work.request:
        yield from _stops_without_node(data, outage, work.request)
    first = outage.facts[0]
    follows_change = work.request is not None and work.request.kind is FactKind.CHANGED
    is_unrecorded = follows_change and decision_to_stop(data, first.resource, first.time_us) is None
    for phase in phases_of(data, work, outage):
        is_long_pause = phase.kind is PhaseKind.UNKNOWN and phase.longest.length_us >= ONE_TRANSITION
        may_be_stranded = is_unrecorded and is_long_pause
        if phase.kind is PhaseKind.NOWHERE_TO_RUN or may_be_stranded:
            yield phase.longest.begin_us, phase.longest.end_us


def _stops_without_node(data: ClusterData, outage: ServiceOutage, request: Fact) -> Iterator[tuple[int, int]]:
    """Yield the stops for which the scheduler logged "due to node availability", as after a standby of the last node."""
    for fact in outage.facts:
        if request.resource and is_meant_to_stop(data, outage, request, order_of(fact)):
            continue  # it stopped with what was disabled; the phases show any wait after that
        restarted_us = fact.end.earliest_us if fact.end else None
        # No node could take it, or the request stopped something that it needs.
        is_stranded = decision_to_strand(data, fact) or (request.resource and lost_prerequisite(data, fact))
        if restarted_us and is_stranded:
            yield order_of(fact), restarted_us


def _incident(data: ClusterData, group: Sequence[TroublePiece], number: int | None, request: Fact | None) -> Incident:
    troubles = sorted((piece.trouble for piece in group if piece.trouble), key=_cause_first)
    outages = tuple(piece.outage for piece in group if piece.outage and not is_deletion(piece.shared[0]))
    facts = {fact.id: fact for piece in group for fact in piece.shared}
    if number and not troubles:  # orderly shutdowns may have cost the remaining nodes their quorum
        losses = dict.fromkeys(fact.follows for fact in facts.values() if fact.stop_cause is StopCause.NO_QUORUM)
        troubles = [fact_with_id(data, loss) for loss in losses if loss]
    for outage in outages:
        facts |= {move.id: move for fact in outage.facts for move in facts_following(data, fact, *TRANSFERS)}
    lasts = any(piece.lasts for piece in group)
    ends = [piece.end_us for piece in group if piece.end_us != END_OF_TIME]
    ends += [outage.span[1] for outage in outages if outage.seen_until_us and outage.span[1] != END_OF_TIME]
    return Incident(
        number=number,
        begin=_begin(group),
        end_us=None if lasts else max(ends, default=None),
        lasts=lasts,
        troubles=tuple(troubles),
        outages=outages,
        facts=tuple(sorted([*(fact for fact in troubles if fact.id not in facts), *facts.values()], key=order_of)),
        request=request,
    )


def _cause_first(trouble: Fact) -> tuple[int, int]:
    """Order by time, and within a whole second by what causes what.  Fencing answers the troubles that lie close to it."""
    if trouble.kind in (FactKind.FENCING_REQUESTED, *FENCING_RESULTS) or trouble.onset is Onset.FENCED:
        return order_of(trouble) + CLOCK_SKEW, 2 + (trouble.kind is not FactKind.FENCING_REQUESTED)
    if trouble.kind is FactKind.DAEMON_DIED:
        return order_of(trouble), -1
    return order_of(trouble), trouble.kind is FactKind.FAILED and trouble.operation is not Operation.MONITOR


def _begin(group: Iterable[TroublePiece]) -> Bounds:
    dated = [piece for piece in group if piece.begin_us != END_OF_TIME]
    known_by_us = first_of(*(last_of(piece.begin_us, (piece.trouble or piece.shared[0]).time_us) for piece in dated))
    return within(first_of(*(piece.begin_us for piece in dated)), known_by_us)
