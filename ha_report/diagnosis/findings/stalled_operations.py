"""Builds the finding on a start or promotion of a replica that has not ended, although its server has said why."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import states_of
from ha_report.cluster.model.core import PROMOTED, ResourceState
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.causes.cause import Cause, CauseKind
from ha_report.diagnosis.causes.replica_symptoms import replica_symptom
from ha_report.diagnosis.findings.from_cause import investigate_draft
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.finding import Basis, Claim, Finding
from ha_report.translation import Phrase
from ha_report.troubles.from_replicas import trouble_of_pending


def stalled_finding(
    data: ClusterData, resource: str, instances: Sequence[ResourceState], draft: Finding
) -> Finding | None:
    """Complete `draft` for the first instance whose server states a fault during its pending operation."""
    for instance in instances:
        operation = {"Starting": "start", "Promoting": "promote"}.get(instance.role or "")
        trouble = trouble_of_pending(data, resource, instance.node, operation) if operation and instance.node else None
        if trouble and (found := replica_symptom(data, trouble)):
            break
    else:
        return None
    words = {"resource": resource, "node": trouble.node, "operation": operation}
    clause = Phrase("The {operation} operation of {resource} is stuck on {node}", **words)
    step = Phrase("If the operation times out in the meantime, collect again for the steps that follow its failure.")
    frame = FindingFrame(lambda why: Phrase("{title}: {why}", title=clause, why=why), after=(step,))
    offer = Cause(CauseKind.RULE, Basis.NONE, CAUSE_UNKNOWN, clause)
    return investigate_draft(data, offer, draft._replace(node=trouble.node), trouble, frame, found)


def stalled_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield the findings on replicas that cannot join a running primary."""
    for resource in replicated_resources(data):
        instances = states_of(data, resource)
        if any(instance.role in PROMOTED for instance in instances):
            draft = Finding(severity="warning", resource=resource, claim=Claim(lacks_redundancy=True))
            yield from filter(None, [stalled_finding(data, resource, instances, draft)])
