"""Reconstructs the membership state of each node over time.

The log of a node shows when its cluster started and stopped.  That it was lost is in the logs of other nodes.

node_sightings.py collects these *sightings*, each with a `basis` that says what kind of evidence it is. They are
replayed here in order of time, and each one that changes a node's state ends a period and begins the next.
"""

from collections import defaultdict
from operator import itemgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import SCHEDULER_INPUT, Event, Source
from ha_report.cluster.time_tolerances import ROUNDING, SHUTDOWN_DELAY, STATUS_AGE
from ha_report.common.time_bounds import last_of
from ha_report.history.coverage.lone_views import alone_until_us
from ha_report.history.coverage.sources import Coverage
from ha_report.history.model import AWAY_STATES, Membership, NodePeriod, begin_order
from ha_report.history.nodes.node_sightings import (
    IN_STATUS,
    JOINED,
    LOGGED,
    MEMBER,
    MEMBER_LIST,
    REJOINED,
    WRITES_LOG,
    Sighting,
    node_sightings,
)

_ENDED_BY_ANY_ACTIVITY = {Membership.OFFLINE, Membership.BOOTED}  # any sign of the cluster ends these states


def node_periods(data: ClusterData, coverage: Coverage) -> dict[str, list[NodePeriod]]:
    """Return the states of each node in order of time."""
    recorder = _NodeRecorder(coverage)
    for sighting in sorted(node_sightings(data, coverage), key=itemgetter(0, 1)):
        if not _is_overruled_view(data, coverage, sighting):
            recorder.add(sighting)
    return dict(recorder.periods)


def _is_overruled_view(data: ClusterData, coverage: Coverage, sighting: Sighting) -> bool:
    """Say whether `sighting` is a node without quorum calling a peer unclean, while a node with quorum has a log."""
    viewer = sighting.source.writer if isinstance(sighting.source, Event) else None
    if sighting.state is not Membership.UNCLEAN or viewer is None or viewer == sighting.node:
        return False
    time_us = sighting.order_us
    if alone_until_us(data, viewer, time_us) is None:
        return False
    others = (node for node in coverage.nodes if node != viewer and coverage.is_logged(node, time_us))
    return any(alone_until_us(data, node, time_us) is None for node in others)


class _NodeRecorder:
    """Begins and ends the periods of nodes."""

    def __init__(self, coverage: Coverage) -> None:
        self.periods: dict[str, list[NodePeriod]] = defaultdict(list)
        self._coverage = coverage
        self._last_seen: dict[str, int | None] = {}
        self._up_until: dict[str, int] = {}  # until when each machine is known to have stayed up after its last boot

    def add(self, sighting: Sighting) -> None:
        """Apply `sighting`, the next in order of time, and begin a new period if the node's state changes."""
        if sighting.boot and not self.periods.get(sighting.node) and sighting.boot.last_us is None:
            return  # the logs begin with this boot
        periods = self.periods[sighting.node]
        state = _next_state(periods[-1], sighting) if periods else sighting.state
        if sighting.boot:
            self._up_until[sighting.node] = sighting.boot.until_us
        elif periods and periods[-1].state == Membership.BOOTED and state == Membership.FENCED:
            is_up = sighting.order_us < self._up_until[sighting.node]  # sbd reports a result only after msgwait
            if is_up and not self._coverage.has_long_gap(begin_order(periods[-1]), sighting.order_us):
                state = Membership.BOOTED
        if not periods or state != periods[-1].state or self._is_fenced_anew(periods[-1], sighting):
            self._begin_period(sighting._replace(state=state))
            if state == Membership.STARTING and len(periods) > 1:
                self._mark_unobserved_unknown(sighting)
        self._last_seen[sighting.node] = sighting.time_us

    def _is_fenced_anew(self, last: NodePeriod, sighting: Sighting) -> bool:
        """Say whether `sighting` is a new fencing, parted by a gap in the logs from the fenced period `last`.

        The node has probably been back during the gap.
        """
        is_repeat = last.state is sighting.state is Membership.FENCED
        return is_repeat and self._coverage.has_long_gap(begin_order(last), sighting.order_us)

    def _begin_period(self, sighting: Sighting) -> None:
        """End the current period of the node of `sighting`, and begin one in the sighted state."""
        periods = self.periods[sighting.node]
        before = periods[-1].state if periods else Membership.UNKNOWN
        is_exact = sighting.basis in (LOGGED, REJOINED, JOINED, MEMBER) and sighting.time_us is not None
        if sighting.state == Membership.UNCLEAN and before == Membership.UNKNOWN:
            is_exact = False  # the scheduler calls a node unclean that it has never seen
        if periods:
            periods[-1] = periods[-1]._replace(end_us=self._end_of_state(before, sighting, is_exact=is_exact))
        source = Source(sighting.source.file, sighting.source.line) if sighting.source else None
        periods.append(
            NodePeriod(
                sighting.node, sighting.state, begin_us=sighting.time_us, end_us=None, is_exact=is_exact, source=source
            )
        )

    def _end_of_state(self, state: Membership, sighting: Sighting, *, is_exact: bool) -> int | None:
        """Return until when a node was in `state`, which `sighting` ends; `is_exact` says whether the change is dated.

        - The node boots without having been seen away: until its last sign of life, if the boot has a last line.
        - The sighting has no time, or only shows that an online node has gone at some point: until the previous
          sighting.
        - Otherwise: until the time of the sighting.
        """
        seen_us = self._last_seen[sighting.node]
        if sighting.boot and state not in AWAY_STATES:  # no other node reported the loss
            if not sighting.boot.last_us:
                return sighting.time_us
            # The time of the last line is rounded down.
            return min(last_of(sighting.boot.last_us, seen_us) + ROUNDING, sighting.order_us)
        is_unseen = sighting.time_us is None or (not is_exact and state == Membership.ONLINE)
        return seen_us if is_unseen else sighting.time_us

    def _mark_unobserved_unknown(self, start: Sighting) -> None:
        """Set the state of the nodes without a log to unknown when another node starts again, as `start` shows.

        Nothing changes if the log of an online node shows what they did meanwhile.
        """
        other_nodes = {node: periods[-1] for node, periods in self.periods.items() if node != start.node}
        logged = {node for node in other_nodes if self._coverage.is_logged(node, start.order_us)}
        if start.time_us is not None and all(other_nodes[node].state != Membership.ONLINE for node in logged):
            for node, last in other_nodes.items():
                is_seen = last.state == Membership.BOOTED and self._up_until[node] > start.order_us
                if last.state != Membership.UNKNOWN and not (is_seen or self._coverage.has_log(node)):
                    self._begin_period(start._replace(node=node, state=Membership.UNKNOWN, source=None))


