"""The set-up of a new cluster: until its first service runs, errors are part of the work."""

from ha_report.incident.configuration_lookups import serves
from ha_report.incident.event_lookups import events_of
from ha_report.incident.history.stays import placement
from ha_report.incident.incident import Incident


def end_of_set_up(incident: Incident) -> int | None:
    """Return when the first service started in a cluster that began without a configuration; None if there is no such start."""
    empty = [event.time_us for event in events_of(incident, "cib-empty") if event.time_us is not None]
    first = next((stay for stay in placement(incident) if serves(incident, stay.resource)), None) if empty else None
    return first.begin_us if first is not None and empty[0] <= first.begin_us else None


def is_of_set_up(time_us: int | None, end_us: int | None) -> bool:
    """Say whether a time is before the end of a set-up."""
    return time_us is not None and end_us is not None and time_us <= end_us
