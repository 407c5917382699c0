"""Finds when the logs of the cluster begin, which can be later than the oldest line in the files."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.history.nodes.ended_units import is_about_other_unit
from ha_report.history.time_bounds import first_of, is_later
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE

_TAILS = (SERVICE_LOGS_FILE, "boot_ends.txt")


@per_cluster
def collected_since_us(data: ClusterData) -> int | None:
    """Return when the logs begin.  The tails of services' logs and of earlier boots may be older, and do not count.

    Nor does a log that is given beside a bundle and has nothing about the cluster.
    """
    logs = [entry for entry in data.inputs if entry.is_log and not entry.path.endswith(_TAILS)]
    beside = {entry.path for entry in logs if entry.path not in data.collected}
    if 0 < len(beside) < len(logs):
        unrelated = beside - _logs_about_cluster(data, beside)
        logs = [entry for entry in logs if entry.path not in unrelated]
    return first_of(*(entry.first_time_us for entry in logs))


def _logs_about_cluster(data: ClusterData, paths: set[str]) -> set[str]:
    events = (event for event in data.event_rows if event.file in paths)
    return {event.file for event in events if not is_about_other_unit(data, event.program, event.text)}


@per_cluster
def has_older_events(data: ClusterData) -> bool:
    """Say whether a tail with events is older than the logs, which were therefore cut where they begin."""
    tails = (entry for entry in data.inputs if entry.events and entry.path.endswith(_TAILS))
    return any(is_later(collected_since_us(data), entry.first_time_us or END_OF_TIME) for entry in tails)
