"""Derives a finding's impact from the facts that it explains: their consequences, and what is still in effect."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, states_of
from ha_report.cluster.event_lookups import END_OF_TIME, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import UNPROMOTED
from ha_report.cluster.time_order import untimed_first
from ha_report.cluster.time_tolerances import MAX_FLAPPING_INTERVAL, SETTLED
from ha_report.facts.all_facts import fact_with_id, facts_of, facts_of_resource
from ha_report.facts.effects import FENCING_RESULTS, OUTAGES, TRANSFERS, is_recovery, with_effects
from ha_report.facts.model import Fact, FactKind
from ha_report.history.last_state import resource_location
from ha_report.history.periods import history_of
from ha_report.results.finding import Aspect, Finding, Part
from ha_report.wording.resource_sentences import UNPROMOTED_RUN
from ha_report.wording.statements import (
    Statement,
    describe_end,
    describe_facts,
    describe_recurrence,
    describe_start,
    displayed_time,
    group_similar,
)
from ha_report.wording.times import time_formatter

_MAX_QUOTED = 2  # lines for each sentence
_KINDS_WITH_NOTABLE_END = (FactKind.ABSENT, FactKind.SPLIT, FactKind.LINK_DOWN)
_FENCING_KINDS = (FactKind.FENCING_REQUESTED, *FENCING_RESULTS)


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
        for statement in _impact_statements(data, causes)
    )
    existing_sentences = {part.sentence for part in finding.parts}
    return finding._replace(
        parts=(*finding.parts, *(part for part in parts if part.sentence not in existing_sentences))
    )


def _impact_statements(data: ClusterData, causes: Sequence[Fact]) -> Iterator[Statement]:
    """Yield statements about recurrences, then past consequences in chronological order, then the final state."""
    subjects = dict.fromkeys(fact.resource for fact in causes if fact.resource)
    effects = _latest_per_subject(
        fact
        for fact in with_effects(data, causes)
        if fact.resource is None or fact.resource in subjects or is_user_service(data, fact.resource)
    )
    formatter = time_formatter(data)
    yield from (describe_recurrence(group, formatter) for group in _recurring_groups(causes))
    present = _current_facts(data, causes, effects)
    ends = {fact.end for fact in effects if fact.kind in OUTAGES} - {
        fact.end for fact in effects if fact.kind in TRANSFERS
    }
    recoveries = [fact for fact in present if fact.how == "started" and fact.detail is None and fact.begin in ends]
    past = _past_effects(effects, {fact.id for fact in causes})
    yield from _in_order_of_time(data, [*past, *recoveries], _notable_ends(data, effects))
    yield from describe_facts(data, (fact for fact in present if fact not in recoveries), formatter)


def _in_order_of_time(data: ClusterData, begun: Iterable[Fact], ended: Iterable[Fact]) -> Iterator[Statement]:
    """Yield chronological statements that the facts `begun` began and the facts `ended` ended; undated ones come last."""
    formatter = time_formatter(data)
    timed: list[tuple[int | None, Statement | None]] = [
        *((displayed_time(group[0]).time_us, describe_start(data, group, formatter)) for group in group_similar(begun)),
        *(
            (group[0].end.time_us, describe_end(group, formatter))
            for group in group_similar(ended, by_end=True)
            if group[0].end
        ),
    ]
    timed.sort(key=lambda pair: pair[0] or END_OF_TIME)
    yield from (statement for _, statement in timed if statement)


def _current_facts(data: ClusterData, causes: Sequence[Fact], effects: Sequence[Fact]) -> list[Fact]:
    """Return the facts still in effect, outages first. If a resource is down, include the unavailable nodes."""
    present = [_with_possible_nodes(data, fact) for fact in effects if fact.lasts]
    for name in dict.fromkeys(fact.resource for fact in causes if fact.resource):
        present += _final_state_facts(data, name, effects)
    held = {(fact.resource, fact.node) for fact in present if fact.kind is FactKind.HELD}
    present = [fact for fact in present if fact.kind is not FactKind.BANNED or (fact.resource, fact.node) not in held]
    if any(fact.kind is FactKind.DOWN for fact in present):
        failed_on = {fact.node for fact in causes if fact.detail == "start"}
        present += [fact for fact in _unavailable_nodes(data) if fact.node not in failed_on]
    return sorted(dict.fromkeys(present), key=lambda fact: fact.kind not in OUTAGES)


def _with_possible_nodes(data: ClusterData, fact: Fact) -> Fact:
    """Add to an UNSEEN fact the nodes on which the resource may still be running."""
    if fact.kind is not FactKind.UNSEEN or fact.resource is None:
        return fact
    last = history_of(data).last(fact.resource)
    nodes = (
        node for node in resource_location(data, fact.resource).possibly if node and last[node].operation != "start"
    )
    return fact._replace(others=tuple(nodes))


def _recurring_groups(causes: Sequence[Fact]) -> Iterator[list[Fact]]:
    """Yield groups of facts that recurred, on the same node or after a long interval."""
    for group in grouped(causes, lambda fact: (fact.kind, fact.resource or fact.node, fact.how, fact.detail)).values():
        places = {(fact.node, fact.others if fact.kind is FactKind.LINK_DOWN else ()) for fact in group}
        times = [fact.time_us for fact in group if fact.time_us]
        is_spread = bool(times) and max(times) - min(times) > MAX_FLAPPING_INTERVAL
        if is_spread or sum(fact.occurrences for fact in group) > len(places):
            yield group


def _latest_per_subject(facts: Iterable[Fact]) -> list[Fact]:
    """Keep the latest fact for each subject: a move replaces the outage, and a fencing result replaces the request."""
    ordered = sorted(facts, key=lambda fact: (fact.lasts, untimed_first(displayed_time(fact)), fact.kind in TRANSFERS))
    latest = {_subject_key(fact): fact for fact in ordered}
    return [fact for fact in ordered if latest[_subject_key(fact)] is fact]


def _subject_key(fact: Fact) -> tuple[object, ...]:
    if fact.kind in (FactKind.DOWN, FactKind.UNSEEN, *TRANSFERS):
        return FactKind.DOWN, fact.resource
    if fact.kind is FactKind.FENCING_REQUESTED and fact.follows and fact.follows.startswith(FactKind.FAILED.value):
        return fact.kind, fact.node  # it connects the failure with the fencing, so the result does not replace it
    if fact.kind in _FENCING_KINDS:
        return FactKind.FENCED, fact.node
    return fact.kind, fact.resource, fact.node, fact.others


def _past_effects(effects: Sequence[Fact], causes: set[str]) -> Iterator[Fact]:
    """Yield the effects that are over, except causes (they are in the title), absences, bans and holds."""
    for fact in effects:
        if (
            not fact.lasts
            and fact.id not in causes
            and fact.kind not in (FactKind.ABSENT, FactKind.BANNED, FactKind.HELD)
        ):
            yield fact


def _notable_ends(data: ClusterData, effects: Sequence[Fact]) -> Iterator[Fact]:
    """Yield the effects whose end is worth reporting. A ban that ends because its node restarted is not."""
    restarted = {fact.node for fact in effects if fact.kind in (FactKind.ABSENT, FactKind.FENCED)}
    for fact in effects:
        is_lifted = fact.kind is FactKind.BANNED and not fact.lasts and fact.node not in restarted
        if is_lifted or (fact.kind in _KINDS_WITH_NOTABLE_END and is_recovery(data, fact)):
            yield fact


def _final_state_facts(data: ClusterData, resource: str, effects: Sequence[Fact]) -> Iterator[Fact]:
    """Yield where a resource runs at the end, unless its last move says so, and what keeps the cluster from acting on it."""
    arrivals = {fact.end for fact in effects if fact.kind in TRANSFERS and fact.resource == resource}
    lasting = _ongoing_facts(data, resource)
    if arrivals:  # where it went after that belongs to another incident
        settled_us = max(fact.span[1] for fact in effects if fact.kind in TRANSFERS) + SETTLED
        lasting = [fact for fact in lasting if fact.kind is FactKind.HELD or fact.span[0] <= settled_us]
    replicas = {row.node for row in states_of(data, resource) if row.role in UNPROMOTED}
    is_promoted = any(fact.kind is FactKind.PROMOTED for fact in lasting)
    for fact in lasting:
        if fact.kind is not FactKind.RAN:
            yield fact
        elif not is_promoted and fact.node in replicas:
            yield fact._replace(detail=UNPROMOTED_RUN)
        elif not is_promoted and not replicas and fact.begin not in arrivals:
            yield fact


@per_cluster
def _ongoing_facts(data: ClusterData, resource: str) -> list[Fact]:
    return [
        fact for fact in facts_of_resource(data, resource, FactKind.RAN, FactKind.PROMOTED, FactKind.HELD) if fact.lasts
    ]


@per_cluster
def _unavailable_nodes(data: ClusterData) -> list[Fact]:
    return [fact for fact in facts_of(data, FactKind.ABSENT, FactKind.STANDBY, FactKind.MAINTENANCE) if fact.lasts]
