"""The result of a check: whether something in the cluster's set-up will make the next failover fail."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.results.step import Steps


class CheckLevel(Enum):
    """How bad a fault is, the worst first."""

    WILL_FAIL = "will fail"  # the files prove that a failover fails
    AT_RISK = "at risk"
    ADVICE = "advice"


class CheckOutcome(Enum):
    """How a check ended."""

    FAILED = "failed"
    NOT_MADE = "not made"  # a file is missing
    PASSED = "passed"
    NOT_APPLICABLE = "not applicable"  # the cluster has nothing that the check is about


class CheckResult(NamedTuple):
    """A fault that a check found, or how the check ended otherwise.

    A check has one result for each fault, plus one if a file was missing.  Without either, it has a single result.
    """

    id: str  # of the check; stable
    outcome: CheckOutcome
    topic: str  # "Fencing"
    title: str  # what the check expects: "Every node has a fence device"
    references: tuple[str, ...]  # the sources of that expectation
    lacks: tuple[str, ...] = ()  # if the check was not made: the missing files, by their names in a bundle
    # The other fields are those of a fault.
    level: CheckLevel | None = None
    resource: str | None = None
    node: str | None = None
    sentence: str = ""  # what is wrong, without a full stop, like the title of a finding
    why: str = ""  # what follows from it, in whole sentences
    proof: tuple[Evidence, ...] = ()
    fix: Steps = ()
    verify: Steps = ()  # they show whether the fix worked
    item: str | None = None  # the path, account, package or device that is at fault

    @property
    def subject(self) -> str | None:
        """The resource or node that the fault is about; None: the whole cluster."""
        return self.resource or self.node
