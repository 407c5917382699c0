"""A finding: what a rule of the diagnosis concluded, as the reports show it, and the same as a claim for decisions."""

from datetime import datetime
from enum import Enum, IntEnum
from typing import NamedTuple

from ha_report.incident.model.core import Evidence


class Topic(Enum):
    """What kind of thing a claim is about."""

    FAULT = "fault"  # of a resource, a daemon or a machine
    MESSAGE = "message"  # of a daemon; it may only repeat what another claim explains
    LOST_NODE = "lost node"
    SPLIT = "split"  # nodes ran as separate clusters
    NETWORK = "network"
    FENCING = "fencing"
    HELD_BACK = "held back"  # nothing failed, but the cluster does not start or manage a resource
    OLD_RECORD = "old record"  # a failure is over, and still listed
    RISK = "risk"  # what may happen
    KNOWN_BUG = "known bug"
    MISSING_DATA = "missing data"


class Depth(IntEnum):
    """How much a claim explains, the most first."""

    CAUSE = 0
    FAILURE = 1  # what happened, but not why
    STATE = 2  # only that something is down
    QUOTATION = 3  # a message of unknown meaning
    ADVICE = 4  # nothing about what happened


class Tested(NamedTuple):
    """A hypothesis that was tested on the way to a claim."""

    basis: str
    status: str
    clause: str
    is_chosen: bool


class Claim(NamedTuple):
    """What a finding claims.  Its subject, time, confidence and proof are fields of the finding."""

    topic: Topic = Topic.FAULT
    depth: Depth = Depth.CAUSE
    resources: tuple[str, ...] = ()  # that it affects besides its subject
    nodes: tuple[str, ...] = ()  # likewise
    faulty: str | None = None  # the path, port or other thing that the files show to be the cause
    includes_quorum: bool = False  # it says that quorum is lost, or that the nodes ignore it
    tested: tuple[Tested, ...] = ()
    over_us: int | None = None  # by when its trouble was over; None: it lasts, or the files do not tell
    facts: tuple[str, ...] = ()  # the ids of those that it explains, and that its title tells
    lacks_redundancy: bool = False  # a vote, a spare node or a replica is missing at the end of the files
    outages: tuple[str, ...] = ()  # the resources that are down at the end of the files because of it
    caused_by: int | None = None  # the place among the findings of the one that it gives as its cause
    stated: tuple[str, ...] = ()  # the ids of facts that its title tells, but that it does not explain
    only_quotes: bool = False  # its reason is a program's own words, which no row, class or fact explains

    @property
    def is_about_future(self) -> bool:
        """Whether it is about what may happen, not about what happened."""
        return self.topic in (Topic.RISK, Topic.KNOWN_BUG)

    @property
    def is_cause_unknown(self) -> bool:
        """Whether it is sure of a failure, but not of its cause."""
        return self.depth in (Depth.FAILURE, Depth.STATE)

    @property
    def lacks_cause(self) -> bool:
        """Whether reports say "cause not known".  A quoted reason alone is no cause, though it ranks like one."""
        return self.is_cause_unknown or (self.only_quotes and self.caused_by is None)


class Aspect(Enum):
    """What a part of an explanation is about, in the order in which the parts are told."""

    CAUSE = "cause"
    SAID = "said"  # a program's own words
    DIFFERS = "differs"  # between the nodes
    CHANGED = "changed"  # since it last worked
    RULED_OUT = "ruled out"
    OPEN = "open"  # a cause that the files neither confirm nor rule out
    IMPACT = "impact"  # facts that followed; only impact/from_facts.py tells them
    MEANING = "meaning"  # what can or cannot happen because of it


class Part(NamedTuple):
    """A part of a finding's explanation."""

    aspect: Aspect
    sentence: str  # whole, so that it can also be read without a label
    proof: tuple[Evidence, ...] = ()
    speaker: str | None = None  # of a quotation: the program or log
    words: str | None = None  # of a quotation: the words alone
    facts: tuple[str, ...] = ()  # the ids of those that it tells
    is_trigger: bool = False  # of a change: the files connect it with the failure


class Finding(NamedTuple):
    """What a rule concluded: what failed, where, why, and what to do about it."""

    rule: str = ""  # the `Rule` that yields a finding sets its own id
    severity: str = "error"  # "error", "warning", "notice"
    confidence: str = "possible"  # in the cause: "certain" (the evidence proves it), "likely", "possible"
    title: str = ""  # a sentence with subject, place and cause
    cause: str = ""
    resource: str | None = None
    node: str | None = None
    time: datetime | None = None
    evidence: tuple[Evidence, ...] = ()
    remedy: tuple[str, ...] = ()  # sentences, or commands to paste (those begin with "$ ")
    verify: tuple[str, ...] = ()
    references: tuple[str, ...] = ()
    symptom: str | None = None  # id of the row of ha_report.knowledge that has the cause
    claim: Claim = Claim()  # the same as data, for decisions
    # Rules give the parts besides `cause`.  A finished finding has its cause among them, and all of them in `cause`.
    parts: tuple[Part, ...] = ()
    restore: tuple[str, ...] = ()  # the lines of `remedy` that bring a service back; the others fix the cause
    workaround: tuple[str, ...] = ()  # those that do so at once, whatever the cause

    @property
    def deciding(self) -> Part | None:
        """The part whose first line of proof decides: a program's own words, else the first fact on the cause."""
        proved = (part for aspect in (Aspect.SAID, Aspect.CAUSE) for part in self.parts if part.aspect is aspect)
        return next((part for part in proved if part.proof), None)
