"""One record for each node: what holds for it at the end of the files, as plain data.

The answer, the plan and the views read these records, and not the history from which they are made.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import SHUTDOWN_DELAY
from ha_report.history.last_state import cluster_nodes, current_away_periods, has_stopped_cluster, is_node_up
from ha_report.history.model import Membership, NodePeriod
from ha_report.history.nodes.boots import boots_by_node
from ha_report.history.nodes.node_views import last_views
from ha_report.history.settings.folds import nodes_in_standby

_MACHINE_RUNS = (Membership.STARTING, Membership.PENDING, Membership.CUT_OFF, Membership.BOOTED)


class NodeRecord(NamedTuple):
    """A node at the end of the files."""

    name: str
    is_remote: bool  # a Pacemaker Remote node, which has no vote
    is_up: bool | None  # it runs the cluster, if only on its own side of a split; None: not known, as for a lost node
    is_away: bool  # it is known to be no member of the cluster
    is_in_standby: bool  # for any reason, or it will be on rejoining
    shows_life: bool  # it is up, or its machine may have been running after it left the cluster
    side: frozenset[str] | None  # the members by its own last status; None if there is none
    booted_us: int | None  # its last known boot
    kernel: str | None  # of that boot


@per_cluster
def node_records(data: ClusterData) -> frozendict[str, NodeRecord]:
    """Return the records of the nodes that can run resources, by name, in the order of the status."""
    return frozendict({name: node_record(data, name) for name in cluster_nodes(data)})


@per_cluster
def node_record(data: ClusterData, name: str) -> NodeRecord:
    """Return the record of the node `name`.  For a name that the files do not know, it claims nothing."""
    is_up, away = is_node_up(data, name), current_away_periods(data, name)
    boots = boots_by_node(data).get(name)
    return NodeRecord(
        name=name,
        is_remote=name in remote_nodes(data),
        is_up=is_up,
        is_away=bool(away),
        is_in_standby=name in nodes_in_standby(data),
        shows_life=is_up or _shows_life(data, name, away),
        side=next((frozenset(view.members) for view in last_views(data) if view.node == name), None),
        booted_us=boots[-1].time_us if boots else None,
        kernel=boots[-1].kernel if boots else None,
    )


def _shows_life(data: ClusterData, node: str, away: Sequence[NodePeriod]) -> bool:
    """Say whether the machine of `node` may have been running in the periods `away`, since it left the cluster.

    - It was if the cluster was found stopped on it, or if it was last seen booting, joining or cut off.
    - If it is not known when the node left, any file or log line from the node counts as a sign of life.
    - Otherwise, a file collected from the node counts, and so does a line from more than `SHUTDOWN_DELAY` after it
      left.
    """
    if has_stopped_cluster(data, node) or any(period.state in _MACHINE_RUNS for period in away[-1:]):
        return True
    left_us = away[0].begin_us if away and away[0].is_exact else None
    own_files = [file for file in data.inputs if file.node == node]
    times = [
        *(file.last_time_us for file in own_files),
        *(row.time_us for row in data.event_rows if row.writer == node),
    ]
    if left_us is None:
        return bool(times)
    is_collected = any(file.path in data.collected for file in own_files)
    return is_collected or any(time_us > left_us + SHUTDOWN_DELAY for time_us in filter(None, times))
