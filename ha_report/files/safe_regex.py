"""Regular expressions of rows, so that no crafted line holds them up."""

import re
from collections.abc import Collection, Iterator
from functools import cached_property
from typing import Any, AnyStr, cast

# What a regex may begin with that fits wherever one looks: a run of characters, perhaps behind a word ("(?:Node )?").
_LEADING_RUN = re.compile(r"^((?:\(\?:[\w ]* \)\?)*)(\((?:\?:|\?P<\w+>))(\\[Sdw]|\[(?:[^\]\\]|\\.)+\])\+")
_FLAGS = re.compile(r"\(\?[a-zA-Z]+\)")
_OPENING = re.compile(r"\((?:\?:|\?P<\w+>|(?!\?))")  # of a group, and not of a look-around or flags
_OPTIONAL = re.compile(r"[?*]|\{0*[,}]")
# An escape, a set of characters, a run of those that stand for themselves, or one that means something.
_PIECES = re.compile(
    r"\\(?:x..|u.{4}|U.{8}|N\{.*?\}|\d{1,3}|.)|\[\^?\]?(?:[^\]\\]|\\.)*\]|[^\\\[(){}|?*+.^$]+|.", re.DOTALL
)


def from_run_start(regex: str) -> str:
    """Return `regex` so that a run which one of its alternatives begins with is only tried from where the run begins.

    Where it matches from further inside, it matches from there, too, and a search takes the leftmost: the result is the
    same.  But a crafted line, one run of 100,000 characters, is searched once and not 100,000 times.
    """
    return "|".join(
        _LEADING_RUN.sub(lambda found: f"{found[1]}(?<!{found[3]}){found[2]}{found[3]}+", alternative)
        for alternative in _alternatives(regex)
    )


def _alternatives(regex: str) -> list[str]:
    """Return what stands between the bars that are in no parenthesis."""
    if "|" not in regex:
        return [regex]
    found, depth = [""], 0
    for piece in _PIECES.findall(regex):
        depth += (piece == "(") - (piece == ")")
        if piece == "|" and depth == 0:
            found.append("")
        else:
            found[-1] += piece
    return found


def needed(regex: str) -> tuple[str, ...]:
    """Return texts of which one stands in whatever `regex` matches; an empty one where it need not hold any.

    To look for them takes a hundredth of the time that it takes to compile `regex`.
    """
    if _FLAGS.match(regex):  # such as "(?i)": its letters may stand for others
        return ("",)
    return tuple(max(_plain_runs(alternative), key=len) for alternative in _alternatives(regex))


def always_has(regex: str, texts: Collection[str]) -> bool:
    """Say whether it is plain from `regex` that whatever it matches has one of `texts` in it."""
    return not _FLAGS.match(regex) and all(
        any(text in run for run in _plain_runs(alternative) for text in texts)
        or any(always_has(group, texts) for group in _required_groups(alternative))
        for alternative in _alternatives(regex)
    )


def _required_groups(regex: str) -> Iterator[str]:
    """Yield what is inside each outermost parenthesis that has to match."""
    depth = begin = 0
    for piece in _PIECES.finditer(regex):
        begin = begin if depth else piece.start()
        depth += (piece[0] == "(") - (piece[0] == ")")
        if piece[0] == ")" and not depth and not _OPTIONAL.match(regex, piece.end()):
            opening = _OPENING.match(regex, begin)
            yield from (regex[opening.end() : piece.start()],) if opening else ()


def _plain_runs(regex: str) -> list[str]:
    """Return the texts that stand for themselves and have to be there, none of what is in a parenthesis."""
    runs, depth = [""], 0
    for piece in _PIECES.findall(regex):
        if piece in "?*{":  # nothing of the character before it need be there
            runs[-1] = runs[-1][:-1]
        depth += (piece in "({") - (piece in ")}")
        if depth or piece in "?*+.^$)}" or piece[0] == "[" or (piece[0] == "\\" and piece[1].isalnum()):
            runs.append("")
        else:
            runs[-1] += piece.removeprefix("\\")
    return runs


class _WhenUsed:
    """An expression, and what its `re.Pattern` has once that is there."""

    def __init__(self, regex: str | bytes, flags: int) -> None:
        self.pattern = regex  # of which others are made, without this one's being compiled
        self._flags = flags

    @cached_property
    def _compiled(self) -> re.Pattern[Any]:
        return re.compile(self.pattern, self._flags)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # what others ask any object for
            raise AttributeError(name)
        value = getattr(self._compiled, name)
        setattr(self, name, value)  # it is found at once the next time
        return value


def when_used(regex: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """Return `regex`, compiled by the first text that it is held against.

    Python takes a third of a millisecond for each, and a bundle needs few of those that are there.
    """
    return cast("re.Pattern[AnyStr]", _WhenUsed(regex, flags))
