"""Each node's view of the cluster: the node's last status, and the members that corosync and Pacemaker list there.

During a partition each view is that of one side.  A node's view of itself counts more than the views of others.
"""

from collections import Counter
from itertools import combinations
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import corosync_node_list, known_nodes, stack_facts
from ha_report.cluster.configured_tolerances import loss_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of, logged_about, logged_by
from ha_report.cluster.model.configuration import MembersSeen, StackFacts
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Snapshot
from ha_report.cluster.nodes.membership_changes import LOST_STATES
from ha_report.cluster.nodes.membership_faults import is_kept_apart
from ha_report.cluster.time_order import is_after, latest_rows
from ha_report.cluster.time_tolerances import COLLECTION_BY_HAND, LOSS_REPORTED, ONE_COLLECTION, ROUNDING
from ha_report.history.coverage.sources import coverage_of


class View(NamedTuple):
    """A node's view of the cluster: its output of crm_mon or, failing that, its CIB."""

    node: str
    snapshot: Snapshot
    overlooked_by: frozenset[str] = frozenset()  # the nodes that took it for offline while it printed this

    def state_of(self, node: str) -> str | None:
        """Return the state of `node` in this view, in lower case; None if the node is not listed."""
        return next((node_state.lowercase_state for node_state in self.snapshot.nodes if node_state.name == node), None)

    @property
    def shows_itself_as_member(self) -> bool:
        """Whether the view's own node is listed as an active member."""
        state = self.state_of(self.node)
        return state is not None and state.startswith(ACTIVE_NODE_STATES)

    @property
    def members(self) -> tuple[str, ...]:
        """The nodes that this view lists as active members."""
        return tuple(node.name for node in self.snapshot.nodes if node.is_active)

    def is_after(self, time_us: int | None) -> bool:
        """Say whether this view is known to date from after `time_us`."""
        return time_us is not None and is_after(self.snapshot, time_us)

    def contradicts(self, other: View) -> bool:
        """Say whether this view takes the node of `other` for absent, while `other` shows that node as a member.

        This view takes the node for absent in three cases:

        - It lists the node as offline.
        - It does not list the node and lacks quorum, as when the two have never met.
        - That node is in `overlooked_by`, and so takes this view's node for offline. The two are then out of contact,
          even if this view still lists that node as it last was.
        """
        if other.node in self.overlooked_by:
            return other.shows_itself_as_member
        state = self.state_of(other.node)
        is_missing = self.snapshot.cluster.quorum is False if state is None else "offline" in state
        return is_missing and other.shows_itself_as_member

    def is_apart_from(self, other: View) -> bool:
        """Say whether each of the two views takes the node of the other for absent, although both are up."""
        return self.contradicts(other) and other.contradicts(self)


@per_cluster
def last_views(data: ClusterData) -> tuple[View, ...]:
    """Return the latest status output of each node within the last hour; outputs of no known node count as the DC's."""
    nodes = {file.path: file.node for file in data.inputs}
    outputs = [
        snapshot for snapshot in data.current_snapshots if snapshot.format.startswith("crm_mon") and snapshot.nodes
    ]
    outputs = outputs or [
        cib for cib in data.current_snapshots if not (cib.time_us or cib.input_name) and cib.shows_state
    ]
    # Lists of nodes that were copied without the heading have no time: then all count as simultaneous.
    last = latest_rows(outputs, COLLECTION_BY_HAND) or outputs
    files = Counter(snapshot.file for snapshot in last)
    views = {}
    for output in last:
        owner = nodes.get(output.file) if files[output.file] == 1 else output.host
        if node := owner or _reporting_node(output):
            views[node] = View(node, output)
    return tuple(
        view._replace(overlooked_by=frozenset(name for name, other in views.items() if _overlooks(data, other, view)))
        for view in views.values()
    )


def _overlooks(data: ClusterData, later: View, view: View) -> bool:
    """Say whether `later` shows the node of `view` as offline, although the logs show no departure in between."""
    begin_us, end_us = view.snapshot.time_us, later.snapshot.time_us
    if not (begin_us and end_us and 0 < end_us - begin_us <= ONE_COLLECTION and later.contradicts(view)):
        return False
    span = begin_us - LOSS_REPORTED, end_us + ROUNDING
    changes = logged_about(data, view.node, *span, "node-state")
    has_left = any(change.value in LOST_STATES for change in changes)
    has_stopped = bool(logged_by(data, view.node, *span, "stack-stopping", "stack-stopped"))
    return not (has_left or has_stopped) and coverage_of(data).covers(later.node, span[0], end_us)


@per_cluster
def joining_nodes(data: ClusterData) -> frozenset[str]:
    """Return the nodes whose last status was printed just after the cluster started there, with nothing running yet."""
    return frozenset(view.node for view in last_views(data) if _is_joining(data, view))


@per_cluster
def unjoined_nodes(data: ClusterData) -> frozenset[str]:
    """Return the nodes that have just started and see no peer, while another node's status shows the node offline."""
    starting = (view for view in last_views(data) if view.node in joining_nodes(data))
    return frozenset(
        view.node
        for view in starting
        if any(other.contradicts(view) for other in last_views(data) if other is not view)
        and not _has_joined(data, view)
    )


