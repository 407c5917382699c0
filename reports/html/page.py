"""`index.html`: one self-contained file that opens from a mail attachment.

The templates, styles and scripts are ordinary files in templates/.  Styles and scripts are put into the page, and its
Content-Security-Policy allows only these, by their hash (CSP level 3, "hash-source"): a script that a log line
smuggled in would neither run nor load anything.
"""

from collections.abc import Callable, Iterable, Sequence
from datetime import timedelta
from functools import partial
from itertools import filterfalse
from typing import NamedTuple

import jinja2
from markupsafe import Markup

from ha_report.cluster.clocks.changing_zone import earlier_offsets
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import offset_text
from ha_report.common.times import is_known, local, microseconds
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.times import is_vague
from reports.content.differences_table import differences_table
from reports.content.node_cards import counts_by_node, counts_by_resource
from reports.content.report_data import Report
from reports.content.story_parts import shortened_story
from reports.findings.evidence_parts import parts_beside_proof
from reports.findings.labelled_parts import certainty_label, further_reading, short_title
from reports.findings.remedy_steps import (
    closing_line,
    group_under_headings,
    has_shell_alternatives,
    numbered,
)
from reports.findings.step_layout import without_repeated_sentences
from reports.html.embedded_data import report_blocks, text_block
from reports.html.embedded_logs import PageLogs
from reports.html.environment import environment, escaped, render_page
from reports.html.exported_texts import FindingTexts, exported_texts
from reports.html.failure_rows import latest_failures_first
from reports.html.file_list import file_list
from reports.html.finding_steps import PageSteps
from reports.html.markup import (
    event_table_rows,
    highlight_words,
    number_html,
    path_printer,
    time_element,
    whole_options,
)
from reports.html.overview import overview_of
from reports.html.panels import Panel, panels_of
from reports.html.placement_table import PlacementTable
from reports.html.rail import rail_of
from reports.html.service_table import service_rows
from reports.html.top_bar import top_bar
from reports.incident_list.entry_texts import downtime_text, services_text
from reports.text.formatting import (
    clock_text,
    common_day,
    common_folder,
    operation_text,
    result_text,
    size_text,
    window_text,
    zone_word,
)
from reports.text.language import Language, language_of
from reports.timeline.layout import MARK_PRIORITY, TimelineLayout
from reports.timeline.svg import HATCHINGS, SvgWriter

STYLES = (
    "page.css", "answer.css", "cards.css", "tables.css", "evidence.css", "sections.css",
    "shell.css", "top_bar.css", "rail.css", "incident.css", "account.css", "failures.css", "story.css", "metrics.css",
    "timeline_marks.css", "timeline_density.css", "timeline_bars.css", "timeline_lanes.css", "timeline_details.css",
    "timeline_moment.css", "timeline_rows.css", "overview.css", "cluster.css", "why.css",
    "logs.css", "files.css", "keys.css", "panel.css", "print.css", "paper.css",
)  # fmt: skip
# In this order: the first is in the head, and the second makes `haReport`, which holds what the scripts share.
SCRIPTS = (
    "scripted.js", "page_data.js", "address.js", "menus.js", "panel.js", "copy.js", "tables.js",
    "story.js", "time_links.js", "keys.js", "download.js",
    "timeline_axis.js", "timeline_lanes.js", "timeline_pins.js", "timeline_view.js", "timeline_details.js",
    "timeline_scope.js", "timeline_state.js", "timeline_moment.js", "timeline.js", "timeline_rows.js",
    "incidents.js", "views.js",
    "logs_data.js", "logs_patterns.js", "logs_search.js", "logs_rows.js", "logs_list.js", "logs_filters.js",
    "logs_context.js", "logs.js", "files_compare.js", "files.js", "files_search.js", "citations.js", "event_pins.js",
    "time_zone.js", "picture.js", "print.js",
)  # fmt: skip
LONGEST_STORY = 14  # steps that are shown without unfolding, unless the account has more
MAX_ROWS = 1_000  # of a plain table
MAX_FINDINGS = 60  # with a card of their own
MAX_UNFOLDED_EVENTS = 12  # events: a table as short as this needs no folding
MAX_CARDS = 12  # of nodes, that are shown without unfolding


