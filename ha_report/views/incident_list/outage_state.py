"""Says whether the main outage of an incident is over, and how much of it the phases cover."""

from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.model import likely_length_us
from reports.incident_list.model import IncidentEntry, OutageState
from reports.summary.summary_data import Summary


def with_outage_states(summary: Summary, entries: tuple[IncidentEntry, ...]) -> tuple[IncidentEntry, ...]:
    """Return the entries, with the state of each that has an outage."""

    def completed(entry: IncidentEntry) -> IncidentEntry:
        return entry._replace(state=_state(summary, entry), has_partial_course=_is_partial(entry))

    return tuple(completed(entry) if entry.downtimes else entry for entry in entries)


def _is_partial(entry: IncidentEntry) -> bool:
    phases_us = sum(likely_length_us(length) for _, length in entry.course.phases)
    return phases_us + ROUNDING < likely_length_us(entry.so_far or entry.downtimes[0].length)


def _state(summary: Summary, entry: IncidentEntry) -> OutageState:
    current = [link for link in entry.account if not summary.wrong_now.isdisjoint(link.statement.facts)]
    lasting = [link for link in entry.account if link.holds and link.is_outage]
    is_open = entry.downtimes[0].length.latest_us is None
    # An incident lasts while a node awaits its fencing, although the service may be back.
    if (entry.end_us and not entry.lasts) or not (is_open or lasting or summary.state.outages):
        if is_open and any(link.holds and link.role is LinkRole.OBSTACLE for link in entry.account):
            return "unknown"
        recurs = summary.state.flapping and any(link.kind is FactKind.FAILED for link in current)
        return "recurs" if recurs else "over"
    seen = [link for link in lasting if link.kind is not FactKind.UNSEEN]
    is_down = seen and (seen == lasting or any(link in current for link in seen))
    return "down" if entry.so_far and is_down else "unknown"
