"""Which members each node sees, by the outputs of corosync and Pacemaker that were taken on the nodes themselves."""

from __future__ import annotations

from itertools import combinations
from typing import NamedTuple

from ha_report.incident.configuration import MembersSeen, StackFacts
from ha_report.incident.configuration_lookups import known_nodes
from ha_report.incident.incident import Incident, per_incident


class MembershipView(NamedTuple):
    """The members that a node sees."""

    node: str
    seen: MembersSeen

    def is_separate_from(self, other: MembershipView) -> bool:
        """Say whether two nodes are in different memberships: each is alone, or no member of one is in the other."""
        mine, others = self.seen.members, other.seen.members
        if len(mine) == len(others) == 1:
            return True
        return _are_ids(mine) == _are_ids(others) and not set(mine) & set(others)


def _are_ids(members: tuple[str, ...]) -> bool:
    return all(member.isdigit() for member in members)


@per_incident
def separate_memberships(incident: Incident) -> tuple[MembershipView, MembershipView] | None:
    """Return two nodes that run corosync but are not in the same membership; None if none are known."""
    shown = next((snapshot.nodes for snapshot in reversed(incident.snapshots) if snapshot.nodes), [])
    members = {node.name for node in shown if (node.state or "").lower().startswith(("online", "standby"))}
    for view, other in combinations(_last_views(incident, [node.name for node in shown]), 2):
        if view.is_separate_from(other) and not {view.node, other.node} <= members:
            return view, other
    return None


def _last_views(incident: Incident, shown: list[str]) -> tuple[MembershipView, ...]:
    """Return the last output of each node whose name is known."""
    names = list(dict.fromkeys([*shown, *known_nodes(incident)]))
    views: dict[str, MembershipView] = {}
    for file in incident.facts:
        for seen in file.facts.members_seen if isinstance(file.facts, StackFacts) else ():
            if node := seen.host or file.node or seen.local_name:
                name = _cluster_name(node, names)
                views[name] = MembershipView(name, seen)
    return tuple(views.values())


def is_of_node(incident: Incident, host: str | None, node: str | None) -> bool:
    """Say whether an output of `host` can be of `node`: where either is not known, it can."""
    return host is None or node is None or _cluster_name(host, [*known_nodes(incident), node]) == node


def _cluster_name(host: str, names: list[str]) -> str:
    """Return the name that the cluster has for a host, which a prompt shows without its domain."""
    same = [name for name in names if name.partition(".")[0] == host.partition(".")[0]]
    return host if host in names or len(same) != 1 else same[0]
