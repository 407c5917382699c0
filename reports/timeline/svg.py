"""Writes the bars and marks of the timeline as SVG; timeline_lanes.js draws the same.

A page has thousands of them, and a template takes several times as long.  Only their sentences come from a template,
timeline_words.html.j2.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import cached_property
from typing import NamedTuple

from markupsafe import Markup, escape

from ha_report.cluster.model.core import Evidence
from ha_report.common.times import instant
from ha_report.wording.times import for_how_long, since_phrase
from reports.content.report_data import Bar, Lane, Mark, Timeline
from reports.text.formatting import clock_text
from reports.timeline.lane_members import with_members
from reports.timeline.layout import (
    TOP_MARGIN,
    BarLabel,
    Box,
    ShownMark,
    TimelineLayout,
    bar_length_text,
    evidence_text,
    first_row,
    span_text,
)

SentenceMacro = Callable[..., str]  # of the template; it escapes what it prints

_SNAPSHOT_SIGNS = {"online": "✓", "offline": "✕"}  # of a node that only one snapshot shows, for no length of time
HATCHINGS = {
    **dict.fromkeys(("maybe", "possibly", "unsure"), "hatch-down"),
    **dict.fromkeys(("silent", "busy", "unseen", "unmonitored"), "hatch"),
}
_STATES_ON_A_NODE = ("started", "promoted", "unpromoted", "part", "possibly", "maybe", "unserved")
_STATES_WITHOUT_TEXT = ("silent", "busy", "maybe", "unseen", "up", "planned", "unused", "unmonitored")
_SECTION_GAP = 11  # pixels between the lanes of nodes and of resources, in timeline_lanes.css
_SELECTOR_WORDS = ("how",)  # words of a mark that choose its sentence and do not appear in it


class Connection(NamedTuple):
    """The part of a vertical line that is in one lane."""

    time: datetime
    begins: bool = False  # in this lane
    points_here: bool = False
    continues: bool = False  # to the next lane


def connections(nodes: Sequence[Lane], resources: Sequence[Lane]) -> dict[int, list[Connection]]:
    """Return the segments of the lines from departed nodes to the resources that they ran, by `id` of the lane."""
    parts: dict[int, list[Connection]] = defaultdict(list)
    for number, node in enumerate(nodes):
        for time, names in node.departures:
            affected = [lane.name in names for lane in resources]
            if not any(affected):
                continue
            last = max(index for index, is_affected in enumerate(affected) if is_affected)
            parts[id(node)].append(Connection(time, begins=True, continues=True))
            for lane in nodes[number + 1 :]:
                parts[id(lane)].append(Connection(time, continues=True))
            for index, lane in enumerate(resources[: last + 1]):
                parts[id(lane)].append(Connection(time, points_here=affected[index], continues=index < last))
            for lane in resources[:last]:
                for member in with_members(lane.members):
                    parts[id(member)].append(Connection(time, continues=True))
    return parts


class _BarWords(NamedTuple):
    """The texts of a bar, which do not depend on the scale."""

    text: str
    short: str
    title: str
    attributes: str


@dataclass(eq=False, repr=False)
class SvgWriter:
    """Writes what a lane contains; everything is escaped."""

    layout: TimelineLayout
    printed: Callable[[str], str]  # a text as the page prints it, in its language
    day: date | None  # the day that times need not repeat
    in_english: str  # the attribute of elements that quote logs
    folder: str = ""  # the common folder of all files, which the page omits
    excerpt_of: Timeline | None = None  # the whole timeline, if `layout` shows only a part of it
    _sentences: dict[tuple[object, ...], str] = field(default_factory=dict)  # with placeholders for the words of a mark
    _lengths: dict[timedelta, str] = field(default_factory=dict)
    _bar_words: dict[tuple[object, ...], _BarWords] = field(default_factory=dict)

    def for_excerpt(self, layout: TimelineLayout) -> SvgWriter:
        """Return a writer for a part of the timeline.  It leaves the length of an outage to the state above it."""
        return replace(self, layout=layout, excerpt_of=self.layout.timeline)

    def bars(
        self, name: str, bars: Iterable[Bar], mark_extents: Sequence[tuple[float, int, int]], state_macro: SentenceMacro
    ) -> Markup:
        """Return the bars of the lane `name`, with text where the marks at `mark_extents` leave room."""
        bars, subject = list(bars), self.printed(name)
        height = self.layout.height(bars)
        elements = (self._bar_element(subject, bar, mark_extents, height, state_macro) for bar in bars)
        return Markup("".join(elements))  # noqa: S704 -- each part of it is escaped

    def marks(self, marks: Iterable[ShownMark], middle: int, sentence: SentenceMacro) -> Iterator[Markup]:
        """Yield the marks of a lane, `middle` pixels below its top."""
        for shown in marks:
            yield Markup(self._mark_element(shown, middle, self._sentence(shown.mark, sentence)))  # noqa: S704 -- as above

    def _bar_element(
        self,
        subject: str,
        bar: Bar,
        mark_extents: Sequence[tuple[float, int, int]],
        height: int,
        state_macro: SentenceMacro,
    ) -> str:
        layout, words = self.layout, self._words_of(bar, state_macro)
        text = words.short if self.excerpt_of and bar.state == "down" else words.text
        box, label = layout.box(bar, height), layout.bar_label(bar, text, words.short, mark_extents)
        roomy = " roomy" if label.fits_phone else ""
        dc_class = " dc" if bar.is_dc else ""
        frame = f'x="{box.x}" width="{box.width}" y="{box.y}" height="{box.height}"'
        hatch = f'<rect {frame} fill="url(#{HATCHINGS[bar.state]})"/>' if bar.state in HATCHINGS else ""
        tracks = _data_attribute("tracks", bar.tracks) if bar.tracks > 1 else ""
        rows = _data_attribute("rows", layout.row_ids([bar.evidence])) if bar.evidence else ""
        description = self._desc_element([bar.evidence]) if bar.evidence else ""
        return (
            f'<g class="bar {bar.state}{dc_class}{roomy}"{_data_attribute("text", text)}{words.attributes}'
            f' data-a="{layout.offset(bar.begin)}" data-b="{layout.offset(bar.end)}"{tracks}{rows}'
            f"><title>{subject}: {words.title}</title>"
            f'{description}<rect class="body" {frame}/>{hatch}'
            f"{_bar_text(label, box, text, words.short)}</g>\n"
        )

    def _words_of(self, bar: Bar, state_macro: SentenceMacro) -> _BarWords:
        """Return the words of a bar, which the timeline and all its excerpts share."""
        times = bar.begin, bar.end, bar.begin.tzinfo
        key = times, bar.state, bar.node, bar.is_dc, bar.quantity, bar.facts, id(bar.outage)
        words = self._bar_words.get(key)
        if words is None:
            words = self._bar_words[key] = self._new_words(bar, state_macro)
        return words

    def _new_words(self, bar: Bar, state_macro: SentenceMacro) -> _BarWords:
        text, short = self._bar_labels(bar, state_macro)
        if bar.begin == bar.end:  # only one snapshot shows it
            time = clock_text(bar.begin, self.day)
        else:
            length = text if bar.state == "down" and bar.facts else self._length_of(bar)
            time = f"{span_text(bar.begin, bar.end, self.day)} ({length})"
        is_over = bar.end < (self.excerpt_of or self.layout.timeline).end
        worded_state = "down-since" if bar.state == "down" and not is_over else bar.state
        state = str(state_macro(worded_state, bar.is_dc, bar.node, bar.quantity)).strip()
        attributes = _data_attribute("short", short) + _data_attribute("node", self._node_of(bar))
        return _BarWords(text, short, f"{state}, {time}", attributes)

    def _length_of(self, bar: Bar) -> str:
        length = bar.end - bar.begin
        if length not in self._lengths:
            self._lengths[length] = self.printed(bar_length_text(bar.begin, bar.end))
        return self._lengths[length]

    def _outage_texts(self, bar: Bar, state_macro: SentenceMacro) -> tuple[str, str]:
        """Return the long and the short label of an outage's bar."""

        def clock(time_us: int) -> str:
            return clock_text(instant(time_us).astimezone(bar.begin.tzinfo).replace(microsecond=0), self.day)

        outage, short = bar.outage, str(state_macro("down-short", bar.is_dc, "", 0, brief=True)).strip()
        if not outage:
            return short, short
        time = since_phrase(outage.begin, clock) if outage.lasts else for_how_long(outage.length)
        if not time:
            return short, short
        return str(state_macro("down", bar.is_dc, self.printed(time), 0, brief=True)).strip(), short

    def _bar_labels(self, bar: Bar, state_macro: SentenceMacro) -> tuple[str, str]:
        """Return the text in a bar, and a short one for where that does not fit."""
        if bar.state == "down":
            return self._outage_texts(bar, state_macro)
        if bar.state in _STATES_WITHOUT_TEXT:
            return "", ""
        words = str(state_macro(bar.state, bar.is_dc, bar.node, bar.quantity, brief=True)).strip()
        if bar.begin == bar.end:  # it has room only for a sign
            sign = _SNAPSHOT_SIGNS.get(bar.state, "")
            return f"{sign} {words}".strip(), sign
        if bar.state == "possibly":  # the node's name alone would read as uptime
            return words, str(state_macro("possibly-short", bar.is_dc, "", 0, brief=True)).strip()
        return words, self._node_of(bar)

    def _node_of(self, bar: Bar) -> str:
        """Return the node on which a bar shows a resource; "" for other bars."""
        return self.printed(bar.node) if bar.node and bar.state in _STATES_ON_A_NODE else ""

    @cached_property
    def _connections(self) -> dict[int, list[Connection]]:
        return connections(self.layout.timeline.nodes, self.layout.timeline.resources)

    def connections(self, lane: Lane, height: int) -> Iterator[Markup]:
        """Yield a lane's segments of the lines from departed nodes; its bars are `height` pixels high."""
        for part in self._connections.get(id(lane), ()):
            x = self.layout.x_attribute(part.time)
            begin = TOP_MARGIN + height // 2 if part.begins else -_SECTION_GAP
            end = height + 2 * TOP_MARGIN + _SECTION_GAP if part.continues else TOP_MARGIN
            if part.points_here:
                tip = f'<svg class="at" x="{x}" y="{TOP_MARGIN}"><path class="tip" d="M-4-7H4L0 0z"/></svg>'
            else:
                tip = ""
            yield Markup(  # noqa: S704 -- only numbers
                f'<g class="cause" data-t="{self.layout.offset(part.time)}">'
                f'<line x1="{x}" x2="{x}" y1="{begin}" y2="{end}"/>{tip}</g>'
            )

    def _sentence(self, mark: Mark, sentence: SentenceMacro) -> str:
        """Return the sentence of a mark; the macro runs once for marks with the same kinds of words."""
        if mark.occurrences > 1:
            return str(sentence(mark)).strip()
        key = mark.kind, *((name, word if name in _SELECTOR_WORDS else bool(word)) for name, word in mark.words)
        if key not in self._sentences:
            placeholders = (
                (name, word if name in _SELECTOR_WORDS else word and f"%({name})s") for name, word in mark.words
            )
            self._sentences[key] = str(sentence(mark._replace(words=tuple(placeholders)))).strip()
        return self._sentences[key] % {name: self.printed(word) for name, word in mark.words}

    def _mark_element(self, shown: ShownMark, middle: int, sentence: str) -> str:
        """Return a mark; one that is hidden below another gets its sign from timeline_lanes.js once there is room."""
        layout, mark = self.layout, shown.mark
        rows = layout.row_ids(mark.evidence)
        failed_on = self.printed(dict(mark.words)["node"]) if mark.kind == "failed" else ""
        under = "" if shown.occurrences else " under"
        glyph = _mark_glyph(shown, layout.x_attribute(mark.time), middle) if shown.occurrences else ""
        return (
            f'<a class="mark {mark.kind}{under}" href="#{first_row(rows)}"'
            f'{_data_attribute("node", failed_on)} data-t="{layout.offset(mark.time)}" data-n="{mark.occurrences}"'
            f"{_data_attribute('rows', rows)}><title>{clock_text(mark.time, self.day)} {sentence}</title>"
            f"{self._desc_element(mark.evidence)}{glyph}</a>\n"
        )

    def _desc_element(self, evidence: Sequence[Evidence]) -> str:
        return f"<desc{self.in_english}>{escape(evidence_text(evidence, self.folder))}</desc>\n"


def _data_attribute(name: str, value: object) -> str:
    """Return a data attribute; "" if it has no value."""
    return f' data-{name}="{value}"' if value else ""


def _bar_text(label: BarLabel, box: Box, text: str, short: str) -> str:
    """Return the text in a bar: the whole text, or only the short one."""
    if not label.fits:
        return ""
    is_long = label.fits == "long"
    centred = "" if is_long and label.dx else ' class="short"'
    dx = f' dx="{label.dx}"' if label.dx else ""
    narrow = ""
    if label.phone_x:
        narrow = f'<text class="short phone" x="{label.phone_x}" y="{box.baseline}">{short}</text>'
    content = text if is_long else short
    return f'<text{centred} x="{label.x}"{dx} y="{box.baseline}">{content}</text>{narrow}'


def _mark_glyph(shown: ShownMark, x: str, y: int) -> str:
    """Return the sign of a mark, with the number of events that it stands for."""
    times = shown.occurrences if shown.occurrences > 1 else ""
    return (
        f'<svg class="at" x="{x}" y="{y}"><circle class="hit" r="11"/><use href="#glyph-{shown.mark.kind}"/>'
        f'<text class="times" x="8" y="-4">{times}</text></svg>'
    )
