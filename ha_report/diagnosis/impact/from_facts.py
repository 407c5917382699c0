"""Fills a finding's impact from the account of its incident."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Generic, NamedTuple, TypeVar

from ha_report.cluster.cluster_data import ClusterData, per_cluster, per_window
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import MAX_FLAPPING_INTERVAL
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import with_effects
from ha_report.facts.lasting_facts import ids_of
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.build_account import ordered_responses
from ha_report.incidents.account.lasting_links import present_facts
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.model import Incident
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.finding import Aspect, Finding, Part
from ha_report.translation import Phrase
from ha_report.wording.statements import (
    Statement,
    describe_facts,
    describe_recurrence,
)
from ha_report.wording.times import TimeFormatter, for_how_long, time_formatter, when_phrase

_Item = TypeVar("_Item")
_UNAVAILABLE = (FactKind.ABSENT, FactKind.STANDBY, FactKind.MAINTENANCE)
_FENCINGS = (FactKind.FENCED, FactKind.FENCING_REQUESTED)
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
    existing_sentences = {part.sentence for part in finding.parts}
    return finding._replace(
        parts=(*finding.parts, *(part for part in parts if part.sentence not in existing_sentences))
    )


def _impact_statements(data: ClusterData, finding: Finding, causes: Sequence[Fact]) -> Iterator[Statement]:
    """Yield how often it happened, then what came of it the last time."""
    clock = time_formatter(data)
    yield from (describe_recurrence(group, clock) for group in _recurring_groups(causes))
    incident = next(reversed(incidents_about(data, finding)), None) or _planned_work_by_fact(data).get(causes[-1].id)
    if incident is None or all(fact.kind is FactKind.HELD for fact in causes):  # a state, and no part of an account
        yield from describe_facts((fact for fact in with_effects(data, causes) if fact.lasts), clock)
        return
    followed = with_effects(data, causes)
    twice = (fact for fact in followed if fact.kind is FactKind.RAN_TWICE and not fact.lasts)
    yield from describe_facts(
        (fact for fact in twice if fact.id not in finding.claim.facts and fact.span[1] >= incident.span[0]), clock
    )
    consequences = _consequences(data, incident)
    keys = [*ids_of(followed), *dict.fromkeys(fact.resource for fact in causes if fact.resource)]
    for link in consequences.responses.about(keys):
        if not (link.kind in _FENCINGS and link.statement.facts[0] in finding.claim.facts):  # else the title has it
            yield _with_time(link, clock)
    present = consequences.present.about(keys)
    if any(fact.kind is FactKind.DOWN for fact in present):
        present = consequences.present.about([*keys, *_UNAVAILABLE])
    yield from describe_facts(present, clock)


class _Index(Generic[_Item]):
    """Finds items by any of their keys, in their order.  An incident can have hundreds of links and findings."""

    def __init__(self, items: Sequence[_Item], keys_of: Callable[[_Item], Iterable[object]]) -> None:
        self._items = items
        self._positions: dict[object, list[int]] = {}
        for position, item in enumerate(items):
            for key in keys_of(item):
                self._positions.setdefault(key, []).append(position)

    def about(self, keys: Iterable[object]) -> list[_Item]:
        """Return the items that have one of the keys."""
        positions = {position for key in keys for position in self._positions.get(key, ())}
        return [self._items[position] for position in sorted(positions)]


class _Consequences(NamedTuple):
    responses: _Index[AccountLink]
    present: _Index[Fact]


def _consequences(data: ClusterData, incident: Incident) -> _Consequences:
    known, key = _known_consequences(data), (incident.number, incident.facts[0].id)  # it is too large to be hashed

    def keys_of(link: AccountLink) -> Iterable[object]:
        return *link.statement.facts, fact_with_id(data, link.statement.facts[0]).resource

    if key not in known:
        responses = _Index(ordered_responses(data, incident), keys_of)
        present = _Index(present_facts(data, incident), lambda fact: (fact.id, fact.resource, fact.kind))
        known[key] = _Consequences(responses, present)
    return known[key]


@per_window
def _known_consequences(_data: ClusterData) -> dict[tuple[int | None, str], _Consequences]:
    return {}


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
    for group in grouped(causes, lambda fact: (fact.kind, fact.resource or fact.node, fact.how, fact.detail)).values():
        places = {(fact.node, fact.others if fact.kind is FactKind.LINK_DOWN else ()) for fact in group}
        times = [fact.time_us for fact in group if fact.time_us]
        is_spread = bool(times) and max(times) - min(times) > MAX_FLAPPING_INTERVAL
        if is_spread or sum(fact.occurrences for fact in group) > len(places):
            yield group
