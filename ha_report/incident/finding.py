"""A finding: what a rule of the diagnosis concluded, as the reports show it."""

from datetime import datetime
from enum import Enum
from typing import NamedTuple

from ha_report.incident.claim import Claim
from ha_report.incident.model import Evidence


class Aspect(Enum):
    """What a part of an explanation is about, in the order in which the parts are told."""

    CAUSE = "cause"
    SAID = "said"  # a program's own words
    DIFFERS = "differs"  # between the nodes
    CHANGED = "changed"  # since it last worked
    RULED_OUT = "ruled out"
    OPEN = "open"  # a cause that the files neither confirm nor rule out
    IMPACT = "impact"


class Part(NamedTuple):
    """A part of a finding's explanation."""

    aspect: Aspect
    sentence: str  # whole, so that it can also be read without a label
    proof: tuple[Evidence, ...] = ()
    speaker: str | None = None  # of a quotation: the program or log
    words: str | None = None  # of a quotation: the words alone


class Finding(NamedTuple):
    """What a rule concluded: what failed, where, why, and what to do about it."""

    rule: str
    severity: str  # "error", "warning", "notice"
    confidence: str  # in the cause: "certain" (the evidence proves it), "likely", "possible"
    title: str  # a sentence with subject, place and cause
    cause: str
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
