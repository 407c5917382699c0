"""Recognises a node that boots before the fencer reports success, then learns of the fencing, and stops Pacemaker."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import logged_about, logged_by
from ha_report.cluster.time_tolerances import FENCING_PENDING, NEW_MEMBERSHIP, ONE_MOMENT, ROUNDING
from ha_report.common.time_bounds import is_later, is_same_or_later
from ha_report.history.model import Membership
from ha_report.history.nodes.away_periods import AwayPeriods
from ha_report.history.nodes.departures import Departure
from ha_report.history.nodes.fencing import FenceRequest, Fencing, fencing_succeeded


def exited_on_late_fencing_notice(
    data: ClusterData,
    run: AwayPeriods,
    departure: Departure | None,
    request: FenceRequest | None,
    fenced: Fencing | None,
) -> bool:
    """Say whether the absence `run` began when Pacemaker exited on a late notice of the node's own fencing.

    An absence that begins with a boot or a cluster start is the earlier reset, not that exit.

    `departure`, `request` and `fenced` belong to that absence. There are three signs: the node logged the notice just
    after its cluster started; it left cleanly, for a fencing that was requested before it had joined; or it shut down
    just after joining, at the moment when a fencing was reported as successful.
    """
    first = run.periods[0]
    node, time_us = first.node, first.begin_us
    if time_us is None or run.before is None or first.state in (Membership.BOOTED, Membership.STARTING):
        return False
    was_notified = logged_by(data, node, time_us - ONE_MOMENT, time_us + ONE_MOMENT, "fencing-of-itself")
    delay_us = (
        NEW_MEMBERSHIP if fenced else longest_detection_us(data)
    )  # the notice of an earlier fencing awaits the token
    if was_notified and logged_by(data, node, time_us - delay_us, time_us, "stack-started"):
        return True
    is_clean_exit = departure is not None and departure.kind in ("shutdown", "left")  # so it was not reset now
    if is_clean_exit and first.state == Membership.FENCED:
        # Only the node that asked logs the request.
        return is_later(run.before.begin_us, request.time_us if request else time_us - FENCING_PENDING)
    has_just_joined = is_same_or_later(run.before.begin_us, time_us - FENCING_PENDING)
    results = logged_about(data, node, time_us - ONE_MOMENT, time_us + ROUNDING, "fencing-result")
    return has_just_joined and first.state == Membership.SHUT_DOWN and any(map(fencing_succeeded, results))
