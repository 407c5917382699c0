"""DRBD devices whose nodes gave up the connection, and the failures that follow from it."""

from ha_report.diagnosis.investigation.symptom_search import symptom_of_failure
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.drbd_status import STANDALONE, drbd_connections
from ha_report.incident.operations.folded_failures import failures
from ha_report.incident.operations.model import Failure


def failures_caused_by_disconnection(incident: Incident) -> list[Failure]:
    """Return the failures of DRBD that the lost connection explains: those for which the agent names no other cause."""
    if all(connection.state != STANDALONE for _, connection in drbd_connections(incident)):
        return []
    drbd_failures = (failure for failure in failures(incident) if failure.agent_type == "drbd")
    return [failure for failure in drbd_failures if _has_no_other_cause(incident, failure)]


def _has_no_other_cause(incident: Incident, failure: Failure) -> bool:
    symptom = symptom_of_failure(incident, failure)
    return symptom is None or "split brain" in symptom.message.lower().replace("-", " ")
