"""Finds a lost node's last sign of life, and when the other nodes first noticed the silence.

Sources: `timer_function_orf_token_timeout()` and `timer_function_orf_token_warning()` of exec/totemsrp.c in corosync.

corosync passes a token round the *ring* of members, and logs how long it has waited for a missing one. Counting back
from that line gives a time at which the lost node still worked. An *observer* is a node that reported the loss.
"""

from bisect import bisect_right
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import consensus_wait_us, longest_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, time_or_end, timed_between, written_by
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import node_names
from ha_report.cluster.nodes.token_timeout import SECOND_MS
from ha_report.cluster.time_tolerances import CLOCK_SKEW, NEW_MEMBERSHIP, ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import last_of
from ha_report.common.times import MILLISECOND
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.nodes.departures import Departure, leave_message

# A token rests on an idle ring for a fifth of its timeout, so it may have passed a node that much before the last one saw it.
_TOKEN_HOLD_FACTOR = 1.25
_SIGN_OF_LIFE_KINDS = (
    "operation-result", "node-state", "controller-state", "transition-ended", "membership", "dc-set", "attribute-changed",
    "link-state", "token-lost", "fencing-requested", "fail-count", "stack-stopping", "operation-requested",
)  # fmt: skip
_TOKEN_WAIT = lazy_compile(r"has not been received in (\d{1,9}) ms|token timed out \((\d{1,9})ms\)")


def last_sign_of_life(data: ClusterData, node: str, until_us: int) -> Event | None:
    """Return the last line up to `until_us` that shows `node` alive.

    That is a line of the node's own log, or the DC's line about an operation there.
    """
    candidates = (
        _last_event_until(events, until_us)
        for events in (
            written_by(data, node, _SIGN_OF_LIFE_KINDS),
            _confirmed_actions_by_node(data).get(node, []),
        )
    )
    return max(filter(None, candidates), key=time_or_end, default=None)


def seen_as_member_us(data: ClusterData, departure: Departure) -> int | None:
    """Return a time at which the node of `departure` was still a member, as a lower bound for its loss.

    - It sent a leave message: `NEW_MEMBERSHIP` before the others noticed its silence, or its last sign of life if
      later.
    - Its own log is missing: the time of its last sign of life.
    - Its own log is there: that log goes on after the node is cut off, so a line does not prove membership. But the
      others notice a loss within `consensus_wait_us`. So the result is the last sign of life, or that long before they
      noticed, whichever is earlier. It is None if no join is known, or if `in_ring_until` has a time.

    In the last two cases, the result is None without a dated sign of life.
    """
    silent_us = silent_since(data, departure)
    seen = last_sign_of_life(data, departure.node, silent_us)
    if leave_message(data, departure):  # the node was a member until it sent that message
        return last_of(seen and seen.time_us, silent_us - NEW_MEMBERSHIP)
    if seen is None or seen.time_us is None:
        return None
    if not coverage_of(data).has_log(departure.node):
        return seen.time_us
    if not departure.since_us or in_ring_until(data, departure):
        return None
    # Its own log goes on after it is cut off, but the others would have noticed that in time.
    return min(seen.time_us, silent_us - consensus_wait_us(data))


def last_event_logged_by(data: ClusterData, node: str, until_us: int) -> Event | None:
    """Return the last line up to `until_us` that the cluster wrote on `node`."""
    return _last_event_until(written_by(data, node, _SIGN_OF_LIFE_KINDS), until_us)


def _last_event_until(events: list[Event], until_us: int) -> Event | None:
    index = bisect_right(events, until_us, key=time_or_end)
    return events[index - 1] if index else None


@per_cluster
def _confirmed_actions_by_node(data: ClusterData) -> dict[str | None, list[Event]]:
    return grouped((event for event in events_of(data, "action-confirmed") if event.rc == 0), lambda event: event.node)


def silent_since(data: ClusterData, departure: Departure) -> int:
    """Return when another node first noticed that the node of `departure` did not answer.

    The signs are that the last link to the node went down, or that the token stopped.
    """
    signs = (*_lost_links(data, departure), *_missing_tokens(data, departure))
    return min([departure.time_us, *(sign.time_us for sign in signs)])


