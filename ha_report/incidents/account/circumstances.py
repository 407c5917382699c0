"""What somebody would have to do differently, besides the fault itself: a change, and what prevented a failover.

These are the *circumstances* of an incident.  In "oncall edited /etc/shop.conf, and shop failed to start, while node02
was still in standby", the edit is the *faulty change* and the standby is a *hindrance*. `incidents/chain/` makes links of them.
"""

from enum import Enum
from typing import NamedTuple

from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import values_in
from ha_report.facts.model import Fact
from ha_report.wording.statements import Statement, describe_start


class DatedStatement(NamedTuple):
    """Something that a person did, and when."""

    statement: Statement  # without the time
    time: Bounds


def dated(fact: Fact) -> DatedStatement:
    """Return how and when `fact` began."""
    return DatedStatement(describe_start([fact], None), fact.begin)


class HindranceKind(Enum):
    """Why the cluster did not get over a trigger by itself."""

    BAN = "ban"  # from a manual move or ban
    CONSTRAINT = "constraint"
    STANDBY = "standby"
    ABSENCE = "absence"
    OLD_FAILURE = "old failure"
    MAINTENANCE = "maintenance"
    FAILED_FENCING = "failed fencing"
    BROKEN_SPARE = "broken spare"


class Hindrance(NamedTuple):
    """Something that turned a planned stop or a single fault into a lasting outage."""

    kind: HindranceKind
    clause: str  # "node02 was still in standby"
    facts: tuple[str, ...]  # its ids, which are the same in every incident that it prolonged
    origin: DatedStatement | None = None
    lasts: bool = False  # it holds when the files end
    end_us: int | None = None
    claim: int | None = None  # the number of the finding on a failed fencing or a broken spare

    @property
    def followed_fault(self) -> bool:
        """Whether it is a second failure, rather than a state that was already there."""
        return self.kind in (HindranceKind.FAILED_FENCING, HindranceKind.BROKEN_SPARE)

    @property
    def is_of_spare(self) -> bool:
        """Whether it had taken a spare away before the incident."""
        return not self.followed_fault and self.kind is not HindranceKind.MAINTENANCE


class FaultyChange(NamedTuple):
    """The change that brought a fault about."""

    made: DatedStatement
    clause: str  # who changed what
    subject: str  # the path, package, setting or resource
    user: str | None
    correction: DatedStatement | None = None  # the next change of the same object, after which the service was back
    is_confirmed: bool = False  # the correction of this setting is what ended the outage
    is_setting: bool = False  # of the configuration, all of whose changes are on record
    successor: DatedStatement | None = None  # the next change of the same object, if that was no `correction`
    is_one_off: bool = False  # a command that leaves nothing to undo, such as `systemctl stop`
    unrepaired_nodes: tuple[str, ...] = ()  # of several with the same edit, those on which no later one followed
    broke_restart: bool = False  # it is behind the failed start that followed the fault, and not behind the fault

    @property
    def is_file_left_as_edited(self) -> bool:
        """Whether the change is to a file, and the records show no later one."""
        return self.subject.startswith("/") and not (self.correction or self.successor)

    @property
    def confidence(self) -> str | None:
        """How sure it is that this is the cause of the fault; None unless the outage ended with its correction."""
        if self.correction is None or self.broke_restart:
            return None
        return "certain" if self.is_confirmed else "likely"

    def is_named_in(self, text: str) -> bool:
        """Say whether `text`, the title or headline of the fault, already tells this change."""
        names = {value.partition("=")[0] for value in values_in(text)}  # a parameter may come with its value
        return (self.user or self.subject) in names


class Circumstances(NamedTuple):
    """What belongs in the cause of an incident besides its first fault."""

    change: FaultyChange | None = None
    hindrances: tuple[Hindrance, ...] = ()
    planned_stop: str | None = None  # "node01 was put in standby", if nothing failed and a hindrance is to blame
