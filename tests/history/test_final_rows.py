"""The last status, brought up to date by the logs: what counts as running, failed, down or away at the end."""

import pytest

from ha_report.history.final_resources import final_resources
from ha_report.history.final_status import last_status, members_of
from ha_report.history.last_state import (
    has_node_list,
    has_stopped_cluster,
    is_disabled_or_unmanaged,
    is_only_usable_node,
    is_stopped_on_all_nodes,
    state_before,
)
from ha_report.history.model import Membership
from tests.incidents.pacemaker_lines import idle, result, said
from tests.support.timed_logs import at, line, logs

NOON = 12 * 3600
LATER = NOON + 600
NODES = ["node 1: blue", "node 2: red"]
CONFIGURATION = """<cib epoch="1"><configuration><nodes><node id="1" uname="blue"/><node id="2" uname="red"/></nodes>
<resources><primitive id="shop" class="ocf" provider="heartbeat" type="Stateful"/></resources></configuration></cib>"""
RED_OFFLINE = ("Online: [ blue ]", "OFFLINE: [ red ]")
RED_IN_STANDBY = ("Node red: standby", "Online: [ blue ]")


def status(*shop, nodes=("Online: [ blue red ]",), time="12:00:00", dc="blue", quorum="with"):
    return [
        "Cluster Summary:",
        f"  * Current DC: {dc} (version 2.1.5) - partition {quorum} quorum",
        f"  * Last updated: Mon Nov 23 {time} 2026",
        "Node List:",
        *(f"  * {row}" for row in nodes),
        "Full List of Resources:",
        *(["  * Clone Set: shop-clone [shop] (promotable):"] if len(shop) > 1 else []),
        *(f"{'  ' * len(shop)}* shop\t(ocf:heartbeat:Stateful):\t {state}" for state in shop),
    ]


def cluster(folder, shown, *lines, **files):
    return logs(folder, {"crm_mon.txt": shown, "messages": [idle(NOON - 900), *lines, idle(LATER + 60)], **files})


def membership(second, state, node="red"):
    return said(second, f"Node {node} state is now {state}")


def shutdown(node):
    return line(LATER, "pacemakerd[5]:  notice: Shutdown complete", node)


@pytest.mark.parametrize(
    ("shown", "lines", "rows"),
    [
        pytest.param("Stopped", [result(LATER, "start")], [("blue", "Started", False)], id="started since"),
        pytest.param("Stopped", [result(NOON - 600, "start")], [(None, "Stopped", False)], id="started before"),
        pytest.param("Started blue", [result(LATER, "stop")], [(None, "Stopped", False)], id="stopped since"),
        pytest.param("Started blue", [result(LATER, "stop"), result(LATER + 1, "start", node="red")], [("red", "Started", False)], id="moved since"),
        pytest.param("Stopped", [result(LATER, "start"), result(LATER + 9, "monitor", "error")], [("blue", "Started", True)], id="started and failed since"),
    ],
)  # fmt: skip
def test_only_a_later_result_changes_the_row_of_a_status(tmp_path, shown, lines, rows):
    with cluster(tmp_path, status(shown), *lines) as data:
        assert [(row.node, row.role, bool(row.failed)) for row in data.resources] == rows


@pytest.mark.parametrize(
    ("instances", "has_failed", "is_unpromoted"),
    [
        (("Promoted blue", "Unpromoted red"), False, False),
        (("FAILED Promoted blue", "Unpromoted red"), True, False),
        (("FAILED Promoted blue", "Promoted red"), False, False),
        (("Promoted blue", "FAILED red"), False, False),
        (("Unpromoted blue", "Unpromoted red"), False, True),
    ],
)
def test_a_replica_does_not_stand_in_for_the_promoted_instance(tmp_path, instances, has_failed, is_unpromoted):
    with cluster(tmp_path, status(*instances)) as data:
        final = final_resources(data)
        assert final.down == set()
        assert (final.promoted_but_failed, final.unpromoted) == (["shop"] * has_failed, ["shop"] * is_unpromoted)
        assert ("shop" in final.impaired) is (has_failed or is_unpromoted)


@pytest.mark.parametrize(
    ("shown", "has_outage"),
    [
        (status("Started blue"), False),
        (status("Stopped"), True),
        (status("Promoted blue", "FAILED red"), True),
        (status("Unpromoted blue", "Unpromoted red"), True),
        (status("Started blue", nodes=RED_OFFLINE), True),
        (status("Started blue", nodes=RED_IN_STANDBY), False),
    ],
)
def test_each_kind_of_trouble_alone_is_an_outage(tmp_path, shown, has_outage):
    with cluster(tmp_path, shown) as data:
        assert final_resources(data).has_outage is has_outage


