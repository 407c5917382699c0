"""Finds the lines in which the DC gives up waiting for the result of an operation."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import between, events_of
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.time_tolerances import PROPAGATION_DELAY
from ha_report.history.operations.model import Failure

NO_CALL = -1  # the call ID of a result that no executor has produced
_NOT_RECORDED = ("(ignoring ", "was pending on")  # no failure is recorded after these


def reports_of_loss(data: ClusterData, failure: Failure) -> list[Event]:
    """Return the lines in which the DC gave up waiting for the result of `failure`.

    A line that names no resource counts only if no line names one.
    """
    is_generic = failure.timed_out or failure.rc in (None, OcfRc.UNKNOWN_ERROR)
    if failure.time_us is None or failure.first.call not in (None, NO_CALL) or not is_generic:
        return []
    near = between(
        events_of(data, "action-lost"), failure.time_us - PROPAGATION_DELAY, failure.time_us + PROPAGATION_DELAY
    )
    recorded = [event for event in near if not any(words in event.text for words in _NOT_RECORDED)]
    named = [event for event in recorded if event.resource]
    reports = [event for event in named if event.base_resource == failure.resource] if named else recorded
    return [event for event in reports if (event.node, event.operation) == (failure.node, failure.operation)]
