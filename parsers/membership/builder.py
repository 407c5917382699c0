"""Builds the facts about the membership layer, and reads the values in its files."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ha_report.incident.configuration import StackFacts
from ha_report.incident.model import Source
from ha_report.numerals import whole_number

_DIGITS = 12  # of a number at most
_YES = frozenset({"yes", "on", "true", "1", "y"})
_NO = frozenset({"no", "off", "false", "0", "n"})


class StrippedLine(NamedTuple):
    """A line that is not empty, without indentation."""

    number: int  # 1 is the first
    text: str


@dataclass
class FactsBuilder:
    """Facts under construction, with the place of each."""

    file: str
    values: dict[str, Any] = field(default_factory=dict)
    sources: dict[str, Source] = field(default_factory=dict)
    undecoded: list[Source] = field(default_factory=list)

    def source(self, line: StrippedLine) -> Source:
        """Return the place of a line."""
        return Source(self.file, line.number)

    def set(self, name: str, value: object, line: StrippedLine) -> None:
        """Set a field of the facts unless `value` is None; as in the programs, the last value is used."""
        if value is not None:
            self.values[name] = value
            self.sources[name] = self.source(line)

    def build(self, first: StrippedLine) -> StackFacts:
        """Return the facts."""
        return StackFacts(self.source(first), **self.values, sources=self.sources, undecoded=tuple(self.undecoded))


def number(text: str) -> int | None:
    """Return an integer; None for other text and for too many digits."""
    return whole_number(text, _DIGITS)


def boolean(text: str) -> bool | None:
    """Return the truth value of a word such as yes or no; None for other text."""
    return True if text.lower() in _YES else False if text.lower() in _NO else None
