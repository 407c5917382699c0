"""Formats the part of `--trace` on the plan: its draft, and what each pass changes."""

from collections.abc import Iterator, Sequence
from difflib import ndiff
from itertools import pairwise

from ha_report.answer.build_answer import plan_request
from ha_report.answer.causes import causes_of
from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.masking.mask import Mask
from ha_report.plan.planner import plan_stages
from ha_report.results.finding import Finding
from ha_report.results.step import Step, Steps
from ha_report.views.build_summary import state_of
from reports.text.local_times import in_zone


def plan_trace_of(data: ClusterData, findings: Sequence[Finding], question: Question, mask: Mask) -> Iterator[str]:
    """Yield the draft of the plan for `question`, and the lines that each pass adds (+) or removes (-)."""
    state = state_of(data, findings)
    choice = choose_subject(data, findings, state, question)
    stages = mask(plan_stages(plan_request(data, choice, causes_of(data, choice, findings, state), findings)))
    for (_, before), (name, after) in pairwise([("", ()), *in_zone(tuple(stages), data.zone)]):
        changes = [line for line in ndiff(_lines_of(before), _lines_of(after)) if line[0] in "+-"]
        yield f"plan, {name}:{'' if changes else ' no change'}"
        yield from (f"  {line}" for line in changes)


def _lines_of(steps: Steps) -> list[str]:
    return [*_lines_of_step(step) for step in steps]


def _lines_of_step(step: Step) -> Iterator[str]:
    goal = ", ".join((step.purpose.value, *step.spares))
    for choice in (step, *step.alternatives):
        yield f"[{goal}] {choice.full_sentence}" if choice is step else choice.as_alternative
        for command in choice.commands:
            text = command.script or command.text
            yield f"  {'#' if command.blanks else '$'} {text}  [{', '.join((*command.nodes, command.effect))}]"
    if step.outcome:
        yield f"  {step.outcome.sentence}"
