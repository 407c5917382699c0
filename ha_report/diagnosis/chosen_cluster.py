"""Chooses the cluster to report on where the files have several, and names the others."""

from typing import NamedTuple

from ha_report.errors import UserError
from ha_report.incident.build import build
from ha_report.incident.incident import Readings, Window
from ha_report.incident.multiple_clusters import DetectedCluster, clusters_in, readings_by_cluster, without_others
from ha_report.incident.wording.phrases import listed
from ha_report.placement.intended_stops import present_state
from ha_report.translation import Phrase


class _Trouble(NamedTuple):
    """What is wrong in a cluster; the greater, the graver."""

    has_outage: bool
    has_lasting_trouble: bool  # such as a node that is down
    has_error: bool
    has_failure: bool
    latest_us: int  # of its findings


def of_one_cluster(readings: Readings, window: Window, wanted: str | None) -> Readings:
    """Return the rows of the cluster that has the name or the node `wanted`; without one, of that with most trouble.

    Raises UserError if the files have no such cluster.
    """
    clusters = clusters_in(readings)
    if not clusters:
        if wanted is not None and not _only_cluster(readings).is_called(wanted):
            raise UserError(
                f"The files contain no cluster or node {wanted!r}.\nThey cover a single cluster: omit --cluster."
            )
        return readings
    candidates = [cluster for cluster in clusters if wanted is None or cluster.is_called(wanted)]
    if not candidates:
        choices = ", ".join(cluster.name or cluster.nodes[0] for cluster in clusters)
        raise UserError(
            f"The files contain no cluster or node {wanted!r}.\nUse --cluster with one of these: {choices}."
        )
    parts = readings_by_cluster(readings, clusters)
    troubles = {cluster: _trouble(part, window) for cluster, part in zip(clusters, parts, strict=True)}
    chosen = max(candidates, key=troubles.__getitem__)
    others = sorted((cluster for cluster in clusters if cluster is not chosen), key=troubles.__getitem__, reverse=True)
    own = without_others(readings, clusters, chosen)
    caveat = Phrase(
        "only the cluster of {nodes}, one of {count} in these files (select with --cluster)",
        nodes=listed(chosen.nodes),
        count=len(clusters),
    )
    own.caveats = [caveat, *readings.caveats]
    own.notes = [*(_note(cluster, troubles[cluster]) for cluster in others), *readings.notes]
    return own


def _only_cluster(readings: Readings) -> DetectedCluster:
    hosts = {host for event in readings.events for host in (event.writer, event.node) if host}
    hosts |= {node.name for snapshot in readings.snapshots for node in snapshot.nodes}
    hosts |= {snapshot.cluster.name for snapshot in readings.snapshots if snapshot.cluster.name}
    return DetectedCluster((), frozenset(hosts), None)


def _trouble(readings: Readings, window: Window) -> _Trouble:
    from ha_report.diagnosis.engine import findings_of  # noqa: PLC0415 - reading one cluster needs no rule

    incident = build([], readings, window)
    state, findings = present_state(incident), findings_of(incident)
    errors = [finding for finding in findings if finding.severity == "error"]
    times = (int(finding.time.timestamp() * 1e6) for finding in errors or findings if finding.time)
    return _Trouble(
        bool(state.outages),
        state.has_trouble,
        bool(errors),
        bool(incident.failed_operations),
        max(times, default=0),
    )


def _note(cluster: DetectedCluster, trouble: _Trouble) -> str:
    words = {"nodes": listed(cluster.nodes), "name": cluster.name or cluster.nodes[0]}
    if trouble.has_lasting_trouble or trouble.has_error or trouble.has_failure:
        return Phrase(
            "The cluster of {nodes} also had problems. It is not covered here; --cluster {name} reports on it.", **words
        )
    return Phrase("The cluster of {nodes} is not covered here; --cluster {name} reports on it.", **words)
