"""A rule's conclusion: the `Finding` has the texts for reports, and its `Claim` has the data for ranking and linking."""

from datetime import datetime
from enum import Enum, IntEnum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase
from ha_report.knowledge.error_classes import Error
from ha_report.results.step import Purpose, StepKind, Steps, lines_of
from ha_report.results.trouble_evidence import TroubleEvidence, TroubleId

SEVERITIES = ("error", "warning", "notice")
WHAT_LED_TO_IT = Phrase("root cause unknown")  # the most general open question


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


class Basis(Enum):
    """What the cause of a finding rests on, the strongest first."""

    CONFIRMED = "confirmed"  # a message or the way it ended agrees with a checked fact
    STATED = "stated"  # a known message states it
    QUOTED = "quoted"  # the title has a program's own words, and claims nothing
    NONE = "none"  # the title says only what happened

    @property
    def names_cause(self) -> bool:
        """Whether the finding claims a cause in its own words."""
        return self in (Basis.CONFIRMED, Basis.STATED)


class Tested(NamedTuple):
    """A cause that was considered on the way to a claim."""

    kind: str
    status: str  # its confidence
    clause: str
    is_chosen: bool


class ClaimScope(NamedTuple):
    """What a claim is about, beyond its topic."""

    includes_quorum: bool = False  # it says that quorum is lost, or that the nodes ignore it
    is_about_replicas: bool = False  # the copies of replicated data are not as they should be
    awaits_fencing: bool = False  # a daemon hangs until a peer is fenced, so it follows that peer's loss
    setting: str | None = None  # the name of the option or parameter that it objects to
    repeats_caveat: bool = False  # a caveat beside the answer already names this gap in the data
    gap_times_us: tuple[int, ...] = ()  # when lines are missing; empty if a gap is not limited to some times
    unlogged_us: tuple[int, ...] = ()  # of a gap that concerns only some failures: their times
    is_mere_preference: bool = False  # its constraints exclude no node, so they keep nothing down
    lacks_obstacle: bool = False  # it knows what stopped a service, but not what keeps it off that node
    has_own_row: bool = False  # the list has a row for it among the outages that the cluster did not notice


class EarlierDecision(NamedTuple):
    """Where a cause was decided, if not on the latest bundle."""

    bundle: int  # its position among the earlier bundles
    trouble_id: TroubleId | None  # there


class Reasoning(NamedTuple):
    """How the cause of a claim was decided.  It is empty for a risk, a known bug or a gap in the data."""

    trouble_id: TroubleId | None = None  # the trouble that needed a cause
    basis: Basis | None = None
    tested: tuple[Tested, ...] = ()
    faulty_object: str | None = None  # the path, port or other thing that the files show to be the cause
    quoted_messages: tuple[str, ...] = ()  # those that the cause contains, and that the explanation need not repeat
    triggers: tuple[str, ...] = ()  # ids of the changes that the files connect with the fault
    earlier: EarlierDecision | None = None
    paths: tuple[str, ...] = ()  # those that the explanation is about
    defect: Error | None = None  # what kind of thing is wrong


class StateAtEnd(NamedTuple):
    """What is still wrong when the files end, besides a claim's outages."""

    lacks_redundancy: bool = False  # a vote, a spare node or a replica is missing
    is_live_warning: bool = False  # a running service still repeats an error
    still_reported_by: str | None = None  # the daemon that still repeats the error
    blocked_resources: tuple[str, ...] = ()  # those whose chain of reasons leads to this error of a daemon
    is_pending: bool = False  # the cluster is waiting for the result of this operation
    is_cluster_stopped: bool = False  # a status command got no answer; why is for other findings to say


class Repair(NamedTuple):
    """How the remedy of one claim depends on that of another."""

    cure: Steps = ()  # the steps without which a clean-up would only repeat its failures
    awaited_failures: tuple[str, ...] = ()  # ids of the failures that its remedy cleans up, but another claim explains
    faulty_nodes: tuple[str, ...] = ()  # those that have its fault, whether or not the resource was tried there


