"""Why a resource stopped, why it is banned, and how a node left."""

from enum import Enum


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


class Onset(Enum):
    """How an absence began."""

    REQUEST = "request"  # its cluster, or the machine, was shut down
    FENCED = "fenced"  # it ran until it was fenced
    CUT_OFF = "cut off"  # it kept running, on the smaller side of a split
    PANIC = "panic"
    WATCHDOG = "watchdog"
    ABRUPT = "abrupt"  # its own log ends without a shutdown or an error
    LOST = "lost"  # other nodes lost it, and nothing shows whether it kept running
    LEFT = "left"  # it sent a leave message, and no line shows a clean shutdown
    UNKNOWN = "unknown"  # only a status, a fencing or its next start shows that it was away