@pytest.mark.parametrize(
    ("operations", "node"),
    [
        ([("start", "blue")], None),
        ([("promote", "blue"), ("demote", "blue"), ("start", "red")], "blue"),
        ([("promote", "blue"), ("demote", "blue"), ("promote", "red"), ("demote", "red"), ("stop", "blue")], "red"),
        ([("promote", "blue"), ("promote", "red"), ("demote", "red")], "blue"),
    ],
)
def test_the_last_primary_is_the_present_one_or_else_the_latest(tmp_path, operations, node):
    lines = [result(NOON + 60 * number, name, node=own) for number, (name, own) in enumerate(operations)]
    with logs(tmp_path, {"messages": lines}) as data:
        assert final_resources(data).last_promoted_node("shop") == node


@pytest.mark.parametrize(
    ("agent", "state", "is_down"),
    [
        ("stonith:fence_apc", "Stopped", True),
        ("stonith:fence_apc", "Started blue", False),
        ("stonith:fence_apc", "Stopped (disabled)", False),
        ("ocf:pacemaker:remote", "Stopped", False),
        ("ocf:heartbeat:apache", "Stopped", False),
    ],
)
def test_only_a_fence_device_that_should_run_is_a_fence_device_that_is_down(tmp_path, agent, state, is_down):
    with cluster(tmp_path, [*status(), f"  * thing\t({agent}):\t {state}"]) as data:
        assert final_resources(data).is_fence_device_down("thing") is is_down


@pytest.mark.parametrize(
    ("state", "configured", "is_left_alone"),
    [
        ("Started blue", "", False),
        ("Started blue (unmanaged)", "", True),
        ("Stopped (disabled)", "", True),
        ("Started blue", "meta is-managed=false", True),
        ("Started blue", "meta is-managed=true", False),
    ],
)
def test_the_status_or_the_configuration_shows_that_a_resource_is_left_alone(
    tmp_path, state, configured, is_left_alone
):
    files = {"crm_configure.txt": [*NODES, f"primitive shop ocf:heartbeat:Stateful {configured}"]}
    with cluster(tmp_path, status(state), **files) as data:
        assert is_disabled_or_unmanaged(data, "shop") is is_left_alone


@pytest.mark.parametrize(
    ("nodes", "lines", "is_offline"),
    [
        (("Online: [ blue red ]",), [shutdown("red")], True),
        (("Online: [ blue red ]",), [membership(NOON - 600, "lost")], False),
        (RED_OFFLINE, [membership(LATER, "member")], False),
        (RED_OFFLINE, [membership(NOON - 600, "member")], True),
    ],
)
def test_only_a_later_change_of_membership_overrules_the_status(tmp_path, nodes, lines, is_offline):
    with cluster(tmp_path, status("Started blue", nodes=nodes), *lines) as data:
        assert {node.name: node.is_offline for node in data.nodes} == {"blue": False, "red": is_offline}
        assert [node.name for node in members_of(data).down] == ["red"] * is_offline


@pytest.mark.parametrize(
    ("nodes", "is_alone"),
    [
        (("Online: [ blue red ]",), False),
        (RED_OFFLINE, True),
        (RED_IN_STANDBY, True),
        (("Node red: standby", "Online: [ blue green ]"), False),
    ],
)
def test_a_node_is_the_only_usable_one_if_each_other_is_away_or_in_standby(tmp_path, nodes, is_alone):
    with cluster(tmp_path, status("Started blue", nodes=nodes)) as data:
        assert is_only_usable_node(data, "blue") is is_alone


def test_logs_alone_do_not_show_that_no_other_node_is_usable(tmp_path):
    with logs(tmp_path, {"messages": [result(NOON, "start"), membership(LATER, "lost")]}) as data:
        assert not is_only_usable_node(data, "blue")


