"""Runs all rules on the cluster data, drops the redundant claims, and links and ranks the rest.

A claim is a rule's finding before this selection. It is identified by its number, the index in the list of all claims.
"""

from collections.abc import Iterable
from dataclasses import replace
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window, per_cluster
from ha_report.diagnosis.claims import graph
from ha_report.diagnosis.claims.alike import alike_claims, failures_explained_alike
from ha_report.diagnosis.claims.current import with_currency
from ha_report.diagnosis.claims.explained_outages import with_outages
from ha_report.diagnosis.claims.finishing import finish_findings, with_repeats
from ha_report.diagnosis.claims.graph import Edge, Relation
from ha_report.diagnosis.claims.joint_steps import with_steps_completed
from ha_report.diagnosis.claims.list_order import Rank, rank_of_claim
from ha_report.diagnosis.claims.recurrences import MergedClaim, recurrences
from ha_report.diagnosis.claims.resolved import as_notice_if_harmless, with_recovery_time, without_needless_repair
from ha_report.diagnosis.claims.undated_outputs import with_unknown_age
from ha_report.diagnosis.findings.postponed_failures import passing_over, postpone
from ha_report.diagnosis.impact.past_troubles import adjust_if_over
from ha_report.diagnosis.rule_definition import Rule
from ha_report.diagnosis.rule_loading import all_rules
from ha_report.incidents.account.causal_links import with_causes
from ha_report.incidents.decided_troubles import decided_troubles
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.their_findings import is_asked_for
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
lazy from ha_report.diagnosis.claims.earlier_causes import with_earlier_cause
lazy from ha_report.diagnosis.claims.earlier_looks import claims_of_earlier_looks, is_about


class Diagnosis(NamedTuple):
    """The findings for a cluster, and the decisions that led to them."""

    findings: list[Finding]  # one for each of `ranks`
    claims: list[Finding]  # all claims, including dropped ones, indexed by claim number
    edges: list[Edge]
    ranks: dict[int, Rank]  # by claim number, for the kept claims, best first


def rules() -> tuple[Rule, ...]:
    """Return all rules."""
    return all_rules()


def findings_of(data: ClusterData, chosen: Incident | None = None) -> list[Finding]:
    """Return the findings of all rules, the most important first."""
    return diagnosis_of(data, chosen).findings


def findings_per_resource(data: ClusterData, postponed: frozenset[str] = frozenset()) -> list[Finding]:
    """Return the findings for tables and look-ups, in which resources that failed alike keep one each."""
    return diagnosis_of(data, postponed=postponed, merges_alike=False).findings


def diagnosis_of(
    data: ClusterData,
    chosen: Incident | None = None,
    postponed: frozenset[str] = frozenset(),
    *,
    merges_alike: bool = True,
) -> Diagnosis:
    """Return the findings with all claims, edges and ranks.

    A `chosen` incident gets findings of its own.  The failures whose ids are `postponed` are not investigated.
    """
    whole = data.whole or data
    focused = _focused(whole, chosen)
    postpone(focused, postponed)
    claims = _ClaimGraph(focused)
    claims.run_rules()
    claims.drop_redundant()
    claims.take_earlier_causes(postponed)
    claims.keep_earlier_looks()
    claims.explain_the_rest()
    claims.limit_to_window(whole)
    claims.merge_repeats()
    if merges_alike:
        claims.merge_alike()
    claims.link_causes()
    decided_troubles(whole).update(decided_troubles(focused))
    diagnosis = claims.ranked_and_worded()
    return diagnosis._replace(findings=with_steps_completed(whole, diagnosis.findings))


@per_cluster
def _claims_on_troubles(data: ClusterData) -> list[Finding]:
    """Return what an earlier bundle shows by itself."""
    claims = _ClaimGraph(data)
    claims.run_rules()
    claims.drop_redundant()
    return claims.kept


