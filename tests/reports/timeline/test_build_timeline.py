from datetime import UTC, datetime, timedelta

import pytest

from ha_report.cluster.model.core import NodeState, Snapshot
from ha_report.views.timeline.affected_lanes import is_quiet
from ha_report.views.timeline.build_timeline import MAX_BARS, MAX_MARKS, merge_bars
from ha_report.views.timeline.marks import merge_marks
from reports.content.report_data import Lane, Mark
from reports.timeline.lane_members import number_of_resources, with_members
from tests.reports.sample_data import (
    BEGIN,
    BEGIN_US,
    FAILED_START,
    NO_ROUTE,
    cluster_data,
    event,
    quiet,
    repeating,
)
from tests.reports.timeline.long_histories import months
from tests.reports.timeline.timelines import bar, node, second, start, stop, timeline_of

pytestmark = pytest.mark.bulk


def test_where_nothing_has_a_time_there_is_no_timeline():
    assert timeline_of(cluster_data()) is None
    assert timeline_of(quiet()) is None


def test_every_node_has_a_letter_and_the_27th_has_two():
    letters = timeline_of(months(nodes=28, resources=3, days=2)).letters
    assert [letters[name] for name in ("node001", "node026", "node027")] == ["A", "Z", "AA"]


def test_the_focus_is_about_what_the_page_is_about():
    made = timeline_of(months(nodes=2, resources=1, days=30))
    assert made.focus[0] <= BEGIN + timedelta(days=1) <= made.focus[1]
    assert made.focus[1] - made.focus[0] < timedelta(minutes=1)
    assert timeline_of(repeating()).focus is None


def test_a_few_failures_are_all_in_view_however_far_apart():
    far = FAILED_START._replace(time=BEGIN + timedelta(days=1))
    assert timeline_of(cluster_data(failed_operations=[FAILED_START, far]), NO_ROUTE).focus is None
    number = [FAILED_START._replace(time=BEGIN + timedelta(seconds=number), call=number) for number in range(20)]
    assert timeline_of(cluster_data(failed_operations=[*number, far]), NO_ROUTE).focus is not None


def test_lanes_in_which_nothing_happened_are_folded():
    made = timeline_of(months(nodes=32, resources=200, days=2))
    failed = {dict(mark.words)["node"] for lane in made.resources for mark in lane.marks}
    assert {lane.name for lane in made.nodes} == failed
    assert len(made.quiet_lanes) == 32 + 200 - len(failed) - len(made.resources)
    assert all(map(is_quiet, made.quiet_lanes))
    assert not any(map(is_quiet, made.resources))


def test_a_small_cluster_in_which_nothing_happened_is_not_folded():
    events = [start(0, "node01"), event(30, "x", kind="controller-state")]
    made = timeline_of(cluster_data(events, nodes=[NodeState("node01", "online")]))
    assert (len(made.nodes), len(made.resources), made.quiet_lanes) == (1, 1, ())


@pytest.mark.in_turns
@pytest.mark.parametrize(("nodes", "resources", "days"), [(2, 3, 1), (32, 200, 2), (32, 200, 90)])
@pytest.mark.long
def test_a_timeline_is_bounded_whatever_it_shows(nodes, resources, days):
    made = timeline_of(months(nodes, resources, days, events=10_000))
    lanes = list(with_members(made.lanes))
    assert sum(len(lane.bars) for lane in lanes) <= MAX_BARS
    assert sum(len(lane.marks) for lane in lanes) <= MAX_MARKS
    failures = sum(mark.occurrences for lane in lanes for mark in lane.marks if mark.kind == "failed")
    assert failures == len(range(0, resources, 7)) * (days - 1)


def test_adjacent_short_bars_merge_with_a_count():
    made = merge_bars([bar(0, 100), *(bar(100 + number, 101 + number) for number in range(5))], timedelta(seconds=10))
    assert [(merged.state, merged.quantity) for merged in made] == [("started", 0), ("busy", 5)]


