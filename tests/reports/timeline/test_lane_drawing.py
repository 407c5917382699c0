"""How given lanes are drawn: on the page, in a terminal, and as a Mermaid chart."""

import pytest

from ha_report.cluster.model.core import Evidence
from ha_report.views.timeline.affected_lanes import is_quiet, split_off_quiet_lanes
from reports.content.report_data import Bar, Density, Lane, Mark, Timeline
from reports.markdown import mermaid_gantt
from reports.text.language import ENGLISH
from reports.timeline import terminal_plot
from reports.timeline.layout import TimelineLayout, count_width, first_row, ticks
from reports.timeline.svg import SvgWriter
from tests.reports.timeline.timelines import bar, second

MINUTE = (second(0), second(60))
LETTERS = {"node01": "A", "node02": "B"}


def timeline(*resources, nodes=(), quiet=(), letters=LETTERS):
    """Return a timeline of one minute: a second for each column of a terminal."""
    return Timeline(*MINUTE, None, letters, nodes, resources, quiet, (), (Density(180, (0, 0), ()),))


def layout_of(*resources):
    return TimelineLayout(timeline(*resources), lambda _: None)


def web(*bars, marks=()):
    return Lane("web", "resource", bars, tuple(marks))


def node(name, *bars):
    return Lane(name, "node", bars or (Bar(*MINUTE, "online"),))


def failed(time, on="node01"):
    return Mark(second(time), "failed", (("resource", "web"), ("operation", "start"), ("node", on)), ())


def chart_rows(lane):
    return [(row.text, row.tags) for row in mermaid_gantt.rows_of(lane, MINUTE, ENGLISH)]


def test_the_axis_has_fewer_than_eight_steps_and_no_fractions_between_whole_seconds():
    assert [tick.label for tick in ticks(second(0), second(8))] == [f"02:01:0{number}" for number in (0, 2, 4, 6, 8)]
    assert [tick.label for tick in ticks(second(0), second(4))] == [f"02:01:0{number}" for number in range(5)]


def test_a_single_mark_needs_no_room_for_a_number():
    assert [count_width(times) for times in (1, 2, 10)] == [0, 7, 14]


def test_a_mark_links_to_its_first_line_that_the_table_shows():
    assert (first_row("- e7 e9"), first_row("")) == ("e7", "timeline")


def test_the_legend_explains_only_what_is_drawn():
    assert layout_of(web(bar(0, 60, "possibly"), marks=[failed(5)])).legend_kinds == ["failed", "possibly"]


@pytest.mark.parametrize(("tracks", "fits"), [(2, "long"), (3, "")])
def test_a_bar_of_half_the_height_still_has_its_text(tracks, fits):
    assert layout_of().bar_label(bar(0, 60)._replace(tracks=tracks), "on db1", "db1", []).fits == fits


def test_a_bar_has_the_text_that_fits():
    assert [layout_of().bar_label(bar(0, end), "on db1", "db1", []).fits for end in (10, 3, 0.5)] == [
        "long",
        "short",
        "",
    ]


def test_a_mark_for_many_failures_has_their_number_in_its_sentence():
    lane = web(marks=[failed(10), failed(40)._replace(occurrences=12, evidence=(Evidence("ha-log", 1, "failed"),))])
    layout = layout_of(lane)
    writer = SvgWriter(layout, str, second(0).date(), "")
    _, many = writer.marks(layout.shown_marks(lane), 13, lambda mark: f"failed {mark.occurrences}x")
    assert "<title>02:01:40 failed 12x</title>" in many


def test_a_node_on_which_something_failed_is_not_folded():
    nodes = [node(f"node0{number}") for number in range(1, 6)]
    shown, _, quiet = split_off_quiet_lanes(nodes, [web(marks=[failed(5, "node02")])])
    assert ([lane.name for lane in shown], len(quiet)) == (["node02"], 4)


