"""The list as "ha-report-list/1" (docs/reference/incidents.md)."""

import json

from ha_report.common.times import SECOND, guess_notes, utc
from ha_report.incidents.model import ServiceOutage
from reports.exports.incidents_json import incident_entry
from reports.exports.json_values import bounds_entry, iso_or_none, seconds_entry
from reports.exports.replication_json import gap_entry
from reports.incident_list.model import IncidentList, ServiceAvailability

SCHEMA = "ha-report-list/1"


def render(listing: IncidentList) -> str:
    """Return the document, which is always in English and in UTC."""
    overview = listing.overview
    begin_us, end_us = overview.period or (None, None)
    document = {
        "schema": SCHEMA,
        "period": {"from": iso_or_none(utc(begin_us)), "to": iso_or_none(utc(end_us))},
        "incidents": [incident_entry(entry) for entry in listing.incidents],
        "planned": [incident_entry(entry) for entry in overview.planned],
        "unnoticed": [_unnoticed_entry(entry) for entry in overview.unnoticed],
        "replication_gaps": [gap_entry(gap) for gap in listing.replication_gaps],
        "services": [_service_entry(row) for row in overview.services] if overview.period else None,
        "notes": (*listing.notes, *guess_notes(listing.zone)),
    }
    return json.dumps(document, indent=1)


def _service_entry(row: ServiceAvailability) -> dict[str, object]:
    return {
        "service": row.service,
        "incidents": row.incidents,
        "seconds": seconds_entry(row.downtime),
        "planned_seconds": seconds_entry(row.planned_downtime),
        "availability": {"least": row.in_service.least, "most": row.in_service.most},
        "in_service_seconds": row.in_service.length_us / SECOND,
        "observed_seconds": row.observed.length_us / SECOND,
        "observed_availability": {"least": row.observed.least, "most": row.observed.most},
    }


def _unnoticed_entry(entry: ServiceOutage) -> dict[str, object]:
    return {
        "service": entry.service,
        "begin": bounds_entry(entry.begin),
        "end": entry.end and bounds_entry(entry.end),
        "seconds": seconds_entry(entry.length),
        "certain": entry.is_certain,
        "cause": entry.cause,
    }
