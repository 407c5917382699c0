"""The types of an investigation: a program's message, a `Cause` that may rest on one, and the `Decision` among causes."""

from enum import Enum, IntEnum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.translation import Phrase
from ha_report.diagnosis.symptom_match import error_class_symptom
from ha_report.evidence.troubles.model import Trouble
from ha_report.knowledge.confidence import CERTAIN, LIKELY, Confidence, weakest
from ha_report.knowledge.error_classes import Error
from ha_report.knowledge.model import Symptom
from ha_report.logs.lines.message_form import LogLevel, clarity_at_level, is_complaint, is_generic_error
from ha_report.logs.reader.message import LogMessage
from ha_report.results.claim import Basis, Claim
from ha_report.results.finding_wording import Part
from ha_report.results.step import Steps

WHY_IT_CRASHED = Phrase("why the process crashed is not known")
WHO_SENT_THE_SIGNAL = Phrase("who sent the signal is not known")
WHO_STOPPED_IT = Phrase("who stopped it is not known")


class MessageOrigin(IntEnum):
    """Who wrote a line, the closest to the trouble first."""

    SERVICE = 0  # or the daemon, or another program that names it
    AGENT = 1
    KERNEL = 2
    PASTE = 3  # somebody chose the line, which can be of any program or none
    BYSTANDER = 4  # any other program: it may be the service under an unknown name


class ProgramMessage(NamedTuple):
    """A program's message, in one line or in several that belong together."""

    source: Source | None  # None if the cluster recorded it, but no log line contains it
    words: str
    level: LogLevel
    origin: MessageOrigin
    speaker: str = ""  # the program, or the path of its log
    time_us: int | None = None
    text: str = ""  # the whole line
    hint: str = ""  # what the program added in a line of its own
    is_exit_message: bool = False  # the service wrote it right before it exited with an error
    logged: LogMessage | None = None  # the message of which it is a line, if it comes from the reader

    @property
    def clarity(self) -> Clarity:
        """How informative the message is about a failure."""
        if self.origin is MessageOrigin.PASTE:
            if clarity(self.text) >= Clarity.REASON:
                return Clarity.REASON
            if clarity(self.text) >= Clarity.EVENT:
                return Clarity.TROUBLE
            return Clarity.NOTHING
        if self.is_exit_message:
            return Clarity.REASON
        may_be_error_of_service = self.origin is MessageOrigin.SERVICE and self.level > LogLevel.LOW
        if may_be_error_of_service and not is_generic_error(self.words) and error_class_symptom(self.words):
            return Clarity.REASON
        if self.origin is not MessageOrigin.AGENT and self.level is LogLevel.NONE and not is_complaint(self.words):
            return Clarity.NOTHING
        return clarity_at_level(self.words, self.level)


class CauseKind(Enum):
    """Where a cause comes from."""

    MACHINE = "machine"  # how a lost node went down
    SITE_ROW = "site's row"
    STATE = "state"  # what a rule reads from the cluster's own state, settings or records, whatever a service says
    PROBE = "probe"  # an object that is broken on the node
    WAIT = "wait"  # what the recorder saw a slow operation or a silent node do
    INSTANCE = "instance"  # what ended or stalled an instance of SAP or of a database
    ROW = "row"  # a known message
    CANDIDATE = "candidate"  # a cause that a row lists, and that is open or ruled out
    MESSAGE = "message"  # what a program said
    EARLIER = "earlier"  # the cause of the failed monitor before a failed stop
    JOB = "job"  # a scheduled job that ran before each failure
    ENDING = "ending"  # how systemd saw the process end
    RULE = "rule"  # the rule's conclusion from the result and the exit reason
    COMPARED = "compared"  # taken from an earlier and a later trouble with the same messages


OFFERED_BY_RULES = (CauseKind.RULE, CauseKind.STATE, CauseKind.COMPARED)