class _ClaimGraph:
    """The claims of one diagnosis and their edges.  Each public method is a stage of `diagnosis_of`."""

    def __init__(self, data: ClusterData) -> None:
        self._data = data
        self._rules = {rule.id: rule for rule in all_rules()}
        self._all: list[Finding] = []
        self._kept: dict[int, Finding] = {}
        self._edges: list[Edge] = []

    @property
    def kept(self) -> list[Finding]:
        """The claims that no stage has dropped."""
        return list(self._kept.values())

    def run_rules(self) -> None:
        """Have the rules find the troubles and states, and decide the cause of each."""
        first_rules = (rule for rule in self._rules.values() if not (rule.after_others or rule.last_resort))
        for are_general, rules_in_turn in groupby(first_rules, lambda rule: rule.general):
            # What a general rule could add for a resource, it would add for the first of those that failed alike.
            explained = failures_explained_alike(self._data, self._kept) if are_general else frozenset()
            with passing_over(self._data, explained):
                for rule in rules_in_turn:
                    self._add(rule(self._data))
        self._add(
            finding for rule in self._rules.values() if rule.last_resort for finding in rule(self._data, self._all)
        )

    def drop_redundant(self) -> None:
        """Keep the best claim on each failure, obstacle and message."""
        self._drop(graph.rival_edges(self._data, self._kept, self._rules))
        self._drop(graph.rival_obstacle_edges(self._kept))
        self._drop(graph.covered_message_edges(self._kept))
        self._drop(graph.preceding_monitor_edges(self._data, self._kept))
        others = {number: finding for number, finding in self._kept.items() if not _is_bug_notice(finding)}
        if present_state(self._data).has_outage and all(
            finding.claim.topic is Topic.MISSING_DATA for finding in others.values()
        ):
            self._kept = others

    def take_earlier_causes(self, postponed: frozenset[str]) -> None:
        """Given several bundles, let each trouble have the cause that the bundle of its time shows."""
        if not self._data.series.earlier:
            return
        for number, finding in self._kept.items():
            if not postponed.issuperset(finding.claim.facts):
                self._kept[number] = self._all[number] = with_earlier_cause(self._data, finding, _claims_on_troubles)
        # A failed start stands for the monitor before it, unless only a bundle from between the two confirmed the cause.
        for edge in [edge for edge in self._edges if edge.relation is Relation.PRECEDING_MONITOR]:
            later = self._all[edge.source]
            if later.basis.names_cause or postponed.issuperset(later.claim.facts):
                continue
            monitor = with_earlier_cause(self._data, self._all[edge.target], _claims_on_troubles)
            if monitor.basis is Basis.CONFIRMED:
                self._kept[edge.target] = self._all[edge.target] = monitor
                self._edges.remove(edge)

    def keep_earlier_looks(self) -> None:
        """Given several bundles, keep what an earlier one found.  That replaces what the logs alone say of the same time."""
        if not self._data.series.earlier:
            return
        for outage, finding in claims_of_earlier_looks(self._data, _claims_on_troubles):
            past = {number: each for number, each in self._kept.items() if each.claim.over_us}
            for number in (number for number, each in past.items() if is_about(each, outage)):
                del self._kept[number]
            self._add([finding])

    def explain_the_rest(self) -> None:
        """Run the rules that look at what no claim explains."""
        for rule in self._rules.values():
            if rule.after_others:
                self._add(rule(self._data, list(self._kept.values())))

    def limit_to_window(self, whole: ClusterData) -> None:
        """Drop the claims outside the period that the user asked for."""
        if whole.asked != ALL_TIMES:
            self._kept = {number: finding for number, finding in self._kept.items() if is_asked_for(whole, finding)}

    def merge_repeats(self) -> None:
        """Make one claim of those on the same fault, and then a notice of each that did no harm."""
        self._merge(recurrences(self._data, self._kept, self._rules))
        # This late, because only errors compete to explain a failure.
        self._kept = {number: as_notice_if_harmless(self._data, finding) for number, finding in self._kept.items()}

    def merge_alike(self) -> None:
        """Make one claim of those on many resources that failed alike."""
        self._merge(alike_claims(self._data, self._kept))

    def link_causes(self) -> None:
        """Link each claim to its cause.  That settles the fault of each account, whatever the ranks will be."""
        self._kept = with_causes(self._data, self._kept)
        self._all = [self._kept.get(number, finding) for number, finding in enumerate(self._all)]

    def ranked_and_worded(self) -> Diagnosis:
        """Rank the kept claims, and give each its links, its impact and its final steps."""
        data, claims, edges = self._data, self._all, self._edges
        unsorted = (
            (number, rank_of_claim(data, finding, self._rules[finding.rule])) for number, finding in self._kept.items()
        )
        ranks = dict(sorted(unsorted, key=itemgetter(1)))
        findings = finish_findings(data, claims, edges, list(ranks), self._rules)
        findings = with_repeats(data, dict(zip(ranks, findings, strict=True)), claims, edges)
        return Diagnosis(findings, claims, edges, ranks)

    def _add(self, drafts: Iterable[Finding]) -> None:
        for draft in list(drafts):
            claim = _with_outcome(self._data, draft.with_links(draft.links._replace(number=len(self._all))))
            self._kept[len(self._all)] = claim
            self._all.append(claim)

    def _merge(self, merged_claims: Iterable[MergedClaim]) -> None:
        for merged, others in list(merged_claims):
            self._kept[others[0].source] = merged
            self._drop(others)

    def _drop(self, edges: Iterable[Edge]) -> None:
        for edge in list(edges):
            del self._kept[edge.target]
            self._edges.append(edge)


def _with_outcome(data: ClusterData, draft: Finding) -> Finding:
    """Add to a rule's finding whether it is over, whether it is current, and what it keeps down."""
    finding = without_needless_repair(data, with_recovery_time(data, draft))
    finding = with_unknown_age(data, adjust_if_over(data, finding))
    return with_outages(data, with_currency(data, finding))


def _focused(whole: ClusterData, chosen: Incident | None) -> ClusterData:
    """Mark the chosen period, so that it is investigated even amid many equal failures."""
    return replace(whole, asked=Window(*chosen.span)) if chosen and chosen.begin.time_us else whole


def _is_bug_notice(finding: Finding) -> bool:
    """Say whether a claim is only a notice of a known bug. On its own, it would be mistaken for the outage's cause."""
    return finding.claim.topic == Topic.KNOWN_BUG and finding.severity == "notice"
