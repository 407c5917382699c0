"""The tool `around`: the lines of all logs near a moment, in order of time."""

from collections import Counter
from collections.abc import Sequence
from heapq import merge
from itertools import islice
from typing import NamedTuple

from ha_report.assistant.answers import BadArgument, count_fitting, tagged_answer, truncate
from ha_report.assistant.open_bundle import OpenBundle
from ha_report.cluster.cluster_data import Window
from ha_report.common.times import SECOND
from ha_report.evidence.routine import reports_trouble
from ha_report.logs.reader.jobs import cron_job_in
from ha_report.logs.reader.message import LogMessage

MAX_LINES = 50_000  # in the period
MAX_SIMILAR_LINES = 3  # messages of a node that differ only in their numbers
_WIDTH = 360  # characters of a line
_TROUBLE_WIDTH = 1200  # the reason for an error often stands at the end of its line
_WEIGHT_OF_LATER = 3  # causes come before a moment, so a line after it counts as this many times as far


def around(
    bundle: OpenBundle,
    moment_us: int,
    before_s: int,
    after_s: int,
    node: str,
    name: str,
    skip: int | None,
    *,
    routine: bool,
) -> str:
    """Return the lines of a period; if they do not fit and no `skip` is given, the most relevant ones."""
    begin_us, end_us = moment_us - before_s * SECOND, moment_us + (after_s + 1) * SECOND - 1
    found = _messages_in(bundle, Window(begin_us, end_us), node, name, keep_duplicates=routine)
    if len(found) > MAX_LINES:
        raise BadArgument(f"The period has over {MAX_LINES:,} lines. Give fewer seconds, or a node or file.")
    messages = found if routine else _informative(bundle, found, moment_us)
    rows: list[str] = []
    for message in messages:
        rows += _rows_of(bundle, message)
    if skip and skip >= len(rows):
        raise BadArgument(f"There are only {len(rows):,} lines: give a smaller skip.")
    remarks = []
    if skip is None:
        shown = _most_relevant(rows, messages, moment_us)
        if cut := len(rows) - len(shown):
            remarks.append(f"Cut: {cut:,} less relevant lines. To get all in order, repeat the call with skip=0.")
    else:
        end = skip + count_fitting(rows[skip:])
        shown = rows[skip:end]
        if end < len(rows):
            remarks.append(f"Cut: {len(rows) - end:,} later lines. To go on, repeat the call with skip={end}.")
    if left_out := len(found) - len(messages):
        remarks.append(f"{left_out:,} routine or repeated lines are left out; routine=true shows them.")
    heading = f"{len(rows):,} lines from {bundle.format_time(begin_us)} to {bundle.format_time(end_us)}."
    if not found:
        heading += f" {bundle.coverage}"
    return tagged_answer(heading, shown, *remarks)


def _messages_in(
    bundle: OpenBundle, window: Window, node: str, name: str, *, keep_duplicates: bool
) -> list[LogMessage]:
    """Return the messages of the selected files in order of time, at most one more than `MAX_LINES`."""
    chosen = set(bundle.select_files(node, name))
    files = {file.name for file in chosen if file.link_target not in chosen}
    groups = [files]
    if keep_duplicates:
        # The reader drops a message that it has seen in another log of the same call, so read each log separately.
        groups = [{file} for file in sorted(files & bundle.reader.logs.keys())]
    streams = [bundle.reader.messages(window, files=group) for group in groups]
    by_time = merge(*streams, key=lambda message: message.time_us)
    return list(islice(by_time, MAX_LINES + 1))


def _most_relevant(rows: Sequence[str], messages: Sequence[LogMessage], moment_us: int) -> list[str]:
    """Return the most relevant `rows` that fit in an answer, in their order.  They are the lines of `messages`."""
    ranks: list[_Rank] = []
    for message in messages:
        ranks += [_rank(message, moment_us)] * len(message.lines)
    best_first = sorted(range(len(rows)), key=ranks.__getitem__)
    count = count_fitting(rows[index] for index in best_first)
    return [rows[index] for index in sorted(best_first[:count])]


def _rows_of(bundle: OpenBundle, message: LogMessage) -> list[str]:
    file = bundle.files[message.source.file]
    width = _TROUBLE_WIDTH if reports_trouble(message) else _WIDTH
    return [
        f"{file.name}:{file.original_line_number(line.line)}: {truncate(line.text, width)}" for line in message.lines
    ]


class _Rank(NamedTuple):
    is_minor: bool
    distance_us: int


def _rank(message: LogMessage, moment_us: int) -> _Rank:
    """Rank the errors of other programs first, as the report already covers the cluster's own messages."""
    is_minor = message.is_from_cluster or not reports_trouble(message)
    return _Rank(is_minor, _distance(message, moment_us))


def _distance(message: LogMessage, moment_us: int) -> int:
    """Return how far a line is from a moment that is given to the second; 0 within that second."""
    before_us = moment_us - message.time_us
    after_us = message.time_us - (moment_us + SECOND)
    return max(before_us, _WEIGHT_OF_LATER * after_us, 0)


def _informative(bundle: OpenBundle, messages: Sequence[LogMessage], moment_us: int) -> list[LogMessage]:
    """Drop routine messages, and all but the nearest few of each shape.

    A cron job never counts as routine: however often it runs, it may be the trigger.
    """
    counts: Counter[object] = Counter()
    kept = set()
    for message in sorted(messages, key=lambda message: _distance(message, moment_us)):
        counts[message.node, message.shape] += 1
        is_wanted = cron_job_in(message) is not None or not bundle.baseline.is_routine(message)
        if message.text and is_wanted and counts[message.node, message.shape] <= MAX_SIMILAR_LINES:
            kept.add(message.source)
    return [message for message in messages if message.source in kept]