class ClaimLinks(NamedTuple):
    """Where a claim stands among the other claims and the incidents.  No rule sets this."""

    number: int | None = None  # among all claims of the diagnosis
    caused_by: int | None = None  # the number of the claim that caused it
    repeats: tuple["Finding", ...] = ()  # the findings on earlier incidents with the same fault, which it sums up
    incidents: tuple[int, ...] = ()  # the incidents that it is about, as numbered without a window
    placed_by: tuple[str, ...] = ()  # ids of the facts by which it belongs to these
    long_standing: tuple[str, ...] = ()  # those of them that had long held when its trouble began


class Claim(NamedTuple):
    """What a finding claims.  Its subject, time, confidence and proof are fields of the finding."""

    topic: Topic = Topic.FAULT
    depth: Depth = Depth.CAUSE
    resources: tuple[str, ...] = ()  # affected resources other than the finding's own
    nodes: tuple[str, ...] = ()  # affected nodes other than the finding's own
    facts: tuple[str, ...] = ()  # ids of the facts that it explains; its title states the first
    failures: tuple[str, ...] = ()  # ids of the failed operations that it explains, including their consequences
    stated: tuple[str, ...] = ()  # ids of facts that its title states but it does not explain
    over_us: int | None = None  # when the problem had ended; None: it is ongoing, or unknown
    outages: tuple[str, ...] = ()  # the resources that are down at the end of the files because of it
    at_end: StateAtEnd = StateAtEnd()
    scope: ClaimScope = ClaimScope()
    reasoning: Reasoning = Reasoning()
    repair: Repair = Repair()
    links: ClaimLinks = ClaimLinks()

    @property
    def is_about_future(self) -> bool:
        """Whether it is about what may happen, not about what happened."""
        return self.topic in (Topic.RISK, Topic.KNOWN_BUG)

    @property
    def chosen_clauses(self) -> list[str]:
        """The words of the cause that was chosen."""
        return [tested.clause for tested in self.reasoning.tested if tested.is_chosen]

    @property
    def is_cause_unknown(self) -> bool:
        """Whether it is sure of a failure, but not of its cause."""
        return self.depth in (Depth.FAILURE, Depth.STATE)

    @property
    def lacks_cause(self) -> bool:
        """Whether it names no cause.  A quoted reason alone is not a cause, though it ranks like one."""
        if self.reasoning.basis is None:
            return self.is_cause_unknown
        return not self.reasoning.basis.names_cause


class Aspect(Enum):
    """The subject of a part of an explanation, in the order in which reports show the parts."""

    CAUSE = "cause"
    SAID = "said"  # a quoted message of a program
    DIFFERS = "differs"  # between the nodes
    CHANGED = "changed"  # since it last worked
    RULED_OUT = "ruled out"
    OPEN = "open"  # a cause that the files neither confirm nor rule out
    IMPACT = "impact"  # facts that followed; added only by impact/from_facts.py
    MEANING = "meaning"  # what can or cannot happen because of it


class DatedChange(NamedTuple):
    """A change as a row among the events."""

    time_us: int
    text: str  # without the time


class Part(NamedTuple):
    """A part of a finding's explanation."""

    aspect: Aspect
    sentence: str  # whole, so that it can also be read without a label
    proof: tuple[Evidence, ...] = ()
    speaker: str | None = None  # of a quotation: the program or log
    words: str | None = None  # of a quotation: the message alone
    facts: tuple[str, ...] = ()  # ids of the facts that it states
    is_trigger: bool = False  # of a change: the files connect it with the failure
    claim: int | None = None  # the number of the claim that it only points to
    addition: str | None = None  # what it adds to the headline, if that is less than `sentence`; empty: nothing
    needs_context: bool = False  # it makes sense only beside the finding's headline, steps and quoted lines
    is_details: bool = False  # the text that came with the cause, which may be true of any cluster
    restates_message: bool = False  # beside the headline and the program's own message, it adds nothing
    lacks_spare: bool = False  # it says that the resource has no node left to fail over to
    change: DatedChange | None = None  # what it states, if that is one