@pytest.mark.parametrize(("later", "expected"), [("node01", True), ("node02", False)])
def test_a_clone_is_quiet_while_one_node_stays_promoted(later, expected):
    bars = (bar(0, 30, "promoted"), bar(30, 60, "promoted")._replace(node=later))
    assert is_quiet(Lane("db", "clone", bars)) is expected


def test_the_terminal_has_the_nodes_in_the_order_of_their_letters_then_the_resources():
    made = timeline(web(), nodes=(node("remote"), node("node02")), quiet=(node("node01"), Lane("db", "resource")))
    assert [row.name for row in terminal_plot.rows(made)] == [
        "A node01",
        "B node02",
        "remote",
        "web",
        "db",
        "log lines",
    ]


@pytest.mark.parametrize(
    ("lane", "expected"),
    [
        (web(bar(0, 3)._replace(node="node09")), "***"),
        (web(bar(0, 3), Bar(second(1), second(5), "silent", "ha-log")), "AAA"),
        (web(bar(0, 3), marks=[failed(1), failed(1.5)._replace(kind="cleaned")]), "A×A"),
    ],
    ids=["a node without a letter", "missing lines", "a failure and its clean-up"],
)
def test_a_column_of_the_terminal_has_the_gravest_sign(lane, expected):
    assert terminal_plot.rows(timeline(lane))[0].cells.rstrip() == expected


@pytest.mark.parametrize(("used", "expected"), [("C", "C runs on that node"), ("GFEDCB", "B to G runs on that node")])
def test_the_legend_of_the_terminal_has_the_letters_that_are_drawn(used, expected):
    bars = [bar(time, time + 1)._replace(node=letter) for time, letter in enumerate(used)]
    made = timeline(web(*bars), letters={letter: letter for letter in "ABCDEFGH"})
    assert terminal_plot.legend(terminal_plot.rows(made), made) == expected


def test_a_name_that_just_fits_stays_whole():
    assert [terminal_plot.short_name(name) for name in ("prod-database-1", "prod-database-12")] == [
        "prod-database-1",
        "prod-d..base-12",
    ]


@pytest.mark.parametrize(
    ("lane", "expected"),
    [
        (
            web(bar(0, 10), bar(10, 20), bar(20, 30, "down"), bar(30, 60)),
            [("on node01", "done"), ("not running for 10 s", "crit"), ("on node01", "active")],
        ),
        (web(bar(0, 10), bar(20, 30)), [("on node01", "done"), ("on node01", "done")]),
        (web(bar(0, 1), bar(30, 30.9)), [("on node01", "done")]),
        (web(bar(-10, 10, "down"), bar(50, 70, "down")), [("not running", "crit"), ("not running", "crit")]),
        (web(bar(-10, 0, "down")), []),
        (web(marks=[failed(5)]), [("failed start of web on node01", "milestone, crit")]),
        (web(marks=[failed(5), failed(9)]), [("failed start of web on node01, 2 times", "milestone, crit")]),
    ],
    ids=["an outage", "a gap", "short stays", "beyond the window", "before the window", "a failure", "two failures"],
)
def test_a_chart_has_a_row_for_each_state_and_failure(lane, expected):
    assert chart_rows(lane) == expected


def test_a_full_section_of_a_chart_keeps_what_went_wrong():
    rows = chart_rows(web(*(bar(time, time + 2) for time in range(0, 45, 5)), bar(50, 60, "down")))
    assert rows == [("on node01", "done")] * 7 + [("not running", "crit")]


def test_a_chart_has_the_lanes_in_trouble_until_it_is_full():
    lanes = [node("node01"), *(web(bar(0, 60, "down"))._replace(name=f"web{number}") for number in range(40))]
    shown = [
        mermaid_gantt.section_name(lane, ENGLISH)
        for lane, _ in mermaid_gantt.lanes_with_trouble(lanes, MINUTE, ENGLISH)
    ]
    assert shown == [f"web{number}" for number in range(mermaid_gantt.MAX_ROWS)]
