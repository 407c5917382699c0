"""Finds the absences of each node: the periods in which the node was not a cluster member.

An absence reaches from the node's last sign of life to its return. The absences of one node do not overlap.

away_periods.py supplies each `run`: the consecutive periods in which the node was not a member. This module adds the
departure that other nodes reported, the fencings and the boots, and works out how the absence began (the *onset*) and
when. Times are `Bounds`: a node that logged at 10:00:00 and was missed at 10:00:05 went down between the two.
"""

from bisect import bisect_right
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import consensus_wait_us, longest_detection_us, loss_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, logged_by
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES, join_times
from ha_report.cluster.nodes.remote_nodes import has_lost_connection, last_good_monitor_us, remote_nodes
from ha_report.cluster.time_order import untimed_first
from ha_report.cluster.time_tolerances import (
    CLOCK_SKEW,
    FENCING_PENDING,
    LONG_TRANSITION,
    LOSS_REPORTED,
    ONE_MOMENT,
    ROUNDING,
)
from ha_report.common.time_bounds import Bounds, at, first_of, is_later, is_same_or_later, last_of, within
from ha_report.history.coverage.lone_views import alone_until_us
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import Membership, NodePeriod
from ha_report.history.nodes.away_periods import (
    AwayPeriods,
    absence_end_times,
    away_periods,
    is_only_in_fencing_history,
    just_before_rejoin_us,
    prompt_return_us,
    split_by_absence,
)
from ha_report.history.nodes.boots import boots_by_node
from ha_report.history.nodes.daemon_deaths import corosync_stops_under_pacemaker, is_stop_of_corosync_alone
from ha_report.history.nodes.departures import Departure, leave_message
from ha_report.history.nodes.fencing import FenceRequest, Fencing, fence_requests, fencings
from ha_report.history.nodes.frozen_nodes import frozen_since
from ha_report.history.nodes.late_fencing_notices import exited_on_late_fencing_notice
from ha_report.history.nodes.partitions import departures_of_absent
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind, boot_ends, panic_of
from ha_report.history.nodes.signs_of_life import (
    in_ring_until,
    last_event_logged_by,
    last_sign_of_life,
    seen_as_member_us,
    silent_since,
)
from ha_report.history.periods import history_of

_ONSET_BY_SHUTDOWN = {
    ShutdownKind.REQUEST: Onset.REQUEST,
    ShutdownKind.FENCING: Onset.FENCED,
    ShutdownKind.WATCHDOG: Onset.WATCHDOG,
    ShutdownKind.PANIC: Onset.PANIC,
    ShutdownKind.ABRUPT: Onset.ABRUPT,
}
_ONSET_BY_STATE = {
    Membership.SHUT_DOWN: Onset.REQUEST,
    Membership.LEFT: Onset.LEFT,
    Membership.CUT_OFF: Onset.CUT_OFF,
    Membership.LOST: Onset.LOST,
}
_EXIT_KINDS = ("connection-lost", "daemon-exited")
_CRASH_ONSETS = (Onset.ABRUPT, Onset.PANIC, Onset.WATCHDOG)


class Absence(NamedTuple):
    """A period in which a node was not a member, with the node's departure, fencings and boots in that period."""

    node: str
    onset: Onset
    begin: Bounds  # when it went down, left, or lost contact
    end: Bounds | None  # when it was a member again; None: it is away at the end of the files
    halt: Bounds  # when its resources stopped; the upper bound is None if they may have kept running
    periods: tuple[NodePeriod, ...]
    departure: Departure | None = None  # what other nodes reported
    last_sign: Event | None = None  # its last line before it went down
    request: FenceRequest | None = None
    fencings: tuple[Fencing, ...] = ()
    boots: tuple[BootEnd, ...] = ()  # each boot, with how the one before it ended

    @property
    def noticed_us(self) -> int | None:
        """When the cluster or a status first showed the node as absent."""
        return self.periods[0].begin_us

    @property
    def fenced(self) -> Fencing | None:
        """The first fencing that succeeded, or was confirmed by hand."""
        return next((fencing for fencing in self.fencings if fencing.succeeded), None)

    @property
    def observers(self) -> tuple[str, ...]:
        """The other nodes that reported the loss of the node."""
        reports = self.departure.reports if self.departure else ()
        return tuple(sorted({report.writer for report in reports if report.writer} - {self.node}))


