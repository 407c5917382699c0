"""Finds the steps of the one plan that deal with a finding.  Only a finding without any has advice of its own."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache, cached_property
from itertools import chain
from typing import NamedTuple

from ha_report.knowledge.actions import Verb
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, StepKind, Steps, without_void
from reports.findings.remedy_steps import labelled_commands
from reports.summary.answer_data import Answer, Block

_MAX_REPEATED = 20  # commands or steps: with more, the findings on many resources would each list those of all
_VAGUE_VERBS = (
    Verb.CHANGE_MACHINE,
    Verb.CHANGE_CLUSTER,
    Verb.SITE_COMMAND,
)  # only the command tells two of these apart
_REMEDY_PURPOSES = tuple(purpose for purpose in Purpose if purpose is not Purpose.VERIFY)


class FindingSteps(NamedTuple):
    """What to do about a finding."""

    numbers: tuple[int, ...]  # in the plan; empty if the steps are the finding's own advice
    steps: Steps
    lines: tuple[tuple[str, ...], ...]  # of each step, as `paste_safe_lines` gives them

    @property
    def remedy(self) -> tuple[str, ...]:
        """The lines of all steps but the checks."""
        return self.lines_for(*_REMEDY_PURPOSES)

    def lines_for(self, *purposes: Purpose) -> tuple[str, ...]:
        """Return the lines of the steps that have one of the `purposes`."""
        chosen = (lines for step, lines in zip(self.steps, self.lines, strict=True) if step.purpose in purposes)
        return tuple(chain.from_iterable(chosen))


def paste_safe_lines(steps: Iterable[Step]) -> tuple[str, ...]:
    """Return `steps` as sentences, and commands that begin with "$ ".  A command with a blank is commented out."""
    lines: list[str] = []
    for step in without_void(steps):
        for choice in (step, *step.alternatives):
            lines.append(step.full_sentence if choice is step else choice.as_alternative)
            lines += (f"$ {command.spelt_out.paste_safe_text}" for command in labelled_commands(choice))
    return tuple(filter(None, lines))


@dataclass(eq=False)
class _Goal:
    """The steps towards the same services or nodes."""

    restores: frozenset[str]
    numbers: list[int]

    @property
    def is_joint(self) -> bool:
        """Whether it gathers the steps of many resources."""
        return min(len(self.restores), len(self.numbers)) > _MAX_REPEATED


class PlanReferences:
    """Looks up findings in the plan of an answer."""

    def __init__(self, answer: Answer) -> None:
        self._answer, self._plan = answer, answer.plan
        self._lines_of = cache(paste_safe_lines)  # many findings may share a step
        self._work = {number: set(_work_in(step)) for number, step in enumerate(answer.plan, 1)}
        self._blocks = {block.headline.finding.number: block for block in answer.blocks if block.headline.finding}
        self._clean_ups = {number for number, step in enumerate(answer.plan, 1) if step.is_clean_up}
        self._with_actions = {number for number, step in enumerate(answer.plan, 1) if step.actions}
        self._saving = {number for number, step in enumerate(answer.plan, 1) if step.purpose is Purpose.PROTECT}
        self._by_work: dict[Hashable, set[int]] = defaultdict(set)
        self._general_by_work: dict[Hashable, list[int]] = defaultdict(list)  # the steps that are on no resource
        self._by_resource: dict[str, list[int]] = defaultdict(list)
        self._by_step: dict[Step, list[int]] = defaultdict(list)
        self._goals: dict[int, _Goal] = {}
        goals: dict[Hashable, _Goal] = {}
        for number, step in enumerate(answer.plan, 1):
            self._by_step[step].append(number)
            for work in self._work[number]:
                self._by_work[work].add(number)
                if not step.resources:
                    self._general_by_work[work].append(number)
            for name in step.resources:
                self._by_resource[name].append(number)
            if (key := _goal_of(step)) is not None:
                self._goals[number] = goals.get(key) or goals.setdefault(key, _Goal(frozenset(step.restores), []))
                self._goals[number].numbers.append(number)
        self._distinct_goals = [*goals.values()]
        self._goals_by_resource: dict[str, list[_Goal]] = defaultdict(list)
        for goal in self._distinct_goals:
            for name in goal.restores:
                self._goals_by_resource[name].append(goal)

    def steps_for(self, finding: Finding) -> FindingSteps:
        """Return the plan's steps for `finding`, or else its advice.  A headline has the steps of its block."""
        if block := self._blocks.get(finding.number):
            numbers = tuple(self._numbers_in(block, finding))
            steps = tuple(self._plan[number - 1] for number in numbers)
        elif numbers := tuple(sorted(self._numbers_for(finding))):
            steps = tuple(self._share_of(finding, number) for number in numbers)
        else:
            steps = advice_of(finding)
        return FindingSteps(numbers, steps, tuple(self._lines_of((step,)) for step in steps))

    def _numbers_in(self, block: Block, headline: Finding) -> Iterator[int]:
        """Yield the steps of `block`.  A `headline` on a resource's failures leaves out the repairs of other resources."""
        own = _resources_of(headline).union(block.resources)
        is_on_failures = bool(headline.resource and headline.claim.failures)
        for number in sorted({*self._by_step[step] for step in block.steps}):
            is_repair = self._plan[number - 1].purpose is Purpose.REPAIR
            if not (is_on_failures and is_repair and self._is_for_others(number, own)):
                yield number

    def _share_of(self, finding: Finding, number: int) -> Step:
        """Return the plan's step `number`; of a clean-up of many resources, only the part that `finding` asks for."""
        step = self._plan[number - 1]
        if len(step.commands) > _MAX_REPEATED and number in self._clean_ups:
            for own in finding.steps:
                if own.is_clean_up and self._work[number].issuperset(_work_in(own)):
                    return own.in_place_of(step)
        return step

    def _numbers_for(self, finding: Finding) -> set[int]:
        """Return the steps that do what `finding` asks for or restore what it keeps down, with their prerequisites.

        These are the saving of data, and the other steps towards the same service or node. Of the steps towards
        other services, a finding on resources gets none whose commands are for other resources.
        """
        own = _resources_of(finding)
        numbers = self._steps_doing(_asked_by(finding), own)
        for goal in {*self._goals_by_resource.get(name, ()) for name in finding.claim.outages}:
            numbers.update(self._common_steps(goal))
        saving = () if numbers.isdisjoint(self._with_actions) else self._saving
        for goal in {self._goals[number] for number in numbers if number in self._goals}:
            steps = self._common_steps(goal)
            if own and own.isdisjoint(goal.restores):
                steps = [each for each in steps if not self._is_for_others(each, own)]
            numbers.update(steps)
        return numbers.union(saving)

    def _is_for_others(self, number: int, resources: set[str]) -> bool:
        """Say whether step `number` is what a finding asks for other `resources`.  Any part of a rejoin may be needed."""
        step = self._plan[number - 1]
        is_on_others = bool(step.resources) and step.resources.isdisjoint(resources)
        return is_on_others and step.purpose is not Purpose.REJOIN and number in self._asked

    def _steps_doing(self, works: Iterable[Hashable], resources: set[str]) -> set[int]:
        """Return the steps that do any of `works`.  If `resources` are given, steps on other resources are left out."""
        on_resources = {*self._by_resource[name] for name in resources}
        numbers: set[int] = set()
        for work in works:
            if resources:
                numbers.update(self._general_by_work[work], self._by_work[work] & on_resources)
            else:
                numbers.update(self._by_work[work])
        return numbers

    def _common_steps(self, goal: _Goal) -> list[int]:
        """Return the steps towards `goal`; if it joins many resources, only those that are no finding's own."""
        return self._unasked[goal] if goal.is_joint else goal.numbers

    @cached_property
    def _asked(self) -> set[int]:
        """The steps that do what some finding asks for."""
        asked = {*_asked_by(finding) for finding in self._answer.findings}
        return {number for number, work in self._work.items() if not asked.isdisjoint(work)}

    @cached_property
    def _unasked(self) -> dict[_Goal, list[int]]:
        return {goal: [each for each in goal.numbers if each not in self._asked] for goal in self._distinct_goals}


