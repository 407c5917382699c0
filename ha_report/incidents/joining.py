"""The rules that join troubles and outages into one incident.

Each rule takes the pieces (see `trouble_pieces.py`), and yields links: pairs of positions in that list.

A piece's *subjects* are what it is about: a family of connected resources, or the membership of the nodes.  Its
`shared` facts are the outages and other effects that it may have in common with other pieces.  Several rules keep
`holders`, which maps a fact or a cause to the position of the first piece that has it.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.model.changes import COMMAND
from ha_report.cluster.time_tolerances import (
    CLOCK_SKEW,
    DEFAULT_TIMEOUT,
    QUICK_COMMAND,
    QUICK_RECOVERY,
    RECURRENCE_PAUSE,
    SERVICE_STARTUP,
    SETTLED,
    TROUBLE_ONSET,
)
from ha_report.common.times import MILLISECOND
from ha_report.evidence.validity.changes import can_repair
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.facts.specifics import Operation, StopCause
from ha_report.history.operations.old_records import is_dated_by_repeat
from ha_report.history.unobserved_runs import long_gaps_of
from ha_report.incidents.client_services import family_of
from ha_report.incidents.group_requests import is_intended, request_of
from ha_report.incidents.planned_work import (
    ends_on_same_node,
    request_before,
)
from ha_report.incidents.recorded_reasons import (
    aborting_change,
    aborting_failure,
    decision_to_strand,
    was_planned_for_change,
)
from ha_report.incidents.trouble_pieces import TroublePiece

Link = tuple[int, int]
_BY_SCHEDULER = (StopCause.PLACEMENT, StopCause.DEPENDENCY, None)
_RECOVERIES = (FactKind.CLEANED_UP, FactKind.BANNED)


def links_by_fact(_data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link the pieces that share an outage, a fencing or another fact."""
    holders: dict[str, int] = {}
    for position, piece in enumerate(pieces):
        for fact in piece.shared:
            if not fact.is_intended and holders.setdefault(fact.id, position) != position:
                yield holders[fact.id], position


