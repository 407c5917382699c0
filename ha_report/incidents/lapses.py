"""Gathers the outages that the cluster did not notice.  Any further evidence of downtime enters the segments here."""

from collections.abc import Callable, Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.lapse import Lapse
from ha_report.facts.of_client_paths import unreachable_lapses

_FINDERS: tuple[Callable[[ClusterData], Iterable[Lapse]], ...] = (unreachable_lapses,)


@per_cluster
def lapses_of(data: ClusterData) -> list[Lapse]:
    """Return the lapses of all resources, in order of time.  They may overlap."""
    lapses = (lapse for find in _FINDERS for lapse in find(data))
    return sorted(lapses, key=lambda lapse: lapse.begin.time_us or END_OF_TIME)
