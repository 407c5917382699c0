"""Lists the nodes and resources at the end of the files: the last status, updated with later events from the logs."""

from collections.abc import Iterator, Mapping
from itertools import combinations

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations, corosync_node_list
from ha_report.cluster.event_lookups import START_OF_TIME, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import NodeState, ResourceState, base_name
from ha_report.cluster.model.service_state import Members, NodeOutage
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.time_bounds import is_later
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.final_resources import final_resources
from ha_report.history.last_state import cluster_nodes, current_away_periods, is_node_up
from ha_report.history.model import ANY_NODE, AWAY_STATES, RUNNING_STATES, Membership, ResourcePeriod, State
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.node_views import View, separate_memberships, settled_views, unjoined_nodes
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum, partitions
from ha_report.history.nodes.unnoticed_failed_starts import unnoticed_failed_starts
from ha_report.history.periods import history_of
from ha_report.history.statuses import ClusterStatus, statuses
from ha_report.history.unlogged_operations import lone_starter_missing, may_be_on_other_side

_PING = "ping"  # a host outside the cluster that Heartbeat watches


def last_status(data: ClusterData) -> ClusterStatus | None:
    """Return the status that the final state is based on; None if there is no status that is not outdated.

    Statuses that are cut off count only if there is no other. Of the rest, the result is:
    1. the last dated output of crm_mon that lists nodes. If that lacks quorum, and the other side of a split was
       collected at the same time and has quorum, then the other side's output;
    2. without a dated one, the last undated output of crm_mon that lists nodes;
    3. without any, the last status of any kind, such as a CIB.
    """
    not_replaced = [status for status in statuses(data) if not status.is_outdated]
    candidates = [status for status in not_replaced if not status.snapshot.is_cut_off] or not_replaced
    if not candidates:
        return None
    crm_mon_outputs = []
    for status in candidates:
        if status.snapshot.nodes and not status.is_cib and status.snapshot.file not in data.series.outdated:
            crm_mon_outputs.append(status)
    dated = [status for status in crm_mon_outputs if status.time_us is not None]
    if not dated:
        return (crm_mon_outputs or candidates)[-1]
    latest = dated[-1]
    if latest.snapshot.cluster.quorum is False:
        for status in reversed(dated):
            if _is_quorate_side(status, latest):
                return status
    return latest


def _is_quorate_side(status: ClusterStatus, last: ClusterStatus) -> bool:
    """Say whether `status` has quorum, was collected together with `last`, and shares no member with `last`."""
    if not status.snapshot.cluster.quorum or last.order_us - status.order_us > ONE_COLLECTION:
        return False
    return set(View("", status.snapshot).members).isdisjoint(View("", last.snapshot).members)


def final_node_states(data: ClusterData) -> list[NodeState]:
    """Return the state of each node at the end of the files.

    If the last status lists nodes, these are its rows, updated from the logs. Otherwise they are the nodes whose state
    the logs show, then those that only a snapshot names, and then the hosts that Heartbeat pings.
    """
    status, history = last_status(data), history_of(data)
    if status is not None and status.snapshot.nodes:
        return [_updated_from_logs(data, node, status) for node in status.snapshot.nodes]
    ping_hosts = sorted({event.reason for event in events_of(data, "ping-node") if event.reason})
    logged = []
    for name, periods in sorted(history.nodes.items()):
        if periods[-1].state == Membership.UNKNOWN:
            continue
        state = "offline" if periods[-1].state in AWAY_STATES else "online"
        roles = ("DC",) if name == data.cluster.dc else ()
        logged.append(NodeState(name, state, roles))
    configured = next((snapshot.nodes for snapshot in reversed(data.snapshots) if snapshot.nodes), [])
    unseen = [node for node in configured if node.name not in {seen.name for seen in logged}]
    return [*logged, *unseen, *(NodeState(name, _PING, (_PING,)) for name in ping_hosts)]


