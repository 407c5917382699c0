"""Detects regexes whose search time grows faster than the length of a line (catastrophic backtracking)."""

import re
import signal
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

from ha_report.common.safe_regex import lazy_compile

FILLERS = ("a", "a_", "1", "a ", "a/", "/", "[", "/dev/", "external/", "fence_")
_LINE_LENGTH = 8000  # characters: more than rules look at
_SUSPICIOUS_S = 0.06  # CPU time; only slower searches are measured again
_GIVE_UP_S = 3.0  # the time of "(a+)+b" doubles with each character
_WORDS = lazy_compile(r"[A-Za-z/][A-Za-z '/:-]{3,}")
CraftedLine = tuple[str, str, str]  # its beginning, what is repeated, and its end


class _SearchTimeout(Exception):
    """A search exceeded its time limit."""


def find_slow_line(pattern: re.Pattern[str], examples: Iterable[str]) -> str | None:
    """Return a shortened line on which `pattern` takes more than linear time; None if none is found.

    It sets a timer, so it runs only in the main thread.
    """
    with _timer() as restart_timer:
        for line in _crafted_lines(pattern.pattern, tuple(examples)):
            try:
                restart_timer()
                if _search_seconds(pattern, line, _LINE_LENGTH) > _SUSPICIOUS_S and not _grows_linearly(pattern, line):
                    return _build_line(line, 20)
            except _SearchTimeout:
                return _build_line(line, 20)
    return None


def _crafted_lines(regex: str, examples: tuple[str, ...]) -> Iterator[CraftedLine]:
    yield from (("", f"{example} ", "") for example in examples)
    for filler in FILLERS:
        yield "", filler, ""
        for example in examples:
            yield from ((example, filler, ""), ("", filler, example))
        for word in _WORDS.findall(regex):
            yield from ((word, filler, ""), ("", filler, word), ("", word + (filler * 40)[:40], ""))


def _build_line(line: CraftedLine, size: int) -> str:
    before, filler, after = line
    return before + (filler * (size // len(filler) + 1))[:size] + after


def _search_seconds(pattern: re.Pattern[str], line: CraftedLine, size: int) -> float:
    text, begin = _build_line(line, size), time.process_time()
    pattern.search(text)
    return time.process_time() - begin


def _grows_linearly(pattern: re.Pattern[str], line: CraftedLine) -> bool:
    """Say whether four times the length takes about four times as long, not 16; an odd measurement is repeated."""
    return any(
        _search_seconds(pattern, line, _LINE_LENGTH) < 8 * _search_seconds(pattern, line, _LINE_LENGTH // 4) + 0.01
        for _ in range(3)
    )


@contextmanager
def _timer() -> Iterator[Callable[[], object]]:
    """Yield a function that restarts a timer, which raises _SearchTimeout after _GIVE_UP_S of CPU time."""

    def give_up(_number: int, _frame: object) -> None:
        raise _SearchTimeout

    if not hasattr(signal, "setitimer"):  # only POSIX can interrupt a search
        yield lambda: None
        return
    previous_handler = signal.signal(signal.SIGVTALRM, give_up)
    try:
        yield lambda: signal.setitimer(signal.ITIMER_VIRTUAL, _GIVE_UP_S)
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, previous_handler)
