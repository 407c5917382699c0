"""Completes the steps of findings with what only the whole diagnosis shows: another finding's cure, and their purpose."""

from collections.abc import Hashable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.advice import cleanup, for_this_cluster
from ha_report.diagnosis.claims.finished_steps import located_steps
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact
from ha_report.history.last_state import is_node_up
from ha_report.incidents.claim_subjects import affected_nodes, affected_resources
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Verb
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps
lazy from ha_report.diagnosis.advice.locked_copies import with_locks_announced


def with_steps_completed(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Return `findings` with the steps from which the planner chooses."""
    completed = [_with_cures(data, finding, findings) for finding in findings]
    if replicated_resources(data):
        completed = [finding._replace(steps=with_locks_announced(data, finding.steps)) for finding in completed]
    return [_with_restoring_steps(data, finding) for finding in completed]


def _with_cures(data: ClusterData, finding: Finding, findings: Sequence[Finding]) -> Finding:
    """Put the cure that was decided for each awaited failure before the clean-up of that failure."""
    for fact_id in finding.claim.repair.awaited_failures:
        if other := next((other for other in findings if fact_id in other.claim.failures), None):
            cure = located_steps(data, other, other.claim.repair.cure)
            steps = _with_cure(data, finding.steps, fact_with_id(data, fact_id), cure)
            finding = finding._replace(steps=for_this_cluster(data, steps))
    return finding


def _with_cure(data: ClusterData, steps: Steps, failed: Fact, cure: Steps) -> Iterator[Step]:
    on_node, everywhere = (cleanup(data, str(failed.resource), node).action for node in (failed.node, None))
    cure_cleans_up = any(everywhere in step.actions for step in cure)
    present = set(map(_work_of, steps))
    for step in steps:
        if on_node in step.actions:
            yield from (new for new in cure if _work_of(new) not in present)
        if not (cure_cleans_up and step.actions == (on_node,)):
            yield step


def _work_of(step: Step) -> Hashable:
    """Return what stays the same when a step is adapted to the cluster."""
    if step.name or not step.actions:
        return step.key
    return step.actions, frozenset(node for command in step.commands for node in command.nodes)


def _with_restoring_steps(data: ClusterData, finding: Finding) -> Finding:
    """Mark the steps of a remedy that restore service, if an affected resource or node is still down."""
    is_about_present = finding.claim.over_us is None and not finding.claim.is_about_future
    if not (is_about_present and finding.steps):
        return finding
    is_impaired = not affected_resources(data, finding).isdisjoint(present_state(data).impaired)
    has_node_down = any(is_node_up(data, node) is False for node in affected_nodes(data, finding))
    is_held_back = finding.claim.topic is Topic.HELD_BACK  # nothing is broken, so there is nothing to fix

    def purpose_of(step: Step) -> Purpose:
        actions = [*command.actions for command in step.all_commands]
        if step.purpose in (Purpose.PROTECT, Purpose.PREVENT):
            return step.purpose
        releases = is_held_back or any(action.resumes or action.settles_fencing for action in actions)
        if is_impaired and releases:
            return Purpose.RESTORE
        if has_node_down and any(action.verb is Verb.START_NODE for action in actions):
            return Purpose.REJOIN
        return step.purpose

    return finding._replace(steps=tuple(step.with_purpose(purpose_of(step)) for step in finding.steps))
