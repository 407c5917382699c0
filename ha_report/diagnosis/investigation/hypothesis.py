"""A hypothesis: something that may explain a trouble, and what the files say of it."""

from enum import Enum
from typing import NamedTuple

from ha_report.diagnosis.investigation.program_messages import ProgramMessage
from ha_report.incident.model.core import Source
from ha_report.incident.results.finding import Part
from ha_report.incident.troubles.model import Trouble
from ha_report.knowledge.confidence import Confidence
from ha_report.knowledge.model import Symptom


class Basis(Enum):
    """Where a hypothesis comes from."""

    RULE = "rule"  # what the result or the state says by itself
    ROW = "row"  # a known message
    CANDIDATE = "candidate"  # one of the causes that a row lists
    FAULT = "fault"  # in the facts of a node
    EARLIER = "earlier"  # the cause of the trouble before it
    COINCIDENCE = "coincidence"  # something that happened at that time
    COMPARED = "compared"  # that of an earlier and a later trouble with the same messages
    LEAD = "lead"  # a line of unknown meaning


class Hypothesis(NamedTuple):
    """A possible cause, with all that a finding says if it is chosen."""

    basis: Basis
    confidence: Confidence
    clause: str  # what is wrong, for a title; empty if the program's own words are the better title
    cause: str = ""  # sentences
    said: ProgramMessage | None = None  # the message on which it rests
    parts: tuple[Part, ...] = ()  # the facts that bear on it
    sources: tuple[Source, ...] = ()  # further proof
    fix: tuple[str, ...] = ()
    verify: tuple[str, ...] = ()
    row: Symptom | None = None
    key: tuple[str, ...] = ()  # is equal for the same cause on another node
    thing: str | None = None  # what is faulty, such as a path or a port
    also_on: tuple[str, ...] = ()  # other nodes on which the same cause waits
    blocks_start: bool = False  # the service cannot start until it is fixed, even if it is not the cause
    is_missing_path: bool = False
    only_locates: bool = False  # it says where to look, so a row that says what is wrong stays the cause
    longer_timeout_may_help: bool = False  # the operation timed out, and may only have needed longer


class Explanation(NamedTuple):
    """What was found out about a trouble."""

    trouble: Trouble
    cause: Hypothesis
    hypotheses: tuple[Hypothesis, ...]  # all that were tested
    known: Hypothesis | None = None  # of the row that knows its message, or of that row's confirmed candidate
    fault: Hypothesis | None = None  # that is to be fixed first; it is the cause unless it has no clause
    other_faults: tuple[Hypothesis, ...] = ()  # that are worth a sentence
    reason: ProgramMessage | None = None  # that its agent gave
    leads: tuple[ProgramMessage, ...] = ()  # that are worth quoting, the best first
    headline: ProgramMessage | None = None  # the line that belongs in the title, as that names no reason
