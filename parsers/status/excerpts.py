"""Joins the excerpts of a paste into statuses, and finds the statuses that come from different sides of a split.

An excerpt is an unbroken run of status output. Excerpts that add to each other, such as `pcs status nodes` and `pcs
resource`, form one status. One that has its own header, lists something in another state, or follows a command that
changed something, begins a new status.

A *view* is a status as one node printed it. Two views are *apart* if their nodes do not see each other.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.model.core import Snapshot, StatusMarks, base_name
from ha_report.cluster.time_order import is_after
from parsers.status.header import StatusHeader
from parsers.status.nodes import unlisted_count
from parsers.status.resources import without_duplicates

_States = dict[tuple[str, str], set[object]]  # keys such as ("node", "node01") and ("resource", "web")


@dataclass
class Excerpt:
    """The lines of a status between two prompts, captions or repeated entries; or several that were joined."""

    snapshot: Snapshot
    header: StatusHeader = field(default_factory=StatusHeader)
    host: str | None = None  # the host that printed it, as spelt in the prompt or the caption ("On node01:") above
    line: int = 0  # the number of its first line that shows a time, a node or a resource; 0 if there is none
    is_beginning: bool = False  # it has a line that only the top of a status has
    lists_only_active: bool = False
    is_filtered: bool = False  # its command had a pipe, or asked for one node or resource
    listing: str | None = None  # whether it lists "all" instances or a "part"; None: it does not say

    @property
    def lists_states(self) -> bool:
        """Whether the excerpt lists a node or a resource."""
        return bool(self.snapshot.nodes or self.snapshot.resources)

    def add(self, later: Excerpt) -> None:
        """Join an excerpt that does not contradict this one."""
        own, other = self.snapshot, later.snapshot
        own.nodes += other.nodes
        own.resources += other.resources
        own.fail_counts += other.fail_counts
        own.fencings += other.fencings
        own.pending_fencings |= other.pending_fencings
        own.incomplete_groups += other.incomplete_groups
        own.unread_resources += other.unread_resources
        own.unread_failures += other.unread_failures
        own.attributes |= other.attributes
        own.node_ids |= other.node_ids
        _add_marks(own.marks, other.marks)
        self.header.complete_from(later.header)
        self.listing = later.listing or self.listing
        self.line = self.line or later.line
        self.lists_only_active = self.lists_only_active or later.lists_only_active
        self.is_filtered = self.is_filtered or later.is_filtered

    def finished(self) -> Snapshot:
        """Return the excerpt's snapshot, completed from the header."""
        snapshot, header = self.snapshot, self.header
        snapshot.time_us, snapshot.cluster = header.time_us, header.facts()
        snapshot.own_change_us = header.own_change_us
        snapshot.last_edit = header.last_edit()
        snapshot.lacks_resources = not (snapshot.resources or self.listing == "part" or header.instances == 0)
        snapshot.nodes = [
            node._replace(roles=("DC", *node.roles)) if node.name == header.dc else node for node in snapshot.nodes
        ]
        if header.instances == len(snapshot.resources):  # so the other lines are remarks
            snapshot.unread_resources.clear()
        snapshot.unlisted_nodes = unlisted_count(snapshot.nodes, header.node_count)
        snapshot.agents = {state.id: state.agent for state in snapshot.resources if state.agent}
        snapshot.resources = without_duplicates(snapshot.resources)
        snapshot.lists_all_resources = self._lists_all_resources()
        host = self.host and short_host_name(self.host)
        own_names = [node.name for node in snapshot.nodes if short_host_name(node.name) == host]
        snapshot.host = own_names[0] if own_names else None
        return snapshot

    def _lists_all_resources(self) -> bool:
        """Say whether the header's count shows that no resource is left out, by crm_mon or by whoever pasted it.

        Without --inactive, crm_mon omits what is stopped. A full list falls short of the count only if a clone is one
        of a group, whose members it does not name.
        """
        snapshot, count = self.snapshot, self.header.instances
        if not count or self.is_filtered or self.listing == "part" or snapshot.is_cut_off or snapshot.unread_resources:
            return False
        rows = [row for row in snapshot.resources if not row.orphaned]
        if len({base_name(row.parent or row.id) for row in rows}) == count and not self.header.counts_members:
            return True
        instances = {(row.id, None if row.agent else row.node) for row in rows}  # one may be active on two nodes
        if self.listing != "all":
            return self.header.counts_members and len(instances) == count
        clones = [row for row in rows if not row.agent]
        return len(rows) >= count or (bool(clones) and all(row.runs for row in clones))


