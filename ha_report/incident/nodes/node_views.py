"""The cluster as each node sees it: the last status output of each node.

During a partition each view is that of one side.  A node's view of itself counts more than the views of others.
"""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import MEMBER, Snapshot
from ha_report.times import SECOND

_TOGETHER = 3600 * SECOND  # people save the status of one node after the other


class View(NamedTuple):
    """An output of crm_mon, or without any a gathered CIB, and the node on which it was made."""

    node: str
    snapshot: Snapshot

    def state_of(self, node: str) -> str | None:
        """Return the state in which this view shows `node`, in lower case; None if it does not list the node."""
        return next(
            ((node_state.state or "").lower() for node_state in self.snapshot.nodes if node_state.name == node), None
        )

    @property
    def is_of_member(self) -> bool:
        """Whether the node shows itself as an active member."""
        return (self.state_of(self.node) or "").startswith(MEMBER)

    @property
    def members(self) -> tuple[str, ...]:
        """The nodes that it shows as active members."""
        return tuple(node.name for node in self.snapshot.nodes if (node.state or "").lower().startswith(MEMBER))

    def is_after(self, time_us: int | None) -> bool:
        """Return whether it is known to have been made after a time."""
        return time_us is not None and (self.snapshot.time_us or 0) > time_us

    def contradicts(self, other: View) -> bool:
        """Return whether this view shows the node of `other` offline, while that node sees itself as a member.

        A node that has never met the other one does not list it, and lacks quorum.
        """
        state = self.state_of(other.node)
        is_missing = self.snapshot.cluster.quorum is False if state is None else "offline" in state
        return is_missing and other.is_of_member


@per_incident
def last_views(incident: Incident) -> tuple[View, ...]:
    """Return the latest status output of each node within the last hour; outputs of no known node count as the DC's."""
    nodes = {file.path: file.node for file in incident.inputs}
    printed = [snapshot for snapshot in incident.snapshots if snapshot.format.startswith("crm_mon") and snapshot.nodes]
    printed = printed or [cib for cib in incident.snapshots if not (cib.time_us or cib.input_name) and cib.shows_state]
    # Lists of nodes that were copied without the heading have no time: then all count as one.
    shown = [snapshot for snapshot in printed if snapshot.time_us is not None] or printed
    end = max((snapshot.time_us or 0 for snapshot in shown), default=0)
    last = [snapshot for snapshot in shown if end - (snapshot.time_us or 0) <= _TOGETHER]
    files = Counter(snapshot.file for snapshot in last)
    views = {
        node: View(node, snapshot)
        for snapshot in last
        if (
            node := _viewpoint(snapshot)
            if files[snapshot.file] > 1
            else nodes.get(snapshot.file) or _viewpoint(snapshot)
        )
    }
    return tuple(views.values())


def _viewpoint(snapshot: Snapshot) -> str | None:
    """Return the node that printed an output: the DC, or the only node that is online."""
    online = [node.name for node in snapshot.nodes if "offline" not in (node.state or "").lower()]
    return snapshot.cluster.dc or (online[0] if len(online) == 1 else None)