def _updated_from_logs(data: ClusterData, node: NodeState, status: ClusterStatus) -> NodeState:
    """Return the row `node` of `status`, set offline or online if the logs show a later departure or return."""
    periods = history_of(data).nodes.get(node.name)
    if not periods or not periods[-1].is_exact or not is_later(periods[-1].begin_us, status.order_us):
        return node
    is_away, was_away = periods[-1].state in AWAY_STATES, node.is_offline
    if is_away == was_away or periods[-1].state in (Membership.UNCLEAN, Membership.STARTING, Membership.UNKNOWN):
        return node
    return node._replace(state="offline" if is_away else "online")


def as_counted(data: ClusterData, node: NodeState) -> NodeState:
    """Return `node` as online or offline in agreement with `members_of`; a node may join or leave during collection."""
    if node.is_unclean and separated_nodes(data):  # up or not, the other side still waits for it
        return node
    is_up, is_away = is_node_up(data, node.name), bool(current_away_periods(data, node.name))
    if node.is_offline and is_up and not is_away:
        return node._replace(state="online")
    if node.is_active and is_up is False and is_away:
        return node._replace(state="offline", roles=tuple(role for role in node.roles if role != "DC"))
    return node


def final_resource_states(data: ClusterData, agents: Mapping[str, str]) -> list[ResourceState]:
    """Return a row for each instance that runs, and one for each resource that does not.

    The rows of the last status are updated with later results from the logs. A resource that only the logs name gets a
    new row, with its agent from `agents`.
    """
    status, history = last_status(data), history_of(data)
    status_rows = status.snapshot.resources if status is not None else []
    since_us = status.order_us if status is not None and status_rows else START_OF_TIME
    configured = next((snapshot.resources for snapshot in reversed(data.snapshots) if snapshot.resources), [])
    rows = grouped(status_rows or configured, lambda instance: base_name(instance.id))
    changed_since = set()
    for result in history.results:
        time_us = result.time_us or START_OF_TIME + 1  # without a time, it counts only if no status lists resources
        if result.is_logged and time_us > since_us:
            changed_since.add(result.resource)
    for name in sorted(changed_since - rows.keys()):
        if history.disabled_or_removed(name) != REMOVED:
            rows[name] = [ResourceState(name, agents.get(name))]
    updated = {name: list(_updated_rows(data, name, old_rows, since_us)) for name, old_rows in rows.items()}
    if updated == rows and changed_since <= {base_name(instance.id) for instance in status_rows}:
        return status_rows or configured  # in the order of the status
    return [*resource_rows for resource_rows in updated.values()]


def _updated_rows(
    data: ClusterData, name: str, old_rows: list[ResourceState], since_us: int
) -> Iterator[ResourceState]:
    """Yield the final rows of the resource `name`, given the `old_rows` from the status at `since_us`.

    - If nothing has changed since, these are the old rows.
    - If the resource is active somewhere, they are the running rows that still hold, and a new row for each other node
      on which it has a role. A new row is marked as failed unless the resource is known to run there.
    - Otherwise there is one row without a node. Its role is "Stopped" if that is proved, and else None.
    """
    last = history_of(data).last(name)
    running = [row for row in old_rows if row.runs]
    # The nodes on which the service has stopped without the cluster noticing.
    dead = {stop.node for stop in history_of(data).unwatched_stops if stop.resource == name and stop.lasts}
    kept = []
    for row in running:
        is_unchanged = _is_unchanged_since(last.get(row.node or ANY_NODE), since_us)
        if is_unchanged and (name, row.node) not in unnoticed_failed_starts(data) and row.node not in dead:
            kept.append(row)
    first = old_rows[0]
    kept_nodes = {row.node or ANY_NODE for row in kept}
    added = []
    for node, period in sorted(last.items()):
        if period.role and node not in kept_nodes:
            failed = None if period.state in RUNNING_STATES else True
            added.append(first._replace(id=name, node=node or None, role=period.role, failed=failed, blocked=None))
    runs_as_before = not added and kept == running
    # An old row with neither a role nor a failure tells nothing, so it is kept only if the history has nothing either.
    if runs_as_before and (first.role or first.failed or not last):
        yield from old_rows
    elif kept or added:
        yield from (*kept, *added)
    else:
        role = "Stopped" if final_resources(data).is_stopped(name) else None
        yield first._replace(id=name, node=None, role=role, failed=None, blocked=None)


