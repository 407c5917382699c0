"""Gathers what a postmortem copies from: the answer, and the rows of the list that it is about."""

from dataclasses import dataclass, replace
from functools import cached_property
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_order import known_times
from ha_report.common.times import TimeWord, instant, microseconds
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.of_nodes import shows_beginning
from ha_report.incidents.account.circumstances import Circumstances
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.chain.build_chain import chain_of_finding
from ha_report.incidents.chain.model import Chain, ChainLink, ChainRole
from ha_report.incidents.model import Incident, ServiceOutage
from ha_report.incidents.service_downtime import unmeasured_outage
from ha_report.incidents.unnoticed_outages import with_other_faults
from ha_report.results.finding import Finding
from ha_report.wording.times import time_formatter
from reports.content.report_data import Report
from reports.incident_list.model import IncidentEntry


@dataclass(eq=False, repr=False)
class Review:
    """The subject of a postmortem."""

    data: ClusterData
    report: Report  # its headline is the first fault
    entry: IncidentEntry | None  # None: the trouble belongs to no incident

    @cached_property
    def incident(self) -> Incident | None:
        """The incident of the entry."""
        return incidents_of(self.data)[self.entry.number - 1] if self.entry and self.entry.number else None

    @property
    def unnoticed(self) -> tuple[ServiceOutage, ...]:
        """The list's rows on the outages during this trouble that the cluster did not notice."""
        return self.report.answer.unnoticed

    @property
    def account(self) -> tuple[AccountLink, ...]:
        """All events."""
        if self.entry:
            return self.entry.account
        return self.unnoticed[0].account if self.unnoticed else self.report.answer.events

    @cached_property
    def fault(self) -> Finding | None:
        """The finding on the first fault."""
        return self.finding_of(self.links(LinkRole.FAULT)[0]) if self.entry else self.report.headline.finding

    @cached_property
    def chain(self) -> Chain:
        """What set it off, the fault, and what made it last."""
        if self.entry:
            return self.entry.chain
        if self.fault:
            return chain_of_finding(self.fault, self.unnoticed)
        return Chain((ChainLink(ChainRole.FAULT, self.report.headline.text, proof=self.report.headline.evidence),))

    @property
    def chain_findings(self) -> list[Finding]:
        """The findings that the chain tells, in its order."""
        if self.entry is None:
            return [self.fault] if self.fault else []
        numbers = (link.claim for link in self.chain.links if link.claim is not None)
        return [self._findings_by_number[number] for number in numbers if number in self._findings_by_number]

    @property
    def lasting_troubles(self) -> list[Finding]:
        """The answer's findings besides the first fault."""
        findings = self.report.headline.finding, *(finding for _, finding in self.report.answer.related_troubles)
        return [each for each in findings if each and (self.fault is None or each.number != self.fault.number)]

    @property
    def causes_of_other_services(self) -> list[Finding]:
        """The known causes outside the chain that keep a service of this incident down."""
        number = self.entry.number if self.entry else None
        own = (each for each in self.lasting_troubles if number in each.links.incidents and each.claim.outages)
        return [each for each in own if each.is_explained and each.number not in self.chain.claims]

    @cached_property
    def downtimes(self) -> list[ServiceOutage]:
        """The services in the list's rows, the one that was hit hardest first."""
        noticed = self._outages_in(self.entry) if self.entry else []
        return [*noticed, *(with_other_faults(row, self.report.overview.unnoticed) for row in self.unnoticed)]

    def _outages_in(self, entry: IncidentEntry) -> list[ServiceOutage]:
        """Return the outage of each service in the row `entry`."""
        if entry.number is None:
            return []
        outages = incidents_of(self.data)[entry.number - 1].whole_outages
        return [outages.get(service) or unmeasured_outage(self.data, service) for service, _ in entry.downtimes]

    @property
    def certain_downtimes(self) -> list[ServiceOutage]:
        """The first downtime of each service that certainly was down."""
        certain = (each for each in self.downtimes if each.is_certain)
        return [same[0] for same in grouped(certain, attrgetter("service")).values()]

    @property
    def circumstances(self) -> Circumstances:
        """The change behind the fault, and what prevented a failover."""
        return self.entry.circumstances if self.entry else Circumstances()

    @cached_property
    def other_downtimes(self) -> list[tuple[int, ServiceOutage]]:
        """The other services that were down during this incident, each with the number of its own."""
        if self.incident is None:
            return []
        begin_us, end_us = self.incident.begin.time_us, self.incident.end_us
        if self.incident.lasts or end_us is None:
            end_us = END_OF_TIME
        named = {downtime.service for downtime in self.downtimes}
        own_services = self.entry.services if self.entry else []
        others = []
        for entry in self.report.incidents:
            is_over_before = not entry.lasts and (entry.end_us or 0) < (begin_us or END_OF_TIME)
            begins_later = (entry.begin.time_us or 0) > end_us
            if entry.number is None or entry.number == self.incident.number or is_over_before or begins_later:
                continue
            for downtime in self._outages_in(entry):
                has_ended_before = downtime.end and (downtime.end.time_us or 0) < (begin_us or END_OF_TIME)
                is_doubt_on_own_service = not downtime.is_certain and downtime.service in own_services
                if downtime.service not in named and not (has_ended_before or is_doubt_on_own_service):
                    others.append((entry.number, downtime))
        return others

    @property
    def main(self) -> ServiceOutage | None:
        """The service that was hit hardest."""
        return next(iter(self.downtimes), None)

    @property
    def is_about_present(self) -> bool:
        """Whether the state at the end of the files belongs to the subject, and not to a later incident."""
        return self.entry is None or self.entry.lasts or self.entry.number == self.report.incident_count

    @property
    def onset_us(self) -> int | None:
        """When the trouble began, as the list has it."""
        if row := self.entry or self.main:
            return row.begin.time_us
        if self.fault and self.fault.time:
            return microseconds(self.fault.time)
        return self.maintenance_begin_us

    @property
    def is_planned_work(self) -> bool:
        """Whether a maintenance of the cluster is all that there is to tell."""
        return self.entry is None and self.report.answer.maintenance is not None

    @property
    def maintenance_begin_us(self) -> int | None:
        """When the maintenance that is the subject began, if the files show that."""
        if self.fault is None:
            return None
        facts = (fact_with_id(self.data, each) for each in (*self.fault.claim.facts, *self.fault.claim.stated))
        begins = [
            fact.begin for fact in facts if fact.kind is FactKind.MAINTENANCE and shows_beginning(self.data, fact)
        ]
        return min(known_times(begins), default=None)

    @property
    def end_time(self) -> str | None:
        """When the files end."""
        return self.clock(self.report.state.time_us) if self.report.state.time_us else None

    def clock(self, time_us: int) -> str:
        """Format a time, with its date if that is not the day on which the trouble began."""
        if self.onset_us is None:
            return time_formatter(self.data)(time_us)
        days = {instant(each).astimezone(self.report.zone).date() for each in (time_us, self.onset_us)}
        return TimeWord(time_us, dated=len(days) > 1)

    def links(self, *roles: LinkRole) -> list[AccountLink]:
        """Return the links that have one of some roles."""
        return [link for link in self.account if link.role in roles]

    def finding_of(self, link: AccountLink) -> Finding | None:
        """Return the finding that explains a link."""
        return None if link.claim is None else self._findings_by_number.get(link.claim)

    @cached_property
    def _findings_by_number(self) -> dict[int | None, Finding]:
        findings = *self.report.findings, *self.report.answer.findings
        return {each.number: each for finding in findings for each in (*finding.links.repeats, finding)}


def review_of(data: ClusterData, report: Report) -> Review:
    """Return the subject of the postmortem on a report."""
    report = replace(report, answer=report.answer.from_first_fault)
    number = report.answer.incident or report.answer.background
    return Review(data, report, next((entry for entry in report.incidents if entry.number == number), None))