def _has_joined(data: ClusterData, view: View) -> bool:
    """Say whether another node logged the node of `view` as a member after `view` was printed."""
    states = logged_about(data, view.node, view.snapshot.time_us or END_OF_TIME, END_OF_TIME - 1, "node-state")
    return any(event.value == "member" and event.writer != view.node for event in states)


def settled_views(data: ClusterData) -> list[View]:
    """Return the last views of the nodes that are not still joining.  Only these views can show a partition."""
    return [view for view in last_views(data) if view.node not in joining_nodes(data)]


def _is_joining(data: ClusterData, view: View) -> bool:
    """Say whether the node of `view` has just started, is still alone, and runs nothing.

    A node is alone until corosync has formed a new membership, which takes as long as it does after a loss.
    """
    time_us = view.snapshot.time_us
    has_acted = any(state.runs and state.node == view.node for state in view.snapshot.resources)
    if time_us is None or has_acted or len(view.members) > 1:
        return False
    since_us = time_us - loss_detection_us(data)
    is_refused = between(events_of(data, "packets-refused"), since_us, END_OF_TIME)
    has_just_started = logged_by(data, view.node, since_us, time_us + ROUNDING, "stack-started")
    return bool(has_just_started) and not (is_refused or is_kept_apart(data, view.node))


@per_cluster
def nodes_with_contact(data: ClusterData) -> set[str | None]:
    """Return the nodes that a log or a status shows in the same membership as another node."""
    groups = [{event.node, event.writer} for event in events_of(data, "node-state")]
    groups += [{node.name for node in status.nodes if node.state == "online"} for status in data.snapshots]
    return {*group for group in groups if len(group) > 1}


def _reporting_node(snapshot: Snapshot) -> str | None:
    """Return the node that printed an output: the DC, or the only node that is online."""
    if snapshot.cluster.dc:
        return snapshot.cluster.dc
    online = [node.name for node in snapshot.nodes if not node.is_offline]
    return online[0] if len(online) == 1 else None


class MembershipView(NamedTuple):
    """The members that a node sees."""

    node: str
    seen: MembersSeen

    def is_separate_from(self, other: MembershipView) -> bool:
        """Say whether two nodes are in different memberships: each is alone, or no member of one is in the other."""
        members, others = self.seen.members, other.seen.members
        if len(members) == len(others) == 1:
            return True
        return _are_ids(members) == _are_ids(others) and not set(members) & set(others)


def _are_ids(members: tuple[str, ...]) -> bool:
    return all(member.isdigit() for member in members)


@per_cluster
def separate_memberships(data: ClusterData) -> tuple[MembershipView, MembershipView] | None:
    """Return two nodes that run corosync but are not in the same membership; None if none are known."""
    status_nodes = next((snapshot.nodes for snapshot in reversed(data.snapshots) if snapshot.nodes), [])
    members = {node.name for node in status_nodes if node.lowercase_state.startswith(("online", "standby"))}
    for view, other in combinations(_last_memberships(data, [node.name for node in status_nodes]), 2):
        if view.is_separate_from(other) and not {view.node, other.node} <= members:
            return view, other
    return None


def _last_memberships(data: ClusterData, status_names: list[str]) -> tuple[MembershipView, ...]:
    """Return the last member list of each node whose name is known, leaving out nodes that are still joining."""
    names = list(dict.fromkeys([*status_names, *known_nodes(data)]))
    views: dict[str, MembershipView] = {}
    for file in data.facts:
        if not isinstance(file.facts, StackFacts):
            continue
        for seen in file.facts.members_seen:
            if node := seen.host or file.node or seen.local_name:
                name = _node_name_for_host(node, names)
                views[name] = MembershipView(name, seen)
    return tuple(view for name, view in views.items() if name not in joining_nodes(data))


def configured_non_members(data: ClusterData) -> list[str]:
    """Return the nodes of corosync.conf that are in no list of members, if no status of Pacemaker lists the nodes."""
    seen = {member for stack in stack_facts(data) for view in stack.members_seen for member in view.members}
    names = {str(node.id): node.name for node in corosync_node_list(data)}
    if any(snapshot.nodes for snapshot in data.snapshots) or not seen or not seen <= names.keys():
        return []
    known = known_nodes(data)
    return [_node_name_for_host(name, known) for number, name in names.items() if name and number not in seen]


def may_be_same_node(data: ClusterData, host: str | None, node: str | None) -> bool:
    """Say whether `host` can be `node`; true if either is unknown."""
    return host is None or node is None or _node_name_for_host(host, [*known_nodes(data), node]) == node


def _node_name_for_host(host: str, names: list[str]) -> str:
    """Return the node among `names` that `host` stands for, or else `host`.  A prompt shows no domain."""
    matches = [name for name in names if name.partition(".")[0] == host.partition(".")[0]]
    return host if host in names or len(matches) != 1 else matches[0]
