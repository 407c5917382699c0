"""Words what a status in a pasted session shows that the one before it did not."""

from collections import defaultdict
from collections.abc import Iterator

from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import PROMOTED, RUNNING, UNPROMOTED, NodeState, ResourceState, Snapshot, base_name
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.history.nodes.own_views import has_not_joined

_Placement = tuple[str, tuple[str, ...]]  # a state, and the nodes where it holds
_RUNNING, _PROMOTED, _STOPPED, _FAILED, _UNCERTAIN = "running", "promoted", "stopped", "failed", "uncertain"


def describe_changes(before: Snapshot | None, status: Snapshot) -> list[Phrase]:
    """Return a clause for each difference; for a first status, where the services ran and what was not in order."""
    if has_not_joined(status):  # it knows nothing of the others
        return [Phrase("the status had no DC, and no node online")]
    return [
        *_node_clauses(before, status),
        *_quorum_clauses(before, status),
        *_resource_clauses(before, status),
        *_replica_clauses(before, status),
        *_management_clauses(before, status),
    ]


def shows_trouble(status: Snapshot) -> bool:
    """Say whether a status has no quorum, a node to be fenced, or a service that should run and does not."""
    if status.cluster.quorum is False or any(node.is_unclean for node in status.nodes):
        return True
    disabled = {base_name(row.id) for row in status.resources if row.disabled}
    return any(
        state in (_STOPPED, _FAILED) and name not in disabled for name, (state, _) in _placements(status).items()
    )


def _state_of_node(node: NodeState) -> str:
    if node.is_unclean:
        return "unclean"
    return "offline" if node.is_offline else node.lowercase_state.partition(" ")[0]


def _node_clauses(before: Snapshot | None, status: Snapshot) -> Iterator[Phrase]:
    earlier = {}
    if before:
        earlier = {node.name: _state_of_node(node) for node in before.nodes}
    changed = (node for node in status.nodes if _state_of_node(node) != earlier.get(node.name, "online"))
    for state, nodes in grouped(changed, _state_of_node).items():
        count, names = len(nodes), abbreviated_list([node.name for node in nodes])
        if state in ("standby", "maintenance"):
            yield Phrase.counted("{nodes} was in {mode}", "{nodes} were in {mode}", count, nodes=names, mode=state)
        elif state:
            word = "UNCLEAN" if state == "unclean" else state
            yield Phrase.counted("{nodes} was {state}", "{nodes} were {state}", count, nodes=names, state=word)


def _quorum_clauses(before: Snapshot | None, status: Snapshot) -> Iterator[Phrase]:
    if status.cluster.quorum is False and not (before and before.cluster.quorum is False):
        yield Phrase("there was no quorum")


def _resource_clauses(before: Snapshot | None, status: Snapshot) -> Iterator[Phrase]:
    earlier = _placements(before) if before else {}
    changed = defaultdict(list)
    for name, placement in _placements(status).items():
        state, nodes = placement
        earlier_state, _ = earlier.get(name, (_RUNNING, ()))
        adds_nothing = state == earlier_state == _RUNNING and not nodes  # it still runs, and no node is named
        if placement != earlier.get(name) and state != _UNCERTAIN and not adds_nothing:
            changed[placement].append(name)
    for (state, nodes), members in changed.items():
        names = _by_groups(members, status)
        words = {"names": abbreviated_list(names), "nodes": listed(nodes)}
        if state == _STOPPED:
            yield Phrase.counted("{names} was stopped", "{names} were stopped", len(names), **words)
        elif state == _FAILED:
            yield Phrase("{names} had failed", names=words["names"])
        elif state == _PROMOTED:
            yield Phrase.counted(
                "{names} was promoted on {nodes}", "{names} were promoted on {nodes}", len(names), **words
            )
        elif nodes:
            yield Phrase("{names} ran on {nodes}", **words)
        else:
            yield Phrase("{names} ran", names=words["names"])


def _replica_clauses(before: Snapshot | None, status: Snapshot) -> Iterator[Phrase]:
    """Yield the unpromoted instances that have started beside a promoted one.  A demoted instance does not count."""
    if before is None:
        return
    active = {(base_name(row.id), row.node) for row in before.resources if row.runs}
    started = (
        row for row in status.resources if row.role in UNPROMOTED and (base_name(row.id), row.node) not in active
    )
    for name, rows in grouped(started, lambda row: base_name(row.id)).items():
        if name in {base_name(row.id) for row in status.resources if row.role in PROMOTED}:
            yield Phrase("{name} ran unpromoted on {nodes}", name=name, nodes=listed(_nodes_of(rows)))


def _management_clauses(before: Snapshot | None, status: Snapshot) -> Iterator[Phrase]:
    earlier = _unmanaged_services(before) if before else []
    unmanaged = _unmanaged_services(status)
    newly_unmanaged = [name for name in unmanaged if name not in earlier]
    if names := _by_groups(newly_unmanaged, status):
        yield Phrase.counted(
            "{names} was unmanaged", "{names} were unmanaged", len(names), names=abbreviated_list(names)
        )
    listed_now = {base_name(row.id) for row in status.resources if row.agent}
    managed_again = [name for name in earlier if name in listed_now and name not in unmanaged]
    if names := _by_groups(managed_again, status):
        yield Phrase.counted(
            "{names} was managed again", "{names} were managed again", len(names), names=abbreviated_list(names)
        )


def _unmanaged_services(status: Snapshot) -> list[str]:
    rows = [row for row in _services(status) if row.managed is False and not row.failed]
    return list(dict.fromkeys(base_name(row.id) for row in rows))


def _services(status: Snapshot) -> list[ResourceState]:
    return [row for row in status.resources if not (row.agent or "").startswith("stonith:")]


def _placements(status: Snapshot) -> dict[str, _Placement]:
    """Return the state of each resource but the fence devices."""
    services = _services(status)
    absent = {node.name for node in status.nodes if node.is_offline}
    rows_by_name = grouped(services, lambda row: base_name(row.id))
    return {name: _placement(rows, absent) for name, rows in rows_by_name.items()}


def _placement(rows: list[ResourceState], absent: set[str]) -> _Placement:
    active = [row for row in rows if row.runs]
    sound = [row for row in active if not row.failed and row.node not in absent]
    promoted = [row for row in sound if row.role in PROMOTED]
    if promoted:
        return _PROMOTED, _nodes_of(promoted)
    if any(row.failed for row in rows) and not sound:
        return _FAILED, ()
    if not active:
        return _STOPPED, ()
    started = [row for row in sound if row.role in RUNNING]
    if started:
        return _RUNNING, _nodes_of(started)
    return _UNCERTAIN, ()


def _nodes_of(rows: list[ResourceState]) -> tuple[str, ...]:
    return tuple(sorted({row.node for row in rows if row.node}))


def _by_groups(names: list[str], status: Snapshot) -> list[str]:
    """Name a group in place of its members, if it has several and all are among the `names`."""
    group_of: dict[str, str] = {}
    for parent, rows in grouped(status.resources, lambda row: row.parent).items():
        members = {base_name(row.id) for row in rows}
        if parent and len(members) > 1 and members.issubset(names):
            group_of |= dict.fromkeys(members, base_name(parent))
    return list(dict.fromkeys(group_of.get(name, name) for name in names))
