"""The state of a copy, and the readings from which it follows."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import Source


class CopyState(Enum):
    """How a node's data relates to that of the primary."""

    PRIMARY = "primary"  # also a stopped one that its agent still records as the latest
    IN_SYNC = "in sync"  # as far as its mode of replication promises
    CATCHING_UP = "catching up"
    STALE = "stale"
    DIVERGED = "diverged"  # it may have data that the primary lacks, so it does not catch up by itself
    UNKNOWN = "unknown"


CURRENT = (CopyState.PRIMARY, CopyState.IN_SYNC)
BROKEN = (CopyState.STALE, CopyState.DIVERGED)


class Reading(NamedTuple):
    """What one witness says of a copy, from some time until its next reading."""

    time_us: int  # END_OF_TIME if it has none
    node: str
    witness: str  # such as the name of an attribute
    state: CopyState
    text: str = ""  # in the witness's own words: "SFAIL"
    source: Source | None = None
    is_change: bool = False  # it became so at that time, and was not only seen


class Copy(NamedTuple):
    """The data on one node, from some time on."""

    node: str
    state: CopyState = CopyState.UNKNOWN
    time_us: int = START_OF_TIME  # the state before the first reading has no beginning
    readings: tuple[Reading, ...] = ()  # the agent acts on the first

    @property
    def is_disputed(self) -> bool:
        """Whether its state is unknown because the witnesses disagree."""
        return self.state is CopyState.UNKNOWN and bool(self.readings)

    @property
    def counts_as_broken(self) -> bool:
        """Whether the agent takes it for stale or diverged, whatever other witnesses say."""
        return bool(self.readings) and self.readings[0].state in BROKEN

    @property
    def since_us(self) -> int | None:
        """When it came into this state, if a line shows that."""
        changes = (each.time_us for each in self.readings if each.is_change and each.time_us == self.time_us)
        return next((time_us for time_us in changes if time_us != END_OF_TIME), None)

    @property
    def sources(self) -> tuple[Source, ...]:
        """The lines that show its state."""
        return tuple(dict.fromkeys(reading.source for reading in self.readings if reading.source))


class ReplicationGap(NamedTuple):
    """A period in which a primary and its replica both ran, but the replica did not follow."""

    resource: str
    copy: Copy  # the replica, at the beginning
    primary: str
    begin_us: int | None  # None: it was only seen later
    end_us: int | None  # None: it lasts
    spares: tuple[str, ...]  # the other running replicas that are not known to be behind
    has_caught_up: bool  # otherwise it lasts, or ended because one of the two stopped
    may_have_ended_earlier: bool = False  # no line shows its end, only a later status
