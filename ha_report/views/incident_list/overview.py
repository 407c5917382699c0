"""Builds what `list` and the page tell about the whole period."""

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.history.coverage.collected_period import covered_period
from ha_report.views.incident_list.availability import availability_of
from ha_report.views.incident_list.entries import planned_entries
from ha_report.views.incident_list.unnoticed import unnoticed_entries
from reports.incident_list.model import Overview


def overview_of(data: ClusterData, asked: Window) -> Overview:
    """Return the totals and all rows but the incidents, for the part of the requested period that the logs cover."""
    period = covered_period(data, asked)
    services = availability_of(data, period) if period else ()
    return Overview(period, tuple(services), planned_entries(data), unnoticed_entries(data, period) if period else ())
