"""Looks up the measures of the nodes, and parses only the files and periods that are asked for."""

from collections.abc import Iterable, Iterator
from functools import cache

from ha_report.cluster.canonical_names import aliases_among
from ha_report.cluster.cluster_data import ClusterData, SamplesIn, Window, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.metrics import Metric

_STEPS_IN_REACH = 3  # times within one step share their samples


def all_metrics(data: ClusterData) -> list[Metric]:
    """Return the samples of all nodes in the requested window, in order of time."""
    return _in_order(sample for file in _nodes_of_files(data) for sample in _samples(data, file, data.asked))


def series_around(data: ClusterData, node: str, time_us: int) -> Iterator[list[Metric]]:
    """Yield the samples of a node around a time, for each measure and device; those of the finest source first."""
    for reach_us in sorted({file.reach_us for file in data.metric_files.values()}):
        step_us = reach_us // _STEPS_IN_REACH
        rounded_us = time_us - time_us % step_us
        yield from _series(data, node, reach_us, Window(rounded_us - reach_us, rounded_us + 2 * step_us))


@per_cluster
def _series(data: ClusterData, node: str, reach_us: int, window: Window) -> list[list[Metric]]:
    files = (
        file
        for file, owner in _nodes_of_files(data).items()
        if owner in (node, None)
        and data.metric_files[file].reach_us == reach_us
        and _may_have_samples(data, file, window)
    )
    samples = _in_order(sample for file in files for sample in _samples(data, file, window) if sample.node == node)
    return list(grouped(samples, lambda sample: (sample.measure, sample.device)).values())


@per_cluster
def _nodes_of_files(data: ClusterData) -> dict[str, str | None]:
    return {entry.path: entry.node for entry in data.inputs if entry.path in data.metric_files}


def _samples(data: ClusterData, file: str, window: Window) -> Iterator[Metric]:
    """Yield the samples of a file.  The node of its folder counts for more than a host name in its text."""
    nodes = {node.name for node in data.nodes} | {entry.node for entry in data.inputs if entry.node}

    @cache
    def node_of(host: str | None) -> str | None:
        return _nodes_of_files(data)[file] or (host and aliases_among([host], nodes).get(host, host))

    for sample in _parsed(data, file)(_on_clock_of(data, file, window)):
        node = node_of(sample.node)
        shift_us = data.clock_shifts.get(node or "", 0)
        begin_us, end_us = sample.begin_us + shift_us, sample.end_us + shift_us
        if window.meets(begin_us, end_us) and node not in data.other_hosts:
            is_changed = shift_us or node != sample.node
            yield sample._replace(node=node, begin_us=begin_us, end_us=end_us) if is_changed else sample


@per_cluster
def _parsed(data: ClusterData, file: str) -> SamplesIn:
    source = data.metric_files[file]
    return source.parse(source.text())


def _may_have_samples(data: ClusterData, file: str, window: Window) -> bool:
    begin_us, end_us = _on_clock_of(data, file, window)
    return data.metric_files[file].period.meets(begin_us or START_OF_TIME, end_us or END_OF_TIME)


def _on_clock_of(data: ClusterData, file: str, window: Window) -> Window:
    """Return a window by the clock of a file's node; if that is unknown, one that covers it by any node's clock."""
    node = _nodes_of_files(data)[file]
    shifts_us = [data.clock_shifts.get(node, 0)] if node else [0, *data.clock_shifts.values()]
    return Window(
        window.begin_us and window.begin_us - max(shifts_us), window.end_us and window.end_us - min(shifts_us)
    )


def _in_order(samples: Iterable[Metric]) -> list[Metric]:
    """Sort samples by time, and keep each once: a sosreport can have a day in two places."""
    distinct = {(each.node, each.measure, each.device, each.begin_us, each.end_us): each for each in samples}
    return sorted(distinct.values(), key=lambda sample: sample.end_us)
