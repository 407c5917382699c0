"""What the files show around a trouble.  None of it claims a cause."""

from datetime import datetime
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source

CLUES_ON_SCREEN = 6


class TroubleId(NamedTuple):
    """Identifies a `Trouble` in plain data."""

    kind: str
    resource: str
    node: str | None
    time_us: int | None
    facts: tuple[str, ...]
    first_report: Source | None
    is_state: bool


class Subsystem(Enum):
    """A part of a machine.  Each value is also the faulty object of a cause that lies in that part as a whole."""

    PROCESSOR = "cpu"
    MEMORY = "memory"
    STORAGE = "io"
    NETWORK = "network"


class Clue(NamedTuple):
    """A message, or a sentence on a change or a difference."""

    text: str
    proof: tuple[Evidence, ...]
    time: datetime | None = None
    program: str | None = None  # that wrote `text`; None: the words are ours
    rank: int = 0  # within its part; where room is short, the lowest stay
    is_minor: bool = False  # neither a complaint nor about the service
    place: int | None = None  # among the clues that outputs show with a finding, the best first; None: not shown
    node: str | None = None  # that logged it, if the trouble is on several nodes
    is_change: bool = False  # it differs from how it was before, not from another node
    is_by_person: bool = False  # which ties it to the trouble, even if it is minor
    is_bystander: bool = False  # only its time ties it to the trouble, so a first screen leaves it out
    is_measure: bool = False  # of the node's load
    package: str | None = None  # that was installed, upgraded or removed
    subsystem: Subsystem | None = None  # that a measure, a mount or a difference belongs to


class EmptySearch(NamedTuple):
    """A search that found no unusual message of a service.  That says nothing about the service."""

    logs: tuple[str, ...]  # where it looked
    last_lines: tuple[Clue, ...]  # of the service, whether or not they are usual


class TroubleEvidence(NamedTuple):
    """The parts, each in the order in which it is read."""

    time: datetime
    has_logs: bool  # whether any log covers that time
    said: tuple[Clue, ...]  # by the service and its agent in this attempt, and not in a good one
    unusual: tuple[Clue, ...]  # logged by other programs shortly before, and not usually
    done: tuple[Clue, ...]  # commands, jobs, packages and changes
    differs: tuple[Clue, ...]  # of what the service uses: from another node, or from its last start
    waited: tuple[Clue, ...] = ()  # for a timeout or a silent node: what processes waited for, and unusual measures
    empty_search: EmptySearch | None = None  # if neither a cause nor a message of the service was found
    as_of: datetime | None = None  # the end of the files

    @property
    def parts(self) -> dict[str, tuple[Clue, ...]]:
        """The parts by their names."""
        return {
            "said": self.said,
            "unusual": self.unusual,
            "done": self.done,
            "differs": self.differs,
            "waited": self.waited,
        }
