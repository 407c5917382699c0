"""Says which failed operations a clean-up for one operation reaches.

Source: clear_rsc_failures() in Pacemaker's tools/crm_resource_runtime.c.  pcs and crm_failcount pass the options on.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.history.settings.model import SettingKey, key_of_failure
from ha_report.knowledge.actions import Action, Verb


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
