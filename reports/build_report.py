"""Builds the report, plain data that all outputs show, from an incident and its findings."""

from __future__ import annotations

from dataclasses import fields, replace
from typing import TYPE_CHECKING

from ha_report.incident.changes.limits import notes_on_limits
from ha_report.incident.changes.listing import changes_of
from ha_report.incident.history.downtime import downtime
from ha_report.incident.history.stays import placement
from ha_report.incident.lines.line_map import in_original_lines
from ha_report.incident.model import NodeState, Source
from ha_report.incident.node_differences import differences_of
from ha_report.incident.story.changes import with_change_steps
from ha_report.incident.story.chapters import is_outdated
from ha_report.incident.story.step import Step
from ha_report.incident.story.steps import steps
from ha_report.times import instant, utc
from reports.build_summary import summary_as_read
from reports.configuration_table import settings_of
from reports.context_lines import line_contexts
from reports.event_rows import change_rows, event_table, quoted_rows
from reports.excerpts import excerpt_of
from reports.postmortem.build_postmortem import postmortem_of
from reports.report_data import Downtime, FailureGroup, InputRow, Placement, Report, StoryStep
from reports.timeline.build_timeline import build_timeline, with_focus
from reports.verdict import older_failures

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident
    from ha_report.incident.model import InputFile
    from ha_report.incident.node_answers import ClusterAnswers
    from reports.postmortem.factors import Checker


def build_report(
    incident: Incident,
    findings: Sequence[Finding],
    *,
    version: str,
    answers: ClusterAnswers | None = None,
    checker: Checker = lambda _incident, _topic: (),
    for_terminal: bool = False,
) -> Report:
    """Return the report; `findings` are in their order, the root cause first, and `answers` say where each resource may run.

    A terminal shows no postmortem, and events only where there is no story.
    """
    summary = summary_as_read(incident, findings, version)
    events, verdict, proofs = summary.events, summary.verdict, summary.proofs
    timeline = build_timeline(incident, events, [card.node.name for card in summary.cards])
    told = with_change_steps(incident, steps(incident))
    story = tuple(map(story_step, told))
    shown = [verdict.finding] if verdict.finding else [entry for entry in findings if not is_outdated(incident, entry)]
    time = next((finding.time for finding in shown if finding.time is not None), None)
    evidence = [verdict.evidence, *(finding.evidence for finding in findings)]
    quoted = [line for lines in evidence for line in (*proofs[lines].first, *proofs[lines].rest)]
    contexts = line_contexts(incident, quoted)
    besides_events = (*change_rows(changes_of(incident)), *quoted_rows(quoted, contexts, events))
    report = Report(
        **{field.name: getattr(summary, field.name) for field in fields(summary)},
        sources=tuple(incident.sources),
        nodes=tuple(incident.nodes),
        left_over=tuple(NodeState(name, "offline", roles=("left over",)) for name in incident.strangers),
        resources=tuple(incident.resources),
        fail_counts=tuple(incident.fail_counts),
        failed_operations=tuple(incident.failed_operations),
        quoted_rows=besides_events,
        excerpt=excerpt_of(
            event_table(()) if for_terminal and story else events.with_rows(besides_events),
            failure_times(summary.failure_groups, findings, story),
            {Source(line.file, line.line) for line in proofs[verdict.evidence].first},
        ),
        story=story,
        changes=changes_of(incident),
        inputs=tuple(map(input_row, incident.inputs)),
        notes=(*incident.notes, *notes_on_limits(incident)),
        placement=tuple(
            Placement(stay.resource, stay.node, stay.role, stay.begin, stay.end) for stay in placement(incident)
        ),
        downtime=tuple(Downtime(gap.resource, instant(gap.begin_us), gap.end) for gap in downtime(incident)),
        settings=settings_of(incident),
        timeline=timeline and with_focus(timeline, time),
        contexts=contexts,
        differences=tuple(differences_of(incident, findings)),
        answers=answers,
        older=older_failures(incident, findings, verdict),
    )
    postmortem = None if for_terminal else postmortem_of(incident, report, told, checker)
    return in_original_lines(replace(report, postmortem=postmortem), incident.line_maps)


def failure_times(
    failure_groups: Sequence[FailureGroup], findings: Sequence[Finding], story: Sequence[StoryStep]
) -> list[datetime]:
    """Return the known times of failures, of errors among the findings, and of what went wrong in the story."""
    times = [
        *(group.first.time for group in failure_groups),
        *(entry.time for entry in findings if entry.severity == "error"),
        *(step.time for step in story if step.severity == "error"),
    ]
    return [time for time in times if time is not None]


def story_step(step: Step) -> StoryStep:
    """Return a step of the story as the report holds it."""
    return StoryStep(utc(step.time_us), step.node, step.severity, step.sentence_key, step.sentence, step.source)


def input_row(entry: InputFile) -> InputRow:
    """Return an input file as the report holds it."""
    return InputRow(
        path=entry.path,
        node=entry.node,
        format=entry.format,
        bytes=entry.bytes,
        lines=entry.lines,
        first_time=utc(entry.first_time_us),
        last_time=utc(entry.last_time_us),
        events=entry.events,
        undecoded=entry.undecoded_count,
        examples=tuple(entry.undecoded),
        skipped=entry.skipped,
        gaps=tuple((instant(begin), instant(end)) for begin, end in entry.gaps_us),
    )
