"""Finds the time for which the files do not show whether a service ran."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import facts_during, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import Stall, StallSign
from ha_report.history.coverage.spans import SpanUs, subtract_spans
from ha_report.history.unlogged_operations import unlogged_spans
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.model import certain_span


def unseen_spans(data: ClusterData, service: ClientService, period: SpanUs, counted: Iterable[SpanUs]) -> list[SpanUs]:
    """Return when in a period, apart from the outages `counted`, a part of a service may have been down unseen."""
    unlogged = unlogged_spans(data, *period)
    unseen: list[SpanUs] = []
    for name in service.resources:
        gaps = [*unlogged, *(fact.span for fact in facts_of_resource(data, name, FactKind.UNSEEN))]
        if gaps:
            unseen += subtract_spans(gaps, _known_spans(data, name))
        unseen += _frozen_spans(data, name)
    outside = [(0, period[0]), (period[1], END_OF_TIME)]
    return list(subtract_spans(unseen, [*outside, *counted]))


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
