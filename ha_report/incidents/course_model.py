"""The course of an outage, as plain data: how the time was spent, what held the service up, and what ended the wait."""

from enum import Enum
from typing import NamedTuple

from ha_report.common.time_bounds import Bounds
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
    longest: PhaseKind | None = None  # None if the bounds do not show which phase took longest
    obstacles: tuple[Statement, ...] = ()  # why the service had nowhere to run
    obstacle_facts: tuple[str, ...] = ()  # ids of the bans, standbys and absences among these
    stranded: Bounds = Bounds()  # when its longest time with nowhere to run began
    delays: tuple[Statement, ...] = ()  # the recorded waits that made it last; its account adds them
    race: tuple[Statement, ...] = ()  # on two nodes that asked to fence each other
    replication: tuple[Statement, ...] = ()  # whether SAP's replicas could take over
    ended_by: Statement | None = None  # None: the cluster ended it unaided, it is not over, or the files do not say
