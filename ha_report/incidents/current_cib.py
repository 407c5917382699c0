"""Decides whether the newest CIB still describes the cluster at the end of the files."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.history.last_state import is_node_up
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Kind, Setting, SettingKey, SettingRecord
from ha_report.incidents.client_services import services_of
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib_at_time import EvaluatedCib, latest_evaluation
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.rehearsal.edits import recorded_failures
from ha_report.placement.rehearsal.settled_cluster import SettledCluster, places_in, settled
from ha_report.placement.settings import resource_named


@per_cluster
def current_cib(data: ClusterData) -> SettledCluster | None:
    """Return the newest CIB after the scheduler has settled; None if there is no CIB, or later records disagree.

    The CIB is out of date if a setting has changed since, if a typed command would still change it, or if it disagrees
    with the present state on whether a resource is stopped or a node is up.
    """
    evaluation = latest_evaluation(data)
    if evaluation is None or next(_contradictions(data, evaluation), None):
        return None
    state, recorded = settled(evaluation.placement), places_in(evaluation.placement.cluster)
    if state.after(present_state(data).settings.requests) is not state:
        return None
    for service in services_of(data):
        for name in service.resources:
            is_stopped = present_state(data).is_stopped(name)
            if is_stopped is None:
                continue
            is_stopped_in_cib = name not in recorded
            is_stopped_once_settled = name not in state.places
            if is_stopped not in (is_stopped_in_cib, is_stopped_once_settled):
                return None
    for node in state.cluster.nodes:
        # The state of any other node is in motion, or not the membership's to tell.
        is_plain_member = not (node.is_remote or node.unclean or node.pending)
        if is_plain_member and is_node_up(data, node.name) not in (None, node.online):
            return None
    return state


def _contradictions(data: ClusterData, cib: EvaluatedCib) -> Iterator[SettingKey]:
    """Yield the settings for which `cib` has another value than a later record."""
    settings = present_state(data).settings
    for kind in (Kind.STANDBY, Kind.MAINTENANCE, Kind.DISABLED, Kind.BAN, Kind.PREFERENCE):
        for key, setting in settings.matching(SettingKey(kind, None, None, None)).items():
            if setting.value is None or setting.last is None:
                continue
            if _is_later(setting.last, cib) and _value_in(cib.placement.cluster, key) not in (None, setting.value):
                yield key
    for resource, node in recorded_failures(cib.placement.cluster):
        pattern = SettingKey(Kind.FAILURE, resource, node, None)
        failures = settings.matching(pattern).values()
        if failures and all(_was_cleared_after(each, cib) for each in failures):
            yield pattern


def _was_cleared_after(failure: Setting, cib: EvaluatedCib) -> bool:
    """Say whether `failure` was cleared after `cib`.  Against a CIB with a known time, only a typed command counts."""
    if failure.value is not False or failure.last is None:
        return False
    can_be_ordered = cib.time_us is not None or failure.last.command is not None
    return can_be_ordered and _is_later(failure.last, cib)


def _is_later(record: SettingRecord, cib: EvaluatedCib) -> bool:
    """Say whether `record`, which decides a setting, is later than `cib`.

    A collected CIB is one of the records too, and does not count as later than itself.
    """
    may_be_of_cib = record.source is None or record.source.file == cib.file
    if record.command is None and may_be_of_cib:
        return False
    return cib.time_us is None or record.position.time_us > cib.time_us


def _value_in(cluster: ClusterModel, key: SettingKey) -> bool | None:
    """Return the value of `key` in the CIB of `cluster`; None if that does not tell."""
    node, resource = cluster.node(key.node), resource_named(cluster, key.resource or "")
    match key.kind:
        case Kind.STANDBY if node and not node.standby_on_fail:
            return node.standby
        case Kind.MAINTENANCE if node:
            return node.maintenance
        case Kind.MAINTENANCE if key == CLUSTER_MAINTENANCE:
            return is_on(cluster.options, "maintenance-mode")
        case Kind.DISABLED if resource:
            return resource.meta.get("target-role", "").lower() == "stopped"
        case Kind.BAN | Kind.PREFERENCE if key.name:
            return cluster.document.find("rsc_location", key.name) is not None
    return None
