"""Adds the check that shows whether a repair has worked."""

from collections.abc import Sequence

from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.merging import is_repeat
from ha_report.plan.procedures import (
    resumes,
)
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, StepKind, Steps


def with_check(plan: Steps, findings: Sequence[Finding]) -> Steps:
    """Return `plan` with a check that the repair of one of `findings` has worked.

    The check is usually the last step. One that tells whether a start can succeed goes before the plan's clean-up
    instead, provided that there is only one clean-up and it is not step 1.
    """
    checks = _check(findings, plan)
    clean_ups = [index for index, step in enumerate(plan) if step.is_clean_up]
    if len(clean_ups) != 1 or clean_ups == [0] or not all(check.precedes_start for check in checks):
        return *plan, *checks
    index = clean_ups[0]
    return *plan[:index], *(check.in_place_of(plan[index]) for check in checks), *plan[index:]


def _check(findings: Sequence[Finding], plan: Steps) -> Steps:
    """Return the check of the first known fault that `plan` repairs, unless a status would show the same.

    The result has one step or none. A check qualifies if it has a command that reads something, has no blanks for the
    user to fill in, and is not in the plan already.
    """
    tasks = _tasks_in(plan)
    known = (finding for finding in findings if finding.basis.names_cause)
    repaired = next((each for each in known if tasks & _tasks_in(each.steps)), None)
    if repaired is None:
        return ()
    for check in repaired.checks:
        is_runnable = not any(command.blanks for command in check.commands)
        is_new = not is_repeat(check, plan)
        if check.sentence and is_runnable and is_new and any(each.action.verb is Verb.READ for each in check.commands):
            return (check.with_purpose(Purpose.VERIFY),)
    return ()


def _tasks_in(steps: Steps) -> set[tuple[Action, ...]]:
    """Return the actions of each repair in `steps`.  All work by hand counts as one repair, without actions."""
    return {step.actions for step in steps if step.kind is StepKind.TASK and not resumes(step)}