def _is_unchanged_since(period: ResourcePeriod | None, since_us: int) -> bool:
    """Say whether a running row of the status at `since_us` still holds, given `period`, the last on the row's node.

    It does unless a later period has begun. One that only says "possibly running", with no role and no lost node, does
    not count.
    """
    if period is None or not is_later(period.begin_us, since_us):
        return True
    return period.state == State.POSSIBLY_RUNNING and period.cause != PeriodCause.LOST_NODE and period.role is None


@per_cluster
def members_of(data: ClusterData) -> Members:
    """Return the nodes by the last status, else by the membership that corosync logged and by the configuration."""
    status = last_status(data)
    has_node_list = status is not None and bool(status.snapshot.nodes)
    if status and has_node_list:
        names = [node.name for node in data.nodes]
        logged_count = 0
        configured_count = len(names) + status.snapshot.unlisted_nodes
    else:
        names = cluster_nodes(data)
        logged_count = _logged_member_count(data)
        configured_count = len(corosync_node_list(data)) or _awaited_node_count(data)
    up = [name for name in names if is_node_up(data, name)]
    down = [_node_outage(data, name) for name in names if name not in up and current_away_periods(data, name)]
    online = max(len(up), logged_count)
    has_member_count = bool(logged_count or configured_count) or any(config.nodes for config in configurations(data))
    passive = {node.name for node in data.nodes if node.is_in_standby or node.is_in_maintenance}
    return Members(
        total=max(len(names), configured_count, online + len(down)),
        online=online,
        down=tuple(down),
        standby=tuple(name for name in up if name in passive),
        sides=_split_sides(data),
        starting=tuple(name for name in names if name in unjoined_nodes(data) and not current_away_periods(data, name)),
        is_total_known=has_node_list or (has_member_count and not _has_lost_unnamed_node(data)),
    )


def _awaited_node_count(data: ClusterData) -> int:
    """Return for how many nodes corosync last waited, at one vote each; 0 if a quorum device may have a vote."""
    waits = events_of(data, "quorum-waiting")
    if not waits or any("qdevice" in (event.program or "") for event in data.event_rows):
        return 0
    return int(waits[-1].reason_text[:4])


def _has_lost_unnamed_node(data: ClusterData) -> bool:
    """Say whether a node is away whose name the logs do not give, only the id."""
    return any(
        departure.back_us is None and departure.node not in history_of(data).nodes for departure in departures(data)
    )


def _node_outage(data: ClusterData, name: str) -> NodeOutage:
    periods = current_away_periods(data, name)
    since_us = periods[0].begin_us if periods[0].is_exact else None
    is_down = is_node_up(data, name) is False
    is_one_sided = may_be_on_other_side(data, name) and is_blocked_by_lost_quorum(data)
    if not is_down and (is_one_sided or lone_starter_missing(data, name)):
        return NodeOutage(name, is_confirmed_down=False, since_us=None, is_unseen=True)
    is_reason_unknown = all(period.state is Membership.OFFLINE for period in periods)
    return NodeOutage(name, is_down, since_us, is_merely_offline=is_reason_unknown and not is_down)


def _logged_member_count(data: ClusterData) -> int:
    """Return the size of the last membership logged by a node that is still up; 0 if there is none."""
    for event in reversed(events_of(data, "membership", "node-state")):
        if event.kind == "node-state" and event.value in ("lost", "dead"):
            break  # any earlier membership is out of date
        lists_members = event.kind == "membership" and "Members[" in event.text
        if lists_members and event.writer and is_node_up(data, event.writer):
            return len(event.value_text.split())
    return 0


def _split_sides(data: ClusterData) -> tuple[tuple[str, ...], ...]:
    """Return the sides of a split that are up and still apart; none if the cluster is whole."""
    for partition in partitions(data):
        names = [*side for side in partition.sides]
        lasts = partition.end_us is None and any(current_away_periods(data, name) for name in names)
        if lasts and all(is_node_up(data, name) for name in names):
            return partition.sides
    for view, other in combinations(settled_views(data), 2):
        if view.is_apart_from(other):
            return view.members, other.members
    return tuple((view.node,) for view in separate_memberships(data) or ())
