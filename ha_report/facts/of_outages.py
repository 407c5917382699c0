"""Facts on services that ran nowhere."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import LOSS_REPORTED, ROUND_TRIP, ROUNDING
from ha_report.common.time_bounds import (
    UNKNOWN_TIME,
    Bounds,
    at,
    first_of,
    is_later,
    is_same_or_later,
    last_of,
    within,
)
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of, sorted_with_ids
from ha_report.facts.of_cluster import quorum_loss_facts
from ha_report.facts.of_failures import failed_facts, last_failure
from ha_report.facts.of_nodes import all_absence_facts, id_of_absence
from ha_report.facts.of_runs import BoundedRun, killed_starts, stop_finished_us
from ha_report.facts.outages_in_sessions import outages_in_session, stopped_since_us, until_last_status
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.facts.specifics import Operation, StopCause
from ha_report.facts.unseen_before_loss import split_at_loss, trouble_after_doubt, unplanned_absences
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.disabled_periods import DISABLED, REMOVED
from ha_report.history.final_resources import final_resources
from ha_report.history.final_status import last_status
from ha_report.history.last_state import cluster_nodes
from ha_report.history.model import begin_order
from ha_report.history.periods import history_of
from ha_report.history.run_gaps import DOWN, UNSURE, RunGap, gaps_of, meant_to_run_until
from ha_report.history.settings.open_requests import may_have_started
from ha_report.history.transitions import decision_to_stop
from ha_report.history.unanswered_starts import unanswered_start_us
from ha_report.history.unlogged_operations import (
    is_witnessed_since,
    last_witness_left_us,
    nodes_with_controller,
    unlogged_spans,
)
from ha_report.history.unobserved_runs import is_observed, may_have_run_until

_INTENDED = (DISABLED, REMOVED)


def outages(data: ClusterData, kind: FactKind) -> list[Fact]:
    """Return when resources ran nowhere, or with UNSEEN when the files do not show whether they ran."""
    return _outages_by_kind(data)[kind]


@per_cluster
def _outages_by_kind(data: ClusterData) -> dict[FactKind, list[Fact]]:
    names = dict.fromkeys([*history_of(data).periods, *(base_name(row.id) for row in data.resources)])
    parts: list[Fact] = []
    for name in names:
        for outage in _outages_of(data, name):
            for part in split_at_loss(data, outage):
                parts += _split_at_killed_starts(data, name, part)
    return {
        kind: sorted_with_ids(fact for fact in parts if fact.kind is kind) for kind in (FactKind.DOWN, FactKind.UNSEEN)
    }


def _outages_of(data: ClusterData, name: str) -> Iterator[Fact]:
    """Yield a resource's outages: the gaps between its runs, those that only statuses show, and the one at the end."""
    runs = _RunIndex(with_run_before_logs(data, FactKind.RAN, name))
    gaps = gaps_of(data, name)
    stopped = Bounds()  # when the resource last stopped; several gaps in a row may follow one stop
    for before, gap, after in zip([None, *gaps], gaps, [*gaps[1:], None], strict=False):
        continues = before is not None and runs.has_none_between(before, gap)
        fact = _fact_of_gap(data, gap, runs, continues=continues)
        if not continues:
            stopped = fact.begin
        if continues and gap.kind in _INTENDED:  # disabling what is down neither begins an outage nor ends one
            fact = fact._replace(begin=within(stopped.earliest_us, gap.begin_us))
        elif after and after.kind in _INTENDED and runs.has_none_between(gap, after):
            wanted_us = last_of(meant_to_run_until(data, gap), fact.begin.latest_us)
            latest_us = gap.end_us if after.kind == REMOVED else after.end_us  # a deletion does end it
            fact = fact._replace(end=Bounds(first_of(wanted_us, gap.end_us), latest_us))
        for part in _split_at_unobserved(data, name, fact, stopped.latest_us):
            yield from _split_at_first_doubt(data, name, part)
    yield from _outages_ended_by_status(data, name)
    yield from outages_in_session(data, name)
    is_down = final_resources(data).is_down(name)  # None if that is not known
    has_lasting_gap = gaps and gaps[-1].end_us is None
    if is_down is False or has_lasting_gap:
        return
    if name in may_have_started(data) and (shown_us := last_state_us(data)):
        yield from until_last_status(_final_outage(data, name, runs, is_down=True), shown_us)
    else:
        fact = _final_outage(data, name, runs, is_down=bool(is_down))
        yield from _split_at_unobserved(data, name, fact, fact.begin.latest_us)