def _add_marks(own: StatusMarks, other: StatusMarks) -> None:
    own.flags |= other.flags
    own.moved |= other.moved
    own.red_nodes |= other.red_nodes
    own.maintenance = own.maintenance or other.maintenance
    own.lists_failures = own.lists_failures or other.lists_failures
    if other.bans is not None:
        own.bans = [*(own.bans or ()), *other.bans]


def joined_statuses(excerpts: Iterable[Excerpt], change_lines: Sequence[int] = ()) -> list[Excerpt]:
    """Join each of `excerpts` to the previous one, except where a new status begins.

    `change_lines` are the sorted line numbers of the commands that changed something.
    """
    statuses: list[Excerpt] = []
    known: _States = {}
    for excerpt in excerpts:
        states = _states_in(excerpt)
        has_own_header = excerpt.is_beginning and (excerpt.lists_states or excerpt.header.time_us is not None)
        differs = any(known.get(key, state) != state for key, state in states.items())
        if not statuses or has_own_header or differs or _follows_change(statuses[-1], excerpt, change_lines):
            statuses.append(excerpt)
            known = states
        else:
            excerpt.snapshot.nodes = [node for node in excerpt.snapshot.nodes if ("node", node.name) not in known]
            statuses[-1].add(excerpt)
            known |= states
    return statuses


def _follows_change(before: Excerpt, excerpt: Excerpt, change_lines: Sequence[int]) -> bool:
    """Say whether one of `change_lines` lies between the excerpt `before` and `excerpt`."""
    return bool(before.line) and bisect_left(change_lines, before.line) < bisect_left(change_lines, excerpt.line)


def _states_in(excerpt: Excerpt) -> _States:
    """Return what `excerpt` says of each resource, each node and the DC, to tell whether two excerpts disagree."""
    states: _States = defaultdict(set)
    for resource in excerpt.snapshot.resources:
        states["resource", resource.id].add((resource.role, resource.node, resource.failed))
    for node in excerpt.snapshot.nodes:
        states["node", node.name].add((node.is_offline, node.is_in_standby))
    if excerpt.header.dc:
        states["cluster", "DC"].add(excerpt.header.dc)
    return dict(states)


def latest_status(statuses: Sequence[Snapshot]) -> Snapshot:
    """Return the latest of `statuses` by time; the last one if that has no time."""
    last = statuses[-1]
    later = [status for status in statuses if last.time_us is not None and is_after(status, last.time_us)]
    return max(reversed(later), key=lambda status: status.time_us or 0, default=last)


def other_views(statuses: Iterable[Snapshot], present: Snapshot) -> list[Snapshot]:
    """Return the latest of `statuses` from each node that does not see the node that printed `present`."""
    by_viewer: dict[object, list[Snapshot]] = defaultdict(list)
    for status in statuses:
        by_viewer[status.host or frozenset(online_nodes(status))].append(status)
    return [view for view in map(latest_status, by_viewer.values()) if is_apart(view, present)]


def is_apart(view: Snapshot, present: Snapshot) -> bool:
    """Say whether the statuses `view` and `present` are from nodes that do not see each other.

    If they are known to come from two different hosts, neither may show the other's host online.  There is one
    exception: if `present` shows no node online, its host has not joined any cluster yet, and is apart whatever `view`
    shows.

    If a host is unknown, or both are the same, each status must show some nodes online, and all of them must be offline
    in the other.
    """
    online, online_now = online_nodes(view), online_nodes(present)
    if view.host and present.host and view.host != present.host:
        was_together = present.host in online and bool(online_now)
        return view.host not in online_now and not was_together
    return bool(online and online_now) and online <= offline_nodes(present) and online_now <= offline_nodes(view)


def online_nodes(status: Snapshot) -> set[str]:
    """Return the nodes that a status does not show offline."""
    return {node.name for node in status.nodes} - offline_nodes(status)


def offline_nodes(status: Snapshot) -> set[str]:
    """Return the nodes that a status shows offline."""
    return {node.name for node in status.nodes if node.is_offline}
