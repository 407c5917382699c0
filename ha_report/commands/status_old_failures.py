"""The failures that nobody has cleared, but that are no news: the screen of `status` tells them from the CIB alone."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.times import instant, local_zone, microseconds
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cleanup
from ha_report.facts.model import FactKind
from ha_report.incidents.present_state import present_state
from ha_report.masking.mask import Mask
from ha_report.plan.outcomes import with_outcomes
from ha_report.results.command import Command
from ha_report.results.step import Step
from reports.findings.remedy_steps import numbered
from reports.terminal.step_lines import step_lines
from reports.terminal.style import Terminal

_MAX_TOLD = 3


def old_failures(data: ClusterData, now_us: int) -> tuple[FailedOperation, ...]:
    """Return the failures that were over a day ago and ban nothing, the latest first."""
    old = (
        failure
        for failure in data.failed_operations
        if _had_recovered(data, failure, now_us - RECENT_PAST) and not is_banning(data, failure)
    )
    return tuple(sorted(old, key=failure_time_us, reverse=True))


def failure_time_us(failure: FailedOperation) -> int:
    """Return when an operation failed; 0 if the CIB does not say."""
    return microseconds(failure.time) if failure.time else 0


def is_banning(data: ClusterData, failure: FailedOperation) -> bool:
    """Say whether failures keep its resource off its node."""
    bans = present_state(data).facts_of_resource(base_name(failure.resource), FactKind.BANNED)
    return any(ban.ban_cause is not BanCause.CONSTRAINT and ban.node in (failure.node, None) for ban in bans)


def _had_recovered(data: ClusterData, failure: FailedOperation, by_us: int) -> bool:
    """The cluster answers a failed monitor at once.  After another operation, only the last start dates the recovery."""
    name, present = base_name(failure.resource), present_state(data)
    if name in present.impaired or not present.location(name).runs:
        return False
    if any(row.failed for row in data.resources if base_name(row.id) == name):
        return False
    if not 0 < failure_time_us(failure) < by_us:
        return False
    last_us = max(_last_action_times_us(data, name), default=0)
    if last_us < failure_time_us(failure):  # as with on-fail=ignore
        return False
    return failure.operation == "monitor" or last_us < by_us


def _last_action_times_us(data: ClusterData, name: str) -> Iterator[int]:
    for snapshot in data.snapshots:
        for (resource, _), action in snapshot.last_actions.items():
            if action and base_name(resource) == name:
                yield action.time_us


def old_failure_lines(
    data: ClusterData, failures: Sequence[FailedOperation], terminal: Terminal, command: str | None
) -> Iterator[str]:
    """Yield a line for each of the latest failures.  With the `command` that runs status, steps follow each."""
    mask = Mask(data)
    for failure in failures[:_MAX_TOLD]:
        time = instant(failure_time_us(failure)).astimezone(local_zone())
        sentence = Phrase(
            "Old failure: {resource} failed its {operation} on {node} on {date}, and has recovered",
            resource=base_name(failure.resource),
            operation=failure.operation,
            node=failure.node,
            date=f"{time:%Y-%m-%d}",
        )
        yield from terminal.wrapped(mask(sentence), "", "  ")
        if command:
            # The logs may be in another zone than this terminal.
            explain = Command(f'{command} --incident "{time:%Y-%m-%d %H:%M %z}"', "system")
            clear = Step.run(Phrase("To clear it:"), cleanup(data, base_name(failure.resource), failure.node))
            steps = Step.search(Phrase("To look for its cause in the logs:"), explain), *with_outcomes(data, (clear,))
            for step in numbered(mask(steps)):
                yield from step_lines(step, terminal)
    if len(failures) > _MAX_TOLD:
        yield from terminal.wrapped(Phrase("Add --all for all {count} old failures.", count=len(failures)))
