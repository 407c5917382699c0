"""Gives a title its clause on the present state of resources or nodes.

A state is asserted only if a fact shows it for each of them at the end of the files.  Otherwise the clause says no more
than how the cluster lists them, or what it refuses to do.  A `label` is printed in place of the list of names.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.present_state import present_state


def stopped_clause(data: ClusterData, names: Sequence[str], label: str | None = None) -> Phrase:
    """Return "web is stopped"."""
    label = label or abbreviated_list(names)
    if not _holds_for_resources(data, names, FactKind.DOWN):
        return _listed_as(label, "Stopped")
    return Phrase.counted("{resources} is stopped", "{resources} are stopped", len(names), resources=label)


def not_started_clause(
    data: ClusterData, names: Sequence[str], label: str | None = None, *, count: int | None = None
) -> Phrase:
    """Return "web is not started", for resources that the cluster refuses to start.  `label` has `count` names."""
    label = label or abbreviated_list(names)
    if not _holds_for_resources(data, names, FactKind.DOWN):
        return Phrase("{resources} cannot be started", resources=label)
    return Phrase.counted(
        "{resources} is not started", "{resources} are not started", count or len(names), resources=label
    )


def unpromoted_clause(data: ClusterData, name: str, label: str | None = None) -> Phrase:
    """Return "No instance of db is promoted"."""
    if not _holds_for_resources(data, [name], FactKind.NOT_PROMOTED):
        return Phrase("No instance of {clone} is shown as promoted", clone=label or name)
    return Phrase("No instance of {clone} is promoted", clone=label or name)


def running_clause(data: ClusterData, names: Sequence[str], nodes: Sequence[str]) -> Phrase:
    """Return "web runs on red"."""
    hosts = {run.node for run in present_state(data).facts_of_services(names, FactKind.RAN)}
    if not (hosts.issuperset(nodes) and _holds_for_resources(data, names, FactKind.RAN)):
        return _listed_as(listed(names), "Started") + Phrase(" on {nodes}", nodes=listed(nodes))
    words = {"resources": listed(names), "node": listed(nodes)}
    return Phrase.counted("{resources} runs on {node|a node}", "{resources} run on {node|a node}", len(names), **words)


def offline_clause(data: ClusterData, nodes: Sequence[str]) -> Phrase:
    """Return "red is offline"."""
    if not _holds_for_nodes(data, nodes, FactKind.ABSENT):
        return _listed_as(listed(nodes), "offline")
    return Phrase.counted("{nodes} is offline", "{nodes} are offline", len(nodes), nodes=listed(nodes))


def online_clause(data: ClusterData, node: str) -> Phrase:
    """Return "red is online"."""
    if not _holds_for_nodes(data, [node], FactKind.MEMBER):
        return _listed_as(node, "online")
    return Phrase("{node} is online", node=node)


def standby_clause(data: ClusterData, nodes: Sequence[str]) -> Phrase:
    """Return "red is in standby"."""
    if not _holds_for_nodes(data, nodes, FactKind.STANDBY):
        return _listed_as(listed(nodes), "standby")
    return Phrase.counted("{nodes} is in standby", "{nodes} are in standby", len(nodes), nodes=listed(nodes))


def maintenance_clause(data: ClusterData, nodes: Sequence[str]) -> Phrase:
    """Return "red is in maintenance"."""
    if not _holds_for_nodes(data, nodes, FactKind.MAINTENANCE):
        return _listed_as(listed(nodes), "maintenance")
    return Phrase.counted("{nodes} is in maintenance", "{nodes} are in maintenance", len(nodes), nodes=listed(nodes))


def outside_clause(data: ClusterData, node: str) -> Phrase:
    """Return "red is up but outside the cluster", for a machine that is known to run."""
    if not _holds_for_nodes(data, [node], FactKind.ABSENT):
        return Phrase("{node} is up, but is not known to be in the cluster", node=node)
    return Phrase("{node} is up but outside the cluster", node=node)


def split_clause(data: ClusterData, nodes: Sequence[str]) -> Phrase:
    """Return "red and blue are running as separate clusters"."""
    if not present_state(data).facts(FactKind.SPLIT):
        return Phrase("{nodes} last reported separate clusters", nodes=listed(nodes))
    return Phrase("{nodes} are running as separate clusters", nodes=listed(nodes))


def no_quorum_clause(data: ClusterData, node: str) -> Phrase:
    """Return "red has no quorum"."""
    if not any(node in (fact.node, *fact.others) for fact in present_state(data).facts(FactKind.NO_QUORUM)):
        return Phrase("{node} last reported no quorum", node=node)
    return Phrase("{node} has no quorum", node=node)


def despite_running(data: ClusterData, state: Phrase, name: str) -> Phrase:
    """Append "although it is running on red" to the state of a resource, if it is known to run."""
    nodes = [run.node for run in present_state(data).facts_of_services([name], FactKind.RAN) if run.node]
    if not nodes:
        return state
    return Phrase("{state}, although it is running on {nodes}", state=state, nodes=listed(sorted(set(nodes))))


def _holds_for_resources(data: ClusterData, names: Sequence[str], kind: FactKind) -> bool:
    return all(present_state(data).facts_of_services([name], kind) for name in names)


def _holds_for_nodes(data: ClusterData, nodes: Sequence[str], kind: FactKind) -> bool:
    return all(present_state(data).facts_of_nodes([node], kind) for node in nodes)


def _listed_as(names: str, state: str) -> Phrase:
    """Quote Pacemaker's word for a state, which is not translated."""
    return Phrase('{names} last had the status "{state}"', names=names, state=state)
