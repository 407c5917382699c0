"""Folds the harmless repeats of a trouble into one row."""

from collections.abc import Hashable, Sequence
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.facts.model import FactKind
from reports.incident_list.model import IncidentEntry


class IncidentSeries(NamedTuple):
    """An incident, and the earlier ones that share its row."""

    latest: IncidentEntry
    earlier: tuple[IncidentEntry, ...]


def incident_series(incidents: Sequence[IncidentEntry]) -> list[IncidentSeries]:
    """Return the rows for incidents, in order of their latest one."""
    series = (IncidentSeries(alike[-1], tuple(alike[:-1])) for alike in grouped(incidents, _repeat_key).values())
    return sorted(series, key=lambda each: each.latest.number or 0)


def _repeat_key(entry: IncidentEntry) -> Hashable:
    """Return a key that only equal troubles share which are over, interrupted nothing and cost no node."""
    has_lost_node = any(link.kind in (FactKind.ABSENT, FactKind.FENCED, FactKind.SPLIT) for link in entry.account)
    if entry.downtimes or entry.lasts or has_lost_node:
        return entry.number
    return entry.full_title, tuple(entry.further_lines), entry.response
