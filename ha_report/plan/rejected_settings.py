"""Treats a configuration file that a database has already rejected as an obstacle to its next start."""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import has_server
from ha_report.diagnosis.advice.save_copies import lets_rejoin
from ha_report.evidence.rejected_settings import rejected_lines
from ha_report.history.last_state import cluster_nodes
from ha_report.results.step import Step, Steps

_MAX_LINES = 3  # of a node


def with_settings_corrected(data: ClusterData, steps: Steps) -> Steps:
    """Correct such lines before the first step that would start a stopped server."""
    for resource in replicated_resources(data):
        for node in cluster_nodes(data):
            if not has_server(data, resource, node):
                steps = _before_start(data, steps, resource, node)
    return steps


def _before_start(data: ClusterData, steps: Steps, resource: str, node: str) -> Steps:
    for index, step in enumerate(steps):
        if any(lets_rejoin(data, command, resource, node) for command in step.commands):
            corrections = (each.in_place_of(step) for each in _corrections(data, resource, node))
            return *steps[:index], *corrections, *steps[index:]
    return steps


def _corrections(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    for line in islice(rejected_lines(data, resource, node), _MAX_LINES):
        sentence = Phrase(
            "On {node}, correct line {number} of {path}, or the start will fail. The server rejected it in a reload"
            " at {time} ({words}).",
            node=node,
            number=line.number,
            path=line.path,
            time=format_time(line.time_us),
            words=line.reason,
        )
        yield Step(sentence)
