"""Wraps each trouble and each outage as a piece: the unit that is grouped into incidents.

Two fields let `joining.py` connect pieces.  `shared` holds the facts that a piece may have in common with others: a
failed monitor and the outage that it caused both list the same DOWN fact.  `subjects` says what a piece is about: a
*family* (the resources that groups and constraints connect), or MEMBERSHIP for the nodes.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import filterfalse
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.configured_tolerances import attribute_reaction_us
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex, logged_by
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import RETRY_PAUSE, ROUNDING, SETTLED, STACK_START_OR_STOP, WIDEST_RANGE
from ha_report.common.time_bounds import Bounds, first_of, last_of
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_of, facts_of_resource
from ha_report.facts.effects import FENCING_RESULTS, OUTAGES, with_effects
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.facts.seen_spans import seen_span
from ha_report.facts.specifics import DaemonDeath, DaemonEnding, Operation, Stall, StallSign, StopCause
from ha_report.history.nodes.daemon_deaths import COROSYNC
from ha_report.history.nodes.fencing import fencings
from ha_report.history.operations.old_records import is_dated_by_repeat, is_old_repeat
from ha_report.history.unlogged_operations import long_gaps
from ha_report.incidents.client_services import family_of, service_of
from ha_report.incidents.model import ServiceOutage, is_deletion

MEMBERSHIP = None  # the subject of all troubles of nodes, their links and their fencing
_FENCINGS = (FactKind.FENCING_REQUESTED, *FENCING_RESULTS)
_NODE_TROUBLES = (
    FactKind.LINK_DOWN, FactKind.PING_LOST, FactKind.HUNG, FactKind.DAEMON_DIED, FactKind.SPLIT, FactKind.ABSENT,
    *_FENCINGS, FactKind.FENCING_NOTIFIED,
)  # fmt: skip
# A cluster can settle without a node or a link, but not while one of these holds.
_UNSETTLING = (FactKind.SPLIT, FactKind.FENCING_FAILED, FactKind.RAN_TWICE)


class TroublePiece(NamedTuple):
    """A trouble or an outage.  Pieces belong together if they share a fact, or a subject at about the same time."""

    begin_us: int  # END_OF_TIME if it is not known
    end_us: int
    subjects: frozenset[str | None]  # families of resources, and MEMBERSHIP
    shared: Sequence[Fact]  # for an outage, the outages of its resources; for a trouble, its likely effects
    trouble: Fact | None = None
    outage: ServiceOutage | None = None
    lasts: bool = False

    @property
    def first_fact(self) -> Fact:
        """The trouble, or the stop with which the outage began."""
        return self.trouble or self.shared[0]


def troubles_in(pieces: Iterable[TroublePiece]) -> list[Fact]:
    """Return the troubles among `pieces`, keeping the order."""
    return [piece.trouble for piece in pieces if piece.trouble]


def trouble_pieces(data: ClusterData) -> list[TroublePiece]:
    """Return a piece for each failure, and for each trouble of nodes."""
    pieces = [_resource_piece(data, fact) for fact in facts_of(data, FactKind.FAILED)]
    serious = [piece for piece in pieces if not is_lapse_of_fence_device(data, piece.first_fact)]
    failures = TimeIndex(serious, attrgetter("begin_us", "end_us"))
    pieces += [_resource_piece(data, fact) for fact in facts_of(data, FactKind.RAN_TWICE)]
    node_troubles = filter(_is_trouble, facts_of(data, *_NODE_TROUBLES))
    return pieces + [_node_piece(data, fact, failures) for fact in node_troubles]


def outage_piece(data: ClusterData, outage: ServiceOutage) -> TroublePiece:
    """Return the piece for `outage`, without any long gap of the logs in which the outage may have begun or ended."""
    first = outage.facts[0]
    end = first.begin if is_deletion(first) else outage.end
    end_us = end.time_us if end else None
    seen_until_us = first_of(outage.seen_until_us, end_us) or END_OF_TIME
    lost_us = _lost_before_gap_us(data, outage)
    return TroublePiece(
        begin_us=lost_us or last_of(onset_us(outage.begin), outage.seen_from_us),
        end_us=lost_us or seen_until_us,
        subjects=frozenset({family_of(data, outage.service)}),
        shared=outage.facts,
        outage=outage,
        lasts=end is None,
    )


def _lost_before_gap_us(data: ClusterData, outage: ServiceOutage) -> int | None:
    """Return when the node of `outage` was lost, if the rest of that past outage is hidden by a long gap in the logs.

    Whatever shows the resource stopped after the gap has nothing to do with that loss.
    """
    first = outage.facts[0]
    is_unseen_after_loss = first.kind is FactKind.UNSEEN and first.stop_cause is StopCause.LOST_NODE
    if outage.end is None or not is_unseen_after_loss:
        return None
    lost_us = fact_with_id(data, first.follows).time_us if first.follows else None
    if not (lost_us and first.time_us):
        return None
    return lost_us if long_gaps(data, lost_us, first.time_us) else None


def links_by_absence(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[tuple[int, int]]:
    """Link each stop of corosync under a running Pacemaker to the later outages of the resources on that node.

    Pacemaker then exits without stopping its resources, so their outages may begin much later.  These outages follow
    from the node's absence.  But that absence looks like a requested shutdown, and so is not among `pieces`.  The
    outages are therefore linked to the stop of corosync, unless Pacemaker ran an operation on the node in between.
    """
    stops: dict[str, int] = {}  # by the id of the absence
    for position, piece in enumerate(pieces):
        trouble = piece.trouble
        if trouble and trouble.specifics == DaemonDeath(COROSYNC, DaemonEnding.STOPPED):
            soon = order_of(trouble), order_of(trouble) + STACK_START_OR_STOP
            for absence in facts_during(data, soon, FactKind.ABSENT):
                if absence.node == trouble.node:
                    stops[absence.id] = position
    for position, piece in enumerate(pieces):
        if piece.outage is None:
            continue
        first = piece.outage.facts[0]
        if first.follows is None or first.follows not in stops:
            continue
        stop_position = stops[first.follows]
        since_us = pieces[stop_position].end_us + ROUNDING
        until_us = piece.outage.begin.earliest_us or piece.begin_us
        if not logged_by(data, first.node, since_us, until_us, "operation-result"):
            yield stop_position, position


def onset_us(begin: Bounds) -> int:
    """Return the earliest time of `begin`, or the latest if the bounds are too far apart to mean anything."""
    if not (begin.earliest_us and begin.latest_us):
        return begin.time_us or END_OF_TIME
    return begin.earliest_us if begin.latest_us - begin.earliest_us <= WIDEST_RANGE else begin.latest_us


def _resource_piece(data: ClusterData, fact: Fact) -> TroublePiece:
    """Return the piece for `fact`, a failure or a run on two nodes, sharing the resource's outages at that time."""
    name, span = str(fact.resource), (order_of(fact), fact.span[1])
    shared = _outages_of(data, name).overlapping(*span)
    if fact.kind is FactKind.RAN_TWICE:
        shared.append(fact)
    failure = failures_by_fact(data).get(fact.id)
    if failure and is_old_repeat(data, failure.first):
        # An outage of unknown beginning reaches back to any old failure.
        shared = [outage for outage in shared if outage.begin.earliest_us or outage.follows in (None, fact.id)]
    return TroublePiece(
        *span,
        subjects=_subjects_of(data, fact),
        shared=shared,
        trouble=fact,
        lasts=fact.lasts,
    )


