"""The timeline in a terminal: a line for each node and resource, a character for each stretch of time.

Each column shows the most severe state or event of its time.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from reports.content.report_data import Lane, Timeline
from reports.text.control_characters import one_line
from reports.text.language import ENGLISH, Language

COLUMNS, NAME_WIDTH = 60, 16  # on a terminal of 80 columns
MAX_NODES, MAX_RESOURCES = 8, 10  # lines
# The sign of each state, from the least to the most severe.  Capital letters stand for nodes.
STATE_SIGNS = {
    "online": "▒",
    "starting": "░",
    "shutdown": "░",
    "offline": "░",
    "booted": "b",
    "clone": "+",
    "multi-primary": "+",
    "standby": "s",
    "maintenance": "m",
    "busy": "~",
    "disabled": "o",
    "planned": "o",
    "removed": " ",
    "lost": " ",
    "fenced": " ",
    "cut-off": "p",
    "unclean": "u",
    "unsure": "?",
    "possibly": "?",
    "unserved": "_",
    "not-promoted": "_",
    "down": "_",
    "apart": "+",
    "twice": "2",
    "promoted-twice": "2",
}
DC = "█"
MARK_SIGNS = {"cleaned": "c", "quorum-lost": "q", "fenced": "f", "lost": "l", "not-fenced": "!", "failed": "×"}
SIGN_MEANINGS = {
    "█": "DC",
    "▒": "online",
    "░": "starting or shut down",
    "b": "booted, outside the cluster",
    "s": "standby",
    "m": "maintenance",
    "p": "cut off",
    "u": "unclean",
    "l": "lost",
    "f": "fenced",
    "q": "quorum lost",
    "!": "fencing failed",
    "o": "stopped on purpose",
    "?": "possibly running",
    "_": "down",
    "+": "on several nodes",
    "2": "runs or is promoted more than once",
    "~": "many changes",
    "c": "clean-up",
    "×": "failed",
}
BLOCKS = " ▁▂▃▄▅▆▇█"
TO_ASCII = str.maketrans({"▒": "-", "░": ".", "█": "#", "×": "x", **dict(zip("▁▂▃▄▅▆▇", "..::||#", strict=True))})
FAILURE_CHARACTERS = frozenset("×!lfq2_x?")
FAILURE_SIGNS = "[×!lfq2_x?]+"


class PlotRow(NamedTuple):
    """A lane of the timeline as text."""

    name: str
    cells: str
    has_failure: bool


def rows(timeline: Timeline, encoding: str = "utf-8", say: Language = ENGLISH, columns: int = COLUMNS) -> list[PlotRow]:
    """Return the lines of the timeline, in ASCII where `encoding` lacks the blocks."""
    lines = [
        *_limit_rows([_row(lane, timeline, columns) for lane in _node_lanes(timeline)], MAX_NODES),
        *_limit_rows([_row(lane, timeline, columns) for lane in _resource_lanes(timeline)], MAX_RESOURCES),
        _density_row(timeline, say, columns),
    ]
    if can_encode_plot(encoding):
        return lines
    return [row._replace(cells=row.cells.translate(TO_ASCII)) for row in lines]


def omitted_lane_counts(timeline: Timeline) -> list[int]:
    """Return the numbers of nodes and of resources that do not fit into the plot."""
    lanes = ((_node_lanes(timeline), MAX_NODES), (_resource_lanes(timeline), MAX_RESOURCES))
    return [max(len(of_kind) - most, 0) for of_kind, most in lanes]


def can_encode_plot(encoding: str) -> bool:
    """Return whether an encoding has the characters of the plot."""
    try:
        "".join((*BLOCKS, *STATE_SIGNS.values(), *MARK_SIGNS.values())).encode(encoding)
    except UnicodeEncodeError, LookupError:
        return False
    return True


def _node_lanes(timeline: Timeline) -> list[Lane]:
    """Return the lanes of all nodes, in the order of their letters."""
    lanes = [*timeline.nodes, *(lane for lane in timeline.quiet_lanes if lane.kind == "node")]
    order = {name: number for number, name in enumerate(timeline.letters)}
    return sorted(lanes, key=lambda lane: order.get(lane.name, len(order)))


def _resource_lanes(timeline: Timeline) -> list[Lane]:
    """Return the lanes of all resources, those that something happened to first; members of groups stay folded."""
    return [*timeline.resources, *(lane for lane in timeline.quiet_lanes if lane.kind != "node")]


def _limit_rows(lines: list[PlotRow], most: int) -> list[PlotRow]:
    """Return at most `most` lines in their order; those with a failure are kept first."""
    if len(lines) <= most:
        return lines
    kept = sorted(sorted(range(len(lines)), key=lambda number: not lines[number].has_failure)[:most])
    return [lines[number] for number in kept]


def _row(lane: Lane, timeline: Timeline, columns: int) -> PlotRow:
    cells = [" "] * columns
    rank = [-1] * columns
    order = [*STATE_SIGNS]
    for bar in lane.bars:
        if bar.is_dc and bar.state == "online":
            sign = DC
        elif bar.state == "maybe" and bar.node is None:  # on a node, its letter says more
            sign = STATE_SIGNS["possibly"]
        else:
            sign = STATE_SIGNS.get(bar.state) or _letter(bar.node, timeline.letters)
        if bar.state == "silent":
            continue
        severity = order.index(bar.state) if bar.state in STATE_SIGNS else 0
        for column in range(_column(bar.begin, timeline, columns), _column(bar.end, timeline, columns, last=True) + 1):
            if severity >= rank[column]:
                cells[column], rank[column] = sign, severity
    marks = [*MARK_SIGNS]
    for mark in sorted(
        (mark for mark in lane.marks if mark.kind in MARK_SIGNS), key=lambda mark: marks.index(mark.kind)
    ):
        cells[_column(mark.time, timeline, columns)] = MARK_SIGNS[mark.kind]
    text = "".join(cells)
    letter = timeline.letters.get(lane.name) if lane.kind == "node" else None
    name = one_line(lane.name)
    label = f"{letter} {name}" if letter else name
    return PlotRow(label, text, bool(FAILURE_CHARACTERS & set(text)))


def _letter(node: str | None, letters: Mapping[str, str]) -> str:
    """Return the letter of a node; "*" from the 27th on."""
    if node is None:
        return "*"
    letter = letters.get(node, "*")
    return letter if len(letter) == 1 else "*"


def _column(time: datetime, timeline: Timeline, columns: int, *, last: bool = False) -> int:
    """Return the column of a time; with `last`, the last column of a stretch that ends at that time."""
    if last:
        time -= timedelta(microseconds=1)
    part = (time - timeline.begin) / (timeline.end - timeline.begin)
    return min(max(int(part * columns), 0), columns - 1)


def _density_row(timeline: Timeline, say: Language, columns: int) -> PlotRow:
    """Return the number of log lines over time as a line of the plot."""
    coarse = next((density for density in timeline.density if density.bins >= 3 * columns), timeline.density[-1])
    sums = [0] * columns
    for number, count, _errors in coarse.counts:
        sums[number * columns // coarse.bins] += count
    most = max(sums)
    cells = "".join(BLOCKS[-(-count * (len(BLOCKS) - 1) // most)] if most else " " for count in sums)
    return PlotRow(say("log lines"), cells, has_failure=False)


def legend(lines: Sequence[PlotRow], timeline: Timeline, encoding: str = "utf-8", say: Language = ENGLISH) -> str:
    """Return the meaning of the signs in the lines."""
    shown = set("".join(row.cells for row in lines[:-1]))
    signs = {
        sign if can_encode_plot(encoding) else sign.translate(TO_ASCII): word for sign, word in SIGN_MEANINGS.items()
    }
    letters = sorted({letter for letter in timeline.letters.values() if letter in shown})
    meanings = [f"{sign} {say(word)}" for sign, word in signs.items() if sign in shown]
    if len(letters) > 1:
        meanings.append(say("{first} to {last} runs on that node", first=letters[0], last=letters[-1]))
    elif letters:
        meanings.append(say("{node} runs on that node", node=letters[0]))
    return ", ".join(meanings)


def short_name(name: str) -> str:
    """Return a name, without its middle if it is too long, as many names differ only in a number at the end."""
    most = NAME_WIDTH - 1
    half = most // 2
    return name if len(name) <= most else f"{name[: half - 1]}..{name[-half:]}"
