"""An audit in a terminal."""

from collections.abc import Iterator

from ha_report.incident.audit_result import Audit, Problem
from ha_report.translation import Phrase
from reports.audit import words
from reports.audit.brief import brief_lines
from reports.remedy_steps import remedy_steps
from reports.terminal_finding import quoted_line, step_lines
from reports.terminal_style import Terminal


def lines(audit: Audit, terminal: Terminal, *, everything: bool = False) -> list[str]:
    """Return the lines to print; `everything` adds all proof and steps, the whole rehearsal, and the checks."""
    if not everything:
        return brief_lines(audit, terminal)
    return [
        *terminal.wrapped(words.headline(audit), style=words.headline_style(audit)),
        *terminal.wrapped(words.tally(audit), style="soft"),
        *terminal.wrapped(words.not_checked(audit)),
        *terminal.wrapped(words.untried(audit)),
        *(line for problem in audit.problems for line in _problem(audit, problem, terminal)),
        *_accepted(audit, terminal),
        *(
            ["", *terminal.wrapped(words.differences(", ".join(audit.differences)), "", "  ")]
            if audit.differences
            else ()
        ),
        *_rehearsal(audit, terminal),
        *_checks(audit, terminal),
    ]


def _problem(audit: Audit, problem: Problem, terminal: Terminal) -> Iterator[str]:
    yield ""
    yield from terminal.wrapped(words.title(problem), "", "  ", words.STYLES[problem.level])
    yield from terminal.wrapped(Phrase.joined((problem.why, f"[{problem.rule}]")), "  ")
    for line in problem.proof:
        yield from quoted_line(line._replace(text=line.text.strip()), (), terminal)
    for number, step in enumerate(remedy_steps(problem.fix, audit.nodes, problem.place), 1):
        yield from step_lines(step._replace(number=number), terminal)


def _accepted(audit: Audit, terminal: Terminal) -> Iterator[str]:
    if audit.accepted:
        yield from terminal.heading(terminal.say("Accepted"))
    for problem in audit.accepted:
        yield from terminal.wrapped(problem.sentence, "  - ", "    ")
        yield from terminal.wrapped(Phrase("Reason: {reason}", reason=problem.accepted), "    ", style="soft")


def _rehearsal(audit: Audit, terminal: Terminal) -> Iterator[str]:
    if audit.scenarios or audit.notes:
        yield from terminal.heading(terminal.say("Rehearsal"))
    for scenario in audit.scenarios:
        first, *others = words.sentences(scenario)
        told = Phrase("{label}: {text}", label=words.condition(scenario), text=first)
        yield from terminal.wrapped(told, "  ", "      ")
        yield from (line for sentence in others for line in terminal.wrapped(sentence, "    ", "      "))
    for note in (
        *words.of_fencing(audit),
        *audit.notes,
        *[words.START_NOT_CHECKED] * words.has_unchecked_starts(audit),
    ):
        yield from terminal.wrapped(note, "  ", style="soft")


def _checks(audit: Audit, terminal: Terminal) -> Iterator[str]:
    yield from terminal.heading(terminal.say("Checks"))
    yield from terminal.wrapped(words.passed(audit), "  ")
    for result in audit.passed:
        yield from terminal.wrapped(Phrase.joined((result.title, f"[{result.id}]")), "  - ", "    ")
    for sentence, results in words.by_missing_files(audit.not_made):
        yield from terminal.wrapped(Phrase.joined((sentence, ", ".join(result.id for result in results))), "  ", "    ")
