"""Makes one problem of the faults that one check finds on several nodes, or in several settings."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.results.audit import Problem
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps


def merged_by_check(problems: Iterable[Problem]) -> list[Problem]:
    """Return `problems` with one entry for those of one check, level and wording.  Those of the rehearsal stay apart."""
    groups = grouped(enumerate(problems), lambda pair: pair[0] if pair[1].scenarios else _wording(pair[1]))
    return [_merged([problem for _, problem in group]) for group in groups.values()]


def _wording(problem: Problem) -> tuple[object, ...]:
    template = problem.sentence.template if isinstance(problem.sentence, Phrase) else problem.sentence
    return problem.rule, problem.level, str(problem.why), template


def _merged(problems: Sequence[Problem]) -> Problem:
    first, *others = problems
    if not others:
        return first
    return first._replace(
        sentence=_title(first, others),
        alike=tuple(problem.sentence for problem in others),
        resources=tuple(dict.fromkeys(name for problem in problems for name in problem.resources)),
        nodes=tuple(dict.fromkeys(name for problem in problems for name in problem.nodes)),
        items=tuple(dict.fromkeys(name for problem in problems for name in problem.items)),
        proof=tuple(dict.fromkeys(line for problem in problems for line in problem.proof)),
        fix=_merged_steps(step for problem in problems for step in problem.fix),
        causes=tuple(dict.fromkeys(cause for problem in problems for cause in problem.causes)),
    )


def _title(first: Problem, others: Sequence[Problem]) -> str:
    """Return the sentence of `first`, with the further resources or nodes that `others` name."""
    resources = [name for problem in others for name in problem.resources if name not in first.resources]
    nodes = [name for problem in others for name in problem.nodes if name not in first.nodes]
    if names := list(dict.fromkeys(resources or nodes)):
        return Phrase("{sentence} (likewise {names})", sentence=first.sentence, names=abbreviated_list(names))
    return Phrase("{sentence} (and {count} more like it)", sentence=first.sentence, count=f"{len(others):,}")


def _merged_steps(steps: Iterable[Step]) -> Steps:
    """Make one step of those `steps` that differ only in their commands."""
    commands: dict[Step, list[Command]] = {}
    for step in steps:
        commands.setdefault(replace(step, commands=()), []).extend(step.commands)
    return tuple(replace(step, commands=tuple(dict.fromkeys(found))) for step, found in commands.items())
