"""Builds the finding on a start, promotion or notification of a replica that has not ended, if the files hint at why."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import states_of
from ha_report.cluster.event_lookups import events_about, quotes, time_or_end
from ha_report.cluster.model.core import PROMOTED, Event, ResourceState
from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.nodes.node_paths import statuses_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT, TROUBLE_ONSET
from ha_report.common.reasons import with_reason
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.copies.postgresql_layout import settings_files
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import lasting_outages
from ha_report.diagnosis.messages.replica_symptoms import replica_symptom
from ha_report.diagnosis.messages.symptom_search import symptom_for
from ha_report.diagnosis.symptom_match import FoundSymptom
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_replicas import trouble_of_pending
from ha_report.evidence.troubles.model import Trouble
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Basis, Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind

_OPERATIONS: dict[str | None, str] = {"Starting": "start", "Promoting": "promote"}
_COLLECT_AGAIN = Step(
    Phrase("If the operation times out in the meantime, collect again for the steps that follow its failure.")
)


def stalled_promotions(data: ClusterData) -> Iterator[Finding]:
    """Yield the findings on members that cannot join those that are promoted."""
    for resource in replicated_resources(data):
        instances = states_of(data, resource)
        if any(instance.role in PROMOTED for instance in instances):
            joining = [instance for instance in instances if instance.role == "Promoting"]
            draft = Finding(
                severity="warning", resource=resource, claim=Claim(at_end=StateAtEnd(lacks_redundancy=True))
            )
            yield from filter(None, [first_stalled(data, joining, draft)])


def stalled_notification(data: ClusterData, stopped: Sequence[str]) -> Finding | None:
    """Return the finding that `stopped` resources wait for a replica that does not finish its notification.

    The cluster runs no further transition until it has the result, or the operation times out.
    """
    for resource in replicated_resources(data):
        for node in present_state(data).location(resource).running:
            request = _open_notification(data, resource, node)
            if request and (
                trouble := trouble_of_pending(data, resource, node, "notify", lasting_outages(data, stopped))
            ):
                return _notification_finding(data, trouble, request, stopped)
    return None


def _open_notification(data: ClusterData, resource: str, node: str) -> Event | None:
    """Return the request of a notification, if the log that has it goes on for long without a result."""
    events = events_about(data, [resource], "operation-requested", "operation-result")
    last = next((event for event in reversed(events) if event.writer == node and event.time_us), None)
    if last is None or (last.kind, last.operation) != ("operation-requested", "notify"):
        return None
    ends_us = (entry.last_time_us for entry in data.inputs if entry.path == last.file)
    return last if any(end_us and end_us - time_or_end(last) >= DEFAULT_TIMEOUT for end_us in ends_us) else None


def _notification_finding(data: ClusterData, trouble: Trouble, request: Event, stopped: Sequence[str]) -> Finding:
    resource, node = trouble.resource, trouble.node
    clause = Phrase(
        "{waiting} is waiting for the notify operation of {resource} on {node}",
        waiting=stopped[0],
        resource=resource,
        node=node,
    )
    draft = Finding(
        resource=resource,
        node=node,
        time=utc(request.time_us),
        evidence=quotes(data, [request]),
        steps=(
            Step(
                Phrase(
                    "If it does not finish, read what {resource} and its agent logged on {nodes}.",
                    resource=resource,
                    nodes=node,
                ),
                kind=StepKind.SEARCH,
            ),
        ),
        claim=Claim(resources=tuple(stopped)),
    )
    frame = FindingFrame(lambda why: with_reason(clause, why))
    offer = Cause(CauseKind.RULE, Basis.NONE, CAUSE_UNKNOWN, clause)
    return decided_finding(data, trouble, draft, offer, frame=frame, match=_symptom_of(data, trouble, "notify"))


def first_stalled(
    data: ClusterData, instances: Sequence[ResourceState], draft: Finding, details: str = ""
) -> Finding | None:
    """Return `stalled_finding` for the first instance that has one."""
    findings = (
        stalled_finding(data, _OPERATIONS[instance.role], draft._replace(node=instance.node), details)
        for instance in instances
        if instance.role in _OPERATIONS
    )
    return next(filter(None, findings), None)


def stalled_finding(data: ClusterData, operation: str, draft: Finding, details: str) -> Finding | None:
    """Complete `draft` with the fault that its server states, or else with the edit that preceded the operation."""
    resource, node = draft.resource, draft.node
    if not (resource and node and resource in replicated_resources(data)):
        return None
    context = lasting_outages(data, [resource, *draft.claim.resources])
    if (trouble := trouble_of_pending(data, resource, node, operation, context)) is None:
        return None
    clause = Phrase(
        "The {operation} operation of {resource} has not finished on {node}",
        operation=operation,
        resource=resource,
        node=node,
    )
    if found := _symptom_of(data, trouble, operation):
        frame = FindingFrame(lambda why: with_reason(clause, why), after=(_COLLECT_AGAIN,))
        offer = Cause(CauseKind.RULE, Basis.NONE, CAUSE_UNKNOWN, clause)
        return decided_finding(data, trouble, draft, offer, frame=frame, match=found)
    period = trouble.period
    if period is None or period.end_us - period.begin_us < DEFAULT_TIMEOUT:
        return None
    offer = state_cause(clause, CAUSE_UNKNOWN, details)
    return _finding_after_edit(data, trouble, draft, offer, period.begin_us - TROUBLE_ONSET)


def serverless_start_finding(data: ClusterData, draft: Finding, offer: Cause) -> Finding | None:
    """Complete `draft` with the fault that a server stated before it exited, or else with an edit since it last started."""
    resource, node = str(draft.resource), str(draft.node)
    trouble = trouble_of_pending(data, resource, node, "start", lasting_outages(data, [resource]))
    if trouble is None or trouble.period is None:
        return None
    if resource in replicated_resources(data) and _symptom_of(data, trouble, "start"):
        return stalled_finding(data, "start", draft, offer.details)
    return _finding_after_edit(data, trouble, draft, offer, evidence_on(data, trouble).last_start_us(trouble.period))


def _finding_after_edit(
    data: ClusterData, trouble: Trouble, draft: Finding, offer: Cause, since_us: int
) -> Finding | None:
    if (edited := _edited_file(data, trouble, since_us)) is None:
        return None
    step = Step(Phrase("Review the last change to {path}, and undo it on every node if it is wrong.", path=edited.path))
    title = Phrase("{title}, after {path} changed", title=offer.clause, path=edited.path)
    offer = offer._replace(
        clause=title,
        headline=title,
        evidence=(*offer.evidence, *quotes(data, [edited.source])),
        fix=(step, _COLLECT_AGAIN),
    )
    return decided_finding(data, trouble, draft._replace(steps=()), offer)


def _symptom_of(data: ClusterData, trouble: Trouble, operation: str) -> FoundSymptom | None:
    """Return a row that is meant for this operation, or states a cause that stops any."""
    found = symptom_for(data, trouble)
    if found and found.symptom.operations:
        return found if operation in found.symptom.operations else None
    return replica_symptom(data, trouble)


def _edited_file(data: ClusterData, trouble: Trouble, since_us: int) -> PathStatus | None:
    """Return the only configuration that changed before an operation.  Agents write their own files outside /etc."""
    node, statuses = str(trouble.node), statuses_of(data, str(trouble.node))
    paths = {need.path for need in needs_of(data, node, trouble.resource).digests if need.path.startswith("/etc/")}
    files = (statuses[path] for path in {*paths, *settings_files(data, trouble.resource)} if path in statuses)
    edited = [file for file in files if since_us <= (file.modified_us or 0) <= (trouble.time_us or 0)]
    return edited[0] if len(edited) == 1 else None
