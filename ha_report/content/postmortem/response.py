"""The postmortem's sections on what the cluster did, why the recovery took as long as it did, and what people did."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.changes.model import COMMAND
from ha_report.cluster.time_tolerances import NAMED_COMMAND_CHANGES_CIB
from ha_report.content.postmortem.blocks import bullets, paragraph
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.content.postmortem.timeline_steps import arrival_statement
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import OUTAGES, TRANSFERS
from ha_report.facts.lasting_facts import ids_of
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.course import RecoveryCourse
from ha_report.incidents.story.model import FactStep
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed
from ha_report.wording.statements import Statement, describe_start, statement_of
from ha_report.wording.times import time_formatter
from reports.content.report_data import PostmortemBlock
from reports.incident_list.entry_texts import phase_texts

_RUN_KINDS = (FactKind.RAN, FactKind.PROMOTED, FactKind.DOWN, *TRANSFERS)
_DONE_BY_PEOPLE = (FactKind.CHANGED, FactKind.CLEANED_UP, FactKind.FENCING_CONFIRMED)


def response_sections(scope: PostmortemScope, steps: Sequence[FactStep]) -> dict[str, tuple[PostmortemBlock, ...]]:
    """Return the sections by their headings."""
    course, since_us = scope.course, scope.onset_us or scope.end_us
    if scope.incident and scope.incident.troubles:
        since_us = order_of(scope.incident.troubles[0])
    later = [step for step in steps if step.time_us and step.time_us > since_us]
    sections: dict[str, tuple[PostmortemBlock, ...]] = {
        Phrase("What the cluster did"): bullets([*course.race, *_done_by_cluster(scope, later), *course.replication])
    }
    obstacles = () if scope.is_held_back else course.obstacles  # else they are the cause
    if scope.incident and scope.incident.lasts:
        sections[Phrase("Why it has not recovered")] = bullets([*obstacles, *course.delays])
    else:
        sections[Phrase("Why it did not fail over")] = bullets(obstacles)
        sections[Phrase("Why the recovery took this long")] = paragraph(_time_taken(scope, course))
    repairs = [step for step in later if step.facts[0] not in scope.causing_changes]
    sections[Phrase("What was done")] = bullets(_done_by_people(scope, repairs))
    return sections


def _time_taken(scope: PostmortemScope, course: RecoveryCourse) -> Iterator[Statement]:
    if phases := phase_texts(course):
        text = Phrase(
            "The outage of {service} breaks down into {phases}", service=course.service, phases=listed(phases)
        )
        yield Statement(text, ids_of(scope.of_kind(*OUTAGES)), ())
        yield from course.delays


def _done_by_cluster(scope: PostmortemScope, steps: Sequence[FactStep]) -> Iterator[Statement]:
    """Yield the fencings, and the starts that restored a service."""
    settled_us = scope.incident.span[1] if scope.incident else scope.end_us
    steps = [step for step in steps if step.time_us and step.time_us <= settled_us]
    last_steps = {fact.resource: step for step in steps for fact in step.facts if fact.kind in _RUN_KINDS}
    last_steps |= {fact.resource: step for step in steps for fact in step.facts if step.kind == "promoted"}
    has_recovered = not any(fact.lasts for fact in scope.of_kind(*OUTAGES))
    for step in steps:
        final = [fact for fact in step.facts if last_steps.get(fact.resource) is step]
        if step.facts[0].kind in (FactKind.FENCED, FactKind.FENCING_FAILED):
            yield step.statement
        elif final and has_recovered and step.kind in ("started", "restarted", "moved", "promoted"):
            yield arrival_statement(scope.data, final)
    main = scope.incident.main_outage if scope.incident else None
    if main and main.end is None and scope.course.obstacles:
        yield statement_of(
            Phrase("The cluster found no server to take over {service}", service=main.service), main.facts
        )


def _done_by_people(scope: PostmortemScope, steps: Sequence[FactStep]) -> list[Statement]:
    """Return the changes and clean-ups in order of time, and mark the one that ended the outage."""
    actions = [step for step in steps if step.facts[0].kind in _DONE_BY_PEOPLE]
    done = [_with_time(scope, step) for step in actions]
    if ending := scope.course.ended_by:
        repair = fact_with_id(scope.data, ending.facts[0])
        position = next((index for index, step in enumerate(actions) if _tells(step, repair)), len(done))
        text = Phrase("{what}, which let the service start again", what=ending.text)
        done[position : position + 1] = [ending._replace(text=text)]
    return done


def _tells(step: FactStep, repair: Fact) -> bool:
    """Say whether a step is about a repair, or about the clean-up that its command brought about."""
    if repair.how == COMMAND and step.facts[0].kind is FactKind.CLEANED_UP:
        return 0 <= order_of(step.facts[0]) - order_of(repair) <= NAMED_COMMAND_CHANGES_CIB
    return repair.id in ids_of(step.facts)


def _with_time(scope: PostmortemScope, step: FactStep) -> Statement:
    """Return what a step says, with its time unless it sums up several actions."""
    if len(step.facts) > 1:
        return step.statement
    return describe_start(scope.data, step.facts, time_formatter(scope.data))
