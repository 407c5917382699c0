"""A check, and what its function yields for each thing that it looks at.  One that yields nothing does not apply."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from ha_report.incident.incident import Incident
from ha_report.incident.model.core import Source
from ha_report.incident.results.check_result import CheckLevel

Words = dict[str, Any]


class Violation:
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
        at_most: CheckLevel = CheckLevel.WILL_FAIL,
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
Verdict = Violation | Lacks | Passed
Verdicts = Iterator[Verdict]
NO_CIB = Lacks("cib.xml")
# None if a check can be made; else the files that it lacks, which are none if it does not apply.
Unmet = list[Lacks] | None


class Check(NamedTuple):
    """A function that looks at the set-up, with the conditions under which it is called."""

    id: str  # also the name of its texts
    look: Callable[[Incident], Verdicts]
    conditions: tuple[Callable[[Incident], Unmet], ...]

    def __call__(self, incident: Incident) -> Iterable[Verdict]:
        """Return the verdicts of the function, or what the first condition that is not met lacks."""
        for condition in self.conditions:
            if (lacks := condition(incident)) is not None:
                return lacks
        return self.look(incident)


def check(name: str, *conditions: Callable[[Incident], Unmet]) -> Callable[[Callable[[Incident], Verdicts]], Check]:
    """Return the decorator that makes a check of a function."""
    return lambda look: Check(name, look, conditions)


def failing_if(is_proven: object) -> CheckLevel:
    """Return the highest level of a fault that makes a failover fail only under a further condition."""
    return CheckLevel.WILL_FAIL if is_proven else CheckLevel.AT_RISK
