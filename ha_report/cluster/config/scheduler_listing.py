"""Finds the agents and nodes of failed resources in the list of resources that the scheduler of Pacemaker 1 logs with each run."""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Evidence, base_name
from ha_report.common.safe_regex import lazy_compile

_MAX_RESOURCES = 20
_LINES_AFTER = 60  # how far after the report of a failure the list is looked for
# Syslog may write a tab as #011.
_LISTED = lazy_compile(r"native_print:\s+(?P<resource>[\w.:-]+)(?:\s|#011)+\((?P<agent>\w+:[\w.:@-]+)\):")
# Nothing may follow the node, such as "FAILED" or "(unmanaged)".  Source: `native_print()` of lib/pengine/native.c.
_STARTED = lazy_compile(r"\):(?:\s|#011)+Started (?P<node>[\w.-]+)\s*$")


@per_cluster
def agents_listed_by_scheduler(data: ClusterData) -> dict[str, str]:
    """Return the agents by resource.  The list follows the scheduler's reports of failures, and only that part is read."""
    reports = {event.resource: event for event in events_of(data, "operation-failed") if event.program == "pengine"}
    agents = {}
    for line in _lines_after(data, list(islice(reports.values(), _MAX_RESOURCES))):
        if listed := _LISTED.search(line.text):
            agents[base_name(listed["resource"])] = listed["agent"].replace("::", ":")
    return agents


def listing_after(data: ClusterData, report: Event) -> Evidence | None:
    """Return the line that lists a resource after the scheduler's report of its failure."""
    for line in _lines_after(data, [report]):
        listed = _LISTED.search(line.text)
        if listed and listed["resource"] == report.resource:
            return line
    return None


def started_node(listing: Evidence) -> str | None:
    """Return the node on which a line of the list shows its resource as started and healthy."""
    started = _STARTED.search(listing.text)
    return started["node"] if started else None


def _lines_after(data: ClusterData, reports: list[Event]) -> Iterator[Evidence]:
    for file, events in grouped(reports, lambda event: event.file).items():
        ranges = [(event.line, event.line + _LINES_AFTER) for event in events]
        data.quotes.read_ahead(file, ranges)  # a compressed log is unpacked once for all
        for first, last in ranges:
            yield from data.quotes.line_range(file, first, last)
