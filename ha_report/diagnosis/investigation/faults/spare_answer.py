"""What `why` says to be in the way of a start.  The tests of needs are loaded only for files that have needs."""

from ha_report.diagnosis.investigation.faults.inquiry import Fault
from ha_report.diagnosis.investigation.faults.start import start_faults
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.node_system import system_of


def start_obstacles(incident: Incident, resource: str, node: str) -> tuple[Fault, ...]:
    """Return the faults of a start on a node, with the unmet needs if these were recorded."""
    if not system_of(incident, node).needs:
        return start_faults(incident, resource, node)
    from ha_report.diagnosis.investigation.faults.spare import spare_faults  # noqa: PLC0415

    return spare_faults(incident, resource, node)
