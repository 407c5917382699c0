"""Measures how far the nodes' clocks differ, by the messages that all members log at the same moment."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple
lazy from statistics import median_high

from ha_report.cluster.model.core import Event
from ha_report.cluster.time_order import known_times, untimed_first
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LARGE_CLOCK_SKEW, ONE_MOMENT, ROUNDING
from ha_report.common.times import DAY, SECOND

_FIRST_PLAUSIBLE_TIME = (2004 - 1970) * 365 * DAY  # a clock without its battery starts in 1970, 1980 or 2000
_SHARED_KINDS = frozenset({"membership", "cib-diff", "fail-count", "fencing-result"})
_CLOCK_MAY_CHANGE = ("booted", "stack-started", "clock-stepped", "clock-set")
_AT_WORK = ("operation-result", "controller-state", "dc-set")
_MIN_AGREEMENT = 0.75  # a node that stalls or joins logs some messages late
_MAX_CANDIDATES = 5  # for the reference

_Times = dict[object, list[int]]  # of one node, by message


class ClockSkew(NamedTuple):
    """How far a node's clock was from that of another."""

    node: str
    reference: str
    behind_us: int  # negative: it was ahead.  Whole seconds, so that a time without a fraction stays one
    is_correctable: bool  # it is known to be the same throughout the logs


class _Sample(NamedTuple):
    time_us: int  # by the node's clock
    behind_us: int


def clock_skews(events: Sequence[Event], trusted: Sequence[str] = ()) -> list[ClockSkew]:
    """Return the nodes whose clocks differ from those of most others.  In a tie, the first of `trusted` is right."""
    times = _shared_messages(events)
    candidates = [node for node in dict.fromkeys([*trusted, *sorted(times)]) if node in times]
    candidates.sort(key=lambda node: _was_never_set(times[node]))
    choices = []
    for reference in candidates[:_MAX_CANDIDATES]:
        skews = list(_skews_from(reference, times, events))
        if not skews:
            return []
        choices.append(skews)
    return min(choices, key=len, default=[])


def _was_never_set(times: _Times) -> bool:
    return min(each[0] for each in times.values()) < _FIRST_PLAUSIBLE_TIME


def _shared_messages(events: Sequence[Event]) -> dict[str, _Times]:
    times: dict[str, _Times] = defaultdict(lambda: defaultdict(list))
    for event in sorted([event for event in events if event.kind in _SHARED_KINDS], key=untimed_first):
        if event.writer and event.time_us is not None and (message := _message_of(event)):
            earlier = times[event.writer][message]
            if not earlier or event.time_us - earlier[-1] > ONE_MOMENT:
                earlier.append(event.time_us)
    return times


def _message_of(event: Event) -> object:
    """Return what identifies a message in the logs of all members; None if they do not log it together."""
    if event.kind == "membership":
        return (event.kind, event.value) if "new membership (" in event.text else None
    if event.kind == "cib-diff":
        return (event.kind, event.value) if "@epoch=" in event.text else None
    return event.kind, event.program, event.node, event.resource, event.value


def _skews_from(reference: str, times: dict[str, _Times], events: Sequence[Event]) -> Iterator[ClockSkew]:
    for node in sorted(times.keys() - {reference}):
        if _have_never_met(times[node], times[reference]):
            continue
        samples = sorted(_samples(times[node], times[reference]))
        lasting = [later.behind_us for earlier, later in pairwise(samples) if _confirms_skew(earlier, later)]
        if not lasting:
            continue
        behind_us = median_high(lasting)
        first_us, last_us = samples[0].time_us, samples[-1].time_us
        is_correctable = (
            _is_constant(samples, behind_us)
            and not _may_have_changed(events, node, (first_us, last_us), behind_us)
            and not _may_have_changed(events, reference, (first_us + behind_us, last_us + behind_us), -behind_us)
        )
        yield ClockSkew(node, reference, round(behind_us / SECOND) * SECOND, is_correctable)


