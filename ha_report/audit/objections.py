"""Holds the results of the rehearsal against the problems that the checks found.

The scheduler knows nothing of a broken replication or a file system that cannot be shared, so it may well promise a
failover that such a problem rules out.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from ha_report.audit.present_outages import records_of
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.diagnosis.checks.cluster import resources_with_agent
from ha_report.diagnosis.checks.run import checks_in
from ha_report.incidents.client_services import top_of
from ha_report.results.audit import (
    Objection,
    Precondition,
    PreconditionState,
    Problem,
    Scenario,
    ServiceImpact,
    ServiceOutcome,
    most_severe,
)
from ha_report.results.check_result import CheckLevel

_SUCCESSES = (ServiceOutcome.MOVES, ServiceOutcome.PROMOTED, ServiceOutcome.CONTINUES)
_CHECKS_OF_QUORUM = ("two-node", "corosync-same-files", "corosync-loaded", "sbd-diskless-quorum")
# These matter when both nodes are alive, or when the cluster starts, but not when a node is lost.
_CHECKS_OF_OTHER_FENCING = ("fence-delay", "fence-race", "startup-fencing")


class _Candidate(NamedTuple):
    """A problem of a check, which may stand against a result."""

    objection: Objection
    level: CheckLevel
    nodes: tuple[str, ...]
    is_rehearsed: bool  # the rehearsal looks for the same fault, on the very nodes that matter


def with_objections(
    data: ClusterData, scenarios: Iterable[Scenario], problems: Sequence[Problem], rehearsed_checks: Collection[str]
) -> tuple[Scenario, ...]:
    """Return `scenarios`, where each good result names the first of `problems` that stands against it.

    `rehearsed_checks` look for faults that the rehearsal finds, too.
    """
    by_service: dict[str, list[_Candidate]] = {}
    of_quorum, of_fencing = [], []
    for number, problem in enumerate(problems, 1):
        if problem.scenarios or problem.level is CheckLevel.ADVICE or problem.rule in _CHECKS_OF_OTHER_FENCING:
            continue
        objection = Objection(number, problem.rule, is_accepted=problem.accepted is not None)
        candidate = _Candidate(objection, problem.level, problem.nodes, problem.rule in rehearsed_checks)
        if problem.rule in _CHECKS_OF_QUORUM:
            of_quorum.append(candidate)
        if problem.rule in checks_in("fencing") or problem.rule in checks_in("sbd"):
            of_fencing.append(candidate)
        for service in _services_of(data, problem):
            by_service.setdefault(service, []).append(candidate)
    return tuple(_judged(scenario, by_service, of_quorum, of_fencing) for scenario in scenarios)


def _services_of(data: ClusterData, problem: Problem) -> set[str]:
    """Return the outermost resources that `problem` is about, with those that clients use as one with them."""
    names = problem.resources
    if not names and problem.items and problem.rule in checks_in("storage"):  # it names only devices
        names = _drbd_resources(data, problem.items)
    primitives = tuple(member for name in names for member in primitives_in(data, name))
    partners = (name for record in records_of(data, primitives) for name in record.service.resources)
    return {top_of(data, name) for name in (*names, *partners)}


def _drbd_resources(data: ClusterData, devices: Sequence[str]) -> tuple[str, ...]:
    """Return the resources of DRBD's `devices`; all if one is known only by its number."""
    resources = {row.id: row.parameters.get("drbd_resource") for row in resources_with_agent(data, "drbd")}
    are_all_named = set(devices) <= set(resources.values())
    return tuple(name for name, device in resources.items() if device in devices or not are_all_named)


def _judged(
    scenario: Scenario,
    by_service: dict[str, list[_Candidate]],
    of_quorum: list[_Candidate],
    of_fencing: list[_Candidate],
) -> Scenario:
    is_tried = scenario.fencing is not None and scenario.fencing.is_tried
    of_this_fencing = [
        candidate
        for candidate in of_fencing
        if (not candidate.nodes or scenario.node in candidate.nodes) and (is_tried or not candidate.is_rehearsed)
    ]
    quorum, fencing = _objected(scenario.quorum, of_quorum), _objected(scenario.fencing, of_this_fencing)
    is_in_doubt = any(row is not None and row.objection is not None for row in (quorum, fencing))
    impacts = [_impact_objected(impact, by_service.get(impact.service, ())) for impact in scenario.impacts]
    if is_in_doubt:
        impacts = [impact._replace(is_certain=False) for impact in impacts]
    level = most_severe([scenario.level, *(impact.level for impact in impacts)])
    return scenario._replace(impacts=tuple(impacts), quorum=quorum, fencing=fencing, level=level)


def _objected(precondition: Precondition | None, candidates: Sequence[_Candidate]) -> Precondition | None:
    if precondition is None or precondition.holds is not PreconditionState.YES or not candidates:
        return precondition
    return precondition._replace(objection=candidates[0].objection)


def _impact_objected(impact: ServiceImpact, candidates: Sequence[_Candidate]) -> ServiceImpact:
    """Return `impact` with its objection.

    Unless that rules it out, it is then at risk: a check does not say in which failure its fault shows.
    """
    if fatal := next((candidate for candidate in candidates if _rules_out(candidate, impact)), None):
        return impact._replace(
            ending=ServiceOutcome.UNRELIABLE,
            objection=fatal.objection._replace(rules_out=True),
            level=impact.level if fatal.objection.is_accepted else CheckLevel.WILL_FAIL,
        )
    if impact.ending not in _SUCCESSES or impact.level is not None:
        return impact
    for candidate in candidates:
        if impact.start is None or not candidate.is_rehearsed:
            level = None if candidate.objection.is_accepted else CheckLevel.AT_RISK
            return impact._replace(objection=candidate.objection, level=level)
    return impact


def _rules_out(candidate: _Candidate, impact: ServiceImpact) -> bool:
    """Return whether a problem says that a service will fail on all the nodes where it is to continue."""
    is_there = not candidate.nodes or set(candidate.nodes).issuperset(impact.nodes)
    return impact.ending is ServiceOutcome.CONTINUES and candidate.level is CheckLevel.WILL_FAIL and is_there
