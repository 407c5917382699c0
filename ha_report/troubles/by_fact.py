"""Looks up a trouble by the id of its fact, which is how a finding, being plain data, refers to it."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.nodes.partitions import Partition
from ha_report.cluster.operations.model import Failure
from ha_report.copies.gaps import replication_gaps
from ha_report.copies.model import ReplicationGap
from ha_report.facts.episodes import Episode, episodes, fact_of_boot
from ha_report.facts.of_cluster import split_facts
from ha_report.facts.of_daemons import death_facts
from ha_report.facts.of_failures import failed_facts
from ha_report.history.reboot_causes import BootEnd, boot_ends
from ha_report.results.finding import DaemonReports
from ha_report.troubles.from_failures import trouble_of_daemon, trouble_of_failure
from ha_report.troubles.from_lost_nodes import trouble_of_boot, trouble_of_episode, trouble_of_split
from ha_report.troubles.from_replicas import trouble_of_gap
from ha_report.troubles.model import Trouble

_Origin = Failure | DaemonReports | Episode | Partition | BootEnd | ReplicationGap


@per_cluster
def trouble_with_id(data: ClusterData, trouble_id: str | DaemonReports) -> Trouble | None:
    """Return the trouble of a failed operation, a daemon, a node's absence, a split or a boot; else None."""
    origin = trouble_id if isinstance(trouble_id, DaemonReports) else _origins(data).get(trouble_id)
    if origin is None:
        return None
    if isinstance(origin, Failure):
        return trouble_of_failure(data, origin)
    if isinstance(origin, DaemonReports):
        return trouble_of_daemon(data, origin)
    if isinstance(origin, ReplicationGap):
        return trouble_of_gap(data, origin)
    if isinstance(origin, Episode):
        return trouble_of_episode(data, origin)
    if isinstance(origin, Partition):
        return trouble_of_split(data, origin)
    return trouble_of_boot(data, origin)


@per_cluster
def _origins(data: ClusterData) -> dict[str, _Origin]:
    origins: dict[str, _Origin] = {fact.id: failure for failure, fact in failed_facts(data).items()}
    origins |= {fact.id: DaemonReports((report,)) for report, fact in death_facts(data).items()}
    origins |= {fact.id: partition for partition, fact in split_facts(data).items() if partition}
    for episode in episodes(data).values():
        origins.setdefault(episode.fact.id, episode)
    for end in boot_ends(data).values():
        origins[fact_of_boot(data, end.boot).id] = end
    origins |= {gap.id: gap for gap in replication_gaps(data)}
    return origins
