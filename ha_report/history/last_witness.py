"""Finds when the files stop showing the cluster, because all nodes that have a log have left it."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import ACTIVE_NODE_STATES
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import Membership
from ha_report.history.nodes.absences import Onset, absences_of
from ha_report.history.periods import history_of
from ha_report.history.statuses import statuses
from ha_report.history.time_bounds import last_of


@per_cluster
def last_witness_left_us(data: ClusterData) -> int | None:
    """Return when the last node with a log left for good, if others went on and no later status shows them."""
    history = history_of(data)
    logged_nodes = [node for node in history.nodes if coverage_of(data).has_log(node)]
    last_absences = [absence for node in logged_nodes for absence in absences_of(data, node)[-1:]]
    final_absences = [
        absence for absence in last_absences if absence.end is None and absence.onset is not Onset.CUT_OFF
    ]
    if len(final_absences) < len(logged_nodes) or not any(
        periods[-1].state == Membership.ONLINE for periods in history.nodes.values()
    ):
        return None
    left_us = last_of(*(absence.begin.earliest_us for absence in final_absences))
    noticed_us = last_of(*(absence.noticed_us for absence in final_absences))
    later_statuses = (status for status in statuses(data) if noticed_us is None or status.order_us > noticed_us)
    if any(state.startswith(ACTIVE_NODE_STATES) for status in later_statuses for state in status.node_states.values()):
        return None
    return left_us
