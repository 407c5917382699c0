"""Divides all time into the segments of a resource.

Each source of evidence gives candidate segments, which may overlap.  `overlay` keeps the first for each moment.

The sources are *outages* (stops that interrupt a service), *rests* (stops that do not, such as the wait for a first
start), lapses, runs, and the times in which nothing would have noticed a stop.  `_segments` ranks them.
"""

from bisect import bisect_right
from collections.abc import Iterator
from itertools import pairwise
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_promotable, multi_node_resources, resource_of
from ha_report.cluster.config.promotion_support import logged_as_promotable
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import SERVICE_STARTUP, SETTLED
from ha_report.common.time_bounds import Bounds, first_of
from ha_report.common.time_spans import SpanUs, merge_spans, subtract_spans
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.facts.specifics import Stall, StallSign
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.model import ANY_NODE, RUNNING_STATES, begin_order
from ha_report.history.periods import history_of
from ha_report.history.unlogged_operations import absence_spans, cut_off_without_log, unlogged_spans
from ha_report.history.unwatched_periods import has_unwatched_periods, unwatched_periods
from ha_report.incidents.client_services import service_of
from ha_report.incidents.lapses import lapses_of
from ha_report.incidents.model import is_deletion
from ha_report.incidents.segments.doubts import configured_after_us
from ha_report.incidents.segments.model import Segment, Served, Wanted, Why, certain_span, clipped, overlay, wanted_in
from ha_report.incidents.service_downtime import service_outages
from ha_report.incidents.side_resources import is_beside_service

STOPS = (FactKind.DOWN, FactKind.UNSEEN)


@per_cluster
def resource_segments(data: ClusterData, name: str) -> list[Segment]:
    """Return the segments of a primitive, from START_OF_TIME to END_OF_TIME.

    A clone serves while any instance runs, or is promoted if it has that role.
    """
    lapses: list[Segment] = []
    for lapse in _lapses(data).get(name, ()):
        lapses += _lapse_candidates(data, lapse)
    outages, rests = _stop_candidates(data, name, OUTAGES)
    return _segments(data, name, outages, rests, lapses)


def run_segments(data: ClusterData, name: str) -> list[Segment]:
    """Return the segments that say whether the primitive `name` ran at all, ignoring lapses and waits for a promotion.

    The fact of an unknown segment is replaced by the stop that says most about that time.  In `resource_segments`, such
    a segment keeps the fact under which its downtime is counted.
    """
    outages, rests = _stop_candidates(data, name, STOPS)
    has_only_stops = name not in _lapses(data) and (outages, rests) == _stop_candidates(data, name, OUTAGES)
    segments = resource_segments(data, name) if has_only_stops else _segments(data, name, outages, rests, [])
    candidates = _having(rests, Served.NO)
    for outage in outages:
        candidates += _dated_part_of_unseen(outage)
    evidence = overlay(candidates + rests)
    if not evidence:
        return segments
    unknown = _having(segments, Served.UNKNOWN)
    explained: list[Segment] = []
    for known in evidence:
        explained += [part._replace(fact=known.fact) for part in clipped(unknown, known.span)]
    return overlay(explained + segments)


def _having(segments: list[Segment], served: Served) -> list[Segment]:
    return [segment for segment in segments if segment.served is served]


def _dated_part_of_unseen(candidate: Segment) -> list[Segment]:
    """Return `candidate` from the first known time of the UNSEEN fact on; nothing for any other kind of fact.

    Before that time, another fact may say more.
    """
    if candidate.fact is None or candidate.fact.kind is not FactKind.UNSEEN:
        return []
    return clipped([candidate], (first_of(*candidate.fact.begin) or START_OF_TIME, END_OF_TIME))


