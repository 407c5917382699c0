"""Finds when a node witnessed only itself: it had no quorum, so the cluster may have gone on without it."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, timed_between, written_by
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES, join_times
from ha_report.history.coverage.spans import SpanUs


@per_cluster
def lone_spans(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return the times from a node's report that it has no quorum until it had quorum, or another node saw it join."""
    reports = written_by(data, node, ("quorum", "quorum-waiting", "no-quorum"))
    changes = [
        (report.time_us, report.kind != "quorum" or report.value in NO_QUORUM_VALUES)
        for report in timed_between(reports, START_OF_TIME, END_OF_TIME)
    ]
    changes += [(time_us, False) for time_us in join_times(data, node)]
    spans = []
    since_us = None
    for time_us, is_alone in sorted(changes, key=lambda change: change[0]):
        if is_alone and since_us is None:
            since_us = time_us
        elif not is_alone and since_us is not None:
            spans.append((since_us, time_us))
            since_us = None
    if since_us is not None:
        spans.append((since_us, END_OF_TIME))
    return TimeIndex(spans, lambda span: span)


def alone_until_us(data: ClusterData, node: str, time_us: int) -> int | None:
    """Return until when a node was without quorum, if it was so at a time; END_OF_TIME if that lasts."""
    spans = lone_spans(data, node).overlapping(time_us, time_us)
    return spans[-1][1] if spans else None
