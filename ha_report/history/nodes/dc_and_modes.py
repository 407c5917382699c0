"""Finds when each node was the DC."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    any_between,
    events_of,
    has_time,
    timed_events_of,
)
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_tolerances import PROCESS_REACTION, ROUNDING
from ha_report.history.model import AWAY_STATES, Membership, NodePeriod, Span


def dc_times(data: ClusterData, node: str, periods: Iterable[NodePeriod]) -> list[Span]:
    """Return when `node` was the DC, by the node's own log, or else by the logs of other nodes.

    `periods` are the node's membership states: a term as DC also ends when the node goes down or restarts. Two terms
    with only a brief election between them are merged.
    """
    events = events_of(data, "dc-takeover", "dc-set", "dc-unset")
    relevant = [event for event in events if event.writer == node] or [
        event for event in events if event.kind == "dc-set"
    ]
    # Each change has the line that makes the node DC, or None if the change ends a term.
    changes: list[tuple[int, Source | None]] = []
    for event in filter(has_time, relevant):
        source = Source(event.file, event.line) if _makes_dc(event, node) else None
        changes.append((event.time_us, source))
    ending_states = {Membership.STARTING, *AWAY_STATES} - {Membership.CUT_OFF, Membership.UNCLEAN, Membership.OFFLINE}
    ends = (
        candidate
        for candidate in periods
        if candidate.state in ending_states or (candidate.state == Membership.OFFLINE and candidate.is_exact)
    )
    changes += [(period.begin_us, None) for period in ends if period.begin_us]
    spans: list[Span] = []
    for time_us, source in sorted(changes, key=lambda change: change[0]):
        is_dc = bool(spans) and spans[-1].lasts
        if is_dc and not source:
            spans[-1] = spans[-1]._replace(end_us=time_us)
        elif source and not is_dc:
            spans.append(Span(time_us, END_OF_TIME, "dc", source))
    other_dc_times = [event.time_us for event in timed_events_of(data, "dc-set", "second-dc") if event.node != node]
    rival_takeovers = [event.time_us for event in timed_events_of(data, "dc-takeover") if event.writer != node]

    def is_same_term(run: list[Span], span: Span) -> bool:
        if any_between(rival_takeovers, run[-1].begin_us + 1, span.begin_us):
            return False  # this election decided between two DCs
        gap_us = span.begin_us - run[-1].end_us
        return gap_us <= ROUNDING or (
            gap_us <= PROCESS_REACTION and not any_between(other_dc_times, run[-1].end_us, span.begin_us)
        )

    return [run[0]._replace(end_us=run[-1].end_us) for run in in_runs(spans, is_same_term)]


def _makes_dc(event: Event, node: str) -> bool:
    return event.kind == "dc-takeover" or (event.kind == "dc-set" and event.node == node)