def _resources_of(finding: Finding) -> set[str]:
    """Return the resources that `finding` is about, keeps down or has commands for."""
    names = {*finding.claim.outages, *(name for step in finding.steps for name in step.resources)}
    return names | {finding.resource} if finding.resource else names


def _asked_by(finding: Finding) -> set[Hashable]:
    return {*_work_in(step) for step in finding.steps if step.purpose is not Purpose.PROTECT}


def advice_of(finding: Finding) -> Steps:
    """Return the steps of `finding`, and the first check that says what it must show.

    Saving data comes first, and then a workaround.  No other step moves, as it may rely on those before it.
    """
    saving = [step for step in finding.steps if step.purpose is Purpose.PROTECT]
    workarounds = [step for step in finding.steps if step.kind is StepKind.WORKAROUND]
    others = [step for step in finding.steps if step not in (*saving, *workarounds)]
    if workarounds:
        others = [step.with_purpose(Purpose.REPAIR) if step.purpose is Purpose.RESTORE else step for step in others]
    checks = [check.with_purpose(Purpose.VERIFY) for check in finding.checks if check.sentence]
    steps = (*saving, *(step.with_purpose(Purpose.RESTORE) for step in workarounds), *others, *checks[:1])
    return tuple(replace(step, subject=None) for step in steps)  # only in a plan is it what the step restores


def _goal_of(step: Step) -> Hashable | None:
    has_goal = step.restores or step.spares or step.purpose is Purpose.REJOIN
    return (step.purpose, step.restores, step.spares) if has_goal else None


def _work_in(step: Step) -> Iterator[Hashable]:
    """Yield what identifies the work of `step` and its alternatives, however the planner has merged or reworded them."""
    for choice in (step, *step.alternatives, *step.stands_for):
        if not choice.is_done_by_commands:
            yield choice.key
        for command in choice.commands:
            action = command.action
            if action.verb is Verb.CLEAR_FAILURES:  # the plan may clear the resource on all nodes at once
                yield action._replace(node=None)
            elif action.verb in _VAGUE_VERBS or (action.only_reads and action.verb is not Verb.SHOW_STATUS):
                yield from ((command.text, node) for node in command.nodes or (None,))
            elif not action.only_reads:
                yield from command.actions
