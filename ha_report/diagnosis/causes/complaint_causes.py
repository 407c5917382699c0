"""Explains an error in the log of a service that still runs: by its row, and by the object that is broken."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONG_JOB
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.probed_causes import probed_causes
from ha_report.diagnosis.causes.row_causes import row_cause
from ha_report.diagnosis.messages.program_messages import statements_of
from ha_report.diagnosis.messages.replica_symptoms import stated_symptom
from ha_report.evidence.said import first_of_each_shape, in_own_logs
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.voice import voice_of_resource
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.message import LogMessage
from ha_report.results.claim import Basis


def stated_cause(data: ClusterData, resource: str, node: str, error: LogMessage) -> Cause | None:
    """Return what the row of a replicated database's error says."""
    if resource not in replicated_resources(data):
        return None
    trouble = Trouble(TroubleKind.REPLICATION, resource, node, agent=agent_of(data, resource))
    if (found := stated_symptom(data, trouble, [error])) is None:
        return None
    return row_cause(data, trouble, found, Cause(CauseKind.RULE, Basis.NONE, "possible", ""), None)[0]


def confirmed_cause(data: ClusterData, resource: str, node: str, error: LogMessage) -> Cause | None:
    """Return the broken object that an error names, if a probe confirms it."""
    faults = probed_causes(data, _lasting_trouble(data, resource, node), tuple(statements_of(error)[:1]))
    return next((fault for fault in faults if fault.basis is Basis.CONFIRMED), None)


@per_cluster
def failed_save(data: ClusterData, resource: str, node: str) -> LogMessage | None:
    """Return the first message with the latest reason why Redis cannot save."""
    trouble, end_us = _lasting_trouble(data, resource, node), end_of_logs(data)
    messages = in_own_logs(data, trouble, node, TimeRange(max(0, end_us - LONG_JOB), end_us))
    for message in first_of_each_shape(reversed(messages)):
        found = stated_symptom(data, trouble, [message])
        if found and found.symptom.id == "redis-cannot-save":
            return next(each for each in messages if each.shape == message.shape)
    return None


def _lasting_trouble(data: ClusterData, resource: str, node: str) -> Trouble:
    names = voice_of_resource(data, resource).names
    return Trouble(TroubleKind.REPLICATION, resource, node, agent=agent_of(data, resource), speakers=names, lasts=True)
