"""Decides which faults of links and replicas in the outputs of a session outlast the commands after them.

A dead link does not come back because a resource moves.
"""

from collections.abc import Sequence

from ha_report.cluster.model.core import Snapshot, base_name
from ha_report.cluster.model.transcript import ShownStatus, TypedCommand
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from ha_report.common.safe_regex import lazy_compile
from parsers.status.excerpts import offline_nodes
from parsers.status.partial_statuses import running_places
from parsers.text.steps import Step

_CHANGE_LINKS = (*TAKE_NODE_DOWN, Effect.START, Effect.NETWORK)
_STANDBYS = (Effect.STANDBY, Effect.UNSTANDBY)
_NETWORK_WORK = lazy_compile(r"firewall|tables\b|\bnft\b|\bufw\b|[Nn]etwork")
_BROKEN_CONNECTION = lazy_compile(r"StandAlone|Connecting|WFConnection")


class ConnectionChanges:
    """The last lines at which corosync's links and DRBD's connections may have changed, or were shown anew."""

    def __init__(self, steps: Sequence[Step], in_order: Sequence[TypedCommand | ShownStatus], last_output: int) -> None:
        self._links_line = self._replicas_line = 0
        self._note_statuses_and_changes([step for step in in_order if step.source.line <= last_output])
        for step in steps:
            if not step.has_prompt or step.was_refused or step.line > last_output:
                continue
            is_network_work = bool(_NETWORK_WORK.search(step.command))
            if is_network_work or step.effect is Effect.LINK_STATE:
                self._links_line = max(self._links_line, step.line)
            if is_network_work or "drbd" in step.command:
                self._replicas_line = max(self._replicas_line, step.line)

    def still_holds(self, step: Step, lines: Sequence[str]) -> bool:
        """Say whether an output shows links, or a broken replication, that nothing has touched since."""
        if step.effect is Effect.LINK_STATE:
            return step.line >= self._links_line
        if step.effect is Effect.REPLICA_STATE and step.line >= self._replicas_line:
            return any(_BROKEN_CONNECTION.search(lines[number - 1]) for number in step.output)
        return False

    def _note_statuses_and_changes(self, in_order: Sequence[TypedCommand | ShownStatus]) -> None:
        previous: Snapshot | None = None
        drbd_resources: set[str | None] = set()
        for step in in_order:
            line = step.source.line
            if isinstance(step, ShownStatus):
                status = step.snapshot
                drbd_resources |= _possible_drbd_resources(status)
                if previous and offline_nodes(previous) != offline_nodes(status):
                    self._links_line = self._replicas_line = line
                elif previous and _promoted(previous) != _promoted(status):  # a repair depends on the roles
                    self._replicas_line = line
                previous = status
            elif step.effect in _CHANGE_LINKS:
                self._links_line = self._replicas_line = line
            elif step.effect in _STANDBYS or not drbd_resources.isdisjoint(step.resources):
                self._replicas_line = line


def _possible_drbd_resources(status: Snapshot) -> set[str | None]:
    """Return the resources that may be DRBD's, and their parents.  A status shows no agent for a clone's instances."""
    names: set[str | None] = set()
    for row in status.resources:
        if not row.agent or "drbd" in row.agent:
            names.update((base_name(row.id), row.parent))
    return names


def _promoted(status: Snapshot) -> set[tuple[str, str | None]]:
    return {(name, node) for name, node, is_promoted in running_places(status.resources) if is_promoted}
