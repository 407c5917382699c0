"""The rows of the history: what a line or a status shows at one moment, and the periods that follow from that.

An `Observation` is one such moment: "web started on node01 at 10:00". A `ResourcePeriod` lasts from the observation
that shows a new state until one shows another; those in between *confirm* it.
"""

from enum import Enum
from typing import NamedTuple, TypeGuard

from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import Source

ANY_NODE = ""  # stands for the nodes of a status that names none


class State(Enum):
    """The state of a resource on a node."""

    RUNNING = "running"
    PROMOTED = "promoted"
    STOPPED = "stopped"
    POSSIBLY_RUNNING = "possibly running"  # an operation failed, or the node was lost
    NOT_CONFIGURED = "not configured"
    UNKNOWN = "unknown"


RUNNING_STATES = (State.RUNNING, State.PROMOTED)
POSSIBLY_ACTIVE_STATES = (*RUNNING_STATES, State.POSSIBLY_RUNNING)
INACTIVE_STATES = (State.STOPPED, State.NOT_CONFIGURED)


class PeriodCause(Enum):
    """Why a period began."""

    FAILURE = "failure"
    LOST_NODE = "lost node"
    REQUEST = "request"  # target-role, standby, a ban, a shutdown, or a deletion
    DEPENDENCY = "dependency"
    PLACEMENT = "placement"


class BanCause(Enum):
    """Why a resource is not allowed on a node."""

    FAILURES = "failures"  # they reached the migration-threshold
    HARD_ERROR = "hard error"
    FATAL_ERROR = "fatal error"  # it bans the resource from all nodes
    CONSTRAINT = "constraint"


class Observation(NamedTuple):
    """What a line shows of a resource on a node."""

    time_us: int | None
    resource: str  # without an instance number
    node: str
    state: State
    source: Source | None
    operation: str | None = None  # the operation whose result shows the state
    role: str | None = None  # "Started", "Promoted", "Unpromoted"; None: the line does not show one
    cause: PeriodCause | None = None
    is_exact: bool = True  # False: the state began at some time before `time_us`
    is_logged: bool = False  # the node or the DC logged it at the time; False for a later record


class ResourcePeriod(NamedTuple):
    """A time in which a resource was in one state on a node."""

    resource: str
    node: str
    state: State
    begin_us: int | None  # None: its proof has no time
    end_us: int | None  # None: it lasts at the end of the files, or what ended it has no time
    role: str | None = None  # in which it runs, or ran until an operation failed
    is_exact: bool = False  # False: it began at some time before `begin_us`
    cause: PeriodCause | None = None  # None: the files do not show it
    operation: str | None = None  # the operation whose result began the period
    source: Source | None = None  # the line that began it
    confirmed_us: int | None = None
    confirmed_by: Source | None = None  # the last line that confirms it


class TimedResourcePeriod(ResourcePeriod):
    """A period with a known `begin_us`.  Only for annotations: the type guards below narrow to this class."""

    __slots__ = ()
    begin_us: int


def has_begin(period: ResourcePeriod) -> TypeGuard[TimedResourcePeriod]:
    """Say whether the line or status that began a period has a time."""
    return period.begin_us is not None


def has_exact_begin(period: ResourcePeriod) -> TypeGuard[TimedResourcePeriod]:
    """Say whether a line shows when a period began."""
    return period.is_exact and period.begin_us is not None


class Membership(Enum):
    """The state of a node."""

    ONLINE = "online"
    STARTING = "starting"
    PENDING = "pending"
    CUT_OFF = "cut-off"  # it runs, apart from the other nodes
    LOST = "lost"
    UNCLEAN = "unclean"
    LEFT = "left"  # it sent a leave message; no line shows a shutdown
    SHUT_DOWN = "shutdown"
    FENCED = "fenced"
    BOOTED = "booted"  # the machine is up, and its cluster has not started
    OFFLINE = "offline"  # a status shows it so, and no line shows why
    UNKNOWN = "unknown"  # it has no log, and the nodes that could have observed it were down


AWAY_STATES = frozenset(Membership) - {Membership.ONLINE, Membership.STARTING, Membership.PENDING, Membership.UNKNOWN}


class NodePeriod(NamedTuple):
    """A time in which a node was in one state."""

    node: str
    state: Membership
    begin_us: int | None  # None: its proof has no time
    end_us: int | None  # None: it lasts at the end of the files
    is_exact: bool  # False: it began at some time before `begin_us`
    source: Source | None


class NodeOutage(NamedTuple):
    """A node that is not an active member at the end of the files."""

    name: str
    is_confirmed_down: bool  # False: it may still run
    since_us: int | None
    is_merely_offline: bool = False  # it may still run, but nothing shows that the other nodes lost it
    is_unseen: bool = False  # only nodes that are cut off or started alone miss it, so it may be with the others

    @property
    def is_lost(self) -> bool:
        """Whether a status or a log shows that the other nodes lost this node, which may still be running."""
        return not (self.is_confirmed_down or self.is_merely_offline or self.is_unseen)


class Members(NamedTuple):
    """The nodes of the cluster at the end of the files."""

    total: int
    online: int  # known to be up
    down: tuple[NodeOutage, ...] = ()
    standby: tuple[str, ...] = ()  # nodes that are up, but in standby or maintenance mode
    sides: tuple[tuple[str, ...], ...] = ()  # parts of the cluster that are up, but do not see each other
    is_total_known: bool = True  # False: there may be more nodes than the logs name
    starting: tuple[str, ...] = ()  # nodes whose cluster has just started, and has not joined the others

    @property
    def is_split(self) -> bool:
        """Whether parts of the cluster are up, but do not see each other."""
        return bool(self.sides)


def begin_order(period: ResourcePeriod | NodePeriod) -> int:
    """Return the sort key for periods: one without a time counts as the oldest."""
    return period.begin_us or START_OF_TIME


class Span(NamedTuple):
    """A time in which something held: a node was the DC or in standby, or a resource was disabled."""

    begin_us: int
    end_us: int  # END_OF_TIME: it lasts at the end of the files
    what: str  # "dc", "standby", "maintenance", "disabled" or "removed"
    source: Source | None = None
    is_exact: bool = True  # False: it began at some time before `begin_us`

    @property
    def lasts(self) -> bool:
        """Whether the span lasts at the end of the files."""
        return self.end_us == END_OF_TIME

    def covers(self, begin_us: int, end_us: int) -> bool:
        """Say whether the span includes all the time from `begin_us` to `end_us`."""
        return self.begin_us <= begin_us and end_us <= self.end_us
