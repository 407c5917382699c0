"""The tool `around`: the lines of all logs near a moment, in order of time."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from ha_report.assistant.answers import BadArgument, count_fitting, tagged_answer, truncate
from ha_report.assistant.open_bundle import OpenBundle
from ha_report.assistant.repeats import Repeats
from ha_report.assistant.text_file import TextFile
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.incident import Window
from ha_report.incident.lines.quotes import is_routine
from ha_report.knowledge.base import is_harmless
from ha_report.times import SECOND
from parsers.logs.line_headers import fields_of
from parsers.logs.unknown_errors import DAEMONS

MAX_LINES = 50_000  # in the period
MAX_SIMILAR_LINES = 3  # lines of a file that differ only in their digits
_WIDTH = 360  # characters of a line
_DIGITS = lazy_compile(r"\d+")
# What Pacemaker says at the level notice about each transition, whatever is in it.
_BOOKKEEPING = lazy_compile(
    r"State transition |Calculated transition |Transition \d+ \(Complete=|Initiating \w+ operation |Requesting local execution "
    r"|Transition \d+ aborted by (?:status-|operation |transient_attributes|deletion of lrm)|Setting last-failure-"
    r"|Result of (?:probe operation for \S+ on \S+ not running|monitor operation for \S+ on \S+ ok)"
)
_CRON_JOB = lazy_compile(r"\) CMD \(")  # cron starts it; however often it does, it may be the trigger
# Redundant, since sudo also logs the command.
_SUDO_SESSION = lazy_compile(r"pam_\w+\(sudo(?:-i)?:session\): session (?:opened|closed) ")


class _Line(NamedTuple):
    time_us: int
    position: int  # among all lines, file by file
    file: TextFile
    number: int
    text: str

    @property
    def row(self) -> str:
        return f"{self.file.name}:{self.file.original_line_number(self.number)}: {truncate(self.text, _WIDTH)}"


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
    """Return the lines of a period; if they do not fit and no `skip` is given, those closest to the moment."""
    period = Window(moment_us - before_s * SECOND, moment_us + (after_s + 1) * SECOND - 1)
    all_lines = list(islice(_lines_in(bundle, bundle.select_files(node, name), period), MAX_LINES + 1))
    if len(all_lines) > MAX_LINES:
        raise BadArgument(f"The period has over {MAX_LINES:,} lines. Give fewer seconds, or a node or file.")
    lines = sorted(all_lines if routine else _informative_lines(all_lines, moment_us))
    if skip and skip >= len(lines):
        raise BadArgument(f"There are only {len(lines):,} lines: give a smaller skip.")
    if skip is None:
        closest = sorted(range(len(lines)), key=lambda index: _distance(lines[index], moment_us))
        skip = min(closest[: count_fitting(lines[index].row for index in closest)], default=0)
    end = skip + count_fitting(line.row for line in lines[skip:])
    heading = f"{len(lines):,} lines from {bundle.format_time(period.begin_us or 0)} to {bundle.format_time(period.end_us or 0)}."
    return tagged_answer(
        heading if all_lines else f"{heading} {bundle.coverage}",
        [line.row for line in lines[skip:end]],
        f"Cut: {skip:,} earlier lines. To get them, repeat the call with skip=0." * (skip > 0),
        f"Cut: {len(lines) - end:,} later lines. To go on, repeat the call with skip={end}." * (end < len(lines)),
        f"{len(all_lines) - len(lines):,} routine or repeated lines are left out; routine=true shows them."
        * (len(all_lines) > len(lines)),
    )


def _distance(line: _Line, moment_us: int) -> int:
    """Return how far a line is from a moment that is given to the second.  Causes come first, so later lines count as further."""
    return max(moment_us - line.time_us, 3 * (line.time_us - moment_us - SECOND), 0)


def _lines_in(bundle: OpenBundle, files: Sequence[TextFile], period: Window) -> Iterator[_Line]:
    position = 0
    for file in files:
        times = bundle.logs.get(file)
        if times is None or (file.link_target and file.link_target in files):
            continue
        for number in (number for page in times.pages(period) for number in page.numbers):
            if (time_us := times.time_of_line(number)) is not None and period.holds(time_us):
                position += 1
                yield _Line(time_us, position, file, number, file.line(number))


def _informative_lines(lines: Sequence[_Line], moment_us: int) -> list[_Line]:
    """Drop routine lines, duplicates from a node's other logs, and all but a few of each group of similar lines."""
    repeats, kept = Repeats(), []
    for line in lines:
        fields = fields_of(line.text[: 4 * _WIDTH])
        message = fields.message.strip()
        is_copy = repeats.is_repeat(line.file, line.time_us, fields)
        is_routine_line = (is_routine(line.text) and not _CRON_JOB.search(line.text)) or _SUDO_SESSION.search(line.text)
        is_chatter = fields.program in DAEMONS and (
            fields.level in ("info", "debug", "trace") or _BOOKKEEPING.match(message) or is_harmless(message)
        )
        if message and not (is_copy or is_chatter or is_routine_line):
            kept.append((line, _DIGITS.sub("0", fields.message)))
    counts: Counter[tuple[TextFile, str]] = Counter()
    informative = []
    for line, form in sorted(kept, key=lambda pair: _distance(pair[0], moment_us)):
        counts[line.file, form] += 1
        if counts[line.file, form] <= MAX_SIMILAR_LINES:
            informative.append(line)
    return informative
