"""Puts the statuses and the typed commands of a paste in order, and decides which statuses show the present state.

A *moment* is a run of statuses with no command between them that changed something. They normally agree, but in a split
cluster each *side* prints its own *view*, and the views are *apart*. A change ends the moment, yet the view of one side
holds until something changes on that side.

A *location* is a snapshot made from an answer such as "resource web is running on: node01".
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from ha_report.cluster.model.configuration import UnansweredStatus
from ha_report.cluster.model.core import Snapshot, Source
from ha_report.cluster.model.transcript import LostCluster, ShownStatus, TypedCommand
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from parsers.status.earlier_views import EarlierViews
from parsers.status.erased_history import without_unprobed
from parsers.status.excerpts import is_apart, latest_status, offline_nodes, other_views
from parsers.status.known_rows import KnownRows
from parsers.status.partial_statuses import as_members, completed, is_known, stopped_nodes, without_answer


class StatusSequence(NamedTuple):
    """The commands and statuses of a paste in order, and the statuses that hold at the end."""

    steps: list[TypedCommand | ShownStatus]
    present: list[Snapshot]  # the views from the other sides of a split, if any, and then the latest status
    lost_cluster: LostCluster | None


def sequence_of(
    statuses: Sequence[Snapshot],
    locations: Sequence[Snapshot],
    commands: Sequence[TypedCommand],
    mentioned: Sequence[TypedCommand],
    unanswered: UnansweredStatus | None,
) -> StatusSequence:
    """Return the statuses, the `locations` of single resources and the commands of one file as a sequence.

    The `mentioned` commands may not have been run: they explain nothing, but no view from before them proves a split.
    `unanswered` is a status command after all statuses that found no cluster.
    """
    located = {id(location) for location in locations}
    doubtful = {command.source for command in mentioned}
    builder = _SequenceBuilder()
    items: list[Snapshot | TypedCommand | UnansweredStatus] = [*statuses, *locations, *commands, *mentioned]
    if unanswered:
        items.append(unanswered)
    for item in sorted(items, key=_line_of):
        if isinstance(item, TypedCommand):
            builder.add_command(item, was_run=item.source not in doubtful)
        elif isinstance(item, UnansweredStatus):
            builder.add_unanswered(item)
        elif id(item) in located:
            builder.add_location(item)
        else:
            builder.add_status(item)
    return builder.finished()


def _line_of(item: Snapshot | TypedCommand | UnansweredStatus) -> int:
    return item.line if isinstance(item, Snapshot) else item.source.line


class _SequenceBuilder:
    """Builds a sequence from statuses and commands, which are added in line order."""

    def __init__(self) -> None:
        self._order: list[TypedCommand | Snapshot] = []  # everything before the current moment
        self._moment: list[Snapshot] = []  # the latest statuses with no change between them
        self._pending: list[TypedCommand] = []  # the commands that were run after that moment
        self._one_sided: set[int] = set()  # the lines of the statuses that show one side of a split
        self._changes: list[TypedCommand] = []  # the pending commands, and those that were only mentioned
        self._earlier_views = EarlierViews()
        self._known = KnownRows()
        self._lost_cluster: LostCluster | None = None

    def add_command(self, command: TypedCommand, *, was_run: bool) -> None:
        self._changes.append(command)
        if was_run:
            self._pending.append(command)

    def add_location(self, location: Snapshot) -> None:
        """Add `location` as a partial status, if there is a status to complete and the resource's place has changed."""
        if self._moment:
            location = as_members(location, self._known)
            if not is_known(location, self._known):
                self.add_status(location)

    def add_status(self, status: Snapshot) -> None:
        """Add `status`, completed from the earlier ones; after a change, as the first of a new moment."""
        if self._moment:
            status = completed(status, self._moment[-1], self._pending, self._known)
            status = without_unprobed(status, self._moment[-1], self._pending)
            if status.unprobed:
                self._known.clear()
                self._known.add(status.resources)
        else:
            self._known.add(status.resources)
        if self._changes:
            self._begin_moment()
        self._earlier_views.compare(status)
        self._moment.append(status)

    def add_unanswered(self, asked: UnansweredStatus) -> None:
        """Note that the status command `asked` found no cluster.  There are three cases:

        - Its host was offline in the last status, and no command has stopped a node since.  Nothing changes.
        - Its host was offline or stopped, and commands have stopped nodes since.  A new moment begins, with what is
          still known of the last status.
        - Its host should have been up.  A new moment begins likewise, and the cluster is recorded as lost, with the
          last command that took the host down, if any.

        If the host is unknown, it is assumed to be one of the offline or stopped nodes, if there are any.
        """
        if not self._moment:
            return
        self._complete_last_status()
        previous = self._moment[-1]
        stopped = stopped_nodes(previous, self._pending)
        known_down = stopped | offline_nodes(previous)
        is_expected = asked.host in known_down if asked.host else bool(known_down)
        if not is_expected:
            causes = [each for each in self._pending if each.effect in TAKE_NODE_DOWN and asked.host in each.nodes]
            self._lost_cluster = LostCluster(asked.source, asked.host, causes[-1] if causes else None)
        if stopped or not is_expected:
            self._begin_moment()
            self._moment.append(without_answer(previous, stopped, asked.source.line))
            self._known.clear()

    def finished(self) -> StatusSequence:
        self._complete_last_status()
        present = self._end_moment()
        if present:
            present = [*self._earlier_views.apart_from(present[-1]), *present]
        order = _with_time_bounds([*self._order, *self._pending])
        return StatusSequence(_steps(order, present, self._one_sided), present, self._lost_cluster)

    def _complete_last_status(self) -> None:
        """Give the last status the earlier rows, which are not copied into each excerpt if there are many."""
        if self._moment and len(self._moment[-1].resources) < len(self._known):
            self._moment[-1] = replace(self._moment[-1], resources=self._known.all_rows(), lacks_resources=False)

    def _begin_moment(self) -> None:
        """End the current moment, and move the commands typed since then into the order."""
        self._earlier_views.add(self._end_moment())
        for command in self._changes:
            self._earlier_views.apply(command)
        self._order += self._pending
        self._moment, self._pending, self._changes = [], [], []

    def _end_moment(self) -> list[Snapshot]:
        """Add the statuses of the current moment to `_order`, and return the latest of each side, the very latest last.

        Without a split, all statuses up to the latest are added.  With a split, only the latest of each side is,
        preceded by the statuses from before the split: the ones above them that are not apart from any side.

        A status that is apart from another, of this moment or an earlier one, is also noted in `_one_sided`.
        """
        if not self._moment:
            return []
        latest = latest_status(self._moment)
        if earlier := self._earlier_views.apart_from(latest):
            self._one_sided.update(side.line for side in (*earlier, latest))
        if others := other_views(self._moment, latest):
            sides = sorted([*others, latest], key=_line_of)
            self._one_sided.update(side.line for side in sides)
            for status in self._moment:
                if status.line < sides[0].line and not any(is_apart(status, side) for side in sides):
                    self._order.append(status)
            self._order += sides
        else:
            self._order += [status for status in self._moment if status.line <= latest.line]
        return [*others, latest]