class FindingsBelow(NamedTuple):
    """The findings other than the headlines, grouped as the page shows them."""

    shown: list[Finding]  # a line each
    past: list[Finding]  # likewise, in the overview
    advice: list[Finding]  # on the configuration; all are folded into one line
    left_out: int  # for which the page has no room


def render(
    report: Report,
    language: str = "en",
    events_csv: Iterable[str] | None = None,
    json_fields: dict[str, str] | None = None,
    logs: PageLogs | None = None,
    *,
    json_timeline: Iterable[str] | None = None,
    links_files: bool = True,
) -> str:
    """Return the text of index.html.  It embeds the lines of `events_csv`, and report.json.

    `json_fields` and `json_timeline` are the parts of report.json, if they have been encoded already.
    """
    texts = exported_texts(report, language_of(language))
    blocks = report_blocks(report, json_fields, logs.lines if logs else None, json_timeline)
    if logs:
        blocks += logs.blocks
    if events_csv:
        blocks.append(text_block("events-csv", events_csv))
    offset = report.zone.utcoffset(None) or timedelta(0)
    report = report.in_local_time
    templates = page_environment(report, language_of(language))
    return render_page(
        templates.get_template("index.html.j2"),
        STYLES,
        SCRIPTS,
        report=report,
        dated=common_day(report.window) is None,
        story=shortened_story([step for step in report.story if not step.is_routine], LONGEST_STORY),
        blocks=blocks,
        logs=logs,
        texts=texts,
        has_csv=bool(events_csv),
        links_files=links_files,
        downtime_text=partial(downtime_text, compact=True),
        services_text=services_text,
        has_rows=bool(report.timeline or report.story or report.charts),
        is_zone_known=is_known(report.zone),
        offset_ms=int(offset.total_seconds() * 1000),
        earlier_offsets=_earlier_offsets_ms(report),
    )


