"""Chooses which cluster to report on when the files cover several, and adds notes about the others."""

from typing import NamedTuple

from ha_report.cluster.canonical_names import aliases_among, domain_of, domains_with_namesakes, rename_nodes
from ha_report.cluster.cluster_data import Readings, Window
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.errors import UserError
from ha_report.reading.build import build
from ha_report.reading.multiple_clusters import (
    DetectedCluster,
    clusters_in,
    readings_by_cluster,
    without_other_clusters,
)
lazy from ha_report.diagnosis.engine import findings_of
lazy from ha_report.incidents.service_state import service_state


class _Severity(NamedTuple):
    """A sort key for how badly a cluster is affected; greater is worse."""

    has_outage: bool
    has_lasting_trouble: bool  # such as a node that is down
    has_error: bool
    has_failure: bool
    latest_us: int  # time of the latest error, or else of the latest finding


def select_cluster(readings: Readings, window: Window, wanted: str | None) -> Readings:
    """Return the readings of the cluster whose name or node is `wanted`, by default of the worst affected cluster.

    Raises UserError if the files have no such cluster.
    """
    clusters = clusters_in(readings)
    domains = domains_with_namesakes(filter(None, {event.writer for event in readings.events}))
    if not clusters:
        if wanted is not None and not _only_cluster(readings).is_called(wanted):
            raise UserError(
                f"The files contain no cluster or node {wanted!r}.\nThey cover a single cluster: omit --cluster."
            )
        return _with_node_names(readings, domains)
    candidates = [cluster for cluster in clusters if wanted is None or cluster.is_called(wanted)]
    if not candidates:
        choices = ", ".join(cluster.name or cluster.nodes[0] for cluster in clusters)
        raise UserError(
            f"The files contain no cluster or node {wanted!r}.\nUse --cluster with one of these: {choices}."
        )
    parts = [_with_node_names(part, domains) for part in readings_by_cluster(readings, clusters)]
    severities = {cluster: _severity_of(part, window) for cluster, part in zip(clusters, parts, strict=True)}
    chosen = max(candidates, key=severities.__getitem__)
    others = sorted(
        (cluster for cluster in clusters if cluster is not chosen), key=severities.__getitem__, reverse=True
    )
    selected = _with_node_names(without_other_clusters(readings, clusters, chosen), domains)
    caveat = Phrase(
        "only the cluster of {nodes}, one of {count} in these files (select with --cluster)",
        nodes=listed(chosen.nodes),
        count=len(clusters),
    )
    selected.caveats = [caveat, *readings.caveats]
    selected.notes = [*(_note(cluster, severities[cluster]) for cluster in others), *readings.notes]
    selected.note_kinds = readings.note_kinds
    return selected


def _with_node_names(readings: Readings, domains: set[str]) -> Readings:
    """Give the hosts of `domains`, which kept their full names until the cluster was chosen, the cluster's names for them."""
    if domains:
        hosts = {event.writer for event in readings.events} | {entry.node for entry in readings.inputs}
        unnamed = {host for host in hosts if host and domain_of(host) in domains}
        # An event without a node in its text has that of its writer.
        nodes = {event.node for event in readings.events if event.node and event.node != event.writer}
        rename_nodes(readings, aliases_among(unnamed, nodes))
    return readings


def _only_cluster(readings: Readings) -> DetectedCluster:
    hosts = {host for event in readings.events for host in (event.writer, event.node) if host}
    hosts |= {node.name for snapshot in readings.snapshots for node in snapshot.nodes}
    hosts |= {snapshot.cluster.name for snapshot in readings.snapshots if snapshot.cluster.name}
    return DetectedCluster((), frozenset(hosts), None)


def _severity_of(readings: Readings, window: Window) -> _Severity:
    data = build([], readings, window)
    state, findings = service_state(data), findings_of(data)
    errors = [finding for finding in findings if finding.severity == "error"]
    times = (int(finding.time.timestamp() * 1e6) for finding in errors or findings if finding.time)
    return _Severity(
        bool(state.outages),
        state.has_trouble,
        bool(errors),
        bool(data.failed_operations),
        max(times, default=0),
    )


def _note(cluster: DetectedCluster, severity: _Severity) -> str:
    words = {"nodes": listed(cluster.nodes), "name": cluster.name or cluster.nodes[0]}
    if severity.has_lasting_trouble or severity.has_error or severity.has_failure:
        return Phrase(
            "The cluster of {nodes} also had problems. It is not covered here; --cluster {name} reports on it.", **words
        )
    return Phrase("The cluster of {nodes} is not covered here; --cluster {name} reports on it.", **words)