def _next_state(before: NodePeriod, sighting: Sighting) -> Membership:
    """Return the state that follows the period `before`: the state of `sighting`, or else the old one.

    The weaker the `basis` of the sighting, the fewer states it can end; each branch below has the rule for one basis.
    For example, a lost node that writes to its log (WRITES_LOG) stays lost, as it may be running cut off from the
    others. A line on its return (REJOINED) makes it online.
    """
    if before.state is sighting.state:
        return sighting.state
    old, new = before.state, sighting.state
    age_us = sighting.order_us - begin_order(before)  # an undated state is older than any tolerance
    # What a sighting may change depends on its basis.  A status lags, so it does not overrule a fresh logged state.
    if sighting.basis == IN_STATUS:
        # The scheduler counts a node as online before crm_mon does.
        is_joining = (
            old == Membership.ONLINE and before.source is not None and bool(SCHEDULER_INPUT.search(before.source.file))
        )
        is_unchanged = (age_us <= STATUS_AGE and (before.is_exact or is_joining)) or _is_vaguer_state(old, new)
    elif sighting.basis == WRITES_LOG:
        # Mere activity ends only "offline", "booted", or a shutdown or fencing that is well past in the same log.
        has_stopped = old in (Membership.SHUT_DOWN, Membership.FENCED) and age_us > SHUTDOWN_DELAY
        is_exiting = old == Membership.OFFLINE and before.is_exact and age_us <= SHUTDOWN_DELAY
        is_unchanged = is_exiting or (
            not (has_stopped and _is_same_log(before, sighting)) and old not in _ENDED_BY_ANY_ACTIVITY
        )
    elif sighting.basis == MEMBER_LIST:
        # Such evidence only ends an absence, or makes an unknown node online.
        is_unchanged = old not in AWAY_STATES and (old, new) != (Membership.UNKNOWN, Membership.ONLINE)
    elif sighting.basis in (JOINED, MEMBER):
        # Here a join ends only "unclean", "fenced", "offline" and "booted"; other absences end with REJOINED.
        is_unseen = old == Membership.UNCLEAN and not before.is_exact  # it had not been seen yet
        is_reported = sighting.basis == JOINED and old in (Membership.UNCLEAN, Membership.FENCED)
        is_first_contact = is_unseen and sighting.basis == JOINED
        has_joined = is_first_contact or ((is_unseen or is_reported) and age_us > STATUS_AGE)
        is_unchanged = old in AWAY_STATES - _ENDED_BY_ANY_ACTIVITY and not has_joined
    else:
        # LOGGED or REJOINED: the line is believed, unless it only repeats the state in vaguer words.
        is_new_loss = new == Membership.LOST and age_us > SHUTDOWN_DELAY  # it was back, though no line shows that
        is_unchanged = (_is_vaguer_state(old, new) and not is_new_loss) or (
            sighting.basis == REJOINED and old == Membership.STARTING
        )
    return old if is_unchanged else new


def _is_same_log(before: NodePeriod, sighting: Sighting) -> bool:
    """Say whether `before` and `sighting` come from the same log: the times of two logs may be in different zones."""
    return before.source is not None and sighting.source is not None and before.source.file == sighting.source.file


def _is_vaguer_state(old: Membership, new: Membership) -> bool:
    """Say whether `new` describes the same absence as `old` in less detail, so that `old` should be kept.

    For example, a status shows a fenced node as "offline", which is no change of its state.
    """
    if old == Membership.BOOTED:
        return new in AWAY_STATES - {Membership.FENCED, Membership.CUT_OFF}
    if new == Membership.OFFLINE:
        return old in (Membership.SHUT_DOWN, Membership.FENCED, Membership.LEFT, Membership.CUT_OFF)
    if new == Membership.UNCLEAN:
        return old in (Membership.SHUT_DOWN, Membership.FENCED, Membership.CUT_OFF)
    return old == Membership.FENCED and new in (Membership.LOST, Membership.SHUT_DOWN)
