"""A finding: what a rule of the diagnosis concluded, as the reports show it."""

from datetime import datetime
from typing import NamedTuple

from ha_report.incident.claim import Claim
from ha_report.incident.model import Evidence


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
