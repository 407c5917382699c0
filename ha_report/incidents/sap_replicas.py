"""Says what SAP's replicas meant for a recovery: why HANA took over or did not, and whether the ERS held the locks."""

from collections.abc import Iterator

from ha_report.cluster.changes.earlier_settings import parameters_at
from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.model import Incident
from ha_report.translation import Phrase
from ha_report.vendors.enqueue_replicas import enqueue_replicas, replica_during
from ha_report.vendors.hana_replication import (
    PRIMARY,
    HanaDatabase,
    hana_databases,
    is_true,
    sites_at,
    sync_label,
)
from ha_report.vendors.hana_sync_losses import network_change_before
from ha_report.wording.statements import Statement, statement_of

_MAX_STATEMENTS = 3


def replica_statements(data: ClusterData, incident: Incident) -> tuple[Statement, ...]:
    """Return the state of the replicas at each time at which a primary or an ASCS was lost."""
    databases = {database.resource: database for database in hana_databases(data)}
    statements: list[Statement] = []
    for fact in incident.facts:
        if fact.kind is FactKind.NOT_PROMOTED and fact.resource in databases and fact.node:
            statements += _takeover_statements(data, databases[fact.resource], fact)
        elif fact.kind in (FactKind.MOVED, FactKind.RESTARTED) and fact.resource in enqueue_replicas(data):
            statements += _lock_statements(data, fact)
    return tuple({statement.text: statement for statement in statements}.values())[:_MAX_STATEMENTS]


def _takeover_statements(data: ClusterData, database: HanaDatabase, outage: Fact) -> Iterator[Statement]:
    lost_us = order_of(outage)
    promotions = facts_during(data, outage.span, FactKind.PROMOTED)
    later = (fact.node for fact in promotions if fact.resource == outage.resource and order_of(fact) > lost_us)
    successor = next(later, None)
    preference = (parameters_at(data, str(outage.resource), lost_us) or {}).get("PREFER_SITE_TAKEOVER")
    for site in sites_at(data, database, lost_us):
        if site.node == outage.node:
            continue
        words = {"node": site.node, "former": outage.node, "state": sync_label(data, site), "value": preference}
        if site.role == PRIMARY and site.runs is False and successor != site.node:
            text = Phrase("HANA on {node} could not take over, because it was not registered as a secondary", **words)
        elif site.is_out_of_sync and successor == site.node:
            text = Phrase(
                "HANA on {node} became the primary although it had been out of sync ({state}), so changes may be lost",
                **words,
            )
        elif site.is_out_of_sync:
            text = Phrase("HANA on {node} could not take over, because it was out of sync ({state})", **words)
        elif site.is_in_sync and successor == site.node:
            text = Phrase(
                "HANA on {node} took over; it was in sync ({state}) when the primary on {former} ended", **words
            )
        elif site.is_in_sync and successor == outage.node and preference and not is_true(preference):
            text = Phrase(
                "HANA was restarted on {former}: {node} was in sync, but PREFER_SITE_TAKEOVER={value} prefers a restart",
                **words,
            )
        elif site.is_in_sync:
            text = Phrase("HANA on {node} was in sync ({state}), so replication did not prevent a takeover", **words)
        else:
            continue
        yield Statement(text, (outage.id,), site.sources[:1])
        if site.is_out_of_sync and outage.end and (change := network_change_before(data, site)):
            yield change._replace(facts=(outage.id,))


def _lock_statements(data: ClusterData, transfer: Fact) -> Iterator[Statement]:
    replica = enqueue_replicas(data)[str(transfer.resource)]
    state = replica_during(data, replica, transfer)
    if state is None:
        return
    words = {"replica": replica, "node": state.node, "resource": transfer.resource}
    if state.kind is FactKind.RAN:
        text = Phrase("The enqueue replica {replica} kept running on {node} until {resource} was back", **words)
    else:
        text = Phrase(
            "The enqueue replica {replica} was down at the same time as {resource}, so SAP's locks were probably lost",
            **words,
        )
    yield statement_of(text, [state, transfer])
