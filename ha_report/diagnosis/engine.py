"""Runs all rules on the cluster data, links their claims in a graph, drops the redundant ones and ranks the rest.

A claim is a rule's finding before this selection. It is identified by its number, the index in the list of all claims.
"""

from __future__ import annotations

import pkgutil
from collections.abc import Iterable
from dataclasses import replace
from importlib import import_module
from typing import NamedTuple

import ha_report.diagnosis.rules
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.diagnosis.claims import graph
from ha_report.diagnosis.claims.explained_outages import with_outages
from ha_report.diagnosis.claims.graph import Edge
from ha_report.diagnosis.claims.link_wording import finish_findings, with_repeats
from ha_report.diagnosis.claims.ranking import Rank, ranks_of
from ha_report.diagnosis.claims.recurrences import recurrences
from ha_report.diagnosis.claims.resolved import as_notice_if_harmless, with_recovery_time, without_needless_repair
from ha_report.diagnosis.impact.past_troubles import adjust_if_over, with_restoring_steps
from ha_report.diagnosis.rule_definition import Rule
from ha_report.history.last_state import has_outage
from ha_report.incidents.model import Incident
from ha_report.incidents.their_findings import is_asked_for
from ha_report.results.finding import Depth, Finding, Topic


class Diagnosis(NamedTuple):
    """The findings for a cluster, and the decisions that led to them."""

    findings: list[Finding]  # one for each of `ranks`
    claims: list[Finding]  # all claims, including dropped ones, indexed by claim number
    edges: list[Edge]
    ranks: dict[int, Rank]  # by claim number, for the kept claims, best first


def _all_rules() -> tuple[Rule, ...]:
    """Return the rules of all modules below `rules/`, by id.  The earlier rule wins a tie, so general rules and advice come last."""
    package = ha_report.diagnosis.rules
    modules = (module.name for module in pkgutil.walk_packages(package.__path__, f"{package.__name__}."))
    declared = (value for name in modules for value in vars(import_module(name)).values() if isinstance(value, Rule))
    return tuple(sorted(dict.fromkeys(declared), key=lambda rule: (rule.depth is Depth.ADVICE, rule.general, rule.id)))


_RULES = _all_rules()


def rules() -> tuple[Rule, ...]:
    """Return all rules."""
    return _RULES


def findings_of(data: ClusterData, chosen: Incident | None = None) -> list[Finding]:
    """Return the findings of all rules, the most important first."""
    return diagnosis_of(data, chosen).findings


def diagnosis_of(data: ClusterData, chosen: Incident | None = None) -> Diagnosis:
    """Return the findings with all claims, edges and ranks.  A `chosen` incident gets findings of its own."""
    whole = data.whole or data
    data = _focused(whole, chosen)
    rules_by_id = {rule.id: rule for rule in rules()}
    claims: list[Finding] = []
    edges: list[Edge] = []
    kept: dict[int, Finding] = {}

    def add(drafts: Iterable[Finding]) -> None:
        for draft in list(drafts):
            finding = without_needless_repair(data, with_recovery_time(data, draft))
            finding = with_outages(data, adjust_if_over(data, finding))
            kept[len(claims)] = finding
            claims.append(finding)

    def drop(new_edges: Iterable[Edge]) -> None:
        for edge in list(new_edges):
            del kept[edge.target]
            edges.append(edge)

    add(finding for rule in rules() if not (rule.after_others or rule.last_resort) for finding in rule(data))
    add(finding for rule in rules() if rule.last_resort for finding in rule(data, claims))
    drop(graph.rival_edges(data, kept, rules_by_id))
    drop(graph.rival_obstacle_edges(kept))
    drop(graph.covered_message_edges(kept))
    drop(graph.preceding_monitor_edges(data, kept))
    other_claims = {number: finding for number, finding in kept.items() if not _is_bug_notice(finding)}
    if has_outage(data) and all(finding.claim.topic is Topic.MISSING_DATA for finding in other_claims.values()):
        kept = other_claims
    for rule in rules():
        if rule.after_others:
            add(rule(data, list(kept.values())))
    kept = _in_window(whole, kept)
    for merged, others in list(recurrences(data, kept, rules_by_id)):
        kept[others[0].source] = merged
        drop(others)
    # This late, because only errors compete to explain a failure.
    kept = {number: as_notice_if_harmless(data, finding) for number, finding in kept.items()}
    causes = list(graph.cause_edges(data, kept))
    kept |= graph.with_outages_of_effects(kept, causes)
    edges += causes
    claims = [kept.get(number, finding) for number, finding in enumerate(claims)]
    kept |= {target: graph.inherit_depth(claims[source], claims[target]) for source, _, target in causes}
    ranks = ranks_of(data, kept, rules_by_id)
    findings = finish_findings(data, claims, edges, list(ranks), rules_by_id)
    findings = with_repeats(data, dict(zip(ranks, findings, strict=True)), claims, edges)
    return Diagnosis([with_restoring_steps(data, finding) for finding in findings], claims, edges, ranks)


def _focused(whole: ClusterData, chosen: Incident | None) -> ClusterData:
    """Mark the chosen period, so that it is investigated even amid many equal failures."""
    return replace(whole, asked=Window(*chosen.span)) if chosen and chosen.begin.time_us else whole


def _in_window(data: ClusterData, claims: dict[int, Finding]) -> dict[int, Finding]:
    if data.asked == ALL_TIMES:
        return claims
    return {number: finding for number, finding in claims.items() if is_asked_for(data, finding)}


def _is_bug_notice(finding: Finding) -> bool:
    """Say whether a claim is only a notice of a known bug. On its own, it would be mistaken for the outage's cause."""
    return finding.claim.topic == Topic.KNOWN_BUG and finding.severity == "notice"
