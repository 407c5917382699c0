"""Gets the spare nodes back once a service runs, by repairing and cleaning up each node that a failure has closed.

For example, web fails to start on node01 and then runs on node02. Nothing is down, but web is banned from node01 until
its failures there are cleared: that is a `Hold`. To "reopen" node01 is to repair the cause and run that clean-up.
A step lists the nodes that it gets back in `Step.spares`.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.diagnosis import advice
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.client_services import ClientService, service_of
from ha_report.incidents.holds.all_holds import failure_bans_of
from ha_report.incidents.holds.model import Hold
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.lasting_causes import with_shared_causes
from ha_report.plan.obstacles import Removals
from ha_report.plan.procedures import clean_ups_of, procedure_for
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps

_MAX_MARKED_BANS = 20

_Scope = tuple[str | None, str | None]  # the resource and node of a clean-up; None stands for all


def failure_bans(data: ClusterData, services: Iterable[ClientService]) -> list[Hold]:
    """Return the bans after failures that still hold for `services`.

    Clones are left out: they are meant to run on each node, and so have no spare.
    """
    bans = []
    for service in services:
        for name in service.resources:
            if name not in multi_node_resources(data):
                bans += failure_bans_of(data, name)
    return bans


def lifts(data: ClusterData, actions: Iterable[Action], clean_up: Action) -> bool:
    """Say whether one of `actions` clears all that `clean_up` would."""
    return not scopes_cleared_by(actions).isdisjoint(scopes_covering(data, clean_up))


def scopes_cleared_by(actions: Iterable[Action]) -> set[_Scope]:
    """Return the resource and node of each clean-up among `actions`."""
    return {(action.resource, action.node) for action in actions if action.verb is Verb.CLEAR_FAILURES}


def scopes_covering(data: ClusterData, clean_up: Action) -> set[_Scope]:
    """Return the resource and node of each clean-up that would clear all that `clean_up` does.

    A clean-up also counts if it names the resource's group or clone, or if it is for all resources or all nodes.
    """
    names = (None, *name_and_parent_names(data, str(clean_up.resource)))
    return {(name, node) for name in names for node in (None, clean_up.node)}


def findings_behind(data: ClusterData, clean_ups: Iterable[Action], findings: Iterable[Finding]) -> list[Finding]:
    """Return the current `findings` whose failures one of `clean_ups` clears, or whose repair must precede it.

    Findings that only warn of a risk are left out.
    """
    behind, scopes = [], scopes_cleared_by(clean_ups)
    if not scopes:
        return []
    for finding in findings:
        if not finding.is_current or finding.claim.is_about_future:
            continue
        failed = {(failure.resource, failure.node) for failure in explained_failures(data, finding)}
        if not scopes.isdisjoint(failed | scopes_cleared_by(clean_ups_of(finding))):
            behind.append(finding)
    return behind


def steps_to_reopen(
    data: ClusterData, bans: Sequence[Hold], causes: Sequence[Finding], findings: Sequence[Finding]
) -> Steps:
    """Return the steps that lift `bans`, which are all on one node.

    `causes` are the findings that led to the bans, and `findings` are those of all incidents. The steps are, in order:
    1. the repair of `causes`;
    2. the repair of any other fault that would fail a start of the banned services on that node;
    3. one clean-up, which replaces the clean-ups that the findings have of their own;
    4. the remaining steps of `causes` that let the cluster carry on, such as enabling a resource again.
    """
    node = str(bans[0].node)
    procedure = procedure_for(with_shared_causes(data, causes), findings)
    steps = [step for step in procedure.preparing if not step.is_clean_up]
    removals = Removals(data, findings, ())
    for service in dict.fromkeys(service_of(data, str(ban.resource)) for ban in bans):
        if service is None:
            continue
        for name in service.resources:
            for removal in removals.of_faults(name, node, causes):
                steps += [step for step in removal.procedure.preparing if not step.is_clean_up]
    # The one clean-up covers the banned resources, and whatever else the causes would have cleaned up on this node.
    failed = [str(ban.resource) for ban in bans]
    for step in procedure.steps:
        if step.is_clean_up:
            failed += [action.resource for action in step.actions if action.resource and action.node == node]
    steps.append(advice.clean_up_step(*(advice.cleanup(data, name, node) for name in dict.fromkeys(failed))))
    steps += [step for step in procedure.resuming if not step.is_clean_up]
    return tuple(steps)


def for_spares(steps: Iterable[Step], purpose: Purpose, nodes: Iterable[str]) -> Steps:
    """Return `steps`, marked with `purpose` and as getting `nodes` back as spares."""
    spares = tuple(nodes)
    return tuple(replace(step, purpose=purpose, spares=spares) for step in steps)


def for_service(steps: Iterable[Step], service: ClientService) -> Steps:
    """Return `steps`, marked as restoring `service`."""
    return tuple(
        replace(step, purpose=Purpose.RESTORE, subject=service.name, restores=service.resources) for step in steps
    )


def search_for_obstacle(data: ClusterData, service: ClientService) -> Step:
    """Return the step that searches for what keeps `service` down, when no obstacle is known."""
    sentence = Phrase("Look for a standby, a ban or a target-role that keeps {service} stopped:", service=service.name)
    step = Step.search(sentence, advice.watch(data), advice.constraints_of(data, service.resources[0]))
    return for_service([step], service)[0]


def step_for_other_bans(bans: Sequence[Hold]) -> Step:
    """Return one step that covers `bans`, for which the plan has no room to spell out the repairs."""
    names = abbreviated_list(list(dict.fromkeys(str(ban.resource) for ban in bans)))
    step = Step(Phrase("In the same way, repair and clean up {resources}.", resources=names))
    return for_spares([step], Purpose.REPAIR, sorted({str(ban.node) for ban in bans}))[0]


def with_reopening_marked(data: ClusterData, steps: Sequence[Step], services: Sequence[ClientService]) -> list[Step]:
    """Return `steps`, with each clean-up that gives one of the running `services` a spare back marked as such.

    The mark is `Step.spares`, which is set to the nodes whose bans the clean-up lifts.
    """
    present = present_state(data)
    running = [service for service in services if present.unintended_outages.isdisjoint(service.resources)]
    bans = failure_bans(data, running)[:_MAX_MARKED_BANS]
    marked = []
    for step in steps:
        is_plain_clean_up = step.purpose is Purpose.REPAIR and step.is_clean_up and not step.spares
        nodes = {str(ban.node) for ban in bans if is_plain_clean_up and lifts(data, step.actions, ban.release)}
        marked.append(replace(step, spares=tuple(sorted(nodes))) if nodes else step)
    return marked
