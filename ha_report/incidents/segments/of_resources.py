"""Divides all time into the segments of a resource."""

from bisect import bisect_right
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_promotable
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import SERVICE_STARTUP, SETTLED
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.facts.specifics import Stall, StallSign
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.coverage.spans import SpanUs, merge_spans, subtract_spans
from ha_report.history.periods import history_of
from ha_report.history.time_bounds import Bounds, first_of
from ha_report.history.unlogged_operations import unlogged_spans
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
    lapses = [claim for lapse in _lapses(data).get(name, ()) for claim in _lapse_claims(data, lapse)]
    return _segments(data, name, *_stop_claims(data, name, OUTAGES), lapses)


def run_segments(data: ClusterData, name: str) -> list[Segment]:
    """Return the segments of a primitive without its lapses and its waits for a promotion: whether it ran at all.

    Unknown time has the fact that says most about it, where `resource_segments` has the one by which it is booked.
    """
    outages, rests = _stop_claims(data, name, STOPS)
    has_only_stops = name not in _lapses(data) and (outages, rests) == _stop_claims(data, name, OUTAGES)
    segments = resource_segments(data, name) if has_only_stops else _segments(data, name, outages, rests, [])
    unseen = (part for claim in outages for part in _dated_doubt(claim))
    evidence = overlay([*(claim for claim in rests if claim.served is Served.NO), *unseen, *rests])
    if not evidence:
        return segments
    unknown = [segment for segment in segments if segment.served is Served.UNKNOWN]
    explained = (part._replace(fact=claim.fact) for claim in evidence for part in clipped(unknown, claim.span))
    return overlay([*explained, *segments])


def _dated_doubt(claim: Segment) -> list[Segment]:
    """Return the claim of an UNSEEN fact from its first known time on: before that, another fact may say more."""
    if claim.fact is None or claim.fact.kind is not FactKind.UNSEEN:
        return []
    return clipped([claim], (first_of(*claim.fact.begin) or START_OF_TIME, END_OF_TIME))


@per_cluster
def _stop_claims(data: ClusterData, name: str, kinds: tuple[FactKind, ...]) -> tuple[list[Segment], list[Segment]]:
    """Return the claims of the facts of `kinds`: those that interrupt a service, and the others."""
    outages = [claim for claim in _outage_claims(data).get(name, ()) if claim.fact and claim.fact.kind in kinds]
    counted = {claim.fact.id for claim in outages if claim.fact}
    stops = [fact for fact in facts_of_resource(data, name, *kinds) if fact.id not in counted]
    return outages, [claim for fact in stops for claim in _rest_claims(data, fact)]


def _segments(
    data: ClusterData, name: str, outages: list[Segment], rests: list[Segment], lapses: list[Segment]
) -> list[Segment]:
    runs = _serving_runs(data, name)

    def claim(span: SpanUs, served: Served, why: Why, fact: Fact | None = None) -> Segment:
        return Segment(*span, served, why, name, fact=fact)

    certain_runs = [(span, run) for run in runs if (span := certain_span(run))]
    return overlay(
        [
            *(each for each in (*outages, *lapses) if each.served is Served.NO),
            _before_creation(data, name),
            *(each for each in (*outages, *lapses) if each.served is Served.UNKNOWN),
            *(each for each in rests if each.served is Served.NO),
            *(claim(stall.span, Served.UNKNOWN, Why.FROZEN, stall) for stall in _freezes(data, name)),
            *(claim(span, Served.UNKNOWN, why) for span, why in _unmonitored_spans(data, name, runs)),
            *(claim(span, Served.YES, Why.RUNNING, run) for span, run in certain_runs),
            *(claim(span, Served.UNKNOWN, Why.UNLOGGED) for span in _unlogged_spans(data)),
            *(each for each in rests if each.served is Served.UNKNOWN),
            *_remaining_claims(data, name),
        ]
    )


@per_cluster
def _serving_runs(data: ClusterData, name: str) -> list[Fact]:
    """Return when a resource had the role in which it serves, with a run of which the logs show only the end."""
    kind = FactKind.PROMOTED if _has_promoted_role(data, name) else FactKind.RAN
    earlier = [run.fact for run in with_run_before_logs(data, kind, name)[:1] if run.first.begin_us is None]
    return [*earlier, *facts_of_resource(data, name, kind)]


def _has_promoted_role(data: ClusterData, name: str) -> bool:
    """Say whether a resource serves only while promoted.  Without a configuration, its operations and roles show that."""
    if is_promotable(data, name) or facts_of_resource(data, name, FactKind.NOT_PROMOTED):
        return True
    periods = (period for own in history_of(data).periods.get(name, {}).values() for period in own)
    return any(period.role in ("Promoted", "Unpromoted") or period.operation == "demote" for period in periods)


def _before_creation(data: ClusterData, name: str) -> Segment:
    """Return the claim on the time before a resource existed.  A node that joins logs all it had missed as added."""
    created_us = configured_after_us(data, name)
    served = Served.UNKNOWN if unlogged_spans(data, created_us - SETTLED, created_us) else Served.NO
    return Segment(START_OF_TIME, created_us, served, Why.MISSING, name, Wanted.NOT_CONFIGURED)


