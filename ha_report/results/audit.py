"""The result of an audit: the simulated failures, their effect on each service, and the problems found."""

from collections.abc import Iterable
from datetime import UTC, datetime, tzinfo
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.results.check_result import CheckLevel, CheckResult
from ha_report.results.finding import Finding
from ha_report.results.step import Steps


class ServiceOutcome(Enum):
    """What becomes of a service after a failure."""

    OUT_ALREADY = "is out of service already"  # a clone that the scheduler leaves in place, but that does not serve
    DOWN = "runs nowhere"
    PARTLY_DOWN = "runs in part"
    UNPROMOTED = "is promoted nowhere"
    WAITS = "waits for fencing"
    NOT_RECOVERED = "is not recovered"
    NOT_NOTICED = "fails unnoticed"
    UNRELIABLE = "cannot be counted on"  # a clone that the scheduler leaves in place, but that a check says will fail
    NOT_KNOWN = "not known"  # it depends on promotion scores, which a CIB without a status lacks
    MOVES = "moves"
    PROMOTED = "is promoted elsewhere"
    CONTINUES = "continues"  # a clone, on its other nodes


class StartPrediction(Enum):
    """Whether a service can start on its new node, the worst first."""

    FAILS = "fails"
    MAY_FAIL = "may fail"
    NOT_KNOWN = "not known"  # the files have no facts on that node
    NO_OBSTACLE = "no obstacle found"


class PreconditionState(Enum):
    """Whether quorum or fencing is still available after the loss of a node."""

    YES = "yes"
    NO = "no"
    NOT_KNOWN = "not known"
    NOT_USED = "not used"  # the cluster goes on without it


class Objection(NamedTuple):
    """The problem of a check that stands against a good result of the rehearsal."""

    number: int  # among the problems and then the accepted ones, from 1
    rule: str
    is_accepted: bool
    rules_out: bool = False  # it does not just put the result at risk


class Precondition(NamedTuple):
    """Quorum or fencing after the loss of a node."""

    holds: PreconditionState
    sentence: str
    is_tried: bool = False  # the fence device was asked for the power state of the node, and answered
    proof: str = ""  # when the fence device last worked
    objection: Objection | None = None


class FenceTrialResult(Enum):
    """The result of asking a fence device for the power state of a node."""

    ON = "on"
    OFF = "off"
    FAILED = "failed"
    NOT_ASKED = "not asked"


class FenceTrial(NamedTuple):
    """A test of a fence device: `node` asked it for the power state of `target`."""

    device: str
    target: str
    node: str
    answer: FenceTrialResult
    detail: str = ""  # the agent's output, or why the test was skipped


class ServiceImpact(NamedTuple):
    """What a failure does to a service."""

    service: str
    ending: ServiceOutcome
    nodes: tuple[str, ...] = ()  # to which it moves, or on which it is promoted or continues
    stopped: tuple[str, ...] = ()  # if it runs only in part: the members that are stopped
    start: StartPrediction | None = None  # None: no member has to start
    level: CheckLevel | None = None  # of the worst problem behind it
    is_tie: bool = False  # other nodes have the same score, so the cluster may take one of these instead
    last_ran: datetime | None = None  # on the node to which it moves; None: never, as far as the files show
    proof: str = ""  # `last_ran` as a sentence
    is_certain: bool = True  # False: it rests on an assumed or unsettled state, or on quorum or fencing in doubt
    objection: Objection | None = None


class Scenario(NamedTuple):
    """A simulated failure: the loss of `node` or, if `resources` is set, the failure of any of them on it."""

    node: str
    impacts: tuple[ServiceImpact, ...]  # of the services that it affects
    service: str | None = None  # to which the resources belong
    resources: tuple[str, ...] = ()
    quorum: Precondition | None = None
    fencing: Precondition | None = None
    level: CheckLevel | None = None  # of its worst problem


