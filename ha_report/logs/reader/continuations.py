"""Decides which lines belong together.

Headers and indentation show where a message ends, from any place in a log.  The words of a passage also show its
statements: an error with its DETAIL, its HINT or its stack trace, even if these were logged one by one.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.lines.message_form import clause_of, is_complaint, is_generic_error
from ha_report.logs.lines.message_gist import (
    DETAIL_OR_HINT,
    EXCEPTION,
    TRACEBACK,
    MultilineMessage,
    gist_of,
    is_banner,
    is_stack_frame,
)
from ha_report.logs.reader.line_times import LineTimes
from ha_report.logs.reader.message import is_cluster_program

PROCESS_TAG = lazy_compile(r" ([^\s\[]{1,80})\[\d+\]: ")
# What follows the header in the later lines of a stack trace or a report.
_CONTINUES = lazy_compile(r"\]: (?:[ \t]|#011|Caused by: |[\w$.]+(?:Error|Exception)(?::|$))")
_PADDING_PROGRAMS = ("sbd", "sudo")  # like the cluster and its agents, they indent the first word of any message
_INDENTED = lazy_compile(r"(?:[^\[]{0,120}\[\d+\]: )?(?:[ \t]|#011)")  # also behind the header of a system log


def continues_behind_header(log: LineTimes, number: int, text: str) -> bool:
    """Say whether a line of a system log continues what the same process wrote in the line above."""
    if "]: " not in text or number == 1 or not _CONTINUES.match(text, text.find("]: "), MAX_QUOTE_LENGTH):
        return False
    tag = PROCESS_TAG.search(text, 0, MAX_QUOTE_LENGTH)
    if tag is None or is_cluster_program(tag[1]) or tag[1].endswith(")") or tag[1] in _PADDING_PROGRAMS:
        return False
    above_us, time_us = log.written_time(number - 1), log.written_time(number)
    if above_us is None or time_us is None:
        return False
    return tag[0] in log.file.line(number - 1) and abs(time_us - above_us) <= SECOND


def statements_in(lines: Sequence[tuple[str, str]]) -> Iterator[MultilineMessage]:
    """Yield what one program states in consecutive lines; each line is a pair of its full text and its message."""
    first = 0
    for index in range(1, len(lines) + 1):
        if index == len(lines) or not _continues_statement(lines[first], lines[index - 1], lines[index]):
            yield gist_of(range(first, index), [message[:MAX_QUOTE_LENGTH] for _, message in lines[first:index]])
            first = index


def _continues_statement(head: tuple[str, str], previous: tuple[str, str], line: tuple[str, str]) -> bool:
    text, message = line
    is_indented = _INDENTED.match(text) is not None
    if TRACEBACK in head[1]:  # the exception is the first line that is not indented
        return previous is head or _INDENTED.match(previous[0]) is not None
    if TRACEBACK in message:
        return False
    if is_banner(head[1][:MAX_QUOTE_LENGTH]):
        return _is_of_same_process(head[0], text)
    if previous is head and _is_split_error(head[1], message):
        return True
    if (
        is_stack_frame(message)
        or DETAIL_OR_HINT.search(message[:MAX_QUOTE_LENGTH])
        or message.lstrip().startswith("Caused by: ")
    ):
        return True
    if (match := EXCEPTION.match(message[:MAX_QUOTE_LENGTH])) and match["of_ruby"]:
        return is_stack_frame(previous[1])
    is_exception_of_head = match is not None and previous is head and not EXCEPTION.match(head[1][:MAX_QUOTE_LENGTH])
    return is_exception_of_head or (is_indented and not _INDENTED.match(head[0]))


def _is_of_same_process(first: str, second: str) -> bool:
    tags = [tag[0] if (tag := PROCESS_TAG.search(line, 0, MAX_QUOTE_LENGTH)) else None for line in (first, second)]
    return tags[0] == tags[1]


def _is_split_error(first: str, second: str) -> bool:
    """Say whether one error spans two lines: the first names the object, and the second says what is wrong with it."""
    return is_complaint(first[:MAX_QUOTE_LENGTH]) and (first.endswith(":") or is_generic_error(clause_of(second)))
