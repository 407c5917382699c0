"""The records that statuses and CIBs give.  A missing flag counts only in a version that prints that flag.

Sources: `pcmk__native_output_string` in lib/pengine/native.c; group.c and clone.c there.

A *record* is what one source reports of a setting, such as "web is disabled". Its *holders* are the elements of the CIB
that turn the setting on, and its *suspects* those that may, the likeliest first. The *levels* of a primitive are itself
and then its parents, so `levels[:0:-1]` are the parents, outermost first. A *sign* is an effect that shows a setting to
be off.
"""

import re
from collections.abc import Callable, Iterator
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, PROMOTED, UNPROMOTED, ResourceState, Snapshot
from ha_report.common.time_bounds import Bounds, at
from ha_report.history.settings.from_configuration import configured_holders
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import (
    CLUSTER_MAINTENANCE,
    UNTIL_REBOOT,
    Holder,
    Kind,
    Origin,
    Position,
    SettingKey,
    SettingRecord,
)
from ha_report.history.settings.order import PlacedStatus, placed_statuses
from ha_report.history.statuses import shown_resources
from ha_report.history.transcripts import transcripts_of

_FLAGS_PRIMITIVES = (1, 1, 15)  # from this version on, crm_mon marks each disabled primitive
_FLAGS_PARENTS = (2, 0, 5)  # and from this one, groups and clones
_FLAGS_MAINTENANCE = (2, 1, 6)  # before, it printed "unmanaged" for that, too


def node_mode_records(data: ClusterData, kind: Kind) -> Iterator[SettingRecord]:
    """Yield whether each status in `data` shows each node in standby, or in maintenance, as `kind` says."""
    for status, position in placed_statuses(data):
        time = Bounds(None, status.time_us and status.order_us)
        if status.snapshot.has_earlier_nodes:
            hosts = {row.node for row in status.snapshot.resources if row.runs and row.node and kind is Kind.STANDBY}
            for node in sorted(hosts):
                yield SettingRecord(SettingKey(kind, node=node), False, position, Origin.OUTPUT, time, status.source)
            continue
        for node, state in status.node_states.items():
            is_on = state.startswith(kind.value) or state == f"offline ({kind.value})"
            if "on-fail" in state or not (is_on or state.startswith(ACTIVE_NODE_STATES)):
                continue
            record = SettingRecord(SettingKey(kind, node=node), is_on, position, Origin.OUTPUT, time, status.source)
            suspects = Holder(node, kind.value), Holder(node, UNTIL_REBOOT)
            yield record._replace(suspects=suspects) if is_on else record


def cluster_maintenance_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield whether each status in `data`, other than a CIB, shows the cluster in maintenance mode.

    The mode is on if the status has the banner. Without a banner, it is off if the status is dated, lists nodes and is
    of Pacemaker 2.0.5 or later, or if a managed resource runs and none is unmanaged. Any other status yields nothing.
    """
    for status, position in placed_statuses(data):
        snapshot, time = status.snapshot, Bounds(None, status.time_us)
        banner = snapshot.marks.maintenance
        is_unmanaged = any(row.managed is False for row in snapshot.resources)
        is_managed = any(row.managed and row.runs for row in snapshot.resources)
        is_whole = status.time_us is not None and bool(snapshot.nodes) and _version_of(snapshot) >= _FLAGS_PARENTS
        if not status.is_cib and (banner or is_whole or (is_managed and not is_unmanaged)):
            yield SettingRecord(
                CLUSTER_MAINTENANCE, bool(banner), position, Origin.OUTPUT, time, banner or status.source
            )


def disabled_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield for each resource in each status in `data` whether the resource is disabled by target-role.

    - It is flagged as disabled: on.
    - It has no flag in an output that would print one: off.
    - It runs, in an output that may not print the flag: only a sign that the setting is off.

    A record normally has only a latest time. Successive scheduler inputs of one DC give an exact one, as each edit
    makes the scheduler run.
    """
    inputs = (status.snapshot for status, _ in placed_statuses(data) if status.snapshot.input_name)
    exactly_dated = {after.file for before, after in pairwise(inputs) if before.cluster.dc == after.cluster.dc}
    for placed in placed_statuses(data):
        status, snapshot = placed.status, placed.status.snapshot
        time = at(status.time_us) if snapshot.file in exactly_dated else Bounds(None, status.time_us)
        has_flags = status.is_cib or _version_of(snapshot) >= _FLAGS_PRIMITIVES
        shown = shown_resources(status)
        disabled = {name for name, rows in shown.items() if any(row.disabled for row in rows)}
        source = status.source
        for name, rows in shown.items():
            key = SettingKey(Kind.DISABLED, name)
            record = SettingRecord(key, name in disabled, placed.position, Origin.OUTPUT, time, source)
            if name in disabled:
                yield _with_disabling_holders(data, record, snapshot, name, disabled)
            elif has_flags and (status.is_cib or any(row.runs or row.managed is not None for row in rows)):
                yield record
            elif any(row.runs for row in rows):
                yield record._replace(origin=Origin.SIGN)


