"""All lines of the files, whichever program wrote them, if they are few enough to be read one by one.

Routine lines are left out and do not count.  Of longer logs, rules read the events and the lines around failures.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.incident.cache import per_incident
from ha_report.incident.model import Evidence, Source

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_MOST_LINES = 400  # of all files together


@per_incident
def whole_text(incident: Incident) -> dict[str, list[Evidence]]:
    """Return the lines of each file; nothing if they are too many."""
    read = [entry for entry in incident.inputs if entry.skipped is None]
    if sum(entry.events + entry.undecoded_count if entry.is_log else 0 for entry in read) > _MOST_LINES:
        return {}
    texts, left = {}, _MOST_LINES
    for entry in read:
        lines = incident.quotes.around(Source(entry.path, 1), 0, left + 1)
        if lines and not lines[-1].text:  # what follows the last newline
            lines.pop()
        texts[entry.path], left = lines, left - len(lines)
        if left < 0:
            return {}
    return texts
