"""A chronicle and its events, as plain data.  Every table of events is a selection from it by rank."""

from enum import Enum, IntEnum
from typing import NamedTuple

from ha_report.facts.model import Fact
from ha_report.incidents.account.model import AccountLink


class Rank(IntEnum):
    """How much a reader needs an event."""

    MINOR = 0  # only the page has room for it
    DETAIL = 1  # the postmortem has it, too
    CONTEXT = 2  # from here on, the screen has it.  What surrounds a trouble of another incident
    ON_RECORD = 3  # a recorded failure that no step of the plan cleans up
    MAIN = 4  # one of the main links of the incident
    HAS_STEP = 5  # a failure that a step of the plan cleans up
    ESSENTIAL = 6  # the fault, the outcome, the origin of a hold, the last stop or move


class Actor(Enum):
    """Who acted.  The sentence of an event has the user's name."""

    CLUSTER = "cluster"
    PERSON = "person"
    ROOT = "root"  # programs use that account, too


class ChronicleEvent(NamedTuple):
    """Something that happened; without a time, a state at the end of the files or a step of a pasted session."""

    link: AccountLink
    rank: Rank
    actor: Actor | None = None  # None: nobody acted, as in a failure, or the files do not show who did
    is_of_other_service: bool = False  # than those of the incident
    restates_origin: bool = False  # it is an obstacle, and another event tells how and when that arose
    untold_cause: str | None = None  # of a later fault that neither the chain nor the headline has: what failed and why


class Chronicle(NamedTuple):
    """The events of the services that share an incident, and the failures of others that are still on record."""

    events: tuple[ChronicleEvent, ...] = ()  # in order of time, and then the states that hold now
    undated_failures: tuple[AccountLink, ...] = ()  # unless the findings that are shown cover them all
    failures_elsewhere: tuple[Fact, ...] = ()  # on record, of services that the configuration shows to be unrelated

    @property
    def for_screen(self) -> tuple[AccountLink, ...]:
        """The best events."""
        return tuple(event.link for event in self.events if event.rank >= Rank.CONTEXT)

    @property
    def dated(self) -> list[ChronicleEvent]:
        """What happened to the incident's own services and the nodes, each once and at its own time."""
        own = (event for event in self.events if not (event.is_of_other_service or event.restates_origin))
        dated = (event for event in own if event.link.time.time_us)
        return [event for event in dated if event.link.statement.facts or event.link.is_from_finding]

    @property
    def for_postmortem(self) -> list[ChronicleEvent]:
        """The dated events, without the minor ones."""
        return [event for event in self.dated if event.rank >= Rank.DETAIL]

    @property
    def omitted_steps(self) -> int:
        """The number of the steps of a pasted session for which the screen has no room."""
        return sum(bool(event.link.step_number) and event.rank < Rank.CONTEXT for event in self.events)
