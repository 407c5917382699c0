"""What the function of a check yields for each thing that it looks at.  One that yields nothing does not apply."""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from ha_report.incident.check_result import Level
from ha_report.incident.model import Source

Words = dict[str, Any]


class Fault:
    """Something is wrong.  `kind` names a table of the check's texts, and `words` fill these in.

    `resource` and `node` are words, too.  The word `count` chooses between the singular and the plural.
    `at_most` lowers the level of the texts, as where the files do not prove that a failover fails.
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
        at_most: Level = Level.WILL_FAIL,
        verify: Iterable[str] = (),
        **words: object,
    ) -> None:
        self.kind, self.sources, self.steps = kind, tuple(sources), tuple(steps)
        self.resource, self.node, self.at_most, self.verify = resource, node, at_most, tuple(verify)
        self.words = {"resource": resource, "node": node, **words}


class Lacks(NamedTuple):
    """A file is missing."""

    file: str  # its name in a bundle


class Passed:
    """All is as it should be."""


PASSED = Passed()
Verdict = Fault | Lacks | Passed
Verdicts = Iterator[Verdict]
NO_CIB = Lacks("cib.xml")


def failing_if(is_proven: object) -> Level:
    """Return the highest level of a fault that makes a failover fail only under a further condition."""
    return Level.WILL_FAIL if is_proven else Level.AT_RISK
