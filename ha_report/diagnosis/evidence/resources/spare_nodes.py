"""Says which nodes could take a resource over: those that are up, in neither standby nor maintenance mode."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.incident.configuration_lookups import failure_timeout_of, parents_of, properties_of
from ha_report.incident.history.last_state import is_node_up, whereabouts
from ha_report.incident.operations.failures import failures
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure

_PASSIVE = ("standby", "maintenance")
_EVERYWHERE = ("clone", "master", "bundle")


def active_nodes(incident: Incident) -> list[str]:
    """Return the nodes that may run resources when the files end."""
    return [
        node.name
        for node in incident.nodes
        if "ping" not in node.roles
        and is_node_up(incident, node.name)
        and not (node.state or "").lower().startswith(_PASSIVE)
    ]


def without_spare(incident: Incident, failure: Failure) -> Iterator[str]:
    """Yield that a resource runs, but has no other node to move to until its failed start is fixed.

    A failed start bans a resource from a node until a clean-up, unless start-failure-is-fatal is off (Pacemaker Explained).
    """
    name, running = failure.resource, whereabouts(incident, failure.resource).running
    is_clone = any(parent.kind in _EVERYWHERE for parent in parents_of(incident, name))
    expires = failure_timeout_of(incident, name) or properties_of(incident).get("start-failure-is-fatal") == "false"
    if failure.operation != "start" or len(running) != 1 or is_clone or expires:
        return
    failed = {other.node for other in failures(incident) if (other.resource, other.operation) == (name, "start")}
    if len(incident.nodes) > 1 and failure.node not in running and not {*active_nodes(incident)} - failed - {*running}:
        yield Phrase("So this can wait, but no other node can take it over until the failure is fixed.")
