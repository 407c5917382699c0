"""Adds up the incidents and the downtime of each service."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.client_services import service_of, services_of
from ha_report.incidents.model import Incident, ServiceOutage, total_length, without_overlaps
from ha_report.incidents.planned_work import unmanaged_services
from ha_report.incidents.service_downtime import service_outages, services_without_downtime
from ha_report.incidents.shared_downtime import own_downtime, shared_downtime_us
from ha_report.incidents.unseen_time import unseen_spans
from ha_report.views.incident_list.service_spans import service_spans
from reports.incident_list.model import ListedTotals, ServiceAvailability


class _Total(NamedTuple):
    incidents: int
    least_us: int
    most_us: int


def availability_of(data: ClusterData, period: tuple[int, int]) -> list[ServiceAvailability]:
    """Return the totals of all services in a period, the least available first."""
    services = {service.name: service for service in services_of(data)}
    names, length_us = list(services), period[1] - period[0]
    doubtful = [incident for incident in incidents_of(data) if incident.may_be_planned]
    work = [*planned_work_of(data), *doubtful]
    planned = _totals(data, work, names, period)
    unmeasured = Counter(name for each in incidents_of(data) for name in services_without_downtime(data, each))
    unmonitored = _services_in_maintenance(data, period)
    outages = grouped(service_outages(data), lambda outage: outage.service)
    listed, listed_work = _lengths_in_rows(data, incidents_of(data)), _lengths_in_rows(data, planned_work_of(data))
    rows = []
    for name, (count, least_us, seen_us) in _totals(data, incidents_of(data), names, period).items():
        unseen = unseen_spans(data, services[name], period, _counted_spans(outages.get(name, ())))
        unseen_us = sum(end_us - begin_us for begin_us, end_us in unseen)
        most_us = min(seen_us + unseen_us, length_us)
        if unmeasured[name]:
            downtime, least_percent = Bounds(least_us, None), None
        else:
            downtime, least_percent = Bounds(least_us, most_us), 100 * (1 - most_us / length_us)
        is_unknown = name in unmonitored or (unseen_us > 0 and not work)
        most_planned_us = None if is_unknown else min(planned[name].most_us + unseen_us, length_us)
        rows.append(
            ServiceAvailability(
                service=name,
                incidents=count + unmeasured[name],
                downtime=downtime,
                planned_downtime=Bounds(planned[name].least_us, most_planned_us),
                percent=(least_percent, 100 * (1 - least_us / length_us)),
                listed=ListedTotals(
                    downtime=total_length([*listed.get(name, ()), *[Bounds()] * unmeasured[name]]),
                    planned_downtime=total_length(listed_work.get(name, ())),
                ),
                unseen_us=unseen_us,
                spans=service_spans(data, services[name], period, unseen),
            )
        )
    return rows


def _lengths_in_rows(data: ClusterData, incidents: Sequence[Incident]) -> dict[str, list[Bounds]]:
    by_service = grouped((outage for incident in incidents for outage in incident.outages), lambda each: each.service)
    return {
        service: [without_overlaps(total_length(own_downtime(data, outage) for outage in outages), outages)]
        for service, outages in by_service.items()
    }


def _counted_spans(outages: Sequence[ServiceOutage]) -> Iterator[tuple[int, int]]:
    for outage in outages:
        for begin_us, end_us in (fact.span for fact in outage.facts):
            yield max(begin_us, outage.begin.earliest_us or begin_us), end_us


def _services_in_maintenance(data: ClusterData, period: tuple[int, int]) -> set[str]:
    """Return the services that somebody may have stopped by hand while the cluster did not manage them."""
    names = set(unmanaged_services(data, facts_during(data, period, FactKind.HELD)))
    for maintenance in facts_during(data, period, FactKind.MAINTENANCE):
        if maintenance.node is None:
            return {service.name for service in services_of(data)}
        for run in facts_during(data, maintenance.span, FactKind.RAN):
            if run.node == maintenance.node and (service := service_of(data, str(run.resource))):
                names.add(service.name)
    return names


def _totals(
    data: ClusterData, incidents: Sequence[Incident], names: list[str], period: tuple[int, int]
) -> dict[str, _Total]:
    """Return for each service how many of `incidents` hit it, and its least and most downtime within `period`."""
    counts, least, most = Counter[str](), Counter[str](), Counter[str]()
    for incident in incidents:
        counts.update({outage.service for outage in incident.outages})
        for outage in incident.outages:
            least_us, most_us = _downtime_within(data, incident, outage, period)
            least[outage.service] += least_us
            most[outage.service] += most_us
    length_us = period[1] - period[0]
    totals = {name: _Total(counts[name], min(least[name], length_us), min(most[name], length_us)) for name in names}
    return dict(sorted(totals.items(), key=lambda item: -item[1].most_us))


def _downtime_within(
    data: ClusterData, incident: Incident, outage: ServiceOutage, period: tuple[int, int]
) -> tuple[int, int]:
    """Return the least and the most of an outage that lies in a period."""

    def clipped(time_us: int | None) -> int:
        return period[1] if time_us is None else min(max(time_us, period[0]), period[1])

    begin, end = outage.begin, outage.end or Bounds()
    least_us = outage.stopwatch.least_us(clipped(begin.latest_us), clipped(end.earliest_us))
    first_us = begin.earliest_us or period[0]
    # One that may have begun just before the period counts whole, so that the total agrees with its row.
    is_whole = begin.latest_us == clipped(begin.latest_us) and first_us >= period[0] - SETTLED
    most_us = outage.stopwatch.most_us(first_us if is_whole else clipped(first_us), clipped(end.latest_us))
    certain_us = 0 if incident.may_be_planned else outage.length.earliest_us or 0
    least_shared_us, most_shared_us = shared_downtime_us(data, outage, period)
    return max(0, min(least_us, certain_us) - least_shared_us), max(0, most_us - most_shared_us)