class Problem(NamedTuple):
    """A problem found by a simulated failure or by a check."""

    rule: str  # the name by which a site accepts it
    level: CheckLevel
    sentence: str
    why: str
    resources: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    proof: tuple[Evidence, ...] = ()
    fix: Steps = ()
    references: tuple[str, ...] = ()
    scenarios: tuple[int, ...] = ()  # indexes of the scenarios in which it occurs
    causes: tuple[tuple[str, str | None, str | None], ...] = ()  # the kind or check, resource and node of each
    accepted: str | None = None  # the site's reason for accepting it
    items: tuple[str, ...] = ()  # the paths, accounts, packages and devices that are at fault
    alike: tuple[str, ...] = ()  # the sentences of the further faults that it stands for
    findings: tuple[Finding, ...] = ()  # the troubles that have led to it; masking needs the lines that they quote


class OutageState(Enum):
    """In what way a service is out."""

    DOWN = "down"
    RUNS_TWICE = "runs twice"
    NOT_PROMOTED = "not promoted"
    FAILS_CLIENTS = "fails its clients"
    UNSURE = "may be down"


class PresentOutage(NamedTuple):
    """A service, or a part of one, that does not serve when the files end."""

    name: str  # as the report has it: "g_web (only web)"
    state: OutageState
    resources: tuple[str, ...]  # the primitives
    holds: tuple[str, ...]  # sentences on what keeps it off the nodes


class AuditedService(NamedTuple):
    """A top-level resource, and where it runs before any failure."""

    name: str
    nodes: tuple[str, ...]  # none: it is stopped
    promoted: tuple[str, ...] = ()
    outage: OutageState | None = None  # the worst of its members
    members_out: tuple[str, ...] = ()  # those that have this outage, unless all do


class Rehearsal(NamedTuple):
    """The results of all simulated failures."""

    services: tuple[AuditedService, ...] = ()
    scenarios: tuple[Scenario, ...] = ()
    problems: tuple[Problem, ...] = ()
    notes: tuple[str, ...] = ()  # what was assumed or left out


class Margin(NamedTuple):
    """How close an operation came to its timeout, or a node's pauses to the token timeout."""

    subject: str  # the resource or the node
    operation: str | None  # None: pauses
    times: int  # the number of measurements
    longest_s: float
    limit_s: float
    is_near: bool
    shares: tuple[float, ...]  # the distinct durations as fractions of the limit, rounded to a percent


class Audit(NamedTuple):
    """The data that all outputs of an audit show."""

    version: str
    cluster: str | None
    time: datetime | None  # the last one in the files
    sources: tuple[str, ...]
    nodes: tuple[str, ...]
    services: tuple[AuditedService, ...]
    scenarios: tuple[Scenario, ...]
    problems: tuple[Problem, ...]  # the worst first, but each after its causes
    accepted: tuple[Problem, ...]
    passed: tuple[CheckResult, ...]
    not_made: tuple[CheckResult, ...]
    margins: tuple[Margin, ...]
    notes: tuple[str, ...]
    trials: tuple[FenceTrial, ...] = ()
    differences: tuple[str, ...] = ()  # files, packages and kernel settings that differ, but that no resource needs
    untested: tuple[str, ...] = ()  # resources whose requirements were not tested on every failover node
    cut_files: tuple[str, ...] = ()  # files whose collection timed out
    is_incomplete: bool = False  # the collector tried to test the requirements, but some results are missing
    zone: tzinfo = UTC  # of the cluster's logs
    outages: tuple[PresentOutage, ...] = ()

    @property
    def has_outage(self) -> bool:
        """Whether a service is known not to serve."""
        return any(outage.state is not OutageState.UNSURE for outage in self.outages)

    def of_level(self, level: CheckLevel) -> list[Problem]:
        """Return the problems of a level that are not accepted."""
        return [problem for problem in self.problems if problem.level is level]


def most_severe(levels: Iterable[CheckLevel | None]) -> CheckLevel | None:
    """Return the worst of some levels; None if there is none."""
    present = set(levels)
    return next((level for level in CheckLevel if level in present), None)