def _split_at_unobserved(data: ClusterData, name: str, fact: Fact, stopped_us: int | None) -> Iterator[Fact]:
    """Yield an outage, as UNSEEN for the part in which the resource may have run without being logged."""
    end_us = fact.end.earliest_us if fact.end else last_state_us(data)
    status = last_status(data)
    is_status_outdated = status is None or is_later(stopped_us, status.order_us) or bool(last_witness_left_us(data))
    is_unconfirmed = False  # whether nothing shows that the resource is still down at the end of the files
    if fact.lasts and not fact.is_intended and is_status_outdated:
        end_us = data.window_us[1]
        is_unconfirmed = not is_witnessed_since(data, stopped_us)
    doubt_end_us = _end_of_doubt_us(data, name, fact, stopped_us, end_us)
    if doubt_end_us is None:
        yield fact
        return
    is_doubt_over_by_begin = is_same_or_later(fact.begin.latest_us, doubt_end_us)
    does_doubt_end_with_outage = not fact.lasts and doubt_end_us == end_us
    is_rest_negligible = fact.end and not is_later(end_us, doubt_end_us + ROUND_TRIP)
    if is_doubt_over_by_begin and not does_doubt_end_with_outage:
        yield fact
    elif is_unconfirmed or is_rest_negligible:
        yield fact._replace(kind=FactKind.UNSEEN)
    else:
        yield from _split_at_end_of_doubt(data, fact, doubt_end_us)


def _end_of_doubt_us(
    data: ClusterData, name: str, fact: Fact, stopped_us: int | None, end_us: int | None
) -> int | None:
    """Return until when a resource may have run during a DOWN fact; None if there is no such doubt."""
    if fact.kind is not FactKind.DOWN:
        return None
    if stopped_us is None:  # its last run has no known end
        return end_us if fact.begin.earliest_us else None
    if not (stopped_us and end_us and stopped_us <= end_us):
        return None
    until_us = may_have_run_until(data, name, stopped_us, end_us)
    if until_us and fact.lasts:
        return first_of(until_us, stopped_since_us(data).get(name), _last_failed_start_us(data, name, stopped_us))
    return until_us


def _last_failed_start_us(data: ClusterData, name: str, stopped_us: int) -> int | None:
    """Return when a resource last failed to start, if the files show that it cannot have run since.

    The cluster starts only what runs nowhere.  A later run would have ended by a failure, a change or a node's absence,
    which the last status or the log of any member would show.
    """
    status = last_status(data)
    last = _latest_failure(data)
    if status is None or status.snapshot.last_edit is None or last is None or name in multi_node_resources(data):
        return None
    failed_us = last.span[1]
    if (last.resource, last.operation) != (name, Operation.START) or failed_us < stopped_us:
        return None
    is_changed = status.order_us - status.snapshot.last_edit.age_us > failed_us
    has_absence = any(absence.span[1] >= failed_us for absence in all_absence_facts(data))
    is_logged = coverage_of(data).covers(str(last.node), failed_us, status.order_us)
    return failed_us if is_logged and not (is_changed or has_absence) else None


@per_cluster
def _latest_failure(data: ClusterData) -> Fact | None:
    return max(failed_facts(data).values(), key=lambda failure: failure.span[1], default=None)


def _split_at_end_of_doubt(data: ClusterData, fact: Fact, doubt_end_us: int) -> Iterator[Fact]:
    """Yield the UNSEEN part of an outage and its certain rest.  An intended outage only gets a less certain begin."""
    begin = within(fact.begin.earliest_us, doubt_end_us)
    if fact.is_intended:
        yield fact._replace(begin=begin, node=None)
        return
    unseen = fact._replace(kind=FactKind.UNSEEN, end=at(doubt_end_us))
    follows = None if fact.lasts else trouble_after_doubt(data, unseen)
    *earlier, last = split_at_loss(data, unseen)
    if earlier and last.stop_cause is StopCause.LOST_NODE:  # it had been started on that node in the meantime
        begin = within(last.begin.earliest_us, doubt_end_us)
    yield unseen
    yield fact._replace(begin=begin, node=None, specifics=None, follows=follows)