def _with_time_bounds(order: Sequence[TypedCommand | Snapshot]) -> list[TypedCommand | Snapshot]:
    """Return `order` with each command's time bounded by the statuses before and after.

    A status loses its time if that is later than the time of a status below it.
    """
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
    """Return `order` with each snapshot as a `ShownStatus`, which is outdated unless among `present`.

    `one_sided` has the line numbers of the statuses that show one side of a split.
    """
    departures = _Departures()
    steps: list[TypedCommand | ShownStatus] = []
    for item in order:
        if isinstance(item, TypedCommand):
            departures.add(item)
            steps.append(item)
        else:
            is_outdated = all(item.line != view.line for view in present)
            status = ShownStatus(Source(item.file, item.line), item, departures.of_offline_nodes(item))
            steps.append(status._replace(is_outdated=is_outdated, is_one_sided=item.line in one_sided))
    return steps


class _Departures:
    """Remembers which nodes people have taken down, until a start command or a status shows the node back."""

    def __init__(self) -> None:
        self._departures: dict[str, TypedCommand] = {}
        self._away: set[str] = set()  # nodes that are down already, so a further command to stop them explains nothing

    def add(self, command: TypedCommand) -> None:
        if command.effect in TAKE_NODE_DOWN:
            self._departures |= dict.fromkeys(set(command.nodes) - self._away, command)
            self._away.update(command.nodes)
        elif command.effect is Effect.START:
            for node in command.nodes or list(self._away):
                self._departures.pop(node, None)
                self._away.discard(node)

    def of_offline_nodes(self, status: Snapshot) -> dict[str, TypedCommand]:
        """Return the command that took down each offline node of `status`, and forget the nodes that are online."""
        for node in status.nodes:
            if node.is_offline:
                self._away.add(node.name)
            elif node.state:
                self._departures.pop(node.name, None)
                self._away.discard(node.name)
        offline = (node.name for node in status.nodes if node.is_offline)
        return {name: self._departures[name] for name in offline if name in self._departures}
