"""Finds the incident that the user asks for by its number or by a time."""

from datetime import tzinfo
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.requested_window import misses_files
from ha_report.cluster.time_tolerances import REMEMBERED_TIME
from ha_report.common.times import SECOND, instant, is_time_of_day, microseconds, parse_time
from ha_report.errors import UserError
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident

_MAX_DIGITS = 7  # eight are a date
_HINT = "`ha-report list` shows the incidents."


class _Distance(NamedTuple):
    """How far a time is from an incident.  The nearest incident has the lowest."""

    from_period_us: int
    from_begin_us: int  # from its beginning as `list` shows it


def chosen_incident(data: ClusterData, text: str, zone: tzinfo | None = None) -> Incident:
    """Return the incident that `text` names: by number, or by a time in `zone` (by default, the logs' zone)."""
    incidents, text = incidents_of(data), text.strip()
    if not incidents and misses_files(data):
        raise UserError("The files do not cover the period of --from and --to, so no incident can be chosen.")
    if not incidents:
        raise UserError("ha-report found no incident in these files, so none can be chosen.")
    if text.isdecimal() and len(text) <= _MAX_DIGITS:
        if not 1 <= int(text) <= len(incidents):
            raise UserError(f"There is no incident {text}: the last one is number {len(incidents)}. {_HINT}")
        return incidents[int(text) - 1]
    dated = [incident for incident in reversed(incidents) if incident.begin.time_us]
    try:
        distances = [_distance(data, incident, text, zone or data.zone) for incident in dated]
    except (ValueError, OverflowError, OSError) as error:
        raise UserError(f"Give the number of an incident, or its time: {error}.") from error
    if not distances or min(distances).from_period_us > REMEMBERED_TIME:
        raise UserError(f"There is no incident at or near {text!r}. {_HINT}")
    return dated[distances.index(min(distances))]


def period_of(data: ClusterData, incident: Incident, margin_us: int = 0) -> Window:
    """Return the period of an incident with a margin on both sides; one that is not over ends with the files."""
    begin_us, end_us = incident.begin.earliest_us, incident.end_us or data.window_us[1]
    return Window(begin_us and begin_us - margin_us, end_us and end_us + margin_us)


def _distance(data: ClusterData, incident: Incident, text: str, zone: tzinfo) -> _Distance:
    """Return how far the time in `text` is from an incident.

    A time of day may be on any day; "2H" counts from the end of the files.
    """
    begin_us = incident.span[0]
    end_of_files_us = data.window_us[1] or begin_us
    end_us = incident.end_us or end_of_files_us
    reference_us = end_us + REMEMBERED_TIME if is_time_of_day(text) else end_of_files_us
    time_us = microseconds(parse_time(text, instant(reference_us), zone))
    first_second_us = begin_us - begin_us % SECOND  # people give whole seconds
    return _Distance(
        from_period_us=max(first_second_us - time_us, time_us - end_us, 0),
        from_begin_us=abs((incident.begin.time_us or begin_us) - time_us),
    )
