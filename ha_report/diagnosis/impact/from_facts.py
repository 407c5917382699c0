"""Fills a finding's impact from the account of its incident."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import RETRY_PAUSE
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.consequences import consequences_of
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.model import Incident
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.wording.statements import (
    Statement,
    describe_facts,
    describe_recurrence,
)
from ha_report.wording.times import TimeFormatter, for_how_long, time_formatter, when_phrase

_TOLD_IN_TITLES = (FactKind.FENCED, FactKind.FENCING_REQUESTED, FactKind.RAN_TWICE)
_MAX_QUOTED = 2  # lines for each sentence


def with_explained_facts(finding: Finding, facts: Iterable[Fact | None]) -> Finding:
    """Add `facts` to those that a finding explains. Their consequences are later reported as its impact."""
    ids = dict.fromkeys((*finding.claim.facts, *(fact.id for fact in facts if fact)))
    return finding._replace(claim=finding.claim._replace(facts=tuple(ids)))


def with_impact(data: ClusterData, finding: Finding) -> Finding:
    """Return a finding with a part for each sentence of its impact."""
    if not finding.claim.facts:
        return finding
    causes = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    parts = (
        Part(Aspect.IMPACT, statement.sentence, quotes(data, statement.sources[:_MAX_QUOTED]), facts=statement.facts)
        for statement in _impact_statements(data, finding, causes)
    )
    existing_sentences = {part.sentence for part in finding.wording.parts}
    return finding.reworded(
        parts=(*finding.wording.parts, *(part for part in parts if part.sentence not in existing_sentences))
    )


def _impact_statements(data: ClusterData, finding: Finding, causes: Sequence[Fact]) -> Iterator[Statement]:
    """Yield how often it happened, then what came of it the last time."""
    clock = time_formatter(data)
    yield from (describe_recurrence(group, clock) for group in _recurring_groups(causes))
    incident = next(reversed(incidents_about(data, finding)), None) or _planned_work_by_fact(data).get(causes[-1].id)
    if incident is None or all(fact.kind is FactKind.HELD for fact in causes):  # a state, and no part of an account
        yield from describe_facts((fact for fact in with_effects(data, causes) if fact.lasts), clock)
        return
    for link in consequences_of(data, incident).links_after(causes):
        is_in_title = link.kind in _TOLD_IN_TITLES and link.statement.facts[0] in finding.claim.facts
        if link.holds or not is_in_title:
            yield _with_time(link, clock)


def _with_time(link: AccountLink, clock: TimeFormatter) -> Statement:
    if link.states_time:
        return link.statement
    text = Phrase("{what} {when|}", what=link.statement.text, when=when_phrase(link.time, clock))
    if length := for_how_long(link.downtime):
        text = Phrase("{what}, down {length}", what=text, length=length)
    return link.statement._replace(text=text)


@per_cluster
def _planned_work_by_fact(data: ClusterData) -> dict[str, Incident]:
    return {fact.id: work for work in planned_work_of(data) for fact in work.facts}


def _recurring_groups(causes: Sequence[Fact]) -> Iterator[list[Fact]]:
    """Yield groups of facts that recurred, on the same node or after a long interval."""
    for group in grouped(causes, lambda fact: (fact.kind, fact.resource or fact.node, fact.initial_specifics)).values():
        places = {(fact.node, fact.others if fact.kind is FactKind.LINK_DOWN else ()) for fact in group}
        times = [fact.time_us for fact in group if fact.time_us]
        is_spread = bool(times) and max(times) - min(times) > RETRY_PAUSE
        if is_spread or sum(fact.occurrences for fact in group) > len(places):
            yield group
