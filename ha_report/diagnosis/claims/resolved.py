"""Marks claims as ended or harmless, based on the state at the end of the files."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import stack_facts
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_about
from ha_report.cluster.model.core import OcfRc, base_name
from ha_report.common.time_bounds import is_same_or_later
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.copies.lock_files import LOCK_SYMPTOM, is_lock_removed
from ha_report.diagnosis.causes.missing_orders import was_order_typed
from ha_report.diagnosis.messages.daemon_problems import DaemonProblem, daemon_problems
from ha_report.diagnosis.reason_chain.origins import remote_node_of
from ha_report.facts.all_facts import fact_with_id, facts_of, facts_of_resource
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.specifics import FailureMode, Operation, Ticket
from ha_report.history.later_recovery import cluster_recovered_after_finding
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.service_state import service_state
from ha_report.incidents.story.outdated import is_older_than_logs
from ha_report.knowledge.base import symptoms
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.results.step import MISSING_ORDER, Purpose, Step

_PARAMETERS_CHANGED = "resource parameters have changed"  # the scheduler's reason for clearing a failure


def as_notice_if_harmless(data: ClusterData, finding: Finding) -> Finding:
    """Downgrade a claim to a notice if no service was interrupted."""
    if _is_repaired_probe(data, finding) or _is_outdated_probe(data, finding):
        return finding._replace(severity="notice", claim=finding.claim._replace(topic=Topic.OLD_RECORD))
    if _is_noise(data, finding):
        return finding._replace(severity="notice", claim=finding.claim._replace(depth=Depth.ADVICE))
    return finding


def is_lifted_lock(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim is about a lock file that is gone, as are the failures that it caused."""
    failures = explained_failures(data, finding) if finding.symptom == LOCK_SYMPTOM else ()
    return bool(failures) and all(
        is_cleaned_up(data, each) and is_lock_removed(data, each.resource, str(each.node)) for each in failures
    )


