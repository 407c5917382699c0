"""Finds the resources that a status leaves out: without --inactive, crm_mon only counts what does not run.

Sources: `print_simple_status()` and "Active Resources" of tools/crm_mon*.c; `pe__cluster_counts` of lib/pengine/pe_output.c.
The counts were wrong until Pacemaker's pull request 1934; the versions that count "resource instances" are trusted.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configured_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, between, events_of
from ha_report.cluster.model.core import UNPROMOTED, ResourceState, Snapshot, Source, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.reader.status_lines import lines_of_status

_CONFIGURED_COUNT = lazy_compile(r"(?<!\d)(?P<all>\d{1,5}) [Rr]esources?(?: instances?)? configured(?: \([^)]*\))?")
_DISABLED = lazy_compile(r"(\d{1,5}) DISABLED")
_ONLY_ACTIVE = lazy_compile(r"^\W*Active [Rr]esources:")
_BUNDLE = "ontainer bundle"  # "Container" or "container"; a bundle's members are counted, but not listed


class HiddenResources(NamedTuple):
    """The number of resource instances that a status leaves out: inactive ones, or lines that were not pasted."""

    missing: int
    configured: int
    disabled: int  # of them, those that an administrator disabled
    source: Source  # the line with the count
    is_exact: bool  # older versions count a disabled resource more than once
    may_run: bool  # the status may be cut short, and does not say that any resource is inactive


@per_cluster
def hidden_resources(data: ClusterData) -> HiddenResources | None:
    """Return how many resources the last status leaves out.

    Return None if the status lists them all, or if failures or another file name them.
    """
    return None if data.failed_operations else _count_hidden(data)


def add_failed_and_inactive(data: ClusterData) -> None:
    """Add stopped rows to the last status for the unlisted resources that failures or other files name.

    If the known but unlisted resources are exactly as many as the status leaves out, all are added. Otherwise only
    those with a failed action in that status are, provided that they fit the count.
    """
    statuses = [each for each in data.snapshots if each.shows_state and not each.lacks_resources]
    if {each.format for each in statuses} != {"crm_mon-text"}:
        return
    status = statuses[-1]
    hidden = _hidden_by(data, status)
    if hidden is None or hidden.may_run:
        return
    listed = {base_name(row.id) for row in status.resources}
    failed = set()
    for operation in data.failed_operations:
        if any(source.file == status.file for source in operation.sources):
            failed.add(base_name(operation.resource))
    known = {resource.id for resource in configured_resources(data) if resource.kind == "primitive"}
    if not known and _lists_each_instance(status, hidden):
        known = _resources_known_before(data, status)
    unlisted = known - listed
    are_all_known = len(unlisted) == hidden.missing
    names = unlisted if are_all_known else failed - listed
    fits_count = are_all_known or len(names) <= hidden.missing - hidden.disabled
    # A row without an agent is a clone, whose member may be the one that failed.
    if fits_count and all(row.agent for row in status.resources):
        group = _group_of_only_hidden(status, hidden)
        added = [ResourceState(name, role="Stopped", parent=group) for name in sorted(names)]
        status.resources = [*status.resources, *added]


def _lists_each_instance(status: Snapshot, hidden: HiddenResources) -> bool:
    """Say whether the `hidden` instances of `status` are whole resources that should run, and not clone instances."""
    if not hidden.is_exact or hidden.disabled or status.is_cut_off or status.unread_resources:
        return False
    return all(row.agent and row.id == base_name(row.id) for row in status.resources)


def _group_of_only_hidden(status: Snapshot, hidden: HiddenResources) -> str | None:
    """Return the group in `status` whose inactive member is the only `hidden` resource."""
    if hidden.missing == 1 and len(status.incomplete_groups) == 1:
        return status.incomplete_groups[0]
    return None


def add_disabled_and_inactive(data: ClusterData) -> None:
    """Add disabled rows to each status for the unlisted resources that other lines name.

    This applies only if the status counts as many disabled resources as it leaves out.
    """
    if any(snapshot.format != "crm_mon-text" for snapshot in data.snapshots if snapshot.shows_state):
        return
    for status in data.snapshots:
        if not status.shows_state or status.lacks_resources or status.is_cut_off or status.unread_resources:
            continue
        hidden = _hidden_by(data, status)
        if hidden is None or not hidden.is_exact or hidden.disabled != hidden.missing:
            continue
        # The count includes what is still being stopped, and a clone whose target-role keeps it unpromoted.
        if any(row.disabled or row.role in (*UNPROMOTED, "Stopping") or not row.agent for row in status.resources):
            continue
        names = _resources_known_before(data, status) - {base_name(row.id) for row in status.resources}
        if 0 < len(names) <= hidden.missing:  # if there are more, some have been deleted
            added = [ResourceState(name, role="Stopped", disabled=True) for name in sorted(names)]
            status.resources = [*status.resources, *added]
            status.counted_as_disabled = dict.fromkeys(sorted(names), hidden.source)


def _resources_known_before(data: ClusterData, status: Snapshot) -> set[str]:
    """Return the primitives that are configured, are listed as failed in `status`, or had an earlier operation.

    Only operations since the last edit of the configuration count, as that edit may have deleted the resource.
    """
    names = {each.id for each in configured_resources(data) if each.kind == "primitive"}
    names.update(base_name(operation.resource) for operation in status.operations)
    edit_us = status.time_us - status.last_edit.age_us if status.time_us and status.last_edit else START_OF_TIME
    lines = events_of(data, "operation-result", "action-requested")
    for line in between(lines, edit_us, status.time_us or END_OF_TIME):
        if line.resource:
            names.add(line.base_resource)
    return names


def add_stopped_of_cib(data: ClusterData) -> None:
    """Add to each status the unlisted resources that the last CIB shows as stopped, if the configurations match.

    crm_report collects such a pair on each node.  Its scheduler inputs show the past.
    """
    snapshots = _with_resource_states(data)
    cib = next((each for each in reversed(snapshots) if each.format == "cib" and each.input_name is None), None)
    if cib is None:
        return
    for status in snapshots:
        if status.format != "crm_mon-text" or status.is_cut_off or status.unread_resources:
            continue
        if (hidden := _hidden_by(data, status)) and _is_same_configuration(cib, status, hidden):
            active = {base_name(row.id) for row in status.resources}
            active |= {base_name(row.id) for row in cib.resources if row.role != "Stopped"}
            status.resources = [*status.resources, *(row for row in cib.resources if base_name(row.id) not in active)]


def _is_same_configuration(cib: Snapshot, status: Snapshot, hidden: HiddenResources) -> bool:
    """Say whether `cib` has each resource of `status`, and the total and disabled counts of `hidden`."""
    names = {base_name(row.id) for row in cib.resources}
    return (
        all(base_name(row.id) in names for row in status.resources)
        and hidden.configured == len(cib.resources)
        and hidden.disabled == sum(bool(row.disabled) for row in cib.resources)
    )


def _with_resource_states(data: ClusterData) -> list[Snapshot]:
    return [snapshot for snapshot in data.snapshots if snapshot.resources and snapshot.shows_state]


def _count_hidden(data: ClusterData) -> HiddenResources | None:
    statuses = _with_resource_states(data)
    if {snapshot.format for snapshot in statuses} != {"crm_mon-text"}:
        return None
    return _hidden_by(data, statuses[-1])


def _hidden_by(data: ClusterData, status: Snapshot) -> HiddenResources | None:
    """Return how many configured instances `status` counts but does not list; None if none, or if that is unknown.

    The count is used only for a list headed "Active Resources" that has no bundles.
    """
    if status.limited_to or status.lacks_nodes:
        return None  # what it leaves out may well run
    lines = lines_of_status(data, status)
    counts = []
    for line in lines:
        if match := _CONFIGURED_COUNT.search(line.text):
            counts.append((match, line))
    if not counts:
        return None
    lists_only_active = any(_ONLY_ACTIVE.search(line.text) for line in lines)
    if not lists_only_active or any(_BUNDLE in line.text for line in lines):
        return None
    match, line = counts[-1]
    disabled = _DISABLED.search(match[0])
    missing = int(match["all"]) - len(status.resources)
    if missing <= 0:
        return None
    disabled_count = int(disabled[1]) - len(status.counted_as_disabled) if disabled else 0
    reports_inactive = disabled_count > 0 or bool(status.incomplete_groups)
    return HiddenResources(
        missing,
        int(match["all"]),
        disabled_count,
        Source(line.file, line.line),
        is_exact="instance" in match[0],
        may_run=status.may_be_cut_off and not reports_inactive,
    )