def in_ring_until(data: ClusterData, departure: Departure) -> int | None:
    """Return a time at which the node of `departure` still passed the token on; None if no peer logged a wait.

    Example: "Token has not been received in 4000 ms" at 10:00:10 gives 10:00:05, as the wait is multiplied by
    `_TOKEN_HOLD_FACTOR`. Of several such times, the earliest counts. Waits that ended in a timeout are preferred.
    Without any, a warning is used: no timeout follows it if another node was the first to give the token up.
    """
    warnings = [events[0] for events in _token_waits(data, departure)]
    times = [
        event.time_us - round(int(match[1] or match[2]) * MILLISECOND * _TOKEN_HOLD_FACTOR)
        for event in _missing_tokens(data, departure) or warnings
        if (match := _TOKEN_WAIT.search(event.text))
    ]
    return min(times, default=None)


def _lost_links(data: ClusterData, departure: Departure) -> list[TimedEvent]:
    """Return each observer's line on losing the last link to the node of `departure`, unless a link came back."""
    ids = {node_id for node_id, name in node_names(data).items() if name == departure.node}
    lost: dict[str | None, TimedEvent] = {}
    just_started: set[str | None] = set()  # corosync reports every node as unreachable when it starts
    for event in _observer_events_before_loss(data, departure, "link-lost", "link-state", "stack-started"):
        if event.kind == "stack-started" and "Corosync" in event.text:
            just_started.add(event.writer)
        elif event.kind == "link-state" and event.reason in ids:
            just_started.discard(event.writer)
            lost.pop(event.writer, None)
        elif event.kind == "link-lost" and event.value in ids and event.writer not in just_started:
            lost.setdefault(event.writer, event)
    return list(lost.values())


def _missing_tokens(data: ClusterData, departure: Departure) -> list[TimedEvent]:
    """Return the lines before `departure` about waits for the token that ended in a timeout."""
    timed_out = (events for events in _token_waits(data, departure) if "processor failed" in events[-1].text)
    return [*_without_stale_warning(events) for events in timed_out]


def _token_waits(data: ClusterData, departure: Departure) -> list[list[TimedEvent]]:
    """Return the lines about the lost token since the last membership: each node's last warning and timeout."""
    waiting: dict[str | None, list[TimedEvent]] = {}
    for event in _observer_events_before_loss(data, departure, "token-lost", "membership"):
        if event.kind == "membership":
            if event.time_us < departure.time_us - CLOCK_SKEW:
                waiting.pop(event.writer, None)
        elif "not been received" in event.text:  # it may have come after all, so only the last warning counts
            waiting[event.writer] = [event]
        elif "processor failed" in event.text:
            waiting.setdefault(event.writer, []).append(event)
    return list(waiting.values())


def _without_stale_warning(events: list[TimedEvent]) -> list[TimedEvent]:
    """Return the token events without the leading warning, if that belongs to an earlier wait for the token."""
    warning, match = events[0], _TOKEN_WAIT.search(events[0].text)
    if len(events) > 1 and match and match[1]:
        is_same_wait = events[1].time_us - warning.time_us <= int(match[1]) * MILLISECOND + ROUNDING
        return events if is_same_wait else events[1:]
    return events


def _observer_events_before_loss(data: ClusterData, departure: Departure, *kinds: str) -> Iterator[TimedEvent]:
    """Yield the events of `kinds` that the reporters of `departure` logged while they were detecting the loss."""
    begin_us = max(departure.since_us, departure.time_us - longest_detection_us(data))
    observers = {report.writer for report in departure.reports}
    return (
        event
        for event in timed_between(events_of(data, *kinds), begin_us, departure.time_us)
        if event.writer in observers
    )


def pause_ms(report: Event) -> float:
    """Return the length of the pause in `report`; 0 if unreadable.  The kernel gives seconds."""
    try:
        length_ms = float(report.value_text)
    except ValueError:
        return 0.0
    if report.kind == "cpu-stuck":
        length_ms *= SECOND_MS
    # A pause cannot be longer than the time since 1970.
    if length_ms * MILLISECOND < (report.time_us or END_OF_TIME):
        return length_ms
    return 0.0
