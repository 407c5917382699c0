"""Defines `Hypothesis`, a possible cause of a trouble, and `Explanation`, the result of an investigation."""

from enum import Enum
from typing import NamedTuple

from ha_report.diagnosis.investigation.program_messages import ProgramMessage
from ha_report.incident.model.core import Source
from ha_report.incident.results.finding import Part
from ha_report.incident.troubles.model import Trouble
from ha_report.knowledge.confidence import Confidence
from ha_report.knowledge.model import Symptom


class CauseKind(Enum):
    """Where a hypothesis comes from."""

    RULE = "rule"  # the rule's conclusion from the result or state alone
    SYMPTOM = "row"  # a known symptom
    CANDIDATE = "candidate"  # one of the causes that a symptom lists
    FAULT = "fault"  # a fault in a node's collected data
    EARLIER = "earlier"  # the cause of the trouble before it
    COINCIDENCE = "coincidence"  # something that happened at that time
    COMPARED = "compared"  # taken from an earlier and a later trouble with the same messages
    LEAD = "lead"  # a line of unknown meaning


class Hypothesis(NamedTuple):
    """A possible cause, with the texts and steps that a finding uses if it is chosen."""

    basis: CauseKind
    confidence: Confidence
    clause: str  # what is wrong, for a title; empty if the program's own words are the better title
    cause: str = ""  # sentences
    message: ProgramMessage | None = None  # the message that it is based on
    parts: tuple[Part, ...] = ()  # the supporting facts
    sources: tuple[Source, ...] = ()  # further proof
    fix: tuple[str, ...] = ()
    verify: tuple[str, ...] = ()
    symptom: Symptom | None = None
    key: tuple[str, ...] = ()  # identifies the same cause across nodes
    culprit: str | None = None  # what is faulty, such as a path or a port
    also_on: tuple[str, ...] = ()  # other nodes with the same fault
    blocks_start: bool = False  # the service cannot start until it is fixed, even if it is not the cause
    is_missing_path: bool = False
    only_locates: bool = False  # it only shows where to look, so a matching symptom remains the cause
    longer_timeout_may_help: bool = False  # the operation timed out, and may only have needed longer


class Explanation(NamedTuple):
    """What was found out about a trouble."""

    trouble: Trouble
    cause: Hypothesis
    hypotheses: tuple[Hypothesis, ...]  # all that were tested
    symptom_cause: Hypothesis | None = None  # from the matching symptom, or its confirmed candidate cause
    fault: Hypothesis | None = None  # the fault to fix first; it is also the cause if it has a clause
    other_faults: tuple[Hypothesis, ...] = ()  # secondary faults worth reporting
    reason: ProgramMessage | None = None  # the agent's exit reason
    leads: tuple[ProgramMessage, ...] = ()  # messages worth quoting, best first
    headline: ProgramMessage | None = None  # the line to quote in a title that gives no reason
