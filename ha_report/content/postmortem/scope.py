"""Selects the facts that a postmortem covers: those of the incident that the headline explains."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service, primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP
from ha_report.content.summary.told_incident import initial_finding
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_of, facts_of_resource
from ha_report.facts.effects import OUTAGES, with_effects
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import RecoveryCourse
from ha_report.incidents.model import Incident
from ha_report.results.finding import Aspect, Finding, Part, Topic
from ha_report.times import microseconds
from reports.content.report_data import Report

_TROUBLE_KINDS = (
    FactKind.FAILED,
    FactKind.ABSENT,
    FactKind.SPLIT,
    FactKind.FENCING_FAILED,
    FactKind.RAN_TWICE,
    *OUTAGES,
)


@dataclass(eq=False, repr=False)
class PostmortemScope:
    """The incident of the headline."""

    data: ClusterData
    report: Report

    @property
    def finding(self) -> Finding | None:
        """The finding of the headline."""
        return self.report.verdict.finding

    @cached_property
    def origin(self) -> Finding | None:
        """The other finding that the headline gives as its cause, or that explains how the incident began."""
        if self.finding is None:
            return None
        if self.finding.claim.caused_by is not None:
            return self.report.findings[self.finding.claim.caused_by]
        if self.incident is None:
            return None
        return initial_finding(self.incident, self.finding, self.report.findings)

    def parts(self, aspect: Aspect) -> list[Part]:
        """Return the parts of the explanation with the given aspect."""
        finding = self.origin or self.finding
        if finding is None:
            return []
        return [part for part in finding.parts if part.aspect is aspect]

    @property
    def incident(self) -> Incident | None:
        """The incident; None if the headline is about none."""
        if not self.report.told:
            return None
        return incidents_of(self.data)[self.report.told - 1]

    @property
    def course(self) -> RecoveryCourse:
        """The course of the recovery."""
        entry = self.report.told_incident
        return entry.course if entry else RecoveryCourse()

    @property
    def is_held_back(self) -> bool:
        """Whether the cause is that the service had nowhere to run, rather than that it failed."""
        if self.finding is None:
            return bool(self.course.obstacles) and not self.of_kind(FactKind.FAILED, FactKind.ABSENT)
        return self.origin is None and self.finding.claim.topic is Topic.HELD_BACK

    @cached_property
    def facts(self) -> list[Fact]:
        """The facts of the incident with the bans and holds that followed; without one, those that the headline explains."""
        if self.incident is None:
            facts = with_effects(self.data, self._explained_facts())
        else:
            ids = {fact.id for fact in self.incident.facts}
            holds = facts_during(self.data, self.incident.span, FactKind.BANNED, FactKind.HELD, FactKind.STANDBY)
            following = (fact for fact in holds if fact.follows in ids and fact.id not in ids)
            facts = sorted([*self.incident.facts, *following], key=order_of)
        relevant = (
            fact
            for fact in facts
            if fact.kind is FactKind.FAILED or not fact.resource or is_user_service(self.data, fact.resource)
        )
        return [fact for fact in relevant if not self._is_intended_stop(fact)]

    def _is_intended_stop(self, fact: Fact) -> bool:
        stopped = self.report.state.stopped_as_configured
        return (
            fact.kind is FactKind.DOWN
            and fact.lasts
            and any(fact.resource in primitives_in(self.data, name) for name in stopped)
        )

    @cached_property
    def causing_changes(self) -> list[Fact]:
        """The changes that the explanation gives as the trigger or as a part of the cause."""
        finding = self.origin or self.finding
        if finding is None:
            return []
        parts = [part for part in finding.parts if part.is_trigger or part.aspect is Aspect.CAUSE]
        proof = [line for part in parts for line in part.proof]
        if not proof and not self.parts(Aspect.CHANGED):
            proof = list(finding.evidence)
        lines = {(line.file, line.line) for line in proof}
        return [fact for fact in facts_of(self.data, FactKind.CHANGED) if not lines.isdisjoint(fact.sources[:1])]

    def _explained_facts(self) -> Iterator[Fact]:
        """Yield the facts that the findings claim; if a finding claims none, the failures and outages at its time."""
        for finding in filter(None, (self.finding, self.origin)):
            yield from (fact_with_id(self.data, fact_id) for fact_id in finding.claim.facts)
            if finding.time and not finding.claim.facts:
                time_us = microseconds(finding.time)
                yield from facts_during(self.data, (time_us, time_us + NEW_MEMBERSHIP), *_TROUBLE_KINDS)
        if self.finding is None:
            yield from facts_of(self.data, FactKind.FAILED)

    def lasting_outages(self) -> Iterator[Fact]:
        """Yield all that is down when the files end, also from an earlier incident."""
        for outage in self.report.state.outages:
            for name in primitives_in(self.data, outage.name):
                yield from (
                    fact for fact in facts_of_resource(self.data, name, *OUTAGES, FactKind.RAN_TWICE) if fact.lasts
                )

    def of_kind(self, *kinds: FactKind) -> list[Fact]:
        """Return its facts of some kinds, in order of time."""
        return [fact for fact in self.facts if fact.kind in kinds]

    @cached_property
    def resources(self) -> set[str]:
        """The resources that failed or were down."""
        return {fact.resource for fact in self.facts if fact.resource}

    @cached_property
    def onset_us(self) -> int | None:
        """When the first thing failed or stopped; None if the files do not show it."""
        seen = (fact for fact in self.facts if fact.begin.earliest_us or fact.kind is FactKind.ABSENT)
        times = [fact.time_us for fact in seen if fact.time_us and fact.kind in (*_TROUBLE_KINDS, FactKind.LINK_DOWN)]
        return min(times, default=microseconds(self.finding.time) if self.finding and self.finding.time else None)

    @cached_property
    def end_us(self) -> int:
        """When the last of its facts ended, or else the next incident began."""
        end_us = max((fact.span[1] for fact in self.facts), default=END_OF_TIME)
        if self.incident is None:
            return end_us
        later = (each.span[0] for each in incidents_of(self.data)[self.incident.number :])
        return min(end_us, next((begin_us for begin_us in later if begin_us > self.incident.span[1]), END_OF_TIME))

    def covers(self, time_us: int | None) -> bool:
        """Return whether a time belongs to the incident."""
        return time_us is not None and self.onset_us is not None and self.onset_us <= time_us <= self.end_us
