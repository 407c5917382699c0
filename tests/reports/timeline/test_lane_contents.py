"""What the lanes hold where events come in an unusual order, lack a time, or repeat."""

from datetime import timedelta

import pytest

from ha_report.cluster.model.core import NodeState, ResourceState, Source
from ha_report.incidents.node_phases import node_phases
from ha_report.views.timeline.build_timeline import merge_bars
from ha_report.views.timeline.marks import failure_marks, merge_marks, node_marks
from ha_report.views.timeline.node_lanes import log_gap_bars, node_bars
from ha_report.views.timeline.resource_lanes import outage_bars
from ha_report.views.timeline.segment_bars import subtract_bars
from reports.content.report_data import Bar, Mark
from reports.timeline.lane_members import with_members
from tests.reports.sample_data import BEGIN, BEGIN_US, FAILED_START, NO_ROUTE, START, cluster_data, event, log
from tests.reports.timeline.timelines import bar, kinds, node, second, start, stop, timeline_of

END = event(60, "State transition", kind="controller-state")
GRAIN = timedelta(seconds=2)
IN_GROUP = [ResourceState(name, parent="g") for name in ("a", "b")]


def lanes_of(*events, **known):
    made = timeline_of(cluster_data([*sorted(events, key=lambda entry: entry.time_us), END], **known))
    return {lane.name: lane for lane in with_members(made.lanes)}


def spans(bars):
    return [((bar.begin - BEGIN).total_seconds(), (bar.end - BEGIN).total_seconds(), bar.state) for bar in bars]


def failure(time, resource="r_ip", **changes):
    return FAILED_START._replace(time=second(time), resource=resource, **changes)


def test_a_timeline_needs_more_than_one_moment():
    assert timeline_of(cluster_data([start(5, "node01")])) is None


def test_nodes_have_their_letters_in_the_order_of_their_numbers():
    names = [f"node{number}" for number in (1, 2, 3, 9, 10, 11)]
    events = [start(0, "node1"), stop(60, "node1")]
    made = timeline_of(cluster_data(events, nodes=[NodeState(name, "online") for name in names]))
    assert made.letters == dict(zip(names, "ABCDEF", strict=True))


def test_a_node_that_only_ran_a_resource_has_a_letter():
    events = [start(0, "node01"), start(5, "remote01", resource="web", writer="node01"), END]
    assert timeline_of(cluster_data(events)).letters == {"node01": "A", "remote01": "B"}


def test_the_focus_is_on_the_problems_around_the_headline():
    times = (0, 7200, 7500, 7800, 8100, 8400, 8700, 9000, 20_000, 20_010, 20_020, 20_030, 30_000)
    made = cluster_data([start(0, "node01")], failed_operations=[failure(time) for time in times])
    assert timeline_of(made, NO_ROUTE._replace(time=second(8100))).focus == (second(6750), second(9450))


def test_a_failure_has_its_words_and_its_lines_those_of_the_log_of_its_node_first():
    places = (Source("node02/crm_mon.txt", 3), Source("node01/pacemaker.log", 7), Source("node02/pacemaker.log", 9))
    rows = {place: START._replace(file=place.file, line=place.line) for place in places[1:]}
    [mark] = failure_marks(cluster_data(failed_operations=[FAILED_START._replace(sources=places)]), rows)["r_ip"]
    assert [line.line for line in mark.evidence] == [9, 7, 3]
    assert dict(mark.words) == {
        "sentence": "r_ip failed to start on node02",
        "resource": "r_ip", "operation": "start", "node": "node02", "result": "error (rc 1)", "reason": "[findif] failed",
    }  # fmt: skip


def test_failures_are_marked_in_order_of_time():
    marks = failure_marks(cluster_data(failed_operations=[failure(9), failure(5)]), {})["r_ip"]
    assert [mark.time for mark in marks] == [second(5), second(9)]


def test_a_clean_up_stands_between_the_failures_of_its_resource():
    cleaned = event(20, "Cleaned", kind="resource-cleaned", resource="r_ip")
    assert kinds(lanes_of(cleaned, failed_operations=[failure(10), failure(30)])["r_ip"]) == [
        "failed",
        "cleaned",
        "failed",
    ]


