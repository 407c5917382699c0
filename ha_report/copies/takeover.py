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


def lacks_majority(data: ClusterData, resource: str, running: int, total: int) -> bool:
    """Say whether too few of its replicas run for SQL Server's agent to promote one.

    It needs the sequence numbers of most synchronous and configuration-only replicas: promote() of ag-helper.  This
    counts asynchronous ones, too, as no file tells them from configuration-only ones.
    """
    return replicated_resources(data).get(resource) is MSSQL and running <= total // 2
