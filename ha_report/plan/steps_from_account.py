"""The steps that come from an account rather than from a finding: undoing its trigger, and settling a fence race.

The trigger is a change that the files tie to the incident (a `TiedChange`), such as a new constraint or an edited
file. A fence race is two nodes fencing each other.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.model.changes import ADDED, CONSTRAINT, FILE, PACKAGE
from ha_report.diagnosis import advice
from ha_report.facts.all_facts import fact_with_id
from ha_report.incidents.account.attribution import tied_changes
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.client_services import ClientService
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.procedures import resumes
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind, Steps, commands_in
from ha_report.wording.attributions import TiedChange, undo_by_hand_instruction, undo_instruction
lazy from ha_report.diagnosis.checks.fence_winner import delay_advice


def undoing_steps(data: ClusterData, account: IncidentAccount, findings: Sequence[Finding]) -> Steps:
    """Return a step for each change that set the incident off and still stands, unless a finding has one."""
    changed = {command.action.name for finding in findings for command in commands_in(finding.steps)}
    named = (word for finding in findings for step in finding.steps for word in step.name)
    changed.update(word for word in named if word.startswith("/"))  # the files whose edits a step undoes by hand
    steps: list[Step] = []
    for change in tied_changes(data, account):
        if change.subject not in changed:
            steps += _undoing_step(data, change, is_uncorrected=account.is_uncorrected)
    return tuple(steps)


def still_needed(undoing: Steps, restoring: Sequence[Step]) -> Steps:
    """Return `undoing` without the removal of new constraints, if the `restoring` steps remove an older one instead.

    One of two constraints in conflict may stay; `undo.py` offers the choice. The ban of a move is still lifted.
    """
    undone = {*step.actions for step in undoing}
    removals = (action for step in restoring for action in step.actions if _removes_lasting_constraint(action))
    if undone.issuperset(removals):
        return undoing
    return tuple(step for step in undoing if not any(map(_removes_lasting_constraint, step.actions)))


def _removes_lasting_constraint(action: Action) -> bool:
    return action.verb is Verb.REMOVE_CONSTRAINT and not str(action.name).startswith("cli-")


def with_undoing(undoing: Steps, findings: Sequence[Finding], steps: Steps) -> Steps:
    """Return `steps`, which repair `findings`, combined with the `undoing` steps that reverse the trigger.

    If no operation failed, the undoing simply comes first. Otherwise:
    - A new constraint is not undone, as it has only uncovered a fault.
    - If `steps` repair a known cause, a change is not worth undoing by hand.
    - A single undoing step becomes an alternative to the first repair.
    - In any other case, the undoing comes first.
    """
    failed = [finding for finding in findings if finding.claim.failures]
    if not failed:
        return *undoing, *steps
    undoing = tuple(step for step in undoing if all(each.verb is not Verb.REMOVE_CONSTRAINT for each in step.actions))
    fixes = {step for finding in failed for step in finding.steps if step.kind is StepKind.TASK and not resumes(step)}
    fix = next((step for step in steps if step in fixes), None)
    if fix and all(finding.basis.names_cause for finding in failed):
        return steps
    if fix and len(undoing) == 1:
        return tuple(fix.or_else(*undoing) if step is fix else step for step in steps)
    return *undoing, *steps


def _undoing_step(data: ClusterData, change: TiedChange, *, is_uncorrected: bool) -> Iterator[Step]:
    """Yield the step that reverses `change`, if the search for a way has to know it.

    That is the removal of a new constraint, which would otherwise count as intended. `undo.py` reverses all other
    edits of the configuration. No command reverses a change to a file or package: the user is asked to do that by
    hand, but only if the fault `is_uncorrected`.
    """
    if (change.kind, change.effect) == (CONSTRAINT, ADDED):
        configuration = next(configurations(data), None)
        if configuration and any(each.id == change.subject for each in configuration.constraints):
            yield Step.run(undo_instruction(change), *advice.remove_constraint(data, change.subject))
    elif change.kind in (FILE, PACKAGE) and is_uncorrected:
        yield Step(undo_by_hand_instruction(change))


def steps_after_moves(
    data: ClusterData,
    account: IncidentAccount,
    findings: Sequence[Finding],
    services: Sequence[ClientService] = (),
) -> Steps:
    """Return the steps that remove the preferences of the moves in `account`, and of any move of the `services`."""
    moved = set()
    for link in account.links:
        for fact_id in link.statement.facts:
            fact = fact_with_id(data, fact_id)
            if fact.change_kind == CONSTRAINT:
                moved.add(fact.resource)
    for service in services:
        for name in service.resources:
            moved.update(name_and_parent_names(data, name))
    steps: list[Step] = []
    for finding in findings:
        if finding.claim.scope.is_mere_preference and finding.resource in moved:
            steps += finding.steps
    return tuple(steps)


def fence_race_steps(data: ClusterData, account: IncidentAccount) -> Steps:
    """Return the advice to set a fencing delay if `account` has a fence race, unless the delays are already right."""
    if not account.course.race:
        return ()
    return tuple(delay_advice(data))
