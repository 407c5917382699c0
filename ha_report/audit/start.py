"""Whether a resource can start on another node, by the facts of that node and of the one where it runs."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.audit.addresses import address_obstacles
from ha_report.audit.cause import Cause
from ha_report.audit.installation import installation_obstacles
from ha_report.audit.move import ADDRESS_AGENTS, Move
from ha_report.incident.cache import per_incident
from ha_report.incident.nodes.node_network import NodeNetwork, network_at
from ha_report.incident.nodes.node_system import system_of
from ha_report.placement.cib.resources import parameters_on
from ha_report.placement.model import Kind, Node, Resource
from ha_report.placement.reasons.reason import holders, shown_name

if TYPE_CHECKING:
    from ha_report.audit.stage import Instance, Stage
    from ha_report.incident.incident import Incident


class Starts:
    """Finds the obstacles for each resource and node once."""

    def __init__(self, incident: Incident, stage: Stage, file: str) -> None:
        self._incident, self._stage, self._file = incident, stage, file
        self._known: dict[tuple[str, str], tuple[Cause, ...] | None] = {}
        self._homes = {instance.name: instance for running in stage.running.values() for instance in running}
        self._firsts: dict[Resource, list[Resource]] = {}
        for order in stage.moment.orders:
            self._firsts.setdefault(order.then, []).extend(order.first)

    def obstacles(self, name: str, node: Node) -> tuple[Cause, ...] | None:
        """Return what keeps a primitive from starting on a node, or may; None if the files have no facts for it."""
        if (name, node.name) not in self._known:
            home = self._homes.get(name)
            self._known[name, node.name] = self._find(home, node) if home and not home.resource.is_bundled else None
        return self._known[name, node.name]

    def _find(self, home: Instance, node: Node) -> tuple[Cause, ...] | None:
        incident, attributes = self._incident, home.resource.element.attrib
        is_address, network = attributes.get("type") in ADDRESS_AGENTS, _network(incident, node.name)
        has_facts = bool(network if is_address else system_of(incident, node.name).agents)
        if not has_facts and not any(system_of(incident, node.name)):
            return None
        move = Move(
            incident,
            home.name,
            ":".join(attributes[key] for key in ("class", "provider", "type") if attributes.get(key)),
            node.name,
            None if self._stage.is_assumed or home.node.name == node.name else home.node.name,
            parameters_on(self._stage.moment, home.resource, node),
            self._file,
            frozenset(other.element.attrib.get("type", "") for other in self._before(home.resource)),
        )
        found = list(installation_obstacles(move))
        if is_address and network is not None:
            found += address_obstacles(move, network, _network(incident, move.home) if move.home else None)
        return tuple(found) if found or has_facts else None

    def _before(self, resource: Resource) -> Iterator[Resource]:
        """Yield the primitives that start before one."""
        seen, waiting = {resource}, [resource]
        while waiting:
            current = waiting.pop()
            group = current.parent
            earlier = group.children[: group.children.index(current)] if group and group.kind == Kind.GROUP else []
            firsts = [first for holder in holders(current) for first in self._firsts.get(holder, ())]
            new = {part for other in (*earlier, *firsts) for part in other.walk() if part.kind == Kind.PRIMITIVE} - seen
            seen |= new
            waiting += new
            yield from (part for part in new if shown_name(part) != shown_name(resource) and not part.is_fence_device)


@per_incident
def _network(incident: Incident, node: str) -> NodeNetwork | None:
    return network_at(incident, node, None)
