"""The affected rows of the timeline as a Mermaid chart, which GitHub and GitLab draw in a ticket.

The syntax is that of Mermaid's "gantt" (its grammar is gantt.jison): a section for each node or resource, and in it a line
for each state and failure.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from itertools import groupby
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.facts.model import Fact
from ha_report.wording.times import for_how_long
from reports.content.report_data import Bar, Lane, Mark, Report
from reports.markdown.escaping import shortened
from reports.text.control_characters import one_line
from reports.text.formatting import time_word
from reports.text.language import Language
from reports.timeline.layout import STEPS_S, bar_length_text

Window = tuple[datetime, datetime]

MAX_ROWS, MAX_IN_SECTION = 32, 8
LONGEST_NAME = 40  # characters of a name in the chart
MIN_DURATION_DIVISOR = 60  # a normal state that lasts less than 1/60 of the window is left out
MAX_TICKS = 8
CHARACTER_WIDTH, MARGIN, MIN_PADDING, MAX_PADDING = 7, 24, 75, 320  # pixels on the left, for the names of sections
# Texts of states; "{node}" is the node that runs a resource.
STATE_TEXTS = {
    "online": "online",
    "starting": "starting",
    "standby": "standby",
    "maintenance": "maintenance",
    "shutdown": "shut down",
    "booted": "booted, outside the cluster",
    "offline": "offline",
    "lost": "lost",
    "unclean": "unclean",
    "fenced": "fenced",
    "cut-off": "cut off",
    "started": "on {node}",
    "promoted": "promoted on {node}",
    "unpromoted": "unpromoted on {node}",
    "part": "partly running on {node}",
    "apart": "on several nodes",
    "clone": "on several nodes",
    "multi-primary": "promoted on several nodes",
    "promoted-twice": "promoted on several nodes",
    "down": "not running",
    "not-promoted": "not promoted",
    "unserved": "running, but failing its clients",
    "maybe": "may have been down",
    "planned": "stopped on purpose",
    "possibly": "possibly running on {node}",
    "unsure": "not known to be running",
    "disabled": "stopped on purpose",
    "removed": "removed from the configuration",
    "twice": "runs on two nodes at once",
    "parted": "the cluster is split: {node}",
}
TROUBLE_STATES = frozenset(
    {"lost", "unclean", "fenced", "cut-off", "down", "not-promoted", "unserved", "twice", "promoted-twice", "parted"}
)
DOUBTFUL_STATES = frozenset({"maybe", "possibly", "unsure"})
MARK_TEXTS = {
    "failed": "failed {operation} of {resource} on {node}",
    "not-fenced": "fencing failed",
    "fenced": "fenced",
    "lost": "lost",
    "quorum-lost": "quorum lost",
}
# In Mermaid these end a text or begin a comment or an entity; their full-width forms have no meaning.
LOOKALIKES = str.maketrans(
    {":": "∶", ";": "；", "#": "＃", "%": "％", "<": "＜", ">": "＞", "{": "｛", "}": "｝", "`": "ˋ"}
)
# A text must not begin with one of these words.
KEYWORD = lazy_compile(
    r"(?:acc(?:title|descr)|axisformat|call|click|dateformat|excludes|gantt|href|includes|inclusiveenddates|section"
    r"|tickinterval|title|todaymarker|topaxis|weekday|weekend|\d{4}-)",
    re.IGNORECASE,
)
DAY = 86_400
UNITS = (("month", 28 * DAY), ("week", 7 * DAY), ("day", DAY), ("hour", 3_600), ("minute", 60), ("second", 1))


class GanttRow(NamedTuple):
    """A line of the chart."""

    text: str
    tags: str  # "crit" is red, "active" lasts until the end, "done" ended before; "milestone" is one moment
    begin: datetime
    end: datetime
    outage: Fact | None = None  # gives the duration for the label, including its uncertainty

    @property
    def is_trouble(self) -> bool:
        """Whether it shows something that went wrong."""
        return "crit" in self.tags


def gantt(report: Report, say: Language) -> list[str]:
    """Return the chart around the incident, in the zone of the report's times; nothing if no row was affected."""
    if report.timeline is None:
        return []
    window = report.timeline.focus or (report.timeline.begin, report.timeline.end)
    shown = list(lanes_with_trouble(report.timeline.lanes, window, say))
    if not shown:
        return []
    names = [section_name(lane, say) for lane, _ in shown]
    lines = [*header_lines(window, names, say("Timeline ({zone})", zone=report.zone_name))]
    for name, (_, rows) in zip(names, shown, strict=True):
        lines += [f"    section {name}", *(task_line(row, say) for row in rows)]
    return lines


def lanes_with_trouble(lanes: Iterable[Lane], window: Window, say: Language) -> Iterator[tuple[Lane, list[GanttRow]]]:
    """Yield the lanes that something went wrong in, each with its rows, as many as a chart can show."""
    room = MAX_ROWS
    for lane in lanes:
        rows = rows_of(lane, window, say)
        if any(row.is_trouble for row in rows) and len(rows) <= room:
            room -= len(rows)
            yield lane, rows


