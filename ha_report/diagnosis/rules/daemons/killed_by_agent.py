"""Daemons of the cluster that an agent ended, because they used a file system that it had to unmount.

Source: `get_pids()` and `signal_processes()` of heartbeat/Filesystem: with a bind mount of the root file system, these can be
all processes of the node.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import set_parameter, start_cluster, system, watch
from ha_report.diagnosis.rule import Rule
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import between, distinct_events, events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.model import Event
from ha_report.incident.phrases import clock, listed
from ha_report.incident.resource_names import base_name
from ha_report.knowledge.model import PACEMAKER
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_DAEMONS = (*PACEMAKER, "corosync", "heartbeat", "sbd", "dlm_controld")
_COMMAND = when_used(
    rf"(?:\s|/)(?P<daemon>{'|'.join(map(re.escape, sorted(_DAEMONS, key=len, reverse=True)))})(?=[\s:]|$)"
)
_SOON = 30 * SECOND  # a daemon logs the signal at once, and may log its last line later


def killed_by_agent(incident: Incident) -> Iterator[Finding]:
    """Say that an agent sent a signal to daemons of the cluster, which terminated the cluster software on its node."""
    signals = [event for event in distinct_events(events_of(incident, "process-signalled")) if event.resource]
    hits = [(event, daemon, proof) for event in signals for daemon, proof in _daemons(incident, event)]
    for resource, node in dict.fromkeys((event.resource or "", event.writer) for event, _, _ in hits):
        hits_of_agent = [hit for hit in hits if (hit[0].resource, hit[0].writer) == (resource, node)]
        yield _finding(incident, resource, hits_of_agent)


def _daemons(incident: Incident, signal: Event) -> Iterator[tuple[str, Event | None]]:
    """Yield the daemons among the processes that got the signal, by the command in the line or by what they logged."""
    if (command := _COMMAND.search(signal.text)) is not None:
        yield command["daemon"], None
        return
    numbers = {int(number) for number in re.findall(r"\d+", signal.value or "")}
    at = signal.time_us
    near = incident.event_rows if at is None else between(events_of(incident, "signal-caught"), at, at + _SOON)
    found = {
        event.program: event
        for event in near
        if event.pid in numbers and event.writer == signal.writer and event.program in _DAEMONS
    }
    yield from ((name or "", event) for name, event in found.items())


def _finding(incident: Incident, resource: str, hits: list[tuple[Event, str, Event | None]]) -> Finding:
    signal = hits[0][0]
    node = signal.writer or Phrase("the node")
    name = base_name(resource)
    daemons = listed(dict.fromkeys(daemon for _, daemon, _ in hits))
    parameters = parameters_of(incident, name) or {}
    return Finding(
        rule="daemon-killed-by-agent",
        severity="error",
        confidence="certain",
        title=Phrase(
            "The cluster software on {node} was terminated at {time} by the agent of {resource}, which killed {daemons}",
            node=node,
            time=clock(signal.time_us),
            resource=name,
            daemons=daemons,
        ),
        cause=Phrase(
            "The agent could not unmount the file system of {resource}, and sent the signal {signal} to all processes"
            " using it. With a bind mount, that can be every process using the underlying file system, including the"
            " cluster's.",
            resource=name,
            signal=signal.reason,
        ),
        node=signal.writer,
        resource=name,
        time=utc(signal.time_us),
        evidence=quotes(incident, [event for hit in hits[:4] for event in (hit[0], hit[2]) if event is not None]),
        remedy=(
            Phrase("Let the agent kill only processes that have files open below the mount point:"),
            *set_parameter(incident, name, "force_unmount", "safe"),
            Phrase("Check what is using it on {node}:", node=node),
            system.USERS_OF_MOUNT.given(directory=parameters.get("directory")),
            Phrase("Start the cluster on {node} again, if it is not running:", node=node),
            start_cluster(incident),
        ),
        verify=(watch(incident),),
        references=("ocf:heartbeat:Filesystem, parameter force_unmount: safe is there from resource-agents 3.9.6 on",),
    )


RULES = (
    Rule(
        id="daemon-killed-by-agent",
        find=killed_by_agent,
        looks_at=(
            "processes to which the agent Filesystem sent a signal",
            "whether they are daemons of the cluster, by the command in the line or by the process ID in what they logged",
        ),
        example="Nov 23 02:01:20 node02 Filesystem(r_home)[812]: INFO: sending signal TERM to: root      2107     1  0 Nov22 ?  00:00:12"
        " /usr/sbin/pacemakerd",
    ),
)
