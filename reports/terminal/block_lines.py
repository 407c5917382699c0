"""Renders a block for a terminal: its state, its cause and the proof."""

from collections.abc import Iterator, Sequence

from ha_report.common.translation import Phrase
from ha_report.results.finding_wording import Aspect, Part
from reports.findings.block_order import block_heading
from reports.findings.block_parts import (
    Explanation,
    Quote,
    needed_quotation,
    quotation_on_node,
    related_headline,
    text_with_certainty,
)
from reports.findings.further_troubles import related_worth_listing
from reports.findings.labelled_parts import LabelledParts, speaker_label
from reports.summary.answer_data import Block, NodeLines
from reports.summary.summary_data import Summary
from reports.terminal.finding import file_and_line, headline_lines, quotation, related_trouble_lines
from reports.terminal.style import Terminal, display_width

_INDENT, _DEEPER = "  ", "    "
_PARAGRAPH_ASPECTS = (Aspect.CAUSE, Aspect.IMPACT, Aspect.MEANING)
_FACT_ASPECTS = (Aspect.CAUSE, Aspect.DIFFERS)  # they stand above what the programs said


def block_lines(block: Block, explanation: Explanation, report: Summary, terminal: Terminal) -> Iterator[str]:
    """Yield a block without its events and steps."""
    yield ""
    yield from terminal.wrapped(block_heading(block, report.answer), "", _INDENT, "head")
    yield from headline_lines(block, terminal)
    yield from lines_below_headline(block, explanation, report, terminal)
    if block.node_lines:
        yield from lines_on_nodes(block.node_lines, terminal)
    listed, omitted_count = related_worth_listing(block, report.answer)
    for related in listed:
        yield from related_trouble_lines(related, related_headline(related.finding, block), terminal)
        if message := needed_quotation(related.finding, block):
            yield from _message_lines(speaker_label(message), [message], terminal)
    yield from omitted_count_lines(omitted_count, terminal)


def lines_on_nodes(node_lines: NodeLines, terminal: Terminal) -> Iterator[str]:
    """Yield why no node runs a service, with the message that each cause rests on."""
    yield from terminal.wrapped(node_lines.heading, style="head")
    for line in node_lines.lines:
        yield from terminal.wrapped(text_with_certainty(line), _INDENT, _DEEPER)
        if message := quotation_on_node(line):
            deeper = terminal._replace(width=terminal.width - len(_INDENT))
            yield from (_INDENT + text for text in _message_lines(speaker_label(message), [message], deeper))


def lines_below_headline(block: Block, explanation: Explanation, report: Summary, terminal: Terminal) -> Iterator[str]:
    """Yield what failed, the facts about the cluster, what the programs said, and what follows from it."""
    if block.headline.is_healthy:
        yield from terminal.wrapped(block.headline.cause or "", _INDENT)
        return
    yield from terminal.wrapped(explanation.failure or "", _INDENT, _DEEPER)
    for alike in report.answer.alike:
        if alike.first is block.headline.finding:
            yield from terminal.wrapped(alike.sentence, _INDENT, _DEEPER)
    groups = _with_quote(explanation.first, explanation.quote)
    facts_first = sorted(groups, key=lambda group: group.aspect not in _FACT_ASPECTS)
    for group in facts_first:
        yield from _group_lines(group, terminal)
    finding = block.headline.finding
    if (
        finding and finding.claim.over_us and finding.wording.outcome and not report.answer.cluster_events
    ):  # they would tell its end
        yield from terminal.wrapped(Phrase("Outcome: {outcome}.", outcome=finding.wording.outcome), _INDENT)


def _with_quote(groups: Sequence[LabelledParts], quote: Quote | None) -> list[LabelledParts]:
    """Put the deciding message first, with the others of its program."""
    if quote is None or quote.is_told:
        return list(groups)
    if quote.part is None:
        line = Part(Aspect.SAID, quote.words, (quote.line,) if quote.line else (), words=quote.words)
        return [LabelledParts(Aspect.SAID, "", (line,)), *groups]
    label = speaker_label(quote.part)
    same_speaker = [*group.parts for group in groups if group.label == label]
    others = [group for group in groups if group.label != label]
    return [LabelledParts(Aspect.SAID, label, (quote.part, *same_speaker)), *others]


def _group_lines(group: LabelledParts, terminal: Terminal) -> Iterator[str]:
    if group.aspect in _PARAGRAPH_ASPECTS:
        yield from terminal.wrapped(group.text, _INDENT)
    elif group.aspect is Aspect.SAID:
        yield from _message_lines(group.label, group.parts, terminal)
    else:
        for part in group.parts:
            yield from terminal.wrapped(quotation(part.words) if part.words else part.sentence, _INDENT, _DEEPER)


def _message_lines(label: str, parts: Sequence[Part], terminal: Terminal) -> Iterator[str]:
    """Yield messages behind their label.  Each has its place, but a file gets a line of its own only once."""
    cited_files: set[str] = set()
    for position, part in enumerate(parts):
        text = quotation(part.words) if part.words else part.sentence
        if not label:
            lines = terminal.wrapped(text, _INDENT, _DEEPER)
        elif position == 0:
            lines = terminal.wrapped(f"{terminal.say.text(label)}  {terminal.say.text(text)}", _INDENT, _DEEPER)
        else:
            lines = terminal.wrapped(text, _DEEPER, _DEEPER)
        if lines and part.proof:
            line = part.proof[0]
            place = file_and_line(line).removeprefix(terminal.folder)
            if display_width(f"{lines[-1]}  {place}") <= terminal.width:
                lines[-1] += "  " + terminal.paint(place, "soft")
            elif line.file not in cited_files:
                lines.append(_DEEPER + terminal.paint(place, "soft"))
            cited_files.add(line.file)
        yield from lines


def omitted_count_lines(count: int, terminal: Terminal) -> Iterator[str]:
    """Yield how many findings are left out, if any are."""
    if count:
        yield f"  ... {terminal.say.counted('{count} more finding', '{count} more findings', count)}"
