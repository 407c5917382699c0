"""Finds the lines of the last status output that show something, as proof."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.incident.model import Evidence, NodeState, Source
from ha_report.incident.nodes.fence_devices import fence_devices
from ha_report.incident.resource_names import has_name

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def line_of(incident: Incident, name: str, *words: str) -> tuple[Evidence, ...]:
    """Return the line of the last crm_mon that has all of `words`, and `name` whole: "db" is not in "db_backup"."""
    of_node = any(node.name == name for node in incident.nodes)
    for snapshot in reversed(incident.snapshots):
        if snapshot.format != "cib":
            lines = incident.quotes.around(Source(snapshot.file, 1), 0, 400)
            found = next(
                (
                    line
                    for line in lines
                    if all(word in line.text for word in words)
                    and (not name or has_name(line.text, name, of_node=of_node))
                ),
                None,
            )
            if found is not None:
                return (found,)
    return ()


def warning_of_pcs(incident: Incident) -> tuple[Evidence, ...]:
    """Return the line in which pcs warns that fencing is on without a device; nothing if there is none.

    Some versions of pcs do not see devices that are members of a group or clone (pcs/status.py).
    """
    if fence_devices(incident):
        return ()
    return line_of(incident, "", "o stonith devices and stonith-enabled is not false")


def unclean_nodes(incident: Incident) -> list[NodeState]:
    """Return the nodes that the last status shows UNCLEAN."""
    return [node for node in incident.nodes if "unclean" in (node.state or "").lower()]
