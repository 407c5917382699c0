"""Gathers the outages that the cluster did not notice.  Any further evidence of downtime enters the segments here."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.copies.waiting_commits import waiting_commits
from ha_report.evidence.unnoticed.as_lapses import ailment_lapses, with_refusals
from ha_report.evidence.unnoticed.failed_saves import failed_save_lapses
from ha_report.facts.lapse import Lapse
from ha_report.facts.of_client_paths import unreachable_lapses
from ha_report.incidents.series_lapses import Finder, lapses_in_all_bundles

# These read the logs, which are merged from all bundles.
_FINDERS: tuple[Finder, ...] = (waiting_commits,)
# These read only the nodes' state at the time of collection, so they run on each bundle of a series.
_PRESENT_FINDERS: tuple[Finder, ...] = (ailment_lapses, failed_save_lapses, unreachable_lapses)


@per_cluster
def lapses_of(data: ClusterData) -> list[Lapse]:
    """Return the lapses (outages that the cluster did not notice) in order of time.  Lapses may overlap."""
    lapses: list[Lapse] = []
    for find in _FINDERS:
        lapses += find(data)
    lapses += with_refusals(data, list(lapses_in_all_bundles(data, _PRESENT_FINDERS)))
    return sorted(lapses, key=lambda lapse: lapse.begin.time_us or END_OF_TIME)
