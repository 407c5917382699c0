"""The states of each node over time, and the times in which the cluster was split, as plain data for the chart."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import TRUE, Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.facts.all_facts import facts_of_node
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.network_episodes import fact_of_partition
from ha_report.history.changes.revisions import saved_configurations
from ha_report.history.model import Membership, NodePeriod, Span
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.away_periods import away_periods, is_only_in_fencing_history
from ha_report.history.nodes.dc_and_modes import dc_times
from ha_report.history.nodes.partitions import partitions
from ha_report.history.periods import history_of

_TOLD_AS = {Membership.LEFT: Membership.SHUT_DOWN, Membership.PENDING: Membership.STARTING}


class NodePhase(NamedTuple):
    """A time in which a node was in one known state."""

    begin_us: int
    end_us: int
    state: str  # a value of `Membership`, "standby" or "maintenance"
    source: Source | None  # the line that shows its beginning
    is_dc: bool = False


class SplitPhase(NamedTuple):
    """A time in which the cluster was split."""

    begin_us: int
    end_us: int | None  # None: no end is known
    sides: tuple[tuple[str, ...], ...]  # the largest first


def split_phases(data: ClusterData) -> Iterator[SplitPhase]:
    """Yield the splits of the cluster, with the times of their facts."""
    for partition in partitions(data):
        fact = fact_of_partition(data, partition)
        yield SplitPhase(fact.time_us or partition.begin_us, fact.end.time_us if fact.end else None, partition.sides)


def node_phases(data: ClusterData, name: str, until_us: int) -> Iterator[NodePhase]:
    """Yield the phases of a node up to `until_us`, in order of time."""
    spans = TimeIndex(_node_spans(data, name), lambda span: (span.begin_us, span.end_us))
    for period in _dated_periods(data, name):
        begin_us, end_us = period.begin_us or END_OF_TIME, min(period.end_us or until_us, until_us)
        # An instant counts only if the state began at some time before it.
        is_empty = begin_us > end_us or (begin_us == end_us and period.is_exact)
        if period.state == Membership.UNKNOWN or is_empty:
            continue
        phase = NodePhase(begin_us, end_us, _TOLD_AS.get(period.state, period.state).value, period.source)
        if period.state in (Membership.ONLINE, Membership.CUT_OFF):
            yield from _divided(phase, spans.overlapping(begin_us + 1, end_us - 1))
        else:
            yield phase


def _divided(phase: NodePhase, spans: Sequence[Span]) -> Iterator[NodePhase]:
    """Yield the `phase` of a running node in parts, which end where one of `spans` begins or ends."""
    edges = {*(span.begin_us, span.end_us) for span in spans}
    cuts = sorted(time_us for time_us in edges if phase.begin_us < time_us < phase.end_us)
    for begin_us, end_us in pairwise([phase.begin_us, *cuts, phase.end_us]):
        current = [span for span in spans if span.covers(begin_us, end_us)]
        mode = next((span for span in current if span.what != "dc"), None)
        dc = next((span for span in current if span.what == "dc"), None)
        state = mode.what if mode and phase.state == Membership.ONLINE.value else phase.state
        shown_by = mode or dc or phase  # the most specific line
        yield NodePhase(begin_us, end_us, state, shown_by.source, is_dc=dc is not None)


def _node_spans(data: ClusterData, name: str) -> list[Span]:
    """Return the periods in which a node was in standby, in maintenance mode, or the DC."""
    return [*_mode_spans(data, name), *dc_times(data, name, history_of(data).nodes.get(name, ()))]


def _mode_spans(data: ClusterData, name: str) -> Iterator[Span]:
    for fact in facts_of_node(data, name, FactKind.STANDBY, FactKind.MAINTENANCE):
        if fact.begin.latest_us is not None and fact.sources:
            end_us = fact.end.time_us if fact.end else None
            begin_us = min([fact.begin.latest_us, *_times_configured(data, name, fact)])
            yield Span(begin_us, end_us or END_OF_TIME, fact.kind.value, fact.sources[0])


def _times_configured(data: ClusterData, name: str, mode: Fact) -> Iterator[int]:
    """Yield when the CIBs that set a node's final mode were last changed: the mode was in force by then."""
    if not mode.lasts:
        return
    earliest_us = mode.begin.earliest_us or data.window_us[0]
    if earliest_us is None:
        return
    written = {cib.file: cib.written_us for cib in saved_configurations(data)}
    for file in data.facts:
        written_us = written.get(file.file)
        if written_us is None or written_us <= earliest_us:
            continue
        if isinstance(file.facts, Configuration):
            attributes = file.facts.nodes.get(name, {})
            if attributes.get(mode.kind.value, "").lower() in TRUE:
                yield written_us


def _dated_periods(data: ClusterData, name: str) -> list[NodePeriod]:
    """Return the states of a node.  An absence begins when its fact does, which can be before the cluster noticed."""
    by_first_period = {absence.periods[0]: absence for absence in absences_of(data, name)}
    periods = list(history_of(data).nodes.get(name, ()))
    for index, period in enumerate(periods[1:], 1):
        before, absence = periods[index - 1], by_first_period.get(period)
        begin_us = absence.begin.latest_us if absence else None
        if absence and absence.onset is Onset.LEFT:  # not fenced, if it only heard of an earlier fencing
            periods[index] = period._replace(state=Membership.LEFT)
        elif _is_between(begin_us, before.begin_us, period.begin_us):
            periods[index - 1 : index + 1] = before._replace(end_us=begin_us), period._replace(begin_us=begin_us)
    for index, period in enumerate(periods[:2]):  # nothing is known of the node before it went silent
        absence = by_first_period.get(period)
        is_first_known = index == 0 or periods[0].begin_us is None
        begin_us = absence.begin.latest_us if absence and is_first_known else None
        if begin_us and period.begin_us:
            periods[index] = period._replace(begin_us=min(begin_us, period.begin_us))
    unlogged = _fencings_with_unknown_end(data, name)
    return [period for period in periods if period not in unlogged]


def _is_between(time_us: int | None, first_us: int | None, last_us: int | None) -> bool:
    """Say whether all three times are known, and `time_us` lies strictly between the others."""
    return bool(time_us and first_us and last_us and first_us < time_us < last_us)


def _fencings_with_unknown_end(data: ClusterData, name: str) -> set[NodePeriod]:
    """Return the periods after fencings that no log covers: the node may have been back long before it is next seen."""
    fenced = (run.periods[0] for run in away_periods(data, name) if is_only_in_fencing_history(data, run))
    return {period for period in fenced if period.end_us is not None}
