"""What the function of a check yields for each thing that it looks at.  One that yields nothing does not apply."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.incident.model import Source


class Fault:
    """Something is wrong.  `kind` names a table of the check's texts, and `words` fill these in.

    `resource` and `node` are words, too.  The word `count` chooses between the singular and the plural.
    """

    def __init__(
        self,
        kind: str,
        sources: Iterable[Source | None],
        steps: Iterable[str] = (),
        /,
        *,
        resource: str | None = None,
        node: str | None = None,
        **words: object,
    ) -> None:
        self.kind, self.sources, self.steps = kind, tuple(sources), tuple(steps)
        self.resource, self.node = resource, node
        self.words = {"resource": resource, "node": node, **words}


class Lacks(NamedTuple):
    """A file is missing."""

    file: str  # its name in a bundle


class Passed:
    """All is as it should be."""


PASSED = Passed()
Verdict = Fault | Lacks | Passed
Verdicts = Iterator[Verdict]