@per_cluster
def absences(data: ClusterData) -> tuple[Absence, ...]:
    """Return the absences of all nodes in order of time."""
    unsorted = (absence for node in history_of(data).nodes for absence in absences_of(data, node))
    return tuple(sorted(unsorted, key=lambda absence: untimed_first(absence.begin)))


@per_cluster
def absences_of(data: ClusterData, node: str) -> list[Absence]:
    """Return the absences of `node` in order of time."""
    runs = list(away_periods(data, node))
    end_times = list(absence_end_times(runs))
    departures = split_by_absence(end_times, _departures_by_node(data).get(node, []), lambda item: item.time_us)
    requests = split_by_absence(end_times, fence_requests(data).get(node, []), lambda item: item.time_us)
    fenced = split_by_absence(end_times, _fencings_by_node(data).get(node, []), lambda item: item.end_us)
    boots = split_by_absence(end_times, boots_by_node(data).get(node, []), lambda item: item.time_us)
    node_absences = []
    for number, run in enumerate(runs):
        ends = tuple(boot_ends(data)[boot] for boot in boots[number] if boot.time_us >= run.joined_us)
        draft = Absence(
            node=node, onset=Onset.UNKNOWN, begin=Bounds(), end=None, halt=Bounds(), periods=run.periods, boots=ends
        )
        current = (
            departure
            for departure in departures[number]
            if not is_later(draft.noticed_us, departure.back_us or END_OF_TIME)
        )
        draft = draft._replace(departure=next(current, None))
        node_absences.append(_with_onset_and_bounds(data, _with_fencings(draft, requests[number], fenced[number]), run))
    return node_absences


def absence_at(data: ClusterData, node: str | None, time_us: int | None) -> Absence | None:
    """Return the absence of `node` that lasted at `time_us`, even if the cluster had not noticed the absence yet.

    If `time_us` is None, return the first absence, provided that it has no time either.
    """
    if not node:
        return None
    node_absences = absences_of(data, node)
    index = 0 if time_us is None else bisect_right(_ends_us(data, node), time_us)
    if index == len(node_absences):
        return None
    absence = node_absences[index]
    begin_us = first_of(*absence.begin, absence.noticed_us)
    if begin_us is None or is_same_or_later(time_us, begin_us - CLOCK_SKEW):
        return absence
    return None


def is_view_of_minority(data: ClusterData, absence: Absence) -> bool:
    """Say whether the nodes that reported `absence` may have been the ones that were cut off.

    That is so if most nodes were lost at once, with no proof that they were down.
    """
    if absence.onset is not Onset.LOST or absence.fenced or absence.node in remote_nodes(data):
        return False
    nodes = [node for node in history_of(data).nodes if node not in remote_nodes(data)]
    away = (absence_at(data, node, absence.noticed_us) for node in nodes)
    return 2 * sum(
        absence is not None and absence.onset is Onset.LOST and not absence.fenced for absence in away
    ) > len(nodes)


@per_cluster
def _ends_us(data: ClusterData, node: str) -> list[int]:
    """Return the latest time that belongs to each absence of `node`.

    An absence whose end was not seen does not take in the later ones.
    """
    ends = (absence.end and absence.end.latest_us for absence in absences_of(data, node))
    limits_us = absence_end_times(list(away_periods(data, node)))
    return [end_us or limit_us for end_us, limit_us in zip(ends, limits_us, strict=False)]


