"""What is down when the files end, from the services' records: the audit begins with it, and rehearses it too."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import primitives_in
from ha_report.evidence.unnoticed.all_faults import ailing_instances
from ha_report.incidents.client_services import service_of
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.present_outage_names import named_outages
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_records import ServiceRecord, service_record
from ha_report.results.audit import OutageState, PresentOutage, Rehearsal, Scenario, ServiceImpact, ServiceOutcome
from ha_report.results.check_result import CheckLevel
from ha_report.wording.statements import describe_facts

_STATES = {
    "down": OutageState.DOWN,
    "runs twice": OutageState.RUNS_TWICE,
    "not promoted": OutageState.NOT_PROMOTED,
    "unsure": OutageState.UNSURE,
}


@per_cluster
def present_outages(data: ClusterData) -> tuple[PresentOutage, ...]:
    """Return the outages under the names that the report gives them, the certain ones first."""
    outages = []
    for trouble, state in _STATES.items():
        for name, own in named_outages(data, present_state(data).undated_outages, trouble).items():
            resources = tuple(member for outage in own for member in primitives_in(data, outage.name))
            if records := records_of(data, resources):
                outages.append(PresentOutage(name, state, resources, _hold_sentences(records)))
    told = {name for outage in outages for name in outage.resources}
    failing = {ailing.resource for ailing in ailing_instances(data) if ailing.stops_clients}
    outages += (PresentOutage(name, OutageState.FAILS_CLIENTS, (name,), ()) for name in sorted(failing - told))
    return tuple(sorted(outages, key=lambda outage: list(OutageState).index(outage.state)))


def scenarios_with_outages(rehearsal: Rehearsal) -> Iterator[Scenario]:
    """Yield the scenarios, in which no service that is down now continues, even if the scheduler has it running."""
    down = {row.name for row in rehearsal.services if row.outage in (OutageState.DOWN, OutageState.NOT_PROMOTED)}

    def corrected(impact: ServiceImpact) -> ServiceImpact:
        if impact.ending is ServiceOutcome.CONTINUES and impact.service in down:
            return impact._replace(ending=ServiceOutcome.OUT_ALREADY, nodes=(), start=None, level=CheckLevel.WILL_FAIL)
        return impact

    for scenario in rehearsal.scenarios:
        yield scenario._replace(impacts=tuple(map(corrected, scenario.impacts)))


def records_of(data: ClusterData, primitives: tuple[str, ...]) -> list[ServiceRecord]:
    """Return the records of the services that `primitives` are part of."""
    services = {service.name: service for name in primitives if (service := service_of(data, name))}
    return [service_record(data, service) for service in services.values()]


def _hold_sentences(records: list[ServiceRecord]) -> tuple[str, ...]:
    """Say what keeps the services off each node.  One that runs, but is out of reach, is not kept off any."""
    holds: list[Hold] = []
    for record in records:
        if record.is_down:
            holds += filter(None, map(record.main_hold, record.nodes))
    holds.sort(key=lambda hold: list(HoldKind).index(hold.kind))
    return tuple(statement.sentence for statement in describe_facts((hold.fact for hold in holds), None))


@per_cluster
def members_down(data: ClusterData, top: str) -> tuple[str, ...]:
    """Return the primitives that should run, but do not, in the service that the outermost resource `top` is part of."""
    present = present_state(data)
    records = (record for record in records_of(data, tuple(primitives_in(data, top))) if record.is_down)
    names = (name for record in records for name in record.service.resources)
    return tuple(name for name in names if name in present.unintended_outages and name in present.down)
