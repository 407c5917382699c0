"""Finds cluster daemons that crashed or were killed, and the departures of nodes that followed.

corosync logs nothing when it is killed, but Pacemaker on its node logs that it lost the connection.

Sources: `pcmk_child_exit()` and `pcmk_process_exit()` of pacemakerd; `crm_update_peer_proc()` of the controller: a node
without daemons is lost to the others, though the machine and corosync keep running.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    TimeIndex,
    between,
    distinct_events,
    events_of,
    has_time,
    logged_by,
    time_or_end,
    timed_between,
    timed_events_of,
    written_by,
)
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import DAEMONS_RECONNECT, DEATH_NOTICED, ROUNDING, STACK_START_OR_STOP
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.model import NodePeriod
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.signs_of_life import silent_since

COROSYNC = "corosync"
_CLUSTER_LAYER = lazy_compile("cluster layer|[Cc]orosync|OpenAIS|CPG API")
_UNIT_SIGNAL = lazy_compile(r"(?:killed|dumped), status=(\d+)")
_TERMINATION_SIGNALS = ("15", "2", "1")  # signals that ask a process to end


@per_cluster
def daemon_deaths(data: ClusterData) -> list[Event]:
    """Return each unexpected death of a daemon once, except during or just after a partition.

    If no line reports the death, the line about the daemon's restart is used.
    """
    deaths = distinct_events(events_of(data, "daemon-died"))
    respawned = distinct_events(events_of(data, "daemon-respawned"))
    restarted = [event for event in respawned if not _is_death_logged(event, deaths)]
    unexpected = [
        event
        for event in (*deaths, *restarted, *corosync_deaths(data))
        if event.reason not in _TERMINATION_SIGNALS and not _is_near_partition(data, event)
    ]
    return sorted(unexpected, key=time_or_end)


def corosync_deaths(data: ClusterData) -> Iterator[TimedEvent]:
    """Yield a "daemon-died" event for each time that Pacemaker lost corosync on a node that was not being stopped.

    The event is made from the first line about the lost connection. That line counts only if, since corosync last
    started and within `STACK_START_OR_STOP`, the node logged neither a stop nor another such loss. The event's `reason`
    is the number of the signal that ended corosync, if systemd logged one.
    """
    last_loss_times: dict[str | None, int] = {}
    stops = events_of(data, "stack-stopping", "stack-stopped", "daemon-stopping")
    for event in timed_events_of(data, "connection-lost"):
        time_us = event.time_us
        if not _CLUSTER_LAYER.search(event.value_text):
            continue
        previous_us, last_loss_times[event.writer] = last_loss_times.get(event.writer), time_us
        starts = logged_by(data, event.writer, time_us - STACK_START_OR_STOP, time_us - ROUNDING, "stack-started")
        since_us = max(
            [time_us - STACK_START_OR_STOP, *(start.time_us for start in starts if start.program == COROSYNC)]
        )
        was_stopped = any(stop.writer == event.writer for stop in between(stops, since_us, time_us))
        if not was_stopped and (previous_us is None or previous_us < since_us):
            report = fatal_signal_report(data, event)
            yield event._replace(kind="daemon-died", value=COROSYNC, reason=_fatal_signal(report) if report else None)


def fatal_signal_report(data: ClusterData, loss: Event) -> Event | None:
    """Return systemd's report that a signal ended corosync, near Pacemaker's lost connection `loss`."""
    if not has_time(loss):
        return None
    ends = logged_by(data, loss.writer, loss.time_us - DEATH_NOTICED, loss.time_us + ROUNDING, "unit-failed")
    return next((end for end in ends if end.value == f"{COROSYNC}.service" and _fatal_signal(end)), None)


def _fatal_signal(end: Event) -> str | None:
    """Return the signal's number in systemd's line `end`; None without a signal, or for a request to terminate."""
    signal = _UNIT_SIGNAL.match(end.reason_text)
    return signal[1] if signal and signal[1] not in _TERMINATION_SIGNALS else None


@per_cluster
def corosync_stops_under_pacemaker(data: ClusterData) -> dict[Event, list[Event]]:
    """Return each stop of corosync while Pacemaker was running, with Pacemaker's reports of the lost connection.

    Unlike in `corosync_deaths`, corosync logged that it was stopping. Unlike in a clean shutdown, no other daemon on
    that node had begun to stop before it.
    """
    stops = events_of(data, "stack-stopping", "daemon-stopping")
    losses = [event for event in events_of(data, "connection-lost") if _CLUSTER_LAYER.search(event.value_text)]
    reports_by_stop: dict[Event, list[Event]] = {}
    for stop in distinct_events(event for event in stops if event.program == COROSYNC and has_time(event)):
        time_us = stop.time_us
        lost = [
            event
            for event in between(losses, time_us - ROUNDING, time_us + DEATH_NOTICED)
            if event.writer == stop.writer
        ]
        starts = timed_between(
            written_by(data, stop.writer, ("stack-started",)), time_us - STACK_START_OR_STOP, time_us - ROUNDING
        )
        before = between(stops, max([time_us - STACK_START_OR_STOP, *(start.time_us for start in starts)]), time_us)
        if lost and all(event.program == COROSYNC for event in before if event.writer == stop.writer):
            reports_by_stop[stop] = distinct_events(lost)
    return reports_by_stop


def is_stop_of_corosync_alone(data: ClusterData, shutdown: NodePeriod) -> bool:
    """Say whether `shutdown` only stopped corosync under Pacemaker, so that the machine and resources kept running."""
    node, time_us = shutdown.node, shutdown.begin_us
    if time_us is None:
        return False
    starts = logged_by(data, node, time_us - STACK_START_OR_STOP, time_us - ROUNDING, "stack-started")
    since_us = starts[-1].time_us if starts else time_us - STACK_START_OR_STOP
    stops = logged_by(data, node, since_us + 1, time_us, "stack-stopping")
    if not any(stop in corosync_stops_under_pacemaker(data) for stop in stops):
        return False
    return not logged_by(data, node, since_us + 1, time_us + DEATH_NOTICED, "machine-stopping")


def _is_death_logged(event: Event, deaths: list[Event]) -> bool:
    """Say whether the node that logged the daemon's restart `event` logged one of `deaths` at about that time."""
    if (time_us := event.time_us) is None:
        return False
    return any(
        death.writer == event.writer for death in between(deaths, time_us - DEATH_NOTICED, time_us + DEATH_NOTICED)
    )


