"""How sure a finding is: reports show the confidence in its cause, and it ranks by that in what happened."""

from ha_report.incident.finding import Finding
from ha_report.knowledge.model import OPEN_CAUSE

__all__ = ["CONFIDENCES", "OPEN_CAUSE", "rank_of", "with_shown_confidence"]

CONFIDENCES = ("certain", "likely", "possible")


def rank_of(confidence: str) -> int:
    """Return a sort key, the surest first; a proved failure ranks first even if its cause is open."""
    return CONFIDENCES.index("certain" if confidence == OPEN_CAUSE else confidence)


def with_shown_confidence(finding: Finding) -> Finding:
    """Return a finding with the confidence in its cause, as reports show it."""
    return finding._replace(confidence="likely") if finding.confidence == OPEN_CAUSE else finding
