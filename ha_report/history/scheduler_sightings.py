"""Finds where the scheduler last saw a resource of which the logs otherwise show only failures.

With each run, the scheduler repeats the failures that are on record, and says where each resource is: a *sighting*. The
start that followed the failure may be long before the log begins.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.config.scheduler_listing import listing_after, started_node
from ha_report.cluster.event_lookups import START_OF_TIME, events_about
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_order import known_times, with_times
from ha_report.history.earlier_runs import SCHEDULERS
from ha_report.history.model import RUNNING_STATES, Observation, State

_MAX_RESOURCES = 20  # the log is read again for each


class _Sighting(NamedTuple):
    time_us: int
    source: Source
    node: str | None  # None: it does not run, or not well


def runs_seen_by_scheduler(data: ClusterData, results: Sequence[Observation]) -> Iterator[Observation]:
    """Yield where the scheduler shows a failed resource as running, later than all results and planned actions.

    Yields nothing if there is a status, which shows that better.
    """
    if data.snapshots:
        return
    by_resource = grouped(results, lambda result: result.resource)
    names = (name for name, own in by_resource.items() if name not in multi_node_resources(data) and _only_failed(own))
    for name in islice(names, _MAX_RESOURCES):
        own = by_resource[name]
        last_result_us = max(known_times(own), default=START_OF_TIME)
        last_plan_us = max(known_times(events_about(data, [name], "action-planned")), default=START_OF_TIME)
        sightings = []
        for sighting in _sightings(data, name):
            if sighting.time_us >= last_result_us and sighting.time_us > last_plan_us:
                sightings.append(sighting)
        node = sightings[-1].node if sightings else None
        if node is None or any(result.node == node and result.cause is PeriodCause.FAILURE for result in own):
            continue
        first = sightings[0] if all(each.node == node for each in sightings) else sightings[-1]
        for sighting in dict.fromkeys((first, sightings[-1])):
            yield Observation(sighting.time_us, name, node, State.RUNNING, sighting.source, is_exact=False)


def _only_failed(results: Sequence[Observation]) -> bool:
    """Say whether `results` include a failure, and none that shows the resource running."""
    has_run = any(result.state in RUNNING_STATES for result in results)
    return not has_run and any(result.cause is PeriodCause.FAILURE for result in results)


def _sightings(data: ClusterData, name: str) -> list[_Sighting]:
    """Return where the scheduler saw the resource `name`, in order of time.

    The sources are the decisions to leave the resource alone, and the first and last listing.
    """
    sightings = []
    for time_us, left in with_times(events_about(data, [name], "action-left")):
        role, _, node = left.value_text.partition(" ")
        is_running = role == "Started" and node not in ("", "unmanaged")
        if left.program in SCHEDULERS:
            sightings.append(_Sighting(time_us, Source(left.file, left.line), node if is_running else None))
    reports = [report for report in events_about(data, [name], "operation-failed") if report.program == "pengine"]
    first_and_last = [reports[0], reports[-1]] if len(reports) > 1 else reports
    for time_us, report in with_times(first_and_last):
        if listing := listing_after(data, report):
            sightings.append(_Sighting(time_us, Source(listing.file, listing.line), started_node(listing)))
    return sorted(sightings, key=lambda sighting: (sighting.time_us, sighting.source))
