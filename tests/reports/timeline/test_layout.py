import re
from dataclasses import replace

import pytest

from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot
from ha_report.views.build_report import build_report
from reports.content.report_data import Bar, Lane, Mark
from reports.html.page import render
from reports.timeline.layout import MARK_PRIORITY, TimelineLayout, bar_length_text, ticks
from tests.facts.fact_references import NO_FACTS
from tests.reports.sample_data import (
    BEGIN,
    BEGIN_US,
    VERSION,
    cluster_data,
    event,
    nic_none,
)
from tests.reports.timeline.timelines import second, start, stop, timeline_of


@pytest.mark.parametrize(
    ("seconds", "labels"),
    [
        (0.01, ["02:01:00.000", "02:01:00.002", "02:01:00.004"]),
        (13, ["02:01:00", "02:01:02", "02:01:04"]),
        (3 * 3600, ["02:30", "03:00", "03:30"]),
        (3 * 86_400, ["11-23 12:00", "11-24 00:00", "12:00"]),
        (90 * 86_400, ["2026-12-03", "2026-12-17", "2026-12-31"]),
    ],
)
def test_ticks_are_round_and_show_the_date_when_it_changes(seconds, labels):
    assert [tick.label for tick in ticks(BEGIN, second(seconds))][:3] == labels


def test_the_most_severe_of_overlapping_marks_represents_them():
    made = timeline_of(nic_none())
    marks = [
        Mark(second(30), "quorum", (), ()),
        Mark(second(30.01), "lost", (), (), 3),
        Mark(second(33), "change", (), ()),
    ]
    shown_marks = TimelineLayout(made, lambda _: None).shown_marks(Lane("node01", "node", (), tuple(marks)))
    assert [(shown.mark.kind, shown.occurrences) for shown in shown_marks] == [
        ("quorum", 0),
        ("lost", 4),
        ("change", 1),
    ]


def test_lanes_with_long_names_have_the_room_for_them():
    short = [Lane("node01", "node", (Bar(BEGIN, second(40), "online"),))]
    assert 'class="lanes"' in page_with_lanes(*short)
    assert 'class="lanes long-names"' in page_with_lanes(*short, short[0]._replace(name="database-01.example.com"))


def shown_marks(marks):
    """Return the marks of one lane as they show, in a timeline of 60 seconds."""
    made = timeline_of(nic_none())._replace(begin=BEGIN, end=second(60))
    return TimelineLayout(made, lambda _: None).shown_marks(Lane("r_ip", "resource", (), tuple(marks)))


def failed(at, node="node01", times=1):
    return Mark(second(at), "failed", (("node", node),), (), times)


def test_a_mark_with_a_number_has_room_for_it_before_the_next():
    assert [shown.occurrences for shown in shown_marks([failed(10), failed(11.2)])] == [1, 1]
    assert [shown.occurrences for shown in shown_marks([failed(10, times=12), failed(11.2)])] == [13, 0]


def test_a_more_severe_mark_absorbs_those_that_it_overlaps():
    """The change joins the quorum mark, and stands for it; the clean-up is far from the quorum mark, and not from the change."""
    marks = [Mark(second(at), kind, (), ()) for at, kind in ((10, "quorum"), (11, "change"), (11.5, "cleaned"))]
    assert [(shown.mark.kind, shown.occurrences) for shown in shown_marks(marks)] == [
        ("quorum", 0),
        ("change", 3),
        ("cleaned", 0),
    ]


@pytest.mark.parametrize(
    ("seconds", "text"),
    [(0.084, "0.1 s"), (4.5, "4.5 s"), (12, "12 s"), (185, "3.1 min"), (7_800, "2.2 h"), (86_400, "24 h")],
)
def test_the_length_of_a_bar_is_worded_like_any_duration(seconds, text):
    assert bar_length_text(BEGIN, second(seconds)) == text