class Cause(NamedTuple):
    """A possible cause, with the texts and steps that a finding uses if it is chosen."""

    kind: CauseKind
    basis: Basis
    confidence: Confidence
    clause: str  # what is wrong or, without a basis for that, how it ended; empty if there is nothing to say
    details: str = ""  # sentences
    culprit: str | None = None  # the faulty object, such as a path or a port
    node: str | None = None  # where that object is faulty
    also_on: tuple[str, ...] = ()  # other nodes with the same fault
    message: ProgramMessage | None = None  # the message that it rests on
    sources: tuple[Source, ...] = ()  # further lines that prove it
    parts: tuple[Part, ...] = ()  # the supporting facts
    fix: Steps = ()
    verify: Steps = ()
    symptom: Symptom | None = None
    key: tuple[str, ...] = ()  # identifies the same cause across nodes
    longer_timeout_may_help: bool = False  # the operation timed out, and may only have needed longer
    restates: bool = False  # it says no more than that the service failed
    open_question: str | None = None  # what is not known, if the clause gives only a part of the cause
    chain: tuple[str, ...] = ()  # the pieces of a clause that leads from the failure to its root
    needs_node: bool = False  # as a headline, its clause takes "on NODE"
    # Only a rule sets these.  Its lines, references and claim stay in the finding, whichever cause is chosen.
    clause_beside_message: str | None = None  # replaces a clause and details on a silence, if a message is found
    headline: str | None = None  # the whole title, where "X could not start: CLAUSE" would mislead
    evidence: tuple[Evidence, ...] = ()
    references: tuple[str, ...] = ()
    claim: Claim = Claim()
    is_presumed: bool = False  # the files only suggest the trouble itself, so no cause of it is more than likely

    @property
    def cure(self) -> Steps:
        """The steps that remove a fault which the evidence proves."""
        is_proved = self.basis.names_cause and self.confidence == CERTAIN and not self.rests_on_rule
        return self.fix if is_proved else ()

    @property
    def defect(self) -> Error | None:
        """What kind of thing is wrong: the class that its row declares, or that of the error which a probe confirms."""
        row = self.symptom
        if self.kind is CauseKind.PROBE and self.message and self.confidence == CERTAIN:
            row = error_class_symptom(self.message.words)
        declared = row and (row.defect or row.error_class)
        return Error(declared) if declared and self.basis.names_cause else None

    @property
    def rests_on_rule(self) -> bool:
        """Whether the rule's own texts and steps stand, at most with a quotation added."""
        return self.kind in (*OFFERED_BY_RULES, CauseKind.MESSAGE) and self.symptom is None

    @property
    def quotation(self) -> ProgramMessage | None:
        """The message that the title quotes."""
        return self.message if self.basis is Basis.QUOTED else None


class Decision(NamedTuple):
    """The cause of a trouble, and what else was found out about it."""

    trouble: Trouble
    cause: Cause
    considered: tuple[Cause, ...]
    row: Cause | None  # the known message, even if it is not the cause: it gives the finding its symptom
    reason: ProgramMessage | None  # the agent's exit reason
    leads: tuple[ProgramMessage, ...]  # other messages worth quoting, best first

    @property
    def offer(self) -> Cause:
        """The best of the causes that the rule offered."""
        return next(cause for cause in self.considered if cause.kind in OFFERED_BY_RULES)

    @property
    def confidence(self) -> Confidence:
        """How sure it is that the trouble occurred, and had this cause."""
        return weakest(LIKELY, self.cause.confidence) if self.offer.is_presumed else self.cause.confidence

    @property
    def ending(self) -> str:
        """What the rule says of the trouble, from its result alone."""
        return self.offer.clause

    @property
    def other_faults(self) -> list[Cause]:
        """The broken objects besides the cause, best first."""
        return [other for other in self.considered if other.kind is CauseKind.PROBE and other is not self.cause]

    @property
    def fact(self) -> Cause | None:
        """A broken object that no message confirms, to be shown if no cause is named.  One with a clause is preferred."""
        if self.cause.basis.names_cause:
            return None
        faults = (fault for fault in self.other_faults if fault.clause or fault.fix)
        return min(faults, key=lambda fault: not fault.clause, default=None)
