"""Says whether a node is up, and whether the cluster manages a resource, at the end of the files."""

from bisect import bisect_left
from itertools import takewhile

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, known_nodes, states_of
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import (
    AWAY_STATES,
    Membership,
    NodePeriod,
    begin_order,
)
from ha_report.history.nodes.node_views import last_views, settled_views, unjoined_nodes
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import is_unmanaged
from ha_report.history.transcripts import nodes_being_started

_NODE_DOWN_STATES = (Membership.SHUT_DOWN, Membership.FENCED, Membership.BOOTED)


def is_only_usable_node(data: ClusterData, node: str) -> bool:
    """Say whether every other node is known to be away or in standby, so that none can take over."""
    in_standby = {row.name for row in data.nodes if row.is_in_standby}
    others = [name for name in cluster_nodes(data) if name != node]
    is_listed = any(snapshot.nodes for snapshot in data.snapshots)
    return is_listed and all(name in in_standby or current_away_periods(data, name) for name in others)


def is_node_up(data: ClusterData, node: str) -> bool | None:
    """Say whether `node` is up and runs the cluster at the end; None if that is not known, as for a lost node.

    A node that is cut off from the others, or starting, is up only if its own status shows that. For one that is cut
    off, a log that goes on to the end will do as well.
    """
    history = history_of(data)
    if node not in history.nodes:
        return None
    last = history.nodes[node][-1]
    if node in unjoined_nodes(data) or node in nodes_being_started(data):
        return None
    if last.state == Membership.CUT_OFF:
        has_own_status = not last.is_exact or any(
            node in view.members and (view.node == node or view.is_after(last.begin_us)) for view in last_views(data)
        )
        end_us = data.window_us[1]
        is_logging = end_us is not None and coverage_of(data).is_logged(node, end_us - ONE_COLLECTION)
        return has_own_status or is_logging or None
    if last.state == Membership.STARTING:  # it may run apart from the others, which have not seen it yet
        own_views = (view for view in settled_views(data) if view.node == node and view.is_after(last.begin_us))
        return any(view.shows_itself_as_member for view in own_views) or None
    if last.state == Membership.OFFLINE:  # without fencing, a lost node is shown as offline, too
        if fencing_is_off(data) and not has_stopped_cluster(data, node):
            return None
        return False
    if last.state in _NODE_DOWN_STATES:
        return False
    return last.state == Membership.ONLINE or None


def state_before(data: ClusterData, node: str, time_us: int) -> Membership | None:
    """Return the state of `node` just before `time_us`; None if the files begin later."""
    periods = history_of(data).nodes.get(node, ())
    index = bisect_left(periods, time_us, key=begin_order)
    return periods[index - 1].state if index and periods[index - 1].begin_us else None


def has_stopped_cluster(data: ClusterData, node: str) -> bool:
    """Say whether a collector found the cluster stopped on a node."""
    return any(file.node == node and file.marks_stopped_cluster for file in data.inputs)


def current_away_periods(data: ClusterData, node: str) -> list[NodePeriod]:
    """Return the periods since `node` was last a member; none unless the node is known to be away at the end."""
    periods = () if node in nodes_being_started(data) else reversed(history_of(data).nodes.get(node, ()))
    return [*takewhile(lambda period: period.state in AWAY_STATES, periods)][::-1]


def cluster_nodes(data: ClusterData) -> list[str]:
    """Return the nodes that can run resources: not the hosts that Heartbeat pings."""
    ping_hosts = {node.name for node in data.nodes if "ping" in node.roles}
    return [name for name in known_nodes(data) if name not in ping_hosts]


def has_node_list(data: ClusterData) -> bool:
    """Say whether any file lists the cluster's nodes; logs name only the nodes that were active."""
    return (
        any(snapshot.nodes for snapshot in data.snapshots)
        or any(configuration.nodes for configuration in configurations(data))
        or any(isinstance(file.facts, StackFacts) and file.facts.nodes for file in data.facts)
        or len(cluster_nodes(data)) > 1
    )


def is_stopped_on_all_nodes(data: ClusterData) -> bool:
    """Say whether there are several nodes, and the cluster was shut down or found stopped on each."""
    absences = {node: current_away_periods(data, node) for node in known_nodes(data)}
    are_stopped = all(
        away and (away[-1].state == Membership.SHUT_DOWN or has_stopped_cluster(data, node))
        for node, away in absences.items()
    )
    return are_stopped and len(absences) > 1 and not any(view.shows_itself_as_member for view in last_views(data))


def is_disabled_or_unmanaged(data: ClusterData, resource: str) -> bool:
    """Say whether `resource` is disabled, deleted or unmanaged, and so will not be started by the cluster."""
    return (
        history_of(data).disabled_or_removed(resource) is not None
        or any(state.managed is False for state in states_of(data, resource))
        or is_unmanaged(data, resource)
    )
