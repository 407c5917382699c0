"""The result of an audit: the rehearsed failures with what becomes of each service, and the problems that were found."""

from collections.abc import Iterable
from datetime import datetime
from enum import Enum
from typing import NamedTuple

from ha_report.incident.model.core import Evidence
from ha_report.incident.results.check_result import CheckLevel, CheckResult


class ServiceOutcome(Enum):
    """What becomes of a service after a failure."""

    DOWN = "runs nowhere"
    PARTLY_DOWN = "runs in part"
    UNPROMOTED = "is promoted nowhere"
    WAITS = "waits for fencing"
    NOT_RECOVERED = "is not recovered"
    NOT_NOTICED = "fails unnoticed"
    NOT_KNOWN = "not known"  # it depends on promotion scores, which a CIB without a status lacks
    MOVES = "moves"
    PROMOTED = "is promoted elsewhere"
    CONTINUES = "continues"  # a clone, on its other nodes


class Start(Enum):
    """Whether a service can start on its new node, the worst first."""

    FAILS = "fails"
    MAY_FAIL = "may fail"
    NOT_KNOWN = "not known"  # the files have no facts on that node
    NO_OBSTACLE = "no obstacle found"


class Holds(Enum):
    """Whether quorum or fencing is there after the loss of a node."""

    YES = "yes"
    NO = "no"
    NOT_KNOWN = "not known"
    NOT_USED = "not used"  # the cluster goes on without it


class Precondition(NamedTuple):
    """Quorum or fencing after the loss of a node."""

    holds: Holds
    sentence: str
    is_tried: bool = False  # the fence device was asked for the power state of the node, and answered
    proof: str = ""  # when the fence device last worked


class FenceTrialResult(Enum):
    """What came of asking a fence device for the power state of a node."""

    ON = "on"
    OFF = "off"
    FAILED = "failed"
    NOT_ASKED = "not asked"


class Trial(NamedTuple):
    """A fence device, asked on one node for the power state of another."""

    device: str
    target: str
    node: str
    answer: FenceTrialResult
    detail: str = ""  # the agent's words; or why it was not asked


class Fate(NamedTuple):
    """What a failure does to a service."""

    service: str
    ending: ServiceOutcome
    nodes: tuple[str, ...] = ()  # to which it moves, or on which it is promoted or continues
    stopped: tuple[str, ...] = ()  # of one that runs in part: the members that do not
    start: Start | None = None  # None: nothing of it is started
    level: CheckLevel | None = None  # of the worst problem behind it
    is_tie: bool = False  # other nodes have the same score, so the cluster may take one of these instead
    last_ran: datetime | None = None  # on the node to which it moves; None: never, as far as the files show
    proof: str = ""  # the same in words


class Scenario(NamedTuple):
    """A failure that was rehearsed: the loss of a node, or with `resources` the failure of any of these on it."""

    node: str
    fates: tuple[Fate, ...]  # of the services that it affects
    service: str | None = None  # to which the resources belong
    resources: tuple[str, ...] = ()
    quorum: Precondition | None = None
    fencing: Precondition | None = None
    level: CheckLevel | None = None  # of its worst problem


class Problem(NamedTuple):
    """Something that the rehearsal or a check found."""

    rule: str  # the name by which a site accepts it
    level: CheckLevel
    sentence: str
    why: str
    resources: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    proof: tuple[Evidence, ...] = ()
    fix: tuple[str, ...] = ()
    references: tuple[str, ...] = ()
    scenarios: tuple[int, ...] = ()  # in which it shows, by their places in the rehearsal
    causes: tuple[tuple[str, str | None, str | None], ...] = ()  # of the rehearsal: kind, resource and node of each
    accepted: str | None = None  # the site's reason

    @property
    def place(self) -> str | None:
        """The node on which commands of the fix run, unless they name one; that of a scenario is the one that failed."""
        return self.nodes[0] if self.nodes and not self.scenarios else None


class AuditedService(NamedTuple):
    """A resource that no other holds, and where it runs before any failure."""

    name: str
    nodes: tuple[str, ...]  # none: it is stopped
    promoted: tuple[str, ...] = ()


class Rehearsal(NamedTuple):
    """All failures that were played through."""

    services: tuple[AuditedService, ...] = ()
    scenarios: tuple[Scenario, ...] = ()
    problems: tuple[Problem, ...] = ()
    notes: tuple[str, ...] = ()  # what was assumed or left out


class Margin(NamedTuple):
    """How near the durations of an operation came to its timeout, or the pauses of a node to the token timeout."""

    subject: str  # the resource or the node
    operation: str | None  # None: pauses
    times: int  # that were measured
    longest_s: float
    limit_s: float
    is_near: bool
    shares: tuple[float, ...]  # of the limit: the distinct ones, rounded to a percent


class Audit(NamedTuple):
    """All that the outputs of an audit show."""

    version: str
    cluster: str | None
    time: datetime | None  # the last one in the files
    sources: tuple[str, ...]
    nodes: tuple[str, ...]
    services: tuple[AuditedService, ...]
    scenarios: tuple[Scenario, ...]
    problems: tuple[Problem, ...]  # the worst first
    accepted: tuple[Problem, ...]
    passed: tuple[CheckResult, ...]
    not_made: tuple[CheckResult, ...]
    margins: tuple[Margin, ...]
    notes: tuple[str, ...]
    trials: tuple[Trial, ...] = ()
    differences: tuple[str, ...] = ()  # files, packages and kernel settings that differ, and touch no need
    untested: tuple[str, ...] = ()  # resources whose needs were not tested on each spare
    cut_files: tuple[str, ...] = ()  # whose gathering timed out
    is_incomplete: bool = False  # the collector set out to test the needs, and something is missing

    def of_level(self, level: CheckLevel) -> list[Problem]:
        """Return the problems of a level that are not accepted."""
        return [problem for problem in self.problems if problem.level is level]


def worst(levels: Iterable[CheckLevel | None]) -> CheckLevel | None:
    """Return the worst of some levels; None if there is none."""
    found = set(levels)
    return next((level for level in CheckLevel if level in found), None)
