"""How many nodes the cluster has at the end of the files, and which of them are surely down."""

import pytest

from ha_report.history.final_status import members_of
from ha_report.history.last_state import is_node_up
from tests.incidents.pacemaker_lines import idle, result, said
from tests.support.timed_logs import line, logs

NOON = 12 * 3600
STATUS = [
    "Cluster Summary:",
    "  * Current DC: blue (version 2.1.5) - partition with quorum",
    "  * Last updated: Mon Nov 23 12:00:00 2026",
    "Node List:",
    "  * Online: [ blue ]",
    "  * OFFLINE: [ red ]",
]
THREE_MEMBERS = line(NOON + 10, "corosync[5]:  [QUORUM] Members[3]: 1 2 3", "blue")
WAITING = line(
    NOON + 10, "corosync[5]:  [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 3", "blue"
)
QUORUM_DEVICE = line(
    NOON + 11,
    "corosync-qdevice[6]: Can't connect to qnetd host. (-5986): Network address not available (in use?)",
    "blue",
)


def shutdown(node):
    return line(NOON + 60, "pacemakerd[5]:  notice: Shutdown complete", node)


def lost(second):
    return said(second, "Node red state is now lost")


@pytest.mark.parametrize(("fencing", "is_confirmed"), [("true", True), ("false", False)])
def test_without_fencing_an_offline_node_may_still_run(tmp_path, fencing, is_confirmed):
    configuration = ["node 1: blue", "node 2: red", f"property stonith-enabled={fencing}"]
    with logs(tmp_path, {"crm_mon.txt": STATUS, "crm_configure.txt": configuration}) as data:
        assert [(node.name, node.is_confirmed_down) for node in members_of(data).down] == [("red", is_confirmed)]


@pytest.mark.parametrize(
    ("last", "is_up"), [(idle(NOON + 60), True), (shutdown("red"), False), (lost(NOON + 60), None)]
)
def test_a_lost_node_is_not_known_to_be_down_as_one_that_was_shut_down_is(tmp_path, last, is_up):
    with logs(tmp_path, {"messages": [said(NOON, "Node red state is now member"), last]}) as data:
        assert is_node_up(data, "red") is is_up
        assert is_node_up(data, "green") is None


@pytest.mark.parametrize(
    ("lines", "online"),
    [
        pytest.param([THREE_MEMBERS], 3, id="the last word"),
        pytest.param([lost(NOON + 5), said(NOON + 9, "Node red state is now member"), THREE_MEMBERS], 3, id="after a loss"),
        pytest.param([THREE_MEMBERS, said(NOON + 20, "Node red state is now member")], 3, id="before a join"),
        pytest.param([THREE_MEMBERS, lost(NOON + 20)], 1, id="before a loss"),
        pytest.param([THREE_MEMBERS, shutdown("blue")], 0, id="of a node that has left"),
    ],
)  # fmt: skip
def test_a_logged_membership_counts_only_until_a_node_leaves(tmp_path, lines, online):
    with logs(tmp_path, {"messages": [result(NOON, "start"), *lines]}) as data:
        assert members_of(data).online == online


@pytest.mark.parametrize(
    ("lines", "total", "is_known"), [([], 1, False), ([WAITING], 3, True), ([WAITING, QUORUM_DEVICE], 1, False)]
)
def test_expected_votes_count_the_nodes_unless_a_quorum_device_has_one(tmp_path, lines, total, is_known):
    with logs(tmp_path, {"messages": [result(NOON, "start"), *lines]}) as data:
        assert (members_of(data).total, members_of(data).is_total_known) == (total, is_known)


def test_without_a_status_each_node_is_listed_once_and_by_name(tmp_path):
    joins = [said(NOON + number, f"Node {name} state is now member") for number, name in enumerate(["red", "amber"])]
    with logs(tmp_path, {"messages": [*joins, result(NOON + 9, "start"), shutdown("red")]}) as data:
        assert [(node.name, node.is_offline) for node in data.nodes] == [
            ("amber", False),
            ("blue", False),
            ("red", True),
        ]
