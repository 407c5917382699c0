"""Builds the report, plain data that all outputs show, from a `ClusterData` and its findings."""

lazy from collections.abc import Callable, Iterable, Sequence

from ha_report.answer.blocks import findings_that_need_clues
from ha_report.answer.build_answer import whole_answer
from ha_report.answer.chosen_evidence import with_evidence
from ha_report.answer.open_cause import time_to_look_at
from ha_report.answer.proof_lines import proofs_of
from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.core import NodeState, NoteKind, Source, base_name
from ha_report.cluster.nodes.node_differences import differences_of
from ha_report.copies.replicated import replicated_resources
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import service_name
from ha_report.incidents.input_record import change_record, input_record
from ha_report.incidents.rows_in_window import downtimes_in_window, facts_in_window, runs_in_window
from ha_report.incidents.story.outdated import is_outdated
from ha_report.logs.reader.limits import notes_on_searches
from ha_report.views.build_summary import (
    ANY_INCIDENT,
    group_failures,
    shown_findings,
    state_of,
    summary_of,
)
from ha_report.views.configuration_table import settings_of
from ha_report.views.context_lines import line_contexts, with_routine_marked
from ha_report.views.node_cards import node_cards, stopped_resources
from ha_report.views.replication import copy_periods, gap_entries
from reports.content.report_data import Excerpt, Placement, Report, StoryStep, Timeline
from reports.incident_list.model import IncidentEntry
lazy from ha_report.answer.event_importance import change_rows, event_table_of, quoted_rows
lazy from ha_report.cluster.cluster_data import ClusterData
lazy from ha_report.cluster.model.core import Evidence
lazy from ha_report.results.finding import Finding
lazy from ha_report.results.placement_answers import ClusterAnswers
lazy from ha_report.views.event_excerpt import eventful_periods, excerpt_of
lazy from ha_report.views.incident_list.entries import incident_entries
lazy from ha_report.views.incident_list.overview import overview_of
lazy from ha_report.views.incident_tabs import other_tabs, tab_findings
lazy from ha_report.views.postmortem.build_postmortem import postmortem_of
lazy from ha_report.views.story_steps import ranked_story, story_of, with_chronicle
lazy from ha_report.views.ticket_details import ticket_details
lazy from ha_report.views.timeline.build_timeline import build_timeline
lazy from ha_report.views.timeline.metric_charts import metric_charts
lazy from reports.content.event_table import EventRow
lazy from reports.summary.summary_data import Summary

_FINDINGS_IN_FULL_VIEW = 30  # more than it lists
_INCIDENTS_IN_FULL_VIEW = 20


def build_report(
    data: ClusterData,
    findings: Sequence[Finding],
    *,
    version: str,
    answers: ClusterAnswers | None = None,
    question: Question = ANY_INCIDENT,
) -> Report:
    """Return the complete report.

    `answers` say where each resource may run.  A report on a chosen incident has only the findings of that incident.
    """
    findings = _with_evidence_on(
        data, findings, [*shown_findings(data, findings, question), *tab_findings(data, findings)]
    )
    report = _base_report(data, findings, version, question)
    shown = report.findings
    report.incidents = _entries(data, findings, report, question, latest=None)
    report.overview = overview_of(data, data.asked)
    report.story = _story(data, report)
    report.timeline = _focused_timeline(data, report, for_terminal=False)
    report.quoted_rows, report.excerpt = _rows_and_excerpt(data, report)
    report.events, report.placement_answers = event_table_of(data), answers
    report.placement = tuple(
        Placement(run.resource, run.node, run.role, run.begin, run.end) for run in runs_in_window(data)
    )
    names = dict.fromkeys(base_name(resource.id) for resource in data.resources)
    report.services = tuple((name, service_name(data, name)) for name in names)
    report.downtime, report.facts = tuple(downtimes_in_window(data)), facts_in_window(data)
    if data.metric_files:
        report.charts = metric_charts(data, shown)
    if replicated_resources(data):
        report.copies, report.replication_gaps = tuple(copy_periods(data)), tuple(gap_entries(data, findings))
    report.settings, report.changes = settings_of(data), change_record(data).changes
    report.stale_nodes = tuple(NodeState(name, "offline", roles=("left over",)) for name in data.strangers)
    quoted = {Source(line.file, line.line) for finding in shown for line in finding.evidence}
    report.differences = tuple(differences_of(data, quoted))
    report.postmortem = postmortem_of(data, report)
    report.tabs = () if question.incident else other_tabs(data, report)
    report.ticket = ticket_details(data, report)
    report.contexts = with_routine_marked(data, report)
    return in_original_lines(report, data.line_maps)


def build_for_terminal(
    data: ClusterData, findings: Sequence[Finding], *, version: str, question: Question = ANY_INCIDENT
) -> Report:
    """Return as much of the report as a terminal shows; it has events only where there is no story."""
    findings = _with_evidence_on(data, findings, shown_findings(data, findings, question)[:_FINDINGS_IN_FULL_VIEW])
    report = _base_report(data, findings, version, question)
    report.incidents = _entries(data, findings, report, question, latest=_INCIDENTS_IN_FULL_VIEW)
    report.story = _story(data, report)
    report.timeline = _focused_timeline(data, report, for_terminal=True)
    if not report.story:
        _, report.excerpt = _rows_and_excerpt(data, report)
    return in_original_lines(report, data.line_maps)


