"""Drops the commands that would change nothing, by trying each step on a copy of the settings.  This needs no CIB.

The "settings" are what is known of the standbys, bans, target roles, maintenance modes and recorded failures. An action is
needless if all that it sets has that value already, or if the user has just typed the same command.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.diagnosis import advice
from ha_report.diagnosis.reason_chain.remedies import remedies
from ha_report.incidents.current_cib import current_cib
from ha_report.incidents.end_record import end_record
from ha_report.incidents.settings_trial import SettingsTrial, settings_trial
from ha_report.knowledge.actions import Verb
from ha_report.placement.reasons.reason import Reason
from ha_report.plan.procedures import resumes
from ha_report.plan.starting_state import down_services
from ha_report.results.command import Command
from ha_report.results.step import Purpose, Step, StepKind, Steps, commands_in


def effective_steps(data: ClusterData, steps: Steps) -> Steps:
    """Return `steps` without the commands that change nothing.

    Each step is tried on the settings that the steps before it leave. Steps that the user has just typed are replaced
    by one check of the status. That check is also added if any typed command may have restored a service.
    """
    settings = settings_trial(data)
    kept: list[Step] = []
    already_typed: list[Step] = []
    for index, step in enumerate(steps):
        after = settings.after(step.actions)
        if after.needless and (_has_to_stay(step, kept, steps[index + 1 :]) or _changes_cib(data, step, kept)):
            kept.append(step)  # it only looks needless
        elif after.typed and after.needless.issuperset(step.actions):
            already_typed.append(step)
            kept += _reminder(step, kept)
        else:
            kept += _without_needless_commands(settings, step)
        settings = after
    end = end_record(data)
    was_released = any(action.releases for command in end.open_commands for action in command.actions)
    may_be_restored = was_released and bool(end.released or down_services(data))
    return _with_status_check(data, kept, already_typed) if already_typed or may_be_restored else tuple(kept)


def _has_to_stay(step: Step, earlier: Sequence[Step], later: Steps) -> bool:
    """Say whether `step` is needed even though the settings already have the values that the step sets.

    A stop or standby guards the `later` work on a machine.  And a resource can fail again between an `earlier` clean-up
    and a further repair.
    """
    if step.is_clean_up:
        clean_ups = [index for index, each in enumerate(earlier) if each.is_clean_up]
        return bool(clean_ups) and any(map(_is_repair, earlier[clean_ups[-1] :]))
    holds = any(not action.resumes and action.verb is not Verb.REMOVE_CONSTRAINT for action in step.actions)
    return holds and any(command.changes_machine for command in commands_in((step, *later)))


def _changes_cib(data: ClusterData, step: Step, earlier: Sequence[Step]) -> bool:
    """Say whether `step` changes the current CIB after the `earlier` steps.

    The CIB shows more than the settings, such as defaults and templates.
    """
    state = current_cib(data)
    before = state and state.after(action for each in earlier for action in each.actions)
    after = before and before.after(step.actions)
    return after is not None and after is not before


def _is_repair(step: Step) -> bool:
    """Say whether `step` changes something, other than merely letting the cluster run a resource again."""
    return step.kind is StepKind.TASK and not resumes(step)


def _without_needless_commands(settings: SettingsTrial, step: Step) -> Iterator[Step]:
    """Yield `step` with only the commands and alternatives that change `settings`; nothing if none does."""
    choices = [each for choice in (step, *step.alternatives) if (each := _needed_part(settings, choice))]
    if choices:
        yield replace(choices[0].in_place_of(step), alternatives=tuple(choices[1:]))


def _needed_part(settings: SettingsTrial, choice: Step) -> Step | None:
    """Return the step `choice` without the commands that would leave `settings` as they are.

    `choice` is a step of the plan, or one of the step's alternatives. Returns None if commands were dropped and the
    rest only read.
    """
    needless = settings.after(choice.actions).needless

    def is_needed(command: Command) -> bool:
        return not needless.issuperset(command.actions)

    commands = tuple(filter(is_needed, choice.commands))
    if commands == choice.commands:
        return choice
    if all(command.action.only_reads for command in commands):
        return None
    if choice.is_clean_up:
        # Cleaning up one member of a group can cover the others, whose commands are then dropped.  The sentence should
        # still name each member that has a failure, so each command is tried again by itself.
        named = (each for each in choice.commands if not settings.after([each.action]).needless)
        return replace(choice, sentence=advice.clean_up_step(*named).sentence, commands=commands)
    return replace(choice, commands=commands)


def _reminder(step: Step, earlier: Sequence[Step]) -> Iterator[Step]:
    """Yield a reminder to repeat `step`, if that is a typed clean-up and an `earlier` step repairs the cause."""
    if step.is_clean_up and any(_is_repair(each) and each.restores == step.restores for each in earlier):
        sentence = Phrase("If the status lists a new failure, repeat the clean-up once the cause is repaired.")
        yield Step(sentence).in_place_of(step)


def _with_status_check(data: ClusterData, steps: Sequence[Step], repeated: Sequence[Step]) -> Steps:
    """Return `steps` with a status check, in place of the `repeated` steps that the user has already typed.

    Only the saving of data precedes the check, as the typed commands may have made the other steps needless. The check
    takes the purpose and the services of the first step that is neither such a saving nor a prevention, so that it is
    shown together with that step.
    """
    check = Step.search(Phrase("Check the status, as the result of the last command is not shown:"), advice.watch(data))
    saving = [step for step in steps if step.purpose is Purpose.PROTECT]
    others = [step for step in steps if step.purpose is not Purpose.PROTECT]
    first = next((step for step in (*others, *repeated) if step.purpose is not Purpose.PREVENT), None)
    check = check.in_place_of(first) if first else check.with_purpose(Purpose.VERIFY)
    return *saving, *advice.for_this_cluster(data, [replace(check, stands_for=tuple(repeated))]), *others


def end_of_maintenance(data: ClusterData, restoring: Sequence[Step]) -> Steps:
    """Return the steps that end the cluster's maintenance mode, if the `restoring` steps cannot work otherwise.

    That is so if the cluster is still in maintenance after those steps, and one of them relies on the cluster to start
    a service.
    """
    settings = settings_trial(data).after(action for step in restoring for action in step.actions)
    waiting = [step for step in restoring if step.restores and any(action.releases for action in step.actions)]
    if not (waiting and settings.is_in_maintenance):
        return ()
    restores = tuple(dict.fromkeys(name for step in waiting for name in step.restores))
    steps = remedies(data, Reason("maintenance-mode", ""))
    return tuple(replace(step.in_place_of(waiting[-1]), restores=restores) for step in steps)
