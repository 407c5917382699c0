"""The rows of the history: what a line or a status shows at one moment, and the periods that follow from that.

An `Observation` is one such moment: "web started on node01 at 10:00". A `ResourcePeriod` lasts from the observation
that shows a new state until one shows another; those in between *confirm* it.
"""

from enum import Enum
from typing import NamedTuple, TypeGuard

from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import PeriodCause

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