def _subjects_of(data: ClusterData, fact: Fact) -> frozenset[str | None]:
    """Return the subjects of `fact`, a trouble of a resource.

    For a user's resource, that is its family.  A resource of the cluster itself, such as a fence device, is its own
    subject, and also concerns MEMBERSHIP. It does not if the failure was brief, or is dated only by the scheduler's
    repeating it, and so may be of any age.
    """
    name = str(fact.resource)
    if is_user_service(data, name):
        return frozenset({family_of(data, name)})
    failure = failures_by_fact(data).get(fact.id)
    is_of_any_age = failure is not None and is_dated_by_repeat(data, failure.first)
    return frozenset({name} if is_of_any_age or is_lapse_of_fence_device(data, fact) else {name, MEMBERSHIP})


@per_cluster
def _outages_of(data: ClusterData, resource: str) -> TimeIndex[Fact]:
    """Return a time index of the outages of `resource`, without the UNSEEN times that are mere gaps in the logs."""
    outages = facts_of_resource(data, resource, *OUTAGES)
    counted = []
    for fact in outages:
        is_mere_gap = fact.kind is FactKind.UNSEEN and not is_sign_of_outage(data, fact)
        if not is_mere_gap:
            counted.append(fact)
    return TimeIndex(counted, lambda fact: seen_span(data, fact))


def is_sign_of_outage(data: ClusterData, unseen: Fact) -> bool:
    """Say whether `unseen`, a time in which the files do not show a resource, is more than a gap in the logs.

    1. It is if it follows from a trouble, such as a lost node.
    2. Otherwise it is not if it still lasts when the files end.
    3. Otherwise it is if a start or a stop of the same service failed in that time.
    """
    if unseen.follows or unseen.lasts:
        return unseen.follows is not None
    service = service_of(data, str(unseen.resource))
    for failure in facts_during(data, (order_of(unseen), seen_span(data, unseen)[1]), FactKind.FAILED):
        is_start_or_stop = failure.operation in (Operation.START, Operation.STOP)
        if is_start_or_stop and service_of(data, str(failure.resource)) == service:
            return True
    return False


