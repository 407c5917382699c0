"""What a fact holds besides its times, resource and nodes: an enum or a record, whose type depends on its kind."""

from collections.abc import Callable
from enum import Enum
from typing import Any, NamedTuple

from ha_report.cluster.model.client_path import Question
from ha_report.cluster.model.state_causes import BanCause, Onset


class _Choice(Enum):
    """A closed set of words.  The values are released, in the `how` and `detail` of exported facts."""

    __hash__ = object.__hash__  # that of Enum runs in Python, and facts are keys everywhere


class Run(NamedTuple):
    """Of RAN and PROMOTED."""

    was_started: bool  # a line shows the start or promotion; otherwise a probe or a status found it so
    is_unpromoted: bool = False  # set only to report an instance that runs while none is promoted


class Relocation(NamedTuple):
    """Of MOVED."""

    is_fully_logged: bool  # otherwise the resource may have run elsewhere in between


class Operation(_Choice):
    """An action of a resource agent."""

    START = "start"
    STOP = "stop"
    MONITOR = "monitor"  # a recurring one
    PROBE = "probe"
    PROMOTE = "promote"
    DEMOTE = "demote"
    MIGRATE_TO = "migrate_to"
    MIGRATE_FROM = "migrate_from"
    RELOAD = "reload"
    NOTIFY = "notify"
    OTHER = "other"  # agents may define their own


_OPERATIONS: dict[str | None, Operation | None] = {None: None} | {each.value: each for each in Operation}


class FailureMode(_Choice):
    """How an operation failed."""

    ERROR = "error"
    NOT_RUNNING = "not running"
    TIMED_OUT = "timed out"
    REPORTED = "reported"  # only the agent reported an error; no line has the result


class OperationFailure(NamedTuple):
    """Of FAILED."""

    operation_name: str | None  # None: the files do not name it
    mode: FailureMode

    @property
    def operation(self) -> Operation | None:
        """The operation, if the files name it."""
        return _OPERATIONS.get(self.operation_name, Operation.OTHER)


class StopCause(_Choice):
    """Of DOWN, UNSEEN and NOT_PROMOTED: why the resource stopped, if that is known."""

    FAILURE = "failure"
    LOST_NODE = "lost node"
    REQUEST = "request"
    DEPENDENCY = "dependency"
    PLACEMENT = "placement"
    NO_QUORUM = "no quorum"
    DISABLED = "disabled"
    REMOVED = "removed"


class BrokenPath(NamedTuple):
    """Of UNREACHABLE."""

    question: Question  # the first on the way that fails
    address: str


class NodeBan(NamedTuple):
    """Of BANNED."""

    cause: BanCause | None
    constraint: str | None = None  # its id


class HoldCause(_Choice):
    """Of HELD: why the cluster did not start or recover the resource."""

    DISABLED = "disabled"
    REMOVED = "removed"
    UNMANAGED = "unmanaged"
    BLOCKED = "blocked"
    STOPPED_BY_ON_FAIL = "stopped by on-fail"
    NO_QUORUM = "no quorum"


class MachineShutdown(_Choice):
    """What a machine was asked to do."""

    REBOOT = "reboot"
    POWER_OFF = "power-off"


class NodeExit(NamedTuple):
    """Of ABSENT."""

    onset: Onset
    shutdown: MachineShutdown | None = None
    is_back_alone: bool | None = False  # it met no other node when it ended; None: not known


class ModeCause(_Choice):
    """Of STANDBY, and of the MAINTENANCE of one node: what put the node in that mode."""

    REQUEST = "request"
    ON_FAIL = "on-fail"


class BootedKernel(NamedTuple):
    """Of BOOTED."""

    release: str | None


class StallSign(_Choice):
    """What shows that a machine or a daemon did not run."""

    PAUSED = "paused"  # a daemon noticed afterwards that it had not been scheduled
    CPU_STUCK = "cpu stuck"  # the kernel reported a soft lockup


class Stall(NamedTuple):
    """Of STALLED."""

    sign: StallSign
    seconds: float


