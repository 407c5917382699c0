"""Builds the finding for a trouble that the cluster's own records explain, such as a split or a refused start."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.causes.cause import Cause, CauseKind
from ha_report.diagnosis.causes.decide import decide_among
from ha_report.diagnosis.findings.from_cause import completed
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.title import title_of_trouble
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, Confidence
from ha_report.results.finding import Basis, Finding
from ha_report.troubles.model import NO_RESOURCE, Trouble, TroubleKind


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


def decided_finding(data: ClusterData, kind: TroubleKind, draft: Finding, *offers: Cause) -> Finding:
    """Choose among a rule's offers, and word the finding.  The lines and steps of the cause precede the draft's."""
    decision = decide_among(Trouble(kind, draft.resource or NO_RESOURCE, draft.node), offers)
    cause, frame = decision.cause, FindingFrame()
    draft = draft._replace(
        title=title_of_trouble(decision, frame),
        node=cause.node or draft.node,
        evidence=tuple(dict.fromkeys((*cause.evidence, *draft.evidence))),
        remedy=(*cause.fix, *draft.remedy),
    )
    return completed(data, draft, decision, frame)


def with_decision(data: ClusterData, kind: TroubleKind, finding: Finding, *recorded: Cause) -> Finding:
    """Offer a finding's own title, cause and steps against the `recorded` faults, and word it by the one chosen."""
    own = state_cause(finding.title, finding.confidence, finding.cause, open_question=finding.open_question)
    own = own._replace(kind=CauseKind.RULE, basis=finding.claim.basis or own.basis, fix=finding.remedy)
    return decided_finding(data, kind, finding._replace(remedy=()), *recorded, own)
