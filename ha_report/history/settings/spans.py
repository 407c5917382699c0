"""Converts the periods in which a setting was on, whose ends are uncertain, into `Span`s with plain times.

The history of resources needs these spans for standby, maintenance and target-role.
"""

from collections import defaultdict

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.times import SECOND
from ha_report.history.model import Span
from ha_report.history.settings.folds import fold_of
from ha_report.history.settings.model import Kind, Origin, Period
from ha_report.history.settings.order import AFTER_ALL


def node_mode_spans(data: ClusterData) -> dict[str, list[Span]]:
    """Return when each node in `data` was in standby or maintenance mode."""
    by_node: dict[str, list[Span]] = defaultdict(list)
    for kind in (Kind.STANDBY, Kind.MAINTENANCE):
        for key, periods in fold_of(data, kind).periods.items():
            for period in periods if key.node else ():
                span = _span(period, kind.value)
                if period.first.origin is not Origin.LOG and period.begin.latest_us:  # a status shows all of its second
                    span = span._replace(begin_us=span.begin_us - span.begin_us % SECOND)
                by_node[str(key.node)].append(span._replace(is_exact=period.begin.latest_us is not None))
    return {node: sorted(spans, key=lambda span: span.begin_us) for node, spans in by_node.items()}


def disabled_spans(data: ClusterData) -> dict[str, list[Span]]:
    """Return when target-role kept each primitive in `data` stopped."""
    periods = fold_of(data, Kind.DISABLED).periods
    return {str(key.resource): [_span(period, Kind.DISABLED.value) for period in own] for key, own in periods.items()}


def _span(period: Period, what: str) -> Span:
    """Return `period` as a span between the latest possible bounds.  A bound without a time is as late as can be."""
    latest_us = END_OF_TIME - 1
    begin_us = latest_us if period.first.position == AFTER_ALL else period.begin.latest_us or latest_us
    end_us = END_OF_TIME if period.end is None else period.end.latest_us or latest_us
    if not period.first.value:  # only its end is known
        begin_us = end_us
    return Span(begin_us, end_us, what, next(iter(period.sources), None), is_exact=period.begin.width_us == 0)
