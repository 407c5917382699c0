"""Builds the state line that says whether a HANA secondary could take over now."""

from collections.abc import Collection

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of, states_of
from ha_report.common.translation import Phrase
from ha_report.copies.hana_replication import HanaSite, active_primary, hana_databases, sites_at
from ha_report.copies.model import CopyState
from ha_report.copies.states import copy_at
from ha_report.incidents.present_state import present_state
from reports.summary.answer_data import StateLine


def takeover_lines(data: ClusterData, without_replica: Collection[str]) -> dict[str, StateLine]:
    """Return a line, by resource, on whether each HANA database could fail over.

    A database gets none if it has no primary, or if the state of its other site is unknown.

    The resources in `without_replica` are known to have no instance that could take over, so they are never called in
    sync.
    """
    lines = {}
    for database in hana_databases(data):
        primary, resource = active_primary(data, database), str(database.resource)
        others = [site for site in sites_at(data, database) if site != primary]
        if primary is None or len(others) != 1:
            continue
        site, sid = others[0], database.sid.upper()
        if obstacle := _obstacle(data, resource, site):
            lines[resource] = StateLine("doubtful", Phrase("HANA {sid} cannot fail over", sid=sid), obstacle)
        elif resource not in without_replica and _runs_in_sync(data, resource, site):
            text = Phrase("running on {node}, in sync (SOK)", node=site.node)
            lines[resource] = StateLine("good", Phrase("Secondary of HANA {sid}", sid=sid), text)
    return lines


def _runs_in_sync(data: ClusterData, resource: str, site: HanaSite) -> bool:
    return bool(site.runs) and copy_at(data, resource, site.node).state is CopyState.IN_SYNC


def _obstacle(data: ClusterData, resource: str, site: HanaSite) -> str | None:
    """Return the first reason why the secondary `site` could not take over `resource`; None if none is known."""
    if site.is_unregistered:
        return Phrase("{node} is not registered as a secondary", node=site.node)
    if site.runs is False or site.node not in present_state(data).location(resource).running:
        return Phrase("no secondary is running on {node}", node=site.node)
    if copy_at(data, resource, site.node).state is CopyState.STALE:
        return Phrase("{node} is out of sync (SFAIL)", node=site.node)
    preference = (parameters_of(data, resource) or {}).get("PREFER_SITE_TAKEOVER", "")
    if preference.lower() == "never":
        return Phrase("PREFER_SITE_TAKEOVER={value} forbids a takeover", value=preference)
    if any(row.managed is False for row in states_of(data, resource)):
        return Phrase("the cluster is not managing it")
    return None