@pytest.mark.parametrize(
    ("files", "is_listed"),
    [
        ({}, False),
        ({"crm_mon.txt": status("Started blue", nodes=["Online: [ blue ]"])}, True),
        ({"crm_configure.txt": ["node 1: blue", "primitive shop ocf:heartbeat:Stateful"]}, True),
        ({"corosync.conf": ["totem {", "version: 2", "}", "nodelist {", "node {", "name: blue", "nodeid: 1", "ring0_addr: blue", "}", "}"]}, True),
        ({"corosync.conf": ["totem {", "version: 2", "}"]}, False),
    ],
)  # fmt: skip
def test_the_log_of_one_node_does_not_show_that_it_is_the_only_one(tmp_path, files, is_listed):
    with logs(tmp_path, {"messages": [result(NOON, "stop")], **files}) as data:
        assert has_node_list(data) is is_listed


@pytest.mark.parametrize(
    ("lines", "is_stopped"),
    [
        ([membership(NOON, "member"), shutdown("red"), shutdown("blue")], True),
        ([membership(NOON, "member"), shutdown("red")], False),
        ([membership(NOON, "member"), membership(NOON + 60, "lost"), shutdown("blue")], False),
        ([shutdown("blue")], False),
    ],
)
def test_the_whole_cluster_is_stopped_only_if_each_of_several_nodes_was_shut_down(tmp_path, lines, is_stopped):
    with logs(tmp_path, {"messages": [result(NOON - 60, "start"), *lines]}) as data:
        assert is_stopped_on_all_nodes(data) is is_stopped
        assert not has_stopped_cluster(data, "blue")


def test_the_state_of_a_node_before_a_time_leaves_out_what_came_later(tmp_path):
    with logs(tmp_path, {"messages": [membership(NOON, "member"), shutdown("red")]}) as data:
        states = [state_before(data, "red", at(second)) for second in (NOON - 1, NOON + 1, LATER + 1)]
        assert states == [None, Membership.ONLINE, Membership.SHUT_DOWN]
        assert state_before(data, "green", at(LATER)) is None


@pytest.mark.parametrize(
    ("earlier", "dc"),
    [
        pytest.param({}, "blue", id="the other side"),
        pytest.param({"time": "11:00:00"}, "red", id="long before"),
        pytest.param({"quorum": "WITHOUT"}, "red", id="no quorum either"),
        pytest.param({"nodes": ["Online: [ blue green red ]"]}, "red", id="before the split"),
    ],
)
def test_a_status_with_quorum_is_preferred_only_if_it_shows_the_other_side_of_a_split(tmp_path, earlier, dc):
    majority = {"nodes": ["Online: [ blue green ]", "OFFLINE: [ red ]"], "time": "11:59:58"} | earlier
    minority = status("Stopped", nodes=["Online: [ red ]", "OFFLINE: [ blue green ]"], dc="red", quorum="WITHOUT")
    with logs(tmp_path, {"blue/crm_mon.txt": status("Started blue", **majority), "red/crm_mon.txt": minority}) as data:
        assert last_status(data).snapshot.cluster.dc == dc


@pytest.mark.parametrize(
    ("lines", "down"),
    [
        pytest.param([result(NOON, "probe", "not running")], set(), id="not found by a probe"),
        pytest.param([result(NOON, "start")], set(), id="started"),
        pytest.param([result(NOON, "start"), result(LATER, "stop")], {"shop"}, id="stopped"),
        pytest.param([result(NOON, "monitor", "not running")], {"shop"}, id="failed"),
    ],
)
def test_without_a_status_only_what_once_ran_or_failed_counts_as_down(tmp_path, lines, down):
    files = {"messages": lines, "crm_configure.txt": [*NODES, "primitive shop ocf:heartbeat:Stateful"]}
    with logs(tmp_path, files) as data:
        assert final_resources(data).is_down("shop") is not True
        assert final_resources(data).down == down


def test_a_resource_of_which_nothing_is_known_is_not_down_and_was_never_promoted(tmp_path):
    files = {"messages": [result(NOON, "start", name="other")], "cib.xml": [CONFIGURATION]}
    with logs(tmp_path, files) as data:
        final = final_resources(data)
        assert (final.is_down("shop"), final.down, final.last_promoted_node("shop")) == (None, set(), None)


def test_resources_that_started_after_the_status_are_added_by_name_and_node(tmp_path):
    starts = [(name, node) for name in "dcba" for node in ("red", "blue")]
    lines = [result(LATER + number, "start", name=name, node=node) for number, (name, node) in enumerate(starts)]
    with cluster(tmp_path, status("Started blue"), *lines) as data:
        assert [(row.id, row.node) for row in data.resources] == [("shop", "blue"), *starts[::-1]]
