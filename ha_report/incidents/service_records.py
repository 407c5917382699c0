"""One record for each service: where it runs at the end of the files, and what keeps it off the other nodes."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.facts.model import FactKind
from ha_report.history.changes.earlier_settings import was_fencing_off
from ha_report.history.final_status import members_of
from ha_report.history.pending_operations import operations_under_way
from ha_report.incidents.client_services import ClientService, services_of
from ha_report.incidents.holds.all_holds import holds_of
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.node_records import node_records
from ha_report.incidents.present_state import present_state
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding

_HOLD_EVERYWHERE = (FactKind.NO_QUORUM, FactKind.SPLIT, FactKind.FENCING_FAILED, FactKind.MAINTENANCE)


class ServiceRecord(NamedTuple):
    """A service at the end of the files."""

    service: ClientService
    is_down: bool  # or it may be
    nodes: tuple[str, ...]  # all that could run it, but for their holds
    holds: tuple[Hold, ...]  # on those nodes, in the order of `HoldKind`
    is_held_everywhere: bool  # by one cause, such as a lack of quorum or a fatal error, or as the cluster is still busy
    last_node: str | None  # the one that runs all of it, if no other could take over

    def main_hold(self, node: str) -> Hold | None:
        """Return the hold on `node` that takes precedence, or None."""
        return next((hold for hold in self.holds if hold.node == node), None)


@per_cluster
def service_record(data: ClusterData, service: ClientService) -> ServiceRecord:
    """Return the record of `service`."""
    present, holds = present_state(data), holds_of(data, service.resources)
    nodes = tuple(node.name for node in node_records(data).values() if not node.is_remote)
    is_down = not present.unintended_outages.isdisjoint(service.resources)
    has_fatal_error = any(hold.kind is HoldKind.FAILURES and hold.node is None for hold in holds)
    is_held = has_fatal_error or bool(present.facts_of_services(service.resources, FactKind.HELD))
    return ServiceRecord(
        service=service,
        is_down=is_down,
        nodes=nodes,
        holds=tuple(hold for hold in holds if hold.node in nodes),
        is_held_everywhere=is_held or _starts_nothing(data),
        last_node=None if is_down else _last_node(data, service, nodes, holds),
    )


def service_records(data: ClusterData) -> list[ServiceRecord]:
    """Return the records of all services."""
    return [service_record(data, service) for service in services_of(data)]


def with_findings(records: Sequence[ServiceRecord], findings: Sequence[Finding]) -> tuple[ServiceRecord, ...]:
    """Return `records`, giving each hold the first of `findings` that explains it.  A ban's is that of its failure."""
    by_fact: dict[str, Finding] = {}
    for finding in findings:
        for fact_id in (*finding.claim.failures, *finding.claim.facts):
            by_fact.setdefault(fact_id, finding)
    for finding in (each for each in findings if each.claim.topic is Topic.HELD_BACK):
        for fact_id in finding.claim.stated:
            by_fact.setdefault(fact_id, finding)

    def explained(hold: Hold) -> Hold:
        fact = hold.origin if hold.kind is HoldKind.FAILURES else hold.fact
        return hold._replace(finding=by_fact.get(fact.id))

    return tuple(record._replace(holds=tuple(map(explained, record.holds))) for record in records)


@per_cluster
def _starts_nothing(data: ClusterData) -> bool:
    """Say whether the state of the whole cluster, or work that it has not finished, holds every service back."""
    is_node_unclean = any(not node.is_confirmed_down for node in members_of(data).down)
    awaits_fencing = is_node_unclean and not was_fencing_off(data, None)
    return bool(present_state(data).facts(*_HOLD_EVERYWHERE) or awaits_fencing or operations_under_way(data))


def _last_node(data: ClusterData, service: ClientService, nodes: Iterable[str], holds: list[Hold]) -> str | None:
    """Return the one node that runs all of `service`, if each other of `nodes` has one of `holds`.

    If these are only configured bans, the lack of a spare is intended, and None is returned.
    """
    present = present_state(data)
    if not multi_node_resources(data).isdisjoint(service.resources):
        return None
    if any(node.is_remote and node.is_up is not False for node in node_records(data).values()):
        return None
    locations = {frozenset(present.location(name).running) for name in service.resources}
    if len(locations) != 1 or not present.unreachable.isdisjoint(service.resources):
        return None
    running = locations.pop()
    spares = set(nodes) - running
    on_spares = [hold for hold in holds if hold.node in spares]
    if len(running) != 1 or spares != {hold.node for hold in on_spares}:
        return None
    is_by_design = all(hold.kind is HoldKind.CONFIGURED_BAN for hold in on_spares)
    return None if is_by_design else min(running)
