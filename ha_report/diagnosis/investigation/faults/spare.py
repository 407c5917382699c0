"""All that may be in the way of a service on a spare node: the faults of a start, and what differs from where it runs."""

from ha_report.diagnosis.investigation.faults.inquiry import Fault
from ha_report.diagnosis.investigation.faults.spare_files import stale_files
from ha_report.diagnosis.investigation.faults.spare_network import stale_network
from ha_report.diagnosis.investigation.faults.spare_system import absent_packages, stale_system
from ha_report.diagnosis.investigation.faults.start import (
    inquiry_into,
    may_come_with_storage,
    runs_elsewhere,
    start_faults,
    with_doubts,
)
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.nodes.node_paths import is_below


@per_incident
def spare_faults(incident: Incident, resource: str, node: str) -> tuple[Fault, ...]:
    """Return one fault for each thing, those first that make the start fail for certain."""
    faults, inquiry = start_faults(incident, resource, node), inquiry_into(incident, resource, node)
    if inquiry is None or not runs_elsewhere(inquiry) or any(row.kind in ("no-agent", "unit-masked") for row in faults):
        return faults
    stale = [
        fault._replace(rc=None) if fault.kind == "no-path" and may_come_with_storage(inquiry, fault.thing) else fault
        for fault in (*stale_files(inquiry), *stale_network(inquiry), *stale_system(inquiry))
        if fault
    ]
    if any(
        fault.kind in ("no-path", "no-library") and not is_below(fault.thing, "/etc", "/var")
        for fault in (*faults, *stale)
    ):
        stale += absent_packages(inquiry)
    found: dict[str, Fault] = {}
    missing = [fault.thing for fault in (*faults, *stale) if fault.kind == "no-path"]
    for fault in sorted((*faults, *with_doubts(inquiry, stale)), key=lambda fault: fault.rc is None):
        if fault.rc or not any(is_below(fault.thing, folder) for folder in missing if folder != fault.thing):
            found.setdefault(fault.thing, fault)
    return tuple(found.values())
