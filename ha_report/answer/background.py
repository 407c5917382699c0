"""Finds the outages that belong to the subject of an answer, although they are no part of its incident.

A trouble outside any incident may have one in its background: a short outage with which it began, or an outage that
it prolonged.  And a service may have been down without the cluster's noticing.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.times import microseconds
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.model import IncidentAccount, LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.model import Incident, ServiceOutage
from ha_report.incidents.period_record import period_record
from ha_report.incidents.service_downtime import services_without_downtime
from ha_report.incidents.their_findings import findings_by_number
from ha_report.incidents.unnoticed_outages import rests_on, services_named_by, unnoticed_downtime, unnoticed_outages
from ha_report.results.finding import Finding


class ToldIncident(NamedTuple):
    """The incident whose chain and events an answer has: its own, or the one in its background."""

    incident: Incident
    account: IncidentAccount


def incident_behind(data: ClusterData, trouble: Finding, findings: Sequence[Finding]) -> ToldIncident | None:
    """Return the incident in the background of `trouble`, which belongs to none.  `findings` cover all incidents."""
    incidents = incidents_of(data)
    by_number = findings_by_number(data, findings)

    def told(incident: Incident) -> ToldIncident:
        own = by_number.get(incident.number, ())
        return ToldIncident(incident, account_of(data, incident, own, course_of(data, incident)))

    for incident in reversed(incidents):
        if _ended_just_before(data, incident, trouble) and _began_on(before := told(incident), trouble.node):
            return before
    if not (incidents and trouble.claim.facts):
        return None
    latest = told(incidents[-1]) if incidents[-1].outages else None
    return latest if latest and _was_prolonged_by(latest, trouble) else None


def _ended_just_before(data: ClusterData, incident: Incident, trouble: Finding) -> bool:
    """Say whether `incident` interrupted a service, and had only just ended when `trouble` appeared."""
    if trouble.time is None or incident.end_us is None:
        return False
    if not 0 <= microseconds(trouble.time) - incident.end_us <= SETTLED:
        return False
    return bool(incident.downtimes or services_without_downtime(data, incident))


def _began_on(told: ToldIncident, node: str | None) -> bool:
    return node is not None and any(link.role is LinkRole.FAULT and link.node == node for link in told.account.links)


def _was_prolonged_by(told: ToldIncident, trouble: Finding) -> bool:
    """Say whether `trouble` is what kept the cluster from failing over."""
    hindrances = told.account.circumstances.hindrances
    return any(fact in trouble.claim.facts for hindrance in hindrances for fact in hindrance.facts)


def unnoticed_of(data: ClusterData, incident: Incident | None, fault: Finding | None) -> tuple[ServiceOutage, ...]:
    """Return the list's rows on what the cluster did not notice: during `incident`, or else the one behind `fault`."""
    has_subject = incident is not None or fault is not None
    if not (has_subject and unnoticed_outages(data)):
        return ()
    period = period_record(data, data.asked).span
    rows = unnoticed_downtime(data, period) if period else ()
    if incident:
        return unnoticed_during(rows, incident)
    return unnoticed_behind(data, rows, fault) if fault else ()


def unnoticed_during(rows: Sequence[ServiceOutage], incident: Incident) -> tuple[ServiceOutage, ...]:
    """Return the `rows` that overlap `incident`."""
    begin_us, end_us = incident.span
    begun = (row for row in rows if (row.begin.time_us or 0) <= end_us)
    return tuple(row for row in begun if row.end is None or begin_us <= (row.end.time_us or 0))


def unnoticed_behind(data: ClusterData, rows: Sequence[ServiceOutage], fault: Finding) -> tuple[ServiceOutage, ...]:
    """Return the last of `rows` whose lines `fault` cites, or else of its services that, like it, last or are over."""
    matching = [row for row in rows if rests_on(fault, row.sources)]
    if not matching:
        services, lasts = services_named_by(data, fault), fault.claim.over_us is None
        matching = [row for row in rows if row.service in services and (row.end is None) == lasts]
    return tuple(matching[-1:])
