"""Shortens what `lines` prints: repeats become one line with their count, and the kernel's lines appear once."""

from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator

from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_tolerances import LINES_OUT_OF_ORDER, RECURRENCE_PAUSE, SETTLED
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.routine import reports_trouble
from ha_report.logs.reader.message import LogMessage, shape_of
from ha_report.logs.reader.twins import twin_key
from reports.terminal.merged_messages import ShownMessage

# Numbers that tell things apart: node02, sdb1, corosync's "link: 1", an address.
_NUMBERED_NAME = lazy_compile(
    r"\b[A-Za-z][A-Za-z_]{1,40}\d{1,3}(?![\da-f])|\b(?:host|link|node|ring):? \d+|\b\d{1,3}(?:\.\d{1,3}){3}"
)


def folded(messages: Iterable[ShownMessage]) -> list[ShownMessage]:
    """Return the first message of each series of repeats, with their count.  A cited line always stays."""
    rows: list[ShownMessage] = []
    row_of: dict[Hashable, int] = {}
    for shown in messages:
        key = _repeat_key(shown.message)
        index = row_of.get(key)
        if index is not None and not shown.is_cited and _continues(rows[index], shown):
            rows[index] = rows[index]._replace(repeats=rows[index].repeats + 1, last_us=shown.time_us)
        else:
            row_of[key] = len(rows)
            rows.append(shown)
    return rows


def _repeat_key(message: LogMessage) -> Hashable:
    node, text = twin_key(message)
    return node, message.program, message.resource, shape_of(text), *_NUMBERED_NAME.findall(text[:MAX_QUOTE_LENGTH])


def _continues(series: ShownMessage, shown: ShownMessage) -> bool:
    """Say whether a repeat is no news.  The cluster's notices tell the course of each incident, so they soon are again."""
    if shown.is_trouble != series.is_trouble:
        return False
    is_notice = shown.message.is_from_cluster and not reports_trouble(shown.message)
    pause_us = shown.time_us - (series.last_us or series.time_us)
    return shown.is_standing or pause_us <= (SETTLED if is_notice else RECURRENCE_PAUSE)


def without_late_kernel_lines(
    messages: Iterable[LogMessage], is_cited: Callable[[LogMessage], bool]
) -> Iterator[LogMessage]:
    """Drop a kernel's line that another log had shortly before.  At a boot, each logger dates these lines as it starts."""
    unpaired: dict[Hashable, deque[LogMessage]] = {}
    for message in messages:
        if message.program == "kernel":
            earlier = unpaired.setdefault(twin_key(message), deque())
            while earlier and message.time_us - earlier[0].time_us > LINES_OUT_OF_ORDER:
                earlier.popleft()
            if earlier and _files_of(earlier[0]).isdisjoint(_files_of(message)) and not is_cited(message):
                earlier.popleft()
                continue
            earlier.append(message)
        yield message


def _files_of(message: LogMessage) -> set[str]:
    return {source.file for source in (message.source, *message.twins)}
