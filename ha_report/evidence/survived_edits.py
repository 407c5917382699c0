"""Finds whether a service has already started with an edit that was made on several nodes."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.times import microseconds
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.edited_paths import edited_paths
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.logs.lines.named_things import Message
from ha_report.results.trouble_evidence import Clue


def has_run_with_same_edit(data: ClusterData, trouble: Trouble, edit: Clue) -> bool:
    """Say whether the file in `edit` was also edited on another node then, and started well there before `trouble`."""
    paths = set(Message(edit.text).paths)
    if not (paths and edit.time and trouble.resource):
        return False
    for node in set(known_nodes(data)) - {trouble.node}:
        run = last_good_run(data, trouble.resource, node, trouble.time_us)
        if run is None or run.first.operation != "start":  # it may have been running since before the edit
            continue
        for change in changes_on_node(data, node):
            is_at_same_time = abs(change.time_us - microseconds(edit.time)) <= CAUSE_TO_EFFECT
            if is_at_same_time and change.time_us < run.begin_us and paths.intersection(edited_paths(data, change)):
                return True
    return False
