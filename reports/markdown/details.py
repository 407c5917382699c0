"""The last parts of `report.md`: the story, failed operations, other findings, the cluster, and what was not read."""

from collections.abc import Hashable
from datetime import date

from ha_report.common.translation import Phrase
from reports.content.node_cards import NodeCard, fail_count_texts, resource_with_role
from reports.content.report_data import Report, StoryStep
from reports.content.story_parts import shortened_story
from reports.content.ticket_texts import version_texts
from reports.findings.labelled_parts import row_title
from reports.markdown.escaping import MarkdownSection, code, code_in_cell, escaped, table_section
from reports.markdown.finding import finding_lines, prose
from reports.summary.summary_data import FailureGroup
from reports.summary.unread_files import unread_file_notes
from reports.text.formatting import clock_phrase, common_day, operation_text, result_text
from reports.text.language import Language

MORE_STEPS = ("{count} more step, in report.json", "{count} more steps, in report.json")
LONGEST_FINDINGS = 30_000  # characters: half of the longest text
LONGEST_STORY = 30  # steps
MAX_ROWS = 100


def other_findings_section(report: Report, say: Language, printed: set[Hashable]) -> MarkdownSection:
    """Return the errors that head no block, then the titles of the other findings; what is `printed` is not repeated."""
    headlines = (block.headline.finding for block in report.answer.blocks)
    left_out = {finding.number for finding in (*report.dormant_bugs, *headlines) if finding}
    findings = [entry for entry in report.other_findings if entry.number not in left_out]
    detailed = [entry for entry in findings if entry.severity == "error" or not entry.claim.is_about_future]
    texts, length = list[str](), 0
    for finding in (*detailed, *(entry for entry in findings if entry not in detailed)):
        if finding.severity == "notice" or finding not in detailed:
            texts.append(f"- {prose(row_title(finding), say)}\n")
        else:
            texts.append("\n".join(finding_lines(finding, report, say, printed, is_short=True)))
        length += len(texts[-1])
        if length > LONGEST_FINDINGS:
            break
    title = say("Other findings ({count})", count=f"{len(findings):,}")
    is_folded = report.headline.confidence in ("certain", "likely") or report.headline.is_healthy
    return MarkdownSection(title, texts, omitted_count=len(findings) - len(texts), weight=4, is_folded=is_folded)


def story_section(report: Report, say: Language) -> MarkdownSection:
    """Return what happened, a line for each step."""
    day, lines = common_day(report.window), list[str]()
    for part in shortened_story(report.story, LONGEST_STORY):
        if part.folded:
            lines.append(f"- … {say.counted(*MORE_STEPS, len(part.steps))}")
        else:
            lines += [story_line(step, day, say) for step in part.steps]
    return MarkdownSection(say("What happened ({zone})", zone=report.zone_name), lines, weight=2, is_folded=True)


def story_line(step: StoryStep, day: date | None, say: Language) -> str:
    """Return one step: time, sentence, and the log line that reports it."""
    sentence = prose(step.sentence, say)
    where = say.aside(code(f"{step.source.file}:{step.source.line}")) if step.source else ""
    if step.severity == "error":
        sentence = f"**{sentence}**"
    return f"- {say.text(clock_phrase(step.time, day))} {sentence}{where}"


def failures_section(report: Report, say: Language) -> MarkdownSection:
    """Return the table of failed operations."""
    names = (
        say("Time ({zone})", zone=report.zone_name),
        say("Node"),
        say("Resource"),
        say("Operation"),
        say("Result"),
        say("Exit reason"),
        say("Times"),
    )
    title = say("Failed operations ({count})", count=f"{len(report.failed_operations):,}")
    rows = [failure_row(group, say) for group in report.failure_groups[:MAX_ROWS]]
    return table_section(title, names, rows)._replace(
        omitted_count=len(report.failure_groups) - len(rows), is_folded=True
    )


def failure_row(group: FailureGroup, say: Language) -> tuple[str, ...]:
    """Return the cells of one failed operation."""
    failed = group.first
    return (
        say.text(clock_phrase(failed.time, None)),
        escaped(failed.node or say("unknown")),
        escaped(failed.resource),
        escaped(say.text(operation_text(failed.operation, failed.interval_ms))),
        escaped(say.text(result_text(failed))),
        ", ".join(code_in_cell(reason) for reason in group.exit_reasons[:3]),
        f"{group.count:,}",
    )


def cluster_section(report: Report, say: Language) -> MarkdownSection:
    """Return the nodes with what ran on them at the snapshot."""
    names = (say("Node"), say("State"), say("Runs"), say("Failed there"), say("Fail counts"))
    return table_section(say("Cluster"), names, [card_row(card, say) for card in report.cards])._replace(is_folded=True)


def versions_line(report: Report, say: Language) -> str:
    """Return the versions that a maintainer asks for first in a line."""
    texts = [f"{name} {versions}" for name, versions in version_texts(report.ticket.software, say)]
    return prose(Phrase("{label}: {text}", label=Phrase("Versions"), text="; ".join(texts)), say) if texts else ""


def cluster_line(report: Report, say: Language) -> str:
    """Return the name, the stack and the further versions of the cluster in a line."""
    cluster_facts = report.cluster
    quorum = {True: "yes", False: "no", None: None}[cluster_facts.quorum]
    facts = {
        say("name"): cluster_facts.name,
        say("stack"): cluster_facts.stack,
        "DC": cluster_facts.dc,
        say("quorum"): quorum,
    }
    stated = {(row.name.lower(), row.version) for row in report.ticket.software}
    facts |= {
        name.replace("_", " "): version
        for name, version in cluster_facts.versions.items()
        if (name, version) not in stated
    }
    texts = [f"{name} {say(value)}" for name, value in facts.items() if value is not None]
    if not texts:
        return ""
    return prose(Phrase("{label}: {text}", label=Phrase("Cluster"), text="; ".join(texts)), say)


def card_row(card: NodeCard, say: Language) -> tuple[str, ...]:
    """Return the cells of one node."""
    return (
        escaped(card.node.name),
        escaped(", ".join([card.node.state or say("unknown"), *card.node.roles])),
        escaped(", ".join(map(resource_with_role, card.resources))),
        escaped(", ".join(f"{group.first.resource} {group.first.operation}" for group in card.failures)),
        escaped(", ".join(fail_count_texts(card))),
    )


def input_limits_section(report: Report, folder: str, say: Language) -> MarkdownSection:
    """Return what could not be read, and the notes on the input."""
    return MarkdownSection(
        say("Limits of the input"), [f"- {prose(text, say)}" for text in unread_file_notes(report, folder)], weight=2
    )