def _split_at_first_doubt(data: ClusterData, name: str, fact: Fact) -> Iterator[Fact]:
    """Split an UNSEEN period at a start without a result, or where the logs break off: until then, the resource was down."""
    doubt_us = None
    if fact.kind is FactKind.UNSEEN:
        doubt_us = last_of(_first_doubt_us(data, name, fact), _down_in_earlier_bundle_us(data, fact))
    if doubt_us is None:
        yield fact
        return
    yield fact._replace(kind=FactKind.DOWN, end=Bounds(doubt_us, fact.end and fact.end.latest_us))
    rest = fact._replace(begin=at(doubt_us))
    failure = _latest_failure(data)
    if fact.lasts and failure and failure.resource == name and order_of(fact) < order_of(failure) <= doubt_us:
        rest = rest._replace(specifics=StopCause.FAILURE, follows=failure.id)  # whatever had stopped it at first
    yield rest


def _down_in_earlier_bundle_us(data: ClusterData, unseen: Fact) -> int | None:
    """Return the time of the first bundle within `unseen`, if that bundle proves the resource down since its beginning."""
    bundle = next((each for each in data.series.earlier if order_of(unseen) < each.time_us < unseen.span[1]), None)
    if bundle is None:
        return None
    for down in outages(bundle.data, FactKind.DOWN):
        if down.lasts and down.resource == unseen.resource and order_of(down) <= order_of(unseen) + ROUNDING:
            return last_state_us(bundle.data)
    return None


def _first_doubt_us(data: ClusterData, name: str, unseen: Fact) -> int | None:
    """Return until when a resource was certainly down after the stop that begins an UNSEEN period, if that is known."""
    stopped_us = unseen.begin.latest_us
    if not (unseen.node and stopped_us) or _has_only_minority_as_witness(data, unseen, stopped_us):
        return None
    ended_us = first_of(*unseen.end) if unseen.end else None
    end_us = (ended_us or END_OF_TIME) - ROUNDING
    doubt_us = unanswered_start_us(data, name, stopped_us, end_us)
    if unseen.end and unseen.end.earliest_us:
        for gap_begin_us, _ in unlogged_spans(data, stopped_us, end_us)[:1]:
            if gap_begin_us > stopped_us + ROUND_TRIP:
                doubt_us = first_of(doubt_us, gap_begin_us)
    if doubt_us and may_have_run_until(data, name, stopped_us, doubt_us - ROUNDING) is None:
        return doubt_us
    return None


def _has_only_minority_as_witness(data: ClusterData, outage: Fact, stopped_us: int) -> bool:
    """Say whether all logs of a stop may be from nodes without quorum, which do not see what the others run."""
    voters = nodes_with_controller(data)
    witnesses = {node for node in voters if node == outage.node or coverage_of(data).is_logged(node, stopped_us)}
    return 2 * len(witnesses) <= len(voters) and _is_stopped_for_quorum(data, outage)


def _outages_ended_by_status(data: ClusterData, name: str) -> Iterator[Fact]:
    """Yield the outages whose end no log has: only a later status shows the service running again."""
    if name in multi_node_resources(data) or not is_user_service(data, name):
        return
    for before, after in pairwise(with_run_before_logs(data, FactKind.RAN, name)):
        begin = before.fact.end
        stop = before.after
        found_us = after.fact.time_us  # when a status found it running again
        if after.first.is_exact or found_us is None:
            continue
        if not (stop and stop.is_exact and begin and begin.latest_us and begin.latest_us < found_us):
            continue
        logged_us = first_of(*(coverage_of(data).logged_until(node, begin.latest_us) for node in cluster_nodes(data)))
        requested_us = unanswered_start_us(data, name, begin.latest_us, found_us)
        if logged_us and logged_us < found_us:
            down_until_us = min(requested_us or logged_us, found_us)
            kind = FactKind.DOWN if is_observed(data, name, begin.latest_us, down_until_us) else FactKind.UNSEEN
            fact = Fact(kind, begin, Bounds(down_until_us, found_us), name, specifics=_stop_cause(stop.cause))
            yield with_cause(data, fact, before)


