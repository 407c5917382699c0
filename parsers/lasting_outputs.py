"""Decides which faults and settings in the outputs of a session outlast the commands after them.

A dead link does not come back because a resource moves, and a ban does not end with a standby.
"""

from collections.abc import Sequence

from ha_report.cluster.model.core import Snapshot, base_name
from ha_report.cluster.model.transcript import ShownStatus, TypedCommand
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from ha_report.common.safe_regex import lazy_compile
from parsers.status.excerpts import offline_nodes
from parsers.status.partial_statuses import running_places
from parsers.status.relatives import Relatives
from parsers.text.steps import Step

_CHANGE_LINKS = (*TAKE_NODE_DOWN, Effect.START, Effect.NETWORK)
_STANDBYS = (Effect.STANDBY, Effect.UNSTANDBY)
_NETWORK_WORK = lazy_compile(r"firewall|tables\b|\bnft\b|\bufw\b|[Nn]etwork")
_BROKEN_CONNECTION = lazy_compile(r"StandAlone|Connecting|WFConnection")

_DEFINITION = lazy_compile(
    r"\s*(?:primitive|group|clone|ms|master|(?:Resource|Group|Clone|Master|Bundle):) (?P<name>\S+)"
)
_STANDBY_SETTING = lazy_compile(r"\bstandby=\S+")
_ROLE_SETTING = lazy_compile(r"\btarget-role=\S+")
_LEFTOVER = lazy_compile(r"\bcli-(?:ban-(?P<banned>[\w.-]+?)-on-|(?:prefer|standby)-(?P<moved>[\w.-]+))")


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


class SettingChanges:
    """The last lines at which a standby, the target-role of each resource and its bans were set or lifted."""

    def __init__(self, in_order: Sequence[TypedCommand | ShownStatus], last_output: int) -> None:
        relatives = Relatives()
        for step in in_order:
            if isinstance(step, ShownStatus):
                relatives.learn(step.snapshot)
        self._standby = 0
        self._roles: dict[str | None, int] = {}  # None stands for any resource
        self._bans: dict[str | None, int] = {}
        for step in in_order:
            if not isinstance(step, TypedCommand) or step.source.line >= last_output:
                continue
            names: list[str | None] = [*relatives.of(step.resources)] or [None]
            if step.effect in _STANDBYS:
                self._standby = step.source.line
            elif step.effect in (Effect.ENABLE, Effect.DISABLE):
                self._roles |= dict.fromkeys(names, step.source.line)
            elif step.effect is Effect.MOVE:
                self._bans |= dict.fromkeys(names, step.source.line)

    def rest_of_lines(self, step: Step, lines: Sequence[str]) -> dict[int, str]:
        """Return the lines of a configuration without the settings that were changed later.

        A constraint may take several lines, so nothing is left if one of them was lifted.
        """
        rest = {}
        resource = None
        for number in step.output:
            text = lines[number - 1]
            leftover = _LEFTOVER.search(text)
            if leftover and step.line < _last_line(self._bans, leftover["banned"] or leftover["moved"]):
                return dict.fromkeys(step.output, "")
            if definition := _DEFINITION.match(text):
                resource = definition["name"]
            if step.line < self._standby:
                text = _STANDBY_SETTING.sub("", text)
            if step.line < _last_line(self._roles, resource):
                text = _ROLE_SETTING.sub("", text)
            rest[number] = text
        return rest


def _last_line(changes: dict[str | None, int], resource: str | None) -> int:
    return max(changes.get(resource, 0), changes.get(None, 0))
