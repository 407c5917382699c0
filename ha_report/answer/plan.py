"""Merges the steps of an incident into one plan: protect the data, restore the service, fix the cause, verify."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import chain, dropwhile, takewhile
from typing import NamedTuple

from ha_report.results.finding import Basis, Finding, Topic
from reports.findings.planned_steps import CLUSTER_TOOLS, PlannedStep, planned_steps

_MAX_FINDINGS_TO_FIX = 6  # an incident can have hundreds; all of them have their say in restoring the service


class AccountSteps(NamedTuple):
    """The steps that belong to no finding."""

    saving: Sequence[PlannedStep] = ()  # the copies of data that the others could overwrite
    undoing: Sequence[PlannedStep] = ()  # the change that set the incident off
    preventing: Sequence[PlannedStep] = ()  # a repeat


def plan_of(own: Sequence[Finding], others: Sequence[Finding], extra: AccountSteps) -> tuple[PlannedStep, ...]:
    """Return each step once.  `own` are the incident's findings, the fault first; `others` only restore their services."""
    saving, undoing, preventing = extra
    releases = {command for finding in (*own, *others) for command in finding.restore if _is_release(command)}
    remedies, further = ([_Remedy(finding, releases) for finding in findings] for findings in (own, others))
    other_ways = (list(_way_back([each], ())) for each in further)
    ways_back = _with_releases_last([list(_way_back(remedies, undoing)), *other_ways])
    unresolved_first = sorted(remedies[:_MAX_FINDINGS_TO_FIX], key=lambda each: _lack_of_urgency(each.finding))
    fixes = _with_releases_last([each.of_kind("fix") for each in unresolved_first])
    checks = chain.from_iterable(
        each.of_kind("verify") for each in sorted(remedies, key=lambda each: not each.restoring)
    )
    steps = _each_once([*saving, *ways_back, *undoing, *fixes, *preventing])
    return (*steps, *list(checks)[:1]) if steps else ()


def restores_service(finding: Finding) -> bool:
    """Say whether a finding has a step that brings a service back, and not only a node."""
    has_way_back = bool(finding.restore) and not finding.restores_only_nodes
    return has_way_back or bool(finding.workaround)


class _Remedy:
    """The steps of one finding, split where the service is back."""

    def __init__(self, finding: Finding, releases: Collection[str]) -> None:
        """If a trouble that is not over ends with one of the `releases` of another, its repair must come first, too."""
        if finding.claim.over_us is None and not finding.restore:
            finding = finding._replace(restore=tuple(line for line in finding.remedy if line in releases))
        self.finding = finding
        self._steps = planned_steps(finding)
        body = [step for step in self._steps if step.kind in ("restore", "fix")]
        end = max((index + 1 for index, step in enumerate(body) if step.kind == "restore"), default=0)
        start = end
        while start and body[start - 1].kind == "restore":
            start -= 1
        self.preparing, self.restoring = body[:start], body[start:end]
        if finding.claim.topic is Topic.LOST_NODE and self.restoring:  # the search for why it was lost can wait
            self.preparing = list(dropwhile(_has_no_command, self.preparing))
            by_hand = takewhile(_has_no_command, body[end:])  # such as switching it on
            self.restoring += [
                step._replace(kind="restore", restores_only_nodes=finding.restores_only_nodes) for step in by_hand
            ]

    def of_kind(self, kind: str) -> list[PlannedStep]:
        return [step for step in self._steps if step.kind == kind]

    @property
    def only_looks_for_cause(self) -> bool:
        """Whether the preparation is needless once another finding names the cause."""
        if self.finding.basis.names_cause or self.finding.claim.topic is Topic.LOST_NODE:
            return False
        return all(map(_only_reads, self.preparing))

    @property
    def is_quick(self) -> bool:
        """Whether the service can be brought back without repairing anything."""
        return bool(self.finding.workaround) or self.finding.claim.topic is Topic.HELD_BACK


