"""Reads the last lines of files that a person selected, such as a paste or a single log, as opposed to a bundle."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence, InputFile
from ha_report.logs.reader.positions import last_lines

_TAIL_LINES = 1000  # lines before the end of a file; further back, only the lines around a trouble are read again
_MAX_COMPRESSED_LINES = 10_000  # a longer compressed file is not unpacked a second time


@per_cluster
def pasted_text(data: ClusterData) -> dict[str, list[Evidence]]:
    """Return the last lines of each file that no collector collected, without routine lines of cron and logins."""
    pasted_files = (entry for entry in data.inputs if entry.skipped is None and entry.path not in data.collected)
    return {entry.path: _last_lines(data, entry) for entry in pasted_files}


def _last_lines(data: ClusterData, entry: InputFile) -> list[Evidence]:
    if entry.lines > _MAX_COMPRESSED_LINES and data.quotes.is_compressed(entry.path):
        return []
    lines = last_lines(data, entry.path, _TAIL_LINES)
    return [line for line in lines if line.text]
