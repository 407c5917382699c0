import pytest

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource
from ha_report.cluster.model.core import InputFile, NodeState, ResourceState, Snapshot, Source
from tests.reports.sample_data import (
    BEGIN,
    BEGIN_US,
    NO_ROUTE,
    cluster_data,
    event,
    nic_none,
    result,
)
from tests.reports.timeline.timelines import kinds, node, second, start, states, stop, timeline_of


def test_a_failed_start_is_a_mark_with_its_line_in_the_lane_of_its_resource():
    [lane] = timeline_of(nic_none(), NO_ROUTE).resources
    [mark] = lane.marks
    words = dict(mark.words)
    assert (lane.name, mark.kind, words["operation"], words["node"]) == ("r_ip", "failed", "start", "node02")
    assert (mark.evidence[0].file, mark.evidence[0].line) == ("node02/pacemaker.log", 365)
    assert mark.evidence[0].text.startswith("Result of start operation for r_ip on node02: error")


def test_the_bar_of_a_resource_begins_with_the_start_that_worked_and_names_its_node():
    [lane] = timeline_of(nic_none()).resources
    down, bar = lane.bars
    assert (down.state, down.end) == ("down", bar.begin)
    assert (bar.node, bar.state, bar.begin) == ("node01", "started", second(35.699))
    assert "r_ip on node01" in bar.evidence.text


def test_a_failure_known_to_the_second_stands_where_the_log_has_it_exactly():
    made = nic_none()
    [failed] = made.failed_operations
    made.failed_operations[:] = [failed._replace(time=BEGIN.replace(second=35))]
    [lane] = timeline_of(made).resources
    assert lane.marks[0].time == second(35.575)


def test_a_node_is_starting_then_online_then_the_dc():
    events = [
        event(1, "Starting Pacemaker", kind="stack-started"),
        node(2, "member", "node01", "node01"),
        event(3, "Taking over DC status", kind="dc-takeover"),
        event(9, "State transition", kind="controller-state"),
    ]
    [lane] = timeline_of(cluster_data(events, nodes=[NodeState("node01", "online")])).nodes
    assert states(lane) == [(1, "starting", False), (2, "online", False), (3, "online", True)]


def test_a_node_that_another_lost_is_lost_until_it_is_back():
    events = [
        node(0, "member", "node02", "node01"),
        node(10, "lost", "node02", "node01"),
        node(20, "member", "node02", "node01"),
        event(30, "State transition", kind="controller-state"),
    ]
    lanes = {lane.name: lane for lane in timeline_of(cluster_data(events, nodes=[NodeState("node02", "online")])).nodes}
    assert states(lanes["node02"]) == [(0, "online", False), (10, "lost", False), (20, "online", False)]
    assert kinds(lanes["node02"]) == ["lost"]


def test_standby_lasts_until_the_scheduler_sees_the_node_online():
    events = [
        node(0, "member", "node02", "node01"),
        *(
            event(number, f"node02 is {value}", kind="online-status", node="node02", value=value)
            for number, value in ((1, "online"), (5, "standby"), (6, "standby"), (8, "online"), (9, "online"))
        ),
    ]
    lanes = {lane.name: lane for lane in timeline_of(cluster_data(events, nodes=[NodeState("node02", "online")])).nodes}
    assert states(lanes["node02"]) == [(0, "online", False), (5, "standby", False), (8, "online", False)]


def test_quorum_is_marked_when_lost_and_when_back_but_not_as_the_cluster_starts():
    def quorum(number, value):
        return event(number, f"Quorum {value}", kind="quorum", value=value)

    events = [
        event(0, "Starting Pacemaker", kind="stack-started"),
        quorum(5, "lost"), quorum(9, "acquired"), quorum(40, "lost"), quorum(60, "acquired"), quorum(62, "acquired"),
    ]  # fmt: skip
    [lane] = timeline_of(cluster_data(events, nodes=[NodeState("node01", "online")])).nodes
    assert [(mark.kind, mark.time) for mark in lane.marks] == [("quorum-lost", second(40)), ("quorum", second(60))]