def test_words_from_logs_are_made_visible_in_the_timeline():
    text = "r\u202e\x1b[2J<b>"
    events = [start(0, "node01", resource=text), event(30, "x", kind="controller-state")]
    html = render(build_report(cluster_data(events), [], version=VERSION))
    begin = html.index('<div id="timeline"')
    section = html[begin : html.index("</details>", begin)]
    assert "r\\u202e\\x1b[2J&lt;b&gt;" in section
    assert not {"\u202e", "\x1b"} & set(section)


def test_what_a_single_snapshot_shows_has_a_width_that_can_be_seen():
    shown = [
        Snapshot(
            f"{on}.txt", "crm_mon-text", BEGIN_US + number * 60_000_000,
            nodes=[NodeState(node, "online") for node in ("node01", "node02")], resources=[ResourceState("r", None, "Started", on)],
        )
        for number, on in enumerate(("node01", "node02"))
    ]  # fmt: skip
    made = timeline_of(cluster_data(snapshots=shown, nodes=shown[0].nodes, resources=shown[0].resources))
    [first, second_] = made.resources[0].bars
    assert (first.node, second_.node, first.begin == first.end) == ("node01", "node02", True)
    assert TimelineLayout(made, lambda _: None).box(first).width == "16"


def test_a_lane_that_shows_two_bars_at_once_is_higher_and_each_has_half_of_it():
    events = [start(0, "node01"), start(10, "node02"), stop(20, "node01"), event(30, "x", kind="controller-state")]
    made = timeline_of(cluster_data(events))
    layout, [lane] = TimelineLayout(made, lambda _: None), made.resources
    height = layout.height(lane.bars)
    boxes = [layout.box(state, height) for state in lane.bars]
    assert height > layout.height(lane.bars[-1:])
    assert boxes[0].y + boxes[0].height <= boxes[1].y
    assert boxes[2].height == height


STATES = ("online", "starting", "standby", "maintenance", "shutdown", "offline", "lost", "unclean", "fenced", "cut-off",
          "silent", "started", "promoted", "unpromoted", "part", "apart", "clone", "multi-primary",
          "promoted-twice", "down", "twice",
          "parted", "busy", "possibly", "unsure", "disabled", "removed", "maybe", "up", "planned", "unseen")  # fmt: skip


def page_with_lanes(*lanes):
    """Return the section of the timeline with these lanes."""
    made = build_report(nic_none(), [], version=VERSION)
    html = render(replace(made, timeline=made.timeline._replace(nodes=lanes, resources=(), cluster=())))
    signs = html[html.index("<defs>") : html.index("</defs>")]
    return signs + html[html.index('<div id="timeline"') : html.index('<div id="further-rows"')]


@pytest.mark.parametrize("dc", [False, True])
def test_every_state_is_worded(dc):
    html = page_with_lanes(
        *(Lane("n", "node", (Bar(second(30), second(40), state, "node01", is_dc=dc, quantity=2),)) for state in STATES)
    )
    titles = re.findall(r'<g class="bar .*?<title>(.*?)</title>', html)
    assert len(titles) == len(STATES)
    assert [title for title in titles if not re.fullmatch(r"n: \S.*, 02:01:30 – 02:01:40 \(10 s\)", title)] == []


def test_every_kind_of_mark_is_worded_drawn_and_explained():
    names = (
        "resource",
        "operation",
        "node",
        "result",
        "reason",
        "how",
        "number",
        "status",
        "places",
    )
    words = tuple((name, f"<{name}>") for name in names)
    of_kind = dict.fromkeys(MARK_PRIORITY, (*words, ("sentence", "<sentence>"))) | dict.fromkeys(NO_FACTS, words)
    html = page_with_lanes(
        *(Lane("n", "node", (), (Mark(second(30), kind, of_kind[kind], (), 3, second(35)),)) for kind in MARK_PRIORITY)
    )
    titles = re.findall(r'<a class="mark .*?<title>(.*?)</title>', html)
    assert len(titles) == len(MARK_PRIORITY)
    assert [title for title in titles if not re.fullmatch(r"02:01:30 .*&lt;.* · 3 in all until 02:01:35", title)] == []
    for kind in MARK_PRIORITY:
        assert html.count(f'id="glyph-{kind}"') == 1
        assert html.count(f'href="#glyph-{kind}"') == 2
