"""Completes a partial status in a pasted session with whatever still holds of the previous status.

People often paste a whole status once, and later only the lines that changed. A *row* is one resource instance in a
status. A *location* is a snapshot made from an answer such as "resource web is running on: node01".
"""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot, base_name
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from parsers.status.excerpts import Excerpt
from parsers.status.known_rows import KnownRows, names_in

# With more resources, only the last excerpt is completed: the work would grow with excerpts times resources.
MAX_COPIED_ROWS = 100
_STOP_NOTHING = (Effect.MOVE, Effect.CLEAN_UP, Effect.ENABLE)


def add_inactive_resources(statuses: Sequence[Excerpt]) -> None:
    """Add the stopped resources, from an earlier full list, to each of `statuses` that lists only active ones."""
    whole: Excerpt | None = None
    for status in statuses:
        if whole and status.lists_only_active and not status.is_filtered and not status.snapshot.is_cut_off:
            status.snapshot.resources += _inactive_resources(status, whole)
        if status.header.instances == len(status.snapshot.resources):
            whole = status


def _inactive_resources(status: Excerpt, whole: Excerpt) -> list[ResourceState]:
    """Return a stopped row for each resource that the earlier, full status `whole` lists and `status` omits.

    Say that both headers count 5 instances, and `status` lists 3.  If exactly 2 rows of `whole` are missing, these are
    the stopped ones.  Nothing is returned if the numbers do not add up, or if the header counts 1 of the 2 as disabled,
    since it does not say which.
    """
    listed = {base_name(row.id) for row in status.snapshot.resources}
    unlisted = [row for row in whole.snapshot.resources if base_name(row.id) not in listed]
    count, disabled_count = status.header.instances, status.header.disabled_instances or 0
    is_all = count == whole.header.instances == len(status.snapshot.resources) + len(unlisted)
    is_known_which_are_disabled = disabled_count in (0, len(unlisted))  # none, or all
    if not (is_all and is_known_which_are_disabled):
        return []
    return [
        ResourceState(row.id, row.agent, "Stopped", parent=row.parent, disabled=bool(disabled_count))
        for row in unlisted
    ]


def name_members_of_clones(statuses: Sequence[Snapshot]) -> None:
    """Name the resource inside each clone of `statuses`, if any of the statuses shows that name.

    Pacemaker 1.0 lists running instances under the clone's name, and only stopped ones under the resource's.
    """
    members = {
        row.parent: base_name(row.id) for status in statuses for row in status.resources if row.parent and not row.agent
    }
    for status in statuses:
        status.resources = [
            row._replace(id=members[row.id], parent=row.id)
            if row.id in members and not (row.agent or row.parent)
            else row
            for row in status.resources
        ]


def stopped_nodes(previous: Snapshot, commands: Sequence[TypedCommand]) -> set[str]:
    """Return the nodes of the status `previous` on which the later `commands` have stopped the cluster."""
    stopped: set[str] = set()
    for command in commands:
        if command.effect is Effect.STOP:
            stopped.update(command.nodes)
        elif command.effect is Effect.START:
            stopped.difference_update(command.nodes or list(stopped))
    return stopped.intersection(node.name for node in previous.nodes)


def without_answer(previous: Snapshot, stopped: set[str], line: int) -> Snapshot:
    """Return what is still known of the status `previous` at a `line` where a status command finds no cluster.

    The `stopped` nodes, on which somebody has stopped the cluster, are offline, as are those that were cleanly offline
    before. The other nodes' states are unknown. The resources are known to be stopped only if every node is down.
    """
    nodes = []
    for node in previous.nodes:
        is_down = node.name in stopped or (node.is_offline and not node.is_unclean)
        nodes.append(NodeState(node.name, "OFFLINE" if is_down else None))
    resources = []
    is_all_down = bool(stopped) and all(node.state == "OFFLINE" for node in nodes)
    if is_all_down and all(row.managed is not False for row in previous.resources):  # unmanaged ones keep running
        resources = [row._replace(role="Stopped", node=None, failed=False) for row in previous.resources]
    status = Snapshot(previous.file, previous.format, nodes=nodes, resources=resources, lacks_resources=not resources)
    return replace(status, line=line, own_lines=range(line, line + 1), is_implied=True)


def as_members(location: Snapshot, known: KnownRows) -> Snapshot:
    """Expand the location of a resource, group or clone into a row for each member that earlier statuses list."""
    name = location.resources[0].id
    members = {row.id: row for row in known.rows_of(name)}
    rows = [
        member._replace(role=state.role, node=state.node, failed=False, blocked=None, disabled=None)
        for member in members.values()
        for state in location.resources
    ]
    return replace(location, resources=rows or location.resources)


def is_known(location: Snapshot, known: KnownRows) -> bool:
    """Say whether the `known` rows have the resources of `location` on the same nodes."""
    names = {row.id for row in location.resources}
    before = []
    for name in names:
        before += [row for row in known.rows_of(name) if row.id == name]
    return bool(before) and running_places(before) == running_places(location.resources)


def running_places(rows: Sequence[ResourceState]) -> set[tuple[str, str | None, bool]]:
    """Return (resource, node, is promoted) for each of `rows` that runs."""
    return {(base_name(row.id), row.node, row.role in ("Promoted", "Master")) for row in rows if row.runs}


def completed(part: Snapshot, previous: Snapshot, commands: Sequence[TypedCommand], known: KnownRows) -> Snapshot:
    """Return the status `part`, with omitted nodes and resources filled in, and update the `known` rows.

    Nodes come from the status `previous`, resources from `known`. `commands` were typed between the two statuses; if
    they may have changed a resource that `part` omits, the known rows are dropped.
    """
    is_whole = bool(part.nodes) and not part.lacks_resources
    if is_whole or _may_change_others(commands, part):
        known.clear()
    known.add(part.resources)
    if is_whole:
        return part
    resources = known.all_rows() if len(known) <= MAX_COPIED_ROWS else part.resources
    nodes = part.nodes or [_membership_after(node, part, commands) for node in previous.nodes]
    return replace(
        part, nodes=nodes, resources=resources, lacks_resources=not resources, has_earlier_nodes=not part.nodes
    )


def _may_change_others(commands: Sequence[TypedCommand], part: Snapshot) -> bool:
    """Say whether one of `commands` may have stopped or started a resource that the partial status `part` omits.

    Any command may have, except a move, clean-up or enabling of a resource that `part` lists.
    """
    listed = names_in(part.resources)
    return not all(command.effect in _STOP_NOTHING and command.resource in listed for command in commands)


def _membership_after(node: NodeState, part: Snapshot, commands: Sequence[TypedCommand]) -> NodeState:
    """Return `node` in the state that follows from `commands`.

    A node that runs a resource in `part` is online, unless unclean or in maintenance.

    Otherwise an active node is offline after a stop that names it, and any other command that may have started it or
    taken it down leaves its state unknown.
    """
    state = node.state
    for command in commands:
        if command.effect in (*TAKE_NODE_DOWN, Effect.START) and (node.name in command.nodes or not command.nodes):
            is_stopped = command.effect is Effect.STOP and command.nodes and node._replace(state=state).is_active
            state = "OFFLINE" if is_stopped else None
    hosts_resource = any(row.runs and row.node == node.name for row in part.resources)
    if hosts_resource and not (node.is_unclean or node.is_in_maintenance):
        state = "online"
    return node._replace(state=state, roles=tuple(role for role in node.roles if role != "DC"))
