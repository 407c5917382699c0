"""Gives a problem that an earlier failure has left behind the planner's steps, so that the repair precedes the clean-up."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import constraints_of, for_this_cluster
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.diagnosis.findings.postponed_failures import failures_apart_from
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.claim_subjects import affected_resources
from ha_report.knowledge.actions import Action
from ha_report.plan.planner import plan_of
from ha_report.plan.procedures import procedure_for
from ha_report.plan.request import PlanRequest
from ha_report.plan.spares import findings_behind, lifts
from ha_report.results.audit import Problem
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, StepKind, Steps

MAX_PLANS = 10  # each rehearses the whole cluster; further problems get the steps of their causes unrehearsed
_KINDS_OF_TROUBLE = ("node-lost", "no-promotion-score")  # obstacles that only the diagnosis can explain


def with_planned_fixes(data: ClusterData, problems: Sequence[Problem]) -> Iterator[Problem]:
    """Yield `problems`, each with at least one step."""
    left_by_trouble = list(filter(_is_left_by_trouble, problems))
    findings = _findings_for(data, left_by_trouble) if left_by_trouble else []
    planned_count = 0
    for problem in problems:
        causes = _findings_behind(data, problem, findings)
        if not causes:
            yield problem._replace(fix=problem.fix or _search_steps(data, problem))
            continue
        planned_count += 1
        if planned_count <= MAX_PLANS:
            plan = plan_of(PlanRequest(data, None, causes, (), findings, only=_resources_of(data, problem)))
        else:
            plan = procedure_for(causes, findings).steps
        yield _with_cause(problem, causes)._replace(fix=_with_own_steps(data, plan, problem))


def _findings_for(data: ClusterData, problems: Sequence[Problem]) -> list[Finding]:
    """Return all findings.  Those on failures that cannot have led to `problems` say only how the operation ended."""
    resources = {*_resources_of(data, problem) for problem in problems}
    related = [
        incident
        for incident in incidents_of(data)
        if incident.lasts or any(fact.resource in resources for fact in incident.troubles)
    ]
    if related and (postponed := failures_apart_from(data, related)):
        findings = findings_per_resource(data, postponed)
        causes = (cause for problem in problems for cause in _findings_behind(data, problem, findings))
        if all(postponed.isdisjoint(cause.claim.facts) for cause in causes):
            return findings
    return findings_per_resource(data)


def _is_left_by_trouble(problem: Problem) -> bool:
    return bool(_clean_ups_of(problem) or _nodes_in_trouble(problem))


def _clean_ups_of(problem: Problem) -> list[Action]:
    """Return the clean-ups of `problem` that are for one resource on one node."""
    actions = (action for step in problem.fix if step.is_clean_up for action in step.actions)
    return [action for action in actions if action.resource and action.node]


def _nodes_in_trouble(problem: Problem) -> set[str]:
    return {node for kind, _, node in problem.causes if node and kind in _KINDS_OF_TROUBLE}


def _resources_of(data: ClusterData, problem: Problem) -> set[str]:
    names = [str(action.resource) for action in _clean_ups_of(problem)] + list(problem.resources)
    return {*names, *(member for name in names for member in primitives_in(data, name))}


def _findings_behind(data: ClusterData, problem: Problem, findings: Sequence[Finding]) -> list[Finding]:
    """Return the lasting troubles among `findings` that have led to `problem`."""
    behind = findings_behind(data, _clean_ups_of(problem), findings)
    if nodes := _nodes_in_trouble(problem):
        resources = _resources_of(data, problem)
        for finding in findings:
            lasts = finding.claim.over_us is None and not finding.claim.is_about_future
            is_about_it = finding.resource is None or not resources.isdisjoint(affected_resources(data, finding))
            if lasts and finding.node in nodes and is_about_it and finding not in behind:
                behind.append(finding)
    return [finding for finding in behind if finding.basis.names_cause] or behind


def _with_cause(problem: Problem, causes: Sequence[Finding]) -> Problem:
    """Return `problem` with the title and the proof of the first of `causes`, if that names one."""
    problem = problem._replace(findings=tuple(causes))
    cause = next((finding for finding in causes if finding.basis.names_cause), None)
    if cause is None:
        return problem
    why = Phrase.joined((problem.why, Phrase("The cause: {title}.", title=cause.title)))
    return problem._replace(why=why, proof=tuple(dict.fromkeys((*problem.proof, *cause.evidence[:1]))))


def _with_own_steps(data: ClusterData, plan: Steps, problem: Problem) -> Steps:
    """Return the repairs in `plan`, and then the steps of `problem` that they lack."""
    steps = [step for step in plan if step.purpose not in (Purpose.PREVENT, Purpose.VERIFY)]
    actions = [*step.actions for step in steps]
    for step in problem.fix:
        bans = _clean_ups_of(problem._replace(fix=(step,)))
        is_done = all(lifts(data, actions, ban) for ban in bans) if bans else set(step.actions) <= set(actions)
        if not (is_done and step.actions) and step not in steps:
            steps.append(step)
    return tuple(steps) or _search_steps(data, problem)


def _search_steps(data: ClusterData, problem: Problem) -> Steps:
    """Return the next step for a `problem` whose obstacles have no remedy of their own."""
    nodes = [node for kind, _, node in problem.causes if node and kind == "no-promotion-score"]
    if any(kind == "only-node" for kind, _, _ in problem.causes):
        return (Step(Phrase("Add a second node to the cluster.")),)
    if nodes:
        sentence = Phrase(
            "Check that the replica on {node} is up to date. The agent's lines in the log there say why it has no promotion score.",
            node=nodes[0],
        )
        return (Step(sentence, kind=StepKind.SEARCH),)
    if not problem.resources:
        return ()
    service = problem.resources[0]
    search = Step.search(
        Phrase("Look for what keeps {service} off the other nodes:", service=service), constraints_of(data, service)
    )
    return for_this_cluster(data, [search])
