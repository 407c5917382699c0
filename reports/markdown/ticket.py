"""Renders `report.md` within the size limits of GitHub and GitLab.

The state, the cause, the steps and the evidence are visible; the sequence of events is folded.
"""

import re
from collections.abc import Hashable, Iterable, Iterator, Sequence

from ha_report.common.translation import Phrase
from reports.content.report_data import Report
from reports.findings.block_order import divided_plan, state_above_blocks
from reports.findings.block_parts import explanation_of, text_with_certainty
from reports.findings.remedy_steps import closing_line
from reports.incident_list.account_rows import UNDATED_HEADING, event_rows, undated_rows
from reports.markdown import details, evidence
from reports.markdown.escaping import MarkdownSection, byte_size, code_block
from reports.markdown.finding import (
    certainty_line,
    explanation_blocks,
    proof_block,
    prose,
    reference_lines,
    remedy_blocks,
)
from reports.markdown.mermaid_gantt import gantt
from reports.summary.answer_data import Block
from reports.text.formatting import common_folder, window_text
from reports.text.language import Language, language_of

MAX_BYTES = 60_000  # bytes; GitHub refuses more than 65,536 ("Body is too long (maximum is 65536 characters)")
MAX_TOP_LENGTH = 40_000  # characters of the answer, the explanation and the steps
BASE_BUDGET, BUDGET_PER_OTHER_ERROR = 12_000, 4_000  # bytes
MIN_SECTIONS_BUDGET = 4_000  # bytes that are left for the sections, however long the top is


def render(report: Report, language: str = "en") -> str:
    """Return the text of report.md."""
    return text_of(report.in_local_time, language_of(language))


def text_of(report: Report, say: Language) -> str:
    """Return the ticket for a report whose times are already local."""
    folder = common_folder([entry.path for entry in report.inputs])
    origin = say(
        "Window: {window}. Made by ha-report {version}.", window=window_text(report.window), version=report.version
    )
    footer_lines = details.versions_line(report, say), details.cluster_line(report, say), origin
    footer = "\n\n".join(line for line in footer_lines if line) + "\n"
    printed = set[Hashable]()  # facts, parts and steps, to print each once
    top = fit_top([*state_blocks(report, say), *cause_and_remedy_blocks(report, say, printed)], say)
    other_error_count = sum(finding.severity == "error" for finding in report.other_findings)
    budget = min(BASE_BUDGET + other_error_count * BUDGET_PER_OTHER_ERROR, MAX_BYTES)
    room = max(budget - byte_size(top + footer), MIN_SECTIONS_BUDGET)
    chart = gantt(report, say)
    changes = evidence.changes_section(report, say)
    story = details.story_section(report, say)
    chart_pieces = ["\n".join(code_block(chart, "mermaid"))] if chart else []
    sections = [
        evidence.proof_section(report, say),
        evidence.differences_section(report, say),
        changes,
        evidence.configuration_section(report, say),
        details.other_findings_section(report, say, printed),
        story._replace(pieces=[line for line in story.pieces if line not in changes.pieces]),
        MarkdownSection(
            say("Timeline ({zone})", zone=report.zone_name),
            chart_pieces,
            is_folded=True,
        ),
        details.failures_section(report, say),
        details.cluster_section(report, say),
        details.input_limits_section(report, folder, say),
    ]
    sections = [
        section._replace(pieces=[without_folder(piece, folder) for piece in section.pieces]) for section in sections
    ]
    return "".join((without_folder(top, folder), *fit_sections(sections, room, say), footer))


