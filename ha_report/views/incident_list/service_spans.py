"""Divides a period into the times in which a service was down, may have been, or was not meant to run."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.history.coverage.spans import SpanUs, subtract_spans
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.model import Incident, ServiceOutage, certain_span
from reports.incident_list.model import ServiceSpan, SpanKind


def service_spans(
    data: ClusterData, service: ClientService, period: SpanUs, unseen: Sequence[SpanUs]
) -> tuple[ServiceSpan, ...]:
    """Return the times in which a service is not known to have run, in order and without overlaps."""
    outages = _outages_by_service(data).get(service.name, ())
    unplanned = [(incident, outage) for incident, outage in outages if not incident.is_planned]
    faults = (outage for incident, outage in unplanned if not incident.may_be_planned)
    runs = (run.span for name in service.resources for run in facts_of_resource(data, name, FactKind.RAN))
    by_precedence: list[tuple[SpanKind, Iterable[SpanUs]]] = [
        ("down", (span for outage in faults for span in _certain_spans(outage))),
        ("maybe", (outage.span for _, outage in unplanned)),
        ("unseen", unseen),
        ("planned", (outage.span for incident, outage in outages if incident.is_planned)),
        ("planned", subtract_spans([period], runs)),
    ]
    taken = [(START_OF_TIME, period[0]), (period[1], END_OF_TIME)]
    spans: list[ServiceSpan] = []
    for kind, candidates in by_precedence:
        free = list(subtract_spans(candidates, taken))
        spans += (ServiceSpan(*span, kind) for span in free)
        taken += free
    return tuple(sorted(spans))


@per_cluster
def _outages_by_service(data: ClusterData) -> dict[str, list[tuple[Incident, ServiceOutage]]]:
    incidents = *incidents_of(data), *planned_work_of(data)
    return grouped(((each, outage) for each in incidents for outage in each.outages), lambda pair: pair[1].service)


def _certain_spans(outage: ServiceOutage) -> Iterator[SpanUs]:
    seen = [fact for fact in outage.facts if fact.kind is not FactKind.UNSEEN]
    spans = list(filter(None, map(certain_span, seen)))
    yield from spans
    # A service counts as down from its failed monitor, which precedes the stop.
    if spans and seen[0] is outage.facts[0] and outage.begin.latest_us:
        yield min(outage.begin.latest_us, spans[0][0]), spans[0][1]