@per_cluster
def _stop_candidates(data: ClusterData, name: str, kinds: tuple[FactKind, ...]) -> tuple[list[Segment], list[Segment]]:
    """Return two lists of candidate segments for the facts of `kinds` on `name`: service outages, and other stops."""
    outages = []
    counted = set()
    for candidate in _outage_candidates(data).get(name, ()):
        if candidate.fact and candidate.fact.kind in kinds:
            outages.append(candidate)
            counted.add(candidate.fact.id)
    rests: list[Segment] = []
    for stop in facts_of_resource(data, name, *kinds):
        if stop.id not in counted:
            rests += _rest_candidates(data, stop)
    return outages, rests


def _segments(
    data: ClusterData, name: str, outages: list[Segment], rests: list[Segment], lapses: list[Segment]
) -> list[Segment]:
    """Overlay the candidate segments, which are listed here from the strongest evidence to the weakest."""
    runs = _serving_runs(data, name)
    interruptions = outages + lapses
    candidates = _having(interruptions, Served.NO)
    candidates.append(_before_creation(data, name))
    candidates += _having(interruptions, Served.UNKNOWN)
    candidates += _having(rests, Served.NO)
    for stall in _freezes(data, name):
        candidates.append(Segment(*stall.span, Served.UNKNOWN, Why.FROZEN, name, fact=stall))
    for span, why in _unmonitored_spans(data, name, runs):
        candidates.append(Segment(*span, Served.UNKNOWN, why, name))
    candidates += [Segment(*span, Served.UNKNOWN, Why.UNLOGGED, name) for span in _survived_failures(data, name)]
    for run in runs:
        running = certain_span(run)
        if running:
            candidates.append(Segment(*running, Served.YES, Why.RUNNING, name, fact=run))
    candidates += [Segment(*gap, Served.UNKNOWN, Why.UNLOGGED, name) for gap in _unlogged_spans(data)]
    candidates += _having(rests, Served.UNKNOWN)
    candidates += _fallback_candidates(data, name)
    return overlay(candidates)


@per_cluster
def _serving_runs(data: ClusterData, name: str) -> list[Fact]:
    """Return the runs in the role in which a resource serves, including one of which the logs show only the end."""
    kind = FactKind.PROMOTED if _has_promoted_role(data, name) else FactKind.RAN
    runs = list(facts_of_resource(data, name, kind))
    all_runs = with_run_before_logs(data, kind, name)
    if all_runs and all_runs[0].first.begin_us is None:
        runs.insert(0, all_runs[0].fact)
    return runs


def _has_promoted_role(data: ClusterData, name: str) -> bool:
    """Say whether the resource `name` serves only while promoted, by the configuration or by logged roles."""
    if is_promotable(data, name) or facts_of_resource(data, name, FactKind.NOT_PROMOTED):
        return True
    if resource_of(data, name) is None and name in logged_as_promotable(data):
        return True
    for periods in history_of(data).periods.get(name, {}).values():
        for period in periods:
            if period.role in ("Promoted", "Unpromoted") or period.operation == "demote":
                return True
    return False


def _before_creation(data: ClusterData, name: str) -> Segment:
    """Return the segment before the resource `name` existed.

    After a gap in the logs, that time is unknown: a node that joins logs every resource that it missed as added.
    """
    created_us = configured_after_us(data, name)
    served = Served.UNKNOWN if unlogged_spans(data, created_us - SETTLED, created_us) else Served.NO
    return Segment(START_OF_TIME, created_us, served, Why.MISSING, name, Wanted.NOT_CONFIGURED)


