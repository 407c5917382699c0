"""How much of a long history of the configuration is read, and the notes that say so."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_of
from ha_report.common.translation import Phrase
from ha_report.history.changes.revisions import saved_configurations

MAX_COMPARED_CIBS = 200  # if there are more, half are the latest ones and half are evenly spaced
MAX_DIFFS = 5000  # agents that keep their state in the CIB make one a minute


def notes_on_limits(data: ClusterData) -> Iterator[str]:
    """Yield a sentence for each limit that leaves older changes out."""
    diffs = sum(event.time_us is not None for event in events_of(data, "cib-diff"))
    if diffs > MAX_DIFFS:
        yield Phrase(
            "Of {count} CIB diffs in the logs, only the latest {most} were read. Use --to to see earlier changes.",
            count=f"{diffs:,}",
            most=f"{MAX_DIFFS:,}",
        )
    if (versions := len(saved_configurations(data))) > MAX_COMPARED_CIBS:
        yield Phrase(
            "Of {count} saved versions of the configuration, only the latest {most} were compared one by one. Earlier changes may be missing or have only approximate times.",
            count=f"{versions:,}",
            most=f"{MAX_COMPARED_CIBS // 2:,}",
        )