def build_without_timeline(
    data: ClusterData, findings: Sequence[Finding], *, version: str, question: Question = ANY_INCIDENT
) -> Report:
    """Return as much of the report as `show` prints by default."""
    return in_original_lines(_base_report(data, findings, version, question), data.line_maps)


def _with_evidence_on(data: ClusterData, findings: Sequence[Finding], wanted: Iterable[Finding]) -> list[Finding]:
    """Return the findings, with evidence on the `wanted` ones."""
    return list(map(_evidence_adder(data, wanted), findings))


def _evidence_adder(data: ClusterData, wanted: Iterable[Finding]) -> Callable[[Finding], Finding]:
    """Return a function that adds the evidence to the `wanted` findings, also where another one sums them up.

    It returns the same object for the same finding, since the answer compares findings by identity.
    """
    wanted_numbers = {finding.number for finding in wanted}
    done: dict[int | None, Finding] = {}

    def completed(finding: Finding) -> Finding:
        if finding.number not in done:
            new = with_evidence(data, [finding])[0] if finding.number in wanted_numbers else finding
            if repeats := finding.links.repeats:
                new = new.with_links(new.links._replace(repeats=tuple(map(completed, repeats))))
            done[finding.number] = new
        return done[finding.number]

    return completed


def _entries(
    data: ClusterData, findings: Sequence[Finding], report: Report, question: Question, *, latest: int | None
) -> tuple[IncidentEntry, ...]:
    """Return the list of incidents.  A report on a chosen one lacks the findings of the others."""
    entries = incident_entries(data, findings, report.answer.incident, latest=latest)
    if question.incident is None:
        return entries
    numbers = [finding.number for finding in report.findings]
    leading = report.answer.leading_finding
    positions = {report.answer.incident: numbers.index(leading.number)} if leading else {}
    return tuple(entry._replace(finding=positions.get(entry.number)) for entry in entries)


def _focused_timeline(data: ClusterData, report: Report, *, for_terminal: bool) -> Timeline | None:
    """Return the timeline, focused on the time of the leading finding."""
    leading = report.answer.main_finding
    candidates = [leading] if leading else [entry for entry in report.findings if not is_outdated(data, entry)]
    time = next((finding.time for finding in candidates if finding.time is not None), None)
    return build_timeline(data, report.node_names, time, for_terminal=for_terminal)


def _base_report(data: ClusterData, findings: Sequence[Finding], version: str, question: Question) -> Report:
    """Return the part of the report that both the written files and the terminal need."""
    state = state_of(data, findings)
    choice = choose_subject(data, findings, state, question)
    if wanted := findings_that_need_clues(data, choice):
        completed = _evidence_adder(data, wanted)
        findings, choice = list(map(completed, findings)), choice.with_each_finding(completed)
    answer = whole_answer(data, choice, findings, state)
    summary = summary_of(data, shown_findings(data, findings, question), state, answer, version)
    summary.proofs = proofs_of(data, (*answer.findings, *summary.findings), answer.headline)
    failed_operations = input_record(data).failed_operations
    failure_groups = group_failures(failed_operations)
    search_notes = dict.fromkeys(notes_on_searches(data), NoteKind.SEARCH_LIMIT)
    report = Report(
        **vars(summary),
        sources=tuple(data.sources),
        nodes=tuple(data.nodes),
        resources=tuple(data.resources),
        fail_counts=tuple(data.fail_counts),
        failed_operations=failed_operations,
        failure_groups=failure_groups,
        cards=node_cards(data, failure_groups),
        stopped_resources=stopped_resources(data),
        story=(),
        time_to_look_at=None,
        inputs=tuple(data.inputs),
        notes=(*data.notes, *change_record(data).limits, *search_notes),
        note_kinds=data.note_kinds | search_notes,
        timeline=None,
        incident_count=len(incidents_of(data)),
        # Also for a terminal, which prints none: the lines around a quoted one can show that it holds a secret.
        contexts=line_contexts(data, _quoted_lines(summary)),
        excerpt=Excerpt((), (), 0, ()),
    )
    report.time_to_look_at = time_to_look_at(report)
    return report


def _story(data: ClusterData, report: Report) -> tuple[StoryStep, ...]:
    answer = report.answer
    story = with_chronicle(data, story_of(data, report.incidents), answer)
    return ranked_story(story, answer.chronicle, answer.incident)


def _quoted_lines(summary: Summary) -> list[Evidence]:
    """Return the lines of all proofs, in the order in which they are shown."""
    proofs = map(
        summary.proof,
        (summary.headline.evidence, *(each.evidence for each in (*summary.answer.findings, *summary.findings))),
    )
    return [line for proof in proofs for line in (*proof.first, *proof.rest)]


def _rows_and_excerpt(data: ClusterData, report: Report) -> tuple[tuple[EventRow, ...], Excerpt]:
    """Return the extra event rows for changes and quoted lines, and the excerpt of all rows that is displayed."""
    events = event_table_of(data)
    rows = (*change_rows(change_record(data).changes), *quoted_rows(_quoted_lines(report), report.contexts, events))
    proof = {Source(line.file, line.line) for line in report.proof(report.headline.evidence).first}
    return rows, excerpt_of(events.with_rows(rows), eventful_periods(data, report.answer.incident), proof)
