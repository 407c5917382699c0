"""The folded parts of `report.md`: the story, failed operations, other findings, the cluster and the files."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from reports.differences_table import differences_table
from reports.excerpts import shortened_story
from reports.formatting import clock_text, common_day, operation_text, result_text, size_text
from reports.html.short_paths import common_folder
from reports.markdown_finding import finding_lines, proof, prose
from reports.markdown_text import code, code_in_cell, escaped, header, row
from reports.node_cards import fail_count_texts, resource_with_role

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import date

    from ha_report.incident.model import Evidence
    from reports.language import Language
    from reports.report_data import FailureGroup, InputRow, NodeCard, Report, StoryStep

MORE_STEPS = ("{count} more step, in report.json", "{count} more steps, in report.json")
LONGEST_FOLD = 30_000  # characters: half of the whole text
LONGEST_STORY = 60  # steps
LARGEST_TABLE = 100  # rows
MOST_NOTES = 20
IN_FENCE = 10  # log lines


class Fold(NamedTuple):
    """A part that readers open; of its pieces, as many are printed as there is room for."""

    title: str  # without words from logs, as no Markdown is read in a <summary>
    pieces: Sequence[str]  # each complete in itself: a row, an item of a list, a finding
    head: str = ""  # before the pieces
    most: int = 1_000  # pieces
    unmade: int = 0  # further pieces, for which there can be no room

    def within(self, room: int, say: Language) -> str:
        """Return the part in at most `room` characters; "" if that is too little."""
        size, count = len(self._text(0, say)) + 1, 0  # and the empty line behind the pieces
        if size > room:
            return ""
        for piece in self.pieces[: self.most]:
            size += len(piece) + 1
            if size > room:
                break
            count += 1
        return self._text(count, say)

    def _text(self, count: int, say: Language) -> str:
        missing = len(self.pieces) + self.unmade - count
        lines = [*([self.head] if self.head else []), *self.pieces[:count]]
        if missing:
            lines += ["", say.counted("{count} more is in report.json.", "{count} more are in report.json.", missing)]
        body = "\n".join(lines).strip("\n")
        return f"<details>\n<summary>{self.title}</summary>\n\n{body}\n\n</details>\n\n"


def folds(report: Report, rest_of_proof: Sequence[Evidence], say: Language, printed: set[str]) -> Iterator[Fold]:
    """Yield the folded parts, the most useful first; sentences in `printed` are not repeated."""
    if rest_of_proof:
        groups = [rest_of_proof[first : first + IN_FENCE] for first in range(0, len(rest_of_proof), IN_FENCE)]
        title = say.counted("{count} more line of proof", "{count} more lines of proof", len(rest_of_proof))
        yield Fold(title, ["\n".join(proof(lines)) for lines in groups])
    if report.story:
        yield story(report, say)
    if report.failure_groups:
        yield failures(report, say)
    if len(report.other_findings) > len(report.dormant_bugs):
        yield other_findings(report, say, printed)
    if report.differences:
        yield differences(report, say)
    if report.dormant_bugs:
        bugs = [f"- {prose(finding.title, say)}" for finding in report.dormant_bugs]
        yield Fold(say("Known bugs of these versions, with no sign of them in the logs"), bugs)
    yield cluster(report, say)
    yield inputs(report, say)


def other_findings(report: Report, say: Language, printed: set[str]) -> Fold:
    """Return the findings below the first."""
    dormant = set(map(id, report.dormant_bugs))
    findings, texts, size = [entry for entry in report.other_findings if id(entry) not in dormant], list[str](), 0
    for finding in findings:
        texts.append("\n".join(finding_lines(finding, report, say, printed)))
        size += len(texts[-1])
        if size > LONGEST_FOLD:
            break
    return Fold(say("Other findings ({count})", count=f"{len(findings):,}"), texts, unmade=len(findings) - len(texts))


def differences(report: Report, say: Language) -> Fold:
    """Return the table of what differs between the nodes; what a finding rests on is bold."""
    nodes, found = differences_table(report.differences)
    rows = [
        (
            f"**{prose(entry.name, say)}**" if entry.is_relevant else prose(entry.name, say),
            prose(entry.label, say),
            *(prose(value.text, say) if value else say("not known") for value in entry.values),
        )
        for entry in found
    ]
    title = say("What differs between the nodes ({count})", count=f"{len(rows):,}")
    return table(title, (say("Name"), say("Kind"), *map(escaped, nodes)), rows)


def story(report: Report, say: Language) -> Fold:
    """Return what happened, a line for each step."""
    day, lines = common_day(report.window), list[str]()
    for part in shortened_story(report.story, LONGEST_STORY):
        if part.folded:
            lines.append(f"- … {say.counted(*MORE_STEPS, len(part.steps))}")
        else:
            lines += [story_line(step, day, say) for step in part.steps]
    return Fold(say("What happened ({zone})", zone=report.zone_name), lines)


def story_line(step: StoryStep, day: date | None, say: Language) -> str:
    """Return one step: time, sentence, and the log line that reports it."""
    sentence = prose(step.sentence, say)
    where = f" ({code(f'{step.source.file}:{step.source.line}')})" if step.source else ""
    return (
        f"- {say.text(clock_text(step.time, day))} {f'**{sentence}**' if step.severity == 'error' else sentence}{where}"
    )


def failures(report: Report, say: Language) -> Fold:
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
    return table(title, names, [failure_row(group, say) for group in report.failure_groups])


def failure_row(group: FailureGroup, say: Language) -> tuple[str, ...]:
    """Return the cells of one failed operation."""
    failed = group.first
    return (
        say.text(clock_text(failed.time, None)),
        escaped(failed.node or say("unknown")),
        escaped(failed.resource),
        escaped(say.text(operation_text(failed.operation, failed.interval_ms))),
        escaped(say.text(result_text(failed))),
        ", ".join(code_in_cell(reason) for reason in group.exit_reasons[:3]),
        f"{group.count:,}",
    )


def cluster(report: Report, say: Language) -> Fold:
    """Return the nodes with what ran on them at the snapshot, and the versions."""
    known = report.cluster
    facts = {say("name"): known.name, say("stack"): known.stack, "DC": known.dc, say("quorum"): known.quorum}
    facts |= {name.replace("_", " "): version for name, version in known.versions.items()}
    texts = [f"{escaped(name)} {escaped(say(fact_text(value)))}" for name, value in facts.items() if value is not None]
    names = (say("Node"), say("State"), say("Runs"), say("Failed there"), say("Fail counts"))
    return table(
        say("Cluster"),
        names,
        [card_row(card, say) for card in report.cards],
        "; ".join(texts) or say("No data about the cluster as a whole."),
    )


def fact_text(value: str | bool) -> str:
    """Return a fact as text; the quorum as "yes" or "no"."""
    return value if isinstance(value, str) else ("yes" if value else "no")


def card_row(card: NodeCard, say: Language) -> tuple[str, ...]:
    """Return the cells of one node."""
    return (
        escaped(card.node.name),
        escaped(", ".join([card.node.state or say("unknown"), *card.node.roles])),
        escaped(", ".join(map(resource_with_role, card.resources))),
        escaped(", ".join(f"{group.first.resource} {group.first.operation}" for group in card.failures)),
        escaped(", ".join(fail_count_texts(card))),
    )


def inputs(report: Report, say: Language) -> Fold:
    """Return the files that were read, and those that were not."""
    names = (
        say("File"),
        say("Node"),
        say("Format"),
        say("Size"),
        say("Lines"),
        say("Events"),
        say("Not understood"),
    )
    folder = common_folder([entry.path for entry in report.inputs]).removesuffix("/")
    notes = [say("All of them are in {folder}.", folder=code(folder))] if folder else []
    notes += [prose(note, say) for note in report.notes[:MOST_NOTES]]
    before = "\n".join(f"- {note}" for note in notes)
    return table(say("Files read"), names, [input_cells(entry, say) for entry in report.inputs], before)


def input_cells(entry: InputRow, say: Language) -> tuple[str, ...]:
    """Return the cells of one file."""
    kind = say("skipped: {why}", why=entry.skipped) if entry.skipped else entry.format or say("not known")
    numbers = (size_text(entry.bytes), f"{entry.lines:,}", f"{entry.events:,}", f"{entry.undecoded:,}")
    return code_in_cell(entry.path), escaped(entry.node or ""), escaped(kind), *numbers


def table(title: str, names: Sequence[str], rows: Sequence[Sequence[str]], before: str = "") -> Fold:
    """Return a folded table with the text that stands before it."""
    head = "\n".join([*([before, ""] if before else []), *header(names)])
    return Fold(title, [row(cells) for cells in rows], head, LARGEST_TABLE)
