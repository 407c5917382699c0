"""Regex tools: lazy compilation, required literals, and protection against quadratic search time."""

import re
from collections.abc import Collection, Iterator
from functools import cache, cached_property
from typing import Any, AnyStr, cast

# A repeated character class at the start of a regex, possibly after an optional word such as "(?:Node )?".
_LEADING_RUN = re.compile(r"^((?:\(\?:[\w ]* \)\?)*)(\((?:\?:|\?P<\w+>))(\\[Sdw]|\[(?:[^\]\\]|\\.)+\])\+")
_FLAGS = re.compile(r"\(\?[a-zA-Z]+\)")
_OPENING = re.compile(r"\((?:\?:|\?P<\w+>|(?!\?))")  # of a group, and not of a look-around or flags
_OPTIONAL = re.compile(r"[?*]|\{0*[,}]")
# One token: an escape, a character class, a run of literal characters, or a metacharacter.
_TOKEN = re.compile(
    r"\\(?:x..|u.{4}|U.{8}|N\{.*?\}|\d{1,3}|.)|\[\^?\]?(?:[^\]\\]|\\.)*\]|[^\\\[(){}|?*+.^$]+|.", re.DOTALL
)


def anchor_leading_runs(regex: str) -> str:
    """Add a look-behind, so that a leading repeated character class is tried only at the start of a run.

    The result of a search is unchanged, since the leftmost match starts there anyway.  But a crafted run of 100,000
    characters is scanned once instead of 100,000 times.
    """
    return "|".join(_LEADING_RUN.sub(_with_look_behind, alternative) for alternative in _alternatives(regex))


def _with_look_behind(leading_run: re.Match[str]) -> str:
    optional_words, group_opening, character_class = leading_run.groups()
    return f"{optional_words}(?<!{character_class}){group_opening}{character_class}+"


def _alternatives(regex: str) -> list[str]:
    """Split a regex into its top-level alternatives."""
    if "|" not in regex:
        return [regex]
    alternatives, depth = [""], 0
    for piece in _TOKEN.findall(regex):
        depth += (piece == "(") - (piece == ")")
        if piece == "|" and depth == 0:
            alternatives.append("")
        else:
            alternatives[-1] += piece
    return alternatives


def required_literals(regex: str) -> tuple[str, ...]:
    """Return literals of which every match of `regex` contains at least one; "" means that none is required.

    Searching for them takes a hundredth of the time needed to compile `regex`.
    """
    if _FLAGS.match(regex):  # flags such as "(?i)" change what a literal matches
        return ("",)
    return tuple(max(_literal_runs(alternative), key=len) for alternative in _alternatives(regex))


def always_contains(regex: str, texts: Collection[str]) -> bool:
    """Return whether every match of `regex` provably contains one of `texts`."""
    if _FLAGS.match(regex):
        return False
    for alternative in _alternatives(regex):
        is_in_literal = any(text in run for run in _literal_runs(alternative) for text in texts)
        if not is_in_literal and not any(always_contains(group, texts) for group in _required_groups(alternative)):
            return False
    return True


# One pair for each alternative of a regex: its literals, and the requirements of its groups.
Requirement = list[tuple[list[str], list["Requirement"]]]


@cache
def requirement_of(regex: str) -> Requirement:
    """Return, for each alternative of `regex`, the literals that its matches contain, and what its groups require."""
    if _FLAGS.match(regex):
        return [([], [])]
    return [
        ([*filter(None, _literal_runs(alternative))], [*map(requirement_of, _required_groups(alternative))])
        for alternative in _alternatives(regex)
    ]


def meets(text: str, requirement: Requirement) -> bool:
    """Say whether a text has all the literals that one alternative of a regex requires."""
    for literals, groups in requirement:
        if all(literal in text for literal in literals) and all(meets(text, group) for group in groups):
            return True
    return False


def _required_groups(regex: str) -> Iterator[str]:
    """Yield the content of each top-level group that is not optional."""
    depth = begin = 0
    for piece in _TOKEN.finditer(regex):
        if not depth:
            begin = piece.start()
        depth += (piece[0] == "(") - (piece[0] == ")")
        if piece[0] == ")" and not depth and not _OPTIONAL.match(regex, piece.end()):
            opening = _OPENING.match(regex, begin)
            if opening:
                yield regex[opening.end() : piece.start()]


def _literal_runs(regex: str) -> list[str]:
    """Return the mandatory literal runs outside groups."""
    runs, depth = [""], 0
    for piece in _TOKEN.findall(regex):
        if piece in "?*{":  # the preceding character may be optional
            runs[-1] = runs[-1][:-1]
        depth += (piece in "({") - (piece in ")}")
        if (
            depth or piece in "?*+.^$)}" or piece[0] == "[" or (piece[0] == "\\" and piece[1].isalnum())
        ):  # in a group or a count, a metacharacter, or a class
            runs.append("")
        else:
            runs[-1] += piece.removeprefix("\\")
    return runs


class _LazyPattern:
    """A proxy for `re.Pattern` that compiles the regex on first use."""

    def __init__(self, regex: str | bytes, flags: int) -> None:
        self.pattern = regex  # available without compiling, for building other regexes
        self._flags = flags

    @cached_property
    def _compiled(self) -> re.Pattern[Any]:
        return re.compile(self.pattern, self._flags)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # introspection must not trigger compilation
            raise AttributeError(name)
        value = getattr(self._compiled, name)
        setattr(self, name, value)  # later look-ups bypass __getattr__
        return value


def lazy_compile[AnyStr: (bytes, str)](regex: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """Compile `regex` on first use.

    Compiling takes about 0.3 ms per regex, and a bundle needs only a few of them.
    """
    return cast("re.Pattern[AnyStr]", _LazyPattern(regex, flags))