def links_by_retry(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link each failed start among `pieces` to the previous one, unless the resource ran or may have run between."""
    latest: dict[str | None, int] = {}
    for position, piece in enumerate(pieces):
        if piece.trouble is None or piece.trouble.operation is not Operation.START:
            continue
        resource = piece.trouble.resource
        before = latest.get(resource)
        latest[resource] = position
        if before is not None and 0 <= piece.begin_us - pieces[before].end_us <= RECURRENCE_PAUSE:
            pause = pieces[before].end_us, piece.begin_us
            if not _has_run(data, resource, pause) and not long_gaps_of(data, str(resource), *pause):
                yield before, position


def _has_run(data: ClusterData, resource: str | None, span: tuple[int, int]) -> bool:
    """Say whether `resource` ran during `span`.  A failed monitor proves a run, too, whose start the logs may lack."""
    facts = (fact for fact in facts_during(data, span, FactKind.RAN, FactKind.FAILED) if fact.resource == resource)
    return any(fact.kind is FactKind.RAN or fact.operation is Operation.MONITOR for fact in facts)


def links_by_record(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link each outage among `pieces` to the cause that Pacemaker recorded, and to other outages with that cause.

    The cause may be the failure that aborted the transition, a lost node or quorum, or whatever left several resources
    with no node.
    """
    holders: dict[object, int] = {piece.trouble.id: position for position, piece in enumerate(pieces) if piece.trouble}
    for position, piece in enumerate(pieces):
        if piece.outage is None or is_intended(piece):
            continue
        cause_id = _recorded_cause(data, piece.outage.facts[0])
        if cause_id in holders:
            yield holders[cause_id], position
        for fact in piece.outage.facts:
            if fact.stop_cause in (StopCause.NO_QUORUM, StopCause.LOST_NODE) and fact.follows:
                yield holders.setdefault(fact.follows, position), position
            elif fact.follows is None:
                decision = decision_to_strand(data, fact)
                if decision and decision.aborts:
                    yield holders.setdefault(decision.aborts[0], position), position


def _recorded_cause(data: ClusterData, stop: Fact) -> str | None:
    """Return the id of the trouble to which `stop`, the first fact of an outage, must be linked; or None.

    - If `stop` already belongs to a trouble (`follows`), that trouble is returned only for a clone that still has no
      promoted instance.  A gap in the logs must not make a new incident of that outage.
    - Otherwise it is the failure that aborted the transition, and so made the scheduler plan the stop.
    - Failing that, it is the failure that somebody was repairing with the change that caused the stop.
    """
    if stop.follows is not None:
        return stop.follows if _still_lacks_primary(stop) else None
    failure = aborting_failure(data, stop)
    if failure:
        return failure.id
    return _failure_under_repair(data, stop)


def _still_lacks_primary(outage: Fact) -> bool:
    """Say whether `outage` is that of a clone which has no promoted instance when the files end."""
    return outage.kind is FactKind.NOT_PROMOTED and outage.lasts


def _failure_under_repair(data: ClusterData, stop: Fact) -> str | None:
    """Return the id of an earlier failure, if `stop` was caused by a change to the service that had failed."""
    change = aborting_change(data, stop)
    if change is None or change.resource is None:
        return None
    family = family_of(data, change.resource)
    changed_us = order_of(change)
    for outage in facts_during(data, (changed_us, changed_us), FactKind.DOWN):
        had_failed = outage.stop_cause is StopCause.FAILURE and order_of(outage) < changed_us
        if had_failed and family_of(data, str(outage.resource)) == family:
            return outage.follows
    return None


def links_by_separate_start(_data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link the lasting outages that began with a node's restart to a split in which the nodes may have come back.

    No log has the beginning of such a split, as the nodes never met.  It is why nothing starts if no side has quorum.
    """
    troubles = {piece.trouble.id for piece in pieces if piece.trouble}
    for split_position, split in enumerate(pieces):
        if split.trouble is None or not _leaves_no_quorum(split.trouble, split.shared):
            continue
        for position, piece in enumerate(pieces):
            if piece.outage is None or not piece.lasts:
                continue
            stop = piece.outage.facts[0]
            has_no_trouble = stop.stop_cause is StopCause.LOST_NODE and stop.follows not in troubles
            if has_no_trouble and abs(order_of(stop) - split.trouble.span[0]) <= SETTLED:
                yield split_position, position


def _leaves_no_quorum(trouble: Fact, effects: Sequence[Fact]) -> bool:
    """Say whether `trouble` is a lasting split in which no side has quorum."""
    if trouble.kind is not FactKind.SPLIT or not trouble.lasts:
        return False
    inquorate = {*fact.others for fact in effects if fact.kind is FactKind.NO_QUORUM and fact.lasts}
    return bool(inquorate) and all(map(inquorate.issuperset, trouble.sides))


def links_by_common_failure(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link the services that failed together on one node, in the same operation and in the same way."""
    latest: dict[tuple[object, ...], int] = {}
    for position, piece in enumerate(pieces):
        failure = piece.trouble
        if failure is None or failure.kind is not FactKind.FAILED:
            continue
        if failure.begin.earliest_us is None or failure.node is None:
            continue
        if failure.operation in (None, Operation.PROBE) or not is_user_service(data, str(failure.resource)):
            continue
        key = failure.node, failure.operation, failure.failure_mode
        before = latest.get(key)
        latest[key] = position
        if before is not None and _failed_together(data, pieces[before], piece):
            yield before, position


def _failed_together(data: ClusterData, first: TroublePiece, second: TroublePiece) -> bool:
    """Say whether the failure `second` came so soon after `first` that one fault probably caused both.

    The time allowed between them is:

    - CLOCK_SKEW for any two failures;
    - DEFAULT_TIMEOUT if `first` timed out, since two operations that hang together may time out at different times;
    - the monitor interval of `second`, up to SETTLED, if the same agent returned the same code.  Each monitor finds a
      dead link or device only when it next runs.

    A failure that is dated only by a later repeat never counts, because its real time is unknown.
    """
    if first.trouble is None or second.trouble is None:
        return False
    failures = failures_by_fact(data)
    one, other = failures[first.trouble.id], failures[second.trouble.id]
    if is_dated_by_repeat(data, one.first) or is_dated_by_repeat(data, other.first):
        return False
    apart_us = second.begin_us - first.begin_us
    if apart_us <= CLOCK_SKEW:
        return True
    if one.timed_out and apart_us <= DEFAULT_TIMEOUT:
        return True
    has_same_result = one.agent is not None and (one.agent, one.rc) == (other.agent, other.rc)
    interval_us = (other.first.interval_ms or 0) * MILLISECOND
    return has_same_result and apart_us <= min(interval_us, SETTLED)


def links_by_command(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link the failed monitors among `pieces` whose resources one command had touched since the last good check."""
    holders: dict[str, int] = {}
    for position, piece in enumerate(pieces):
        failure = piece.trouble
        if failure is None or failure.id not in failures_by_fact(data):  # `can_repair` needs the failure's record
            continue
        if failure.operation is not Operation.MONITOR or failure.time_us is None:
            continue
        # The last good check is where the outage may have begun, but at most TROUBLE_ONSET before the failure.
        well_us = max([failure.time_us - TROUBLE_ONSET, *(outage.span[0] for outage in piece.shared[:1])])
        for command in facts_during(data, (well_us - QUICK_COMMAND, failure.time_us), FactKind.CHANGED):
            # A command that touches enough of a resource to repair it can also have broken it.
            is_local_command = command.change_kind == COMMAND and command.node == failure.node
            if is_local_command and can_repair(data, change_of(data, command), failures_by_fact(data)[failure.id]):
                yield holders.setdefault(command.id, position), position


def links_by_time(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link each of `pieces` to the last-ending one with the same subject, unless the cluster had settled since.

    A piece is *troubled* if it is a trouble, an effect of one, or an UNSEEN time, or if it continues a troubled piece.
    Any other is an orderly stop or move.
    """
    effects = set()
    for piece in pieces:
        if piece.trouble:
            effects.update([fact.id for fact in piece.shared])
    latest: dict[str | None, int] = {}
    troubled: set[int] = set()
    for position, piece in enumerate(pieces):
        if is_intended(piece):
            continue
        if piece.trouble or any(fact.id in effects or fact.kind is FactKind.UNSEEN for fact in piece.shared):
            troubled.add(position)
        for subject in piece.subjects:
            before = latest.setdefault(subject, position)
            end_us = pieces[before].end_us
            continues = _continues(
                data, piece, end_us, is_trouble=position in troubled, after_trouble=before in troubled
            )
            if continues:
                yield before, position
                if not troubled.isdisjoint((before, position)):
                    troubled |= {before, position}
            if piece.end_us >= end_us:
                latest[subject] = position


def _continues(data: ClusterData, piece: TroublePiece, end_us: int, *, is_trouble: bool, after_trouble: bool) -> bool:
    """Say whether `piece` continues an earlier piece, which ended at `end_us`.

    `is_trouble` says whether `piece` is troubled, and `after_trouble` whether the earlier piece is.

    - Pieces that overlap belong together, unless a failure came well after orderly work and only seems to overlap it.
    - After a pause of more than SETTLED, they never do.
    - After a shorter pause, an orderly stop continues the earlier piece unless somebody made a new request.  A trouble
      continues only another trouble.
    """
    if piece.begin_us < end_us:
        return after_trouble or not _failed_after_settling(piece, end_us)
    if piece.begin_us - end_us > SETTLED:
        return False
    if piece.outage and not is_trouble:
        return request_before(data, piece.outage.facts[0], end_us) is None
    return after_trouble


def _failed_after_settling(piece: TroublePiece, end_us: int) -> bool:
    """Say whether the outage in `piece` only seems to overlap the earlier piece, which ended at `end_us`.

    An outage that a failure caused is dated back to the last good monitor.  Say that a move ends at 10:00:00 with a
    start and a good monitor, and the next monitor fails at 10:01:00.  The outage then seems to touch the move, although
    the failure came a minute later.  So this is true if the overlap is at most SERVICE_STARTUP, and the resource is not
    known to have been down until more than SETTLED after `end_us`.
    """
    if piece.outage is None or end_us - piece.begin_us > SERVICE_STARTUP:
        return False
    facts = piece.outage.facts
    return order_of(facts[0]) - end_us > SETTLED and any(fact.stop_cause is StopCause.FAILURE for fact in facts)


class _Edge(NamedTuple):
    """The beginning or the end of a piece."""

    time_us: int
    position: int
    is_trouble: bool  # the group of the piece has a trouble


def links_by_rebalancing(
    data: ClusterData, pieces: Sequence[TroublePiece], groups: Iterable[list[int]]
) -> Iterator[Link]:
    """Link each unrequested move among `pieces` to the trouble or outage just before, which shifted the load.

    `groups` are the positions of the pieces that the other rules have joined.  A *move* is a group without a trouble,
    in which the scheduler chose every stop.  It is linked to the piece that last began or ended in the SETTLED time
    before.  A move that left a service down can only be linked to a trouble that is not over.
    """
    moves: list[list[int]] = []
    unsettled: set[int] = set()  # the pieces of troubles that are not over
    edges: list[_Edge] = []
    for positions in groups:
        group = [pieces[position] for position in positions]
        is_trouble = any(piece.trouble for piece in group)
        lasts = any(piece.lasts for piece in group)
        if is_trouble and lasts:
            unsettled.update(positions)
        if not is_trouble and all(piece.shared[0].stop_cause in _BY_SCHEDULER for piece in group):
            moves.append(positions)
            if not lasts:
                continue
        if not is_intended(group[0]):
            edges += [_Edge(pieces[position].begin_us, position, is_trouble) for position in positions]
            edges += [_Edge(pieces[position].end_us, position, is_trouble) for position in positions]
    index = TimeIndex(edges, lambda edge: (edge.time_us - CLOCK_SKEW, edge.time_us + SETTLED))
    dated_moves = [move for move in moves if pieces[move[0]].begin_us != END_OF_TIME]
    for move in dated_moves:
        first = pieces[move[0]]
        near = index.overlapping(first.begin_us, first.begin_us)
        if any(pieces[position].lasts for position in move):
            near = [edge for edge in near if edge.position in unsettled]
        latest = max(near, default=None)
        if latest is None or _is_restart_in_place(data, first):
            continue
        if _is_rebalancing(data, first, latest):
            yield latest.position, move[0]


def _is_restart_in_place(data: ClusterData, piece: TroublePiece) -> bool:
    """Say whether the resource of `piece` came straight back on the same node, which shifts no load."""
    if piece.end_us - piece.begin_us >= QUICK_RECOVERY:  # it may have had to make room for a while
        return False
    return ends_on_same_node(data, piece.first_fact)


def _is_rebalancing(data: ClusterData, move: TroublePiece, after: _Edge) -> bool:
    """Say whether the scheduler made `move` by itself, in response to the edge `after` of another piece.

    1. It did not if Pacemaker's record shows that a change led to the move, unless the request behind the move is a
       clean-up or the end of a ban.
    2. It did if no request is found.
    3. With a request, it did only if `after` belongs to a trouble, and the request is a clean-up, the end of a ban, or
       older than `after`.
    """
    request = request_of(data, [move])
    is_recovery = request is not None and request.kind in _RECOVERIES
    if not is_recovery and was_planned_for_change(data, move.first_fact):
        return False
    if request is None:
        return True
    if not after.is_trouble:
        return False
    return is_recovery or order_of(request) < after.time_us
