"""Finds what a lost node may still be running."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state


@per_cluster
def left_running_on(data: ClusterData, node: str) -> frozenset[str]:
    """Return the primitives that `node` may still be running, and that have not run anywhere else since."""
    present = present_state(data)
    outages = present.facts_of_nodes([node], FactKind.DOWN, FactKind.UNSEEN)
    names = {fact.resource for fact in outages if fact.resource and fact.stop_cause is StopCause.LOST_NODE}
    names.update(name for name in history_of(data).periods if node in present.location(name).possibly)
    return frozenset(name for name in names if _has_run_nowhere_else(data, name, node))


def _has_run_nowhere_else(data: ClusterData, resource: str, node: str) -> bool:
    runs = run_intervals_of(data, resource)
    return not runs or max(runs, key=lambda run: run.begin_us).node == node
