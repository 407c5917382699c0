"""Joins the outages of resources into those of their services."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.effects import INTENDED_DOWNTIME, OUTAGES
from ha_report.facts.interruptions import Interruption, interruptions
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.history.model import PeriodCause
from ha_report.history.time_bounds import Bounds, at, first_of, within
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident, ServiceOutage, total_length
from ha_report.incidents.trouble_pieces import onset_us
from ha_report.placement.intended_stops import stopped_as_configured


@per_cluster
def service_outages(data: ClusterData) -> list[ServiceOutage]:
    """Return the outages of all services in order of time.  A part that is disabled hides no outage of the others."""
    by_service: dict[tuple[str, bool], list[Fact]] = {}
    for fact in facts_of(data, *OUTAGES):
        service = fact.resource and service_of(data, fact.resource)
        if service and _interrupts_service(data, fact):
            by_service.setdefault((service.name, fact.how in INTENDED_DOWNTIME), []).append(fact)
    outages = (
        _service_outage(data, name, interruption)
        for (name, _), facts in by_service.items()
        for interruption in _joined(interruptions(facts))
    )
    return sorted(outages, key=lambda outage: order_of(outage.facts[0]))


def with_planned_stop(data: ClusterData, outage: ServiceOutage) -> ServiceOutage:
    """Return an outage as clients saw it: if the service did not come back from a planned stop, from that stop on."""
    stop = planned_stop_before(data, outage.facts[0])
    planned = _outages_by_fact(data).get(stop.id) if stop else None
    if stop is None or planned is None:
        return outage
    end_us = max(fact.span[1] for fact in outage.facts)
    # The parts that were enabled with it; one that stays disabled may have been so for months.
    stops = [fact for fact in planned.facts if stop.span[1] <= fact.span[1] <= end_us and fact.end]
    whole = interruptions(stops)[0].combined._replace(end=outage.end)
    extended = _service_outage(data, outage.service, Interruption([*stops, *outage.facts], whole))
    return extended._replace(includes_planned_stop=True)


@per_cluster
def _outages_by_fact(data: ClusterData) -> dict[str, ServiceOutage]:
    return {fact.id: outage for outage in service_outages(data) for fact in outage.facts}


def _joined(parts: Sequence[Interruption]) -> list[Interruption]:
    """Join an interruption with the next if that may have begun first, as when an address moves during a demotion."""
    joined: list[Interruption] = []
    for part in parts:
        facts, whole = part
        while joined and onset_us(whole.begin) < onset_us(joined[-1].combined.begin):
            earlier = joined.pop()
            facts = [*facts, *earlier.outages]
            whole = whole._replace(begin=Bounds(whole.begin.earliest_us, earlier.combined.begin.latest_us))
        joined.append(Interruption(sorted(facts, key=order_of), whole))
    return joined


def _interrupts_service(data: ClusterData, outage: Fact) -> bool:
    """Say whether an outage counts: a mere gap in the logs does not, nor does the time before the first start."""
    if outage.kind is FactKind.UNSEEN:
        return outage.follows is not None
    if outage.lasts and outage.how not in INTENDED_DOWNTIME:
        return outage.resource not in stopped_as_configured(data)
    return outage.node is not None or outage.follows is not None or outage.how == PeriodCause.DEPENDENCY.value


def _service_outage(data: ClusterData, service: str, interruption: Interruption) -> ServiceOutage:
    facts, whole = interruption
    counted = [_since_failed_check(data, fact) for fact in facts]
    begin = within(
        whole.begin.earliest_us, first_of(whole.begin.latest_us, *(fact.begin.latest_us for fact in counted))
    )
    least_us = _certain_downtime_us(data, counted)
    elapsed = length = Bounds(least_us, whole.length.latest_us)
    if whole.lasts and begin.earliest_us == onset_us(begin):
        elapsed = Bounds(least_us, whole._replace(end=at(data.window_us[1])).length.latest_us)
    return ServiceOutage(
        service=service, facts=tuple(facts), begin=begin, end=whole.end, length=length, elapsed=elapsed
    )


def _since_failed_check(data: ClusterData, outage: Fact) -> Fact:
    """Count an outage from the failed monitor that it followed: the stop that proves it may take minutes."""
    if outage.follows is None or outage.begin.latest_us is None:
        return outage
    cause = fact_with_id(data, outage.follows)
    if cause.detail == "monitor" and outage.span[0] <= cause.span[1] < outage.begin.latest_us:
        return outage._replace(begin=Bounds(outage.begin.earliest_us, cause.span[1]))
    return outage


def _certain_downtime_us(data: ClusterData, facts: Sequence[Fact]) -> int | None:
    """Return for how long the files show a part to be down."""
    spans = (part.combined for part in interruptions(fact for fact in facts if fact.kind is not FactKind.UNSEEN))
    end_of_files = Bounds(data.window_us[1], None)
    return total_length(span._replace(end=span.end or end_of_files).length for span in spans).earliest_us


def services_without_downtime(data: ClusterData, incident: Incident) -> list[str]:
    """Return the services whose only instance failed its monitor, although the files show no outage."""
    names = []
    for fact in incident.troubles:
        if fact.detail != "monitor" or fact.resource is None or fact.resource in multi_node_resources(data):
            continue
        if service := service_of(data, fact.resource):
            names.append(service.name)
    measured = {outage.service for outage in incident.outages}
    return [name for name in dict.fromkeys(names) if name not in measured]
