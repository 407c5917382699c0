"""Finds the agents of failed resources in the list of resources that the scheduler of Pacemaker 1 logs with each run."""

from itertools import islice

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import Source, base_name
from ha_report.files.safe_regex import lazy_compile
from ha_report.logs.reader.positions import lines_from

_MAX_RESOURCES, _LINES_AFTER = 20, 60
# Syslog may write a tab as #011.
_LISTED = lazy_compile(r"native_print:\s+(?P<resource>[\w.:-]+)(?:\s|#011)+\((?P<agent>\w+:[\w.:@-]+)\):")


@per_cluster
def agents_listed_by_scheduler(data: ClusterData) -> dict[str, str]:
    """Return the agents by resource.  The list follows the scheduler's reports of failures, and only that part is read."""
    reports = {event.resource: event for event in events_of(data, "operation-failed") if event.program == "pengine"}
    agents = {}
    for report in islice(reports.values(), _MAX_RESOURCES):
        for line in lines_from(data, Source(report.file, report.line), _LINES_AFTER):
            if listed := _LISTED.search(line.text):
                agents[base_name(listed["resource"])] = listed["agent"].replace("::", ":")
    return agents