class DaemonEnding(_Choice):
    """What ended a cluster daemon."""

    SIGNAL = "signal"  # the fact's `reason` has its number
    STOPPED = "stopped"  # corosync, while Pacemaker was running


class DaemonDeath(NamedTuple):
    """Of DAEMON_DIED."""

    daemon: str | None
    ending: DaemonEnding | None


class PingLoss(NamedTuple):
    """Of PING_LOST."""

    attribute: str | None
    is_logged: bool  # a log shows it fall to 0; otherwise a status has it at 0
    host: str | None = None  # Heartbeat's ping node, if a line names it; Heartbeat has no attribute


class BrokenLink(NamedTuple):
    """Of LINK_DOWN."""

    number: str | None  # of the knet link or the ring; Heartbeat names an interface


class FencingRequester(NamedTuple):
    """Of FENCING_REQUESTED."""

    client: str | None  # None: the cluster itself


class DeviceAnswer(NamedTuple):
    """Of DEVICE_TRIED."""

    device: str | None
    has_succeeded: bool


class FencingError(_Choice):
    """Of FENCING_FAILED, unless only a status lists it."""

    ERROR = "error"
    TIMED_OUT = "timed out"
    NO_DEVICE = "no device"


class FencingSurvival(_Choice):
    """Of FENCING_NOTIFIED: why the node was running when it learnt of its fencing, if that is known."""

    AFTER_BOOT = "after boot"
    KEPT_RUNNING = "kept running"


class Ticket(NamedTuple):
    """Of TICKET."""

    name: str | None


class ChangeSummary(NamedTuple):
    """Of CHANGED."""

    kind: str  # that of its `Change`
    sentence: str  # who changed what


class FoundApart(NamedTuple):
    """Of a SPLIT between nodes that no file shows together."""


class NamedJob(NamedTuple):
    """Of JOB."""

    name: str


Specifics = (
    Run
    | Relocation
    | OperationFailure
    | StopCause
    | BrokenPath
    | NodeBan
    | HoldCause
    | NodeExit
    | ModeCause
    | BootedKernel
    | Stall
    | DaemonDeath
    | PingLoss
    | BrokenLink
    | FoundApart
    | FencingRequester
    | DeviceAnswer
    | FencingError
    | FencingSurvival
    | Ticket
    | ChangeSummary
    | NamedJob
)
_Columns = tuple[str | None, str | None]
_COLUMNS_BY_TYPE: dict[type, Callable[[Any], _Columns]] = {
    Run: lambda run: ("started" if run.was_started else "found", None),
    Relocation: lambda move: ("started" if move.is_fully_logged else "found", None),
    OperationFailure: lambda failure: (failure.mode.value, failure.operation_name),
    BrokenPath: lambda path: (path.question.value, path.address),
    NodeBan: lambda ban: (ban.cause and ban.cause.value, ban.constraint),
    NodeExit: lambda leaving: (leaving.onset.value, leaving.shutdown and leaving.shutdown.value),
    BootedKernel: lambda kernel: (None, kernel.release),
    Stall: lambda stall: (stall.sign.value, f"{stall.seconds:g}"),
    DaemonDeath: lambda death: (death.ending and death.ending.value, death.daemon),
    PingLoss: lambda loss: ("fell" if loss.is_logged else "found", loss.attribute or loss.host),
    BrokenLink: lambda link: (None, link.number),
    FoundApart: lambda _: (None, None),
    FencingRequester: lambda requester: ("client" if requester.client else "cluster", requester.client),
    DeviceAnswer: lambda answer: ("succeeded" if answer.has_succeeded else "failed", answer.device),
    Ticket: lambda ticket: (None, ticket.name),
    ChangeSummary: lambda change: (change.kind, change.sentence),
    NamedJob: lambda job: (None, job.name),
}


def how_and_detail(specifics: Specifics | None) -> _Columns:
    """Return the released columns `how` and `detail` of a fact.  They are for exports, and no decision reads them."""
    if specifics is None:
        return None, None
    if isinstance(specifics, Enum):
        return specifics.value, None
    return _COLUMNS_BY_TYPE[type(specifics)](specifics)
