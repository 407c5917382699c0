"""The criteria for the triggers of an error that a running service keeps repeating."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import PROCESS_REACTION, TROUBLE_ONSET
from ha_report.common.times import end_of_moment
from ha_report.diagnosis.causes.triggers.model import Complaint, Trigger
from ha_report.evidence.activities import activities_before, activity_of_change
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of_resource
from ha_report.logs.reader.input_logs import end_of_logs

_MAX_TRIGGERS = 2  # the latest


def by_criterion(data: ClusterData, complaint: Complaint) -> Iterator[list[Trigger]]:
    """Yield the changes that name the service or something in its error, and then what began together with the error."""
    for find in (_find_named_changes, _find_simultaneous):
        yield list(find(data, complaint))[-_MAX_TRIGGERS:]


def _find_named_changes(data: ClusterData, complaint: Complaint) -> Iterator[Trigger]:
    trouble, error = complaint
    period = TimeRange(error.time_us - TROUBLE_ONSET, error.time_us)
    used = used_things(data, voice_of_resource(data, trouble.resource), (error.text,), ())
    last_of_each = {change.what: change for change in evidence_on(data, trouble).changes_concerning(period, used)}
    for change in sorted(last_of_each.values(), key=lambda change: change.time_us):
        if used.is_named_in(change.what):
            yield Trigger(activity_of_change(change))


def _find_simultaneous(data: ClusterData, complaint: Complaint) -> Iterator[Trigger]:
    """Yield the commands that people ran just before the first message, and the jobs that began then and have not ended."""
    trouble, error = complaint
    if trouble.node is None:
        return
    since_us, until_us = error.time_us - PROCESS_REACTION, end_of_moment(error.time_us)
    for activity in activities_before(data, trouble.node, end_of_logs(data), since_us):
        is_unfinished_job = activity.is_job and activity.end_us is None
        if since_us <= activity.begin_us <= until_us and (is_unfinished_job or activity.change):
            yield Trigger(activity, touched_object=False)
