"""Says which failed operations a clean-up for one operation reaches.

Source: clear_rsc_failures() in Pacemaker's tools/crm_resource_runtime.c.  pcs and crm_failcount pass the options on.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.cluster.model.transcript import ShownStatus
from ha_report.history.settings.model import SettingKey, key_of_failure
from ha_report.knowledge.actions import Action, Verb

_COUNTED_OPERATIONS = ("start", "stop", "promote", "demote")  # update_failcount() also counts recurring operations


def selects_operation(data: ClusterData, clean_up: Action, failed: FailedOperation) -> bool:
    """Say whether the operation and the interval that `clean_up` names, if any, can be those of `failed`.

    The interval defaults to 0, so "monitor" alone selects probes, and no recurring monitor.
    """
    if clean_up.name is None:
        return True
    if clean_up.name.lower() != (failed.operation or "start"):  # the likeliest, if no line names one
        return False
    interval_ms = parse_duration_ms(clean_up.interval or "0") or 0
    if failed.interval_ms is not None:
        return interval_ms == failed.interval_ms
    if failed.operation != "monitor":
        return interval_ms == 0
    configured = _monitor_intervals_ms(data, base_name(failed.resource))
    return interval_ms in configured if configured else interval_ms > 0


def _monitor_intervals_ms(data: ClusterData, name: str) -> set[int]:
    resource = resource_of(data, name)
    operations = resource.operations if resource else ()
    return {row.interval_ms for row in operations if row.name == "monitor" and row.interval_ms}


def keys_spared_by(data: ClusterData, action: Action) -> frozenset[SettingKey]:
    """Return the keys of the failures that `action` leaves on record because of their interval, which no key has."""
    if action.verb is not Verb.CLEAR_FAILURES or action.name is None:
        return frozenset()
    named = [failed for failed in data.failed_operations if failed.operation == action.name]
    selected = {key_of_failure(failed) for failed in named if selects_operation(data, action, failed)}
    return frozenset(map(key_of_failure, named)) - selected


def keys_erased_with_history(
    data: ClusterData, action: Action, patterns: Sequence[SettingKey], status: ShownStatus
) -> list[SettingKey]:
    """Return the keys of the failures in `status` that `action` ends, whichever operation its `patterns` name.

    If a clean-up selects one failure, it erases the resource's whole history on that node.  The fail counts of other
    operations stay, unless the clean-up names no resource.  A failure that keeps its count still needs a clean-up.
    """
    if action.verb is not Verb.CLEAR_FAILURES or action.name is None:
        return []
    lines = set(status.failures)
    listed = [failed for failed in data.failed_operations if not lines.isdisjoint(failed.sources)]
    selected = [key_of_failure(failed) for failed in listed if selects_operation(data, action, failed)]
    places = {(key.resource, key.node) for key in selected if any(pattern.covers(key) for pattern in patterns)}
    counted = {key_of_failure(failed) for failed in listed if action.resource and _has_fail_count(failed)}
    return [key for key in map(key_of_failure, listed) if (key.resource, key.node) in places and key not in counted]


def _has_fail_count(failed: FailedOperation) -> bool:
    """Say whether `failed` may have raised a fail count.  A probe or a migration does not."""
    return failed.operation in _COUNTED_OPERATIONS or failed.interval_ms != 0
