"""The entries of `copies` and `replication_gaps` in JSON."""

from typing import Any

from ha_report.common.times import utc
from reports.content.replication_data import CopyPeriod, GapEntry
from reports.exports.json_values import iso_or_none, source_entry


def copy_entry(period: CopyPeriod) -> dict[str, Any]:
    """Return one state of a copy."""
    return {**_shared_fields(period), "lasts": period.lasts, "reported": period.reported or None}


def gap_entry(gap: GapEntry) -> dict[str, Any]:
    """Return a period in which a replica did not follow."""
    own = {"lasts": gap.end_us is None, "primary": gap.primary, "spares": list(gap.spares), "title": gap.title}
    return {**_shared_fields(gap), **own}


def _shared_fields(period: CopyPeriod | GapEntry) -> dict[str, Any]:
    return {
        "resource": period.resource,
        "node": period.node,
        "state": period.state,
        "from": iso_or_none(utc(period.begin_us)),
        "to": iso_or_none(utc(period.end_us)),
        "sources": [source_entry(source) for source in period.sources],
    }