def _way_back(remedies: Sequence[_Remedy], undoing: Sequence[PlannedStep]) -> Iterator[PlannedStep]:
    """Yield a quick way back first.  Every known cause is removed before any failure is cleared."""
    restoring = [each for each in remedies if each.restoring]
    for_services = [each for each in restoring if not each.finding.restores_only_nodes]
    repaired = [each for each in for_services if not each.is_quick]
    steps = [step for each in for_services if each.is_quick for step in (*each.preparing, *each.restoring)]
    if repaired:
        steps += undoing
        steps += _removal_of_causes(remedies, [each.finding for each in repaired])
    is_explained = any(each.finding.basis.names_cause for each in repaired)
    for each in repaired:
        steps += [] if is_explained and each.only_looks_for_cause else each.preparing
    steps += _with_equal_sentences_joined([step for each in repaired for step in each.restoring])
    yield from (step._replace(kind="restore") for step in steps)
    for each in restoring:
        if each.finding.restores_only_nodes:
            yield from (step._replace(kind="restore", restores_only_nodes=True) for step in each.preparing)
            yield from each.restoring


def _removal_of_causes(remedies: Sequence[_Remedy], restoring: Sequence[Finding]) -> Iterator[PlannedStep]:
    """Yield the first step against each known cause that restores nothing itself, such as a full disk."""
    causes = {finding.claim.links.caused_by for finding in restoring} - {None}
    for remedy in (each for each in remedies if not each.restoring):
        finding = remedy.finding
        is_in_the_way = bool(finding.claim.outages) or finding.claim.links.number in causes
        if is_in_the_way and finding.basis.names_cause:
            yield from remedy.of_kind("fix")[:1]


def _with_releases_last(procedures: Sequence[Sequence[PlannedStep]]) -> Iterator[PlannedStep]:
    """Yield the steps, but a clean-up or the like only in the last procedure that does something before it."""
    last_uses = {
        command: step for steps in procedures for step in dropwhile(_only_releases, steps) for command in step.commands
    }
    passed: set[int] = set()
    for step in chain.from_iterable(procedures):
        passed.add(id(step))
        comes_again = (id(last_uses.get(command, step)) not in passed for command in step.commands)
        if not (_only_releases(step) and all(comes_again)):
            yield step


def _only_releases(step: PlannedStep) -> bool:
    return bool(step.commands) and all(map(_is_release, step.commands))


def _with_equal_sentences_joined(steps: Sequence[PlannedStep]) -> list[PlannedStep]:
    """Make one step of neighbours such as the clean-ups on several nodes."""
    joined: list[PlannedStep] = []
    for step in steps:
        repeats_sentence = bool(joined) and joined[-1].sentence == step.sentence
        if repeats_sentence and all(map(_runs_anywhere, step.commands)):
            commands = dict.fromkeys((*joined[-1].commands, *step.commands))
            joined[-1] = joined[-1]._replace(commands=tuple(commands))
        else:
            joined.append(step)
    return joined


def _is_release(command: str) -> bool:
    """Say whether a command lets the cluster run a resource again, as a clean-up does."""
    return bool(getattr(command, "resumes", False)) and _runs_anywhere(command)


def _lack_of_urgency(finding: Finding) -> tuple[bool, bool]:
    """Put first what is not over, and then what the logs point to before the search for a cause."""
    return finding.claim.over_us is not None, finding.basis is Basis.NONE


def _has_no_command(step: PlannedStep) -> bool:
    return not step.commands


def _only_reads(step: PlannedStep) -> bool:
    return bool(step.commands) and all(getattr(command, "effect", None) == "reads" for command in step.commands)


def _runs_anywhere(command: str) -> bool:
    return getattr(command, "tool", None) in CLUSTER_TOOLS


def _each_once(steps: Iterable[PlannedStep]) -> list[PlannedStep]:
    """Drop the steps whose commands, or whose sentence if they have none, an earlier step has."""
    seen: set[object] = set()
    by_words: dict[tuple[str, tuple[str, ...]], PlannedStep] = {}
    distinct = []
    for step in steps:
        keys: set[object] = {_key_of(command, step) for command in step.commands}
        first = by_words.setdefault((step.sentence, step.commands), step)
        is_repeat = first is not step and not _are_for_different_machines(first, step)
        if not (is_repeat or (keys or {step.sentence}) <= seen):
            seen |= {*keys, step.sentence}
            distinct.append(step)
    return distinct


def _are_for_different_machines(*steps: PlannedStep) -> bool:
    return len({_key_of(command, step)[1] for step in steps for command in step.commands} - {None}) > 1


def _key_of(command: str, step: PlannedStep) -> tuple[str, str | None]:
    """Return what makes two commands the same: their text, and the machine unless any will do."""
    if _runs_anywhere(command):
        return command, None
    return command, getattr(command, "node", None) or step.node
