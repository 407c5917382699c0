"""The steps for nodes that are down: to make sure that they run nothing, and to bring them back."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.nodes import POWER_ON
from ha_report.incidents.left_running import left_running_on
from ha_report.plan.lasting_causes import is_given_up, is_lasting_loss, lost_nodes_of
from ha_report.plan.procedures import procedure_for, repairs_of, started_nodes
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind, Steps


def is_down_unfenced(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` is about lost nodes that have stayed silent, and that the cluster does not fence.

    The finding's own steps show this: they ask to power on each of the nodes, and start the cluster on none.
    """
    if not is_given_up(data, finding) or started_nodes(finding.steps):
        return False
    keys = {step.key for step in finding.steps}
    return all((POWER_ON, node) in keys for node in lost_nodes_of(finding))


def steps_to_bring_back(data: ClusterData, absences: Sequence[Finding], findings: Sequence[Finding]) -> Steps:
    """Return the steps that let the nodes rejoin which the findings in `absences` are about.

    Any of `findings` may name a cause that has to be repaired first. The search for why a node was lost comes before
    the node's start, as services may move back to the node.
    """
    searches, starts = [], []
    for finding in absences:
        if finding.claim.topic is Topic.LOST_NODE:
            searches += [step for step in repairs_of(finding) if step.kind is StepKind.SEARCH]
        # With replicated data, a plain start is not advised: the node's copy may have diverged.
        if is_down_unfenced(data, finding) and not replicated_resources(data):
            starts += [_start_step(data, node) for node in lost_nodes_of(finding)]
    procedure = procedure_for(absences, findings)
    return *procedure.preparing, *searches, *procedure.resuming, *starts


def _start_step(data: ClusterData, node: str) -> Step:
    sentence = Phrase("Once {node} can reach the other nodes, start the cluster there:", node=node)
    return Step.run(sentence, advice.start_cluster(data).on(node))


def with_unfenced_nodes_checked(data: ClusterData, restoring: Sequence[Step], findings: Sequence[Finding]) -> Steps:
    """Return `restoring` with a check, before a service starts elsewhere, that an unfenced lost node is off."""
    steps = list(restoring)
    if any(action.settles_fencing for step in steps for action in step.actions):
        return tuple(steps)
    for finding in findings:
        if not (is_lasting_loss(finding) and is_down_unfenced(data, finding)):
            continue
        for node in lost_nodes_of(finding):
            if all(step.key != (POWER_ON, node) for step in steps):
                steps = _with_check(data, steps, node)
    return tuple(steps)


def _with_check(data: ClusterData, steps: list[Step], node: str) -> list[Step]:
    """Return `steps` with a check that `node` is off, before the first start of what may still run there."""
    for index, step in enumerate(steps):
        names = [name for name in step.restores if name in left_running_on(data, node)]
        if names and any(action.releases for action in step.actions):
            sentence = Phrase(
                "Make sure that {node} is powered off, or no longer runs {resources}. ha-report found no fencing of it.",
                node=node,
                resources=listed(collapse_groups(data, names)),
            )
            return [*steps[:index], Step(sentence).in_place_of(step), *steps[index:]]
    return steps
