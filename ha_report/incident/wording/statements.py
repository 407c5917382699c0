"""Turns facts into statements, each of which names the facts that it tells."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ha_report.incident.facts.listing import fact_with_id, facts_of
from ha_report.incident.facts.model import Fact, Kind, order_of
from ha_report.incident.grouping import grouped, in_runs
from ha_report.incident.history.bounds import Bounds, at
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source
from ha_report.incident.phrases import some
from ha_report.incident.tolerances import ABOUT
from ha_report.incident.wording import of_nodes, of_resources
from ha_report.incident.wording.slots import Slots, Wording
from ha_report.incident.wording.times import Clock, around_all, for_how_long, since, when
from ha_report.times import TimeWord
from ha_report.translation import Phrase

_BEGAN = of_resources.BEGAN | of_nodes.BEGAN
_ENDED = of_resources.ENDED | of_nodes.ENDED
_HOLDS = of_resources.HOLDS | of_nodes.HOLDS
_TRANSFERS = (Kind.MOVED, Kind.RESTARTED)
_OF_SEVERAL_NODES = (Kind.RAN, Kind.FAILED, Kind.BANNED, Kind.CLEANED_UP, Kind.BOOTED)
_COUNTED = (Kind.FAILED, Kind.DEVICE_TRIED)  # their end is their last occurrence
_OPERATIONS = (Kind.RAN, Kind.PROMOTED)


class Statement(NamedTuple):
    """A clause without a full stop, and the facts that make it true."""

    text: Phrase
    facts: tuple[str, ...]  # their ids
    sources: tuple[Source, ...]

    @property
    def sentence(self) -> Phrase:
        """The clause with its full stop."""
        return Phrase("{sentence}.", sentence=self.text)


class WordedFact(NamedTuple):
    """A fact, and its sentence."""

    fact: Fact
    text: str


def all_facts(incident: Incident) -> tuple[WordedFact, ...]:
    """Return all facts in order of time, each with its sentence."""
    return tuple(WordedFact(fact, (holds([fact]) or began(incident, [fact])).text) for fact in facts_of(incident))


def began(incident: Incident, facts: Sequence[Fact], clock: Clock | None = TimeWord) -> Statement:
    """Say in the past tense that facts which are `alike` began or happened; without a `clock`, not when."""
    downtimes = _downtimes(incident, facts)
    slots = _slots(facts, [told_time(fact) for fact in facts], clock)
    if facts[0].kind in _TRANSFERS:
        slots = slots._replace(
            length=for_how_long(around_all([each.length for each in downtimes])) if downtimes else ""
        )
    return _statement(_BEGAN[facts[0].kind](slots) or Phrase(""), (*facts, *downtimes))


def ended(facts: Sequence[Fact], clock: Clock | None = TimeWord) -> Statement | None:
    """Say that facts which are `alike` ended; None if they have not, or their kind has no words for an end."""
    ends = [fact.end for fact in facts if fact.end]
    return _worded(_ENDED, facts, ends, clock) if len(ends) == len(facts) else None


def holds(facts: Sequence[Fact], clock: Clock | None = TimeWord) -> Statement | None:
    """Say in the present tense that facts which are `alike` hold when the files end; None if one of them does not."""
    return (
        _worded(_HOLDS, facts, [told_time(fact) for fact in facts], clock)
        if all(fact.lasts for fact in facts)
        else None
    )


def recurred(facts: Sequence[Fact], clock: Clock = TimeWord) -> Statement:
    """Say how often the same thing happened to one subject, and when it did first and last."""
    first, *_ = ordered = sorted(facts, key=order_of)
    slots = _slots([first._replace(occurrences=1)], [], None)._replace(length="", nodes=_nodes(ordered))
    ends = (fact.end if fact.end and fact.kind in _COUNTED else told_time(fact) for fact in ordered)
    times = slots._replace(
        fact=first._replace(occurrences=sum(fact.occurrences for fact in facts)),
        when=when(told_time(first), clock),
        last=when(max(ends, key=lambda end: end.time_us or 0), clock),
    )
    return _statement(of_resources.repeated(_BEGAN[first.kind](slots) or Phrase(""), times), ordered)


def told(incident: Incident, facts: Iterable[Fact], clock: Clock | None = TimeWord) -> list[Statement]:
    """Return a statement for each set of like facts: in the present tense if they hold at the end, else in the past."""
    return [holds(same, clock) or began(incident, same, clock) for same in alike(facts)]


def alike(facts: Iterable[Fact]) -> list[list[Fact]]:
    """Return facts in sets that differ only in their resources and nodes and began together, in the order of their first members."""
    listed = list(facts)
    places = {fact.id: place for place, fact in enumerate(listed)}
    sets = (run for same in grouped(listed, _without_resource).values() for run in in_runs(same, _is_together))
    sets_of_nodes = _across_nodes(sets)
    return sorted(sets_of_nodes, key=lambda same: places[same[0].id])


def told_time(fact: Fact) -> Bounds:
    """Return the time that a statement gives: for what an operation brought about, that of its result."""
    time = fact.end or fact.begin if fact.kind in _TRANSFERS else fact.begin
    is_result = fact.kind is Kind.RESTARTED or (fact.kind in (*_OPERATIONS, Kind.MOVED) and fact.how == "started")
    return at(time.latest_us) if is_result else time


def _without_resource(fact: Fact) -> tuple[object, ...]:
    if fact.kind in (Kind.DOWN, Kind.UNSEEN, Kind.NOT_PROMOTED):
        return fact.kind, fact.lasts, fact.begin.earliest_us is None
    own = None if fact.resource and fact.kind is not Kind.CHANGED else fact.id
    return (
        fact.kind,
        fact.node,
        fact.others,
        fact.how,
        fact.detail,
        fact.occurrences,
        fact.lasts,
        bool(fact.follows),
        own,
    )


def _across_nodes(sets: Iterable[list[Fact]]) -> Iterator[list[Fact]]:
    """Yield as one the sets that say the same of the same resources on different nodes."""
    for same in grouped(sets, _without_node).values():
        for run in in_runs(same, _is_on_another_node):
            yield [fact for facts in run for fact in facts]


def _without_node(facts: list[Fact]) -> object:
    first = facts[0]
    if first.kind not in _OF_SEVERAL_NODES or first.node is None:
        return first.id
    return _without_resource(first._replace(node=None, id="")), frozenset(fact.resource for fact in facts)


def _is_on_another_node(run: list[list[Fact]], facts: list[Fact]) -> bool:
    return _is_near(run[0][0], facts[0]) and all(other[0].node != facts[0].node for other in run)


def _is_near(first: Fact, fact: Fact) -> bool:
    return abs((told_time(fact).time_us or 0) - (told_time(first).time_us or 0)) <= ABOUT


def _nodes(facts: Sequence[Fact]) -> tuple[str, ...]:
    return tuple(sorted({fact.node for fact in facts if fact.node}))


def _is_together(run: list[Fact], fact: Fact) -> bool:
    return _is_near(run[0], fact) and fact.resource != run[-1].resource and fact.resource != run[0].resource


def _downtimes(incident: Incident, facts: Sequence[Fact]) -> list[Fact]:
    """Return the outage of each move or restart; none unless each has one, as a value for a list must hold for all of it."""
    before = [fact_with_id(incident, fact.follows) for fact in facts if fact.kind in _TRANSFERS and fact.follows]
    return before if len(before) == len(facts) and all(each.kind is Kind.DOWN for each in before) else []


def _worded(
    table: Mapping[Kind, Wording], facts: Sequence[Fact], times: list[Bounds], clock: Clock | None
) -> Statement | None:
    wording = table.get(facts[0].kind)
    text = wording(_slots(facts, times, clock)) if wording else None
    return _statement(text, facts) if text else None


def _slots(facts: Sequence[Fact], times: list[Bounds], clock: Clock | None) -> Slots:
    first, names = facts[0], list(dict.fromkeys(fact.resource for fact in facts if fact.resource))
    slots = Slots(
        first, some(names), len(names), _nodes(facts), length=for_how_long(around_all([fact.length for fact in facts]))
    )
    if clock is None:
        return slots
    time, last = around_all(times), around_all([fact.end or Bounds() for fact in facts])
    return slots._replace(when=when(time, clock), since=since(time, clock), last=when(last, clock))


def _statement(text: Phrase, facts: Sequence[Fact]) -> Statement:
    sources = dict.fromkeys(source for fact in facts for source in fact.sources[:1])
    return Statement(text, tuple(fact.id for fact in facts), tuple(sources))