def is_outdated_attempt(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim's failures were cleared, and the same operations have since failed there with another result."""

    def is_outdated(failure: Failure) -> bool:
        latest = _latest_failures(data, failure.resource).get((failure.node, failure.operation), failure)
        are_comparable = None not in (latest.rc, failure.rc) and not latest.timed_out
        has_other_result = are_comparable and latest.rc != failure.rc
        is_replaced = is_cleaned_up(data, failure) and not is_cleaned_up(data, latest)
        return has_other_result and is_replaced

    failures = explained_failures(data, finding)
    return bool(failures) and all(map(is_outdated, failures))


def is_reconfigured_since(data: ClusterData, finding: Finding) -> bool:
    """Say whether the agent refused the parameters in `finding`, and the cluster cleared that when they were changed."""

    def is_cleared_by_change(failure: Failure) -> bool:
        last = failure.operations[-1].time
        if last is None or failure.rc != OcfRc.NOT_CONFIGURED:
            return False
        if not is_cleaned_up(data, failure):
            return False
        clearings = between(
            events_about(data, [failure.resource], "fail-count-cleared"), microseconds(last), END_OF_TIME
        )
        return any(event.node == failure.node and event.reason == _PARAMETERS_CHANGED for event in clearings)

    failures = explained_failures(data, finding)
    return bool(failures) and all(map(is_cleared_by_change, failures))


@per_cluster
def _latest_failures(data: ClusterData, resource: str) -> dict[tuple[str | None, str], Failure]:
    return {(each.node, each.operation): each for each in failures_of_resource(data, resource) if each.time_us}


def with_recovery_time(data: ClusterData, finding: Finding) -> Finding:
    """Set a claim's end time if the lost quorum vote, ticket or remote connection has been restored."""
    if finding.claim.topic != Topic.MESSAGE or finding.claim.over_us:
        return finding
    problems = (
        problem
        for problem in daemon_problems(data)
        if (problem.symptom.id, problem.node) == (finding.symptom, finding.node)
    )
    ends = []
    for problem in problems:
        end_us = _recovery_us(data, problem)
        if not end_us:
            return finding
        ends.append(end_us)
    return finding._replace(claim=finding.claim._replace(over_us=max(ends, default=None)))


def without_needless_repair(data: ClusterData, finding: Finding) -> Finding:
    """Drop the steps for a fault that is gone, because the operation that failed has since worked on the same node."""
    facts = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    modes = {fact.failure_mode for fact in facts}
    if not facts or None in modes:
        return finding
    if FailureMode.TIMED_OUT in modes and _may_be_slow_again(finding):
        return finding
    without_steps = finding._replace(steps=(), checks=())
    if is_outdated_attempt(data, finding) and not finding.claim.over_us:
        return without_steps.reworded(outcome=Phrase("a later attempt failed differently"))
    if is_reconfigured_since(data, finding) and not finding.claim.over_us:
        return without_steps.reworded(outcome=Phrase("its parameters have since been changed"))
    if finding.claim.over_us and all(fact.operation in (Operation.START, Operation.PROBE) for fact in facts):
        return without_steps._replace(steps=tuple(_orders_still_missing(data, finding)))
    if all(is_lapse_of_fence_device(data, fact) for fact in facts):
        return finding.reworded(
            cause=Phrase("The device worked again within seconds, so the fault was temporary."),
            parts=tuple(part for part in finding.wording.parts if part.aspect not in (Aspect.CAUSE, Aspect.OPEN)),
        )
    return finding


def _orders_still_missing(data: ClusterData, finding: Finding) -> Iterator[Step]:
    """Yield the step that adds a missing order.  A good start after a clean-up does not show that it is there now."""
    for step in finding.steps:
        if MISSING_ORDER in step.name and not was_order_typed(data, *step.name[1:]):
            yield step.with_purpose(Purpose.PREVENT)


def _may_be_slow_again(finding: Finding) -> bool:
    """Say whether a timeout can recur after a good run.  It cannot if the agent waited for a service that had given up."""
    if not (finding.claim.over_us and finding.basis.names_cause):
        return True
    if finding.is_cause_certain and finding.claim.reasoning.rules_out_slowness:
        return False
    return finding.symptom is None or any(row.id == finding.symptom and row.waits for row in symptoms())


def _is_repaired_probe(data: ClusterData, finding: Finding) -> bool:
    """Say whether only probes failed, before the resource first ran, as when an agent is installed late."""
    if not (finding.claim.over_us and finding.resource):
        return False
    name = base_name(finding.resource)
    resource_failures = failures_of_resource(data, name)
    if not resource_failures or not all(failure.is_probe for failure in resource_failures):
        return False
    runs = facts_of_resource(data, name, FactKind.RAN)
    ran_us = runs[0].begin.earliest_us if runs else None
    if not ran_us:
        return False
    return not any(is_same_or_later(failure.time_us, ran_us) for failure in resource_failures)


def _is_outdated_probe(data: ClusterData, finding: Finding) -> bool:
    return any(each.is_probe for each in explained_failures(data, finding)) and is_outdated_attempt(data, finding)


def _is_noise(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim only quotes unrecognized messages from the bundle of a healthy cluster."""
    if finding.claim.depth != Depth.QUOTATION or _has_failure_to_explain(data):
        return False
    if not all(line.file in data.collected for line in finding.evidence):
        return False
    state = service_state(data)
    if not state.has_status or state.has_trouble:
        return False
    # A cluster whose services are meant to be stopped starts nothing that would show a recovery.
    return bool(state.stopped_as_configured) or cluster_recovered_after_finding(data, finding)


def _has_failure_to_explain(data: ClusterData) -> bool:
    """Say whether an operation failed whose cause the logs may hold.  Probes and lapses of fence devices do no harm."""
    failed = (fact for failure, fact in failed_facts(data).items() if not failure.is_probe)
    return not all(is_older_than_logs(data, fact.span[1]) or is_lapse_of_fence_device(data, fact) for fact in failed)


def _recovery_us(data: ClusterData, problem: DaemonProblem) -> int | None:
    """Return the time by which the quorum device's vote, the ticket or the remote connection was restored."""
    if problem.last_us is None or problem.events[-1].file not in data.collected:
        return None
    if "corosync-qdevice" in problem.symptom.programs and problem.symptom.needs_network:
        votes = [facts.device_votes for facts in stack_facts(data) if facts.device_votes is not None]
        return data.window_us[1] if votes and all(votes) else None
    if "boothd" in problem.symptom.programs:
        ticket = problem.names.get("ticket")
        facts = [fact for fact in facts_of(data, FactKind.TICKET) if ticket in (None, fact.specifics_as(Ticket).name)]
    else:
        remote = remote_node_of(data, problem)
        facts = facts_of_resource(data, remote, FactKind.RAN) if remote else []
    return next((fact.begin.latest_us for fact in facts if fact.span[0] > problem.last_us), None)
