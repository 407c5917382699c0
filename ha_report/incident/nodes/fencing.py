"""Attempts to fence a node: which node, with which device, and with what result."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import END_OF_TIME, TimeIndex, between, distinct_events, events_of, logged_about
from ha_report.incident.grouping import grouped, in_runs
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.boots import next_boot
from ha_report.incident.nodes.fence_devices import agent_statements
from ha_report.times import SECOND

_GOOD = {"ok", "success", "succeeded", "passed", "reset", "assumed complete"}
_APART = 600 * SECOND
_STILL_PENDING = 60 * SECOND  # a node is fenced even if it came back after the request
LISTED = "crm_mon"  # the program of results that only snapshots list
# -ENODEV of 1.1 to 2.1, PCMK_EXEC_NO_FENCE_DEVICE of 2.1.3 and later: no device that could fence the node was found.
_NO_DEVICE = when_used(r"[Nn]o such device|No fence device")
_TIMED_OUT = when_used(r"[Tt]imed? ?out|TIMEOUT|Timer expired|did not complete within")
# The client that requested it, as in: for pacemaker-controld.95@node01, on behalf of stonith_admin.1940, client=crmd.95.
_CLIENT = when_used(r"(?:\bfor (?:client )?|on behalf of |client=|by client )(?P<program>[\w-]+)\.\d+")
# "stonith-api" is the name under which the lock manager asks: stonith_api_kick() in lib/fencing/st_client.c.
_OF_CLUSTER = ("stonith-api", "crmd", "pacemaker-controld", "tengine")


class Fencing(NamedTuple):
    """All attempts in a row to fence a node."""

    node: str
    begin_us: int
    end_us: int
    done: bool  # the last attempt succeeded
    failed_tries: int
    results: tuple[Event, ...]  # those that agree with the last one first, then the latest first
    devices: tuple[str, ...]
    device_lines: tuple[Event, ...]  # what the devices answered when they failed
    agent_lines: tuple[Event, ...]  # what the fence agents logged
    fenced_by: str | None  # the node that fenced
    client: str | None  # the program that requested it, if that was not the cluster: "stonith_admin"
    no_device: bool  # no device was found that could fence the node
    timed_out: bool

    @property
    def only_listed(self) -> bool:
        """Whether it is known from snapshots only."""
        return self.results[0].program == LISTED


def worked(event: Event) -> bool:
    """Say whether a result of fencing is a success."""
    if (event.value or "").strip() == "not":  # "was not terminated"; other lines have the node that fenced there
        return False
    return (event.status or "").lower() in _GOOD


@per_incident
def fencings(incident: Incident) -> tuple[Fencing, ...]:
    """Return the attempts to fence nodes, in order of time."""
    # The first of these that has anything on a node counts: a result says most, and logs say more than snapshots.
    sources = (
        _by_node(events_of(incident, "fencing-result")),
        _told_by_devices(incident),
        {node: events[:1] for node, events in _by_node(events_of(incident, "fencing-impossible")).items()},
        _by_node(event for snapshot in incident.snapshots for event in snapshot.fencings),
    )
    by_node: dict[str, list[Event]] = {}
    for source in sources:
        by_node |= {node: events for node, events in source.items() if node not in by_node}
    found = [_fencing(incident, node, run) for node, events in by_node.items() for run in in_runs(events, _continues)]
    return tuple(sorted(found, key=lambda fencing: fencing.begin_us))


def fencings_while_away(incident: Incident, left_us: int, back_us: int | None) -> list[Fencing]:
    """Return the attempts to fence any node during an absence; later ones belong to another incident."""
    return _by_time(incident).touching(left_us, END_OF_TIME if back_us is None else back_us + _STILL_PENDING)


@per_incident
def _by_time(incident: Incident) -> TimeIndex[Fencing]:
    return TimeIndex(fencings(incident), lambda fencing: (fencing.begin_us, fencing.end_us))


def _told_by_devices(incident: Incident) -> dict[str, list[Event]]:
    """Return as a result the last answer of a device on each node, if it is that the node was reset or powered off."""
    last = {event.node: event for event in events_of(incident, "fencing-device-result") if event.time_us is not None}
    return {
        node: [event._replace(status="OK", value=None)]
        for node, event in last.items()
        if node and event.operation in ("reboot", "off") and event.rc == 0
    }


def _by_node(events: Iterable[Event]) -> dict[str, list[Event]]:
    """Return the events that have a time by their target, each once and in order."""
    timed = (event for event in distinct_events(events) if event.node and event.time_us is not None)
    return grouped(timed, lambda event: event.node or "")


def _continues(run: list[Event], event: Event) -> bool:
    return (event.time_us or 0) - (run[-1].time_us or 0) <= _APART


def _fencing(incident: Incident, node: str, run: list[Event]) -> Fencing:
    begin, end = run[0].time_us or 0, run[-1].time_us or 0
    near = between(events_of(incident, "fencing-device-result"), begin - 120 * SECOND, end + 5 * SECOND)
    devices = [event for event in distinct_events(near) if event.node == node]
    bad = [event for event in devices if not _device_worked(event)]
    said = agent_statements(incident)
    words = [*between(said, begin - 120 * SECOND, end + SECOND), *between(said, END_OF_TIME, END_OF_TIME)]
    failed = [event for event in run if not worked(event)]
    times = {round((event.time_us or 0) / SECOND) for event in failed}
    impossible = logged_about(incident, node, begin - 5 * SECOND, end, "fencing-impossible")
    clients = [found for event in run if (found := _CLIENT.search(event.text))]
    by_hand = bool(clients) and not any(match["program"] in _OF_CLUSTER for match in clients)
    boot = next_boot(incident, node, end - 120 * SECOND)
    resets = [each.time_us or 0 for each in devices if _device_worked(each)] if boot and boot.time_us < end else []
    done_us = next((time_us for time_us in resets if boot and time_us < boot.time_us), end)  # it was confirmed late
    return Fencing(
        node=node,
        begin_us=min(begin, done_us),
        end_us=done_us,
        done=worked(run[-1]) or any(worked(event) and (event.time_us or 0) >= end - 3 * SECOND for event in run),
        failed_tries=len(times),
        results=tuple(sorted(run, key=lambda event: (worked(event) != worked(run[-1]), -(event.time_us or 0)))),
        devices=tuple(dict.fromkeys(event.value for event in (bad or devices) if event.value)),
        device_lines=tuple(bad),
        agent_lines=tuple(sorted(words, key=lambda event: event.kind == "fencing-plugin-failed")),
        fenced_by=_fenced_by([event for event in run if worked(event)]),
        client=clients[0]["program"] if by_hand else None,
        no_device=not bad and (bool(impossible) or any(_matches(event, _NO_DEVICE) for event in failed)),
        timed_out=any(_matches(event, _TIMED_OUT) for event in (*failed, *bad)),
    )


def _device_worked(answer: Event) -> bool:
    return worked(answer) if answer.rc is None else answer.rc == 0


def _fenced_by(successes: list[Event]) -> str | None:
    named = [event.value for event in successes if event.value and " " not in event.value]
    named += [event.reason.split()[0] for event in successes if event.reason and " on behalf of " in event.reason]
    return next(iter(named), None)


def _matches(event: Event, words: re.Pattern[str]) -> bool:
    return any(words.search(text) for text in (event.status, event.reason, event.text) if text)
