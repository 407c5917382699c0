"""The tool `search`: finds a pattern in the masked texts, in linear time thanks to RE2."""

import time
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import Any, NamedTuple

import re2

from ha_report.assistant.answers import (
    MAX_ANSWER_LENGTH,
    BadArgument,
    count_fitting,
    tagged_answer,
    truncate,
)
from ha_report.assistant.file_tools import is_scheduler_input, legends
from ha_report.assistant.open_bundle import OpenBundle
from ha_report.cluster.cluster_data import ALL_TIMES, Window
from ha_report.cluster.model.core import Evidence
from ha_report.common.times import SECOND
from ha_report.files.bundle_format import first_names
from ha_report.logs.reader.text_file import TextFile, TextPage
from ha_report.logs.reader.twins import twin_key

TIME_LIMIT_S = 10
MAX_COUNTED_MATCHES = 2000  # matches beyond those that are skipped
_LARGEST_PROGRAM = 2000  # instructions of RE2; at worst each is run for each byte
_LONGEST_PATTERN = 1000
_MAX_FILES = 20  # of which the matches are counted in an answer


class _Match(NamedTuple):
    file: TextFile
    number: int
    column: int


class _Repeats:
    """The matches so far, by which those in a node's other logs are known."""

    def __init__(self, bundle: OpenBundle) -> None:
        self._reader = bundle.reader
        self._first_in: dict[object, TextFile] = {}
        self.count = 0

    def is_repeat(self, file: TextFile, number: int, time_us: int) -> bool:
        message = self._reader.message_of([Evidence(file.name, number, file.line(number))], time_us)
        is_repeat = self._first_in.setdefault((time_us // SECOND, twin_key(message)), file) is not file
        self.count += is_repeat
        return is_repeat


class _OutOfTime(Exception):
    """The search reached its time limit; the message has the file and line."""


def search(bundle: OpenBundle, pattern: str, node: str, name: str, period: Window, context: int, skip: int) -> str:
    """Return the lines that match: those of logs first, those of scheduler inputs last."""
    regex, chosen = _compile_pattern(pattern), bundle.select_files(node, name)
    files = [file for file in chosen if file.pages and (period == ALL_TIMES or file in bundle.logs)]
    files = [file for file in files if file.link_target is None or file.link_target not in files]
    files.sort(key=lambda file: (file not in bundle.logs, is_scheduler_input(file)))
    matches: list[_Match] = []
    repeats = _Repeats(bundle)
    remarks = []
    if period != ALL_TIMES:
        remarks.append("With since or until, only lines of logs that have a time are searched.")
    try:
        for match in islice(_matches(bundle, files, regex, period, repeats), skip + MAX_COUNTED_MATCHES):
            matches.append(match)  # noqa: PERF402 - those before the exception are kept
        is_complete = len(matches) < skip + MAX_COUNTED_MATCHES
    except _OutOfTime as place:
        is_complete = False
        remarks.append(
            f"Stopped after {TIME_LIMIT_S} s, in {place}. Give a simpler pattern, or a node, file or period."
        )
    if skip and skip >= len(matches) and is_complete:
        raise BadArgument(f"There are only {len(matches):,} matches: give a smaller skip.")
    shown = matches[skip : skip + count_fitting(_passages(matches[skip:], context), MAX_ANSWER_LENGTH * 3 // 4)]
    if (end := skip + len(shown)) < len(matches):
        counts = [f"{file.name} {count}" for file, count in Counter(match.file for match in matches).items()]
        remarks.append(f"Cut. Narrow the search, or repeat the call with skip={end}.")
        so_far = "" if is_complete else " so far"
        remarks.append(f"Matches{so_far} by file: {first_names(counts, _MAX_FILES)}.")
    if repeats.count:
        remarks.append(
            f"{repeats.count:,} repeats in other logs of the same node are left out; `file` searches one log."
        )
    remarks += legends(match.file for match in shown)
    at_least = "" if is_complete else "At least "
    heading = f"{at_least}{len(matches):,} matching lines in {len(files):,} files searched."
    return tagged_answer(heading, [*filter(None, _passages(shown, context))], *remarks)


def _compile_pattern(pattern: str) -> Any:
    if not 0 < len(pattern) <= _LONGEST_PATTERN:
        raise BadArgument(f"Give a pattern of 1 to {_LONGEST_PATTERN:,} characters, such as denied|refused.")
    options = re2.Options()
    options.case_sensitive, options.never_nl, options.never_capture, options.log_errors = False, True, True, False
    try:
        regex = re2.compile(b"(?m)" + pattern.encode("utf-8", "replace"), options)
    except re2.error as error:
        reason = error.args[0].decode("utf-8", "replace").replace("(?m)", "", 1)
        raise BadArgument(
            f"The pattern is not valid in RE2: {truncate(reason, 200)}. Put a backslash before ( ) [ ] + * ? to find these"
            " characters. Look-around and back-references are not supported."
        ) from error
    if regex.programsize > _LARGEST_PROGRAM:
        raise BadArgument("The pattern would run too long. Use fewer alternatives, and * or + instead of large counts.")
    return regex


def _matches(
    bundle: OpenBundle, files: Sequence[TextFile], regex: Any, period: Window, repeats: _Repeats
) -> Iterator[_Match]:
    deadline = time.monotonic() + TIME_LIMIT_S
    for file in files:
        times = bundle.logs.get(file)
        pages = times.pages(period) if times and period != ALL_TIMES else file.pages
        for page in pages:
            if time.monotonic() > deadline:
                raise _OutOfTime(f"{file.name} at line {file.original_line_number(page.first)}")
            for number, column in _matches_in_page(page, regex):
                time_us = times.time_of_line(number) if times else None
                if time_us is None:
                    is_wanted = period == ALL_TIMES
                else:
                    is_wanted = period.holds(time_us) and not repeats.is_repeat(file, number, time_us)
                if is_wanted:
                    yield _Match(file, number, column)


def _matches_in_page(page: TextPage, regex: Any) -> Iterator[tuple[int, int]]:
    """Yield the number of each line that matches, and the characters before its first match."""
    text, offset, number = page.text(), 0, page.first
    while offset <= len(text) and (match := regex.search(text, offset)):
        start = match.start()
        number += text.count(b"\n", offset, start)
        yield number, len(text[text.rfind(b"\n", 0, start) + 1 : start].decode("utf-8", "replace"))
        end = text.find(b"\n", start)
        offset = len(text) + 1 if end < 0 else end + 1
        number += 1


def _passages(matches: Sequence[_Match], context: int) -> Iterable[str]:
    """Yield each match with those lines around it that are not shown yet, as grep -n writes them."""
    columns = {(match.file, match.number): match.column for match in matches}
    last_file, last_number = None, 0
    for file, number, _ in matches:
        first_unshown = last_number + 1 if file is last_file else 1
        first = max(number - context, first_unshown)
        rows = []
        if context and last_file and (file is not last_file or first > last_number + 1):
            rows = ["--"]
        last_file, last_number = file, min(number + context, file.length)
        for line_number in range(first, last_number + 1):
            mark = ":" if (file, line_number) in columns else "-"
            rows.append(
                f"{file.name}:{file.original_line_number(line_number)}{mark} {truncate(file.line(line_number), at=columns.get((file, line_number), 0))}"
            )
        yield "\n".join(rows)
