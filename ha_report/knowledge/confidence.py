"""The one scale of certainty, shared by symptoms, faults, hypotheses and findings.

The values are strings, as symptom files and report.json contain them.
"""

from typing import Final

CERTAIN: Final = "certain"  # a message states the cause, or a message and a fact agree
CAUSE_UNKNOWN: Final = "open cause"  # the evidence proves what failed, but not why; report.json says "likely"
LIKELY: Final = "likely"  # a message or a fact points to the cause, and nothing contradicts it
POSSIBLE: Final = "possible"  # the files lack the fact that would decide
RULED_OUT: Final = "ruled out"  # a fact contradicts it; only for hypotheses

CONFIDENCES = (CERTAIN, LIKELY, POSSIBLE, RULED_OUT)  # as outputs show them, the strongest first

Confidence = str


def shown_confidence(confidence: Confidence) -> Confidence:
    """Return the confidence in the cause, as outputs show it."""
    return LIKELY if confidence == CAUSE_UNKNOWN else confidence


def rank_of(confidence: Confidence) -> int:
    """Return a sort key for causes, the most certain first."""
    return CONFIDENCES.index(shown_confidence(confidence))


def finding_rank(confidence: Confidence) -> int:
    """Return a sort key for findings: a proved failure ranks first, even if its cause is unknown."""
    return rank_of(CERTAIN if confidence == CAUSE_UNKNOWN else confidence)


def weakest(*confidences: Confidence) -> Confidence:
    """Return the least certain of `confidences`."""
    return max(confidences, key=rank_of)