def test_the_marks_of_a_node_are_in_order_of_time_and_need_one():
    events = [
        event(5, "Quorum lost", kind="quorum", value="lost"),
        event(10, "Operation 'reboot' targeting node01 by node02: OK", kind="fencing-result", status="OK", writer="node02"),
        event(0, "Quorum acquired", kind="quorum", value="acquired", time_us=None),
    ]  # fmt: skip
    assert [mark.kind for mark in node_marks(cluster_data(events))["node01"]] == ["quorum-lost", "fenced"]


def test_marks_closer_than_the_resolution_are_merged():
    marks = merge_marks([Mark(second(time), "failed", (), ()) for time in (0, 1, 2)], GRAIN)
    assert [(mark.time, mark.occurrences) for mark in marks] == [(second(0), 2), (second(2), 1)]


@pytest.mark.parametrize("times", [((0, 1), (3, 4)), ((0, 1), (1, 3)), ((0, 2), (2, 3))])
def test_bars_at_least_as_long_or_distant_as_the_resolution_stay_apart(times):
    bars = [bar(*pair) for pair in times]
    assert merge_bars(bars, GRAIN) == bars


@pytest.mark.parametrize(
    ("value", "logged_there", "missing"), [("member", False, True), ("lost", False, False), ("member", True, False)]
)
def test_lines_are_missing_where_a_node_joins_and_none_of_its_logs_says_so(value, logged_there, missing):
    events = [node(3600, value, "node02", "node01"), *[event(3601, "x", writer="node02")] * logged_there]
    file = log("node02/ha-log", "node02")
    file.gaps_us = [(BEGIN_US, BEGIN_US + 7200 * 1_000_000)]
    assert bool(log_gap_bars(cluster_data(events, inputs=[file]))) is missing


def bars_of_node01(*events):
    made = cluster_data(events, nodes=[NodeState("node01", None)])
    bars = list(node_bars(node_phases(made, "node01", END.time_us), {}))
    return [(*span, bar.is_dc) for span, bar in zip(spans(bars), bars, strict=True)]


def test_a_node_that_starts_and_works_in_the_same_second_is_starting():
    events = (event(5, "Starting Pacemaker", kind="stack-started"), event(5, "S_STARTING", kind="controller-state"))
    assert bars_of_node01(*events) == [(5, 60, "starting", False)]


def test_a_node_that_has_not_joined_yet_is_not_online():
    assert bars_of_node01(node(1, "pending", "node01", "node02")) == []


def test_a_report_without_a_time_does_not_make_a_node_unclean():
    unclean = event(0, "Node node01 is unclean", kind="node-unclean", writer="node02", time_us=None)
    assert bars_of_node01(node(1, "member", "node01", "node02"), unclean) == [(1, 60, "online", False)]


def test_a_node_is_the_dc_again_after_a_restart_only_when_it_takes_over_again():
    events = [
        event(time, "x", kind=kind) for time, kind in ((1, "dc-takeover"), (10, "stack-started"), (30, "dc-takeover"))
    ]
    assert bars_of_node01(*events[:2], node(20, "member", "node01", "node01"), events[2]) == [
        (1, 10, "online", True),
        (10, 20, "starting", False),
        (20, 30, "online", False),
        (30, 60, "online", True),
    ]


def test_a_node_that_goes_into_standby_again_and_again_has_its_bars_in_order():
    views = [
        event(time, "x", kind="online-status", value="standby" if time % 10 else "online") for time in range(5, 45, 5)
    ]
    bars = bars_of_node01(node(0, "member", "node01", "node01"), *views)
    assert [begin for begin, *_ in bars] == list(range(0, 45, 5))


def test_a_doubt_covers_the_bars_of_its_node_and_outages_but_not_those_of_other_nodes():
    doubt, elsewhere = bar(10, 20, "possibly"), bar(0, 30)._replace(node="node02")
    bars = subtract_bars([bar(0, 15), Bar(second(15), second(30), "down"), elsewhere], [doubt])
    assert spans(bars) == [(0, 10, "started"), (20, 30, "down"), (0, 30, "started")]