def header_lines(window: Window, names: Sequence[str], title: str) -> Iterator[str]:
    """Yield the lines before the first section; a chart has 75 pixels for names unless it asks for more."""
    padding = min(max(CHARACTER_WIDTH * max(map(len, names)) + MARGIN, MIN_PADDING), MAX_PADDING)
    yield f'%%{{init: {{"gantt": {{"leftPadding": {padding}}}}}}}%%'
    yield "gantt"
    yield f"    title {mermaid_safe(title)}"
    yield "    dateFormat YYYY-MM-DD HH:mm:ss.SSS"
    axis_format = "%H:%M:%S" if window[0].date() == window[1].date() else "%m-%d %H:%M"
    yield f"    axisFormat {axis_format}"
    yield f"    tickInterval {tick_interval(window[1] - window[0])}"
    yield "    todayMarker off"


def tick_interval(span: timedelta) -> str:
    """Return the distance between ticks, "5second", of which at most MAX_TICKS fit into a chart."""
    step = next((step for step in STEPS_S if span.total_seconds() / step < MAX_TICKS), STEPS_S[-1])
    unit, size = next(((unit, size) for unit, size in UNITS if step >= size), ("second", step))
    return f"{round(step / size)}{unit}"


def rows_of(lane: Lane, window: Window, say: Language) -> list[GanttRow]:
    """Return the states and failures of a lane within the window, in order of time."""
    shortest = (window[1] - window[0]) / MIN_DURATION_DIVISOR
    bars = [*bar_rows(bar, window, say) for bar in lane.bars if bar.state in STATE_TEXTS]
    bars = merge_adjacent_rows(row for row in bars if row.is_trouble or row.end - row.begin >= shortest)
    troubles = {row.begin for row in bars if row.is_trouble}
    marks = [row for row in mark_rows(lane.marks, window, say) if row.begin not in troubles]
    rows = sorted([*(with_duration(row, window, say) for row in bars), *marks], key=lambda row: row.begin)
    # The first row says where things stood before the troubles.
    kept = rows[:1] + sorted(rows, key=lambda row: not row.is_trouble)[:MAX_IN_SECTION]
    return [row for row in rows if row in kept]


def bar_rows(bar: Bar, window: Window, say: Language) -> Iterator[GanttRow]:
    """Yield the part of a bar within the window."""
    begin, end = max(bar.begin, window[0]), min(bar.end, window[1])
    if begin < end:
        text = say(STATE_TEXTS[bar.state], node=short_name(bar.node or ""))
        if bar.state == "down" and bar.quantity:  # other members of the group ran for a part of the time
            text = say("interrupted")
        elif bar.state == "clone" and bar.quantity == 1:
            text = say("on one node")
        elif bar.state == "maybe" and bar.node:
            text = say("on {node} (may have been down)", node=short_name(bar.node))
        yield GanttRow(text, tags_of(bar.state, lasts=end == window[1]), begin, end, bar.outage)


def tags_of(state: str, *, lasts: bool) -> str:
    """Return how a state looks: trouble is red, what is doubtful has a red frame, the rest is grey once it is over."""
    if state in TROUBLE_STATES:
        return "crit"
    if state in DOUBTFUL_STATES:
        return "active, crit"
    return "active" if lasts else "done"


def merge_adjacent_rows(rows: Iterable[GanttRow]) -> list[GanttRow]:
    """Merge adjacent rows that have the same text."""
    merged: list[GanttRow] = []
    for row in rows:
        if merged and merged[-1].text == row.text and merged[-1].end == row.begin:
            merged[-1] = row._replace(begin=merged[-1].begin, outage=None)
        else:
            merged.append(row)
    return merged


def with_duration(row: GanttRow, window: Window, say: Language) -> GanttRow:
    """Add the duration to the text of a problem that began and ended within the window."""
    if not row.is_trouble or row.begin == window[0] or row.end == window[1]:
        return row
    if row.outage:
        return row._replace(text=f"{row.text} {say.text(for_how_long(row.outage.length))}".rstrip())
    length = bar_length_text(row.begin, row.end)
    return row._replace(text=say("{state} for {duration}", state=row.text, duration=length))


def mark_rows(marks: Sequence[Mark], window: Window, say: Language) -> Iterator[GanttRow]:
    """Yield the failures within the window; the same failure again and again is a single row."""
    inside = [mark for mark in marks if mark.kind in MARK_TEXTS and window[0] <= mark.time <= window[1]]
    for (kind, words), group in groupby(inside, key=lambda mark: (mark.kind, mark.words)):
        repeats = list(group)
        text = say(MARK_TEXTS[kind], **{name: short_name(word) for name, word in words})
        times = sum(mark.occurrences for mark in repeats)
        if times > 1:
            text = say("{what}, {count} times", what=text, count=f"{times:,}")
        yield GanttRow(text, "milestone, crit", repeats[0].time, repeats[0].time)


def section_name(lane: Lane, say: Language) -> str:
    """Return the name of a row's section."""
    name = say("partition") if lane.kind == "partitions" else short_name(lane.name)
    return mermaid_safe(name) or "?"


def task_line(row: GanttRow, say: Language) -> str:
    """Return a row as Mermaid reads it: text, tags, begin, end."""
    begin, end = (
        f"{say.text(time_word(time, dated=True))}.{time.microsecond // 1000:03}" for time in (row.begin, row.end)
    )
    text = mermaid_safe(row.text)
    if KEYWORD.match(text):
        text = f"– {text}"
    return f"    {text} :{row.tags}, {begin}, {end}"


def short_name(text: str) -> str:
    """Return a name that fits into the chart."""
    return shortened(one_line(text), LONGEST_NAME)


def mermaid_safe(text: str) -> str:
    """Return a text without the characters that have a meaning in Mermaid."""
    return re.sub(r"\s+", " ", one_line(text).translate(LOOKALIKES))
