"""The course of an outage, as plain data."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.history.time_bounds import Bounds
from ha_report.wording.statements import Statement


class PhaseKind(Enum):
    """What an outage was waiting for."""

    DETECTION = "detection"
    FENCING = "fencing"
    STOPPING = "stopping"
    NOWHERE_TO_RUN = "nowhere to run"
    STARTING = "starting"
    PROMOTING = "promoting"
    UNKNOWN = "unknown"


class RecoveryCourse(NamedTuple):
    """The course of one outage."""

    service: str | None = None
    begin: Bounds = Bounds()
    phases: tuple[tuple[PhaseKind, Bounds], ...] = ()  # each with its length
    weights_us: tuple[int, ...] = ()  # one figure for each phase, by which they are compared and drawn
    since_trigger_us: int | None = None  # until it was noticed, if the trigger came after the last good check
    longest: PhaseKind | None = None
    reasons: tuple[Statement, ...] = ()  # what set the longest phase, and why the service had nowhere to run
    longest_reasons: tuple[Statement, ...] = ()  # those of `reasons` that explain the longest phase
    obstacles: tuple[Statement, ...] = ()  # those of `reasons` that say why it had nowhere to run
    stranded: Bounds = Bounds()  # when its longest time with nowhere to run began
    race: tuple[Statement, ...] = ()
    replication: tuple[Statement, ...] = ()  # whether SAP's replicas could take over
    ended_by: Statement | None = None  # None: the cluster ended it unaided, it is not over, or the files do not say

    @property
    def is_quick(self) -> bool:
        """Whether it was too short for anybody to ask what took the time."""
        return sum(length.latest_us for _, length in self.phases if length.latest_us) < QUICK_RECOVERY
