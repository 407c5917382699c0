"""The passes that turn a draft into a plan, in their order.  `show --trace` prints what each of them changes.

Each pass takes the request, the draft and the steps so far, and returns the new steps. Most only call the module that
does the work; `PASSES`, at the end, says in a few words what each is for.
"""

from collections.abc import Callable, Iterable

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.save_copies import protecting_steps
from ha_report.plan.before_starts import with_faults_repaired, with_settings_corrected
from ha_report.plan.draft import Draft, for_purpose
from ha_report.plan.effects import effective_steps
from ha_report.plan.final_check import with_check
from ha_report.plan.futile_clean_ups import with_repairs_demanded
from ha_report.plan.leftover_failures import with_failures_cleared
from ha_report.plan.leftover_moves import with_preferences_removed
from ha_report.plan.lock_files import (
    steps_to_end_locked_standbys,
    with_locks_kept,
    with_primaries_unlocked,
    without_locked_starts,
)
from ha_report.plan.lost_changes import steps_after_losses
from ha_report.plan.lost_journals import with_lasting_logs
from ha_report.plan.merging import each_once
from ha_report.plan.outcomes import with_outcomes
from ha_report.plan.redundancy import with_redundancy
from ha_report.plan.request import PlanRequest
from ha_report.plan.several_nodes import once_for_all_nodes
from ha_report.plan.spares import with_reopening_marked
from ha_report.plan.steps_from_account import fence_race_steps, steps_after_moves
from ha_report.plan.takeovers import with_takeovers_warned_of
from ha_report.plan.undo import with_undo
from ha_report.plan.without_dead_nodes import with_way_without_dead_nodes
from ha_report.results.step import Purpose, Step, Steps


def _offer_undo(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_undo(request, steps)


def _clear_leftover_failures(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_failures_cleared(request, steps)


def _mark_spares(request: PlanRequest, draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_reopening_marked(request.data, steps, draft.services)


def _remove_leftovers_of_moves(request: PlanRequest, draft: Draft, steps: Steps) -> Iterable[Step]:
    """Remove each preference left by a move: before the preferred node reopens, or else at the end of the plan."""
    plan = with_preferences_removed(request.data, steps, draft.services)
    if request.account:
        tidying = steps_after_moves(request.data, request.account, request.findings, draft.services)
        plan += for_purpose(Purpose.REPAIR, tidying)
    return plan


def _offer_way_without_dead_nodes(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_way_without_dead_nodes(request.data, [*steps], [*request.own, *request.others], request.findings)


def _end_locked_standbys(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    if request.only is not None:
        return steps
    return *steps, *for_purpose(Purpose.REPAIR, steps_to_end_locked_standbys(request.data, steps))


def _prevent_repeat(request: PlanRequest, draft: Draft, steps: Steps) -> Iterable[Step]:
    after_race = fence_race_steps(request.data, request.account) if request.account else ()
    return *steps, *for_purpose(Purpose.PREVENT, (*draft.preventions, *after_race))


def _protect_data(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    """Put the saving of endangered data before `steps`.  Advice on lost changes is omitted while restoring."""
    if request.account and not any(step.purpose is Purpose.RESTORE for step in steps):
        steps = *steps_after_losses(request.warnings), *steps
    return *protecting_steps(request.data), *steps


def _drop_repeats(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return each_once(request.data, steps)


def _prepare_stopped_copies(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    """Add the repair and the unlocking of each stopped database before the step that would start the database."""
    return with_primaries_unlocked(request.data, with_faults_repaired(request.data, steps, request.findings))


def _rejoin_replicas(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_redundancy(request.data, steps, request.findings)


def _correct_rejected_settings(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_settings_corrected(request.data, steps)


def _adapt_to_cluster(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return advice.for_this_cluster(request.data, steps)


def _try_on_settings(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return effective_steps(request.data, steps)


def _join_nodes(_request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return once_for_all_nodes(steps)


def _demand_repairs(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_repairs_demanded(request.data, steps, request.findings)


def _rehearse(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    """Add to `steps` what the cluster does after each, allowing for lock files, which the scheduler cannot see."""
    rehearsed = tuple(with_outcomes(request.data, steps))
    return without_locked_starts(request.data, with_locks_kept(request.data, rehearsed))


def _warn_of_takeovers(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_takeovers_warned_of(request.data, steps)


def _read_lasting_logs(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_lasting_logs(request.data, steps, [*request.own, *request.others])


def _add_check(request: PlanRequest, _draft: Draft, steps: Steps) -> Iterable[Step]:
    return with_check(steps, request.own)


PASSES: dict[str, Callable[[PlanRequest, Draft, Steps], Iterable[Step]]] = {
    "offer to undo the change": _offer_undo,
    "clear the failures that are left": _clear_leftover_failures,
    "mark the clean-ups that get a spare back": _mark_spares,
    "remove what moves have left": _remove_leftovers_of_moves,
    "offer to run without dead nodes": _offer_way_without_dead_nodes,
    "end the standby of a locked copy": _end_locked_standbys,
    "prevent a repeat": _prevent_repeat,
    "protect the data": _protect_data,
    "drop repeated steps": _drop_repeats,
    "prepare stopped databases": _prepare_stopped_copies,
    "rejoin replicas": _rejoin_replicas,
    "correct rejected settings": _correct_rejected_settings,
    "adapt the commands to the cluster": _adapt_to_cluster,
    "read logs that outlast a reboot": _read_lasting_logs,
    "try each step on the settings": _try_on_settings,
    "join the same step for several nodes": _join_nodes,
    "demand a repair before a clean-up": _demand_repairs,
    "rehearse": _rehearse,
    "warn of asynchronous takeovers": _warn_of_takeovers,
    "add a check": _add_check,
}
