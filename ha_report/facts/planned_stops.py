"""Finds the planned stop from which a resource did not come back when it was told to start."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import Fact, FactKind


def planned_stop_before(data: ClusterData, outage: Fact) -> Fact | None:
    """Return the intended downtime that an outage continues, with no run in between."""
    if outage.kind is not FactKind.DOWN or outage.node is not None:
        return None
    return _stops_by_end(data).get((outage.resource, outage.begin))


@per_cluster
def _stops_by_end(data: ClusterData) -> dict[tuple[str | None, Bounds], Fact]:
    outages = facts_of(data, FactKind.DOWN)
    return {(fact.resource, fact.end): fact for fact in outages if fact.is_intended and fact.node and fact.end}
