"""Defines a row of `data/events/`: one message of one daemon, and the event it makes."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cached_property

from ha_report.files.safe_regex import from_run_start, needed

# Groups that did not match, or for which C printed a null pointer: "Node (null) state is now member".
_EMPTY = (None, "(null)")


@dataclass(eq=False)  # a row is equal to itself alone; frozen rows take several times as long to make at each start
class Pattern:
    """One message of one daemon.

    A row needs no code elsewhere.  Its test is in the row: tests/parsers/messages/test_patterns.py checks that
    `example` gives `expect`.
    """

    kind: str  # of the event it makes; rows for several versions share one kind
    era: str  # the versions of the program that write it
    # Literal text in every such line, searched first, as regexes are slow.  The rarer its last letters, the faster the search.
    anchor: str
    regex: str  # searched only in messages with the anchor; group names are Event fields
    example: str  # a real message, without time, host and program
    expect: dict[str, str] = field(default_factory=dict)  # all groups that match the example

    @cached_property
    def compiled(self) -> re.Pattern[str]:
        """`regex`, compiled at its first use: most rows are never needed, and all together take a third of a second."""
        return re.compile(from_run_start(self.regex))

    @cached_property
    def needed(self) -> tuple[str, ...]:
        """Literals of which every match contains at least one: they rule out most rows that share an anchor."""
        return needed(self.regex)

    def match(self, text: str) -> dict[str, str] | None:
        """Return the named groups of `text` that are not empty; None if this is another message."""
        if self.anchor not in text or not any(literal in text for literal in self.needed):
            return None
        match = self.compiled.search(text)
        return {name: value for name, value in match.groupdict().items() if value not in _EMPTY} if match else None
