"""Finds the request with which a group of troubles and outages began.

A *request* is what made a healthy cluster stop or move a service: an edit, a standby, a shutdown or a clean-up.  The
return of a node or the end of a ban counts, too, as the service may then move back.  A group is a list of pieces in
order of time, so `group[0]` is how it began.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import (
    CLOCK_SKEW,
)
from ha_report.common.time_bounds import within
from ha_report.facts.effects import FENCING_RESULTS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import is_unspecified_edit
from ha_report.facts.specifics import Operation, StopCause
from ha_report.incidents.planned_work import (
    request_before,
    return_before,
)
from ha_report.incidents.trouble_pieces import TroublePiece, troubles_in


def request_of(data: ClusterData, group: Sequence[TroublePiece]) -> Fact | None:
    """Return the request that made the cluster stop the first service of `group`, or None.

    There is none if the group did not begin with the stop of a healthy resource, or may have begun in a gap of the
    logs.  If no request is found, or only an edit of unknown content, the end of an absence, ban or lost ping just
    before the stop is preferred.
    """
    stop = _first_stop(group)
    if stop is None or began_unseen(group):
        return None
    request = request_before(data, stop)
    if request is None or is_unspecified_edit(data, request):
        return return_before(data, stop) or request
    return request


def began_unseen(group: Sequence[TroublePiece]) -> bool:
    """Say whether the first outage of `group` may have begun in a gap of the logs.

    A request at that time may then have been the repair, rather than the cause.
    """
    outage = group[0].outage
    return outage is not None and outage.seen_from_us is not None and not is_intended(group[0])


def _first_stop(group: Sequence[TroublePiece]) -> Fact | None:
    """Return the stop of a healthy resource with which `group` began: an orderly stop, or else a failed one."""
    outage = group[0].outage.facts[0] if group[0].outage else None
    first = min(troubles_in(group), key=cause_first, default=None)
    if outage and _began_as_orderly_stop(outage, first):
        return outage
    if first is None or not first.time_us:
        return None
    is_failed_stop = first.operation in (Operation.STOP, Operation.DEMOTE, Operation.MIGRATE_TO)
    return first._replace(begin=within(group[0].begin_us, first.time_us)) if is_failed_stop else None


def _began_as_orderly_stop(outage: Fact, first_trouble: Fact | None) -> bool:
    """Say whether the cluster stopped a healthy resource before anything failed, as for a move or a shutdown."""
    was_healthy = outage.follows is None or outage.stop_cause is StopCause.REQUEST
    came_first = first_trouble is None or order_of(outage) <= order_of(first_trouble)
    return was_healthy and came_first


def is_intended(piece: TroublePiece) -> bool:
    """Say whether `piece` is the outage of a resource that was disabled or deleted."""
    return piece.outage is not None and piece.outage.is_intended


class _CausalOrder(NamedTuple):
    time_us: int
    rank: int  # among troubles of the same time, a cause ranks before its effects


def cause_first(trouble: Fact) -> _CausalOrder:
    """Return the key that sorts `trouble` by time, and a cause before an effect of the same time.

    At one time, the order is: a dead daemon, a failed monitor or any trouble not listed here, another failed operation,
    a fencing request, and a fencing's result.  Fencings also sort CLOCK_SKEW later than they were logged, because the
    trouble that called for them may have been logged by a node whose clock is ahead.
    """
    time_us = order_of(trouble)
    if trouble.kind is FactKind.FENCING_REQUESTED:
        return _CausalOrder(time_us + CLOCK_SKEW, rank=2)
    if trouble.kind in FENCING_RESULTS or trouble.onset is Onset.FENCED:
        return _CausalOrder(time_us + CLOCK_SKEW, rank=3)
    if trouble.kind is FactKind.DAEMON_DIED:
        return _CausalOrder(time_us, rank=-1)
    if trouble.kind is FactKind.FAILED and trouble.operation is not Operation.MONITOR:
        return _CausalOrder(time_us, rank=1)
    return _CausalOrder(time_us, rank=0)
