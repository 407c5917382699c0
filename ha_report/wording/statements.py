"""Turns facts into statements: sentences that carry the ids and source lines of their facts."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_order import untimed_first
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME
from ha_report.common.phrases import abbreviated_list
from ha_report.common.time_bounds import Bounds, at
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import ModeCause, NodeBan, NodeExit, Relocation, Run, Specifics
from ha_report.wording import node_sentences, resource_sentences
from ha_report.wording.slots import Slots, Wording
from ha_report.wording.times import (
    TimeFormatter,
    common_since_phrase,
    common_when_phrase,
    enclosing_bounds,
    for_how_long,
    when_phrase,
)

_START_WORDINGS = resource_sentences.START_WORDINGS | node_sentences.START_WORDINGS
_END_WORDINGS = resource_sentences.END_WORDINGS | node_sentences.END_WORDINGS
_STATE_WORDINGS = resource_sentences.STATE_WORDINGS | node_sentences.STATE_WORDINGS
_TRANSFERS = (FactKind.MOVED, FactKind.RESTARTED)
_MERGED_ACROSS_NODES = (
    FactKind.RAN,
    FactKind.FAILED,
    FactKind.BANNED,
    FactKind.CLEANED_UP,
    FactKind.BOOTED,
    FactKind.ABSENT,
    FactKind.STANDBY,
)
# Their present state is described without "since".
_KINDS_WITHOUT_SINCE = (
    FactKind.RAN,
    FactKind.BANNED,
    FactKind.HELD,
    FactKind.UNSEEN,
)
_KINDS_WITH_DURATION = (FactKind.DOWN, FactKind.NOT_PROMOTED, FactKind.RAN_TWICE, FactKind.HELD)
_REPEATING_KINDS = (FactKind.FAILED, FactKind.DEVICE_TRIED)  # their end is their last occurrence
_RUN_KINDS = (FactKind.RAN, FactKind.PROMOTED)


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


def all_facts(data: ClusterData) -> tuple[WordedFact, ...]:
    """Return all facts in order of time, each with its sentence."""
    return tuple(WordedFact(fact, _sentence_of(fact)) for fact in facts_of(data))


def _sentence_of(fact: Fact) -> Phrase:
    if fact.lasts and (state := describe_state([fact])):
        return state.text
    return _start_text([fact], TimeWord)


def describe_start(facts: Sequence[Fact], clock: TimeFormatter | None = TimeWord) -> Statement:
    """Describe in the past tense how similar facts began; without a `clock`, omit the time."""
    return statement_of(_start_text(facts, clock), facts)


def _start_text(facts: Sequence[Fact], clock: TimeFormatter | None) -> Phrase:
    slots = _slots(facts, [*map(displayed_time, facts)], clock)
    return _START_WORDINGS[facts[0].kind](slots) or Phrase("")


def _common_length(facts: Sequence[Fact]) -> str:
    return for_how_long(enclosing_bounds([fact.length for fact in facts]))


def describe_end(facts: Sequence[Fact], clock: TimeFormatter | None = TimeWord) -> Statement | None:
    """Describe how similar facts ended; None if they have not, or if their kind has no sentence for it."""
    ends = [fact.end for fact in facts if fact.end]
    statement = _statement_from_table(_END_WORDINGS, facts, ends, clock) if len(ends) == len(facts) else None
    stops = (source for fact in facts if fact.kind in _RUN_KINDS for source in fact.sources[1:2])
    return statement and statement._replace(sources=tuple(stops))


def describe_state(facts: Sequence[Fact], clock: TimeFormatter | None = TimeWord) -> Statement | None:
    """Describe in the present tense similar facts that are still true; None if any of them has ended."""
    if not all(fact.lasts for fact in facts):
        return None
    return _statement_from_table(_STATE_WORDINGS, facts, [displayed_time(fact) for fact in facts], clock)


def describe_recurrence(facts: Sequence[Fact], clock: TimeFormatter = TimeWord, *, is_dated: bool = False) -> Statement:
    """Describe how often the same thing happened to one subject: the last time, and the first unless the row `is_dated`."""
    first, *_ = ordered = sorted(facts, key=order_of)
    slots = _slots([first._replace(occurrences=1)], [], None)._replace(length="", nodes=_nodes(ordered))
    ends = (fact.end if fact.end and fact.kind in _REPEATING_KINDS else displayed_time(fact) for fact in ordered)
    times = slots._replace(
        fact=first._replace(occurrences=sum(fact.occurrences for fact in facts)),
        when=when_phrase(displayed_time(first), clock),
        last=when_phrase(max(ends, key=untimed_first), clock),
    )
    if first.kind is FactKind.FENCING_FAILED and ordered[-1].occurrences > 1:  # only its first attempt is dated
        times = times._replace(last="")
    if is_dated:
        times = times._replace(when="", last="" if times.last == times.when else times.last)
    nodes = tuple(dict.fromkeys(fact.node for fact in ordered if fact.node))
    if first.kind is FactKind.FAILED and len(nodes) == times.fact.occurrences > 1:
        return statement_of(resource_sentences.describe_one_failure_each(slots._replace(nodes=nodes), times), ordered)
    return statement_of(
        resource_sentences.with_count_and_time(_START_WORDINGS[first.kind](slots) or Phrase(""), times), ordered
    )


def describe_facts(facts: Iterable[Fact], clock: TimeFormatter | None = TimeWord) -> list[Statement]:
    """Return a statement for each set of similar facts: in the present tense if they hold at the end, else in the past."""
    compared = (
        _without_begin(fact) if fact.lasts and (clock is None or fact.kind in _KINDS_WITHOUT_SINCE) else fact
        for fact in facts
    )
    return [describe_state(similar, clock) or describe_start(similar, clock) for similar in group_similar(compared)]


def _without_begin(fact: Fact) -> Fact:
    """Return a lasting fact without what its sentence omits, so that equal sentences become one."""
    specifics = _without_origin(fact.specifics) if fact.kind in (FactKind.RAN, FactKind.ABSENT) else fact.specifics
    others = () if fact.kind is FactKind.ABSENT else fact.others
    return fact._replace(begin=Bounds(), follows=None, specifics=specifics, others=others)


def _without_origin(specifics: Specifics | None) -> Specifics | None:
    """Return specifics without how the fact began, which sentences on its end or its present state omit."""
    if isinstance(specifics, Run):
        return specifics._replace(was_started=False)
    if isinstance(specifics, NodeExit):
        return specifics._replace(onset=Onset.UNKNOWN)
    if isinstance(specifics, NodeBan):
        return specifics._replace(cause=None)
    return None if isinstance(specifics, ModeCause) else specifics


def _as_its_end(fact: Fact) -> Fact:
    return fact._replace(begin=fact.end or Bounds(), specifics=_without_origin(fact.specifics), others=())


def group_similar(facts: Iterable[Fact], *, by_end: bool = False) -> list[list[Fact]]:
    """Group facts that differ only in resource and node, and that began together (with `by_end`: ended together).

    The groups are in the order of their first members.
    """
    originals = list(facts)
    if len(originals) <= 1:
        return [originals] if originals else []
    positions = {fact.id: index for index, fact in enumerate(originals)}
    compared = [*map(_as_its_end, originals)] if by_end else originals
    sets = (
        run for similar in grouped(compared, _key_without_resource).values() for run in in_runs(similar, _joins_group)
    )

    def position(similar: list[Fact]) -> int:
        return positions[similar[0].id]

    ordered = sorted(_merge_across_nodes(sorted(sets, key=position)), key=position)
    return [[originals[positions[fact.id]] for fact in similar] for similar in ordered]


def displayed_time(fact: Fact) -> Bounds:
    """Return the time to show for a fact; for the effect of an operation, the time of its result."""
    is_logged_move = fact.kind is FactKind.MOVED and fact.specifics_as(Relocation).is_fully_logged
    if fact.kind is FactKind.MOVED and not is_logged_move and fact.end:
        return Bounds(fact.begin.earliest_us, fact.end.latest_us)
    time = (fact.end or fact.begin) if fact.kind in _TRANSFERS else fact.begin
    is_result = fact.kind is FactKind.RESTARTED or is_logged_move or fact.was_started
    return at(time.latest_us) if is_result else time


def _key_without_resource(fact: Fact) -> tuple[object, ...]:
    if fact.kind in (FactKind.DOWN, FactKind.UNSEEN, FactKind.NOT_PROMOTED):
        return fact.kind, fact.lasts, fact.others, fact.begin.earliest_us is None
    unique_id = None if fact.resource and fact.kind is not FactKind.CHANGED else fact.id
    return (
        fact.kind,
        fact.node,
        fact.others,
        fact.initial_specifics,
        fact.occurrences,
        fact.lasts,
        bool(fact.follows),
        unique_id,
    )


def _merge_across_nodes(sets: Iterable[list[Fact]]) -> Iterator[list[Fact]]:
    """Merge the groups that differ only in their node."""
    for similar in grouped(sets, _key_without_node).values():
        for run in in_runs(similar, _is_on_another_node):
            yield [*facts for facts in run]


def _key_without_node(facts: list[Fact]) -> object:
    first = facts[0]
    if first.kind not in _MERGED_ACROSS_NODES or first.node is None:
        return first.id
    return _key_without_resource(first._replace(node=None, id="")), frozenset(fact.resource for fact in facts)


def _is_on_another_node(run: list[list[Fact]], facts: list[Fact]) -> bool:
    return _is_simultaneous(run[0][0], facts[0]) and all(other[0].node != facts[0].node for other in run)


def _is_simultaneous(first: Fact, fact: Fact) -> bool:
    return displayed_time(fact).is_near(displayed_time(first), APPROXIMATE_TIME)


def _nodes(facts: Sequence[Fact]) -> tuple[str, ...]:
    return tuple(sorted({fact.node for fact in facts if fact.node}))


def _joins_group(run: list[Fact], fact: Fact) -> bool:
    return _is_simultaneous(run[0], fact) and fact.resource != run[-1].resource and fact.resource != run[0].resource


def _statement_from_table(
    table: Mapping[FactKind, Wording], facts: Sequence[Fact], times: list[Bounds], clock: TimeFormatter | None
) -> Statement | None:
    wording = table.get(facts[0].kind)
    text = wording(_slots(facts, times, clock)) if wording else None
    return statement_of(text, facts) if text else None


def _slots(facts: Sequence[Fact], times: list[Bounds], clock: TimeFormatter | None) -> Slots:
    """Return the template values for `facts`; for speed, only those that their sentence can use."""
    first, names = facts[0], [*{fact.resource: None for fact in facts if fact.resource}]
    when = since = length = last = ""
    if first.kind in _KINDS_WITH_DURATION:
        length = _common_length(facts)
    if clock is not None:
        when = common_when_phrase(times, clock)
        if first.lasts:
            since = common_since_phrase(times, clock)
        if first.occurrences > 1:
            last = common_when_phrase([fact.end or Bounds() for fact in facts], clock)
    return Slots(
        fact=first,
        resources=abbreviated_list(names),
        number=len(names),
        nodes=_nodes(facts),
        when=when,
        since=since,
        length=length,
        last=last,
    )


def statement_of(text: Phrase, facts: Sequence[Fact]) -> Statement:
    """Return `text` as a statement that is backed by `facts`."""
    sources = dict.fromkeys(source for fact in facts for source in fact.sources[:1])
    return Statement(text, tuple(fact.id for fact in facts), tuple(sources))
