"""More input never gives a worse plan: a bundle keeps the way back that one of its logs and a status give."""

from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Verb
from ha_report.results.step import Purpose, StepKind, commands_in
from ha_report.views.build_summary import build_summary
from tests.incidents.bundle_forms import logs_with_status
from tests.support.all_cases import FIELD, STAGED, sampled_cases
from tests.support.cluster_data import unpack_archives
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import LISTED

BUNDLES = [name for name, folder in (FIELD | STAGED).items() if len([*folder.glob("*.tar.*")]) == 1]
FIX_OR_STANDBY = "field/live/listen-name-gone"


def restoring_steps(plan):
    return [step for step in plan if step.purpose is Purpose.RESTORE]


def is_ready(steps):
    """Say whether the steps can be pasted as they are: none is a choice, or work by hand, or has a placeholder."""
    tasks = [step for step in steps if step.kind is StepKind.TASK]
    is_complete = all(step.actions and not step.alternatives for step in tasks)
    return is_complete and not any(command.blanks for command in commands_in(tasks))


def remedies_in(steps):
    """Return what the steps change besides failures.  A clean-up alone removes no cause."""
    return {
        action for step in steps for action in step.actions if action.verb not in (Verb.CLEAR_FAILURES, Verb.REPROBE)
    }


def lost_steps(whole, part, failed_nodes):
    """Yield the remedies with which the plan of a part restores a service, and for which the whole has no equal.

    A way that is ready to paste and rehearsed is an equal if it changes only the cluster's configuration, or if the
    remedy would reopen one of the `failed_nodes`.  After the saving of data, a remedy may come anywhere.
    """
    restoring, part = restoring_steps(whole), restoring_steps(part)
    is_proven = is_ready(restoring) and any(step.outcome for step in restoring)
    is_quick = not any(command.changes_machine for command in commands_in(restoring))
    kept = remedies_in(whole if any(step.purpose is Purpose.PROTECT for step in whole) else restoring)
    for action in sorted(remedies_in(part) - kept, key=str) if is_ready(part) else ():
        if not (is_proven and (is_quick or action.node in failed_nodes)):
            yield " ".join(filter(None, (action.verb.value, *action[1:])))


def faults_of(case):
    failed_nodes = {count.node for count in case.data.fail_counts}
    with case.copy() as folder, TemporaryDirectory() as scratch:
        unpack_archives(folder)
        for bundle in {status.parent.parent for status in folder.rglob("crm_mon.txt")}:
            for node, part in logs_with_status(bundle, Path(scratch)):
                with case.read(part) as fewer:
                    plan = build_summary(fewer.data, fewer.findings, version="0").answer.plan if fewer.data else ()
                yield from (
                    f"only {node} has: {step}" for step in lost_steps(case.report.answer.plan, plan, failed_nodes)
                )


@pytest.mark.long
@sampled_cases(BUNDLES, "more-input", always=[FIX_OR_STANDBY])
def test_a_bundle_loses_no_restoring_step_of_one_log_and_a_status(case):
    is_down = case.data and any(
        outage.trouble in ("down", "not promoted") for outage in present_state(case.data).outages
    )
    hold_to_list("more-input", case.name, list(faults_of(case)) if is_down else [])


def test_each_exception_names_a_bundle():
    assert excepted_cases("more-input") <= {*BUNDLES, *LISTED}
