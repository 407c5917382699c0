"""Finds the process that listens on a port of a node, in the outputs of ss and netstat, for the texts of symptoms."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.incident.configuration import MachineFacts
from ha_report.incident.history.last_state import whereabouts
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def port_holder(incident: Incident, resource: str | None, node: str | None, port: str | None) -> dict[str, str]:
    """Return what texts say on the process that uses the port which a resource needs; nothing if no file shows it.

    Where the resource runs when the files end, the process is most likely its own.
    """
    process = _listener(incident, node, port) if node and port else None
    if process is None or (resource is not None and node in whereabouts(incident, resource).running):
        return {}
    words = {"process": process, "node": node}
    return {
        "holder": Phrase(" by {process}", **words),
        "still_held": Phrase("{process} was still using the port when these files were collected", **words),
        "end_holder": Phrase("Stop {process} on {node}, or give it another port", **words),
    }


def _listener(incident: Incident, node: str | None, port: str | None) -> str | None:
    """Return the process that listens on a port of a node: "python3 (pid 582)"."""
    for file in incident.facts:
        if isinstance(file.facts, MachineFacts) and file.node == node:
            for found in file.facts.ports:
                if str(found.port) == port and found.process:
                    return f"{found.process} (pid {found.pid})" if found.pid else found.process
    return None
