"""Nodes that left the cluster, the partitions that they made, and the deaths of daemons behind that."""

import pytest

from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.membership_changes import node_names, other_names
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.daemon_deaths import causing_death, daemon_deaths, departures_caused_by
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.partitions import is_reported_only_by_cut_off_nodes, partitions
from ha_report.history.run_intervals import concurrent_runs_during
from tests.support.excerpts import (
    back,
    controller,
    corosync,
    line,
    lost,
    rejoined,
    scheduler,
    seconds,
    split,
    stack_started,
    stack_stopped,
    start,
    stop,
)


def to_fence(second, node="blue"):
    return scheduler(second, f"Scheduling node {node} for fencing")


def remote_lost(second, node):
    return controller(second, "red", f"Lost connection to Pacemaker Remote node {node}")


def died(second, node="blue", signal=11):
    return line(second, node, "pacemakerd", f"error: pacemaker-execd[94] terminated with signal {signal} (core=0)")


def exited(second, status):
    return corosync(second, "blue", f"[MAIN  ] Corosync Cluster Engine exiting with status {status} at main.c:170.")


def quorum(second, node, state):
    return controller(second, node, f"Quorum {state} | membership=20 members=1")


def member(second, node, number):
    return controller(second, "red", f"Node {node} state is now member | nodeid={number} previous=lost")


def test_departures_of_all_nodes_are_in_order_of_time(read):
    log = read(lost(0, "blue"), back(100, "blue"), lost(200, "green"), lost(300, "blue"))
    found = [(left.node, seconds(left.time_us), seconds(left.back_us)) for left in departures(log)]
    assert found == [("blue", 0, 100), ("green", 200, None), ("blue", 300, None)]


def test_a_node_that_left_by_corosync_alone_is_back_when_pacemaker_says_so(read):
    log = read(
        corosync(0, "red", "[TOTEM ] A new membership (1.24) was formed. Members left: 2"), member(500, "blue", 2)
    )
    assert [(left.node, seconds(left.back_us)) for left in departures(log)] == [("blue", 500)]


@pytest.mark.parametrize(
    ("before", "kind"),
    [
        pytest.param([to_fence(90)], "fenced", id="fencing was decided before"),
        pytest.param([to_fence(100)], "lost", id="fencing was decided at the same time"),
        pytest.param([to_fence(90, "green")], "lost", id="another node was to be fenced"),
        pytest.param([remote_lost(80, "blue"), to_fence(90)], "lost", id="its connection was lost first"),
        pytest.param([remote_lost(80, "green"), to_fence(90)], "fenced", id="another connection was lost"),
        pytest.param([stack_stopped(80, "blue")], "shutdown", id="it stopped"),
        pytest.param([exited(80, 0)], "shutdown", id="corosync 1 stopped"),
        pytest.param([exited(80, 8)], "lost", id="corosync gave up"),
        pytest.param([stack_stopped(80, "blue"), stack_started(90, "green")], "shutdown", id="another node started"),
        pytest.param([stack_stopped(80, "blue"), stack_started(90, "blue")], "lost", id="it started again"),
    ],
)
def test_earlier_events_show_how_a_node_left(read, before, kind):
    assert [left.kind for left in departures(read(*before, lost(100, "blue")))] == [kind]


@pytest.mark.parametrize(("status", "onset"), [(0, Onset.REQUEST), (8, Onset.UNKNOWN)])
def test_an_exit_of_corosync_with_an_error_was_not_requested(read, status, onset):
    assert [absence.onset for absence in absences_of(read(exited(80, status)), "blue")] == [onset]


def test_the_exit_of_a_second_corosync_leaves_its_node_up(read):
    assert absences_of(read(start(0, node="blue"), exited(80, 18)), "blue") == []


@pytest.mark.parametrize(("members", "names"), [("Members[1]: 1", {"1": "red"}), ("Members[2]: 1 2", {})])
def test_only_a_node_that_is_alone_shows_its_id(read, members, names):
    assert node_names(read(corosync(0, "red", f"[QUORUM] {members}"))) == names


def test_corosync_conf_names_the_ids_of_nodes_that_have_both(read):
    nodes = "  node {\n    name: red\n    nodeid: 1\n  }\n  node {\n    name: blue\n    ring0_addr: 192.0.2.2\n  }\n"
    configuration = f"totem {{\n  version: 2\n}}\nnodelist {{\n{nodes}}}\n"
    assert node_names(read(files={"corosync.conf": configuration})) == {"1": "red"}


def test_a_renamed_node_has_the_other_names_of_its_id(read):
    log = read(member(0, "blue", 2), member(10, "navy", 2), member(20, "green", 3))
    assert [other_names(log, node) for node in ("blue", "green")] == [{"navy"}, set()]


