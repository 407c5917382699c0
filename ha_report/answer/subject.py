"""What the user asks, and what the answer is about, as plain data.  `subject_choice.py` gets from one to the other."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from ha_report.cluster.model.core import FailedOperation
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding


class Question(NamedTuple):
    """What the user asks about."""

    incident: Incident | None = None  # given with --incident
    # The time at which `status` was run.  Trouble that ended earlier counts only while the CIB records its failure.
    asked_us: int | None = None
    old_failures: tuple[FailedOperation, ...] = ()  # `status` lists these separately


class Subject(NamedTuple):
    """An incident, or a finding that belongs to no incident.  Both fields are empty if nothing is worth a headline."""

    incident: Incident | None = None
    findings: Sequence[Finding] = ()  # all findings of the incident, or the single finding

    @property
    def down_resources(self) -> set[str]:
        """The resources of this subject's incident that are still out of service."""
        resources: set[str] = set()
        if self.incident is None:
            return resources
        for outage in self.incident.outages:
            for fact in outage.facts:
                if fact.resource and fact.lasts:
                    resources.add(fact.resource)
        return resources


class Choice(NamedTuple):
    """What an answer is about, and what else it has to mention."""

    subject: Subject
    others: Sequence[Subject] = ()  # other troubles that are going on at the same time
    considered: Sequence[Finding] = ()  # all findings that were candidates
    is_about_present: bool = False  # nobody asked what happened before
    is_chosen: bool = False  # the user has named the incident
    has_old_failures: bool = False  # the logs may not reach back to them

    def with_each_finding(self, replaced: Callable[[Finding], Finding]) -> Choice:
        """Return a copy of this choice with `replaced` applied to each finding, for example to add the evidence."""

        def updated(subject: Subject) -> Subject:
            return subject._replace(findings=tuple(map(replaced, subject.findings)))

        return self._replace(
            subject=updated(self.subject),
            others=[updated(other) for other in self.others],
            considered=tuple(map(replaced, self.considered)),
        )
