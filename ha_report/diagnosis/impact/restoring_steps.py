"""Says which steps of a remedy bring a service back; the others fix the cause."""

from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.subjects import affected_nodes, affected_resources
from ha_report.incident.claim import Topic
from ha_report.incident.finding import Finding
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.history.service_state import impaired_resources
from ha_report.incident.incident import Incident


def with_restoring_steps(incident: Incident, finding: Finding) -> Finding:
    """Return a finding with the lines of its remedy that restore; it has none unless something that it concerns is down."""
    if finding.claim.over_us is not None or finding.claim.is_about_future or not finding.remedy:
        return finding
    is_impaired = not affected_resources(incident, finding).isdisjoint(impaired_resources(incident))
    if is_impaired and finding.claim.topic is Topic.HELD_BACK:  # nothing is broken, so there is nothing to fix
        return finding._replace(restore=finding.remedy)
    has_node_down = any(is_node_up(incident, node) is False for node in affected_nodes(incident, finding))
    commands = (line for line in finding.remedy if isinstance(line, Command))
    restore = (line for line in commands if (is_impaired and line.resumes) or (has_node_down and line.starts_node))
    return finding._replace(restore=tuple(restore))