def test_doubts_cover_a_bar_in_any_order_and_though_they_lie_inside_each_other():
    doubts = [bar(*span, "possibly") for span in ((22, 24), (6, 8), (0, 12), (26, 40))]
    assert spans(subtract_bars([bar(10, 30)], doubts)) == [(12, 22, "started"), (24, 26, "started")]


@pytest.mark.parametrize(("failed", "expected"), [((20, 10), [(10, 30, "down")]), ((30,), [])])
def test_a_resource_is_down_from_its_first_failed_start_until_it_runs(failed, expected):
    made = cluster_data([start(30, "node01"), END], failed_operations=[failure(time) for time in failed])
    assert spans([bar for bar in outage_bars(made, {}, END.time_us)["r_ip"] if bar.state == "down"]) == expected


def test_a_resource_that_stops_in_the_last_moment_has_no_outage_yet():
    assert spans(lanes_of(start(0, "node01"), stop(60, "node01"))["r_ip"].bars) == [(0, 60, "started")]


def test_a_resource_that_only_failed_has_a_lane():
    assert kinds(lanes_of(failed_operations=[failure(10)])["r_ip"]) == ["failed"]


def test_a_track_is_used_again_from_the_moment_in_which_it_is_free():
    events = (start(0, "node01"), start(10, "node02"), stop(20, "node02"), start(20, "node03"))
    events += (stop(30, "node01"), stop(30, "node03"), start(30, "node04"))
    assert [(bar.node, bar.track, bar.tracks) for bar in lanes_of(*events)["r_ip"].bars if bar.node] == [
        ("node01", 0, 2), ("node02", 1, 2), ("node03", 1, 2), ("node04", 0, 1),
    ]  # fmt: skip


def test_a_doubtful_time_before_a_stay_shares_no_track_with_it():
    events = (stop(20, "node02"), start(30, "node01"))
    bars = lanes_of(*events, failed_operations=[failure(10)._replace(operation="stop")])["r_ip"].bars
    assert [(bar.state, bar.tracks) for bar in bars] == [("possibly", 1), ("started", 1)]


def test_a_group_that_only_the_status_names_is_apart_while_its_members_run_on_two_nodes():
    lanes = lanes_of(start(0, "node01", resource="a"), start(10, "node02", resource="b"), resources=IN_GROUP)
    assert spans(lanes["g"].bars) == [(0, 10, "part"), (10, 60, "apart")]


def test_a_group_has_the_failures_of_all_its_members_in_order_of_time():
    failures = [failure(10, "b"), failure(20, "a"), failure(20, "b")]
    marks = lanes_of(failed_operations=failures, resources=IN_GROUP)["g"].marks
    assert [(mark.time, dict(mark.words)["resource"]) for mark in marks] == [
        (second(10), "b"), (second(20), "a"), (second(20), "b"),
    ]  # fmt: skip


def test_a_group_of_which_only_a_part_runs_again_was_down_until_then():
    events = [start(0, "node01", resource=name) for name in "ab"] + [stop(10, "node01", resource=name) for name in "ab"]
    lanes = lanes_of(*events, start(20, "node01", resource="a"), resources=IN_GROUP)
    assert spans(lanes["g"].bars) == [(0, 10, "started"), (10, 20, "down"), (20, 60, "part")]


def test_a_clone_has_a_lane_for_each_node_by_name():
    names = [f"node0{number}" for number in range(1, 7)]
    events = [start(time, name, resource="db") for time, name in enumerate(reversed(names))]
    lane = lanes_of(*events, resources=[ResourceState("db:0", parent="c")])["c"]
    assert [member.name for member in lane.members] == names


def test_a_cloned_group_has_a_lane_for_each_member_and_one_bar_while_the_number_of_nodes_stays():
    resources = [ResourceState(f"{name}:0", parent="c") for name in "ab"]
    lane = lanes_of(start(0, "node01", resource="a"), start(10, "node01", resource="b"), resources=resources)["c"]
    assert [(member.name, member.kind) for member in lane.members] == [("a", "clone"), ("b", "clone")]
    assert spans(lane.bars) == [(0, 60, "clone")]
