"""Decides whether `status` may begin with the minutes around the failures, and whether these have explained them."""

import time
from collections.abc import Collection, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import FILE
from ha_report.cluster.model.core import TIMED_OUT, FailedOperation, base_name
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, TROUBLE_ONSET
from ha_report.commands.status_old_failures import failure_time_us, is_banning
from ha_report.commands.status_scope import SCOPE_MARGIN_S, CloseLook, has_absent_node, needs_look_at_nodes
from ha_report.common.time_spans import subtract_spans
from ha_report.common.times import SECOND, microseconds
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.history.changes.machines import node_changes
from ha_report.incidents.present_state import present_state
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding

_MARGIN_S = (CAUSE_TO_EFFECT + TROUBLE_ONSET) // SECOND


def close_look(data: ClusterData, old: Collection[FailedOperation]) -> CloseLook | None:
    """Return what to read first; None if the CIB shows a trouble that needs the whole scope."""
    failures = [failure for failure in data.failed_operations if failure not in old]
    if not failures or _needs_whole_scope(data, failures):
        return None
    resource, *others = {base_name(failure.resource) for failure in _that_matter(data, failures)}
    if others:  # it would rarely confirm all their causes, and a second look costs more than reading all at once
        return None
    times_s = [failure_time_us(failure) // SECOND for failure in failures]
    near = [(time_s - _MARGIN_S, time_s + _MARGIN_S) for time_s in times_s]
    distant = subtract_spans([(0, int(time.time()) - _MARGIN_S)], near)
    return CloseLook(tuple(distant), resource)


def _needs_whole_scope(data: ClusterData, failures: Sequence[FailedOperation]) -> bool:
    if has_absent_node(data) or needs_look_at_nodes(data) or replicated_resources(data):
        return True
    if any(failure.status == TIMED_OUT or failure.time is None for failure in failures):
        return True
    # The CIB dates only the last failure of an operation.
    names = {base_name(failure.resource) for failure in failures}
    counts = {count.value for count in data.fail_counts if base_name(count.resource) in names}
    return not counts <= {"0", "1", "1000000", "INFINITY"}


def _that_matter(data: ClusterData, failures: Sequence[FailedOperation]) -> Sequence[FailedOperation]:
    """Return the failures that the screen explains: during an outage, not those that have left nothing behind."""
    impaired = present_state(data).impaired
    if impaired.isdisjoint(base_name(failure.resource) for failure in failures):
        return failures
    return [failure for failure in failures if base_name(failure.resource) in impaired or is_banning(data, failure)]


def confirms_every_cause(data: ClusterData, look: CloseLook) -> bool:
    """Say whether the bundle of a close look leaves nothing open that more logs could answer."""
    findings = [
        finding
        for finding in findings_per_resource(data)
        if finding.claim.outages or (finding.claim.failures and base_name(finding.resource or "") == look.resource)
    ]
    explained = {base_name(name or "") for each in findings for name in (each.resource, *each.claim.outages)}
    present = present_state(data)
    if not explained >= {look.resource, *present.unintended_outages}:
        return False
    if any(outage.since_us is None or look.leaves_out(outage.since_us) for outage in present.outages):
        return False
    confirmed = [each for each in findings if each.basis is Basis.CONFIRMED and _has_settled_trigger(data, each, look)]
    return all(any(_has_same_error(finding, other) for other in confirmed) for finding in findings)


def _has_same_error(finding: Finding, confirmed: Finding) -> bool:
    """A fault on shared storage can be confirmed only on the node that has it mounted."""
    said, known = finding.wording.gist.quotation, confirmed.wording.gist.quotation
    if said is None or known is None:
        return finding is confirmed
    return (finding.resource, said.words) == (confirmed.resource, known.words)


def _has_settled_trigger(data: ClusterData, finding: Finding, look: CloseLook) -> bool:
    """Say whether it is known what led to a fault.  Otherwise the logs of earlier hours may name a job or a tool."""
    changes = [change for change, fact in change_facts(data).items() if fact.id in finding.claim.reasoning.triggers]
    if changes or any(part.is_trigger for part in finding.wording.parts):
        return all(change.user or not look.leaves_out(change.time_us) for change in changes)
    return _is_in_settled_configuration(data, finding, look)


def _is_in_settled_configuration(data: ClusterData, finding: Finding, look: CloseLook) -> bool:
    """Say whether a line of a configuration proves the cause, and the hours that were left out cannot have led to it.

    That is so if its file was last edited in the minutes that were read, or no file changed in those hours.
    """
    if finding.time is None or (finding.claim.reasoning.faulty_object or "/").startswith("/"):
        return False  # nothing dates the removal of a file
    if not any(line.file.endswith("/service_config.txt") for line in finding.evidence):
        return False
    failed_us = microseconds(finding.time)
    of_files = (change for change in node_changes(data) if change.kind == FILE)
    earlier = [change for change in of_files if 0 <= failed_us - change.time_us <= SCOPE_MARGIN_S * SECOND]
    modified = (each for each in earlier if each.effect == "modified" and each.node == finding.node)
    edits = [each for each in modified if each.subject in finding.claim.reasoning.paths]
    return not any(look.leaves_out(change.time_us) for change in edits or earlier)