def _with_fencings(absence: Absence, requests: list[FenceRequest], attempts: list[Fencing]) -> Absence:
    """Return `absence` with its share of the fencing `requests` and `attempts`.

    Dropped are those that ended more than `FENCING_PENDING` before the absence was noticed, and failed attempts after
    which the node had rejoined by then.
    """
    related = tuple(attempts)
    if absence.noticed_us is not None:
        since_us = absence.noticed_us - FENCING_PENDING
        related = tuple(
            attempt
            for attempt in attempts
            if attempt.end_us >= since_us and (attempt.rejoined_us or END_OF_TIME) > absence.noticed_us
        )
        requests = [request for request in requests if request.last_us >= since_us]
    answered = {attempt.request for attempt in attempts if attempt not in related}
    open_requests = (request for request in requests if request not in answered)
    return absence._replace(
        fencings=related,
        request=next((attempt.request for attempt in related if attempt.request), None) or next(open_requests, None),
    )


def _with_onset_and_bounds(data: ClusterData, absence: Absence, run: AwayPeriods) -> Absence:
    """Return `absence`, made from `run`, with the last sign of life, the onset and the times filled in.

    The order matters: the onset depends on the last sign of life, `begin` on the onset, and `halt` on `begin`.
    """
    restart_us = _restart_us(absence)
    until_us = first_of(
        restart_us and restart_us - ROUNDING, absence.fenced and absence.fenced.end_us, just_before_rejoin_us(run)
    )
    absence = absence._replace(last_sign=last_sign_of_life(data, absence.node, until_us or END_OF_TIME - 1))
    absence = absence._replace(onset=_onset(data, absence, run), end=_end_bounds(data, absence, run))
    begin = _begin_bounds(data, absence, run)
    return absence._replace(
        begin=begin, halt=frozen_since(data, absence.node, begin, _halt_bounds(data, absence, begin))
    )


def _restart_us(absence: Absence) -> int | None:
    """Return the time of the first boot or cluster start during `absence`."""
    starts = (period.begin_us for period in absence.periods if period.state == Membership.STARTING)
    return first_of(*(end.boot.time_us for end in absence.boots), *starts)


def _last_alive_us(absence: Absence) -> int | None:
    """Return the time of the node's last line before `absence`."""
    logged_us = absence.boots[0].boot.last_us if absence.boots else None
    return last_of(absence.last_sign and absence.last_sign.time_us, logged_us)


def _onset(data: ClusterData, absence: Absence, run: AwayPeriods) -> Onset:
    """Return how `absence`, made from `run`, began.

    Two special cases come first. An exit on a late notice of fencing, or a stop of corosync under Pacemaker, is LEFT. A
    remote node that was disconnected for lack of quorum is UNKNOWN. Otherwise the first period's state decides:

    - Fenced: FENCED if the node is known to have been up until then. Else UNKNOWN, as it may have died earlier.
    - Booted or starting, so that nobody noticed the absence: the way in which the previous boot ended.
    - Lost, by another node's report: PANIC, WATCHDOG or REQUEST if the end of the boot or a saved panic shows that;
      else ABRUPT if the node's own log ends before the loss; else LOST.
    - Any other state: see `_ONSET_BY_STATE`.
    """
    first, departure, fenced = absence.periods[0], absence.departure, absence.fenced
    ending = absence.boots[0].how if absence.boots else ShutdownKind.UNKNOWN
    if exited_on_late_fencing_notice(data, run, departure, absence.request, fenced) or _has_lost_corosync(
        data, absence
    ):
        return Onset.LEFT
    if _was_disconnected_without_quorum(data, absence):
        return Onset.UNKNOWN
    if first.state == Membership.FENCED and absence.node in remote_nodes(data):
        decision = absence.request and absence.request.decision
        was_healthy = decision and decision.reason and "remote connection" not in decision.reason
        return Onset.FENCED if was_healthy else Onset.UNKNOWN
    if first.state == Membership.FENCED:
        was_up = run.before is not None and (run.before.state != Membership.UNCLEAN or run.before.is_exact)
        # A status lists a fencing without its reason: the node may have been down long before.
        is_reset = fenced is None or not (fenced.by_hand or (fenced.is_from_status_only and absence.request is None))
        if was_up and is_reset and run.before and run.before.state != Membership.UNKNOWN:
            return Onset.FENCED
        return Onset.UNKNOWN
    if first.state in (Membership.BOOTED, Membership.STARTING):
        return _ONSET_BY_SHUTDOWN.get(ending, Onset.UNKNOWN)
    if first.state != Membership.LOST or departure is None:
        return _ONSET_BY_STATE.get(first.state, Onset.UNKNOWN)
    if ending in (ShutdownKind.PANIC, ShutdownKind.WATCHDOG, ShutdownKind.REQUEST):
        return _ONSET_BY_SHUTDOWN[ending]
    if panic_of(data, absence.node, departure.time_us, departure.time_us):
        return Onset.PANIC
    return Onset.ABRUPT if _has_fallen_silent(data, absence, departure) else Onset.LOST