def _remaining_claims(data: ClusterData, name: str) -> Iterator[Segment]:
    """Yield the claims on the time that no fact is certain about."""
    runs = _serving_runs(data, name)
    gap_ends_us = [START_OF_TIME, *(end_us for _, end_us in _unlogged_spans(data))]
    for run in (run for run in runs if run.begin.earliest_us is None):
        seen_us = run.begin.latest_us or (run.end or Bounds()).earliest_us
        since_us = gap_ends_us[bisect_right(gap_ends_us, seen_us or START_OF_TIME) - 1]
        # Since the last gap, a log would have shown its start, unless that of an earlier run is known.
        was_running = seen_us and (run is runs[0] or since_us > runs[0].span[0])
        if seen_us and was_running:
            yield Segment(since_us, seen_us, Served.YES, Why.RUNNING, name, fact=run)
    for first in (facts_of_resource(data, name, FactKind.RAN) or runs)[:1]:
        serves_us = order_of(runs[0] if runs else first)
        if first.was_started:  # the members of a group start one after the other
            yield Segment(first.span[0] - SERVICE_STARTUP, serves_us, Served.UNKNOWN, Why.NOT_STARTED, name, fact=first)
        yield Segment(first.time_us or START_OF_TIME, END_OF_TIME, Served.UNKNOWN, Why.UNLOGGED, name)
    yield Segment(START_OF_TIME, END_OF_TIME, Served.UNKNOWN, Why.RESTING, name)


@per_cluster
def _outage_claims(data: ClusterData) -> dict[str | None, list[Segment]]:
    """Return by resource what the outages of services claim, those that somebody intended last."""
    outages = sorted(service_outages(data), key=lambda outage: outage.is_intended)
    claims = (
        claim._replace(why=Why.MISSING) if is_deletion(outage.facts[0]) else claim
        for outage in outages
        for claim in outage.claims
    )
    return grouped(sorted(claims, key=lambda claim: claim.why is Why.OUT_OF_SIGHT), lambda claim: claim.resource)


@per_cluster
def _lapses(data: ClusterData) -> dict[str, list[Lapse]]:
    return grouped(lapses_of(data), lambda lapse: lapse.resource)


def _lapse_claims(data: ClusterData, lapse: Lapse) -> Iterator[Segment]:
    """Yield the claims of a lapse.  Without an earliest time, it may have begun with the run in which it was found."""
    if lapse.is_certain and (span := certain_span(lapse)):
        yield Segment(*span, Served.NO, Why.LAPSE, lapse.resource, lapse=lapse)
    if found_us := lapse.begin.time_us:
        runs = _run_index(data, lapse.resource).overlapping(found_us, found_us)
        begin_us = lapse.begin.earliest_us or max((run.span[0] for run in runs), default=found_us)
        end_us = (lapse.end or Bounds()).latest_us or END_OF_TIME
        yield Segment(begin_us, end_us, Served.UNKNOWN, Why.LAPSE, lapse.resource, lapse=lapse)


def _rest_claims(data: ClusterData, stop: Fact) -> Iterator[Segment]:
    """Yield the claims of a time without a run that is no outage of a service."""
    name, span = str(stop.resource), certain_span(stop)
    if stop.kind is FactKind.UNSEEN:
        yield Segment(*stop.span, Served.UNKNOWN, Why.UNLOGGED, name, fact=stop)
        return
    service = service_of(data, name)
    # Its service does not wait for it.
    is_unused = stop.lasts or stop.is_intended or service is None or is_beside_service(data, service, stop)
    why = Why.MISSING if is_deletion(stop) else Why.RESTING if is_unused else Why.NOT_STARTED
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
    return TimeIndex(_serving_runs(data, name), lambda run: run.span)


def _freezes(data: ClusterData, name: str) -> Iterator[Fact]:
    """Yield when the node of a resource stood still.  The cluster does not notice that if the node is its only member."""
    for stall in facts_of(data, FactKind.STALLED):
        is_bounded = bool(stall.begin.earliest_us) and not stall.lasts
        if stall.specifics_as(Stall).sign is StallSign.PAUSED and is_bounded:
            nodes = {run.node for run in _run_index(data, name).overlapping(*stall.span)}
            if nodes == {stall.node}:
                yield stall


def _unmonitored_spans(data: ClusterData, name: str, runs: list[Fact]) -> Iterator[tuple[SpanUs, Why]]:
    """Yield when a resource was meant to be running, but no monitor would have noticed that it was not."""
    if not has_unwatched_periods(data):
        return
    unwatched: list[SpanUs] = []
    monitored: list[SpanUs] = []
    for node, own in grouped(runs, lambda run: run.node).items():
        periods = unwatched_periods(data, name, str(node))
        spans = [(begin_us or START_OF_TIME, end_us or END_OF_TIME) for begin_us, end_us in periods]
        unwatched += spans
        monitored += subtract_spans((run.span for run in own), spans)
    for span in subtract_spans(unwatched, monitored):
        met = _run_index(data, name).overlapping(*span)
        has_survived = any(end_us > span[1] for _, end_us in filter(None, map(certain_span, met)))
        has_logged_stop = any(not unwatched_lines(data).isdisjoint(run.sources[1:]) for run in met)
        yield span, Why.MAINTENANCE if has_survived or has_logged_stop else Why.UNMONITORED


@per_cluster
def _unlogged_spans(data: ClusterData) -> list[SpanUs]:
    return merge_spans(unlogged_spans(data, START_OF_TIME, END_OF_TIME))
