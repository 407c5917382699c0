"""Lanes of nodes: the states of each node over time, and when it was in standby or the DC."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise

from ha_report.incident.event_lookups import END_OF_TIME
from ha_report.incident.history.model import Membership, NodePeriod, Span
from ha_report.incident.history.nodes import dc_times
from ha_report.incident.history.periods import history_of
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence, Source
from ha_report.incident.time_index import TimeIndex
from ha_report.times import instant
from reports.report_data import Bar

Lines = Mapping[Source | None, Evidence]

_DRAWN_AS = {Membership.LEFT: Membership.SHUT_DOWN, Membership.PENDING: Membership.STARTING}


def node_spans(incident: Incident, name: str) -> list[Span]:
    """Return the times in which a node was in standby or maintenance mode, or the DC."""
    history = history_of(incident)
    return [*history.modes.get(name, ()), *dc_times(incident, name, history.nodes.get(name, ()))]


def node_bars(periods: Iterable[NodePeriod], spans: Sequence[Span], lines: Lines, end_us: int) -> Iterator[Bar]:
    """Yield the states of a node up to `end_us`; those of a running node are divided where one of `spans` begins or ends."""
    index = TimeIndex(spans, lambda span: (span.begin_us, span.end_us))
    for period in periods:
        begin_us, until_us = period.begin_us or END_OF_TIME, min(period.end_us or end_us, end_us)
        state = _DRAWN_AS.get(period.state, period.state).value
        if period.state == Membership.UNKNOWN or begin_us > until_us or (begin_us == until_us and period.is_exact):
            continue
        if period.state not in (Membership.ONLINE, Membership.CUT_OFF):
            yield Bar(instant(begin_us), instant(until_us), state, evidence=lines.get(period.source))
            continue
        over = index.touching(begin_us + 1, until_us - 1)
        cuts = sorted({time_us for span in over for time_us in span[:2] if begin_us < time_us < until_us})
        for begin, end in pairwise([begin_us, *cuts, until_us]):
            current = [span for span in over if span.covers(begin, end)]
            mode = next((span for span in current if span.what != "dc"), None)
            dc = next((span for span in current if span.what == "dc"), None)
            shown = mode.what if mode and period.state == Membership.ONLINE else state
            evidence = lines.get((mode or dc or period).source)
            yield Bar(instant(begin), instant(end), shown, dc=dc is not None, evidence=evidence)