def test_a_fenced_node_is_marked_with_who_fenced_it():
    events = [
        node(0, "member", "node02", "node01"),
        event(10, "Operation 'reboot' targeting node02 by node01: OK", kind="fencing-result", node="node02", status="OK", value="node01"),
        event(30, "State transition", kind="controller-state"),
    ]  # fmt: skip
    lanes = {lane.name: lane for lane in timeline_of(cluster_data(events, nodes=[NodeState("node02", "online")])).nodes}
    [mark] = lanes["node02"].marks
    assert (mark.kind, dict(mark.words)["sentence"]) == ("fenced", "node02 was fenced by node01")
    assert states(lanes["node02"]) == [(0, "online", False), (10, "fenced", False)]


def test_a_resource_that_ran_nowhere_is_down_in_between():
    events = [start(0, "node01"), stop(10, "node01"), start(25, "node02"), event(30, "x", kind="controller-state")]
    [lane] = timeline_of(cluster_data(events)).resources
    assert [(bar.state, bar.node) for bar in lane.bars] == [
        ("started", "node01"),
        ("down", None),
        ("started", "node02"),
    ]


def test_a_resource_on_two_nodes_at_once_has_a_track_for_each():
    events = [start(0, "node01"), start(10, "node02"), stop(20, "node01"), event(30, "x", kind="controller-state")]
    [lane] = timeline_of(cluster_data(events)).resources
    assert [(bar.state, bar.node, bar.track, bar.tracks) for bar in lane.bars] == [
        ("started", "node01", 0, 2),
        ("started", "node02", 1, 2),
        ("twice", None, 0, 1),
    ]
    assert lane.bars[-1].end == second(20)


def configured(*resources):
    facts = Configuration(
        "crm",
        tuple(
            ConfiguredResource(name, None, kind, {}, {}, (), children, Source("cib", 1), {})
            for name, kind, children in resources
        ),
    )
    return [FileFacts("cib", "node01", None, facts)]


def test_a_group_is_one_lane_with_its_members_folded_in():
    events = [
        start(0, "node01", resource="a"), start(2, "node01", resource="b"), stop(10, "node01", resource="b"),
        stop(12, "node01", resource="a"), start(20, "node02", resource="a"), start(22, "node02", resource="b"),
        event(30, "x", kind="controller-state"),
    ]  # fmt: skip
    facts = configured(("g", "group", ("a", "b")), ("a", "primitive", ()), ("b", "primitive", ()))
    [lane] = timeline_of(cluster_data(events, facts=facts)).resources
    assert (lane.name, lane.kind, [member.name for member in lane.members]) == ("g", "group", ["a", "b"])
    placed = [(bar.state, bar.node) for bar in lane.bars]
    assert placed == [("part", "node01"), ("started", "node01"), ("down", None), ("started", "node02")]
    assert (lane.bars[2].begin, lane.bars[2].end) == (second(10), second(22)), (
        "the outage lasts until it is whole again"
    )


def test_a_clone_counts_its_nodes_and_names_the_promoted_one():
    events = [
        start(0, "node01", resource="r"), start(1, "node02", resource="r"),
        result(5, "node02", "promote", 0, 5, resource="r"), event(30, "x", kind="controller-state"),
    ]  # fmt: skip
    facts = configured(("c", "master", ("r",)), ("r", "primitive", ()))
    [lane] = timeline_of(cluster_data(events, facts=facts)).resources
    assert [(bar.state, bar.node, bar.quantity) for bar in lane.bars] == [
        ("clone", None, 1), ("clone", None, 2), ("promoted", "node02", 2),
    ]  # fmt: skip
    assert [(member.name, member.kind) for member in lane.members] == [("node01", "instance"), ("node02", "instance")]


HOUR = 3600


