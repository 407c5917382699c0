"""Entry points for testing a service's recorded requirements (needs).

The tests are imported only if any were recorded.
"""

from collections.abc import Iterator

from ha_report.diagnosis.investigation.faults.can_start import start_faults
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.node_system import system_of


def unmet_need_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the needs that the node of a failure does not meet, also if no message points to them."""
    if inquiry.peers and system_of(inquiry.incident, inquiry.node).needs:
        from ha_report.diagnosis.investigation.faults.spares.all_faults import unmet_needs_on_failed_node  # noqa: PLC0415

        yield from unmet_needs_on_failed_node(inquiry)


def start_obstacles(incident: Incident, resource: str, node: str) -> tuple[Fault, ...]:
    """Return the faults of a start on a node, with the unmet needs if these were recorded."""
    if not system_of(incident, node).needs:
        return start_faults(incident, resource, node)
    from ha_report.diagnosis.investigation.faults.spares.all_faults import spare_faults  # noqa: PLC0415

    return spare_faults(incident, resource, node)
