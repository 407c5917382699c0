"""What is in doubt after the last status of a session, because the cluster may have acted on later commands.

A command is *open* if no status follows it in the pasted session. After `pcs resource enable web`, for example, the
last status still shows web stopped, but it may be running by now.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.common.command_effects import Effect
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Kind, SettingKey
from ha_report.history.settings.order import placed_statuses
from ha_report.history.settings.present import settings_of
from ha_report.history.transcripts import nodes_being_started, open_commands
from ha_report.knowledge.actions import Verb

_MAY_RELEASE = (
    Effect.START,
    Effect.UNSTANDBY,
    Effect.ENABLE,
    Effect.MOVE,
    Effect.CLEAN_UP,
    Effect.CONFIGURE,
    Effect.FENCE,
    Effect.UNKNOWN,
)


@per_cluster
def may_have_started(data: ClusterData) -> frozenset[str]:
    """Return the primitives that the last status in `data` shows stopped, and that later commands may have let start.

    Some open command must be of a kind that can release a resource. Then a primitive counts if no setting keeps it
    stopped any more, some node could take it, and no earlier member of its group is still held.
    """
    commands = [command for command in open_commands(data) if _may_release(command)]
    if not commands or not placed_statuses(data) or settings_of(data).is_on(CLUSTER_MAINTENANCE):
        return frozenset()
    status = placed_statuses(data)[-1].status
    nodes = [node.name for node in status.snapshot.nodes if node.is_active or node.name in nodes_being_started(data)]
    on_fail = {node.name for node in status.snapshot.nodes if node.is_on_fail_standby}
    usable = [node for node in nodes if not _is_closed(data, node, is_on_fail_standby=node in on_fail)]
    has_new_node = any(status.node_states.get(node) != "online" for node in usable)
    released, held_groups = set(), set()
    for name, rows in grouped(status.snapshot.resources, lambda row: base_name(row.id)).items():
        if any(row.runs and not row.failed for row in rows):
            continue
        has_node = not status.snapshot.nodes or not all(_is_kept_off(data, name, node) for node in usable)
        if has_node and rows[0].parent not in held_groups and not _is_held(data, name, has_new_node=has_new_node):
            released.add(name)
        elif rows[0].parent:  # the later members of its group wait for it
            held_groups.add(rows[0].parent)
    return frozenset(released)


def _may_release(command: TypedCommand) -> bool:
    """Say whether `command` is of a kind that can let a stopped resource start; a restart is not."""
    if command.effect is Effect.MAINTAIN:
        return command.interrupts  # it ends the maintenance
    return command.effect in _MAY_RELEASE and all(action.verb is not Verb.RESTART for action in command.actions)


def _is_closed(data: ClusterData, node: str, *, is_on_fail_standby: bool) -> bool:
    """Say whether `node` still takes no resources."""
    settings = settings_of(data)
    if any(settings.is_on(SettingKey(kind, node=node)) for kind in (Kind.STANDBY, Kind.MAINTENANCE)):
        return True
    return is_on_fail_standby and not may_have_left_on_fail_standby(data, node)


def may_have_left_on_fail_standby(data: ClusterData, node: str) -> bool:
    """Say whether the failure that put `node` in on-fail standby may have been erased.

    That is so if all the node's failures are cleared, or the last commands cleared any.
    """
    failures = settings_of(data).matching(SettingKey(Kind.FAILURE, None, node, None)).values()
    cleared = [failure for failure in failures if not failure.value]
    is_just_cleared = any(failure.last and failure.last.command in open_commands(data) for failure in cleared)
    return is_just_cleared or 0 < len(cleared) == len(failures)


def _is_held(data: ClusterData, name: str, *, has_new_node: bool) -> bool:
    """Say whether a setting still keeps the primitive `name` stopped.

    A ban from an unknown node does not count if the cluster `has_new_node`.
    """
    keys = [SettingKey(Kind.DISABLED, name), SettingKey(Kind.UNMANAGED, name)]
    if not has_new_node:
        keys += [SettingKey(Kind.BAN, level) for level in lineage_of(data).levels(name)]
    return any(map(settings_of(data).is_on, keys))


def _is_kept_off(data: ClusterData, name: str, node: str) -> bool:
    """Say whether a ban, or a failed start that is on record, keeps the primitive `name` off `node`."""
    patterns = [SettingKey(Kind.BAN, level, node, None) for level in lineage_of(data).levels(name)]
    patterns.append(SettingKey(Kind.FAILURE, name, node, "start"))
    return any(setting.value for pattern in patterns for setting in settings_of(data).matching(pattern).values())