def _was_disconnected_without_quorum(data: ClusterData, absence: Absence) -> bool:
    """Say whether `absence` is of a remote node whose connection was stopped by a node without quorum.

    Nobody had shut the remote node down.
    """
    if absence.periods[0].state != Membership.SHUT_DOWN or absence.node not in remote_nodes(data):
        return False
    time_us = absence.noticed_us
    if time_us is None:
        return False
    reports = (logged_by(data, node, time_us - LONG_TRANSITION, time_us, "quorum") for node in absence.observers)
    return any(quorum and quorum[-1].value in NO_QUORUM_VALUES for quorum in reports)


def _has_lost_corosync(data: ClusterData, absence: Absence) -> bool:
    """Say whether `absence` began with a stop of corosync under a running Pacemaker, which is no clean shutdown."""
    if absence.periods[0].state != Membership.SHUT_DOWN:
        return False
    if absence.departure is None:  # no other node's log reports it
        return is_stop_of_corosync_alone(data, absence.periods[0])
    return any(line in corosync_stops_under_pacemaker(data) for line in absence.departure.proof)


def _has_fallen_silent(data: ClusterData, absence: Absence, departure: Departure) -> bool:
    """Say whether the own log of the absent node is available, and ends before the others noticed `departure`."""
    if leave_message(data, departure):
        return False
    last = last_event_logged_by(data, absence.node, departure.time_us)
    is_central_log = last is not None and any(report.file == last.file for report in departure.reports)
    # A node's lines in a central log also end when only its network fails, so they count only if it restarted.
    has_log = last is not None and not (is_central_log and _restart_us(absence) is None)
    has_log = has_log or (bool(absence.boots) and absence.boots[0].how is ShutdownKind.ABRUPT)
    silent_us = silent_since(data, departure)
    since_us = in_ring_until(data, departure) or silent_us - ONE_MOMENT
    has_exit_messages = logged_by(data, absence.node, since_us, departure.time_us, *_EXIT_KINDS)
    slack_us = -ROUNDING if absence.node in remote_nodes(data) else CLOCK_SKEW  # a closed connection shows at once
    return has_log and not has_exit_messages and not is_later(_last_alive_us(absence), silent_us + slack_us)