def _is_near_partition(data: ClusterData, event: Event) -> bool:
    return event.time_us is not None and _partition_index(data).touches(event.time_us, event.time_us)


@per_cluster
def _partition_index(data: ClusterData) -> TimeIndex[Departure]:
    cut_off = (departure for departure in departures(data) if departure.kind == "cut off")
    return TimeIndex(cut_off, lambda split: (split.time_us, (split.back_us or split.time_us) + DAEMONS_RECONNECT))


def outage_of_daemon(death: TimedEvent) -> tuple[int, int]:
    """Return the period around `death` in which the daemon may have been out of service.

    A daemon can hang before it is killed.
    """
    return death.time_us - DAEMONS_RECONNECT, death.time_us + DAEMONS_RECONNECT


def causing_death(data: ClusterData, departure: Departure) -> Event | None:
    """Return the daemon's death that caused `departure`, if there is one."""
    return next(_deaths_causing(data, daemon_deaths(data), departure), None)


def departures_caused_by(data: ClusterData, deaths: list[Event]) -> Iterator[Departure]:
    """Yield the departures that followed from the deaths in `deaths`, which must be sorted by time."""
    return (departure for departure in departures(data) if any(_deaths_causing(data, deaths, departure)))


def _deaths_causing(data: ClusterData, deaths: list[Event], departure: Departure) -> Iterator[Event]:
    """Yield the `deaths` on the node of `departure` just before the loss.

    With a long token timeout, the node was silent long before the others lost it.
    """
    if not deaths or departure.kind not in ("lost", "fenced"):
        return iter(())
    noticed = _loss_noticed_us(departure)
    near = between(deaths, min(noticed, silent_since(data, departure)) - DEATH_NOTICED, noticed + ROUNDING)
    return (death for death in near if death.writer == departure.node)


def _loss_noticed_us(departure: Departure) -> int:
    """Return when the other nodes lost the node of `departure`, or requested the fencing."""
    if departure.kind != "fenced":
        return departure.time_us
    return min((event.time_us or departure.time_us for event in departure.proof), default=departure.time_us)