def silent(*events):
    """Return the bars for missing lines in the log of node02, which has none for two hours."""
    gap = (BEGIN_US + 5 * 1_000_000, BEGIN_US + 2 * HOUR * 1_000_000)
    around = [event(number, "x", kind="controller-state", writer="node02") for number in (5, 2 * HOUR)]
    events = sorted([*around, *events], key=lambda shown: shown.time_us)
    files = [InputFile("node02/ha-log", "node02", gaps_us=[gap])]
    made = timeline_of(cluster_data(events, inputs=files, nodes=[NodeState("node02", "online")]))
    lanes = {lane.name: lane for lane in (*made.nodes, *made.quiet_lanes)}
    return [(bar.begin, bar.end) for bar in lanes["node02"].bars if bar.state == "silent"]


def test_a_quiet_log_has_no_gap():
    assert silent() == []
    assert silent(event(HOUR, "x", kind="controller-state", writer="node01")) == []
    assert silent(start(HOUR, "node01", writer="node01")) == []


@pytest.mark.parametrize("moment", [HOUR, 2 * HOUR - 90])
def test_lines_are_missing_where_another_node_reports_what_the_node_did(moment):
    requested = event(moment, "Initiating start", kind="action-requested", node="node02", writer="node01")
    assert silent(requested) == [(second(5), second(2 * HOUR))]


def test_lines_are_missing_where_a_node_restarts_that_did_not_stop():
    started = event(2 * HOUR, "Starting Pacemaker", kind="stack-started", writer="node02")
    stopped = event(6, "Shutting down Pacemaker", kind="stack-stopping", writer="node02")
    assert silent(started) == [(second(5), second(2 * HOUR))]
    assert silent(started, stopped) == []


def test_snapshots_make_a_timeline_if_the_logs_have_no_events():
    shown = [
        Snapshot(
            f"{number}.txt", "crm_mon-text", BEGIN_US + number * 60_000_000,
            nodes=[NodeState("node01", "online")], resources=[ResourceState("r", None, "Started", "node01")],
        )
        for number in (0, 10)
    ]  # fmt: skip
    made = timeline_of(cluster_data(snapshots=shown, nodes=shown[0].nodes, resources=shown[0].resources))
    assert (made.begin, made.end) == (BEGIN, second(600))
    assert states(made.nodes[0]) == [(0, "online", False)]
    assert [(bar.node, bar.end) for bar in made.resources[0].bars] == [("node01", second(600))]


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        (("online", "offline"), [(0, 0, "online"), (60, 60, "offline")]),
        (("online", "online", "offline"), [(0, 60, "online"), (120, 120, "offline")]),
        (("online", "offline", "online", "online"), [(0, 0, "online"), (60, 120, "offline"), (120, 180, "online")]),
    ],
)
def test_a_node_was_online_only_as_long_as_snapshots_show_it_so(states, expected):
    snapshots = [
        Snapshot(f"{number}.txt", "crm_mon-text", BEGIN_US + number * 60_000_000, nodes=[NodeState("node01", state)])
        for number, state in enumerate(states)
    ]
    [lane] = timeline_of(cluster_data(snapshots=snapshots, nodes=snapshots[0].nodes)).nodes
    times = [((bar.begin - BEGIN).total_seconds(), (bar.end - BEGIN).total_seconds(), bar.state) for bar in lane.bars]
    assert times == expected


def test_a_node_that_a_status_shows_offline_is_online_again_when_its_controller_writes():
    up = event(1, "Taking over DC status", kind="dc-takeover", node="node01", writer="node01")
    shown = Snapshot("a.txt", "crm_mon-text", BEGIN_US + 30_000_000, nodes=[NodeState("node01", "OFFLINE")])
    made = cluster_data(
        [up, event(40, "x", kind="controller-state"), event(60, "x", kind="quorum")],
        snapshots=[shown],
        nodes=shown.nodes,
    )
    [lane] = timeline_of(made).nodes
    assert [bar.state for bar in lane.bars][-2:] == ["offline", "online"]
