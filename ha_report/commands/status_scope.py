"""Decides from a CIB which logs `status` needs: of which time, and from which nodes."""

import time
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.common.time_spans import subtract_spans
from ha_report.common.times import SECOND, microseconds
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import has_server
from ha_report.history.nodes.database_samples import database_instances
from ha_report.history.pending_operations import OPERATIONS_BY_ROLE
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_state import service_state
from ha_report.results.finding import Finding

SCOPE_MARGIN_S = 12 * 3600  # as `collect` has by default; the change that led to a failure is often hours older
_FEW_NODES = 4  # all are asked: a node that has no part in the failure may be the only witness of an earlier loss


Span = tuple[int, int]  # seconds since 1970; the end is not part of it


class CloseLook(NamedTuple):
    """What to read first."""

    distant: tuple[Span, ...]  # the times whose logs can wait
    resource: str  # whose failures it has to explain

    def leaves_out(self, time_us: int) -> bool:
        """Say whether it lacks the logs of a time."""
        return any(begin_s <= time_us // SECOND < end_s for begin_s, end_s in self.distant)


class Scope(NamedTuple):
    """What to collect; None leaves the choice to `collect`."""

    begin: str | None = None
    end: str | None = None
    nodes: frozenset[str] | None = None
    lost: frozenset[str] = frozenset()  # nodes that get only a short time to answer
    unconcerned: frozenset[str] = frozenset()  # resources whose agents, units and files are not examined
    ask_databases: bool = False
    earlier_files: Mapping[str, Mapping[str, bytes]] | None = None  # by node and name; they are not asked for again
    unread: tuple[Span, ...] = ()  # the times between failures that lie far apart
    close_look: CloseLook | None = None
    secrets: tuple[str, ...] = ()  # the patterns of -p


def has_absent_node(data: ClusterData) -> bool:
    """Say whether any node is not a member in good standing."""
    return not all(node.is_active for node in data.nodes)


def needs_look_at_nodes(data: ClusterData, *, if_pending: bool = True) -> bool:
    """Say whether a CIB cannot vouch for a service, as it is not managed or an operation of it is pending."""
    unsure = [row for row in data.resources if row.runs and row.managed is False]
    if if_pending:
        unsure += [row for row in data.resources if row.role in OPERATIONS_BY_ROLE]
    return any(is_user_service(data, base_name(row.id)) for row in unsure)


def shows_failure(data: ClusterData) -> bool:
    """Say whether a CIB has a failed operation, an absent node, or an outage with no operation under way."""
    is_changing = any(row.role in OPERATIONS_BY_ROLE for row in data.resources)
    is_down = bool(service_state(data).outages) and not is_changing
    return bool(data.failed_operations) or has_absent_node(data) or is_down


def lost_nodes(data: ClusterData) -> frozenset[str]:
    """Return the nodes that the cluster has lost or is about to fence."""
    return frozenset(node.name for node in data.nodes if node.is_offline or node.is_unclean)


def may_overwrite_copy(data: ClusterData, findings: Iterable[Finding]) -> bool:
    """Say whether a step may let a copy of replicated data rejoin.  Only the logs show if it has changes of its own."""
    actions = (action for finding in findings for step in finding.steps for action in step.actions)
    are_joined = all(_are_all_copies_joined(data, resource) for resource in replicated_resources(data))
    return not are_joined and any(action.releases for action in actions)


def _are_all_copies_joined(data: ClusterData, resource: str) -> bool:
    """Say whether every node runs a server, and none is a primary that the cluster may yet demote."""
    primaries = present_state(data).promoted_nodes(resource)
    if len(primaries) != 1 and not replicated_resources(data)[resource].is_multi_primary:
        return False
    is_unmanaged = any(row.managed is False for row in data.resources if base_name(row.id) == resource)
    return not is_unmanaged and all(has_server(data, resource, node.name) for node in data.nodes)


def scope_of(data: ClusterData, fenced_us: Mapping[str, int], old: Collection[FailedOperation] = ()) -> Scope:
    """Return the scope that explains what is wrong, other than the `old` failures.

    `fenced_us` says when nodes were last fenced.
    """
    state = service_state(data)
    failures = [failure for failure in data.failed_operations if failure not in old]
    times_us = [microseconds(failure.time) if failure.time else None for failure in failures]
    times_us += [outage.since_us or outage.failed_us for outage in state.outages]
    times_us += [fenced_us.get(node.name) for node in data.nodes if not node.is_active]
    now_s = int(time.time())
    times_s = [min(time_us // SECOND, now_s) if time_us else now_s for time_us in times_us]
    if not times_s or needs_look_at_nodes(data):
        times_s.append(now_s)
    begin_s, end_s = max(min(times_s) - SCOPE_MARGIN_S, 0), max(times_s) + SCOPE_MARGIN_S
    near = [(time_s - SCOPE_MARGIN_S, time_s + SCOPE_MARGIN_S) for time_s in times_s]
    needs_all_nodes = (
        has_absent_node(data) or needs_look_at_nodes(data) or state.outages or len(data.nodes) <= _FEW_NODES
    )
    return Scope(
        begin=f"@{begin_s}",
        end=f"@{end_s}" if end_s < now_s else None,
        nodes=None if needs_all_nodes else _nodes_concerned(data, failures),
        lost=lost_nodes(data),
        unread=tuple(subtract_spans([(begin_s, end_s)], near)),
    )


def scope_since(time_us: int) -> Scope:
    """Return the scope that explains the state at a time, or at present if that is earlier."""
    time_s = min(time_us // SECOND, int(time.time()))
    return Scope(begin=f"@{max(time_s - SCOPE_MARGIN_S, 0)}")


def _nodes_concerned(data: ClusterData, failures: Collection[FailedOperation]) -> frozenset[str] | None:
    """Return the nodes where resources failed, those where they run now, and the DC."""
    failed = {base_name(failure.resource) for failure in failures}
    nodes = {failure.node for failure in failures} | {data.cluster.dc}
    nodes |= {resource.node for resource in data.resources if base_name(resource.id) in failed}
    nodes |= {node for _, node in database_instances(data)}
    return frozenset(filter(None, nodes)) if failed else None
