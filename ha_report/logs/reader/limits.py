"""Says which searches of the logs ended at a limit."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.logs.reader.merged_logs import log_reader


def notes_on_searches(data: ClusterData) -> Iterator[str]:
    """Yield a sentence on the logs in `data` that a search has read only in part so far."""
    if logs := sorted(log_reader(data).partly_searched):
        yield Phrase(
            "Searches for clues skipped some lines of {logs}, as there were too many. To see all, use ha-report lines.",
            logs=listed(logs),
        )
