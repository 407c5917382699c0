"""The postmortem's sections on what the cluster did, why the recovery took as long as it did, and what people did."""

from collections.abc import Iterator, Sequence

from ha_report.disruptions.course import RecoveryCourse
from ha_report.incident.facts.effects import OUTAGES, TRANSFERS
from ha_report.incident.facts.lasting_facts import ids_of
from ha_report.incident.facts.model import FactKind
from ha_report.incident.story.model import FactStep
from ha_report.incident.wording.phrases import listed
from ha_report.incident.wording.statements import Statement, describe_start
from ha_report.translation import Phrase
from reports.content.report_data import PostmortemBlock
from reports.incident_list.entry_texts import phase_texts
from reports.postmortem.blocks import bullets, paragraph
from reports.postmortem.scope import PostmortemScope

_RUN_KINDS = (FactKind.RAN, FactKind.PROMOTED, FactKind.DOWN, *TRANSFERS)
_DONE_BY_PEOPLE = (FactKind.CHANGED, FactKind.CLEANED_UP, FactKind.FENCING_CONFIRMED)


def response_sections(scope: PostmortemScope, steps: Sequence[FactStep]) -> dict[str, tuple[PostmortemBlock, ...]]:
    """Return the three sections by their headings."""
    entry = scope.report.told_incident
    course = entry.course if entry else RecoveryCourse()
    troubles = scope.disruption.troubles if scope.disruption else ()
    since_us = (troubles[0].time_us if troubles else scope.onset_us) or scope.end_us
    later = [step for step in steps if step.time_us and step.time_us > since_us]
    if entry and entry.lasts:
        heading, recovery = Phrase("Why it has not recovered"), paragraph(course.reasons)
    else:
        heading, recovery = Phrase("Why the recovery took this long"), paragraph(_time_taken(scope, course))
    return {
        Phrase("What the cluster did"): bullets([*course.race, *_done_by_cluster(scope, later)]),
        heading: recovery,
        Phrase("What was done"): bullets(_done_by_people(course, later)),
    }


def _time_taken(scope: PostmortemScope, course: RecoveryCourse) -> Iterator[Statement]:
    if phases := phase_texts(course):
        text = Phrase(
            "The outage of {service} breaks down into {phases}", service=course.service, phases=listed(phases)
        )
        yield Statement(text, ids_of(scope.of_kind(*OUTAGES)), ())
        yield from course.reasons


def _done_by_cluster(scope: PostmortemScope, steps: Sequence[FactStep]) -> Iterator[Statement]:
    """Yield the fencings, and the starts that restored a service."""
    settled_us = scope.disruption.span[1] if scope.disruption else scope.end_us
    steps = [step for step in steps if step.time_us and step.time_us <= settled_us]
    last_steps = {fact.resource: step for step in steps for fact in step.facts if fact.kind in _RUN_KINDS}
    last_steps |= {fact.resource: step for step in steps for fact in step.facts if step.kind == "promoted"}
    has_recovered = not any(fact.lasts for fact in scope.of_kind(*OUTAGES))
    for step in steps:
        final = [fact._replace(follows=None) for fact in step.facts if last_steps.get(fact.resource) is step]
        if step.facts[0].kind is FactKind.FENCED:
            yield step.statement
        elif final and has_recovered and step.kind in ("started", "restarted", "moved", "promoted"):
            yield describe_start(scope.incident, final, None)


def _done_by_people(course: RecoveryCourse, steps: Sequence[FactStep]) -> Iterator[Statement]:
    """Yield what ended the outage, then the other changes and clean-ups."""
    ending = course.ended_by
    if ending:
        yield ending._replace(text=Phrase("{what}, which let the service start again", what=ending.text))
    for step in steps:
        if step.facts[0].kind in _DONE_BY_PEOPLE and not (ending and ending.facts[0] in step.statement.facts):
            yield step.statement