def _split_at_killed_starts(data: ClusterData, name: str, fact: Fact) -> Iterator[Fact]:
    """Yield an outage in parts if the service ran in between, but was killed before the cluster saw it run."""
    starts = killed_starts(data, name)
    if fact.kind is FactKind.DOWN:
        for start, requested_us, killed_us in starts.overlapping(fact.time_us or START_OF_TIME, fact.span[1]):
            yield fact._replace(end=within(requested_us, killed_us))
            failure = last_failure(data, start.resource, start.node, start.begin_us)
            fact = fact._replace(begin=at(killed_us), node=start.node, sources=distinct_sources(start.source))
            fact = fact._replace(specifics=StopCause.FAILURE, follows=failure and failure.id)
    yield fact


class _RunIndex:
    """The runs of one resource, indexed by their start and end times."""

    def __init__(self, runs: Sequence[BoundedRun]) -> None:
        self._by_begin = {run.first.begin_us: run for run in reversed(runs)}
        self._ended = sorted((run for run in runs if run.fact.end), key=run_end_us)
        ends = [run.fact.end or Bounds() for run in self._ended]
        self._by_latest_end = dict(zip((end.latest_us for end in ends), self._ended, strict=True))
        # For each of `_ended`, the bounds of the time by which it and all before it had ended.
        self._earliest = list(accumulate((end.earliest_us for end in ends), last_of))
        self._latest = list(accumulate((end.latest_us for end in ends), last_of))

    def begun_at(self, time_us: int | None) -> BoundedRun | None:
        """Return the run that began at a time."""
        return None if time_us is None else self._by_begin.get(time_us)

    def has_none_between(self, gap: RunGap, following: RunGap) -> bool:
        """Say whether no run separates two gaps, as when the resource is disabled or enabled while it is down."""
        return gap.end_us == following.begin_us and following.begin_us not in self._by_begin

    def ended_by(self, time_us: int) -> tuple[BoundedRun, Bounds] | None:
        """Return the last run that had ended by `time_us`, and the bounds of the time when all such runs had ended."""
        index = bisect_right(self._ended, time_us, key=run_end_us) - 1
        if index < 0:
            return None
        run = self._ended[index]
        if run.fact.end is None or run.fact.end.latest_us is None:
            return run, Bounds(self._earliest[index], None)
        if run.fact.end.latest_us != self._latest[index]:
            run = self._by_latest_end[self._latest[index]]
        return run, within(self._earliest[index], self._latest[index])


def run_end_us(run: BoundedRun) -> int:
    """Return when the period after a run began; END_OF_TIME if there is none."""
    if run.after and run.after.begin_us:
        return run.after.begin_us
    return END_OF_TIME


def _fact_of_gap(data: ClusterData, gap: RunGap, runs: _RunIndex, *, continues: bool) -> Fact:
    """Return the fact of a gap; one that `continues` another began when the resource was disabled or enabled."""
    following = runs.begun_at(gap.end_us)
    ended = None if continues else runs.ended_by(gap.begin_us)
    end = None
    if gap.end_us is not None:
        end = following.fact.begin if following else at(gap.end_us)
    if ended:
        begin = ended[1]
    elif continues:
        begin = at(gap.begin_us)
    else:
        begin = Bounds(None, _first_stopped_us(data, gap))
    if begin.latest_us is None and gap.kind != UNSURE and gap.end_us is None:
        begin = within(begin.earliest_us, last_state_us(data))
    # The resource may never have stopped if the gap lasts and is unsure, or if its end has no lower bound.
    if end is None:
        has_stopped = gap.kind != UNSURE
    else:
        has_stopped = end.earliest_us is not None
    is_certainly_down = has_stopped and begin.latest_us is not None and (begin.latest_us <= (gap.end_us or END_OF_TIME))
    cause = _stop_cause(gap.cause) if gap.kind in (DOWN, UNSURE) else StopCause(gap.kind)
    kind = FactKind.DOWN if is_certainly_down else FactKind.UNSEEN
    fact = Fact(kind, begin, end, gap.resource, specifics=cause, sources=distinct_sources(gap.ended_by))
    if ended:
        return with_cause(data, fact, ended[0])
    if gap.cause == PeriodCause.FAILURE:
        return _with_first_failure(data, gap.resource, fact)
    return fact


def _stop_cause(cause: PeriodCause | None) -> StopCause | None:
    return StopCause(cause.value) if cause else None


def _first_stopped_us(data: ClusterData, gap: RunGap) -> int | None:
    """Return by when a resource was down, for a gap that no known run precedes."""
    if gap.ran_before:
        return gap.begin_us
    by_node = history_of(data).periods[gap.resource]
    first = (period for periods in by_node.values() for period in periods if period.begin_us == gap.begin_us)
    return last_of(gap.begin_us, *(stop_finished_us(data, period) for period in first if period.operation == "stop"))