def blue_cut_off(second):
    """Return the lines in which blue loses the two other nodes, and they lose it."""
    return split(second) + lost(second, "blue", "green") + lost(second, "green", "blue")


def test_the_smaller_side_is_cut_off_and_its_losses_are_only_its_view(read):
    log = read(blue_cut_off(0), lost(900, "white", "blue"))
    [partition] = partitions(log)
    assert (partition.sides, partition.cut_off) == ((("green", "red"), ("blue",)), ("blue",))
    assert {left.node for left in departures(log) if is_reported_only_by_cut_off_nodes(log, left)} == {"green", "red"}


@pytest.mark.parametrize(
    ("lines", "nodes"),
    [
        pytest.param([quorum(1, "blue", "lost")], ("blue",), id="lost"),
        pytest.param([quorum(1, "blue", "lost"), quorum(30, "red", "acquired")], ("blue",), id="kept by the other"),
        pytest.param(
            [quorum(1, "blue", "lost"), quorum(1, "red", "lost"), quorum(3, "red", "acquired")],
            ("blue",),
            id="regained at once",
        ),
        pytest.param([rejoined(100), quorum(120, "blue", "lost")], (), id="lost after the end"),
    ],
)
def test_a_partition_names_the_nodes_that_stayed_without_quorum_in_it(read, lines, nodes):
    assert [partition.without_quorum for partition in partitions(read(split(0), *lines))] == [nodes]


def test_a_resource_that_is_found_twice_when_the_sides_meet_belongs_to_the_partition(read):
    twice = scheduler(310, "ocf resource web might be active on 2 nodes (attempting recovery)")
    [partition] = partitions(read(split(0), rejoined(300), twice))
    assert [event.resource for event in partition.active_twice_events] == ["web"]


def test_each_partition_has_the_resources_that_began_to_run_twice_in_it(read):
    log = read(
        *(start(second, name) for second, name in enumerate(["web", "db", "ip"])),
        split(100) + start(110, "ip", "blue") + rejoined(200) + stop(210, "ip", "blue"),
        split(1000) + start(1010, "db", "blue") + start(1020, "web", "blue") + rejoined(1100),
    )
    found = [[first.resource for first, _ in concurrent_runs_during(log, partition)] for partition in partitions(log)]
    assert found == [["ip"], ["db", "web"]]


def test_deaths_and_restarts_of_daemons_are_in_order_of_time_without_requested_ends(read):
    restart = line(0, "blue", "pacemakerd", "notice: Respawning pacemaker-execd subdaemon after unexpected exit")
    assert [seconds(death.time_us) for death in daemon_deaths(read(restart, died(100), died(200, signal=15)))] == [
        0,
        100,
    ]


@pytest.mark.parametrize(("second", "found"), [(610, []), (800, [800])])
def test_a_daemon_that_ends_when_a_partition_heals_is_no_death(read, second, found):
    assert [seconds(death.time_us) for death in daemon_deaths(read(split(0), rejoined(600), died(second)))] == found


def test_a_death_just_before_the_decision_to_fence_is_the_cause_though_fencing_takes_long(read):
    log = read(died(50), to_fence(55), lost(100, "blue"))
    assert seconds(causing_death(log, departures(log)[0]).time_us) == 50


@pytest.mark.parametrize(("second", "node", "caused"), [(95, "blue", True), (50, "blue", False), (95, "green", False)])
def test_a_death_causes_the_loss_of_its_own_node_only_and_only_at_once(read, second, node, caused):
    log = read(died(second, node), lost(100, "blue"))
    assert (departures(log)[0] in departures_caused_by(log, daemon_deaths(log)[:1])) is caused


def test_a_node_is_back_by_corosync_where_pacemaker_names_only_its_own_node(read):
    joined = corosync(200, "red", "[TOTEM ] A new membership (10.0.0.1:24) was formed. Members joined: 2")
    log = read(member(0, "blue", 2), lost(100, "blue"), joined, back(200.5, "red"), lost(300, "blue"))
    assert [(seconds(left.time_us), seconds(left.back_us)) for left in departures(log)] == [(100, 200), (300, None)]


@pytest.mark.parametrize(("is_running", "onset"), [(True, Onset.LEFT), (False, Onset.REQUEST)])
def test_a_stop_of_corosync_is_no_clean_shutdown_while_pacemaker_runs(read, is_running, onset):
    signal = corosync(100, "blue", "[MAIN  ] Node was shut down by a signal")
    loss = line(100.1, "blue", "pacemakerd", "error: Connection to the CPG API failed: Library error (2)")
    log = read(back(0, "blue"), signal, loss * is_running, stack_stopped(100.2, "blue"), lost(100.3, "blue"))
    assert [absence.onset for absence in absences_of(log, "blue")] == [onset]
