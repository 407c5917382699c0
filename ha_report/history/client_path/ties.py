"""Finds the resources that groups and colocations tie to an address, and what the agents imply about its purpose.

A *tie* is a set of primitives that are kept on one node, such as a group of vip, fs and web, and a database that is
colocated with the group. It tells which services an address is for. A *top* is an outermost resource: a group, a clone,
or a primitive outside both.
"""

from collections import defaultdict
from dataclasses import dataclass

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import constraint_edges, outermost_resource
from ha_report.cluster.config.lookups import (
    agent_of,
    agent_type,
    is_promotable,
    is_user_service,
    multi_node_resources,
    primitives_in,
)
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.common.safe_regex import lazy_compile

# With these, a cloud or a load balancer decides where packets go, so several nodes may have the address.
_BALANCERS = lazy_compile(r"(?i)(?:azure-lb|aws|gcp-|aliyun|openstack|powervs|ibm-cloud|oci).*|ldirectord|keepalived")
# With these, the address may be a gateway or a source, or belong to a server without a socket of its own on the node.
_WITHOUT_SOCKETS = lazy_compile(
    r"(?i)IPsrcaddr|Route|conntrackd|ipsec|VirtualDomain|Xen|docker.*|podman.*|lxc|lxd.*|nfs.*|exportfs|iSCSI.*|nvmet.*"
)
# Agents that only support a service; no client connects to them.
_SUPPORTING = lazy_compile(
    r"IP(?:addr2?|v6addr|srcaddr)|SendArp|Route|Filesystem|LVM.*|lvmlockd|drbd|controld|Raid1|iscsi|sfex|symlink|portblock"
    r"|pingd?|ethmonitor|MailTo|Delay|Dummy|iface-.*"
)


@dataclass(frozen=True, eq=False)
class Tie:
    """Primitives that are meant to run on one node."""

    members: tuple[str, ...]
    addresses: frozenset[str]  # the members that are addresses
    services: frozenset[str]  # the members that clients may connect to
    is_balanced: bool  # a member is a load balancer or a cloud's agent, which decides where packets go
    may_serve_without_socket: bool  # a member, such as a VM, an NFS export or a route, needs no socket on the node
    port_blockers: tuple[str, ...]  # the members that close ports wherever the service is not ready


def tie_of(data: ClusterData, resource: str) -> Tie:
    """Return the tie of `resource`: that resource and all that groups and colocations keep on the same node."""
    top = outermost_resource(data, resource)
    return _tie(data, _components(data).get(top, (top,)))


def runs_everywhere(data: ClusterData, resource: str) -> bool:
    """Say whether `resource` is a clone that is not promotable."""
    return resource in multi_node_resources(data) and not is_promotable(data, resource)


@per_cluster
def _tie(data: ClusterData, tops: tuple[str, ...]) -> Tie:
    agents = {name: agent_type(agent_of(data, name)) or "" for top in tops for name in primitives_in(data, top)}
    helpers = {name for name, agent in agents.items() if _SUPPORTING.fullmatch(agent) or _BALANCERS.fullmatch(agent)}
    return Tie(
        members=tuple(agents),
        addresses=frozenset(name for name, agent in agents.items() if agent in ADDRESS_AGENTS),
        services=frozenset(name for name in agents if name not in helpers and is_user_service(data, name)),
        is_balanced=any(map(_BALANCERS.fullmatch, agents.values())),
        may_serve_without_socket=any(map(_WITHOUT_SOCKETS.fullmatch, agents.values())),
        port_blockers=tuple(name for name, agent in agents.items() if agent == "portblock"),
    )


@per_cluster
def _components(data: ClusterData) -> dict[str, tuple[str, ...]]:
    """Map each outermost resource to all that are connected by colocations.

    A plain clone does not connect the resources that depend on it.
    """
    neighbours: dict[str, list[str]] = defaultdict(list)
    for edge in constraint_edges(data):
        if edge.kind == "colocation" and edge.constraint:
            dependent, needed = (outermost_resource(data, name) for name in (edge.dependent, edge.needed))
            neighbours[dependent].append(needed)
            neighbours[needed].append(dependent)
    clones = {top for top in neighbours if _is_shared_clone(data, top)}
    components: dict[str, tuple[str, ...]] = {}
    for first in neighbours:
        if first in components or first in clones:
            continue
        reached, seen = [first], {first}
        for top in reached:
            new = [] if top in clones else [other for other in dict.fromkeys(neighbours[top]) if other not in seen]
            seen.update(new)
            reached += new
        components |= dict.fromkeys(seen - clones, tuple(reached))
    return components


def _is_shared_clone(data: ClusterData, top: str) -> bool:
    """Say whether `top` is a plain clone without an address, which unrelated services may all depend on."""
    names = primitives_in(data, top)
    has_address = any(agent_type(agent_of(data, name)) in ADDRESS_AGENTS for name in names)
    return not has_address and any(runs_everywhere(data, name) for name in names)
