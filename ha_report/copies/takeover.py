"""Where a promotion score does not tell whether an agent lets a replica take over."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.copies.agent_tables import MSSQL, PGSQL
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at


def competes_after_loss(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a standby has a negative score only until its primary is gone.

    Of several asynchronous standbys, pgsql lets the newest raise its own score then: have_master_right().
    """
    if replicated_resources(data).get(resource) is not PGSQL:
        return False
    readings, parameters = copy_at(data, resource, node).readings, parameters_of(data, resource)
    if not readings or readings[0].text != "STREAMING|ASYNC":
        return False
    if parameters is not None:
        return parameters.get("rep_mode") == "async"
    # With rep_mode=sync, the agent makes such a standby synchronous at once.
    return True


def needs_majority(data: ClusterData, resource: str) -> bool:
    """Say whether an agent promotes a replica only if most replicas report their state.

    SQL Server's needs the sequence numbers of most synchronous and configuration-only replicas of the availability
    group, whether they run or not: promote() of ag-helper.
    """
    return replicated_resources(data).get(resource) is MSSQL
