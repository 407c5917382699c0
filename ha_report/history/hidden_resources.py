"""Resources that a status leaves out: without --inactive, crm_mon lists only what runs, and counts the others in its summary.

Sources: `print_simple_status()` and "Active Resources" of tools/crm_mon*.c; `pe__cluster_counts` of lib/pengine/pe_output.c.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configured_resources
from ha_report.cluster.model.core import ResourceState, Source, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.reader.positions import first_lines

_MAX_STATUS_LINES = 400
_CONFIGURED_COUNT = lazy_compile(r"(?<!\d)(?P<all>\d{1,5}) [Rr]esources?(?: instances?)? configured(?: \([^)]*\))?")
_DISABLED = lazy_compile(r"(\d{1,5}) DISABLED")
_ONLY_ACTIVE = lazy_compile(r"^\W*Active [Rr]esources:")
_BUNDLE = "ontainer bundle"  # "Container" or "container"; a bundle's members are counted, but not listed


class HiddenResources(NamedTuple):
    """How many resource instances a status leaves out, as they do not run."""

    missing: int
    configured: int
    disabled: int  # of them, those that an administrator disabled
    source: Source  # the line with the count


@per_cluster
def hidden_resources(data: ClusterData) -> HiddenResources | None:
    """Return the resources that the last status leaves out; None if it lists all, or if failures or another file name them."""
    return None if data.failed_operations else _count_hidden(data)


def add_failed_and_inactive(data: ClusterData) -> None:
    """Add to the last status, as stopped, the resources that it leaves out but that have failed or are configured."""
    if (hidden := _count_hidden(data)) is None:
        return
    status = next(snapshot for snapshot in reversed(data.snapshots) if snapshot.resources and snapshot.shows_state)
    failed = (
        operation
        for operation in data.failed_operations
        if any(source.file == status.file for source in operation.sources)
    )
    names = {base_name(operation.resource) for operation in failed} - {base_name(row.id) for row in status.resources}
    configured = {each.id for each in configured_resources(data) if each.kind == "primitive"}
    unlisted = configured - {base_name(row.id) for row in status.resources}
    is_all = len(unlisted) == hidden.missing
    if is_all:
        names = unlisted
    # A row without an agent is a clone, whose member may be the one that failed.
    if (is_all or len(names) <= hidden.missing - hidden.disabled) and all(row.agent for row in status.resources):
        status.resources = [*status.resources, *(ResourceState(name, role="Stopped") for name in sorted(names))]


def _count_hidden(data: ClusterData) -> HiddenResources | None:
    statuses = [snapshot for snapshot in data.snapshots if snapshot.resources and snapshot.shows_state]
    if {snapshot.format for snapshot in statuses} != {"crm_mon-text"}:
        return None
    lines = first_lines(data, statuses[-1].file, _MAX_STATUS_LINES)
    counts = [(match, line) for line in lines if (match := _CONFIGURED_COUNT.search(line.text))]
    if (
        not counts
        or not any(_ONLY_ACTIVE.search(line.text) for line in lines)
        or any(_BUNDLE in line.text for line in lines)
    ):
        return None
    match, line = counts[-1]
    disabled = _DISABLED.search(match[0])
    missing = int(match["all"]) - len(statuses[-1].resources)
    if missing <= 0:
        return None
    disabled_count = int(disabled[1]) if disabled else 0
    return HiddenResources(missing, int(match["all"]), disabled_count, Source(line.file, line.line))