def _fallback_candidates(data: ClusterData, name: str) -> Iterator[Segment]:
    """Yield the candidate segments for the time that no fact is certain about.

    From the strongest to the weakest: a run whose start is in no log reaches back to the last gap in the logs; the
    moments before the first start are NOT_STARTED; any later time is UNLOGGED; and all that remains is RESTING.
    """
    runs = _serving_runs(data, name)
    gap_ends_us = [START_OF_TIME] + [end_us for _, end_us in _unlogged_spans(data)]
    for run in runs:
        if run.begin.earliest_us is not None:
            continue
        seen_us = run.begin.latest_us or (run.end or Bounds()).earliest_us
        since_us = gap_ends_us[bisect_right(gap_ends_us, seen_us or START_OF_TIME) - 1]
        # A log would have shown a start since the last gap.  So this run is older than that, unless it is a later run,
        # and the first one already began after the gap.
        was_running = run is runs[0] or since_us > runs[0].span[0]
        if not (seen_us and was_running):
            continue
        if not _may_have_started_unlogged(data, run, (since_us, seen_us)):
            yield Segment(since_us, seen_us, Served.YES, Why.RUNNING, name, fact=run)
    all_runs = facts_of_resource(data, name, FactKind.RAN) or runs
    if all_runs:
        first = all_runs[0]
        serves_us = order_of(runs[0] if runs else first)
        if first.was_started:  # the members of a group start one after the other
            yield Segment(first.span[0] - SERVICE_STARTUP, serves_us, Served.UNKNOWN, Why.NOT_STARTED, name, fact=first)
        yield Segment(first.time_us or START_OF_TIME, END_OF_TIME, Served.UNKNOWN, Why.UNLOGGED, name)
    yield Segment(START_OF_TIME, END_OF_TIME, Served.UNKNOWN, Why.RESTING, name)


def _may_have_started_unlogged(data: ClusterData, run: Fact, span: SpanUs) -> bool:
    """Say whether `run` may have begun during `span`, although the logs cover that period and show no start.

    It may have in three cases: its node was absent or cut off for some of that time; the resource was seen not running
    there; or a monitor, such as a probe, was the first to find it there.
    """
    node = run.node or ANY_NODE
    if absence_spans(data, node).touches(*span) or cut_off_without_log(data, node).touches(*span):
        return True
    if not run.begin.latest_us:
        return False
    periods = history_of(data).periods[str(run.resource)].get(node, [])
    first = bisect_right(periods, span[0], key=begin_order)
    for period in periods[first : bisect_right(periods, span[1], key=begin_order)]:
        is_other_state = period.state not in RUNNING_STATES and begin_order(period) < span[1]
        if is_other_state or period.operation == "monitor":
            return True
    return False


def _survived_failures(data: ClusterData, name: str) -> Iterator[SpanUs]:
    """Yield the periods from a failed monitor of `name` to a good one, with no restart between; none for a clone."""
    if name in multi_node_resources(data):
        return
    for periods in history_of(data).periods.get(name, {}).values():
        for failed, after in pairwise(periods):
            is_failed_monitor = (failed.operation, failed.cause) == ("monitor", PeriodCause.FAILURE)
            has_recovered = after.operation == "monitor" and after.state in RUNNING_STATES
            if not (is_failed_monitor and has_recovered):
                continue
            if failed.begin_us and after.begin_us:
                yield failed.begin_us, after.begin_us


@per_cluster
def _outage_candidates(data: ClusterData) -> dict[str | None, list[Segment]]:
    """Return by resource the candidate segments of the services' outages, with the intended outages last."""
    candidates: list[Segment] = []
    for outage in sorted(service_outages(data), key=attrgetter("is_intended")):
        if is_deletion(outage.facts[0]):
            candidates += [candidate._replace(why=Why.MISSING) for candidate in outage.candidate_segments]
        else:
            candidates += outage.candidate_segments
    candidates.sort(key=lambda candidate: candidate.why is Why.OUT_OF_SIGHT)
    return grouped(candidates, attrgetter("resource"))


@per_cluster
def _lapses(data: ClusterData) -> dict[str, list[Lapse]]:
    return grouped(lapses_of(data), attrgetter("resource"))


