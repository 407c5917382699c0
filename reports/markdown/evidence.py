"""The evidence in `report.md`: what a reader without the bundle needs to check the cause, or to find it."""

from collections.abc import Collection, Iterator
from itertools import groupby

from ha_report.cluster.model.core import Evidence
from ha_report.common.times import local
from ha_report.common.translation import Phrase
from ha_report.results.finding_wording import Aspect
from reports.content.differences_table import differences_table
from reports.content.report_data import Report
from reports.content.ticket_texts import setting_text
from reports.markdown.escaping import MarkdownSection, code, code_block, escaped, shortened, table_section
from reports.markdown.finding import proof_block, prose
from reports.text.control_characters import one_line
from reports.text.formatting import clock_phrase, common_day, list_text
from reports.text.language import Language

MAX_PASSAGES = 3  # lines that are quoted with their neighbours
LONGEST_LINE, LONGEST_NEIGHBOUR = 1_000, 200  # characters
MAX_AGENTS = 10


def proof_section(report: Report, say: Language) -> MarkdownSection:
    """Return the proof section; the deciding line and the quoted messages are shown with their context."""
    headline = report.headline
    lines = report.proof(headline.evidence)
    parts = headline.finding.wording.parts if headline.finding else ()
    quotations = [*part.proof for part in parts if part.aspect is Aspect.SAID]
    cited = [*part.proof for part in parts]
    with_context = list(dict.fromkeys((*lines.first[:1], *quotations)))[:MAX_PASSAGES]
    ordered = dict.fromkeys((*with_context, *lines.first, *cited, *lines.rest))
    proof_sources = {line[:2] for line in ordered}
    printed: set[tuple[str, int]] = set()
    pieces = []
    for line in ordered:
        if line[:2] not in printed:
            passage = []
            if line in with_context:
                passage = [
                    neighbour for neighbour in _line_with_neighbours(report, line) if neighbour[:2] not in printed
                ]
            printed.update(neighbour[:2] for neighbour in passage)
            block = _passage_block(line, passage, proof_sources) if passage[1:] else proof_block([line], LONGEST_LINE)
            pieces.append("\n".join(block))
    heading = say("Proof") if headline.finding else say("Log lines about it")
    return MarkdownSection(heading, pieces, weight=4)


def agents_line(report: Report) -> str | None:
    """Return the line that names the agent of each resource or fence device that failed, that of the headline first."""
    pairs = [f"{resource} ({agent})" for resource, agent in report.ticket.agents]
    if not pairs:
        return None
    return Phrase.counted("Agent: {names}", "Agents: {names}", len(pairs), names=list_text(pairs, MAX_AGENTS))


def _line_with_neighbours(report: Report, line: Evidence) -> list[Evidence]:
    """Return a line with its neighbours, trimming routine messages at both ends."""
    context = report.contexts.get(line)
    entries = [entry for entry in context.lines if entry.line.file == line.file] if context else []
    relevant = [index for index, entry in enumerate(entries) if not entry.is_routine]
    return [entry.line for entry in entries[relevant[0] : relevant[-1] + 1]] if relevant else []


def _passage_block(line: Evidence, lines: list[Evidence], quoted: Collection[tuple[str, int]]) -> Iterator[str]:
    """Yield a code block with a line and its neighbours; lines of the proof are marked with ">"."""
    texts = []
    for neighbour in lines:
        if neighbour[:2] in quoted:
            texts.append(f"  > {shortened(neighbour.text, LONGEST_LINE)}")
        else:
            texts.append(f"    {shortened(neighbour.text, LONGEST_NEIGHBOUR)}")
    return code_block([f"{one_line(line.file)}:{line.line}", *(text[:4] + one_line(text[4:]) for text in texts)])


def differences_section(report: Report, say: Language) -> MarkdownSection:
    """Return the table of what differs between the nodes; what a finding rests on is bold."""
    nodes, entries = differences_table(report.differences)
    rows = []
    for entry in entries:
        name = prose(entry.name, say)
        if entry.is_relevant:
            name = f"**{name}**"
        values = [prose(value.text, say) if value else say("not known") for value in entry.values]
        rows.append((name, prose(entry.label, say), *values))
    title = say("What differs between the nodes ({count})", count=f"{len(rows):,}")
    return table_section(title, (say("Name"), say("Kind"), *map(escaped, nodes)), rows)


def changes_section(report: Report, say: Language) -> MarkdownSection:
    """Return the changes, a line each."""
    day, lines = common_day(report.window), []
    for change in report.ticket.changes:
        when = say.text(clock_phrase(local(change.time_us, report.zone), day))
        where = "".join(say.aside(code(f"{source.file}:{source.line}")) for source in change.sources[:1])
        lines.append(f"- {when} {prose(change.sentence, say)}{where}")
    return MarkdownSection(
        say("Changes ({zone})", zone=report.zone_name), lines, omitted_count=report.ticket.change_count - len(lines)
    )


def configuration_section(report: Report, say: Language) -> MarkdownSection:
    """Return the settings, a line for each subject."""
    lines = [
        f"- {escaped(subject or say('Cluster'))}: {', '.join(code(shortened(setting_text(setting), LONGEST_NEIGHBOUR)) for setting in run)}"
        for subject, run in groupby(report.ticket.settings, lambda setting: setting.subject)
    ]
    return MarkdownSection(say("Configuration"), lines, weight=2)
