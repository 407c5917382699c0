"""Failures from before the logs."""

from datetime import UTC, datetime, timedelta

from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot
from ha_report.incidents.story.outdated import is_older_than_logs, is_outdated
from tests.reports.sample_data import BEGIN_US, NO_ROUTE, cluster_data, log

MINUTE = 60_000_000


def error(minute, title, **changes):
    """Return an error that began so many minutes after the first failure."""
    return NO_ROUTE._replace(**({"time": NO_ROUTE.time + timedelta(minutes=minute)} | changes)).reworded(title=title)


def test_only_what_is_before_all_logs_is_older_than_them():
    made = cluster_data(inputs=[log("a", "node01")])
    assert is_older_than_logs(made, BEGIN_US)
    assert not is_older_than_logs(made, BEGIN_US + MINUTE)
    assert not is_older_than_logs(cluster_data(), BEGIN_US)


def test_a_failure_from_before_the_logs_is_outdated_unless_it_keeps_something_down():
    old = error(0, "old", resource="r_ip", time=datetime.fromtimestamp(BEGIN_US / 1_000_000 - 3600, UTC))
    running = [ResourceState("r_ip", role="Started", node="node02")]
    stopped = [ResourceState("r_ip", role="Stopped")]
    for resources, outdated in ((running, True), (stopped, False)):
        status = Snapshot("crm_mon.txt", "crm_mon-text", nodes=[NodeState("node02", "online")], resources=resources)
        made = cluster_data(inputs=[log("a", "node02")], nodes=status.nodes, resources=resources, snapshots=[status])
        assert is_outdated(made, old) is outdated
