"""Builds the state lines on what was checked beyond Pacemaker's status, and on what an all-clear rests on.

An "all-clear" is the line "Nothing is down". An "instance" is a (resource, node) pair. It is "ailing" if the cluster
shows it as running, while other evidence says that it does not work.
"""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.service_state import ServiceState
from ha_report.common.translation import Phrase
from ha_report.evidence.unnoticed.all_faults import unnoticed_faults
from ha_report.evidence.unnoticed.model import PAUSES
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind, ids_of
from ha_report.incidents.check_records import database_checks
from ha_report.incidents.client_services import service_name
from ha_report.incidents.monitor_records import running_without_monitor
from reports.summary.answer_data import StateLine
from reports.text.formatting import list_text


def ailing_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield lines on the instances that are running, but fail clients, may not work, or have replay paused."""
    failing, suspect = [], []
    for ailing in state.ailing:
        instance = (ailing.resource, ailing.node)
        if ailing.stops_clients:
            failing.append(instance)
        else:
            suspect.append(instance)
    paused = [instance for instance, fault in unnoticed_faults(data).items() if fault.ailment in PAUSES]
    if failing:
        label = Phrase("Running, but failing its clients")
        yield StateLine("bad", label, _instances_text(failing), _run_ids(data, failing))
    if suspect:
        label = Phrase("Running, but may not work")
        yield StateLine("doubtful", label, _instances_text(suspect), _run_ids(data, suspect))
    if paused:
        yield StateLine("doubtful", Phrase("Replay paused"), _instances_text(paused), _run_ids(data, paused))


def all_clear_basis(data: ClusterData) -> str:
    """Return what "Nothing is down" rests on."""
    sources = Phrase("Pacemaker's monitors")
    if names := unchecked_names(data):
        sources = Phrase("Pacemaker's monitors (which may not cover {names})", names=list_text(names))
    if answered := database_checks(data).answered:
        sources = Phrase("{monitors} and a status query to {names}", monitors=sources, names=list_text(answered))
    return Phrase("according to {sources}; client access was not tested", sources=sources)


def unchecked_names(data: ClusterData) -> list[str]:
    """Return what is shown as running, although no monitor may have looked at it."""
    unmanaged = unmanaged_service_names(data)
    return [*unmanaged, *(name for name in running_without_monitor(data) if service_name(data, name) not in unmanaged)]


def unmanaged_service_names(data: ClusterData) -> list[str]:
    """Return the services that are shown as running, but that the cluster does not manage."""
    names = []
    for row in data.resources:
        is_running = row.runs and not row.failed
        if is_running and row.managed is False:
            resource = base_name(row.id)
            if is_user_service(data, resource):
                names.append(service_name(data, resource))
    return list(dict.fromkeys(names))


def unasked_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield the databases that the collector could not query, a line for each reason."""
    for reason, instances in database_checks(data).unasked.items():
        text = Phrase("{names} ({reason})", names=_instances_text(instances), reason=reason)
        yield StateLine("plain", Phrase("Not looked at"), text, _run_ids(data, instances))


def _instances_text(instances: Iterable[tuple[str, str]]) -> str:
    nodes_by_resource: dict[str, list[str]] = {}
    for resource, node in instances:
        nodes_by_resource.setdefault(resource, []).append(node)
    texts = []
    for resource, nodes in nodes_by_resource.items():
        texts.append(Phrase("{resource} on {node}", resource=resource, node=list_text(nodes)))
    return Phrase.joined(texts, "; ")


def _run_ids(data: ClusterData, instances: Iterable[tuple[str, str]]) -> tuple[str, ...]:
    """Return the id of the last run of each instance."""
    runs = {(run.resource, run.node): run for run in facts_of(data, FactKind.RAN)}
    return ids_of(*(runs.get(instance) for instance in instances))