def _earlier_offsets_ms(report: Report) -> list[tuple[int, int]]:
    """Return the times at which the offset changes, each with the offset before it, in milliseconds."""
    begin, end = report.window
    if begin is None or end is None:
        return []
    first_us = microseconds(min(begin, report.timeline.begin) if report.timeline else begin)
    changes = earlier_offsets(report.zone, first_us, microseconds(end))
    return [(time_us // 1000, int(offset.total_seconds() * 1000)) for time_us, offset in changes]


def page_environment(report: Report, say: Language) -> jinja2.Environment:
    """Return the environment with the filters and functions that the page's templates use."""
    row_of_line = event_anchors(report).get
    day, timeline = common_day(report.window), report.timeline
    panels = panels_of(report, timeline)
    overview = overview_of(report, timeline)
    below = findings_below(report, has_overview=overview is not None)
    in_english = "" if say.code == "en" else Markup(' lang="en"')  # of elements that quote logs
    printed = partial(escaped, say=say)
    folder = common_folder([entry.path for entry in report.inputs])
    layout = TimelineLayout(timeline, row_of_line) if timeline else None
    jinja = environment(say=say)
    # Jinja calls filters faster than functions: what is called for each event, mark or line is a filter.
    jinja.filters |= {
        "clock": partial(clock_text, day=day),
        "time": partial(time_element, day=day),
        "local": partial(local, zone=report.zone),
        "zone": zone_word,
        "number": number_html,
        "is_vague": is_vague,
        "size": size_text,
        "offset": offset_text,
        "result": result_text,
        "window": window_text,
        "short_title": short_title,
        "path": path_printer(folder),
        "marked": highlight_words,
        "whole_options": whole_options,
        "anchor": row_of_line,
        "further_reading": further_reading,
    }
    listed = {finding.number for finding in report.findings}
    answers, steps = None, PageSteps(report, panels)
    if report.placement_answers and report.placement_answers.resources:
        answers = PlacementTable(report.placement_answers)
    jinja.globals |= {
        "operation": operation_text,
        "layout": layout,
        "answers": answers,
        "svg": SvgWriter(layout, printed, day, in_english, folder=folder) if layout else None,
        "event_table_rows": partial(event_table_rows, printed=printed, path=path_printer(folder), day=day),
        "fail_counts": partial(counts_by_node, counts=counts_by_resource(report.fail_counts)),
        "finding_id": finding_ids(report),
        "top": top_bar(report.answer),
        "panels": panels,
        "rail": rail_of(report, panels),
        "overview": overview,
        "below": below,
        "has_both_shells": _has_both_shells(panels, below, steps),
        "mark_kinds": MARK_PRIORITY,
        "hatchings": HATCHINGS,
        "finding_markdown": FindingTexts(steps, say).markdown_of,
        "sections_of": lambda finding: group_under_headings(steps.advice_of(finding)),
        "links_to_steps": steps.links_of,
        "sections_of_plan": lambda plan: group_under_headings([*without_repeated_sentences(steps.numbered(plan))]),
        "is_listed": lambda finding: finding.number in listed,
        "numbered": numbered,
        "closing_line": lambda plan: closing_line(steps.numbered(plan)),
        "risky": findings_by_setting(report),
        "folder": folder,
        "most_rows": MAX_ROWS,
        "few_rows": MAX_UNFOLDED_EVENTS,
        "in_english": in_english,
        "certainty_label": certainty_label,
        "parts_beside_proof": parts_beside_proof,
        "differences": differences_table(report.differences),
        "most_cards": MAX_CARDS,
        "failure_rows": latest_failures_first(report, {panel.block.incident for panel in panels}),
        "service_rows": partial(service_rows, report),
        "files": file_list(report),
    }
    return jinja


def findings_below(report: Report, *, has_overview: bool = False) -> FindingsBelow:
    """Return the findings other than the headlines; those that a headline links to are never left out."""
    advice = [finding for finding in report.findings_below if finding.claim.topic is Topic.RISK]
    folded = {finding.number for finding in (*advice, *report.dormant_bugs)}
    answers = report.answer, *(tab.answer for tab in report.tabs)
    links = {finding.number for answer in answers for finding in answer.findings[:MAX_FINDINGS]}
    below = [finding for finding in report.findings_below if finding.number not in folded]
    listed = [finding for position, finding in enumerate(below) if position < MAX_FINDINGS or finding.number in links]
    if not has_overview:
        return FindingsBelow(listed, [], advice, len(below) - len(listed))
    current = {finding.number for finding in report.answer.findings}

    def is_past(finding: Finding) -> bool:
        is_of_other_incident = bool(finding.links.incidents) and finding.number not in current
        return finding.claim.over_us is not None or is_of_other_incident

    present, past = [*filterfalse(is_past, listed)], [*filter(is_past, listed)]
    return FindingsBelow(present, past, advice, len(below) - len(listed))


def _has_both_shells(panels: Sequence[Panel], below: FindingsBelow, steps: PageSteps) -> bool:
    """Say whether the page needs the switch between crm and pcs."""
    plans = [steps.numbered(panel.block.steps) for panel in panels]
    plans += map(steps.advice_of, (*below.shown, *below.past, *below.advice))
    return any(map(has_shell_alternatives, plans))


def finding_ids(report: Report) -> Callable[[Finding], str]:
    """Return the function that gives the element id of a finding; two findings with the same text have two ids."""
    places = {finding.number: place for place, finding in enumerate(report.findings, 1)}
    return lambda finding: f"finding-{places[finding.number]}"


def findings_by_setting(report: Report) -> dict[Source, Finding]:
    """Map the source line of each setting that a finding quotes to the first such finding."""
    quoted = {
        Source(line.file, line.line): finding for finding in reversed(report.findings) for line in finding.evidence
    }
    return {setting.source: quoted[setting.source] for setting in report.settings if setting.source in quoted}


def event_anchors(report: Report) -> dict[Source, str]:
    """Return for each log line the id of its row in the table of events, so that evidence can link to it."""
    return {source: f"e{event.numbers[0]}" for event in report.excerpt.shown for source in event.sources}
