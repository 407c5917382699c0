"""What a postmortem is about: one incident, its account, and the report that it belongs to."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.model import Incident
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from ha_report.times import microseconds
from reports.content.report_data import Report


class PostmortemScope(NamedTuple):
    """The incident of the headline."""

    data: ClusterData
    report: Report
    incident: Incident | None = None  # None: the headline is about no incident
    account: IncidentAccount = IncidentAccount()

    @property
    def course(self) -> RecoveryCourse:
        """The course of the longest outage."""
        return self.account.course

    @property
    def finding(self) -> Finding | None:
        """The finding on the fault."""
        if self.incident is None:
            return self.report.headline.finding
        return self.account.fault.finding

    @property
    def onset_us(self) -> int | None:
        """When the incident began, as the list has it; None if the files do not show that."""
        if self.incident:
            return self.incident.begin.time_us or self.account.fault.link.time.time_us
        return microseconds(self.finding.time) if self.finding and self.finding.time else None


def scope_of(data: ClusterData, report: Report) -> PostmortemScope:
    """Return the scope for the incident that a report tells."""
    entry = report.main_incident
    if entry is None or entry.number is None:
        return PostmortemScope(data, report)
    incident = incidents_of(data)[entry.number - 1]
    findings = findings_by_number(data, report.findings).get(entry.number, ())
    return PostmortemScope(data, report, incident, account_of(data, incident, findings, entry.course))