def with_cause(data: ClusterData, fact: Fact, run: BoundedRun) -> Fact:
    """Return an outage with the node on which the resource last ran, and the failure or absence that it belongs to."""
    node = run.first.node
    ended_by = run.ended_by
    fact = fact._replace(node=node or None, sources=distinct_sources(run.after and run.after.source, *fact.sources))
    if ended_by is None or fact.is_intended:
        return fact
    if ended_by.cause == PeriodCause.FAILURE:
        failure = last_failure(data, run.first.resource, node, _failed_us(data, run))
        return fact._replace(specifics=StopCause.FAILURE, follows=failure and failure.id)
    if run.was_killed:
        return fact._replace(specifics=StopCause.FAILURE)
    if ended_by.cause == PeriodCause.LOST_NODE:
        return fact._replace(follows=id_of_absence(data, node, ended_by.begin_us))
    time_us = ended_by.begin_us or START_OF_TIME
    quorum_losses = [
        loss
        for loss in _quorum_losses(data).overlapping((fact.span[0] or time_us) - ROUNDING, time_us)
        if node in loss.others or _is_stopped_for_quorum(data, fact)
    ]
    if quorum_losses and ended_by.cause != PeriodCause.REQUEST:
        return fact._replace(specifics=StopCause.NO_QUORUM, follows=quorum_losses[0].id)
    unplanned = unplanned_absences(data).overlapping(time_us, fact.span[1])
    # The begin of a later absence may be so uncertain that it reaches back into this outage.
    noticed_by_us = fact.span[1] if ended_by.cause == PeriodCause.REQUEST else fact.span[1] + LOSS_REPORTED
    return fact._replace(follows=next((each.id for each in unplanned if order_of(each) <= noticed_by_us), None))


def _is_stopped_for_quorum(data: ClusterData, outage: Fact) -> bool:
    decision = decision_to_stop(data, outage.resource, outage.time_us)
    return decision is not None and decision.plan.reason_text.startswith("no quorum")


def _failed_us(data: ClusterData, run: BoundedRun) -> int | None:
    """Return when the failure that ended a run was reported; systemd sees a unit end before a monitor does."""
    ended_by = run.ended_by
    periods = history_of(data).periods[run.first.resource][run.first.node]
    if ended_by is None or ended_by.begin_us is None:
        return None
    first = bisect_left(periods, ended_by.begin_us, key=begin_order)
    if ended_by.operation == "monitor" and ended_by in periods[first : first + 3]:
        return ended_by.confirmed_us
    return ended_by.begin_us


def _with_first_failure(data: ClusterData, name: str, fact: Fact) -> Fact:
    end_us = fact.end.latest_us if fact.end else None
    failed = (last_failure(data, name, node, end_us) for node in history_of(data).periods[name])
    first = min(filter(None, failed), key=lambda item: item.time_us or END_OF_TIME, default=None)
    return fact._replace(follows=first and first.id)


def _final_outage(data: ClusterData, name: str, runs: _RunIndex, *, is_down: bool) -> Fact:
    """Return the DOWN or UNSEEN fact at the end of the files, for a resource whose stop no line shows."""
    last_run, stopped = runs.ended_by(END_OF_TIME) or (None, UNKNOWN_TIME)
    begin = within(stopped.earliest_us, first_of(stopped.latest_us, last_state_us(data)))
    if not is_down:
        begin = at(begin.earliest_us)
    intent = history_of(data).disabled_or_removed(name)
    sources = final_resources(data).location(name).sources[:1]
    kind = FactKind.DOWN if is_down else FactKind.UNSEEN
    fact = Fact(kind, begin, None, name, specifics=StopCause(intent) if intent else None, sources=sources)
    return with_cause(data, fact, last_run) if last_run else fact


def last_state_us(data: ClusterData) -> int | None:
    """Return the time of the last status, or without one the end of the files; None if the status has no time."""
    status = last_status(data)
    if status is None:
        return data.window_us[1]
    return status.time_us and status.order_us


@per_cluster
def _quorum_losses(data: ClusterData) -> TimeIndex[Fact]:
    return TimeIndex(quorum_loss_facts(data), lambda fact: fact.span)
