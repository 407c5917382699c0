"""Finds machines that stalled for seconds.  A stalled node appears lost to the others, and may report them lost.

Sources: exec/main.c and totemsrp.c of corosync, which report a pause of a good part of the token timeout; heartbeat.c;
kernel/watchdog.c and kernel/rcu/tree_stall.h of Linux.
Sources: corosync.conf(5), and exec/totemconfig.c of corosync 2.3 and 3.1 for the defaults.
"""

from typing import NamedTuple

from ha_report.incident.cluster_config.lookups import node_list
from ha_report.incident.event_lookups import between, events_of, logged_by
from ha_report.incident.incident import Incident
from ha_report.incident.model.configuration import StackFacts
from ha_report.incident.model.core import Event, Source
from ha_report.incident.nodes.departures import Departure
from ha_report.incident.nodes.partitions import Partition
from ha_report.incident.tolerances import LINKS_FIRST, ONE_MOMENT, STALL_REPORTED
from ha_report.translation import Phrase

PAUSE_MS = 1000  # the cluster does not notice shorter pauses
SECOND_MS = 1000
_DEADTIME_MS = 5000  # Heartbeat reports shorter delays, too, but no node is dead after less (deadtime in ha.cf)
LOWEST_DEFAULT_MS, DEFAULT_MS = 1000, 3000  # of token: before corosync 3.1, and since
_PAIR = 2


class Stall(NamedTuple):
    """A time in which a machine or its cluster daemon did not run."""

    node: str
    event: Event
    seconds: float | None  # None: the message gives no duration

    @property
    def length(self) -> Phrase:
        """Return how long it lasted, in words."""
        if self.seconds is None:
            return Phrase("for a while")
        return Phrase("for {seconds} s", seconds=f"{round(self.seconds, 1):g}")


def milliseconds(event: Event) -> float:
    """Return the length of a pause; 0 if it cannot be read.  The kernel gives seconds."""
    try:
        return float(event.value or 0) * (SECOND_MS if event.kind == "cpu-stuck" else 1)
    except ValueError:
        return 0.0


def stall_of(incident: Incident, node: str | None, time_us: int) -> Stall | None:
    """Return the longest stall of a node that ended just before `time_us`, if it is long enough to break membership."""
    near = logged_by(
        incident, node, time_us - STALL_REPORTED, time_us + ONE_MOMENT, "process-paused", "cpu-stuck", "late-heartbeat"
    )
    found = [stall for event in near if (stall := _stall(event)) is not None]
    return max(found, key=lambda stall: stall.seconds or 0, default=None)


def stalled_reporter(incident: Incident, departure: Departure) -> Stall | None:
    """Return the stall of the node that reported a loss, if no other node reported it, too.

    Once it has seen the lost node again after its stall, the stall no longer explains the loss.
    """
    writers = {event.writer for event in departure.reports}
    stall = stall_of(incident, next(iter(writers)), departure.time_us) if len(writers) == 1 else None
    if stall is None or stall.event.time_us is None:
        return stall
    since = between(events_of(incident, "node-state"), stall.event.time_us + 1, departure.time_us)
    seen = any(
        event.node == departure.node and event.writer == stall.node and event.value in ("member", "active", "up")
        for event in since
    )
    return None if seen else stall


def _stall(event: Event) -> Stall | None:
    if event.writer is None or (event.kind == "late-heartbeat" and event.node != event.writer):
        return None
    length = milliseconds(event)
    is_heartbeat = event.kind == "late-heartbeat" or "Dispatch function" in event.text
    if event.kind != "cpu-stuck" and length < (_DEADTIME_MS if is_heartbeat else PAUSE_MS):
        return None
    return Stall(event.writer, event, length / SECOND_MS or None)


def paused(incident: Incident, partition: Partition) -> list[Event]:
    """Return the pauses of hosts near the partition, one for each host."""
    near = between(
        events_of(incident, "process-paused"),
        partition.begin_us - LINKS_FIRST,
        (partition.end_us or partition.begin_us) + LINKS_FIRST,
    )
    return list({event.writer: event for event in near if milliseconds(event) >= PAUSE_MS}.values())


class TokenTimeout(NamedTuple):
    """The configured timeout."""

    setting: str  # as in the file: "token: 1000"
    length_ms: float
    source: Source
    is_token: bool = True
    grows: bool = False  # corosync adds token_coefficient for each node after the second

    @property
    def sentence(self) -> Phrase:
        """The setting with its meaning."""
        return Phrase(
            'The cluster is configured with "{setting}", so it declares a node lost after {seconds} s of silence{more}.',
            setting=self.setting,
            seconds=f"{self.length_ms / 1000:g}",
            more=Phrase(", plus token_coefficient for each node after the second") if self.grows else "",
        )


def token_timeout(incident: Incident, node: str | None) -> TokenTimeout | None:
    """Return the timeout in the file of a node, else in that of another one; None if no file sets it."""
    for file in sorted(incident.facts, key=lambda file: file.node != node):
        if not isinstance(facts := file.facts, StackFacts):
            continue
        if facts.token_ms:
            source, grows = facts.sources.get("token_ms", facts.source), len(node_list(incident)) > _PAIR
            return TokenTimeout(f"token: {facts.token_ms}", facts.token_ms, source, grows=grows)
        if facts.deadtime_s:
            length_ms, source = facts.deadtime_s * 1000, facts.sources.get("deadtime_s", facts.source)
            return TokenTimeout(f"deadtime {facts.deadtime_s:g}", length_ms, source, is_token=False)
    return None