def fit_sections(sections: Sequence[MarkdownSection], room: int, say: Language) -> list[str]:
    """Return the sections in `room` bytes, shared by weight; what the short ones do not need goes to the long ones."""
    needs = [byte_size(section.render_within(room, say)) / section.weight for section in sections]
    remaining_weight = sum(section.weight for section in sections)
    texts = [""] * len(sections)
    smallest_need_first = sorted(range(len(sections)), key=lambda number: needs[number])
    for number in smallest_need_first:
        section = sections[number]
        texts[number] = section.render_within(room * section.weight // remaining_weight, say)
        room -= byte_size(texts[number])
        remaining_weight -= section.weight
    return texts


def without_folder(text: str, folder: str) -> str:
    """Remove the common `folder` from the paths that begin a line or a code span."""
    if folder:
        return re.sub(f"^{re.escape(folder)}|(?<=`){re.escape(folder)}", "", text, flags=re.MULTILINE)
    return text


def fit_top(pieces: Iterable[Iterable[str]], say: Language) -> str:
    """Return `pieces` as text, as many as fit; each has lines that belong together.  The rest are only counted."""
    filled = [lines for lines in pieces if lines]
    texts, size = [], 0
    for number, lines in enumerate(filled):
        texts.append("\n".join(lines) + "\n")
        size += len(texts[-1])
        if size > MAX_TOP_LENGTH:
            more = say.counted(
                "{count} more is in report.json.", "{count} more are in report.json.", len(filled) - number
            )
            return "".join([*texts[:number], f"{more}\n\n"])
    return "".join(texts)


def state_blocks(report: Report, say: Language) -> Iterator[list[str]]:
    """Yield the state, one fact a line and the worst first."""
    answer = report.answer._replace(state_lines=state_above_blocks(report.answer))
    items = [f"- **{prose(part.full_text, say)}**" for part in answer.news]
    items += (f"- {prose(part.full_text, say)}" for part in answer.state_lines if not part.label)
    if items:
        yield [*items, ""]


def cause_and_remedy_blocks(report: Report, say: Language, printed: set[Hashable]) -> Iterator[Iterable[str]]:
    """Yield each block with its steps; the first has the events, and the files to attach if its cause is unknown."""
    answer, headline, plan = report.answer, report.headline, report.numbered_plan
    steps = divided_plan(answer.blocks, plan)
    for block, own_steps in zip(answer.blocks, steps.by_block, strict=True):
        yield from _cause_pieces(block, report, say, printed)
        if block is answer.blocks[0]:
            yield from _event_pieces(report, say)
        yield from remedy_blocks(own_steps, say, printed)
    yield from remedy_blocks(steps.closing, say, printed)
    if closing := closing_line(plan):
        yield [prose(closing, say), ""]
    if finding_with_references := headline.finding or headline.reminder:
        yield [*reference_lines(finding_with_references, say)]


def _cause_pieces(block: Block, report: Report, say: Language, printed: set[Hashable]) -> Iterator[list[str]]:
    finding, is_first = block.headline.finding, block is report.answer.blocks[0]
    yield [f"# {prose(block.heading(block.headline.text), say)}", ""]
    if block.state and len(report.answer.blocks) > 1:
        yield [f"**{prose(block.state.short_text, say)}**", ""]
    failures = [explanation_of(block, report).failure]
    failures += [alike.sentence for alike in report.answer.alike if alike.first is finding]
    yield from ([prose(text, say), ""] for text in failures if text)
    if finding:
        yield [certainty_line(finding, say), ""]
    if is_first and (agents := evidence.agents_line(report)):
        yield [prose(agents, say), ""]
    account = report.main_incident.account if report.main_incident else ()
    yield from explanation_blocks(block.headline, say, printed, account)
    if not is_first:  # the proof of the first has a section of its own
        yield [*proof_block(report.proof(block.headline.evidence).first)]
    if block.node_lines:
        items = [f"- {prose(text_with_certainty(line), say)}" for line in block.node_lines.lines]
        yield [f"**{prose(block.node_lines.heading, say)}**", "", *items, ""]
    for label, related in block.troubles_beside_nodes:
        yield [f"**{prose(Phrase('{label}: {text}', label=label, text=related.title), say)}**", ""]


def _event_pieces(report: Report, say: Language) -> Iterator[list[str]]:
    if undated := undated_rows(report.answer):
        yield [f"**{prose(UNDATED_HEADING, say)}**", "", *(f"- {prose(row.text, say)}" for row in undated), ""]
    if rows := event_rows(report):
        items = []
        for row in rows:
            time = f"**{prose(row.time, say)}** " if row.time else ""
            items.append(f"- {time}{prose(row.text, say)}")
        yield [*items, ""]
    for label, text in report.answer.notes:
        yield [f"**{prose(label, say)}:** {prose(text, say)}", ""]
    if request := report.ticket.attachment_request:
        yield [prose(request, say), ""]
