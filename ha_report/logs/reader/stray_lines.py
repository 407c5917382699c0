"""Finds the span of some lines without relying on their order, as a log may have a line from long before or after."""

from bisect import bisect_right
from functools import cache
from operator import attrgetter

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import MINUTE
from ha_report.logs.reader.line_times import LineTimes
from ha_report.logs.reader.text_file import TextPage

_FEW_LINES = 128  # each of which is dated
_FEW_MINUTES, _MONTH_BYTES = 30, len(b"\nNov")
# A line up to the minute of its time, or of its seconds since 1970; the whole of a line in JSON or logfmt.
_UP_TO_MINUTE = lazy_compile(rb"\n(?:\[?1\d{8}|(?:\{|level=).*|(?:[^\n:]{0,60}:){1,4}?\d\d(?=:\d\d(?!:\d)))")


class WholeSpans:
    """The spans of lines, from all of their times."""

    def __init__(self) -> None:
        self._bounds_of_page = cache(_bounds_of_page)

    def span_of(self, log: LineTimes, numbers: range) -> tuple[int, int] | None:
        """Return times between which all the lines `numbers` of `log` were written; None if none has a time."""
        if len(numbers) <= _FEW_LINES:
            times = list(filter(None, log.written_times(numbers)))
        else:
            pages = log.file.pages
            begin, end = (bisect_right(pages, each, key=attrgetter("first")) for each in (numbers[0], numbers[-1]))
            times = [*self._bounds_of_page(log, page) for page in pages[begin - 1 : end]]
            times += log.span_of(numbers, MINUTE) or ()  # a vendor's trace may write its times in another form
        return (min(times), max(times)) if times else None


def _bounds_of_page(log: LineTimes, page: TextPage) -> tuple[int, ...]:
    """Return the bounds of the times in `page`, from one line of each minute; nothing if it has no times."""
    text, number, position, times = b"\n" + page.text(), page.first, 0, []
    if _is_in_order(text):  # several times as fast as the search below
        return log.span_of(page.numbers, MINUTE) or ()
    for beginning in dict.fromkeys(_UP_TO_MINUTE.findall(text)):
        found = text.find(beginning, position)
        number += text.count(b"\n", position, found)
        position = found
        times.append(log.written_time(number))
    known = list(filter(None, times))
    return (min(known) - MINUTE, max(known) + MINUTE) if known else ()


def _is_in_order(text: bytes) -> bool:
    """Say whether the lines of `text`, each after a newline, are of a few rising minutes of one month."""
    position, previous = 0, b""
    for _ in range(_FEW_MINUTES):
        minute = _UP_TO_MINUTE.match(text, position)
        if minute is None or minute[0] <= previous or not minute[0].startswith(previous[:_MONTH_BYTES]):
            return False
        previous, last = minute[0], text.rfind(minute[0])
        if text.count(previous, position, last) != text.count(b"\n", position, last):
            return False
        if (position := text.find(b"\n", last + 1)) < 0:
            return True
    return False
