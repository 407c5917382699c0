"""Renders an audit for a terminal without --all: six lines per problem, or ten in all if there is none."""

from collections.abc import Iterator

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.results.audit import Audit, PreconditionState, Problem, Scenario
from ha_report.results.check_result import CheckLevel
from reports.audit import sentences as words
from reports.findings.remedy_steps import numbered
from reports.terminal.finding import file_and_line
from reports.terminal.step_lines import compact_step_lines
from reports.terminal.style import Terminal, wrapped

MAX_PROBLEM_LINES, MAX_HEALTHY_LINES = 6, 10
_MAX_NAMED_RESOURCES = 3  # if more share the same advice, they are only counted
_MAX_SUMMARY_LINES = 24  # below the problems


def brief_lines(audit: Audit, terminal: Terminal) -> list[str]:
    """Return the verdict, the problems, and as much of the rest as fits."""
    problems = [problem for problem in audit.problems if problem.level is not CheckLevel.ADVICE]
    lines = terminal.wrapped(words.headline(audit), style=words.headline_style(audit))
    lines += terminal.wrapped(Phrase.joined(words.outage_sentences(audit)), "  ")
    for problem in problems:
        lines += ["", *_problem_lines(problem, terminal)]
    if problems:
        lines.append("")
    refusals = words.skipped_trial_sentences(audit)
    for text in filter(
        None, (words.not_checked_sentence(audit), *refusals, *audit.notes, words.not_tried_sentence(audit))
    ):
        lines += terminal.wrapped(text, "", "  ")
    hint = Phrase("{option} shows the details.", option=terminal.full_view_option)
    footer_text = Phrase.joined((words.problem_counts_text(audit), words.check_counts_text(audit), hint))
    footer = terminal.wrapped(footer_text, "", "  ", "soft")
    room = _MAX_SUMMARY_LINES if problems or audit.outages else MAX_HEALTHY_LINES - len(lines) - len(footer)
    for text in _informational_sentences(audit):
        paragraph = terminal.wrapped(text, "", "  ")
        if len(paragraph) <= min(room, MAX_PROBLEM_LINES):
            lines += paragraph
            room -= len(paragraph)
    return lines + footer


def _informational_sentences(audit: Audit) -> Iterator[str]:
    """Yield the informational sentences (differences, node losses, advice), the most useful first."""
    alarms = (problem for problem in (*audit.problems, *audit.accepted) if problem.level is not CheckLevel.ADVICE)
    told = {*problem.scenarios for problem in alarms}
    losses = [
        row for number, row in enumerate(audit.scenarios) if not row.resources and row.impacts and number not in told
    ]
    if audit.differences:
        yield words.differences_sentence(abbreviated_list(audit.differences))
    yield from map(_node_loss_text, losses[:1])
    for rule, (first, *others) in grouped(audit.of_level(CheckLevel.ADVICE), lambda problem: problem.rule).items():
        resources = {*problem.resources for problem in (first, *others)}
        if len(resources) > _MAX_NAMED_RESOURCES:
            yield Phrase("Advice on {count} resources [{rule}]", count=str(len(resources)), rule=rule)
        else:
            yield from (Phrase.joined((words.title(problem), f"[{rule}]")) for problem in (first, *others))
    for problem in audit.accepted:
        yield Phrase("Accepted: {problem} ({reason})", problem=problem.sentence, reason=problem.accepted)
    yield from map(_node_loss_text, losses[1:])


def _node_loss_text(scenario: Scenario) -> str:
    """Return where the services go when a node is lost; services with the same outcome are only counted."""
    sentences = [
        row.sentence for row in (scenario.quorum, scenario.fencing) if row and row.holds is PreconditionState.NOT_KNOWN
    ]
    alike = grouped(scenario.impacts, lambda impact: (words.outcome_text(impact), impact.objection))
    for (ending, objection), fates in alike.items():
        subject = fates[0].service if len(fates) == 1 else Phrase("each of {count} services", count=str(len(fates)))
        if objection:
            remark = words.objection_text(objection)
            sentences.append(Phrase("{service} {ending} ({remark}).", service=subject, ending=ending, remark=remark))
        else:
            sentences.append(Phrase("{service} {ending}.", service=subject, ending=ending))
    return Phrase("{label}: {text}", label=words.condition_text(scenario), text=Phrase.joined(sentences))


def _problem_lines(problem: Problem, terminal: Terminal) -> list[str]:
    """Return the title of a problem, then its reason, steps and evidence location as far as they fit."""
    name, style = f"[{problem.rule}]", words.STYLES[problem.level]
    title = terminal.wrapped(words.title(problem), "", "  ", style)
    named_title = terminal.wrapped(Phrase.joined((words.title(problem), name)), "", "  ", style)
    why, room = terminal.wrapped(Phrase.joined((problem.why, name)), "  "), max(MAX_PROBLEM_LINES - len(title), 2)
    steps = [list(compact_step_lines(step, terminal, "  ")) for step in numbered(problem.fix)]
    if not problem.scenarios and steps and room - len(why) < len(steps[0]) <= MAX_PROBLEM_LINES - len(named_title):
        return _with_steps_and_proof(
            named_title, steps, problem, terminal
        )  # a check's general reason gives way to its fix
    if len(why) > room:
        end = f" ... {name}"
        why[room - 1 :] = [wrapped(why[room - 1].strip(), max(terminal.width - len(end), 10), "  ", "")[0] + end]
    return _with_steps_and_proof(title + why, steps, problem, terminal)


def _with_steps_and_proof(lines: list[str], steps: list[list[str]], problem: Problem, terminal: Terminal) -> list[str]:
    for step_lines in steps:  # no command without its warning, or without the steps before it
        if len(lines) + len(step_lines) > MAX_PROBLEM_LINES:
            hint = Phrase("{option} shows the whole fix.", option=terminal.full_view_option)
            room = max(MAX_PROBLEM_LINES - len(lines), 0)
            return lines + terminal.wrapped(hint, "  ", style="soft")[:room]
        lines += step_lines
    proof = terminal.wrapped(
        Phrase("Proof: {places}", places=listed(map(file_and_line, problem.proof[:2]))), "  ", style="soft"
    )
    if problem.proof and len(lines) + len(proof) <= MAX_PROBLEM_LINES:
        return lines + proof
    return lines
