"""A fault of a running service that Pacemaker does not see."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence


class Ailment(Enum):
    """What is wrong.  Where an instance has several, the earlier one may be the cause of the later."""

    COMMITS_WAIT = "commits wait"
    SUSPENDED = "suspended"
    READ_ONLY = "read-only"
    OUT_OF_MEMORY = "out of memory"
    CANNOT_SAVE = "cannot save"
    NO_SPACE = "no space"
    NO_REPLICA = "no replica"
    FLOW_CONTROL = "flow control"
    NOT_READY = "not ready"
    NO_SLOTS = "no slots"
    AT_LIMIT = "at its limit"  # that of its files; it was not asked, and may have been given a higher one
    SILENT = "silent"
    REFUSES_CLIENTS = "refuses clients"  # as only its log shows
    SETTING_TOO_LOW = "setting too low"  # so the standby has paused its replay
    REPLAY_PAUSED = "replay paused"


PAUSES = (Ailment.SETTING_TOO_LOW, Ailment.REPLAY_PAUSED)


# With these, a server's connections are used up, or soon will be.
SLOT_FILLERS = (Ailment.COMMITS_WAIT, Ailment.FLOW_CONTROL, Ailment.NO_SLOTS, Ailment.AT_LIMIT)


class UnnoticedFault(NamedTuple):
    """An ailment of one instance when the files were collected."""

    ailment: Ailment
    proof: tuple[Evidence, ...]
    culprit: str = ""  # a program, a mount point, a setting or a node
    pids: tuple[str, ...] = ()  # of the suspended processes behind it
    value: int = 0  # the memory or the connections in use, or the standby's setting
    limit: int = 0  # maxmemory, the clients that its files allow, or the primary's setting
    time_us: int | None = None  # when it began; for a full file system, the service's last complaint
