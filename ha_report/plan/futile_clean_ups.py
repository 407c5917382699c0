"""Warns before a clean-up that would only have the cluster repeat a failed start."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.procedures import resumes
from ha_report.plan.spares import scopes_cleared_by, scopes_covering
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind, Steps


def with_repairs_demanded(data: ClusterData, steps: Steps, findings: Sequence[Finding]) -> Iterator[Step]:
    """Yield `steps`, with a warning on each clean-up of a failed start that no repair precedes.

    The warning is given if the steps before the clean-up only search for the cause. Only the steps since the last one
    that lets the cluster carry on are considered.
    """
    failed_starts = {*scopes_covering(data, start) for start in _lasting_failed_starts(data, findings)}
    warning = Phrase("Repair the cause first: a clean-up alone only repeats the start.")
    is_searching, is_repairing = False, False
    for step in steps:
        is_unprepared = step.is_clean_up and is_searching and not is_repairing
        if is_unprepared and not failed_starts.isdisjoint(scopes_cleared_by(step.actions)):
            yield step.with_commands(lambda command: command.with_warning(warning))
        else:
            yield step
        if resumes(step):
            is_searching, is_repairing = False, False
        is_searching |= step.kind is StepKind.SEARCH
        is_repairing |= step.kind is StepKind.TASK and not resumes(step)


def _lasting_failed_starts(data: ClusterData, findings: Sequence[Finding]) -> list[Action]:
    """Return the clean-up of each failed start in the `findings` that are not over."""
    starts = []
    for finding in findings:
        for failure in explained_failures(data, finding) if finding.is_current else ():
            if failure.knows_operation and failure.operation == "start" and failure.node:
                starts.append(Action(Verb.CLEAR_FAILURES, failure.resource, failure.node))
    return starts
