"""Finds the input on which the scheduler responded to the fault, and the node that was DC then."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, timed_between
from ha_report.cluster.model.core import SCHEDULER_INPUT, Snapshot, base_name
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.times import SECOND, instant, microseconds
from ha_report.history.operations.model import Failure
from ha_report.placement.cib_at_time import latest_state, scheduler_inputs
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from reports.content.bug_details import Replay
from reports.content.report_data import Report


def replay_for(data: ClusterData, report: Report, failure: Failure | None) -> Replay:
    """Return the deciding input; without one, the latest CIB."""
    finding, incident = report.answer.main_finding, report.main_incident
    fault_us = failure.time_us if failure else None
    if fault_us is None and finding and finding.time:
        fault_us = microseconds(finding.time)
    end_us = incident.end_us + ROUNDING if incident and incident.end_us else END_OF_TIME
    dc = missing = None
    if fault_us is not None:
        if snapshot := _deciding_input(data, finding, failure, fault_us, end_us):
            return _replay_of(data, snapshot)
        calculations = timed_between(events_of(data, "transition-calculated"), fault_us, end_us)
        if calculations and (name := SCHEDULER_INPUT.search(calculations[0].text)):
            dc, missing = calculations[0].writer, name[0]
    state = latest_state(data)
    latest = next((each for each in data.snapshots if state and each.file == state.file), None)
    replay = _replay_of(data, latest) if latest else Replay(None, None, None)
    if missing and all(snapshot.input_name != missing for snapshot in data.snapshots):
        return replay._replace(dc=dc, missing_input=missing)
    return replay


def _replay_of(data: ClusterData, snapshot: Snapshot) -> Replay:
    time = instant(snapshot.time_us).astimezone(data.zone) if snapshot.time_us and snapshot.input_name else None
    return Replay(snapshot.file, time, snapshot.cluster.dc)


def _deciding_input(
    data: ClusterData, finding: Finding | None, failure: Failure | None, fault_us: int, end_us: int
) -> Snapshot | None:
    """Return the incident's first input that shows the fault.  Inputs have whole seconds."""
    snapshots = {snapshot.file: snapshot for snapshot in data.snapshots}
    inputs = (snapshots[file] for time_us, file in scheduler_inputs(data) if fault_us - SECOND < time_us <= end_us)
    return next((each for each in inputs if _shows_fault(each, finding, failure)), None)


def _shows_fault(snapshot: Snapshot, finding: Finding | None, failure: Failure | None) -> bool:
    if failure:
        failed = failure.resource, failure.node, failure.operation, failure.rc
        return any(
            (base_name(record.resource), record.node, record.operation, record.rc) == failed
            or (record.call == failure.first.call and record.node == failure.node and record.call is not None)
            for record in snapshot.operations
        )
    if finding and finding.claim.topic is Topic.LOST_NODE:
        return all(node.lowercase_state != "online" for node in snapshot.nodes if node.name == finding.node)
    return True