def _with_disabling_holders(
    data: ClusterData, record: SettingRecord, snapshot: Snapshot, name: str, disabled: set[str]
) -> SettingRecord:
    """Return `record` with the elements whose target-role disables the primitive `name`, or may do so.

    `disabled` has all primitives that `snapshot` shows as disabled. The first case that applies decides:

    1. The configuration names the holders.
    2. The status only counts the resource as disabled, without showing it: nothing is added.
    3. A parent is flagged: the outermost such parent is a holder. Its flag hides those of the levels inside it, which
       become suspects.
    4. Otherwise all levels are suspects. If the output does not flag parents, a parent whose primitives are all
       disabled is the likeliest.
    """
    lineage = lineage_of(data)
    levels = lineage.levels(name)
    if configured := configured_holders(data, Kind.DISABLED, name):
        return _with_configured(data, record, configured, _holders(levels, "target-role"))
    if name in snapshot.counted_as_disabled:  # it shows neither the resource nor its parents
        return record
    if flagged := [level for level in levels[1:] if "disabled" in _flags_of(snapshot, level)]:
        hidden = _holders(levels[: levels.index(flagged[-1])], "target-role")
        return record._replace(holders=_holders(flagged[-1:], "target-role"), suspects=hidden)
    parents = [] if _version_of(snapshot) >= _FLAGS_PARENTS and snapshot.format != "cib" else levels[:0:-1]
    wholly_disabled = [parent for parent in parents if disabled.issuperset(lineage.primitives(parent))]
    return record._replace(suspects=_holders([*wholly_disabled, *levels], "target-role"))


def demoted_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield the clones that a status in `data` shows with the target-role Unpromoted, or with a promoted instance."""
    for placed in placed_statuses(data):
        snapshot = placed.status.snapshot
        for name, rows in shown_resources(placed.status).items():
            record = _record(placed, SettingKey(Kind.DEMOTED, name), value=True)
            levels = lineage_of(data).levels(name)
            if any(f"target-role:{role}" in _flags_of(snapshot, name) for role in UNPROMOTED):
                yield record._replace(suspects=_holders(levels[::-1], "target-role"))
            elif any(row.role in PROMOTED for row in rows):
                yield record._replace(value=False, origin=Origin.SIGN)


def unmanaged_records(data: ClusterData, is_in_maintenance: Callable[[Position], bool]) -> Iterator[SettingRecord]:
    """Yield what each status in `data` shows as managed or not, unless `is_in_maintenance` says that of the cluster.

    The last CIB has the meta attributes, which count even where a maintenance mode or a failure hides their effect.
    """
    last_cib = next((placed for placed in reversed(placed_statuses(data)) if placed.status.is_cib), None)
    for placed in placed_statuses(data):
        status, snapshot = placed.status, placed.status.snapshot
        are_flags_telling = not (snapshot.input_name or is_in_maintenance(placed.position))
        if not are_flags_telling and placed is not last_cib:
            continue
        for name, rows in shown_resources(status).items():
            key = SettingKey(Kind.UNMANAGED, name)
            is_configured = placed is last_cib and configured_holders(data, Kind.UNMANAGED, name)
            is_flagged = any(_is_unmanaged_by_itself(row, status.node_states.get(row.node or "", "")) for row in rows)
            if is_configured or (are_flags_telling and is_flagged):
                yield _with_unmanaging_holders(data, _record(placed, key, value=True), snapshot, name)
            elif are_flags_telling and all(row.managed for row in rows):
                yield _record(placed, key, value=False)


def _is_unmanaged_by_itself(row: ResourceState, node_state: str) -> bool:
    """Say whether `row` is unmanaged for a reason other than a failure or the maintenance of the node."""
    return row.managed is False and not (row.failed or row.blocked or "maintenance" in node_state)


def _with_unmanaging_holders(data: ClusterData, record: SettingRecord, snapshot: Snapshot, name: str) -> SettingRecord:
    """Add to `record` which elements may have is-managed or maintenance set for the primitive `name`."""
    levels = lineage_of(data).levels(name)
    flagged = [level for level in levels[:0:-1] if _flags_of(snapshot, level) & {"unmanaged", "maintenance"}]
    attributes = ["is-managed", "maintenance"]
    if "maintenance" in _flags_of(snapshot, name):
        attributes = ["maintenance"]
    elif _version_of(snapshot) >= _FLAGS_MAINTENANCE and snapshot.format != "cib":
        attributes = ["is-managed"]
    suspects = [*_holders([*flagged, *levels], attribute) for attribute in attributes]
    return _with_configured(data, record, configured_holders(data, Kind.UNMANAGED, name), tuple(suspects))


def _with_configured(
    data: ClusterData, record: SettingRecord, configured: tuple[Holder, ...], suspects: tuple[Holder, ...]
) -> SettingRecord:
    """Return `record` with the `configured` holders.

    In a pasted session the configuration may be out of date, so these holders only go first among the `suspects`.
    """
    if configured and not transcripts_of(data):
        return record._replace(holders=configured)
    return record._replace(suspects=tuple(dict.fromkeys((*configured, *suspects))))


def _record(placed: PlacedStatus, key: SettingKey, *, value: bool) -> SettingRecord:
    status, position = placed
    return SettingRecord(key, value, position, Origin.OUTPUT, Bounds(None, status.time_us), status.source)


def _holders(owners: list[str], attribute: str) -> tuple[Holder, ...]:
    return tuple(Holder(owner, attribute) for owner in dict.fromkeys(owners))


def _flags_of(snapshot: Snapshot, name: str) -> frozenset[str]:
    return snapshot.marks.flags[name][0] if name in snapshot.marks.flags else frozenset()


def _version_of(snapshot: Snapshot) -> tuple[int, ...]:
    """Return the version of Pacemaker that printed `snapshot`; empty if unknown."""
    return tuple(map(int, re.findall(r"\d{1,9}", snapshot.cluster.versions.get("pacemaker", ""))[:3]))
