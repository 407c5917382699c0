"""An audit in a terminal."""

from collections.abc import Iterator

from ha_report.incident.audit_result import Audit, Problem
from ha_report.incident.check_result import Level
from ha_report.translation import Phrase
from reports.audit import words
from reports.remedy_steps import remedy_steps
from reports.terminal_finding import quoted_line, step_lines
from reports.terminal_style import Terminal

MOST_PROBLEMS = 20  # of each level
MOST_FATES = 6  # of each scenario


def lines(audit: Audit, terminal: Terminal, *, everything: bool = False) -> list[str]:
    """Return the lines to print; `everything` adds the details of advice, the failures of resources, and the passed checks."""
    level = words.verdict(audit)
    return [
        *terminal.wrapped(words.headline(audit), style=words.STYLES[level or Level.ADVICE] if audit.scenarios or level else "warning"),
        *terminal.wrapped(words.tally(audit), style="soft"),
        *(terminal.wrapped(words.untried(audit)) if audit.scenarios else ()),
        *(line for level in Level for line in _level(audit, level, terminal, everything=everything)),
        *_accepted(audit, terminal),
        *_rehearsal(audit, terminal, everything=everything),
        *_checks(audit, terminal, everything=everything),
    ]  # fmt: skip


def _level(audit: Audit, level: Level, terminal: Terminal, *, everything: bool) -> Iterator[str]:
    problems, is_brief = audit.of_level(level), level is Level.ADVICE and not everything
    shown = problems if everything else problems[:MOST_PROBLEMS]
    if is_brief and problems:
        yield from terminal.heading(terminal.say.text(words.LEVELS[level]))
        for problem in shown:
            yield from terminal.wrapped(Phrase.joined((problem.sentence, f"[{problem.rule}]")), "  - ", "    ")
        yield from terminal.wrapped(Phrase("--all shows the proof and the fix of each."), "  ", style="soft")
    elif problems:
        for problem in shown:
            yield from _problem(audit, problem, terminal)
    if more := len(problems) - len(shown):
        text = Phrase.counted("--all shows {count} more problem.", "--all shows {count} more problems.", more)
        yield from ("", *terminal.wrapped(text, style="soft"))


def _problem(audit: Audit, problem: Problem, terminal: Terminal) -> Iterator[str]:
    yield ""
    title = Phrase("{label}: {text}", label=words.LEVELS[problem.level], text=problem.sentence)
    yield from terminal.wrapped(title, "", "  ", words.STYLES[problem.level])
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


def _rehearsal(audit: Audit, terminal: Terminal, *, everything: bool) -> Iterator[str]:
    if audit.scenarios or audit.notes:
        yield from terminal.heading(terminal.say("Rehearsal"))
    for scenario in audit.scenarios:
        if everything or not scenario.resources:
            first, *others = words.sentences(scenario, None if everything else MOST_FATES)
            told = Phrase("{label}: {text}", label=words.condition(scenario), text=first)
            yield from terminal.wrapped(told, "  ", "      ")
            yield from (line for sentence in others for line in terminal.wrapped(sentence, "    ", "      "))
    for note in (
        *words.of_fencing(audit),
        *audit.notes,
        *[words.START_NOT_CHECKED] * words.has_unchecked_starts(audit),
    ):
        yield from terminal.wrapped(note, "  ", style="soft")


def _checks(audit: Audit, terminal: Terminal, *, everything: bool) -> Iterator[str]:
    yield from terminal.heading(terminal.say("Checks"))
    yield from terminal.wrapped(words.passed(audit), "  ")
    for result in audit.passed if everything else ():
        yield from terminal.wrapped(Phrase.joined((result.title, f"[{result.id}]")), "  - ", "    ")
    for sentence, results in words.by_missing_files(audit.not_made):
        yield from terminal.wrapped(Phrase.joined((sentence, ", ".join(result.id for result in results))), "  ", "    ")
