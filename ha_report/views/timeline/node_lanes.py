"""Lanes of nodes: the states of each node over time, when it was in standby or the DC, and when its logs lack lines."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex, between, events_of, timed_between, written_by
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import TRUE, Event, Evidence, Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import LOSS_REPORTED
from ha_report.common.times import instant
from ha_report.facts.all_facts import facts_of_node
from ha_report.facts.model import Fact, FactKind
from ha_report.history.changes.revisions import saved_configurations
from ha_report.history.model import Membership, NodePeriod, Span
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.away_periods import away_periods, is_only_in_fencing_history
from ha_report.history.nodes.dc_and_modes import dc_times
from ha_report.history.periods import history_of
from reports.content.report_data import Bar

Lines = Mapping[Source | None, Evidence]

_DRAWN_AS = {Membership.LEFT: Membership.SHUT_DOWN, Membership.PENDING: Membership.STARTING}
_ACTIVITY_KINDS = ("operation-result", "action-requested", "node-state")  # what others write about an active node
_MEMBER_STATES = ("member", "active", "up")


def node_spans(data: ClusterData, name: str) -> list[Span]:
    """Return the periods in which a node was in standby, in maintenance mode, or the DC."""
    history = history_of(data)
    return [*_mode_spans(data, name), *dc_times(data, name, history.nodes.get(name, ()))]


def _mode_spans(data: ClusterData, name: str) -> Iterator[Span]:
    for fact in facts_of_node(data, name, FactKind.STANDBY, FactKind.MAINTENANCE):
        if fact.begin.latest_us is not None and fact.sources:
            end_us = (fact.end and fact.end.time_us) or END_OF_TIME
            begin_us = min([fact.begin.latest_us, *_times_configured(data, name, fact)])
            yield Span(begin_us, end_us, fact.kind.value, fact.sources[0])


def _times_configured(data: ClusterData, name: str, mode: Fact) -> Iterator[int]:
    """Yield when the CIBs that set a node's final mode were last changed: the mode was in force by then."""
    if not mode.lasts:
        return
    earliest_us = mode.begin.earliest_us or data.window_us[0]
    written = {cib.file: cib.written_us for cib in saved_configurations(data)}
    for file in data.facts:
        written_us = written.get(file.file)
        if written_us and earliest_us and written_us > earliest_us and isinstance(file.facts, Configuration):
            attributes = file.facts.nodes.get(name, {})
            if attributes.get(mode.kind.value, "").lower() in TRUE:
                yield written_us


def dated_periods(data: ClusterData, name: str) -> list[NodePeriod]:
    """Return the states of a node.  An absence begins when its fact does, which can be before the cluster noticed."""
    by_first_period = {absence.periods[0]: absence for absence in absences_of(data, name)}
    periods = list(history_of(data).nodes.get(name, ()))
    for index, period in enumerate(periods[1:], 1):
        before, absence = periods[index - 1], by_first_period.get(period)
        begin_us = absence.begin.latest_us if absence else None
        if absence and absence.onset is Onset.LEFT:  # not fenced, if it only heard of an earlier fencing
            periods[index] = period._replace(state=Membership.LEFT)
        elif begin_us and before.begin_us and period.begin_us and before.begin_us < begin_us < period.begin_us:
            periods[index - 1 : index + 1] = before._replace(end_us=begin_us), period._replace(begin_us=begin_us)
    for index, period in enumerate(periods[:2]):  # nothing is known of the node before it went silent
        absence = by_first_period.get(period)
        is_first_known = index == 0 or periods[0].begin_us is None
        begin_us = absence.begin.latest_us if absence and is_first_known else None
        if begin_us and period.begin_us:
            periods[index] = period._replace(begin_us=min(begin_us, period.begin_us))
    unlogged = _fencings_with_unknown_end(data, name)
    return [period for period in periods if period not in unlogged]


def _fencings_with_unknown_end(data: ClusterData, name: str) -> set[NodePeriod]:
    """Return the periods after fencings that no log covers: the node may have been back long before it is next seen."""
    fenced = (run.periods[0] for run in away_periods(data, name) if is_only_in_fencing_history(data, run))
    return {period for period in fenced if period.end_us is not None}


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
        overlapping = index.overlapping(begin_us + 1, until_us - 1)
        cuts = sorted({time_us for span in overlapping for time_us in span[:2] if begin_us < time_us < until_us})
        for begin, end in pairwise([begin_us, *cuts, until_us]):
            current = [span for span in overlapping if span.covers(begin, end)]
            mode = next((span for span in current if span.what != "dc"), None)
            dc = next((span for span in current if span.what == "dc"), None)
            shown = mode.what if mode and period.state == Membership.ONLINE else state
            evidence = lines.get((mode or dc or period).source)
            yield Bar(instant(begin), instant(end), shown, is_dc=dc is not None, evidence=evidence)


def log_gap_bars(data: ClusterData) -> dict[str, list[Bar]]:
    """Return for each node the long periods in which one of its logs has lost lines.

    A quiet log is no sign of that: a cluster in which nothing changes writes nothing for hours.  Lines are missing where
    another node reports on what this one did at that time, or where it restarts without having stopped.
    """
    bars: dict[str, list[Bar]] = defaultdict(list)
    for entry in data.inputs:
        for begin, end in entry.gaps_us:
            if entry.node and (
                _was_active(data, entry.node, begin, end) or _restarted_without_stop(data, entry.node, begin, end)
            ):
                bars[entry.node].append(Bar(instant(begin), instant(end), "silent", node=entry.path))
    return bars


def _was_active(data: ClusterData, node: str, begin: int, end: int) -> bool:
    """Return whether other nodes logged activity of `node` in a period in which its own logs have none."""
    reports = timed_between(events_of(data, *_ACTIVITY_KINDS), begin + LOSS_REPORTED, end - LOSS_REPORTED)
    return any(
        event.node == node
        and event.writer not in (node, None)
        and (event.kind != "node-state" or event.value in _MEMBER_STATES)
        and not _events_near(written_by(data, node), event.time_us)
        for event in reports
    )


def _restarted_without_stop(data: ClusterData, node: str, begin: int, end: int) -> bool:
    """Return whether a node's cluster stack starts at the end of a period without a logged stop before it."""
    started = [event for event in _events_near(events_of(data, "stack-started"), end) if event.writer == node]
    stopped = between(events_of(data, "stack-stopping", "stack-stopped"), begin - LOSS_REPORTED, end)
    return bool(started) and not any(event.writer == node for event in stopped)


def _events_near(events: list[Event], time_us: int) -> list[Event]:
    return between(events, time_us - LOSS_REPORTED, time_us + LOSS_REPORTED)
