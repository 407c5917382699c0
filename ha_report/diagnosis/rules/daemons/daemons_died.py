"""Cluster daemons that crashed or were killed.

Sources: `pcmk_process_exit()` of pacemakerd, heartbeat.c for its clients.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import kernel_log, system, watch
from ha_report.diagnosis.build_finding import joined
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.rule import Rule
from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import between, distinct_events, events_of, quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.model import Event
from ha_report.incident.nodes.daemon_deaths import COROSYNC, deaths, departures_caused_by
from ha_report.incident.nodes.lost_nodes import Departure
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures, result_lines
from ha_report.incident.phrases import clock, listed, plural
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_EXECUTORS = ("pacemaker-execd", "lrmd")
_NOT_EXECUTED = ("Internal communication failure", "Not connected", "No executor connection", "Cannot execute now")
# `crm_ipc_read()`, `mainloop_gio_callback()`, `cluster_connect_cfg()`, `pcmk_cpg_dispatch()`.
_BROKE = when_used(r"IPC|Could not connect to|[Cc]onnection to .*(?:failed|closed|lost|terminated)|[Dd]isconnected")
_NUMBER = when_used(r"(?:0x)?[0-9a-f]*\d[0-9a-f]*")
_BROKEN = 60 * SECOND
_MOST_QUOTED = 8
_HUNG = 120 * SECOND  # pacemakerd checks a daemon five times before it kills it


def daemon_died(incident: Incident) -> Iterator[Finding]:
    """Say that a cluster daemon crashed or was killed, and which failures and lost nodes followed from it.

    A daemon that died when a partition ended is part of the finding on the partition.
    """
    by_place: dict[tuple[str | None, str], list[Event]] = defaultdict(list)
    for event in deaths(incident):
        by_place[event.writer, (event.value or "a daemon").rsplit("/", 1)[-1]].append(event)
    for (node, daemon), events in by_place.items():
        yield _finding(incident, node, daemon, events)


def _finding(incident: Incident, node: str | None, daemon: str, events: list[Event]) -> Finding:
    first = events[0]
    times = Phrase(", {times}", times=plural(len(events), "time")) if len(events) > 1 else ""
    signal = Phrase(" with signal {reason}", reason=first.reason) if (first.reason or "").isdigit() else ""
    again = [event for event in distinct_events(events_of(incident, "daemon-respawned", "daemon-given-up", "segfault", "oom-kill"))
             if event.writer == node and daemon in (event.value or event.text)]  # fmt: skip
    hung, impact = _hung(incident, node, daemon, first), tuple(_impact(incident, node, daemon, events, again))
    return Finding(
        rule="daemon-died",
        severity="error",
        confidence="certain" if any(event.kind == "oom-kill" for event in again) else OPEN_CAUSE,
        title=Phrase(
            "{daemon} on {node} died{signal} at {time}{times}",
            daemon=daemon,
            node=node or Phrase("a node"),
            signal=signal,
            time=clock(first.time_us),
            times=times,
        ),
        cause=Phrase.joined(_cause(node, daemon, again, hung)),
        parts=impact,
        node=node,
        time=utc(first.time_us),
        evidence=joined(
            quotes(incident, [*events[:3], *again[:3], *hung, *_broken_connections(incident, first)]),
            *(part.proof for part in impact),
        ),
        remedy=(
            Phrase(
                "Look for a core file of {daemon} and for kernel messages. A newer version may contain a fix:",
                daemon=daemon,
            ),
            system.CORE_FILES,
            kernel_log(incident, "", events[0].time_us),
        ),
        verify=(watch(incident),),
    )


def _cause(node: str | None, daemon: str, again: list[Event], hung: list[Event]) -> Iterator[str]:
    if daemon == COROSYNC:
        yield Phrase(
            "Pacemaker on {node} lost its connection to corosync, so the node left the cluster. The log shows no clean"
            " shutdown of corosync: it crashed or was killed.",
            node=node or Phrase("the node"),
        )
    if any(event.kind == "oom-kill" for event in again):
        yield Phrase("The kernel killed it because the machine ran out of memory.")
    for event in hung:
        yield Phrase(
            "{daemon} had not responded since {time}, so pacemakerd killed it. It hung, or the machine was frozen.",
            daemon=daemon,
            time=clock(event.time_us),
        )


def _impact(incident: Incident, node: str | None, daemon: str, died: list[Event], again: list[Event]) -> Iterator[Part]:
    if any(event.kind == "daemon-respawned" for event in again):
        yield Part(Aspect.IMPACT, Phrase("It was restarted."))
    if daemon != COROSYNC:
        yield Part(Aspect.IMPACT, Phrase("Resources may have kept running. The cluster probes them again."))
    if failed := _not_executed(incident, node, daemon, died[0]):
        operations = listed(
            Phrase("{operation} of {resource}", operation=failure.operation, resource=failure.resource)
            for failure in failed
        )
        sentence = Phrase("Because of this, these operations could not run: {operations}.", operations=operations)
        yield Part(Aspect.IMPACT, sentence, joined(*(result_lines(incident, failure) for failure in failed)))
    if departure := next(departures_caused_by(incident, died), None):
        yield Part(Aspect.IMPACT, _lost(departure), quotes(incident, departure.reports[:1]))


def _hung(incident: Incident, node: str | None, daemon: str, death: Event) -> list[Event]:
    """Return the first line that the daemon did not answer before its death: pacemakerd then kills it."""
    end = death.time_us or 0
    near = between(events_of(incident, "daemon-hung"), end - _HUNG, end)
    return [event for event in near if event.writer == node and event.value == daemon][:1]


def _broken_connections(incident: Incident, death: Event) -> list[Event]:
    """Return the messages of the node's other daemons about broken connections at that time, each once."""
    at = death.time_us or 0
    near = between(events_of(incident, "unexplained"), at - SECOND, at + _BROKEN)
    lines = {
        _NUMBER.sub("", event.text): event
        for event in reversed(near)
        if event.writer == death.writer and _BROKE.search(event.text)
    }
    return [*lines.values()][:_MOST_QUOTED]


def _not_executed(incident: Incident, node: str | None, daemon: str, death: Event) -> list[Failure]:
    """Return the operations that failed because the executor was not running."""
    at = death.time_us
    return [
        failure
        for failure in failures(incident)
        if at is not None
        and daemon in _EXECUTORS
        and failure.node == node
        and failure.first.status in _NOT_EXECUTED
        and failure.time_us is not None
        and abs(failure.time_us - at) <= _HUNG
    ]


def _lost(departure: Departure) -> Phrase:
    """Return the sentence on the reaction of the other nodes."""
    if departure.kind == "fenced":
        return Phrase(
            "{node} was fenced because of this at {time}.", node=departure.node, time=clock(departure.time_us)
        )
    return Phrase(
        "The other nodes considered {node} lost at {time}, and started its resources elsewhere where possible.",
        node=departure.node,
        time=clock(departure.time_us),
    )


RULES = (
    Rule(
        id="daemon-died",
        until_node_returns=True,
        find=daemon_died,
        looks_at=(
            "a daemon that was terminated by a signal, other than those for a normal stop",
            "whether it was started again",
            "that no partition of the cluster had just ended",
        ),
        example="Nov 23 02:09:40 node01 pacemakerd          [905] (pcmk_child_exit) \twarning: pacemaker-controld[912] terminated"
        " with signal 9 (core=0)",
        repeats=True,
    ),
)
