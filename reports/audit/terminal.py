"""Renders an audit for a terminal."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from ha_report.results.audit import Audit, Problem
from reports.audit import sentences
from reports.audit.brief import brief_lines
from reports.findings.remedy_steps import numbered
from reports.terminal.finding import quoted_line
from reports.terminal.step_lines import script_note_lines, step_lines
from reports.terminal.style import Terminal


def lines(audit: Audit, terminal: Terminal, *, everything: bool = False) -> list[str]:
    """Return the lines to print; `everything` adds all proof and steps, the whole rehearsal, and the checks."""
    if not everything:
        return brief_lines(audit, terminal)
    return [
        *terminal.wrapped(sentences.headline(audit), style=sentences.headline_style(audit)),
        *terminal.wrapped(Phrase.joined(sentences.outage_sentences(audit)), "  "),
        *terminal.wrapped(sentences.totals_text(audit), style="soft"),
        *terminal.wrapped(sentences.not_checked_sentence(audit)),
        *terminal.wrapped(sentences.not_tried_sentence(audit)),
        *(line for problem in audit.problems for line in _problem_lines(problem, terminal)),
        *_accepted_lines(audit, terminal),
        *_difference_lines(audit, terminal),
        *_rehearsal_lines(audit, terminal),
        *_check_lines(audit, terminal),
    ]


def _difference_lines(audit: Audit, terminal: Terminal) -> list[str]:
    if not audit.differences:
        return []
    return ["", *terminal.wrapped(sentences.differences_sentence(", ".join(audit.differences)), "", "  ")]


def _problem_lines(problem: Problem, terminal: Terminal) -> Iterator[str]:
    yield ""
    yield from terminal.wrapped(sentences.title(problem), "", "  ", sentences.STYLES[problem.level])
    yield from terminal.wrapped(Phrase.joined((problem.why, f"[{problem.rule}]")), "  ")
    for sentence in problem.alike:
        yield from terminal.wrapped(sentence, "  - ", "    ")
    for line in problem.proof:
        yield from quoted_line(line._replace(text=line.text.strip()), (), terminal)
    for step in numbered(problem.fix):
        yield from step_lines(step, terminal)
    yield from script_note_lines(numbered(problem.fix), terminal)


def _accepted_lines(audit: Audit, terminal: Terminal) -> Iterator[str]:
    if audit.accepted:
        yield from terminal.heading(terminal.say("Accepted"))
    for problem in audit.accepted:
        yield from terminal.wrapped(problem.sentence, "  - ", "    ")
        yield from terminal.wrapped(Phrase("Reason: {reason}", reason=problem.accepted), "    ", style="soft")


def _rehearsal_lines(audit: Audit, terminal: Terminal) -> Iterator[str]:
    if audit.scenarios or audit.notes:
        yield from terminal.heading(terminal.say("Rehearsal"))
    for scenario in audit.scenarios:
        first, *others = sentences.scenario_sentences(scenario)
        heading = Phrase("{label}: {text}", label=sentences.condition_text(scenario), text=first)
        yield from terminal.wrapped(heading, "  ", "      ")
        yield from (line for sentence in others for line in terminal.wrapped(sentence, "    ", "      "))
    notes = [*sentences.fencing_notes(audit), *audit.notes]
    if sentences.has_unchecked_starts(audit):
        notes.append(sentences.START_NOT_CHECKED)
    for note in notes:
        yield from terminal.wrapped(note, "  ", style="soft")


def _check_lines(audit: Audit, terminal: Terminal) -> Iterator[str]:
    yield from terminal.heading(terminal.say("Checks"))
    yield from terminal.wrapped(sentences.check_counts_text(audit), "  ")
    for result in audit.passed:
        yield from terminal.wrapped(Phrase.joined((result.title, f"[{result.id}]")), "  - ", "    ")
    for sentence, results in sentences.by_missing_files(audit.not_made):
        yield from terminal.wrapped(Phrase.joined((sentence, ", ".join(result.id for result in results))), "  ", "    ")
