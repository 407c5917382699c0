"""Offers to undo the edit of the configuration after which a service went down, as the quickest way back."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import only_current_copy
from ha_report.diagnosis.advice.undo.inverse import Inverse, inverse_of
from ha_report.incidents.client_services import family_of, service_name, service_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.suspect_edits import edits_behind_failures, edits_behind_stop, resources_affected_by
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.plan.outcomes import operations_between
from ha_report.plan.procedures import resumes
from ha_report.plan.request import PlanRequest
from ha_report.plan.starting_state import certain_state, down_services
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, StepKind, Steps, commands_in

_MAX_TRIED_EDITS = 8  # each is rehearsed
_MAX_OTHER_FAILURES = 5  # besides those of the incident


def with_undo(request: PlanRequest, steps: Steps) -> Steps:
    """Return `steps` with the undo of each edit that keeps a service down, unless they have it already."""
    data, account = request.data, request.account
    down = [name for service in down_services(data) for name in service.resources]
    down = [name for name in down if request.only is None or name in request.only]
    is_for_audit = account is None and request.only is not None
    if is_for_audit or not down:
        return steps
    own = [*filter(_has_lasting_failure, request.own)]
    others = [*filter(_has_lasting_failure, request.others)]
    steps = _with_first_undo(data, steps, edits_behind_failures(data, account, own), down, own)
    for finding in others[:_MAX_OTHER_FAILURES]:
        steps = _with_first_undo(data, steps, edits_behind_failures(data, None, [finding]), down, [finding])
    failing = {family_of(data, name) for finding in (*own, *others) for name in finding.resources}
    if stopped := [name for name in down if family_of(data, name) not in failing]:
        can_rehearse = certain_state(data) is not None
        suspects = edits_behind_stop(data, None if own else account, stopped, can_rehearse=can_rehearse)
        steps = _with_first_undo(data, steps, suspects, stopped, ())
    return steps


def _has_lasting_failure(finding: Finding) -> bool:
    return bool(finding.claim.failures) and finding.is_current


def _with_first_undo(
    data: ClusterData,
    steps: Steps,
    suspects: Iterable[Sequence[Change]],
    down: Sequence[str],
    failed: Sequence[Finding],
) -> Steps:
    """Return `steps` with the undo of the first of `suspects` that brings one of the `down` resources back."""
    for edit in islice(suspects, _MAX_TRIED_EDITS):
        inverse = inverse_of(data, edit)
        if inverse is None or any(command.blanks for command in inverse.commands):
            continue
        step = _undo_step(edit, inverse)
        if _has_same_work(steps, step):
            return steps
        waiting = [name for name in down if name not in inverse.added]
        restored = _restored_by(data, step, edit, waiting, failed)
        if not restored or _restores_fewer_services(data, steps, waiting, restored):
            continue
        if not _takes_down_others(data, step, inverse.added):
            return _placed(data, steps, step, restored)
    return steps


def _undo_step(edit: Sequence[Change], inverse: Inverse) -> Step:
    users = {change.user for change in edit}
    clauses = listed(inverse.clauses, most=len(inverse.clauses))
    if len(users) == 1 and (user := users.pop()):
        sentence = Phrase("Undo {user}'s change, the quickest way back: {clauses}:", user=user, clauses=clauses)
    else:
        sentence = Phrase("Undo the change, the quickest way back: {clauses}:", clauses=clauses)
    return Step.run(sentence, *inverse.commands)


def _has_same_work(steps: Steps, undo: Step) -> bool:
    """Say whether `steps` already reverse the change, or the part of it that a finding blames."""
    return any(command.action in undo.actions for command in commands_in(steps))


def _restored_by(
    data: ClusterData, undo: Step, edit: Sequence[Change], down: Sequence[str], failed: Sequence[Finding]
) -> list[str]:
    """Return those of the `down` resources that `undo` brings back, with a clean-up of the `failed` ones.

    Without a rehearsal, they are the ones that `edit` has affected.
    """
    state = certain_state(data)
    if state:  # what the cluster is about to start is not owed to the undo
        down = [name for name in down if failed or not state.serves(name)]
    clean_ups = [Action(Verb.CLEAR_FAILURES, name) for finding in failed for name in finding.resources]
    after = state.after([*undo.actions, *clean_ups]) if state else None
    if state and after:
        return [] if _promotes_older_data(data, state, after) else [name for name in down if after.serves(name)]
    return resources_affected_by(data, edit, down)


def _restores_fewer_services(data: ClusterData, steps: Steps, down: Sequence[str], restored: Sequence[str]) -> bool:
    """Say whether the repair of the `restored` resources also brings back another service, so an undo is no equal."""
    repaired = {*step.restores for step in _restoring(steps, restored)}.intersection(down)
    return not {service_name(data, name) for name in repaired} <= {service_name(data, name) for name in restored}


def _restoring(steps: Steps, names: Sequence[str]) -> list[Step]:
    return [step for step in steps if step.purpose is Purpose.RESTORE and not set(step.restores).isdisjoint(names)]


def _takes_down_others(data: ClusterData, undo: Step, added: Collection[str]) -> bool:
    """Say whether `undo` would leave a working resource down, other than those that the edit has `added`."""
    before = certain_state(data)
    after = before.after(undo.actions) if before else None
    if before is None or after is None:
        return False
    return any(before.serves(name) and not after.serves(name) for name in before.places if name not in added)


def _promotes_older_data(data: ClusterData, before: SettledCluster, after: SettledCluster) -> bool:
    for task, resource, node in operations_between(before, after):
        if task == "promote" and resource in replicated_resources(data):
            current = only_current_copy(data, resource) or present_state(data).last_promoted_node(resource)
            if current not in (None, node):
                return True
    return False


def _placed(data: ClusterData, steps: Steps, undo: Step, restored: Sequence[str]) -> Steps:
    """Return `steps` with `undo` beside the repair of the `restored` resources.

    It shares one step with a single repair. Several repairs follow it, each with the condition that the change stays.
    """
    own = _restoring(steps, restored)
    if not own:
        services = dict.fromkeys(service.name for name in restored if (service := service_of(data, name)))
        return replace(undo, purpose=Purpose.RESTORE, subject=listed(services), restores=tuple(restored)), *steps
    undo = undo.in_place_of(own[0])
    tasks = [step for step in own if step.kind is StepKind.TASK and not step.is_clean_up]
    has_failures = any(step.is_clean_up for step in own)
    repairs = [step for step in tasks if not (has_failures and resumes(step))]
    if len(repairs) == 1:
        return tuple(undo.or_else(step) if step is repairs[0] else step for step in steps)
    plan = []
    for step in steps:
        if step is own[0]:
            plan.append(undo)
        plan.append(_if_change_stays(step) if step in repairs else step)
    return tuple(plan)


def _if_change_stays(step: Step) -> Step:
    return replace(step, sentence=Phrase("Only if you keep the change: {step}", step=step.sentence))
