"""Reads a file of a node's bundle whose parts each follow a line "==> NAME", when a look-up asks for it."""

from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import Evidence

_HEADING, _MOST_LINES = "==> ", 5000


@per_incident
def gathered_sections(incident: Incident, node: str, name: str) -> dict[str, list[Evidence]]:
    """Return the lines below each heading of the file with that name."""
    sections: dict[str, list[Evidence]] = {}
    for file in (each.path for each in incident.inputs if each.node == node and each.path.endswith(f"/{name}")):
        lines: list[Evidence] = []
        for line in incident.quotes.stretch(file, 1, _MOST_LINES):
            if line.text.startswith(_HEADING):
                lines = sections[line.text.removeprefix(_HEADING)] = []
            elif line.text:
                lines.append(line)
    return sections
