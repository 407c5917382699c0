"""Reads, on demand, a collected file whose sections each begin with a line "==> NAME"."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence

_HEADING, _MAX_LINES = "==> ", 5000


@per_cluster
def collected_sections(data: ClusterData, node: str, name: str) -> dict[str, list[Evidence]]:
    """Return the lines below each heading of the file with that name."""
    sections: dict[str, list[Evidence]] = {}
    for file in (entry.path for entry in data.current_inputs if entry.node == node and entry.path.endswith(f"/{name}")):
        lines: list[Evidence] = []
        for line in data.quotes.line_range(file, 1, _MAX_LINES):
            if line.text.startswith(_HEADING):
                lines = sections[line.text.removeprefix(_HEADING)] = []
            elif line.text:
                lines.append(line)
    return sections


def collected_lines(data: ClusterData, node: str, name: str) -> list[Evidence]:
    """Return the first lines of a node's files with that name."""
    named = (entry for entry in data.current_inputs if entry.path.endswith(f"/{name}"))
    files = (entry.path for entry in named if entry.node == node or f"/{entry.path}".endswith(f"/{node}/{name}"))
    return [*data.quotes.line_range(file, 1, _MAX_LINES) for file in files]
