"""Puts the statuses and the changes of a paste in order, and decides which statuses are its present.

Statuses with no change between them are views of one moment.  A change ends that moment.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from ha_report.cluster.model.core import Snapshot, Source
from ha_report.cluster.model.transcript import ShownStatus, TypedCommand
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from parsers.status.excerpts import is_apart, latest_status, other_views
from parsers.status.partial_statuses import after_stops, as_members, completed, is_known


class StatusSequence(NamedTuple):
    """The steps of a paste, and the statuses that hold at its end."""

    steps: list[TypedCommand | ShownStatus]
    present: list[Snapshot]  # the views of nodes that are apart, then the latest


def sequence_of(
    statuses: Sequence[Snapshot],
    locations: Sequence[Snapshot],
    commands: Sequence[TypedCommand],
    failed_status_line: int = 0,
) -> StatusSequence:
    """Return the statuses, the `locations` of single resources and the commands of one file as a sequence.

    `failed_status_line` is that of a status command after all of them that found no cluster, if there is one.
    """
    located = {id(location) for location in locations}
    builder = _SequenceBuilder()
    items: list[Snapshot | TypedCommand] = [*statuses, *locations, *commands]
    for item in sorted(items, key=_line_of):
        if isinstance(item, TypedCommand):
            builder.add_command(item)
        elif id(item) in located:
            builder.add_location(item)
        else:
            builder.add_status(item)
    if failed_status_line:
        builder.add_failed_status(failed_status_line)
    return builder.finished()


def _line_of(item: Snapshot | TypedCommand) -> int:
    return item.source.line if isinstance(item, TypedCommand) else item.line


class _SequenceBuilder:
    """Takes the statuses and commands in the order of their lines."""

    def __init__(self) -> None:
        self._order: list[TypedCommand | Snapshot] = []
        self._moment: list[Snapshot] = []  # the latest statuses with no change between them
        self._pending: list[TypedCommand] = []  # typed since then
        self._one_sided: set[int] = set()  # the lines of the statuses that show one side of a split

    def add_command(self, command: TypedCommand) -> None:
        self._pending.append(command)

    def add_location(self, location: Snapshot) -> None:
        if self._moment:
            location = as_members(location, self._moment[-1])
            if not is_known(location, self._moment[-1]):
                self.add_status(location)

    def add_status(self, status: Snapshot) -> None:
        if self._moment:
            status = completed(status, self._moment[-1], self._pending)
        if self._pending:
            self._begin_moment()
        self._moment.append(status)

    def add_failed_status(self, line: int) -> None:
        if self._moment and (status := after_stops(self._moment[-1], self._pending, line)):
            self._begin_moment()
            self._moment.append(status)

    def finished(self) -> StatusSequence:
        self._end_moment()
        order, present = _with_time_bounds([*self._order, *self._pending]), []
        if self._moment:
            latest = latest_status(self._moment)
            present = [*other_views(self._moment, latest), latest]
        return StatusSequence(_steps(order, present, self._one_sided), present)

    def _begin_moment(self) -> None:
        self._end_moment()
        self._order += self._pending
        self._moment, self._pending = [], []

    def _end_moment(self) -> None:
        """Keep its statuses up to the latest.  If nodes are apart, only the latest of each side counts."""
        if not self._moment:
            return
        latest = latest_status(self._moment)
        if others := other_views(self._moment, latest):
            sides = sorted([*others, latest], key=_line_of)
            self._one_sided.update(side.line for side in sides)
            before = (status for status in self._moment if status.line < sides[0].line)
            self._order += [*(status for status in before if not any(is_apart(status, side) for side in sides)), *sides]
        else:
            self._order += [status for status in self._moment if status.line <= latest.line]


def _with_time_bounds(order: Sequence[TypedCommand | Snapshot]) -> list[TypedCommand | Snapshot]:
    """Bound each command by the statuses around it.  A status loses a time that is not before those of later ones."""
    backwards: list[TypedCommand | Snapshot] = []
    latest_us = None
    for item in reversed(order):
        if isinstance(item, TypedCommand):
            backwards.append(item._replace(latest_us=latest_us))
        elif item.time_us and latest_us and item.time_us > latest_us:
            backwards.append(replace(item, time_us=None))
        else:
            backwards.append(item)
            latest_us = item.time_us or latest_us
    bounded: list[TypedCommand | Snapshot] = []
    earliest_us = None
    for item in reversed(backwards):
        if isinstance(item, TypedCommand):
            bounded.append(item._replace(earliest_us=earliest_us))
        else:
            bounded.append(item)
            earliest_us = item.time_us or earliest_us
    return bounded


def _steps(
    order: Sequence[TypedCommand | Snapshot], present: Sequence[Snapshot], one_sided: set[int]
) -> list[TypedCommand | ShownStatus]:
    requests = _Requests()
    steps: list[TypedCommand | ShownStatus] = []
    for item in order:
        if isinstance(item, TypedCommand):
            requests.add(item)
            steps.append(item)
        else:
            is_outdated = all(item.line != view.line for view in present)
            requests.mark_disabled(item)
            status = ShownStatus(Source(item.file, item.line), item, requests.departures(item))
            steps.append(status._replace(is_outdated=is_outdated, is_one_sided=item.line in one_sided))
    return steps


class _Requests:
    """Remembers what people have asked for, until they undo it or a status shows that it is over."""

    def __init__(self) -> None:
        self._departures: dict[str, TypedCommand] = {}
        self._away: set[str] = set()  # a command that takes one of these nodes down explains nothing
        self._disabled: set[str | None] = set()

    def add(self, command: TypedCommand) -> None:
        if command.effect in TAKE_NODE_DOWN:
            self._departures |= dict.fromkeys(set(command.nodes) - self._away, command)
            self._away.update(command.nodes)
        elif command.effect is Effect.START:
            for node in command.nodes or list(self._away):
                self._departures.pop(node, None)
                self._away.discard(node)
        elif command.effect is Effect.DISABLE and command.resource:
            self._disabled.add(command.resource)
        elif command.effect in (Effect.ENABLE, Effect.CONFIGURE):  # also for a group that holds it
            self._disabled.clear()

    def departures(self, status: Snapshot) -> dict[str, TypedCommand]:
        """Return the commands behind the offline nodes of a status, and forget those for the nodes that are online."""
        for node in status.nodes:
            if node.is_offline:
                self._away.add(node.name)
            elif node.state:
                self._departures.pop(node.name, None)
                self._away.discard(node.name)
        offline = (node.name for node in status.nodes if node.is_offline)
        return {name: self._departures[name] for name in offline if name in self._departures}

    def mark_disabled(self, status: Snapshot) -> None:
        """Mark what a command has stopped: older versions of crm_mon do not."""
        for position, row in enumerate(status.resources):
            if row.role == "Stopped" and not row.failed and not self._disabled.isdisjoint((row.id, row.parent)):
                status.resources[position] = row._replace(disabled=True)
