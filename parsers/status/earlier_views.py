"""Keeps the status of one side of a split, for as long as the typed commands do not change that side.

Say that node01 shows node02 offline. Somebody then types a command on node02, which shows node01 offline. The first
status, node01's *view*, still holds, since the command could not reach that side. A *side* is a view's online nodes.
"""

from collections.abc import Iterable

from ha_report.cluster.model.core import Snapshot
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from parsers.status.excerpts import is_apart, offline_nodes, online_nodes

_LEAVE_CLUSTER_ALONE = (Effect.KILL, Effect.NETWORK)  # the cluster repairs what these break, as far as it can


class EarlierViews:
    """Earlier statuses that show a node offline, each kept until outdated by a command or a later status."""

    def __init__(self) -> None:
        self._views: list[Snapshot] = []
        self._taken_down: set[str] = set()

    def add(self, views: Iterable[Snapshot]) -> None:
        """Remember `views`, the last status of each side before the next change."""
        self._views += [view for view in views if online_nodes(view) and offline_nodes(view)]

    def apply(self, command: TypedCommand) -> None:
        """Forget the views that a command may have changed."""
        self._views = [view for view in self._views if not self._may_have_changed(command, view)]
        if command.effect in TAKE_NODE_DOWN:
            self._taken_down.update(command.nodes)

    def compare(self, status: Snapshot) -> None:
        """Forget the views that share an online node with the later `status`, or show the host of `status` online."""
        online = online_nodes(status)
        self._views = [
            view
            for view in self._views
            if online.isdisjoint(online_nodes(view)) and status.host not in online_nodes(view)
        ]

    def apart_from(self, status: Snapshot) -> list[Snapshot]:
        """Return the views from the other side of a split: the ones whose online nodes are all offline in `status`."""
        if not online_nodes(status):
            return []
        return [view for view in self._views if is_apart(view, status) and online_nodes(view) <= offline_nodes(status)]

    def _may_have_changed(self, command: TypedCommand, view: Snapshot) -> bool:
        """Say whether `command` may have changed the side that printed `view`.  The first rule that applies decides.

        1. A command that interrupts nothing, kills a process or changes the network has not.
        2. The start of a node that an earlier command took down has.  The view lacks that node because it was down, and
           not because of a split.
        3. Starting or taking down nodes has, if the command names no node or one on this side.
        4. Any other command has, unless it was typed on a node that `view` shows offline: a request to the cluster
           reaches only the side on which it is typed.
        """
        if not command.interrupts or command.effect in _LEAVE_CLUSTER_ALONE:
            return False
        side = online_nodes(view)
        if command.effect is Effect.START and not self._taken_down.isdisjoint(command.nodes):
            return True
        if command.effect in (*TAKE_NODE_DOWN, Effect.START):
            return not command.nodes or not side.isdisjoint(command.nodes)
        return command.host not in offline_nodes(view)