def _have_never_met(own: _Times, reference: _Times) -> bool:
    """Nodes that start apart from the same CIB log the same changes to it, each in its own time."""
    memberships = [
        {message for message in times if isinstance(message, tuple) and message[0] == "membership"}
        for times in (own, reference)
    ]
    return all(memberships) and memberships[0].isdisjoint(memberships[1])


def _samples(own: _Times, reference: _Times) -> Iterator[_Sample]:
    for message, times in own.items():
        if len(times) == len(reference.get(message, ())):  # so that their order pairs them, without a clock
            for own_us, reference_us in zip(times, reference[message], strict=True):
                yield _Sample(own_us, reference_us - own_us)


def _confirms_skew(earlier: _Sample, later: _Sample) -> bool:
    """Say whether two separate moments show the same skew.  A single one may show only that a node was slow."""
    is_same = abs(later.behind_us - earlier.behind_us) <= ROUNDING
    return is_same and abs(later.behind_us) > CLOCK_SKEW and later.time_us - earlier.time_us > ONE_MOMENT


def _is_constant(samples: Sequence[_Sample], behind_us: int) -> bool:
    agree = [abs(sample.behind_us - behind_us) <= ROUNDING for sample in samples]
    return agree[0] and agree[-1] and sum(agree) >= _MIN_AGREEMENT * len(agree)


def _may_have_changed(events: Sequence[Event], node: str, sampled: tuple[int, int], behind_us: int) -> bool:
    """Say whether a node also worked beyond a restart or a step of its clock, where no sample reaches."""
    first_us, last_us = sampled
    own = [event for event in events if event.writer == node]
    if abs(behind_us) > LARGE_CLOCK_SKEW and _may_have_jumped(own, sampled, abs(behind_us) // 2):
        return True
    work = sorted(known_times(event for event in own if event.kind in _AT_WORK))
    losses = sorted(time_us - behind_us for time_us in known_times(_losses_of(node, events)))
    begin_us, end_us = min(work, default=first_us), max(work, default=last_us)
    for change in own:
        if change.kind not in _CLOCK_MAY_CHANGE or change.time_us is None:
            continue
        if last_us + ONE_MOMENT < change.time_us < end_us:
            return True
        if begin_us < change.time_us <= first_us:
            is_restart = change.kind != "clock-stepped"
            if not (is_restart and _kept_its_skew(work, losses, change.time_us, behind_us)):
                return True
    return False


def _may_have_jumped(own: Sequence[Event], sampled: tuple[int, int], size_us: int) -> bool:
    """Say whether the times of a node's log go back by `size_us`, or forward by as much where no sample reaches."""
    first_us, last_us = sampled
    lines = sorted((event.file, event.line, event.time_us) for event in own if event.time_us is not None)
    for (file, _, before_us), (next_file, _, after_us) in pairwise(lines):
        is_unsampled = before_us < first_us or after_us > last_us
        if file == next_file and (before_us - after_us > size_us or (is_unsampled and after_us - before_us > size_us)):
            return True
    return False


def _losses_of(node: str, events: Sequence[Event]) -> Iterator[Event]:
    """Yield the lines in which other nodes lose a node."""
    for event in events:
        if event.kind == "node-state" and event.value == "lost" and event.node == node != event.writer:
            yield event


def _kept_its_skew(work: Sequence[int], losses: Sequence[int], restart_us: int, behind_us: int) -> bool:
    """Say whether a clock was about as far off before a restart: the others lost the node in a gap far below the skew.

    All times are by the node's clock, and in order.
    """
    last_work_us = work[max(bisect_left(work, restart_us) - 1, 0)]
    is_lost_in_gap = bisect_left(losses, last_work_us - ROUNDING) < bisect_left(losses, restart_us + ROUNDING)
    return is_lost_in_gap and restart_us - last_work_us < abs(behind_us) / 2
