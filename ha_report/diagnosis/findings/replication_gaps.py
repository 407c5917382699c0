"""Builds the findings on replicas that ran without following their primary."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.reasons import with_reason
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import DRBD, HANA
from ha_report.copies.copy_sentences import gap_clause
from ha_report.copies.drbd_health import degraded_devices
from ha_report.copies.gaps import gaps_in_window, repaired_us
from ha_report.copies.model import Copy, ReplicationGap
from ha_report.copies.network_changes import network_change_before
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import endangered_copies
from ha_report.copies.states import copy_proof
from ha_report.diagnosis.advice.replicas import show_replication
from ha_report.diagnosis.advice.save_copies import protecting_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.blocked_replication import blocking_cause
from ha_report.diagnosis.causes.misnamed_standbys import is_postgresql, misnaming_cause
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.evidence.troubles.from_replicas import trouble_of_gap
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Basis, Claim, Depth, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

_MAX_PAST_GAPS = 3  # of a resource; `list` has all


def gap_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each gap that the rules of HANA and DRBD do not report."""
    for resource, table in replicated_resources(data).items():
        for gap in latest_gaps(data, resource):
            if not (table is HANA or (table is DRBD and gap.end_us is None and degraded_devices(data))):
                yield gap_finding(data, gap)


def latest_gaps(data: ClusterData, resource: str) -> list[ReplicationGap]:
    """Return the gaps of a resource that last, and the latest of the others."""
    gaps = [gap for gap in gaps_in_window(data) if gap.resource == resource]
    past = [gap for gap in gaps if gap.end_us]
    return [*(gap for gap in gaps if gap.end_us is None), *past[-_MAX_PAST_GAPS:]]


def gap_finding(data: ClusterData, gap: ReplicationGap) -> Finding:
    """Return the finding on a gap, with the cause that the replica's messages give."""
    clause, command = gap_clause(data, gap), show_replication(data, gap)
    # Whatever repairs the replication lets the primary overwrite this copy.
    saving = protecting_steps(data) if (gap.resource, gap.copy.node) in endangered_copies(data) else ()
    instruction = Phrase(
        "Keep {resource} running on {node}. Check the replication:", resource=gap.resource, node=gap.primary
    )
    if is_postgresql(data, gap.resource):
        instruction = Phrase(
            "Keep {resource} running on {node}. Check the replication, which must list the application_name {replica}:",
            resource=gap.resource,
            node=gap.primary,
            replica=gap.copy.node,
        )
    draft = Finding(
        severity="warning",
        resource=None if gap.end_us else gap.resource,  # a past gap explains no outage by itself
        node=gap.copy.node,
        time=utc(gap.begin_us),
        evidence=copy_proof(data, gap.copy),
        wording=FindingWording(parts=(*network_parts(data, gap.copy), *_risk_parts(data, gap))),
        steps=() if gap.end_us else (*saving, Step.run(instruction, command)),
        checks=(Step.run(Phrase("{node} must follow the primary again:", node=gap.copy.node), command),),
        claim=Claim(
            depth=Depth.FAILURE, over_us=repaired_us(data, gap), at_end=StateAtEnd(lacks_redundancy=gap.end_us is None)
        ),
    )
    offer = Cause(CauseKind.RULE, Basis.NONE, CAUSE_UNKNOWN, clause)
    if gap.end_us is None and (found := blocking_cause(data, gap) or misnaming_cause(data, gap)):
        draft = draft._replace(steps=(*saving, *found.fix))
        offer = found._replace(clause=with_reason(clause, found.clause), fix=())
    frame = FindingFrame(lambda why: with_reason(clause, why), before=saving)
    return decided_finding(data, trouble_of_gap(data, gap), draft, offer, frame=frame)


def _risk_parts(data: ClusterData, gap: ReplicationGap) -> Iterator[Part]:
    if gap.end_us is not None:
        return
    if not (replicated_resources(data)[gap.resource].refuses_stale and gap.copy.counts_as_broken):
        yield Part(Aspect.MEANING, Phrase("The cluster may still promote it, and what it lacks would then be lost."))
    elif not gap.spares:
        yield Part(Aspect.MEANING, Phrase("If {node} fails, no replica can take over.", node=gap.primary))


def network_parts(data: ClusterData, copy: Copy) -> Iterator[Part]:
    """Yield what happened to the network just before a copy fell behind."""
    if change := network_change_before(data, copy):
        yield Part(Aspect.OPEN, change.sentence, quotes(data, change.sources))
