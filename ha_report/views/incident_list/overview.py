"""Builds what `list` and the page tell about the whole period."""

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.incidents.period_record import period_record
from ha_report.incidents.unnoticed_outages import unnoticed_downtime
from ha_report.views.incident_list.availability import availability_of
from ha_report.views.incident_list.entries import planned_entries
from reports.incident_list.model import Overview


def overview_of(data: ClusterData, asked: Window) -> Overview:
    """Return the totals and all rows but the incidents, for the part of the requested period that the logs cover."""
    period = period_record(data, asked).span
    services = availability_of(data, period) if period else ()
    return Overview(period, tuple(services), planned_entries(data), unnoticed_downtime(data, period) if period else ())
