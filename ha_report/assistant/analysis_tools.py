"""The tools `report`, `facts` and `audit`: results of the analysis, with all secrets found in the bundle masked."""

from collections.abc import Iterator

from ha_report.answer.subject import Question
from ha_report.assistant.answers import LONG_LINE, paged_answer, paged_text, truncate, unknown_name_error
from ha_report.assistant.open_bundle import OpenBundle
from ha_report.audit.audit import audit_of
from ha_report.cluster.cluster_data import Window
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.core import base_name
from ha_report.incidents.choice import chosen_incident
from ha_report.logs.reader.line_times import overlaps
from ha_report.reporting.masked_report import report_on
from ha_report.wording.statements import WordedFact, all_facts
from reports.audit import terminal
from reports.content.report_data import Report
from reports.markdown import ticket
from reports.terminal import brief_view
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line
from reports.text.local_times import in_zone

WIDE_TERMINAL = Terminal(width=LONG_LINE)  # a model needs no wrapped lines
_BRIEF_TERMINAL = Terminal(full_view_option="brief=false")
_AUDIT_TERMINAL = WIDE_TERMINAL._replace(full_view_option="everything=true")
_MAX_INCIDENTS = 50
_MAX_CITED = 3  # lines for one fact


def report(bundle: OpenBundle, skip: int, *, brief: bool, choice: str = "") -> str:
    """Return the text of report.md or of `show --brief`, and what could not be read."""
    chosen = chosen_incident(bundle.data, choice[:LONG_LINE]) if choice else None
    full_report = report_on(bundle.data, bundle.mask, Question(chosen), logs="none").report
    text = "\n".join(brief_view.lines(full_report, _BRIEF_TERMINAL)) if brief else ticket.render(full_report)
    text += "".join(_incident_lines(bundle, full_report))
    text += "".join(f"\nNot read: {problem}" for problem in bundle.problems)
    return paged_text(f"The report, made by rules. {bundle.coverage}", text, skip)


def _incident_lines(bundle: OpenBundle, full_report: Report) -> Iterator[str]:
    if full_report.incident_count <= 1:
        return
    yield f"\nThe files hold {full_report.incident_count:,} incidents; `incident` chooses one. The latest:"
    for entry in full_report.in_local_time.incidents[-_MAX_INCIDENTS:]:
        time = bundle.format_time(entry.begin.time_us) if entry.begin.time_us else "time unknown"
        title = "(described above)" if entry.number == full_report.answer.incident else one_line(entry.title)
        yield f"\n{entry.number}. {time} {title}"


def audit(bundle: OpenBundle, skip: int, *, everything: bool) -> str:
    """Return what `ha-report audit` prints."""
    result = bundle.mask(audit_of(bundle.data, [], []))
    return paged_text("The audit.", "\n".join(terminal.lines(result, _AUDIT_TERMINAL, everything=everything)), skip)


def resource_named(bundle: OpenBundle, argument: str) -> str:
    """Return the real name of the resource that an argument means."""
    data = bundle.data
    names = [row.id for configuration in configurations(data) for row in configuration.resources]
    names += [base_name(row.id) for row in data.resources]
    resources = bundle.shown_names([*names, *(fact.resource for fact, _ in all_facts(data))])
    if base_name(argument) not in resources:
        raise unknown_name_error("resource", argument, resources)
    return resources[base_name(argument)]


def facts(bundle: OpenBundle, resource: str, node: str, period: Window, skip: int) -> str:
    """Return the facts that overlap `period`, filtered by `resource` and `node` unless these are empty."""
    data, chosen = bundle.data, list(all_facts(bundle.data))
    if resource:
        names = _with_members(bundle, resource_named(bundle, resource))
        chosen = [row for row in chosen if row.fact.resource in names]
    if node:
        real = bundle.nodes[bundle.node(node)]
        chosen = [row for row in chosen if real in (row.fact.node, *row.fact.others, *sum(row.fact.sides, ()))]
    chosen = [row for row in chosen if overlaps(row.fact.span, period)]
    shown = in_zone(bundle.mask(in_original_lines(tuple(chosen), data.line_maps)), data.zone)
    heading = f"{len(shown):,} facts, in order of time. {bundle.coverage}"
    return paged_answer(heading, [_fact_row(bundle, row) for row in shown], skip, "facts")


def _with_members(bundle: OpenBundle, resource: str) -> set[str]:
    """Return a resource, and those in it if it is a group or a clone."""
    rows = [*configuration.resources for configuration in configurations(bundle.data)]
    names = {resource}
    while more := {*row.children for row in rows if row.id in names} - names:
        names |= more
    return names


def _fact_row(bundle: OpenBundle, worded: WordedFact) -> str:
    fact = worded.fact
    time = "time unknown" if fact.time_us is None else bundle.format_time(fact.time_us)
    end_us = fact.end.time_us if fact.end and fact.end != fact.begin else None
    notes = [f"ended by {bundle.format_time(end_us)}"] if end_us else []
    if fact.reason and fact.reason not in worded.text:
        notes.append(f"reason: {fact.reason}")
    notes += [f"{source.file}:{source.line}" for source in fact.sources[:_MAX_CITED]]
    row = f"{time} {fact.kind.value}: {worded.text}"
    if notes:
        row += f" [{'; '.join(notes)}]"
    return truncate(row, LONG_LINE)
