"""How many nodes the cluster has when the files end, which of them are down, and which do not see each other."""

from itertools import combinations
from typing import NamedTuple

from ha_report.incident.configuration_lookups import configurations, node_list
from ha_report.incident.event_lookups import events_of
from ha_report.incident.history.last_state import absence_of, cluster_nodes, is_node_up
from ha_report.incident.history.listing import last_status
from ha_report.incident.history.periods import history_of
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.lost_nodes import departures
from ha_report.incident.nodes.membership_views import separate_memberships
from ha_report.incident.nodes.node_views import last_views
from ha_report.incident.nodes.partitions import partitions


class NodeOutage(NamedTuple):
    """A node that is not an active member when the files end."""

    name: str
    is_known: bool  # False: other nodes lost it, and it may still run
    since_us: int | None


class Members(NamedTuple):
    """The nodes of the cluster when the files end."""

    total: int
    online: int  # known to be up
    down: tuple[NodeOutage, ...] = ()
    standby: tuple[str, ...] = ()  # nodes that are up, but in standby or maintenance mode
    sides: tuple[tuple[str, ...], ...] = ()  # parts of the cluster that are up, but do not see each other
    is_counted: bool = True  # False: there may be more nodes than the logs name

    @property
    def is_split(self) -> bool:
        """Whether parts of the cluster are up, but do not see each other."""
        return bool(self.sides)


def members_of(incident: Incident) -> Members:
    """Return the nodes by the last status, else by the membership that corosync logged and by the configuration."""
    status = last_status(incident)
    has_list = status is not None and bool(status.snapshot.nodes)
    names = [node.name for node in incident.nodes] if has_list else cluster_nodes(incident)
    up = [name for name in names if is_node_up(incident, name)]
    down = [_outage(incident, name) for name in names if name not in up and absence_of(incident, name)]
    logged = 0 if has_list else _logged_members(incident)
    online = max(len(up), logged)
    listed = 0 if has_list else len(node_list(incident))
    is_listed = bool(logged or listed) or any(known.nodes for known in configurations(incident))
    modes = {node.name: (node.state or "").lower() for node in incident.nodes}
    return Members(
        total=max(len(names), listed, online + len(down)),
        online=online,
        down=tuple(down),
        standby=tuple(name for name in up if modes.get(name, "").startswith(("standby", "maintenance"))),
        sides=_sides(incident),
        is_counted=has_list or (is_listed and not _lost_unnamed(incident)),
    )


def _lost_unnamed(incident: Incident) -> bool:
    """Say whether a node is away that the logs know only by its id."""
    return any(left.back_us is None and left.node not in history_of(incident).nodes for left in departures(incident))


def _outage(incident: Incident, name: str) -> NodeOutage:
    first = absence_of(incident, name)[0]
    return NodeOutage(name, is_node_up(incident, name) is False, first.begin_us if first.is_exact else None)


def _logged_members(incident: Incident) -> int:
    """Return the size of the last membership that a node logged which is still up; 0 if there is none."""
    for event in reversed(events_of(incident, "membership", "node-state")):
        if event.kind == "node-state" and event.value in ("lost", "dead"):
            break  # it is older than the loss
        if event.kind == "membership" and "Members[" in event.text and is_node_up(incident, event.writer or ""):
            return len((event.value or "").split())
    return 0


def _sides(incident: Incident) -> tuple[tuple[str, ...], ...]:
    """Return the parts of the cluster that are up and still apart; none if it is whole."""
    for partition in partitions(incident):
        names = [name for side in partition.sides for name in side]
        lasts = partition.end_us is None and any(absence_of(incident, name) for name in names)
        if lasts and all(is_node_up(incident, name) for name in names):
            return partition.sides
    for view, other in combinations(last_views(incident), 2):
        if view.contradicts(other) and other.contradicts(view):
            return view.members, other.members
    return tuple((view.node,) for view in separate_memberships(incident) or ())
