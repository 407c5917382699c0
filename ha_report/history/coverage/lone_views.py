"""Finds when a node had no quorum, so that the node's log cannot show what the rest of the cluster did."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, timed_between, written_by
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES, join_times
from ha_report.common.time_spans import SpanUs


@per_cluster
def lone_spans(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return the periods from when `node` reported no quorum until quorum returned or a peer saw `node` join."""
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
    """Return the end of the period without quorum that `node` was in at `time_us`; END_OF_TIME if there was no end.

    Return None if the node was in no such period.
    """
    spans = lone_spans(data, node).overlapping(time_us, time_us)
    return spans[-1][1] if spans else None
