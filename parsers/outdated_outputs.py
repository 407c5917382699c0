"""Decides which outputs in a pasted session no longer hold at its end.

An output holds until a change of what it shows, until a later status differs, or until its command is run again.
"""

from collections.abc import Iterator, Sequence
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.model.core import Snapshot, base_name
from ha_report.cluster.model.transcript import ShownStatus, TypedCommand
from ha_report.common.command_effects import NETWORK_OUTPUTS, NODE_OUTPUTS, TAKE_NODE_DOWN, Effect
from parsers.lasting_outputs import ConnectionChanges
from parsers.status.partial_statuses import running_places
from parsers.text.steps import Step

_LEAVE_NODES_ALONE = (Effect.CLEAN_UP, Effect.CONFIGURE, Effect.MAINTAIN, Effect.ENABLE)  # and their replicas
_SWITCHES = (Effect.BAN, Effect.MOVE, Effect.ENABLE, Effect.DISABLE, Effect.MAINTAIN)
ERROR_LINES = 4  # that a status command prints where no cluster runs


class Standing(Enum):
    """What an output is worth at the end of its session."""

    PRESENT = "present"
    OVER = "over"
    EDITED = "edited"  # a configuration that was edited since, and that no later run of its command has replaced


class OutdatedOutputs(NamedTuple):
    """What no longer holds."""

    standings: dict[int, Standing]  # of the outputs that are not of the present, by the line of their command
    messages: set[int]  # the lines that report no problem, whatever their words


class _LastChanges(NamedTuple):
    """The last line at which each thing changed, if the paste shows anything of the time after it; otherwise 0."""

    placement: int
    configuration: int  # other than a setting, which the history orders by itself
    anything: int


def outdated_outputs(
    steps: Sequence[Step],
    in_order: Sequence[TypedCommand | ShownStatus],
    last_output: int,
    lines: Sequence[str],
    *,
    has_failures: bool,
) -> OutdatedOutputs:
    """Return the outputs that are over.  `last_output` is the last line at which the paste shows any state."""
    last_changes = _last_changes_in(in_order, last_output)
    statuses = [step for step in in_order if isinstance(step, ShownStatus)]
    connections = ConnectionChanges(steps, in_order, last_output)
    standings: dict[int, Standing] = {}
    messages: set[int] = set()
    for step in _expected_errors(steps, in_order):
        if step.output:
            standings[step.line] = Standing.OVER
        messages.update(step.output[:ERROR_LINES])
    ends_well = bool(statuses) and not has_failures and _runs_everything(statuses[-1].snapshot)
    last_runs = {(step.host, step.command): step.line for step in steps}
    for step in steps:
        is_outdated = step.line < _end_of_state(step, last_changes, has_failures=has_failures)
        is_replaced = step.effect is Effect.CONFIGURATION and step.line < last_runs[step.host, step.command]
        has_ended = is_replaced or (is_outdated and not connections.still_holds(step, lines))
        if has_ended and step.output:  # of several commands on a line, only the last has an output
            is_edited = step.effect is Effect.CONFIGURATION and not is_replaced
            standings[step.line] = Standing.EDITED if is_edited else Standing.OVER
        is_over = step.line < max(last_changes.anything, last_runs[step.host, step.command])
        # After a failure, or while something is stopped, any earlier message may be the reason.
        if step.has_prompt and (_is_noise(step) or (ends_well and is_over)):
            messages.update(step.output)
        messages.update(_remarks_on_settings(step, lines))
    return OutdatedOutputs(standings, messages)


def _last_changes_in(in_order: Sequence[TypedCommand | ShownStatus], last_output: int) -> _LastChanges:
    placement = configuration = anything = 0
    previous: TypedCommand | ShownStatus | None = None
    for step in in_order:
        line = step.source.line
        if isinstance(step, ShownStatus):
            if isinstance(previous, ShownStatus) and _has_moved(previous.snapshot, step.snapshot):
                placement = anything = line
        elif line < last_output:
            anything = line
            if step.effect not in _LEAVE_NODES_ALONE:
                placement = line
            if step.effect is Effect.CONFIGURE:
                configuration = line
        previous = step
    return _LastChanges(placement, configuration, anything)


def _has_moved(before: Snapshot, after: Snapshot) -> bool:
    return running_places(before.resources) != running_places(after.resources)


def _end_of_state(step: Step, last: _LastChanges, *, has_failures: bool) -> int:
    """Return the last line that outdates the kind of state that a step shows.

    Creating a resource outdates earlier listings of addresses and of the configuration.  After a failure they are
    kept, as the best clue to its cause.
    """
    if step.effect in NETWORK_OUTPUTS:
        return last.placement if has_failures else last.anything
    if step.effect is Effect.CONFIGURATION:
        return 0 if has_failures else last.configuration
    return last.placement if step.effect in NODE_OUTPUTS else 0


def _runs_everything(status: Snapshot) -> bool:
    """Say whether each resource in `status` runs somewhere or is shown as disabled."""
    healthy = {base_name(row.id) for row in status.resources if row.disabled or (row.runs and not row.failed)}
    return all(base_name(row.id) in healthy for row in status.resources)


def _remarks_on_settings(step: Step, lines: Sequence[str]) -> Iterator[int]:
    """Yield those `lines` in which a tool warns of the setting that `step` has just changed, as it does of each ban."""
    if step.is_change and step.effect in _SWITCHES:
        yield from (number for number in step.output[:ERROR_LINES] if lines[number - 1].lower().startswith("warning: "))


def _is_noise(step: Step) -> bool:
    """Say whether an output is a login, a listing of addresses, or the answer to a mistyped command."""
    return step.is_login or step.is_mistyped or step.effect in NETWORK_OUTPUTS


def _expected_errors(steps: Sequence[Step], in_order: Sequence[TypedCommand | ShownStatus]) -> Iterator[Step]:
    """Yield the status commands that failed where the cluster had been taken down, or was started afterwards."""
    commands = {step.source.line: step for step in in_order if isinstance(step, TypedCommand)}
    last_status = max((step.source.line for step in in_order if isinstance(step, ShownStatus)), default=0)
    starts = [line for line, command in commands.items() if command.effect is Effect.START and line < last_status]
    last_start = max(starts, default=0)
    down: set[str] = set()
    for step in steps:
        if command := commands.get(step.line):
            hosts = {short_host_name(name) for name in command.nodes or [command.host or ""]}
            if command.effect in TAKE_NODE_DOWN:
                down |= hosts
            elif command.effect is Effect.START:
                down -= hosts
        is_on_down_host = short_host_name(step.host or "") in down
        may_be_on_down_host = bool(down) and not step.host
        is_expected = step.line < last_start or is_on_down_host or may_be_on_down_host
        if step.effect is Effect.STATUS and step.was_refused and last_status and is_expected:
            yield step