def _begin_bounds(data: ClusterData, absence: Absence, run: AwayPeriods) -> Bounds:
    """Return the earliest and the latest time at which `absence`, made from `run`, can have begun.

    The first case that applies decides:

    1. Fenced while up: after the request and the node's last line, and by the result or the restart.
    2. Left at a logged time: exactly then.
    3. A lost or fenced remote node: after its join or the last good monitor of its connection, and by the report.
    4. Lost or cut off, by another node's report: between the last proof of contact and the first sign of silence.
    5. Shut down, lost or cut off at a logged time: exactly then.
    6. Otherwise: after the node was last seen online, if it was, and by the time that it was first seen away.
    """
    first, departure = absence.periods[0], absence.departure
    if absence.onset is Onset.FENCED:
        done_us = absence.fenced.end_us if absence.fenced else None
        requested_us = absence.request.time_us if absence.request else None
        return within(
            last_of(_last_alive_us(absence), requested_us), first_of(done_us, first.begin_us, _restart_us(absence))
        )
    if absence.onset is Onset.LEFT and first.is_exact:
        return at(first.begin_us)
    if absence.node in remote_nodes(data) and first.state in (Membership.LOST, Membership.FENCED):
        checked_us = None
        if first.begin_us is not None and departure and has_lost_connection(departure.reports):
            checked_us = last_good_monitor_us(data, absence.node, first.begin_us)
        joined_us = run.before.begin_us if run.before and run.before.state != Membership.UNCLEAN else None
        return within(last_of(checked_us, joined_us), first.begin_us)
    if departure is not None and first.state in (Membership.LOST, Membership.CUT_OFF):
        silent_us = silent_since(data, departure)
        if absence.onset in _CRASH_ONSETS:
            alive_us = last_of(_last_alive_us(absence), in_ring_until(data, departure))
            dead_us = None if is_later(alive_us, silent_us) else silent_us  # its network may have gone first
            member_us = _in_contact_until(data, absence, alive_us)
            return within(member_us, first_of(dead_us, first.begin_us, _restart_us(absence)))
        seen_us = seen_as_member_us(data, departure) if absence.onset is Onset.LOST else None
        return within(last_of(in_ring_until(data, departure), seen_us, departure.since_us or None), silent_us)
    if first.is_exact and first.state in (Membership.SHUT_DOWN, Membership.LEFT, Membership.LOST, Membership.CUT_OFF):
        return at(first.begin_us)
    if run.before is None or run.before.state != Membership.ONLINE:
        return Bounds(None, first.begin_us)
    return within(_last_seen_online_us(data, absence, run.before) or run.before.begin_us, first.begin_us)


def _last_seen_online_us(data: ClusterData, absence: Absence, online: NodePeriod) -> int | None:
    """Return until when the node surely was a member, for an `absence` whose beginning no line shows."""
    first = absence.periods[0]
    is_unnoticed = first.state in (Membership.BOOTED, Membership.STARTING, Membership.FENCED)
    seen_us = _last_alive_us(absence) if is_unnoticed else online.end_us
    if not seen_us:
        return None
    if not first.is_exact:  # a status shows a dead node as online until its loss is noticed
        seen_us = last_of(seen_us - consensus_wait_us(data), online.begin_us)
    quorum = logged_by(data, absence.node, online.begin_us or START_OF_TIME, seen_us, "quorum")
    may_be_cut_off = quorum and quorum[-1].value in NO_QUORUM_VALUES
    if may_be_cut_off and absence.onset in (Onset.UNKNOWN, Onset.ABRUPT):
        seen_us = last_of(quorum[-1].time_us - longest_detection_us(data), online.begin_us)
    return _in_contact_until(data, absence, seen_us)


def _in_contact_until(data: ClusterData, absence: Absence, alive_us: int | None) -> int | None:
    """Return until when the node of `absence` surely was a member, given a last sign of life at `alive_us`.

    If the node's last line reports a lost token or link, its network may have failed before the machine did.
    """
    last = absence.last_sign
    if (
        last is None
        or alive_us is None
        or not (last.kind == "token-lost" or (last.kind, last.value) == ("link-state", "down"))
    ):
        return alive_us
    in_ring_us = absence.departure and in_ring_until(data, absence.departure)
    return min(alive_us, in_ring_us or (last.time_us or alive_us) - loss_detection_us(data))


