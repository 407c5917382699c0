"""Says what the replicas meant for a recovery: why a copy took over or did not, and whether SAP's ERS held the locks.

The ASCS is SAP's central instance, which holds the lock table, and the ERS keeps a replica of that table.  In the
functions, `outage` is the time without a primary, and `successor` is the node that was promoted next, if any.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import HANA
from ha_report.copies.asynchronous import is_asynchronous
from ha_report.copies.copy_sentences import copy_label
from ha_report.copies.hana_replication import (
    hana_databases,
    is_true,
    sites_at,
)
from ha_report.copies.model import BROKEN, CURRENT, Copy, CopyState
from ha_report.copies.network_changes import network_change_before
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copies_at, copy_at, is_unconfirmed_since_gap
from ha_report.evidence.vendors.enqueue_replicas import enqueue_replicas, replica_during
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.incidents.model import Incident
from ha_report.wording.statements import Statement, statement_of

_MAX_STATEMENTS = 3


def replica_statements(data: ClusterData, incident: Incident) -> tuple[Statement, ...]:
    """Return the state of the replicas at each time at which a primary or an ASCS was lost."""
    statements: list[Statement] = []
    for fact in incident.facts:
        has_lost_primary = fact.kind is FactKind.NOT_PROMOTED and bool(fact.node)
        if has_lost_primary and fact.resource in replicated_resources(data):
            statements += _takeover_statements(data, fact.resource, fact, incident)
        elif fact.kind in (FactKind.MOVED, FactKind.RESTARTED) and fact.resource in enqueue_replicas(data):
            statements += _lock_statements(data, fact)
    distinct = {statement.text: statement for statement in statements}
    return tuple(distinct.values())[:_MAX_STATEMENTS]


def _successor(data: ClusterData, resource: str, outage: Fact) -> str | None:
    """Return the node that was promoted next after the loss of a primary."""
    for promotion in facts_during(data, outage.span, FactKind.PROMOTED):
        if promotion.resource == resource and order_of(promotion) > order_of(outage):
            return promotion.node
    return None


def _takeover_statements(data: ClusterData, resource: str, outage: Fact, incident: Incident) -> Iterator[Statement]:
    """Yield why each other copy of `resource` did or did not take over when `outage` began.

    A copy is judged as it was shortly before the outage, or at the loss itself if the primary reports on its replicas.
    One that caught up in between is skipped, as is one whose state was not confirmed after a gap.
    """
    lost_us, table = order_of(outage), replicated_resources(data)[resource]
    if table.is_multi_primary:
        return
    successor = _successor(data, resource, outage)
    judged_us = lost_us if table.is_judged_by_primary else outage.span[0] - SETTLED
    # A primary that is stopped on request first sends its replicas the rest.
    has_failed = any(each.node == outage.node and each.resource in (resource, None) for each in incident.troubles)
    for copy in copies_at(data, resource, judged_us):
        is_behind = copy.state not in CURRENT and bool(copy.readings)
        has_caught_up = is_behind and copy_at(data, resource, copy.node, lost_us).state in CURRENT
        if copy.node == outage.node or has_caught_up:
            continue
        if is_unconfirmed_since_gap(data, resource, copy, judged_us):
            continue
        text = None
        has_taken_over = copy.node == successor and not is_behind
        if has_failed and has_taken_over:
            text = _asynchronous_sentence(data, outage, copy.node, judged_us)
        text = text or (_hana_sentence(data, outage, copy, successor) if table is HANA else None)
        text = text or _copy_sentence(data, outage, copy, successor)
        if not text:
            continue
        yield Statement(text, (outage.id,), copy.sources[:1])
        if is_behind and not outage.lasts:  # while there is no primary, a finding gives the reason
            change = network_change_before(data, copy)
            if change:
                yield change._replace(facts=(outage.id,))


def _asynchronous_sentence(data: ClusterData, outage: Fact, node: str, time_us: int) -> Phrase | None:
    """Return the warning that `node` took over without the last writes; None unless it was an asynchronous replica."""
    resource = str(outage.resource)
    if not is_asynchronous(data, resource, node, time_us):
        return None
    return Phrase(
        "{name} on {node} took over as an asynchronous replica, so the last writes on {former} may be lost",
        name="HANA" if replicated_resources(data)[resource] is HANA else resource,
        node=node,
        former=outage.node,
    )


def _copy_sentence(data: ClusterData, outage: Fact, copy: Copy, successor: str | None) -> Phrase | None:
    """Return a sentence if `copy` was refused as out of sync, or took over in a state worth telling; else None."""
    table = replicated_resources(data)[str(outage.resource)]
    words = {"name": "HANA" if table is HANA else outage.resource, "node": copy.node, "state": copy_label(data, copy)}
    if copy.node != successor:
        # The agent keeps a stale copy from being promoted, and no third node stepped in.
        was_refused = table.refuses_stale and copy.counts_as_broken and successor in (None, outage.node)
        if was_refused:
            return Phrase("{name} on {node} could not take over, because it was out of sync ({state})", **words)
        return None
    if copy.is_disputed:
        return Phrase("{name} on {node} took over; whether it was in sync is not known ({state})", **words)
    if copy.state in (*BROKEN, CopyState.CATCHING_UP):
        return Phrase(
            "{name} on {node} became the primary although it had been out of sync ({state}), so changes may be lost",
            **words,
        )
    if copy.state is CopyState.IN_SYNC and table.is_judged_by_primary:
        return Phrase("{name} on {node} took over; it had been following the primary ({state})", **words)
    return None


def _is_unregistered(data: ClusterData, resource: str, node: str, time_us: int) -> bool:
    for database in hana_databases(data):
        if database.name != resource:
            continue
        if any(site.node == node and site.is_unregistered for site in sites_at(data, database, time_us)):
            return True
    return False


def _hana_sentence(data: ClusterData, outage: Fact, copy: Copy, successor: str | None) -> Phrase | None:
    """Return a HANA-specific sentence on `copy` at the start of `outage`; None leaves the copy to `_copy_sentence`.

    1. A copy that was not registered as a secondary, and is not the `successor`, could not take over.
    2. Any other copy that was not in sync gets None.
    3. A copy in sync took over; or was passed over because PREFER_SITE_TAKEOVER prefers a restart; or, failing both, is
       said not to have prevented a takeover.
    """
    resource, lost_us = str(outage.resource), order_of(outage)
    preference = (parameters_at(data, resource, lost_us) or {}).get("PREFER_SITE_TAKEOVER")
    words = {"node": copy.node, "former": outage.node, "state": copy_label(data, copy), "value": preference}
    if copy.node != successor and _is_unregistered(data, resource, copy.node, lost_us):
        return Phrase("HANA on {node} could not take over, because it was not registered as a secondary", **words)
    if copy.state is not CopyState.IN_SYNC:
        return None
    if successor == copy.node:
        return Phrase("HANA on {node} took over; it was in sync ({state}) when the primary on {former} ended", **words)
    prefers_restart = preference and not is_true(preference)
    if successor == outage.node and prefers_restart:
        return Phrase(
            "HANA was restarted on {former}: {node} was in sync, but PREFER_SITE_TAKEOVER={value} prefers a restart",
            **words,
        )
    return Phrase("HANA on {node} was in sync ({state}), so replication did not prevent a takeover", **words)


def _lock_statements(data: ClusterData, transfer: Fact) -> Iterator[Statement]:
    """Yield whether the ERS kept running, and so kept SAP's locks, during `transfer`, a move or restart of the ASCS."""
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
