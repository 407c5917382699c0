"""Whether a resource can start on another node: the faults of that node, as causes of a failover that goes wrong."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.audit.cause import Cause
from ha_report.diagnosis.investigation.faults.spare import spare_faults
from ha_report.diagnosis.investigation.faults.start import start_proof
from ha_report.incident.nodes.node_network import network_at
from ha_report.incident.nodes.node_system import system_of

if TYPE_CHECKING:
    from ha_report.audit.stage import Instance
    from ha_report.incident.incident import Incident
    from ha_report.placement.model import Node


def obstacles(incident: Incident, instance: Instance, node: Node) -> tuple[Cause, ...] | None:
    """Return what keeps a primitive from starting on a node, or may; None if the files have no facts for it."""
    if instance.resource.is_bundled:
        return None
    name, is_address = instance.name, instance.resource.element.attrib.get("type") in ("IPaddr2", "IPaddr")
    found = tuple(
        Cause(
            fault.kind,
            fault.parts[0].sentence,
            start_proof(incident, name, fault),
            (*fault.fix, *fault.verify),
            fault.rc is not None,
            name,
            node.name,
            fault.rc,
        )
        for fault in spare_faults(incident, name, node.name)
    )
    has_facts = network_at(incident, node.name, None) if is_address else system_of(incident, node.name).agents
    return found if found or has_facts else None
