"""Turns the simulation's results into problems: one per cause, however many failures and services it affects."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import NamedTuple

from ha_report.audit.failover_obstacle import UNSURE_MAJORITY, FailoverObstacle
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import OcfRc
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import for_this_cluster
from ha_report.results.audit import Problem, Scenario, ServiceImpact, ServiceOutcome, most_severe
from ha_report.results.check_result import CheckLevel

_MAX_CAUSES, _MAX_LINES = 10, 12
_DOWN_OUTCOMES = (ServiceOutcome.DOWN, ServiceOutcome.PARTLY_DOWN, ServiceOutcome.UNPROMOTED, ServiceOutcome.WAITS)
# Obstacles for which the source of the agent, or Pacemaker, gives the result.
_OBSTACLES_WITH_KNOWN_RC = ("no-interface", "no-segment", "interface-down", "no-agent")
_OBSTACLES_AFTER_START = (
    "no-carrier",
    "other-mtu",
    "firewall",
    "other-content",
    "other-setting",
    "expired",
    "no-route",
    "no-default-route",
)
_RC_TEXTS = {OcfRc.UNKNOWN_ERROR: "unknown error", OcfRc.NOT_INSTALLED: "not installed", OcfRc.NOT_CONFIGURED: "not configured"}  # fmt: skip


class ProblemKind(Enum):
    """What goes wrong; the values are the names by which a site accepts it."""

    QUORUM = "failover-quorum"
    FENCING = "failover-fencing"
    NO_NODE = "failover-no-node"
    START = "failover-start"
    NO_RECOVERY = "failover-no-recovery"


class ServiceProblem(NamedTuple):
    """What goes wrong for one service in one scenario."""

    kind: ProblemKind
    impact: ServiceImpact | None  # None: no particular service is affected
    causes: tuple[FailoverObstacle, ...]

    @property
    def level(self) -> CheckLevel:
        """WILL_FAIL if a service ends up down for certain, ADVICE if that is intended or nothing is amiss, else AT_RISK."""
        if self.causes and all(cause.is_intended or cause.kind == UNSURE_MAJORITY for cause in self.causes):
            return CheckLevel.ADVICE
        is_down = self.impact is not None and self.impact.ending in _DOWN_OUTCOMES
        is_certain = bool(self.causes) and all(cause.is_certain for cause in self.causes)
        return CheckLevel.WILL_FAIL if is_down and is_certain else CheckLevel.AT_RISK


class ScenarioOutcome(NamedTuple):
    """A scenario with its troubles."""

    scenario: Scenario
    troubles: tuple[ServiceProblem, ...]


@dataclass
class _Draft:
    """The troubles of one scenario that have the same causes, and the other scenarios that show them."""

    scenario: Scenario
    troubles: list[ServiceProblem]
    nodes: list[str] = field(default_factory=list)  # whose loss does the same
    scenarios: list[int] = field(default_factory=list)

    @property
    def services(self) -> list[str]:
        return [*dict.fromkeys(trouble.impact.service for trouble in self.troubles if trouble.impact)]


def scenarios_and_problems(
    data: ClusterData, outcomes: Sequence[ScenarioOutcome]
) -> tuple[tuple[Scenario, ...], tuple[Problem, ...]]:
    """Return the scenarios with their levels, and the problems.  The losses of nodes have to come first."""
    drafts: dict[tuple[object, ...], _Draft] = {}
    by_cause: dict[tuple[str, str], _Draft] = {}  # by sentence and service
    for number, (scenario, troubles) in enumerate(outcomes):
        for group in _group_by_causes(troubles):
            draft = _Draft(scenario, group)
            pairs = [(str(cause.sentence), service) for cause in group[0].causes for service in draft.services]
            key = _cause_key(group[0]), tuple(draft.services), scenario.resources
            if scenario.resources and pairs and all(pair in by_cause for pair in pairs):
                draft = by_cause[pairs[0]]  # it only shows again what is reported already
            elif group[0].kind is ProblemKind.FENCING:  # one device can serve many nodes
                draft = drafts.setdefault((ProblemKind.FENCING, _cause_key(group[0])[-1]), _Draft(scenario, []))
                draft.troubles = sorted([*draft.troubles, *group], key=lambda trouble: trouble.impact is None)
                draft.nodes.append(scenario.node)
            elif group[0].kind is ProblemKind.NO_RECOVERY:  # one setting can hold many resources
                draft = drafts.setdefault(key[0], _Draft(scenario, []))
                draft.troubles += group
            else:
                draft = drafts.setdefault(key, draft)
                draft.nodes.append(scenario.node)
                by_cause |= {pair: draft for pair in pairs if pair not in by_cause}
            draft.scenarios.append(number)
    return tuple(map(_with_levels, outcomes)), tuple(_problem_from_draft(data, draft) for draft in drafts.values())


def _cause_key(trouble: ServiceProblem) -> tuple[object, ...]:
    return trouble.kind, trouble.level, frozenset(str(cause.sentence) for cause in trouble.causes)


def _group_by_causes(troubles: Iterable[ServiceProblem]) -> Iterable[list[ServiceProblem]]:
    groups: dict[tuple[object, ...], list[ServiceProblem]] = {}
    for trouble in troubles:
        groups.setdefault(_cause_key(trouble), []).append(trouble)
    return groups.values()


def _with_levels(outcome: ScenarioOutcome) -> Scenario:
    levels: dict[str, list[CheckLevel]] = {}
    for trouble in outcome.troubles:
        service_name = trouble.impact.service if trouble.impact else ""
        levels.setdefault(service_name, []).append(trouble.level)
    impacts = tuple(
        impact._replace(level=most_severe(levels.get(impact.service, ()))) for impact in outcome.scenario.impacts
    )
    return outcome.scenario._replace(impacts=impacts, level=most_severe(trouble.level for trouble in outcome.troubles))


def _problem_from_draft(data: ClusterData, draft: _Draft) -> Problem:
    first = draft.troubles[0]
    distinct = list({str(cause.sentence): cause for cause in reversed(first.causes)}.values())[::-1]
    causes = distinct[:_MAX_CAUSES]
    why = [_obstacle_text(cause) for cause in causes]
    if more := len(distinct) - len(causes):
        why.append(Phrase.counted("There is {count} more reason.", "There are {count} more reasons.", more))
    fixes = dict.fromkeys(cause.fix for cause in causes)
    return Problem(
        rule=first.kind.value,
        level=first.level,
        sentence=Phrase(
            "{condition}, {consequence}", condition=_condition_clause(draft), consequence=_consequence_clause(draft)
        ),
        why=Phrase.joined(why),
        resources=tuple(draft.services),
        nodes=tuple(draft.nodes),
        proof=quotes(data, (source for cause in causes for source in cause.sources))[:_MAX_LINES],
        fix=tuple(step for fix in fixes for step in for_this_cluster(data, fix)),
        scenarios=tuple(dict.fromkeys(draft.scenarios)),
        items=tuple(cause.item for cause in causes if cause.item),
        causes=tuple(
            dict.fromkeys((cause.kind, cause.resource, cause.node) for row in draft.troubles for cause in row.causes)
        ),
    )


def _obstacle_text(cause: FailoverObstacle) -> str:
    words = {"resource": cause.resource, "node": cause.node}
    if cause.rc is None or cause.kind not in _OBSTACLES_WITH_KNOWN_RC:
        return cause.sentence
    result = Phrase('The start of {resource} there fails with "{result}".', result=_RC_TEXTS[OcfRc(cause.rc)], **words)
    fatal = ""
    if cause.rc == OcfRc.NOT_CONFIGURED:
        fatal = Phrase("After that result, the cluster tries no other node.")
    stuck = Phrase("So does its stop, after which the cluster fences {node} or blocks {resource}.", **words)
    consequence = stuck if cause.kind == "no-agent" else ""
    return Phrase.joined((cause.sentence, result, fatal, consequence))


def _condition_clause(draft: _Draft) -> str:
    scenario = draft.scenario
    if scenario.resources and len(draft.troubles) > 1 and draft.troubles[0].kind is ProblemKind.NO_RECOVERY:
        if len(draft.services) > 1:
            return Phrase("If one of {resources} fails", resources=_full_list(draft.services))
        return Phrase("If {resource} fails on {node}", resource=draft.services[0], node=scenario.node)
    if scenario.resources and draft.troubles[0].kind is not ProblemKind.NO_RECOVERY:
        return Phrase(
            "If {resource} fails and cannot restart on {node}", resource=scenario.resources[0], node=scenario.node
        )
    if scenario.resources:
        return Phrase("If {resource} fails on {node}", resource=scenario.resources[0], node=scenario.node)
    if len(draft.nodes) > 1:
        return Phrase("If one of {nodes} is lost", nodes=abbreviated_list(draft.nodes))
    return Phrase("If {node} is lost", node=scenario.node)


def _consequence_clause(draft: _Draft) -> str:
    first = draft.troubles[0]
    impacts = [trouble.impact for trouble in draft.troubles if trouble.impact]
    names, count = _full_list(draft.services), len(draft.services)
    if first.kind is ProblemKind.FENCING:
        return _fencing_consequence(first, names)
    if first.kind is ProblemKind.NO_RECOVERY:
        return Phrase("the cluster does not move it")
    if first.kind is ProblemKind.QUORUM:
        return Phrase("the cluster loses quorum, and {consequence}", consequence=_outage_clause(impacts))
    if {cause.kind for cause in first.causes} == {UNSURE_MAJORITY}:
        return Phrase(
            "the promotion of {services} on {node} depends on the modes of the other replicas",
            services=names,
            node=first.causes[0].node,
        )
    if first.level is CheckLevel.ADVICE:
        return Phrase("{consequence}, as configured", consequence=_outage_clause(impacts))
    if {cause.kind for cause in first.causes} == {"no-address"}:  # some servers still start, but are unreachable
        nodes = listed(cause.node for cause in first.causes if cause.node)
        return Phrase("{services} will not work on {node}", services=names, node=nodes)
    is_failure_uncertain = first.kind is ProblemKind.START and all(cause.rc is None for cause in first.causes)
    if impacts[0].ending in _DOWN_OUTCOMES and not is_failure_uncertain:
        return _outage_clause(impacts)
    failing = listed(cause.node for cause in first.causes if cause.node and cause.rc is not None)
    if failing:
        words = {"services": names, "node": failing, "other": listed(impacts[0].nodes)}
        return Phrase.counted(
            "{services} fails to start on {node} before it goes to {other}",
            "{services} fail to start on {node} before they go to {other}",
            count,
            **words,
        )
    nodes = listed(cause.node for cause in first.causes if cause.node)
    if any(cause.kind in _OBSTACLES_AFTER_START for cause in first.causes):
        return Phrase("{services} may not work on {node}", services=names, node=nodes)
    return Phrase("{services} may fail to start on {node}", services=names, node=nodes)


def _full_list(names: Sequence[str]) -> str:
    return listed(names, most=len(names))


def _fencing_consequence(trouble: ServiceProblem, services: str) -> str:
    if trouble.impact is None:
        is_certain = all(cause.is_certain for cause in trouble.causes)
        if is_certain:
            return Phrase("it cannot be fenced")
        return Phrase("its fencing may fail")
    if trouble.level is CheckLevel.WILL_FAIL:
        return Phrase("it cannot be fenced, and the cluster does not recover {services}", services=services)
    return Phrase("its fencing may fail, and the cluster then does not recover {services}", services=services)


def _outage_clause(impacts: Sequence[ServiceImpact]) -> str:
    """Return what is down: whole services, members of groups, and promoted roles."""
    stopped = [
        name
        for impact in impacts
        if impact.ending is not ServiceOutcome.UNPROMOTED
        for name in impact.stopped or [impact.service]
    ]
    stopped = list(dict.fromkeys(stopped))
    unpromoted = [impact.service for impact in impacts if impact.ending is ServiceOutcome.UNPROMOTED]
    parts = []
    if unpromoted:
        names, count = _full_list(unpromoted), len(unpromoted)
        parts.append(Phrase.counted("{services} is promoted nowhere", "{services} are promoted nowhere", count, services=names))  # fmt: skip
    if stopped:
        parts.append(Phrase.counted("{services} runs nowhere", "{services} run nowhere", len(stopped), services=_full_list(stopped)))  # fmt: skip
    return listed(parts)
