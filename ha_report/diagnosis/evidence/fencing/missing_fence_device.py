"""Clusters with fencing turned on but without a fence device: they start nothing, and recover nothing from a lost node.

Sources: `unpack_resources()` of Pacemaker's scheduler; pcs/status.py of pcs, whose warning it is.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.rules.held_back.start_refused import line_of
from ha_report.incident.model import Evidence, NodeState
from ha_report.incident.nodes.fence_devices import fence_devices

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def warning_of_pcs(incident: Incident) -> tuple[Evidence, ...]:
    """Return the line in which pcs warns that fencing is on without a device; nothing if there is none.

    Some versions of pcs do not see devices that are members of a group or clone.
    """
    if fence_devices(incident):
        return ()
    return line_of(incident, "", "o stonith devices and stonith-enabled is not false")


def unclean_nodes(incident: Incident) -> list[NodeState]:
    """Return the nodes that the last status shows UNCLEAN."""
    return [node for node in incident.nodes if "unclean" in (node.state or "").lower()]
