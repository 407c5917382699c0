"""Decides which bundles are of one cluster.  Many clusters have a node01, and many are called "hacluster"."""

from collections.abc import Sequence
from collections.abc import Set as AbstractSet
from typing import NamedTuple

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.reading.series.bundles import Bundle


class _Marks(NamedTuple):
    """What tells a cluster from another; empty or None if a bundle does not show it."""

    names: set[str]
    uuids: set[str]
    addresses: set[str]
    resources: set[str]
    epoch: int | None
    results: set[tuple[object, ...]]  # of operations, with their times
    action_times_us: set[int]  # of the last starts and stops that its CIBs record
    time_us: int


def by_cluster(bundles: Sequence[Bundle]) -> list[list[Bundle]]:
    """Group bundles that are in order of time."""
    marks = {bundle: _marks_of(bundle.readings, bundle.time_us) for bundle in bundles}
    clusters: list[list[Bundle]] = []
    for bundle in bundles:
        fitting = [cluster for cluster in clusters if _continues(marks[cluster[-1]], marks[bundle])]
        if fitting:
            max(fitting, key=lambda cluster: len(marks[cluster[-1]].results & marks[bundle].results)).append(bundle)
        else:
            clusters.append([bundle])
    return clusters


def cluster_names(readings: Readings) -> set[str]:
    """Return the names that the statuses and corosync give the cluster."""
    names = {snapshot.cluster.name for snapshot in readings.snapshots}
    return set(filter(None, names | {stack.cluster_name for stack in _stacks(readings)}))


def _continues(earlier: _Marks, later: _Marks) -> bool:
    """Say whether two bundles share a part of their history, or else agree on how the cluster is set up."""
    if _differ(earlier.names, later.names) or _differ(earlier.uuids, later.uuids):
        return False
    if earlier.results & later.results:
        return True
    is_set_up_anew = earlier.epoch is not None and later.epoch is not None and later.epoch < earlier.epoch
    if is_set_up_anew or _has_other_past(earlier, later) or _differ(earlier.addresses, later.addresses):
        return False
    if earlier.uuids & later.uuids:
        return True
    if fewer := min(len(earlier.resources), len(later.resources)):
        return 2 * len(earlier.resources & later.resources) > fewer
    return bool(earlier.names & later.names)


def _has_other_past(earlier: _Marks, later: _Marks) -> bool:
    """Say whether the later CIB records actions from before the earlier one, which has none of them."""
    past = {time_us for time_us in later.action_times_us if time_us < earlier.time_us - ONE_COLLECTION}
    return _differ(earlier.action_times_us, past)


def _differ(first: AbstractSet[object], second: AbstractSet[object]) -> bool:
    return bool(first and second) and first.isdisjoint(second)


def _stacks(readings: Readings) -> list[StackFacts]:
    return [file.facts for file in readings.facts if isinstance(file.facts, StackFacts)]


def _marks_of(readings: Readings, time_us: int) -> _Marks:
    stacks = _stacks(readings)
    statuses = [snapshot for snapshot in readings.snapshots if not snapshot.input_name]
    agents = {base_name(row.id): row.agent or "" for status in statuses for row in status.resources}
    return _Marks(
        names=cluster_names(readings),
        uuids={row.value for stack in stacks for row in stack.settings if row.name == "totem.cluster_uuid"},
        addresses={address for stack in stacks for node in stack.nodes for address in node.addresses},
        # Fence devices are often named after the nodes.
        resources={name for name, agent in agents.items() if not agent.startswith("stonith:")},
        epoch=max(
            (status.revision.epoch for status in statuses if status.revision and status.shows_state), default=None
        ),
        action_times_us={action.time_us for status in statuses for action in status.last_actions.values() if action},
        time_us=time_us,
        results={
            (record.node, record.resource, record.operation, record.call, record.time_us)
            for record in readings.records
            if record.time_us
        },
    )