def _is_trouble(fact: Fact) -> bool:
    """Say whether `fact`, of a kind in `_NODE_TROUBLES`, shows that something went wrong.

    All do, except three kinds of absences:

    - a requested shutdown;
    - a node whose departure no file shows and that has joined since, as it may only have started late;
    - a node that left for less than a second, which happens when corosync forms two memberships in a row.
    """
    if fact.kind is not FactKind.ABSENT:
        return True
    if fact.onset is Onset.UNKNOWN:
        return fact.lasts
    if fact.onset is Onset.LEFT and fact.length.latest_us is not None:
        return fact.length.latest_us >= ROUNDING
    return fact.onset is not Onset.REQUEST


def _node_piece(data: ClusterData, fact: Fact, failures: TimeIndex[TroublePiece]) -> TroublePiece:
    """Return the piece for `fact`, a trouble of nodes, sharing the subjects of the `failures` there at that time.

    The piece ends as soon as the trouble is known, unless its kind is in `_UNSETTLING`.  Its shared facts are the
    trouble's effects, and any pause of a node around that time.  A lost ping or a dead daemon also shares the stops
    that followed on its node.
    """
    begin_us = onset_us(fact.begin)
    if fact.kind in _FENCINGS and long_gaps(data, begin_us, order_of(fact)):
        begin_us = order_of(fact)  # its request is in no file
    end_us = fact.span[1] if fact.kind in _UNSETTLING else order_of(fact)
    around = begin_us - SETTLED, order_of(fact) + SETTLED
    shared = [*with_effects(data, [fact]), *facts_during(data, around, FactKind.STALLED)]
    if fact.kind in (FactKind.PING_LOST, FactKind.DAEMON_DIED):
        shared += _stops_on_node(data, fact.node, (begin_us, end_us + attribute_reaction_us(data)))
    if _is_from_fencing_history(data, fact):
        shared = [effect for effect in shared if _may_be_effect_of(effect, fact)]
        if not fact.lasts and end_us - order_of(fact) > RETRY_PAUSE:
            end_us = order_of(fact)
    subjects: set[str | None] = {MEMBERSHIP}
    until_us = fact.span[1] if fact.kind is FactKind.HUNG and fact.end else order_of(fact)
    for piece in failures.overlapping(begin_us - SETTLED, until_us + SETTLED):
        # The connection to a remote node is a resource of the same name.
        is_of_node = fact.node in (None, piece.first_fact.node, piece.first_fact.resource)
        if is_of_node and not _was_recovered_by(piece, begin_us):
            subjects |= piece.subjects
    return TroublePiece(
        begin_us=begin_us,
        end_us=end_us,
        subjects=frozenset(subjects),
        shared=list(filterfalse(_is_stall_without_pause, shared)),
        trouble=fact,
        lasts=fact.lasts and fact.kind in _UNSETTLING,
    )


def _was_recovered_by(failure: TroublePiece, time_us: int) -> bool:
    """Say whether the resource of `failure` is known to have run again before `time_us`."""
    ends_us = [outage.span[1] for outage in failure.shared]
    return bool(ends_us) and max(failure.end_us, *ends_us) < time_us


def _stops_on_node(data: ClusterData, node: str | None, span: tuple[int, int]) -> Iterator[Fact]:
    """Yield the outages that began on a node within a period."""
    begin_us, _ = span
    for outage in facts_during(data, span, *OUTAGES):
        if outage.node == node and order_of(outage) >= begin_us:
            yield outage


def _may_be_effect_of(effect: Fact, fencing: Fact) -> bool:
    """Say whether `effect` still holds, or is within RETRY_PAUSE of `fencing`, which only a status lists.

    Such a fencing may be months old, and the status omits the node's returns since.  So a past outage at another time
    must not be put down to it.
    """
    return effect.lasts or abs(order_of(effect) - order_of(fencing)) <= RETRY_PAUSE


def _is_stall_without_pause(fact: Fact) -> bool:
    return fact.kind is FactKind.STALLED and fact.specifics_as(Stall).sign is not StallSign.PAUSED


def _is_from_fencing_history(data: ClusterData, fact: Fact) -> bool:
    """Say whether `fact` is a fencing that only a status dates.

    The fencing history of a status spans months, but omits the node's returns in between.
    """
    return bool(fact.sources) and fact.sources[0] in _fencing_history(data)


@per_cluster
def _fencing_history(data: ClusterData) -> set[Source]:
    results: list[TimedEvent] = []
    for fencing in fencings(data):
        if fencing.is_from_status_only:
            results += fencing.results
    return set(distinct_sources(*results))
