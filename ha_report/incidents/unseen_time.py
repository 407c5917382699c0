"""Finds the time for which the files do not show whether a service ran."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import facts_during, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import Stall, StallSign
from ha_report.history.log_times import collected_since_us, merge_spans
from ha_report.history.unobserved_runs import SpanUs, unlogged_spans
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.model import certain_span


def unseen_us(data: ClusterData, service: ClientService, period: SpanUs, counted: Iterable[SpanUs]) -> int:
    """Return for how long in a period, apart from the outages `counted`, a part of a service may have been down unseen."""
    unlogged = unlogged_spans(data, *period)
    unseen: list[SpanUs] = []
    for name in service.resources:
        gaps = [*unlogged, *(fact.span for fact in facts_of_resource(data, name, FactKind.UNSEEN))]
        if gaps:
            unseen += _without(gaps, _known_spans(data, name))
        unseen += _frozen_spans(data, name)
    outside = [(0, period[0]), (period[1], END_OF_TIME)]
    return sum(end_us - begin_us for begin_us, end_us in _without(unseen, [*outside, *counted]))


def _frozen_spans(data: ClusterData, name: str) -> Iterator[SpanUs]:
    """Yield when the node of a resource stood still.  The cluster does not notice that if the node is its only member."""
    for stall in facts_of(data, FactKind.STALLED):
        is_bounded = bool(stall.begin.earliest_us) and not stall.lasts
        if stall.specifics_as(Stall).sign is StallSign.PAUSED and is_bounded:
            runs = facts_during(data, stall.span, FactKind.RAN)
            if {run.node for run in runs if run.resource == name} == {stall.node}:
                yield stall.span


def _known_spans(data: ClusterData, name: str) -> Iterator[SpanUs]:
    """Return when a resource certainly served its clients, or was certainly stopped."""
    serving = facts_of_resource(data, name, FactKind.PROMOTED) or facts_of_resource(data, name, FactKind.RAN)
    facts: list[Fact] = [*serving, *facts_of_resource(data, name, FactKind.DOWN, FactKind.NOT_PROMOTED)]
    return filter(None, map(certain_span, facts))


def _without(spans: Iterable[SpanUs], removed: Iterable[SpanUs]) -> Iterator[SpanUs]:
    """Yield the parts of `spans` that none of `removed` covers."""
    holes = merge_spans(removed)[::-1]
    for first_us, end_us in merge_spans(spans):
        begin_us = first_us
        while holes and holes[-1][0] < end_us:
            if holes[-1][0] > begin_us:
                yield begin_us, holes[-1][0]
            begin_us = max(begin_us, holes[-1][1])
            if begin_us >= end_us:
                break
            holes.pop()
        if begin_us < end_us:
            yield begin_us, end_us


def covered_period(data: ClusterData, asked: Window) -> tuple[int, int] | None:
    """Return the part of `asked` from the first line of the logs to the end of the files; None without logs."""
    collected_us = collected_since_us(data)
    first_us, last_us = data.window_us
    if collected_us is None:
        return None
    if first_us is None or last_us is None:
        return None
    begin_us, end_us = max(collected_us, asked.begin_us or first_us), min(last_us, asked.end_us or last_us)
    return (begin_us, end_us) if begin_us < end_us else None