def _halt_bounds(data: ClusterData, absence: Absence, begin: Bounds) -> Bounds:
    """Return when the node's resources stopped running in `absence`, which began at `begin`.

    If the node crashed, or ran until it was fenced, they stopped as the absence began. Otherwise they may have run on
    until a successful fencing or the next boot. Without either, there is no upper bound.

    A node that went silent and then had to be fenced counts as crashed if its own log fell silent, too.
    """
    if absence.onset in (*_CRASH_ONSETS, Onset.FENCED) or _was_silent_until_fenced(data, absence, begin):
        return within(last_of(begin.earliest_us, _last_alive_us(absence)), begin.latest_us)
    booted_us = absence.boots[0].boot.time_us if absence.boots else None
    fenced = absence.fenced
    was_reset = fenced and not fenced.by_hand and absence.boots and absence.boots[0].how is ShutdownKind.FENCING
    requested_us = None
    if absence.onset is Onset.CUT_OFF and was_reset and absence.request:
        requested_us = absence.request.time_us
    return within(
        last_of(begin.earliest_us, _last_alive_us(absence), requested_us), first_of(fenced and fenced.end_us, booted_us)
    )


def _was_silent_until_fenced(data: ClusterData, absence: Absence, begin: Bounds) -> bool:
    """Say whether the node of `absence` was lost and fenced, and its own log shows no life after `begin`.

    To its peers, a node that is cut off looks like a dead one, so their logs alone do not tell.  A node whose daemons
    logged their exit has lost only the cluster, and kept its services.  So may one whose corosync woke up again;
    whether its whole machine was frozen is for `frozen_nodes.py` to say.
    """
    if absence.onset is not Onset.LOST or absence.fenced is None or begin.latest_us is None:
        return False
    if not coverage_of(data).covers(absence.node, begin.latest_us, begin.latest_us):
        return False
    exits = logged_by(
        data, absence.node, begin.earliest_us or START_OF_TIME, absence.fenced.end_us, *_EXIT_KINDS, "process-paused"
    )
    was_reset = any(end.how is ShutdownKind.FENCING for end in absence.boots[:1])
    return not (exits or was_reset or is_later(_last_alive_us(absence), begin.latest_us))


def _end_bounds(data: ClusterData, absence: Absence, run: AwayPeriods) -> Bounds | None:
    """Return when the node of `absence` was a member again after `run`; None if the node is still away.

    The upper bound is missing if the node's state became unknown. The bounds are wide if no log covers the return.
    """
    last, after = absence.periods[-1], run.after
    away_us = last_of(*(period.begin_us for period in absence.periods if period.state != Membership.UNKNOWN))
    if after is None:
        return None if last.state != Membership.UNKNOWN else Bounds(away_us, None)
    if after.state == Membership.UNKNOWN:
        return Bounds(away_us, None)
    if after.begin_us is None or not after.is_exact or last.state == Membership.UNKNOWN:
        return within(away_us, prompt_return_us(data, last, after) or after.begin_us)
    if is_only_in_fencing_history(data, run):  # it may have been back long before another node reported it
        return within(absence.noticed_us, after.begin_us)
    if away_us and coverage_of(data).has_long_gap(away_us, after.begin_us):
        return within(away_us, after.begin_us)
    joins = join_times(data, absence.node)
    index = 0 if absence.noticed_us is None else bisect_right(joins, absence.noticed_us + ROUNDING)
    back_us = (absence.departure and absence.departure.back_us) or next(iter(joins[index : index + 1]), None)
    back_us = back_us or alone_until_us(data, absence.node, after.begin_us)
    if back_us is None or abs(back_us - after.begin_us) > LOSS_REPORTED:
        return at(after.begin_us)
    # Either time can be the earlier one: a node may become DC before its join is logged.
    return Bounds(first_of(back_us, after.begin_us), last_of(back_us, after.begin_us))


@per_cluster
def _departures_by_node(data: ClusterData) -> dict[str, list[Departure]]:
    return grouped(departures_of_absent(data), lambda departure: departure.node)


@per_cluster
def _fencings_by_node(data: ClusterData) -> dict[str, list[Fencing]]:
    return grouped(fencings(data), lambda fencing: fencing.node)