def _lapse_candidates(data: ClusterData, lapse: Lapse) -> Iterator[Segment]:
    """Yield the candidate segments of `lapse`.

    A lapse without an earliest time may have begun with the run in which it was found.
    """
    span = certain_span(lapse)
    if lapse.is_certain and span:
        yield Segment(*span, Served.NO, Why.LAPSE, lapse.resource, lapse=lapse)
    found_us = lapse.begin.time_us
    if found_us:
        runs = _run_index(data, lapse.resource).overlapping(found_us, found_us)
        begin_us = lapse.begin.earliest_us or max((run.span[0] for run in runs), default=found_us)
        end_us = (lapse.end or Bounds()).latest_us or END_OF_TIME
        yield Segment(begin_us, end_us, Served.UNKNOWN, Why.LAPSE, lapse.resource, lapse=lapse)


def _rest_candidates(data: ClusterData, stop: Fact) -> Iterator[Segment]:
    """Yield the candidate segments for `stop`, a time in which a resource was stopped without interrupting a service.

    An UNSEEN time gives one unknown segment.  Any other gives a segment of Served.NO for the part that is certain, and
    an unknown one for its widest bounds.  The reason is MISSING for a deleted resource, RESTING if no service is
    waiting for the resource, and NOT_STARTED otherwise.
    """
    name, span = str(stop.resource), certain_span(stop)
    if stop.kind is FactKind.UNSEEN:
        yield Segment(*stop.span, Served.UNKNOWN, Why.UNLOGGED, name, fact=stop)
        return
    service = service_of(data, name)
    # No service is waiting for this resource to start.
    is_unused = stop.lasts or stop.is_intended or service is None or is_beside_service(data, service, stop)
    if is_deletion(stop):
        why = Why.MISSING
    elif is_unused:
        why = Why.RESTING
    else:
        why = Why.NOT_STARTED
    if span:
        yield Segment(*span, Served.NO, why, name, wanted_in(stop), stop)
    yield Segment(
        first_of(*stop.begin) or START_OF_TIME,
        stop.span[1],
        Served.UNKNOWN,
        why,
        name,
        wanted_in(stop),
        stop,
    )


@per_cluster
def _run_index(data: ClusterData, name: str) -> TimeIndex[Fact]:
    return TimeIndex(_serving_runs(data, name), attrgetter("span"))


def _freezes(data: ClusterData, name: str) -> Iterator[Fact]:
    """Yield the stalls in which the only node running the resource `name` was paused.

    The cluster does not notice such a pause if the node is its only member.
    """
    for stall in facts_of(data, FactKind.STALLED):
        is_bounded = bool(stall.begin.earliest_us) and not stall.lasts
        if stall.specifics_as(Stall).sign is StallSign.PAUSED and is_bounded:
            nodes = {run.node for run in _run_index(data, name).overlapping(*stall.span)}
            if nodes == {stall.node}:
                yield stall


def _unmonitored_spans(data: ClusterData, name: str, runs: list[Fact]) -> Iterator[tuple[SpanUs, Why]]:
    """Yield the periods in which the resource `name` was meant to run, but no monitor would have noticed a stop.

    Each comes with a reason: MAINTENANCE if the run outlasted the period or its stop was logged, else UNMONITORED.
    """
    if not has_unwatched_periods(data):
        return
    unwatched: list[SpanUs] = []
    monitored: list[SpanUs] = []
    for node, own in grouped(runs, attrgetter("node")).items():
        periods = unwatched_periods(data, name, str(node))
        spans = [(begin_us or START_OF_TIME, end_us or END_OF_TIME) for begin_us, end_us in periods]
        unwatched += spans
        monitored += subtract_spans((run.span for run in own), spans)
    for span in subtract_spans(unwatched, monitored):
        why = Why.UNMONITORED
        for run in _run_index(data, name).overlapping(*span):
            running = certain_span(run)
            has_survived = running is not None and running[1] > span[1]
            if has_survived or not unwatched_lines(data).isdisjoint(run.sources[1:]):  # or its stop was logged
                why = Why.MAINTENANCE
                break
        yield span, why


@per_cluster
def _unlogged_spans(data: ClusterData) -> list[SpanUs]:
    return merge_spans(unlogged_spans(data, START_OF_TIME, END_OF_TIME))
