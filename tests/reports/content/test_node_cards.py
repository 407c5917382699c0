from ha_report.cluster.model.core import FailCount, NodeState, ResourceState, Snapshot, Source
from ha_report.views.build_report import build_report
from ha_report.views.build_summary import group_failures
from ha_report.views.node_cards import node_cards
from tests.reports.sample_data import FAILED_START, VERSION, cluster_data, log


def names(made):
    return [card.node.name for card in node_cards(made, ())]


def test_a_folder_without_a_log_is_no_node_where_a_snapshot_shows_them_all():
    known = [NodeState("node01", "online")]
    files = [log("extra.tar.bz2/sysinfo.txt", "extra.tar.bz2"), log("node02/ha-log", "node02", events=3)]
    assert names(cluster_data(nodes=known, inputs=files)) == ["node01", "node02"]
    assert names(cluster_data(inputs=files)) == ["extra.tar.bz2", "node02"]


def test_a_clone_runs_where_it_is_not_stopped():
    """Crm_mon names the nodes where an instance is stopped, and its XML the instances that are to spare."""
    states = [
        ResourceState("p_state", role="Started", node="node01"),
        ResourceState("p_state", role="Stopped", node="node02"),
        ResourceState("p_state", role="Stopped"),
        ResourceState("p_web", role="Started"),  # crm_resource tells no node
        ResourceState("p_off:0", role="Stopped", node="node01"),
        ResourceState("p_off:1", role="Stopped", node="node02"),
    ]
    made = build_report(cluster_data(resources=states), (), version=VERSION)
    assert [[resource.id for resource in card.resources] for card in made.cards] == [["p_state"], []]
    assert [resource.id for resource in made.stopped_resources] == ["p_off"]


def test_a_threshold_counts_where_failures_can_reach_it():
    """Pacemaker Explained: 0 turns migration-threshold off, INFINITY is its default."""
    counts = [FailCount("r_ip", "node02", "3", threshold) for threshold in (None, "0", "1000000", "INFINITY", "5")]
    assert [count.ban_threshold for count in counts] == [None, None, None, None, "5"]


def test_nodes_are_sorted_numerically():
    assert names(cluster_data(nodes=[NodeState(name, "online") for name in ("node10", "node2")])) == ["node2", "node10"]


def test_a_failure_that_the_last_crm_mon_does_not_list_is_an_earlier_one():
    """A bundle has the outputs of all nodes, some seconds apart, and older ones too."""
    nodes = [NodeState("node02", "online")]
    times = {"old.txt": 0, "node01/crm_mon.txt": 600_000_000, "node02/crm_mon.txt": 602_000_000}
    snapshots = [Snapshot(file, "crm_mon-text", time_us, nodes=nodes) for file, time_us in times.items()]
    failed = [
        FAILED_START._replace(resource=file, sources=(Source("log", 1), Source(file, 9))) for file in (*times, "log")
    ]
    [card] = node_cards(cluster_data(nodes=nodes, snapshots=snapshots), group_failures(failed))
    assert [group.first.resource for group in card.listed_failures] == ["node01/crm_mon.txt", "node02/crm_mon.txt"]
    [card] = node_cards(cluster_data(nodes=nodes), group_failures(failed))
    assert card.no_longer_listed == ()
