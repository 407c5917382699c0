"""Chooses what a postmortem is about: an incident, its first fault, and what made it worse."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.times import TimeWord, instant, microseconds
from ha_report.common.translation import words_in
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import Fact, FactKind
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.lapses import lapses_of
from ha_report.incidents.model import Incident, ServiceOutage
from ha_report.results.finding import Finding, Topic
from ha_report.wording.statements import Statement
from reports.content.report_data import Report
from reports.incident_list.model import IncidentEntry


@dataclass(eq=False, repr=False)
class Review:
    """The subject of a postmortem."""

    data: ClusterData
    report: Report
    entry: IncidentEntry | None  # None: the trouble belongs to no incident
    incident: Incident | None
    fault: Finding | None
    setbacks: tuple[Finding, ...]  # later troubles that kept a service down
    aftermath: tuple[Finding, ...]  # later troubles that did not, and are not over
    findings_by_number: Mapping[int | None, Finding]

    @property
    def account(self) -> tuple[AccountLink, ...]:
        """The links of the incident."""
        return self.entry.account if self.entry else ()

    @cached_property
    def outage(self) -> ServiceOutage | None:
        """The longest outage of the incident."""
        return self.incident.main_outage if self.incident else None

    @property
    def outages(self) -> tuple[ServiceOutage, ...]:
        """All outages of the incident."""
        return self.incident.outages if self.incident else ()

    @cached_property
    def interruptions(self) -> list[ServiceOutage]:
        """The outages of the service that was hit hardest, in order of time."""
        main = self.outage
        own = (each for each in self.outages if main and each.service == main.service)
        return sorted(own, key=lambda each: each.begin.time_us or 0)

    @property
    def is_still_down(self) -> bool:
        """Whether that service is down when the files end, or may be."""
        return any(each.end is None for each in self.interruptions)

    @property
    def was_found_down(self) -> bool:
        """Whether that service is down at the end, and the files do not show it running before."""
        first = next(iter(self.interruptions), None)
        return first is not None and first.end is None and not (first.begin.earliest_us or first.facts[0].node)

    @cached_property
    def return_time(self) -> Bounds | None:
        """When that service was back; None unless the files show it."""
        ends = [each.end for each in self.interruptions if each.end and each.end.latest_us]
        if not ends or len(ends) < len(self.interruptions):
            return None
        return max(ends, key=lambda end: end.latest_us or 0)

    @property
    def end_us(self) -> int | None:
        """When the files end."""
        return self.report.state.time_us

    @property
    def is_about_present(self) -> bool:
        """Whether the state at the end of the files belongs to the subject, and not to a later incident."""
        return self.entry is None or self.entry.lasts or self.entry.number == self.report.incident_count

    @cached_property
    def concurrent_entries(self) -> list[IncidentEntry]:
        """The other incidents in which another service was down during the longest outage."""
        if self.outage is None or self.incident is None:
            return []
        (begin_us, end_us), own = self.outage.span, {outage.service for outage in self.outages}

        def is_concurrent(outage: ServiceOutage) -> bool:
            return outage.service not in own and (outage.begin.time_us or 0) < end_us and begin_us < outage.span[1]

        numbers = {each.number for each in incidents_of(self.data) if any(map(is_concurrent, each.outages))}
        return [entry for entry in self.report.incidents if entry.number in numbers]

    @property
    def onset_us(self) -> int | None:
        """When the trouble began, as the list has it."""
        if self.entry:
            return self.entry.begin.time_us
        return microseconds(self.fault.time) if self.fault and self.fault.time else None

    @property
    def has_cause(self) -> bool:
        """Whether the cause of the first fault is certain or likely."""
        return self.fault is not None and is_explained(self.fault)

    @cached_property
    def stopped_parts(self) -> set[str]:
        """The resources that were down, or may have been."""
        return {fact.resource for outage in self.outages for fact in outage.facts if fact.resource}

    @cached_property
    def own_names(self) -> set[str]:
        """The services and resources that the incident is about."""
        named = (fact.resource for link in self.account for fact in self.facts(link) if fact.resource)
        return {*named, *self.stopped_parts, *(outage.service for outage in self.outages)}

    @property
    def lapses(self) -> list[Lapse]:
        """The outages during the trouble that the cluster did not notice."""
        begin_us, end_us = self.incident.span if self.incident else (self.onset_us or END_OF_TIME, END_OF_TIME)
        return [
            lapse
            for lapse in lapses_of(self.data)
            if (lapse.begin.time_us or 0) <= end_us and (lapse.end is None or begin_us <= (lapse.end.time_us or 0))
        ]

    def is_about(self, text: str) -> bool:
        """Say whether a text names a service or a resource of the incident.  Without an incident, any will do."""
        return self.entry is None or not self.own_names.isdisjoint(words_in([text]))

    def clock(self, time_us: int) -> str:
        """Format a time, with its date if that is not the day on which the trouble began."""
        days = {instant(each).astimezone(self.report.zone).date() for each in (time_us, self.onset_us or time_us)}
        return TimeWord(time_us, dated=len(days) > 1)

    def links(self, role: LinkRole) -> list[AccountLink]:
        """Return the links that have a role."""
        return [link for link in self.account if link.role is role]

    def facts(self, link: AccountLink) -> list[Fact]:
        """Return the facts that a link states."""
        return self.facts_of(link.statement)

    def facts_of(self, statement: Statement) -> list[Fact]:
        """Return the facts that make a statement true."""
        return [fact_with_id(self.data, fact_id) for fact_id in statement.facts]

    def incident_facts(self, kind: FactKind) -> list[Fact]:
        """Return the facts of a kind that the account states."""
        return [fact for link in self.account for fact in self.facts(link) if fact.kind is kind]


def is_explained(finding: Finding) -> bool:
    """Say whether a finding names a cause that is certain or likely."""
    return finding.basis.names_cause and finding.confidence != "possible"


def review_of(data: ClusterData, report: Report) -> Review:
    """Return the subject of the postmortem on a report whose headline is the first fault."""
    by_number = {each.number: each for finding in report.findings for each in (*finding.claim.links.repeats, finding)}
    entry, fault = report.main_incident, report.headline.finding
    later = [finding for _, finding in report.answer.related_troubles]
    if entry is None and fault and (entry := _outage_just_before(report, fault)):
        first = next(link for link in entry.account if link.role is LinkRole.FAULT)
        later = [fault]
        fault = by_number.get(first.claim) if first.claim is not None else None
    setbacks = [finding for finding in later if finding.claim.outages]
    setbacks += _past_setbacks(entry, by_number) if entry else ()
    setbacks = [finding for finding in setbacks if not _only_restates_outage(finding)]
    is_fencing_first = fault is not None and fault.claim.topic is Topic.FENCING
    if fault is not None and is_fencing_first and setbacks and setbacks[0].claim.topic is Topic.LOST_NODE:
        fault, setbacks[0] = setbacks[0], fault  # a broken fence device matters only once a node is lost
    aftermath = [finding for finding in later if not finding.claim.outages]
    return Review(
        data=data,
        report=report,
        entry=entry,
        incident=incidents_of(data)[entry.number - 1] if entry and entry.number else None,
        fault=fault,
        setbacks=_other_than([fault], setbacks),
        aftermath=_other_than([fault, *setbacks], aftermath),
        findings_by_number=by_number,
    )


def _only_restates_outage(finding: Finding) -> bool:
    """Say whether a finding has neither a failure nor a cause, but only that something is not running."""
    return finding.claim.topic is Topic.HELD_BACK and not finding.basis.names_cause


def _outage_just_before(report: Report, trouble: Finding) -> IncidentEntry | None:
    """Return the outage that began on the node of a lasting trouble, and had only just ended when that appeared."""
    if trouble.time is None or trouble.node is None:
        return None
    for entry in reversed(report.incidents):
        if not (entry.downtimes and entry.end_us and 0 <= microseconds(trouble.time) - entry.end_us <= SETTLED):
            continue
        if any(link.role is LinkRole.FAULT and link.node == trouble.node for link in entry.account):
            return entry
    return None


def _past_setbacks(entry: IncidentEntry, by_number: Mapping[int | None, Finding]) -> Iterator[Finding]:
    """Yield the finding that the list names after the fault, if it held the recovery up."""
    for link in entry.account:
        is_setback = entry.setback is not None and link.title == entry.setback and link.claim in by_number
        if is_setback and link.role is not LinkRole.AFTERMATH:
            yield by_number[link.claim]


def _other_than(told: list[Finding | None], findings: list[Finding]) -> tuple[Finding, ...]:
    """Return one finding for each headline that is not told already."""
    headlines = {finding.headline for finding in told if finding}
    first_by_headline = {finding.headline: finding for finding in reversed(findings)}
    return tuple(
        each for each in findings if first_by_headline[each.headline] is each and each.headline not in headlines
    )
