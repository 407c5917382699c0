"""Builds the facts about the membership layer, and reads the values in its files."""

from typing import Any, NamedTuple

from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Source
from ha_report.common.numerals import whole_number

_MAX_DIGITS = 12


class StrippedLine(NamedTuple):
    """A line that is not empty, without indentation."""

    source: Source
    text: str


class FactsBuilder:
    """Collects membership facts and the source line of each; `first` is the file's first line."""

    def __init__(self, first: Source, stack: str | None) -> None:
        self.values: dict[str, Any] = {"source": first, "stack": stack}
        self.sources: dict[str, Source] = {}
        self.undecoded: list[Source] = []

    def set(self, name: str, value: object, source: Source) -> None:
        """Set a field of the facts unless `value` is None; as in the programs, the last value is used."""
        if value is not None:
            self.values[name], self.sources[name] = value, source

    def build(self) -> StackFacts:
        """Return the facts."""
        return StackFacts(**self.values, sources=self.sources, undecoded=tuple(self.undecoded))


def number(text: str | None) -> int | None:
    """Return an integer; None for other text and for too many digits."""
    return whole_number(text, _MAX_DIGITS)