class Gist(NamedTuple):
    """What a title says, in the pieces that a report shows apart."""

    headline: str = ""  # the cause alone; without one, how the operation ended
    failure: str | None = None  # what failed where, if the headline leaves that out
    with_failure: str | None = None  # both in one sentence
    quotation: Part | None = None  # the message that the headline rests on
    told_messages: tuple[str, ...] = ()  # those that add nothing to the headline
    has_effects: bool = False  # `failure` also says how the cause led to it
    has_period: bool = False  # `failure` has both bounds of its time, where an event has only one
    warns_of_data: bool = False  # the details of its cause do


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
    steps: Steps = ()  # against its own cause; the planner chooses from them
    checks: Steps = ()  # they show whether the steps have worked
    references: tuple[str, ...] = ()
    symptom: str | None = None  # id of the row of ha_report.knowledge that has the cause
    claim: Claim = Claim()  # the same as data, for decisions
    # The decision sets `cause`, and a rule adds parts.  In a finished finding, `parts` and `cause` each have the full text.
    parts: tuple[Part, ...] = ()
    observed: TroubleEvidence | None = None  # added for reports, by answer/chosen_evidence.py
    # How things stand at the end of the files, shown beside the title: "resolved by 10:20:04".
    outcome: str | None = None
    open_question: str | None = None  # if the title gives part of the cause: "why the process crashed is not known"
    gist: Gist = Gist()

    @property
    def number(self) -> int | None:
        """The number of its claim, which identifies the finding and its copies within one diagnosis."""
        return self.claim.links.number

    @property
    def headline(self) -> str:
        """The cause alone; without one, what happened."""
        return self.gist.headline or self.title

    @property
    def remedy(self) -> tuple[str, ...]:
        """The finding's own steps as sentences and commands (which begin with "$ ").  Reports print those of the plan."""
        return lines_of(self.steps)

    @property
    def verify(self) -> tuple[str, ...]:
        """The checks in the same form."""
        return lines_of(self.checks)

    @property
    def restores_service(self) -> bool:
        """Whether a step brings a service back, and not only a node."""
        return any(step.purpose is Purpose.RESTORE or step.kind is StepKind.WORKAROUND for step in self.steps)

    @property
    def restores_only_nodes(self) -> bool:
        """Whether a step starts a node, and no affected service is down."""
        return any(step.purpose is Purpose.REJOIN for step in self.steps)

    @property
    def is_explained(self) -> bool:
        """Whether it names a cause that is certain or likely."""
        return self.basis.names_cause and self.confidence != "possible"

    @property
    def is_cause_certain(self) -> bool:
        """Whether it names a cause, and the files prove it."""
        return self.basis.names_cause and self.confidence == "certain"

    @property
    def is_cause_settled(self) -> bool:
        """Whether more evidence would add little: a fact confirms the cause, or the cluster's own records state it."""
        if self.basis is Basis.STATED:
            return self.confidence == "certain" and self.symptom is None
        return self.basis is Basis.CONFIRMED

    @property
    def confidence_in_cause(self) -> str | None:
        """The confidence, for exports; None if the finding names no cause."""
        return None if self.claim.lacks_cause else self.confidence

    @property
    def basis(self) -> Basis:
        """What its cause rests on."""
        if self.claim.reasoning.basis:
            return self.claim.reasoning.basis
        return Basis.NONE if self.claim.is_cause_unknown else Basis.STATED

    def with_links(self, links: ClaimLinks) -> "Finding":
        """Return the finding with other links in its claim."""
        return self._replace(claim=self.claim._replace(links=links))
