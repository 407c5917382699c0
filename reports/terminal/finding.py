"""Renders the leading finding for a terminal: headline, explanation, steps and proof."""

import shlex
from collections.abc import Iterator, Sequence

from ha_report.cluster.model.core import Evidence
from ha_report.common.times import is_known
from ha_report.common.translation import Phrase
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from reports.findings.block_parts import full_headline
from reports.findings.evidence_parts import with_clues
from reports.findings.labelled_parts import LabelledParts, certainty_label, labelled_parts
from reports.summary.answer_data import Block, Headline, RelatedTrouble
from reports.summary.summary_data import Summary
from reports.terminal.style import Terminal, display_width, padded
from reports.text.control_characters import one_line
from reports.text.formatting import clock_text, common_day
lazy from reports.content.report_data import Report, StoryStep

WIDEST_LABEL = 18  # columns; a longer label has a line of its own
_PARAGRAPH_ASPECTS = (Aspect.CAUSE, Aspect.IMPACT, Aspect.MEANING)  # their parts are one paragraph


def confidence_of(headline: Headline, terminal: Terminal) -> str:
    """Return the labels beside a headline; nothing unless it is a finding."""
    return title_labels(headline.finding, terminal) if headline.finding else ""


def title_labels(finding: Finding, terminal: Terminal) -> str:
    """Return how sure the cause is, and how things stand now."""
    labels = [terminal.say(certainty_label(finding))]
    if finding.wording.outcome:
        labels.append(terminal.say.text(finding.wording.outcome))
    return terminal.say.joined(labels, "; ")


def headline_lines(block: Block, terminal: Terminal) -> list[str]:
    """Return the headline of `block`, and how sure its cause is."""
    headline = block.headline
    confidence = terminal.say(certainty_label(headline.finding)) if headline.finding else ""
    text = terminal.say.text(block.heading(headline.text))
    return terminal.wrapped(text + terminal.say.aside(confidence), style=headline.severity)


def related_trouble_lines(related: RelatedTrouble, headline: str, terminal: Terminal) -> list[str]:
    """Return a further trouble of the incident, with how sure its cause is."""
    finding = related.finding
    text = terminal.say("{label}: {text}", label=related.label, text=headline)
    return terminal.wrapped(text + terminal.say.aside(title_labels(finding, terminal)), style=finding.severity)


def cause_lines(report: Summary, terminal: Terminal) -> Iterator[str]:
    """Yield the headline and its related troubles, each with its whole explanation."""
    say, headline = terminal.say, report.headline
    text = full_headline(headline.finding) if headline.finding and not headline.missing_spare else headline.text
    yield from terminal.wrapped(report.answer.heading(text), style=headline.severity)
    rule = say("rule {rule}", rule=headline.finding.rule) if headline.finding else ""
    yield from terminal.wrapped(say.joined([confidence_of(headline, terminal), rule]), style="soft")
    yield ""
    if headline.finding:
        yield from explanation_lines(headline.finding, terminal)
    elif headline.cause:
        yield from terminal.wrapped(headline.cause)
    for related in report.answer.related_troubles:
        yield ""
        yield from related_trouble_lines(related, full_headline(related.finding), terminal)
        yield from explanation_lines(related.finding, terminal, "  ")


def proof_lines(report: Summary, terminal: Terminal) -> Iterator[str]:
    """Yield all lines that prove the headline."""
    if (headline := report.headline).evidence:
        proof = report.proof(headline.evidence)
        yield from terminal.heading(terminal.say("Proof") if headline.finding else terminal.say("Log lines about it"))
        for line in (*proof.first, *proof.rest):
            yield from quoted_line(line, proof.highlighted_words, terminal)


def explanation_lines(finding: Finding, terminal: Terminal, indent: str = "") -> Iterator[str]:
    """Yield all parts of a finding."""
    return labelled_lines(with_clues(labelled_parts(finding), finding), terminal, indent)


def labelled_lines(groups: Sequence[LabelledParts], terminal: Terminal, indent: str) -> Iterator[str]:
    """Yield parts with their labels in a column; a cause alone needs no label."""
    if [group.aspect for group in groups] == [Aspect.CAUSE]:
        yield from terminal.wrapped(groups[0].text, indent)
        return
    labels = [one_line(terminal.say.text(group.label)) for group in groups]
    widest = min(WIDEST_LABEL, terminal.width // 4)
    column = max((display_width(label) for label in labels if display_width(label) <= widest), default=0) + 2
    margin = indent + " " * column
    for label, group in zip(labels, groups, strict=True):
        lines = list(_part_lines(group, margin, terminal))
        if display_width(label) > widest or not lines:
            yield from terminal.wrapped(label, indent, style="head")
        else:
            yield indent + terminal.paint(label, "head") + padded(label, column)[len(label) :] + lines.pop(0).lstrip()
        yield from lines


def _part_lines(group: LabelledParts, margin: str, terminal: Terminal) -> Iterator[str]:
    """Yield the text under one label; each quotation and each fact has the file and line that show it."""
    if group.aspect in _PARAGRAPH_ASPECTS:
        yield from terminal.wrapped(group.text, margin)
        return
    cited_files: set[str] = set()
    for part in group.parts:
        text = quotation(part.words) if part.words else part.sentence
        lines = terminal.wrapped(text, margin)
        place = file_and_line(part.proof[0]) if part.proof else ""
        if place and lines and display_width(f"{lines[-1]}  {place}") <= terminal.width:
            lines[-1] += "  " + terminal.paint(place, "soft")
        elif place and part.proof[0].file not in cited_files:  # a passage needs no line for each of its places
            lines.append(margin + terminal.paint(place, "soft"))
        cited_files.update(line.file for line in part.proof[:1])
        yield from lines


def lines_command(report: Report, arguments: Sequence[str], terminal: Terminal) -> Iterator[str]:
    """Yield the command that prints the logs around a trouble whose cause is not confirmed."""
    if not arguments or (time := report.time_to_look_at) is None:
        return
    if not is_known(report.zone):
        time = time.replace(tzinfo=None)
    moment = time.isoformat(timespec="seconds").replace("+00:00", "Z")
    command = shlex.join(("ha-report", "lines", *arguments, "--unusual", "--around", moment))
    if command.isprintable():
        yield ""
        yield from terminal.wrapped(Phrase("For the logs of all nodes at that moment:"), style="soft")
        yield f"$ {command}"


def quotation(words: str) -> str:
    """Return a program's words in quotation marks."""
    return Phrase("“{words}”", words=words)


def file_and_line(line: Evidence) -> str:
    """Return "node02/syslog:138"."""
    return f"{one_line(line.file)}:{line.line}"


def quoted_line(line: Evidence, marked: Sequence[str], terminal: Terminal) -> Iterator[str]:
    """Yield a line of the proof below its file and line number, with the deciding words marked."""
    yield f"  {terminal.paint(file_and_line(line), 'soft')}"
    yield from terminal.marked(terminal.wrapped(line.text, "    "), marked)


def story_lines(step: StoryStep, report: Summary, terminal: Terminal) -> Iterator[str]:
    """Yield one step of the story; failures and recoveries have a sign, for readers without colours."""
    sign = {"error": "!", "good": "+"}.get(step.severity, " ")
    time = terminal.say.text(clock_text(step.time, common_day(report.window)))
    text = f"{time} {sign} {terminal.say.text(step.sentence)}"
    style = {"error": "error", "good": "notice"}.get(step.severity)
    yield from terminal.wrapped(text, "  ", "      ", style)
