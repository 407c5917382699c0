"""Keeps a gap in the logs apart from the loss of a node that follows it."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME, TimeIndex, between, events_about
from ha_report.cluster.model.state_causes import Onset, PeriodCause
from ha_report.cluster.time_tolerances import LOSS_REPORTED, ROUND_TRIP, SETTLED
from ha_report.common.time_bounds import at, first_of, is_later
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.facts.of_nodes import all_absence_facts, id_of_absence
from ha_report.facts.specifics import StopCause
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import ResourcePeriod, State
from ha_report.history.nodes.absences import absence_at
from ha_report.history.periods import history_of
from ha_report.history.transitions import origin_of
from ha_report.history.unlogged_operations import long_gaps


def split_at_loss(data: ClusterData, fact: Fact) -> Iterator[Fact]:
    """Yield an outage; in two parts if a resource was only unseen until the cluster lost it with its node.

    The log of a lost node is usually missing, so the last line about its services can be months old.
    """
    if fact.kind is not FactKind.UNSEEN:
        yield fact if fact.lasts else _apart_from_later_losses(data, fact)
    elif fact.lasts:
        yield from _split_open_doubt(data, fact)
    else:
        yield from _split_past_doubt(data, fact)


def trouble_after_doubt(data: ClusterData, doubt: Fact) -> str | None:
    """Return the id of the trouble to which it belongs that a resource was down when it came into sight again."""
    loss = _loss_at_end(data, doubt)
    if long_gaps(data, order_of(doubt), doubt.span[1]):
        return loss.id if loss else None
    # After a failure, it may have been restarted unseen on the node that was then lost.
    is_lost_later = loss and loss.node == doubt.node and is_later(loss.begin.earliest_us, order_of(doubt) + ROUND_TRIP)
    return loss.id if loss and is_lost_later else doubt.follows


def _loss_at_end(data: ClusterData, doubt: Fact) -> Fact | None:
    """Return the loss of a node after which a resource came into sight again."""
    end_us = doubt.span[1]
    losses = unplanned_absences(data).overlapping(order_of(doubt), end_us)
    last = (loss for loss in losses if order_of(loss) <= end_us and not long_gaps(data, order_of(loss), end_us))
    return next(last, None)


def _losses_after_gap(data: ClusterData, outage: Fact) -> list[Fact]:
    since_us = order_of(outage)
    losses = unplanned_absences(data).overlapping(since_us, outage.span[1] + LOSS_REPORTED)
    return [loss for loss in losses if _is_gap_between(data, since_us, loss.begin.earliest_us or order_of(loss))]


def _is_gap_between(data: ClusterData, begin_us: int, end_us: int) -> bool:
    """Say whether the logs miss much of a period, also if that is because they begin late."""
    return begin_us + SETTLED < coverage_of(data).begin_us <= end_us or bool(long_gaps(data, begin_us, end_us))


def _apart_from_later_losses(data: ClusterData, outage: Fact) -> Fact:
    is_across_gap = any(loss.id == outage.follows for loss in _losses_after_gap(data, outage))
    return outage._replace(follows=None) if is_across_gap else outage


def _split_past_doubt(data: ClusterData, doubt: Fact) -> Iterator[Fact]:
    doubt = _apart_from_later_losses(data, doubt)
    loss = _loss_at_end(data, doubt)
    if loss is None or loss not in _losses_after_gap(data, doubt):
        yield doubt
        return
    yield from _split_doubt(data, doubt, loss)


def _split_doubt(data: ClusterData, doubt: Fact, loss: Fact) -> Iterator[Fact]:
    yield doubt._replace(end=loss.begin if loss.begin.earliest_us else at(order_of(loss)))
    lost = doubt._replace(begin=loss.begin, node=None, specifics=None, follows=loss.id, sources=loss.sources[:1])
    if _was_on_lost_node(data, doubt, loss):
        lost = lost._replace(node=loss.node, specifics=StopCause.LOST_NODE)
    yield lost


def _was_on_lost_node(data: ClusterData, doubt: Fact, loss: Fact) -> bool:
    """Say whether the scheduler planned to take a resource off a lost node, although no log shows its start there."""
    until_us = min(doubt.span[1], loss.span[1])
    plans = between(events_about(data, [str(doubt.resource)], "action-planned"), order_of(loss), until_us)
    return any(origin_of(plan) == loss.node for plan in plans)


def _split_open_doubt(data: ClusterData, fact: Fact) -> Iterator[Fact]:
    lost = _lost_after_gap(data, str(fact.resource))
    absence = lost and absence_at(data, lost.node, lost.begin_us)
    lost_us = first_of(*absence.begin) if absence else None
    if lost is None or lost_us is None or fact.time_us is None or not is_later(lost_us, fact.time_us):
        losses = _losses_after_gap(data, fact)
        own = [loss for loss in losses if loss.id == fact.follows or _was_on_lost_node(data, fact, loss)]
        yield from _split_doubt(data, _apart_from_later_losses(data, fact), own[-1]) if own else [fact]
        return
    absence_id = id_of_absence(data, lost.node, lost.begin_us)
    yield fact._replace(end=at(lost_us), follows=None if fact.follows == absence_id else fact.follows)
    yield fact._replace(
        begin=at(lost_us),
        node=lost.node,
        specifics=StopCause.LOST_NODE,
        follows=absence_id,
        sources=distinct_sources(lost.source),
    )


def _lost_after_gap(data: ClusterData, name: str) -> ResourcePeriod | None:
    """Return the last period of a resource on a lost node, if nothing was known of it there just before."""
    for periods in history_of(data).periods.get(name, {}).values():
        last = periods[-1]
        is_lost = (last.state, last.cause) == (State.POSSIBLY_RUNNING, PeriodCause.LOST_NODE)
        if is_lost and len(periods) > 1 and periods[-2].state is State.UNKNOWN:
            return last
    return None


@per_cluster
def unplanned_absences(data: ClusterData) -> TimeIndex[Fact]:
    """Return the unplanned absences, indexed by the bounds of their start."""
    unplanned = (
        fact for fact in all_absence_facts(data) if fact.onset not in (Onset.REQUEST, Onset.LEFT, Onset.UNKNOWN)
    )
    return TimeIndex(
        unplanned, lambda fact: (fact.begin.earliest_us or fact.time_us or START_OF_TIME, fact.time_us or START_OF_TIME)
    )
