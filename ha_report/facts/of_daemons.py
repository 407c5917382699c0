"""Facts on cluster daemons that ended unexpectedly: they died, or were notified that their own node had been fenced."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME, distinct_events, events_of, has_time, logged_by, time_or_end
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, POWER_CYCLE, RETRY_PAUSE, ROUNDING
from ha_report.common.time_bounds import Bounds, at
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of, with_ids_by_key
from ha_report.facts.of_fencing import result_facts
from ha_report.facts.specifics import DaemonDeath, DaemonEnding, FencingSurvival
from ha_report.history.nodes.boots import Boot, next_boot
from ha_report.history.nodes.daemon_deaths import COROSYNC, corosync_stops_under_pacemaker, daemon_deaths
from ha_report.history.nodes.fencing import Fencing, fencings_while_away
from ha_report.history.operations.model import Failure

_FENCING_ACTIVITY = (
    "fence-eligible",
    "fencing-requested",
    "fencing-delegated",
    "fencing-delayed",
    "fencing-device-result",
)


class FencingNotice(NamedTuple):
    """A running node was notified that it had been fenced."""

    line: Event
    fencing: Fencing | None
    boot: Boot | None  # between the fencing and the notice
    activity: Event | None  # the node took part in its own fencing, and its cluster has not restarted since
    restart: Event | None = None  # if no boot is logged: the start of corosync between the request and the notice


def dead_daemons(data: ClusterData) -> list[Fact]:
    """Return when daemons died, and when corosync was stopped while Pacemaker was running."""
    return list(death_facts(data).values())


@per_cluster
def death_facts(data: ClusterData) -> dict[Event, Fact]:
    """Return the fact for each event of `daemon_deaths` and `corosync_stops_under_pacemaker`."""
    died = {event: _death_fact(event)._replace(occurrences=_death_count(data, event)) for event in daemon_deaths(data)}
    stopped = {
        event: _death_fact(event)._replace(specifics=DaemonDeath(COROSYNC, DaemonEnding.STOPPED), reason=None)
        for event in corosync_stops_under_pacemaker(data)
    }
    return with_ids_by_key(died | stopped)


def _death_count(data: ClusterData, death: Event) -> int:
    """Return how many deaths an event stands for: a daemon that fails at once is restarted many times a second."""
    if death.kind != "daemon-respawned":
        return 1
    time_us = time_or_end(death)
    restarts = logged_by(data, death.writer, time_us, time_us + ROUNDING, death.kind)
    return sum((restart.file, restart.value) == (death.file, death.value) for restart in restarts) or 1


def _death_fact(event: Event) -> Fact:
    signal = event.reason if event.reason_text.isdigit() else None
    time_us = event.time_us
    # Only its clients report the end of corosync.
    time = Bounds(time_us - ROUNDING, time_us) if time_us and event.value == COROSYNC else at(time_us)
    return Fact(
        FactKind.DAEMON_DIED,
        time,
        time,
        node=event.writer,
        specifics=DaemonDeath(event.value and event.value.rpartition("/")[2], DaemonEnding.SIGNAL if signal else None),
        reason=signal,
        sources=distinct_sources(event),
    )


def corosync_stop_before(data: ClusterData, failure: Failure) -> Fact | None:
    """Return the stop of corosync under Pacemaker shortly before a failure, unless the node booted in between."""
    failed_us = failure.time_us
    if failed_us is None:
        return None
    for fact in reversed(death_facts(data).values()):
        if (
            fact.specifics_as(DaemonDeath).ending is DaemonEnding.STOPPED
            and fact.node == failure.node
            and 0 <= failed_us - order_of(fact) <= CAUSE_TO_EFFECT
        ):
            boot = next_boot(data, fact.node, order_of(fact)) if fact.node else None
            return None if boot and boot.time_us < failed_us else fact
    return None


def fencing_notifications(data: ClusterData) -> list[Fact]:
    """Return when running nodes were notified of their own fencing."""
    return list(notice_facts(data).values())


@per_cluster
def notice_facts(data: ClusterData) -> dict[FencingNotice, Fact]:
    """Return the fact for each such notice."""
    notices = (_build_notice(data, line) for line in distinct_events(events_of(data, "fencing-of-itself")))
    return with_ids_by_key({notice: _notice_fact(data, notice) for notice in notices})


def _build_notice(data: ClusterData, line: Event) -> FencingNotice:
    if not has_time(line):
        return FencingNotice(line, fencing=None, boot=None, activity=None)
    time_us = line.time_us
    recent = fencings_while_away(data, time_us - RETRY_PAUSE, time_us)
    node_fencings = (fencing for fencing in recent if fencing.node == line.writer)
    fencing = min(node_fencings, key=lambda fencing: abs(fencing.end_us - time_us), default=None)
    boot = _boot_after(data, fencing) if fencing else None
    if boot and boot.time_us < time_us:
        return FencingNotice(line, fencing, boot, None)
    if activity := _last_fencing_activity(data, line):
        return FencingNotice(line, fencing, None, activity)
    return FencingNotice(line, fencing, None, None, _restart_after(data, fencing, line) if fencing else None)


def _restart_after(data: ClusterData, fencing: Fencing, notice: TimedEvent) -> Event | None:
    """Return the start of corosync on the fenced node between the request of `fencing` and `notice`."""
    if fencing.request is None:
        return None
    starts = logged_by(data, fencing.node, fencing.request.time_us + ROUNDING, notice.time_us, "stack-started")
    return next((start for start in starts if start.program == COROSYNC), None)


def _boot_after(data: ClusterData, fencing: Fencing) -> Boot | None:
    """Return the boot that a fencing caused.  It can be earlier than the fencing's result."""
    since_us = fencing.request.time_us if fencing.request else fencing.begin_us - POWER_CYCLE
    return next_boot(data, fencing.node, since_us)


def _last_fencing_activity(data: ClusterData, notice: TimedEvent) -> Event | None:
    earlier = logged_by(data, notice.writer, START_OF_TIME, notice.time_us, "stack-started", *_FENCING_ACTIVITY)
    last = next(
        (event for event in reversed(earlier) if event.kind == "stack-started" or event.node == notice.writer), None
    )
    return last if notice.writer and last and last.kind in _FENCING_ACTIVITY else None


def _notice_fact(data: ClusterData, notice: FencingNotice) -> Fact:
    line, survival = notice.line, None
    if notice.boot or notice.restart:
        survival = FencingSurvival.AFTER_BOOT
    elif notice.activity:
        survival = FencingSurvival.KEPT_RUNNING
    return Fact(
        FactKind.FENCING_NOTIFIED,
        at(line.time_us),
        at(line.time_us),
        node=line.writer,
        specifics=survival,
        follows=result_facts(data)[notice.fencing][-1].id if notice.fencing else None,
        sources=distinct_sources(line),
    )
