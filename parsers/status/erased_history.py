"""Recognises a status that was taken between a clean-up and the probes that follow it.

A refresh erases what the cluster knows of a resource, which is then listed as stopped until it has been probed again.
Before Pacemaker 1.1.18 a clean-up did the same, also to resources that had not failed.  Source: crm_resource(8).
"""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.model.core import ResourceState, Snapshot, base_name
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.cluster.software_versions import parse_version
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.command_effects import Effect
from ha_report.knowledge.actions import Verb

_SPARES_HEALTHY_RESOURCES = (1, 1, 18)


def without_unprobed(status: Snapshot, previous: Snapshot, commands: Sequence[TypedCommand]) -> Snapshot:
    """Return `status` without the resources that ran in `previous`, and whose history `commands` just erased."""
    if not commands or any(command.effect is not Effect.CLEAN_UP for command in commands):
        return status
    if status.time_us is None or previous.time_us is None or status.time_us - previous.time_us > CLUSTER_REACTION:
        return status
    if status.nodes != previous.nodes or status.cluster.quorum != previous.cluster.quorum:
        return status
    version = parse_version(status.cluster.versions.get("pacemaker", ""))
    verbs = (Verb.REPROBE, Verb.CLEAR_FAILURES) if () < version < _SPARES_HEALTHY_RESOURCES else (Verb.REPROBE,)
    erased = {action.resource for command in commands for action in command.actions if action.verb in verbs}
    healthy = {base_name(row.id) for row in previous.resources if row.runs and not row.failed}

    def is_unprobed(row: ResourceState) -> bool:
        is_erased = not erased.isdisjoint((None, base_name(row.id), row.parent or row.id))
        return is_erased and base_name(row.id) in healthy and not (row.runs or row.failed or row.disabled)

    unprobed = tuple(dict.fromkeys(base_name(row.id) for row in status.resources if is_unprobed(row)))
    if not unprobed:
        return status
    rows = [row for row in status.resources if not is_unprobed(row)]
    return replace(status, resources=rows, unprobed=unprobed, lacks_resources=not rows, lists_all_resources=False)
