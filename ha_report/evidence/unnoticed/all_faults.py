"""Chooses the fault of each running instance, and says what it means for clients."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import states_of
from ha_report.cluster.model.client_path import Question
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, base_name
from ha_report.cluster.model.service_state import AilingInstance
from ha_report.evidence.unnoticed.from_node import (
    mount_faults,
    postgresql_messages,
    process_faults,
    setting_faults,
    slot_faults,
    space_faults,
)
from ha_report.evidence.unnoticed.from_samples import sampled_faults
from ha_report.evidence.unnoticed.model import PAUSES, Ailment, UnnoticedFault
from ha_report.evidence.unnoticed.refused_clients import refusal_runs
from ha_report.history.client_path.paths import faults_of
from ha_report.history.client_path.tried import taken_addresses
from ha_report.history.nodes.database_samples import database_looks

_ORDER = list(Ailment)
_MAY_STILL_SERVE = (
    Ailment.SUSPENDED,
    Ailment.READ_ONLY,
    Ailment.NO_SPACE,
    Ailment.AT_LIMIT,
    Ailment.SILENT,
    Ailment.REFUSES_CLIENTS,
)


@per_cluster
def unnoticed_faults(data: ClusterData) -> dict[tuple[str, str], UnnoticedFault]:
    """Return the fault that best explains each ailing instance, by resource and node."""
    faults: dict[tuple[str, str], UnnoticedFault] = {}
    if not (data.collected or database_looks(data)):
        return faults
    for row in data.resources:
        if row.node and row.role in ("Started", *PROMOTED, *UNPROMOTED) and not row.failed:
            found = _faults_of(data, base_name(row.id), row.node)
            if fault := min(found, key=lambda each: _ORDER.index(each.ailment), default=None):
                faults[base_name(row.id), row.node] = fault
    return faults


def _faults_of(data: ClusterData, resource: str, node: str) -> Iterator[UnnoticedFault]:
    """Yield the faults of an instance.  A server's answer overrules what its processes and its log suggest."""
    looks, messages = database_looks(data), postgresql_messages(data, resource, node)
    look = looks.get((resource, node))
    refusals = [run for run in refusal_runs(data) if (run.resource, run.node, run.end) == (resource, node, None)]
    if look:
        refuses_at_limit = any(run.first.row.limit == "connections" for run in refusals)
        for fault in sampled_faults(look, {peer: each for (name, peer), each in looks.items() if name == resource}):
            is_proved = fault.ailment is Ailment.AT_LIMIT and refuses_at_limit
            yield fault._replace(ailment=Ailment.NO_SLOTS) if is_proved else fault
    if not (look and look.last.text("connections")):
        yield from process_faults(data, resource, node)
        yield from slot_faults(data, messages)
    if not (look and look.has_answered) or look.last.text("replay_paused") == "true":
        yield from setting_faults(messages)
    yield from mount_faults(data, resource, node)
    yield from space_faults(data, resource, node)
    for run in refusals:
        yield UnnoticedFault(Ailment.REFUSES_CLIENTS, run.proof, time_us=run.first.time_us)


def stops_clients(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether the fault of an instance surely keeps clients from their work."""
    is_replica = any(row.node == node and row.role in UNPROMOTED for row in states_of(data, resource))
    return not is_replica and unnoticed_faults(data)[resource, node].ailment not in (*_MAY_STILL_SERVE, *PAUSES)


def ailing_instances(data: ClusterData) -> tuple[AilingInstance, ...]:
    """Return the instances for the state.  A standby that has only paused its replay still serves."""
    ailing = (
        AilingInstance(resource, node, stops_clients(data, resource, node))
        for (resource, node), fault in unnoticed_faults(data).items()
        if fault.ailment not in PAUSES
    )
    held_twice = (path for path, _ in (*faults_of(data, Question.ALONE), *taken_addresses(data)) if not path.is_cut)
    return *ailing, *(AilingInstance(path.resource, path.node, stops_clients=False) for path in held_twice)
