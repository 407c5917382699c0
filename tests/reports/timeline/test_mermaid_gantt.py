"""The chart for tickets: each line must be one that the grammar of Mermaid's gantt reads as it is meant."""

import re
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from reports.content.report_data import Bar, Lane, Mark
from reports.markdown.mermaid_gantt import gantt, tick_interval
from reports.text.language import LANGUAGES, language_of

BEGIN = datetime(2026, 11, 23, 1, tzinfo=UTC)
TIME = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3}"
TASK = re.compile(
    rf"    (?P<text>[^:;#%\n]+) :(?P<tags>crit|done|active|active, crit|milestone, crit), (?P<begin>{TIME}), (?P<end>{TIME})"
)
SECTION = re.compile(r"    section [^:;#%\n]+")
# Words that begin a statement (gantt.jison); a text that begins with one would be taken for it.
STATEMENT = re.compile(
    r"\s*(gantt\b|topAxis\b|(section|title|click|call|href|dateFormat|todayMarker)\s|\d{4}-)", re.IGNORECASE
)
NAMES = (
    "gantt", "title a", "section a", "click a call b()", "a:b", "a;b", "#35;", "%% a", '%%{init: {"theme": "dark"}}%%',
    "a<br/>b", "```", "2026-11-23", "todayMarker off", "", ":", "a, b", "\x1b[31m", "\u202ea", "a\nb",
)  # fmt: skip


def at(seconds):
    return BEGIN + timedelta(seconds=seconds)


def failed(seconds, name="r_ip", node="node01", times=1):
    words = (("resource", name), ("operation", "start"), ("node", node))
    return Mark(at(seconds), "failed", words, (), times)


def chart(*lanes, focus=None, end=60, language="en"):
    timeline = SimpleNamespace(begin=BEGIN, end=at(end), focus=focus, lanes=lanes)
    return gantt(SimpleNamespace(timeline=timeline, zone_name="UTC"), language_of(language))


def tasks(lines):
    return [(found["text"], found["tags"]) for line in lines if (found := TASK.fullmatch(line))]


def outage(name="r_ip", node="node01"):
    bars = (Bar(BEGIN, at(20), "started", node), Bar(at(20), at(32), "down"), Bar(at(32), at(60), "started", "node02"))
    return Lane(name, "resource", bars, (failed(25, name, node),))


def test_an_outage_is_red_between_where_the_resource_ran_and_where_it_runs():
    lines = chart(outage())
    assert lines[1] == "gantt"
    assert "    section r_ip" in lines
    assert tasks(lines) == [
        ("on node01", "done"),
        ("not running for 12 s", "crit"),
        ("failed start of r_ip on node01", "milestone, crit"),
        ("on node02", "active"),
    ]


def test_what_is_not_sure_is_not_shown_as_an_outage():
    lane = Lane(
        "r_ip", "resource", (Bar(BEGIN, at(20), "started", "node01"), Bar(at(20), at(60), "possibly", "node01"))
    )
    assert tasks(chart(lane)) == [("on node01", "done"), ("possibly running on node01", "active, crit")]


def test_rows_without_trouble_are_left_out():
    calm = Lane("r_web", "resource", (Bar(BEGIN, at(60), "started", "node01"),))
    assert not any("r_web" in line for line in chart(calm, outage()))
    assert chart(calm) == []


def test_the_chart_shows_the_time_of_the_incident_only():
    lines = chart(outage(), focus=(at(15), at(30)))
    assert tasks(lines)[0] == ("on node01", "done")
    assert tasks(lines)[1] == ("not running", "crit")
    assert {time for line in lines for time in re.findall(TIME, line)} >= {
        "2026-11-23 01:00:15.000",
        "2026-11-23 01:00:30.000",
    }


def test_a_repeated_failure_is_one_row():
    lane = Lane("r_ip", "resource", (), tuple(failed(number) for number in range(50)))
    assert tasks(chart(lane)) == [("failed start of r_ip on node01, 50 times", "milestone, crit")]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("name", NAMES)
def test_no_name_breaks_the_syntax(name, language):
    lines = chart(outage(name, name), language=language)
    assert lines[0] == '%%{init: {"gantt": {"leftPadding": 75}}}%%' or name
    assert len(tasks(lines)) == 4
    assert sum(bool(SECTION.fullmatch(line)) for line in lines) == 1
    assert len(lines) == 7 + 1 + 4
    assert not any(STATEMENT.match(text) for text, _ in tasks(lines))


def test_a_chart_has_a_bounded_length():
    lanes = [outage(f"r_{number}" * 50) for number in range(500)]
    lines = chart(*lanes)
    assert 20 < len(tasks(lines)) <= 32
    assert max(map(len, lines)) < 250


@pytest.mark.parametrize(
    ("seconds", "interval"),
    [(2, "1second"), (15, "2second"), (300, "1minute"), (7200, "30minute"), (86_400, "6hour"), (30 * 86_400, "1week")],
)
def test_ticks_do_not_overlap(seconds, interval):
    assert tick_interval(timedelta(seconds=seconds)) == interval
