"""What a postmortem is about: the incident of the headline, with its time, its failures and its steps."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

from ha_report.incident.configuration_lookups import multi_node_resources, primitives_in
from ha_report.incident.event_lookups import END_OF_TIME
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.history.downtime import DOWN, Gap, downtime, gaps_of
from ha_report.incident.incident import Incident
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures
from ha_report.incident.story.chapters import QUIET
from ha_report.incident.story.step import Step
from ha_report.times import SECOND, microseconds
from reports.answer import Clock
from reports.report_data import Report

LEAD_IN_US = 60 * SECOND  # what happened this shortly before the first failure belongs to the incident


@dataclass(eq=False, repr=False)
class Subject:
    """The incident of the headline."""

    incident: Incident
    report: Report
    story: Sequence[Step]  # of all the files

    @property
    def finding(self) -> Finding | None:
        """The finding of the headline."""
        return self.report.verdict.finding

    @property
    def resource(self) -> str | None:
        """The resource of the headline."""
        return self.finding.resource if self.finding else None

    @property
    def is_cause_known(self) -> bool:
        """Whether the files prove the cause."""
        return self.report.verdict.confidence == "certain"

    def parts(self, aspect: Aspect) -> list[Part]:
        """Return the parts of the explanation that have an aspect."""
        return [part for part in (self.finding.parts if self.finding else ()) if part.aspect is aspect]

    @cached_property
    def changes(self) -> list[Part]:
        """The changes that the explanation names; that nothing changed is none."""
        sources = {source for change in self.report.changes for source in change.sources}
        named = self.parts(Aspect.CHANGED)
        return [part for part in named if any((line.file, line.line) in sources for line in part.proof)]

    @cached_property
    def _errors(self) -> list[Finding]:
        """The other errors that the report shows with its headline, unless they were over before its failure."""
        report = self.report
        older = set(map(id, report.older))
        errors: Sequence[Finding] = report.chapters[0].others if report.chapters else report.other_findings
        errors = [error for error in errors if error.severity == "error" and id(error) not in older]
        lead_us = microseconds(self.finding.time) if self.finding and self.finding.time else 0
        return [error for error in errors if self._over_us(error) >= lead_us]

    def _over_us(self, error: Finding) -> int:
        """Return when the service of another error last came back, or else when its trouble was over."""
        gaps = gaps_of(self.incident, error.resource) if error.resource and error.resource != self.resource else []
        is_its_gap = gaps and error.time and (gaps[-1].end_us or 0) > microseconds(error.time)
        return (gaps[-1].end_us if is_its_gap else error.claim.over_us) or END_OF_TIME

    @property
    def other_errors(self) -> list[Finding]:
        """The other errors of the same time."""
        return [entry for entry in self._errors if entry.time is None or self.covers(microseconds(entry.time))]

    @cached_property
    def origin(self) -> Finding | None:
        """The other error that the headline gives as its cause."""
        place = self.finding.claim.caused_by if self.finding else None
        cause = None if place is None else self.report.findings[place]
        return next((error for error in self.other_errors if error is cause), None)

    @cached_property
    def onset_us(self) -> int | None:
        """When the first thing failed or stopped; None if the files do not show it."""
        report = self.report
        findings = (self.finding, *self._errors) if self.finding else ()
        known = [finding.time for finding in findings] or [group.first.time for group in report.failure_groups]
        times = [self._since_last_calm(min(map(microseconds, filter(None, known))))] if any(known) else []
        if not (times and report.chapters):
            times += [outage.since_us for outage in report.state.outages if outage.since_us is not None]
        return min(times, default=None)

    def _since_last_calm(self, first_us: int) -> int:
        """Return when the trouble began that the deciding line is about: a finding also counts failures long before it."""
        report = self.report
        contexts = (report.contexts.get(line) for line in report.proof(report.verdict.evidence).first[:1])
        deciding = next((microseconds(context.time) for context in contexts if context and context.time), first_us)
        errors = [step.time_us for step in self.story if step.severity == "error" and step.time_us]
        earlier = sorted((time_us for time_us in errors if first_us <= time_us <= deciding + SECOND), reverse=True)
        return next((later for later, before in pairwise(earlier) if later - before > QUIET), first_us)

    @cached_property
    def end_us(self) -> int:
        """Until when events belong to it: to the end of the files, unless a later incident follows."""
        tabs = self.report.chapters
        if tabs and tabs[0].end and any(tab.begin and tab.begin > tabs[0].end for tab in tabs):
            return microseconds(tabs[0].end) + QUIET // 2
        return END_OF_TIME

    def covers(self, time_us: int | None, lead_in_us: int = LEAD_IN_US) -> bool:
        """Say whether a time belongs to the incident."""
        return time_us is not None and (self.onset_us or 0) - lead_in_us <= time_us <= self.end_us

    @cached_property
    def steps(self) -> list[Step]:
        """The steps of the story in its time."""
        return [step for step in self.story if self.covers(step.time_us)]

    def has_step(self, *keys: str) -> bool:
        """Say whether one of its steps has one of the sentences."""
        return any(step.sentence_key in keys for step in self.steps)

    @cached_property
    def gaps(self) -> list[Gap]:
        """The times in which a service ran nowhere."""
        onset_us = self.onset_us or 0
        own = gaps_of(self.incident, self.resource) if self.resource and self.failed("start") else []
        is_single = self.resource not in multi_node_resources(self.incident)
        before_first_start = [gap for gap in own if is_single and not gap.ran_before and gap.kind == DOWN]
        gaps = (*before_first_start, *downtime(self.incident))
        return [gap for gap in gaps if gap.begin_us <= self.end_us and (gap.end_us or END_OF_TIME) >= onset_us]

    @cached_property
    def failures(self) -> list[Failure]:
        """The operations that failed in its time."""
        return [failure for failure in failures(self.incident) if self.covers(failure.time_us)]

    def failed(self, operation: str) -> list[Failure]:
        """Return the failures of an operation of the headline's resource."""
        return [each for each in self.failures if (each.resource, each.operation) == (self.resource, operation)]

    @cached_property
    def down(self) -> list[str]:
        """The services, or their groups, that are known not to run when the files end."""
        return [outage.name for outage in self.report.state.outages if outage.trouble == "down"]

    def affects(self, name: str) -> bool:
        """Say whether a resource, or a member of a group or clone, failed or was down."""
        return not self._affected.isdisjoint((name, *primitives_in(self.incident, name)))

    @cached_property
    def _affected(self) -> set[str | None]:
        down = (name for held in self.down for name in primitives_in(self.incident, held))
        return {self.resource, *down, *(gap.resource for gap in self.gaps)}

    def clock(self, time_us: int) -> str:
        """Return a time, with its date unless all files are of one day."""
        return Clock(self.report.window, self.report.zone).text(time_us)
