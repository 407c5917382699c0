"""Orders the problems of an audit: the worst first, and a cause before what follows from it."""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Sequence

from ha_report.audit.problems import ProblemKind
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.results.audit import Problem
from ha_report.results.check_result import CheckLevel

# They find what makes a start fail, so a clean-up without their fix only repeats the failure.
_RULES_ON_STARTS = (
    "address-network",
    "address-interface",
    "agents-installed",
    "files-present",
    "accounts-present",
    ProblemKind.START.value,
)


def causes_first(data: ClusterData, problems: Sequence[Problem]) -> list[Problem]:
    """Return `problems`, which are sorted by level, with each cause moved before the first that it has to precede."""
    offered: dict[Hashable, list[int]] = defaultdict(list)
    for number, problem in enumerate(problems):
        for repair in _repairs_by(problem):
            offered[repair].append(number)
    ordered: dict[int, Problem] = {}
    for number, problem in enumerate(problems):
        causes = sorted({*offered.get(repair, ()) for repair in _repairs_before(data, problem)})
        for cause in causes:
            ordered.setdefault(cause, problems[cause])
        ordered.setdefault(number, _after(problem, problems[causes[0]]) if causes else problem)
    return list(ordered.values())


def _is_consequence(problem: Problem) -> bool:
    return bool(problem.findings) or any(step.is_clean_up for step in problem.fix)


def _repairs_by(problem: Problem) -> Iterator[Hashable]:
    """Yield the actions that fix `problem`, and each resource whose start it makes fail."""
    if _is_consequence(problem) or problem.level is CheckLevel.ADVICE:
        return
    yield from (action for step in problem.fix for action in step.actions)
    if problem.rule in _RULES_ON_STARTS:
        yield from (resource for _, resource, _ in problem.causes)


def _repairs_before(data: ClusterData, problem: Problem) -> Iterator[Hashable]:
    """Yield the actions with which the plan for `problem` begins, and each resource that it cleans up where it cannot start."""
    if problem.findings:
        yield from (action for step in problem.fix[:1] for action in step.actions)
    for action in (action for step in problem.fix if step.is_clean_up for action in step.actions):
        nodes = [action.node] if action.node else known_nodes(data)
        if action.resource and any(fault.rc for node in nodes for fault in start_faults(data, action.resource, node)):
            yield action.resource


def _after(problem: Problem, cause: Problem) -> Problem:
    first = Phrase("First fix the problem [{rule}] above.", rule=cause.rule)
    return problem._replace(why=Phrase.joined((first, problem.why)))
