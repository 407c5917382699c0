"""Finds out whether a long line holds up a symptom's regular expression."""

import re
import signal
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

from ha_report.files.safe_regex import when_used

FILLERS = ("a", "a_", "1", "a ", "a/", "/", "[", "/dev/", "external/", "fence_")
_SIZE = 8000  # characters: more than rules look at
_NOTICED_S = 0.06  # of the processor; quicker searches get no second look
_GIVE_UP_S = 3.0  # the time of "(a+)+b" doubles with each character
_WORDS = when_used(r"[A-Za-z/][A-Za-z '/:-]{3,}")
CraftedLine = tuple[str, str, str]  # its beginning, what is repeated, and its end


class _GivenUp(Exception):
    """A search does not end."""


def slow_line(pattern: re.Pattern[str], examples: Iterable[str]) -> str | None:
    """Return the short form of a line for which the time of a search grows faster than the line; None if none is found.

    It sets a timer, so it runs only in the main thread.
    """
    with _timer() as wind_up:
        for line in _crafted(pattern.pattern, tuple(examples)):
            try:
                wind_up()
                if _seconds(pattern, line, _SIZE) > _NOTICED_S and not _grows_evenly(pattern, line):
                    return _text(line, 20)
            except _GivenUp:
                return _text(line, 20)
    return None


def _crafted(regex: str, examples: tuple[str, ...]) -> Iterator[CraftedLine]:
    yield from (("", f"{example} ", "") for example in examples)
    for filler in FILLERS:
        yield "", filler, ""
        for example in examples:
            yield from ((example, filler, ""), ("", filler, example))
        for word in _WORDS.findall(regex):
            yield from ((word, filler, ""), ("", filler, word), ("", word + (filler * 40)[:40], ""))


def _text(line: CraftedLine, size: int) -> str:
    before, filler, after = line
    return before + (filler * (size // len(filler) + 1))[:size] + after


def _seconds(pattern: re.Pattern[str], line: CraftedLine, size: int) -> float:
    text, begin = _text(line, size), time.process_time()
    pattern.search(text)
    return time.process_time() - begin


def _grows_evenly(pattern: re.Pattern[str], line: CraftedLine) -> bool:
    """Say whether four times the length takes about four times as long, not 16; an odd measurement is repeated."""
    return any(_seconds(pattern, line, _SIZE) < 8 * _seconds(pattern, line, _SIZE // 4) + 0.01 for _ in range(3))


@contextmanager
def _timer() -> Iterator[Callable[[], object]]:
    """Give a function after whose last call _GivenUp is raised, once the processor has worked for _GIVE_UP_S."""

    def give_up(_number: int, _frame: object) -> None:
        raise _GivenUp

    before = signal.signal(signal.SIGVTALRM, give_up)
    try:
        yield lambda: signal.setitimer(signal.ITIMER_VIRTUAL, _GIVE_UP_S)
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)
