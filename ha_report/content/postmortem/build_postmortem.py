"""Builds the postmortem as plain data: a factual account, without instructions, for readers who do not run the cluster."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.changes.model import TICKET
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.time_order import known_times
from ha_report.content.postmortem import impact
from ha_report.content.postmortem.blocks import bullets, paragraph
from ha_report.content.postmortem.cause import as_sentence, cause_blocks, has_cause
from ha_report.content.postmortem.internal_details import without_user_names
from ha_report.content.postmortem.response import response_sections
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.content.postmortem.sequence import relevant_steps
from ha_report.facts.all_facts import facts_during
from ha_report.facts.lasting_facts import facts_at_end, ongoing_facts_of_services
from ha_report.facts.model import FactKind, order_of
from ha_report.incidents.outage_phases import PhaseKind
from ha_report.incidents.story.model import FactStep
from ha_report.times import TimeWord
from ha_report.translation import Phrase
from ha_report.wording.statements import (
    Statement,
    describe_facts,
    describe_recurrence,
    describe_start,
    group_similar,
    statement_of,
)
from ha_report.wording.times import time_formatter
from reports.content.excerpts import important_step_indexes, story_step
from reports.content.report_data import Postmortem, PostmortemBlock, Report

MAX_LINES = 14  # of the timeline
UNKNOWN_IMPACT = Phrase("The records do not show whether users were affected.")
UNKNOWN_REPAIR = Phrase("As far as the records show, the cause has yet to be corrected.")
_TRIGGER_KINDS = (
    FactKind.FAILED,
    FactKind.ABSENT,
    FactKind.SPLIT,
    FactKind.LINK_DOWN,
    FactKind.FENCING_FAILED,
    FactKind.PING_LOST,
)
_UNRESOLVED_KINDS = (
    FactKind.ABSENT,
    FactKind.SPLIT,
    FactKind.NO_QUORUM,
    FactKind.FENCING_FAILED,
    FactKind.STANDBY,
    FactKind.MAINTENANCE,
)
_FENCING_DEFINITION = Phrase("To fence a server is to force it off, so that another can safely take over.")
_GLOSSARY = {
    FactKind.FENCED: _FENCING_DEFINITION,
    FactKind.FENCING_FAILED: _FENCING_DEFINITION,
    FactKind.FENCING_REQUESTED: _FENCING_DEFINITION,
    FactKind.NO_QUORUM: Phrase("Quorum is the majority that servers need in order to run services."),
    FactKind.PROMOTED: Phrase("The promoted copy of a service is its primary."),
}


def postmortem_of(data: ClusterData, report: Report, story: Sequence[FactStep]) -> Postmortem:
    """Return the postmortem of the incident that the headline of the report is about."""
    scope = PostmortemScope(data, report)
    if report.verdict.severity != "error" and not (report.state.has_trouble or scope.finding):
        summary = paragraph([as_sentence(report.verdict.sentence), *_as_of_sentence(scope)])
        return Postmortem(_title(scope, None), ((Phrase("Summary"), without_user_names(data, summary)),))
    steps = relevant_steps(scope, story)
    sections = {
        Phrase("Summary"): (*paragraph(_summary_sentences(scope)), *paragraph(_as_of_sentence(scope))),
        Phrase("Impact"): (*bullets(_impact_sentences(scope)), *paragraph(impact.range_explanation(scope))),
        Phrase("Timeline"): tuple(_timeline_blocks(scope, steps)),
        Phrase("Cause"): tuple(cause_blocks(scope)),
        **response_sections(scope, steps),
        Phrase("What remains"): bullets(_remaining_problems(scope, steps)),
    }
    nonempty_sections = tuple(
        (heading, without_user_names(data, blocks)) for heading, blocks in sections.items() if blocks
    )
    return Postmortem(_title(scope, scope.onset_us), nonempty_sections)


def _title(scope: PostmortemScope, onset_us: int | None) -> str:
    name = scope.report.cluster.name
    title = Phrase("Incident report for the cluster {name}", name=name) if name else Phrase("Incident report")
    if onset_us:
        return Phrase("{title}, {time}", title=title, time=TimeWord(onset_us, dated=True))
    return title


def _summary_sentences(scope: PostmortemScope) -> Iterator[str | Statement]:
    """Yield what went wrong first, how long service was interrupted, and whether it is over."""
    state = scope.report.state
    yield _first_trouble_statement(scope) or as_sentence(scope.report.verdict.sentence)
    if interruption := impact.interruption_statement(scope):
        yield interruption
    elif state.outages and not (scope.incident and scope.incident.end_us):
        yield Phrase("The incident is not known to be over.")
    if recovery := _recovery_statement(scope):
        yield recovery
    running = impact.running_services(scope)
    is_impaired = state.outages or state.hidden or state.disabled or state.flapping or state.degraded
    if running and state.has_status and not (is_impaired or state.resources_unknown):
        yield statement_of(Phrase("All services are now reported as running"), running)


def _recovery_statement(scope: PostmortemScope) -> Statement | None:
    """Say whether the cluster restored the service by itself; nothing if somebody may have helped."""
    main = scope.incident.main_outage if scope.incident else None
    if main is None or main.end is None or not scope.course.phases:
        return None
    if scope.course.obstacles:
        return statement_of(Phrase("For a time, no server was allowed to take over"), main.facts)
    span = order_of(main.facts[0]), max(fact.span[1] for fact in main.facts)
    actions = facts_during(scope.data, span, FactKind.CHANGED, FactKind.CLEANED_UP, FactKind.FENCING_CONFIRMED)
    if actions or scope.of_kind(FactKind.FENCING_FAILED) or PhaseKind.UNKNOWN in dict(scope.course.phases):
        return None
    return statement_of(Phrase("The cluster brought it up automatically"), main.facts)


def _first_trouble_statement(scope: PostmortemScope) -> Statement | None:
    """Return the first thing that went wrong; the failures of one operation are counted over all nodes."""
    unplanned = [fact for fact in scope.of_kind(*_TRIGGER_KINDS) if fact.how != "request"]
    outages = [
        fact._replace(end=None) for fact in scope.of_kind(FactKind.DOWN, FactKind.NOT_PROMOTED, FactKind.RAN_TWICE)
    ]
    if not (troubles := unplanned or outages or scope.of_kind(FactKind.ABSENT)):
        return None
    first, clock = troubles[0], time_formatter(scope.data)
    failure = FactKind.FAILED, first.resource, first.detail, first.how
    repeats = [fact for fact in troubles if (fact.kind, fact.resource, fact.detail, fact.how) == failure]
    if len(repeats) > 1:
        return describe_recurrence(repeats, clock)
    return describe_start(scope.data, group_similar(troubles)[0], clock)


def _as_of_sentence(scope: PostmortemScope) -> Iterator[str]:
    if end_us := scope.report.state.time_us:
        words = {"time": TimeWord(end_us, dated=True), "zone": scope.report.zone.tzname(None)}
        yield Phrase("This report describes the state at {time}. All times are in {zone}.", **words)


def _impact_sentences(scope: PostmortemScope) -> Sequence[str | Statement]:
    if statements := list(impact.impact_statements(scope)):
        return statements
    if impact.is_uninterrupted(scope):
        return [statement_of(Phrase("No service was interrupted"), impact.running_services(scope))]
    return [UNKNOWN_IMPACT]


def _timeline_blocks(scope: PostmortemScope, steps: Sequence[FactStep]) -> Iterator[PostmortemBlock]:
    """Yield the table of the main steps, and what its terms mean."""
    if not steps:
        return
    clock = time_formatter(scope.data)
    shown = [steps[number] for number in sorted(important_step_indexes([*map(story_step, steps)], MAX_LINES))]
    rows = ((clock(step.time_us), step.statement.sentence) for step in shown if step.time_us)
    yield PostmortemBlock(
        "table", ((Phrase("Time"), Phrase("Event")), *rows), ((), *(step.statement.facts for step in shown))
    )
    notes = [_GLOSSARY[step.facts[0].kind] for step in shown if step.facts[0].kind in _GLOSSARY]
    if any(step.facts[0].kind is FactKind.TICKET or step.facts[0].how == TICKET for step in shown):
        notes.append(Phrase("A ticket is the permission for one site to run a service."))
    if len(shown) < len(steps):
        notes.insert(0, Phrase("These are the main {count} of {all} events.", count=len(shown), all=f"{len(steps):,}"))
    yield from paragraph(notes)


def _remaining_problems(scope: PostmortemScope, steps: Sequence[FactStep]) -> Iterator[str | Statement]:
    """Yield what is still wrong when the files end; bans are listed only for services that are running."""
    data, finding = scope.data, scope.origin or scope.finding
    is_over = scope.incident is not None and scope.incident.end_us is not None
    troubles = [] if is_over else list(scope.lasting_outages())
    running = scope.resources - {fact.resource for fact in troubles}
    bans = [fact for fact in scope.of_kind(FactKind.BANNED) if fact.lasts and fact.resource in running]
    holds = ongoing_facts_of_services(data, sorted(scope.resources), FactKind.HELD)
    certain = [fact for fact in troubles if fact.kind is not FactKind.UNSEEN]
    links = facts_at_end(data, FactKind.LINK_DOWN)
    if facts_at_end(data, FactKind.ABSENT, FactKind.SPLIT):
        links = []
    yield from describe_facts(data, [*certain, *holds, *bans, *links, *facts_at_end(data, *_UNRESOLVED_KINDS)], None)
    yield from _lost_redundancy(scope)
    last_us = max((fact.span[1] for fact in scope.of_kind(FactKind.FAILED)), default=scope.onset_us)
    change_times = known_times(step for step in steps if step.facts[0].kind is FactKind.CHANGED)
    was_changed = any(last_us is None or time_us > last_us for time_us in change_times)
    if (troubles or bans or scope.report.state.flapping) and has_cause(finding) and not was_changed:
        yield UNKNOWN_REPAIR


def _lost_redundancy(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield the services of the incident that run, but with fewer copies than they should."""
    for clone in scope.report.state.degraded:
        members = primitives_in(scope.data, clone.name)
        if facts := [fact for fact in scope.facts if fact.resource in members]:
            yield statement_of(Phrase("{service} runs on fewer servers than it should", service=clone.name), facts[-1:])