def test_a_short_bar_between_two_long_ones_is_left_out():
    made = merge_bars([bar(0, 100), bar(100, 103, "down"), bar(103, 200)], timedelta(seconds=10))
    assert [merged.state for merged in made] == ["started", "started"]


def test_nearby_marks_of_one_kind_merge_with_a_count():
    marks = [
        Mark(second(number), kind, (), ())
        for number, kind in ((0, "failed"), (1, "change"), (2, "failed"), (50, "failed"))
    ]
    made = merge_marks(marks, timedelta(seconds=10))
    assert [(mark.kind, mark.occurrences, mark.last_time) for mark in made] == [
        ("failed", 2, second(2)), ("change", 1, None), ("failed", 1, None),
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("kind", "bars"),
    [
        ("resource", [bar(0, 9)]),
        ("node", [bar(0, 2, "starting"), bar(2, 9, "online")]),
        ("group", [bar(0, 2, "part"), bar(2, 9)]),
        ("clone", [bar(0, 2, "clone")._replace(quantity=1), bar(2, 9, "clone")._replace(quantity=2)]),
    ],
)
def test_a_lane_is_quiet_if_it_only_started(kind, bars):
    assert is_quiet(Lane("a", kind, tuple(bars)))


@pytest.mark.parametrize(
    ("kind", "bars"),
    [
        ("resource", [bar(0, 9), bar(9, 12)]),
        ("node", [bar(0, 9, "online"), bar(9, 12, "lost")]),
        ("group", [bar(0, 9), bar(9, 12, "part")]),
        ("group", [bar(0, 9, "part")]),
        ("clone", [bar(0, 9, "clone")._replace(quantity=2), bar(9, 12, "clone")._replace(quantity=1)]),
    ],
)
def test_a_lane_in_which_something_ended_or_is_not_whole_is_not_quiet(kind, bars):
    assert not is_quiet(Lane("a", kind, tuple(bars)))
    assert not is_quiet(Lane("g", "group", (bar(0, 9),), (), (Lane("a", kind, tuple(bars)),)))


def test_a_resource_that_failed_is_not_quiet():
    assert not is_quiet(Lane("a", "resource", (bar(0, 9),), (Mark(second(1), "failed", (), ()),)))


@pytest.mark.parametrize(
    ("lanes", "count"),
    [
        ([Lane("a", "resource"), Lane("b", "resource")], 2),
        ([Lane("g", "group", members=(Lane("a", "resource"), Lane("b", "resource")))], 2),
        ([Lane("c", "clone", members=(Lane("node01", "instance"), Lane("node02", "instance")))], 1),
        ([Lane("node01", "node")], 0),
    ],
)
def test_members_of_groups_count_as_resources_and_instances_do_not(lanes, count):
    assert number_of_resources(lanes) == count


def test_a_snapshot_taken_soon_after_shows_how_it_ended():
    shown = Snapshot("crm_mon.txt", "crm_mon-text", BEGIN_US + 12_000_000)
    late = Snapshot("later.txt", "crm_mon-text", BEGIN_US + 3_600_000_000)
    made = timeline_of(cluster_data([start(0, "node01"), stop(8, "node01")], snapshots=[shown, late]))
    assert made.end == datetime(2026, 11, 23, 2, 1, 12, tzinfo=UTC)


def test_letters_begin_with_the_nodes_that_have_a_lane():
    events = [node(0, "member", "zeta", "zeta"), event(30, "x", kind="controller-state", writer="zeta")]
    nodes = [NodeState("alpha", None), NodeState("zeta", "online"), NodeState("(null)", "online")]
    made = timeline_of(cluster_data(events, nodes=nodes))
    assert [lane.name for lane in made.nodes] == ["zeta"]
    assert made.letters == {"zeta": "A", "alpha": "B"}
