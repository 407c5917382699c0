"""Builds the causes that rules offer for a state, such as a split or a refused start."""

from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, Confidence
from ha_report.results.claim import Basis


def state_cause(
    headline: str,
    confidence: Confidence,
    details: str = "",
    *,
    basis: Basis = Basis.STATED,
    open_question: str | None = None,
) -> Cause:
    """Return the cause that a status, a setting or a record gives.  An unknown cause has no basis."""
    if confidence == CAUSE_UNKNOWN:
        basis = Basis.NONE
    return Cause(CauseKind.STATE, basis, confidence, headline, details, headline=headline, open_question=open_question)


def inferred_cause(headline: str, confidence: Confidence, details: str = "", *, basis: Basis = Basis.STATED) -> Cause:
    """Return what a rule concludes from the trouble alone.  Any cause that a record gives precedes it."""
    return state_cause(headline, confidence, details, basis=basis)._replace(kind=CauseKind.RULE)
