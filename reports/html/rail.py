"""The rail: what is down now, and then the other incidents."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from reports.content.report_data import Report
from reports.html.panels import Panel
from reports.incident_list.entry_texts import downtime_text, services_text
from reports.incident_list.series import incident_series

_MOST_NAMES = 2  # of services, in the row of an incident that is over


class RailRow(NamedTuple):
    """A link to a panel."""

    panel: Panel
    services: str
    downtime: str
    repeats: int = 0  # earlier harmless ones, which the overview links to


class Rail(NamedTuple):
    """The rows, in two groups."""

    down: list[RailRow]
    others: list[RailRow]  # the latest first
    other_count: int  # of the incidents in which nothing is down any more
    left_out: int  # those of them that have no row


def rail_of(report: Report, panels: Sequence[Panel]) -> Rail | None:
    """Return the rail; None if there is nothing to choose from."""
    if len(panels) == 1:
        return None
    down = [RailRow(panel, ", ".join(panel.block.services), panel.so_far) for panel in panels if panel.is_down]
    by_number = grouped((panel for panel in panels if not panel.is_down), lambda panel: panel.block.incident)
    others = [RailRow(panel, "", "") for panel in by_number.get(None, ())]
    lasting = {row.panel.block.incident for row in down} - by_number.keys()
    entries, left_out = [entry for entry in report.incidents if entry.number not in lasting], 0
    for latest, earlier in reversed(incident_series(entries)):
        if latest.number not in by_number:
            left_out += 1 + len(earlier)
            continue
        texts = services_text(latest, _MOST_NAMES), downtime_text(latest, compact=True)
        others += (RailRow(panel, *texts, len(earlier)) for panel in by_number[latest.number])
    return Rail(down, others, len(entries), left_out)
