"""Where resources ran, how long nowhere, and how long twice: from results of operations, else from snapshots."""

import pytest

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot
from ha_report.facts.model import FactKind
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.partitions import partitions
from ha_report.history.run_intervals import all_run_intervals, concurrent_runs, moves, run_intervals_of
from ha_report.incidents.resource_downtime import downtime_rows, outage_periods
from ha_report.reading.build import build
from tests.support.all_cases import staged
from tests.support.cluster_data import DATA, copied, data_of

pytestmark = pytest.mark.bulk

SECOND = 1_000_000
HOUR = 3600 * SECOND


def answer_of(case, question):
    with copied(DATA / case) as folder, data_of(folder) as data:
        return question(data)


def places(stays):
    return [(stay.resource, stay.node, stay.role, stay.end_us is None) for stay in stays]


def test_a_resource_that_moved_was_on_one_node_and_then_on_the_other():
    stays = [
        stay for stay in answer_of("address-removed-outside/positive", all_run_intervals) if stay.resource == "r_ip"
    ]
    assert places(stays) == [("r_ip", "node01", "Started", False), ("r_ip", "node02", "Started", True)]


def test_it_was_down_from_the_failed_monitor_to_the_start_elsewhere():
    gaps = {gap.resource: gap for gap in answer_of("address-removed-outside/positive", downtime_rows)}
    assert (gaps["r_ip"].end_us - gaps["r_ip"].begin_us) / SECOND == pytest.approx(0.22, abs=0.01)


def test_what_ran_on_a_node_that_is_lost_and_not_fenced_is_not_known_to_run():
    periods = answer_of("fencing-failed/positive", outage_periods)
    last = {name: (own[-1].fact.kind, own[-1].end_us) for name, own in periods.items()}
    assert last == dict.fromkeys(["r_ip", "r_app"], (FactKind.UNSEEN, None))


def test_resources_run_by_both_partitions_are_reported_with_their_time():
    pairs = answer_of("split-brain/positive", concurrent_runs)
    assert {first.resource for first, _ in pairs} == {"r_ip", "r_app"}
    for first, second in pairs:
        both = (min(first.end_us, second.end_us) - max(first.begin_us, second.begin_us)) / SECOND
        assert 4 < both < 6


def test_a_stopped_fence_device_is_not_an_outage():
    assert "st_node01" not in {gap.resource for gap in answer_of("fencing-failed/positive-heartbeat", downtime_rows)}


def test_a_promotion_is_a_stay_in_another_role():
    roles = [stay.role for stay in answer_of("demote-failed/positive", all_run_intervals) if stay.node == "node01"]
    assert roles[:2] == ["Started", "Promoted"]


def snapshot(hour, *nodes):
    states = [ResourceState("p_ip", role="Started", node=node) for node in nodes]
    return Snapshot(
        f"{hour}/crm_mon.txt",
        "crm_mon-text",
        hour * HOUR,
        nodes=[NodeState(node, "online") for node in ("node01", "node02")],
        resources=states,
    )


def seen(*snapshots):
    data = build([], Readings(snapshots=list(snapshots)))
    return all_run_intervals(data), tuple(moves(data, "p_ip"))


def test_what_one_snapshot_shows_on_two_nodes_did_not_move():
    """Pacemaker 2.0's XML gives the instances of a clone one name."""
    stays, moved = seen(snapshot(1, "node01", "node02"), snapshot(2, "node01", "node02", "node02"))
    assert [(stay.node, stay.begin_us, stay.end_us) for stay in stays] == [
        ("node01", HOUR, None),
        ("node02", HOUR, None),
    ]
    assert moved == ()


def test_a_clone_that_a_snapshot_names_runs_where_logs_have_its_members():
    """Pacemaker 1.0 shows the clone alone."""
    names = {stay.resource for stay in answer_of("network-link-lost/positive-ping", all_run_intervals)}
    assert {"r_ping1", "r_ping2"} <= names
    assert not names & {"cl_r_ping1", "cl_r_ping2"}


def test_without_logs_snapshots_show_where_it_ran():
    stays, moved = seen(snapshot(1, "node01"), snapshot(2, "node01"), snapshot(3, "node02"))
    assert [(stay.node, stay.begin_us, stay.end_us) for stay in stays] == [
        ("node01", HOUR, 2 * HOUR),
        ("node02", 3 * HOUR, None),
    ]
    assert moved == (stays,)


KINDS = {
    "node-lost/positive": "lost",
    "node-lost/positive-heartbeat": "lost",
    "node-shutdown/positive": "shutdown",
    "node-lost/near-miss-heartbeat": "shutdown",
    "split-brain/positive": "cut off",
    "network-link-lost/positive": "cut off",
}


@pytest.mark.parametrize(("case", "kind"), KINDS.items())
def test_the_ways_a_node_can_leave_are_distinguished(case, kind):
    assert {gone.kind for gone in answer_of(case, departures)} == {kind}


def test_the_smaller_part_without_quorum_is_the_one_that_was_cut_off():
    [partition] = answer_of("network-link-lost/positive", partitions)
    assert partition.sides == (("node01", "node02"), ("node03",))
    assert partition.cut_off == ("node03",)


def test_neither_of_two_equal_partitions_is_called_cut_off():
    [partition] = answer_of("split-brain/positive", partitions)
    assert partition.cut_off == ()


@staged("corosync-aborts-node-stays-out")
def test_a_run_on_a_node_whose_corosync_died_lasts_until_the_node_is_fenced(case):
    [run] = [run for run in run_intervals_of(case.data, "playout") if run.node == "node01"]
    [absence] = absences_of(case.data, "node01")
    assert run.end_us == absence.halt.earliest_us
    assert (run.end_us - run.after.begin_us) / SECOND == pytest.approx(23.2, abs=0.1)
