"""Finds the attempts to fence each node: with which device, at whose request, and with what result.

Several daemons on each node log every request and result, and the cluster retries after a failure. So consecutive lines
are grouped into a *run*: a run of requests makes one `FenceRequest`, and a run of results one `Fencing`. A *result* is
the fencer's verdict, while an *answer* is what a single fence device returned to the fencer.
"""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import fence_agent_run_us, one_fencing_us
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    TimeIndex,
    any_between,
    between,
    distinct_events,
    events_of,
    has_time,
    has_time_and_node,
    logged_about,
    timed_between,
)
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import join_times
from ha_report.cluster.time_tolerances import (
    CLOCK_SKEW,
    FENCING_PENDING,
    ONE_MOMENT,
    PROPAGATION_DELAY,
    RETRY_PAUSE,
    ROUNDING,
    SETTLED,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.nodes.boots import next_boot
from ha_report.history.nodes.fence_agent_messages import fence_agent_messages_during

_SUCCESS_WORDS = {"ok", "success", "succeeded", "passed", "reset", "assumed complete"}
_MANUAL_CONFIRMER = (
    "a human"  # the fencer's name for whoever confirms: fenced_handle_manual_confirmation() in fenced_remote.c
)
_UNFENCING = "on"
STATUS_ONLY_PROGRAM = "crm_mon"  # the program of results that only snapshots list
# -ENODEV of 1.1 to 2.1, PCMK_EXEC_NO_FENCE_DEVICE of 2.1.3 and later: no device that could fence the node was found.
_NO_DEVICE = lazy_compile(r"[Nn]o such device|No fence device")
_TIMED_OUT = lazy_compile(r"[Tt]imed? ?out|TIMEOUT|Timer expired|did not complete within")
# The client that requested it, as in: for pacemaker-controld.95@node01, on behalf of stonith_admin.1940, client=crmd.95.
_CLIENT = lazy_compile(r"(?:\bfor (?:client )?|on behalf of |client=|by client )(?P<program>[\w-]+)\.\d+")
# "stonith-api" is the name under which the lock manager asks: stonith_api_kick() in lib/fencing/st_client.c.
_CLUSTER_CLIENTS = ("stonith-api", "crmd", "pacemaker-controld", "tengine")
_FENCERS = ("stonith-ng", "pacemaker-fenced")  # named as the client of a request that they only relay


class FenceRequest(NamedTuple):
    """A request to fence a node, including the repeats until the node was fenced or came back."""

    node: str
    time_us: int
    last_us: int  # of the last repeat
    line: TimedEvent
    decision: TimedEvent | None  # the scheduler's line with the reason
    client: str | None  # the program that asked, if that was not the cluster


class Fencing(NamedTuple):
    """Consecutive attempts to fence a node, up to a success or the return of the node."""

    node: str
    begin_us: int
    end_us: int
    succeeded: bool  # the last attempt succeeded
    failed_tries: int
    results: tuple[TimedEvent, ...]  # sorted: results with the final outcome first, then newest first
    devices: tuple[str, ...]
    device_lines: tuple[Event, ...]  # what the devices answered when they failed
    agent_lines: tuple[Event, ...]  # what the fence agents logged
    fenced_by: str | None  # the node that fenced
    client: str | None  # the program that requested it, if that was not the cluster: "stonith_admin"
    no_device: bool  # no device was found that could fence the node
    timed_out: bool
    by_hand: bool = False  # no device fenced it: an administrator confirmed that it is off
    request: FenceRequest | None = None
    rejoined_us: int | None = None  # when the node became a member after the last attempt had failed

    @property
    def is_from_status_only(self) -> bool:
        """Whether the fencing is known only from status outputs, and not from a log."""
        return self.results[0].program == STATUS_ONLY_PROGRAM


def fencing_succeeded(event: Event) -> bool:
    """Say whether a result of fencing is a success."""
    if event.value_text.strip() == "not":  # "was not terminated"; other lines have the node that fenced there
        return False
    return event.status is not None and event.status.lower() in _SUCCESS_WORDS


@per_cluster
def fencings(data: ClusterData) -> tuple[Fencing, ...]:
    """Return the attempts to fence nodes, in order of time."""
    # For each node, use the first of these sources that mentions it; they are in order of reliability.
    sources = (
        _events_by_target(_result_events(data)),
        _results_from_devices(data),
        _events_by_target(event for event in events_of(data, "fencing-abandoned") if not is_unfencing(event)),
        {node: events[:1] for node, events in _events_by_target(events_of(data, "fencing-impossible")).items()},
        _events_by_target(
            event for snapshot in data.snapshots for event in snapshot.fencings if not is_unfencing(event)
        ),
    )
    by_node: dict[str, list[TimedEvent]] = {}
    for source in sources:
        by_node |= {node: events for node, events in source.items() if node not in by_node}
    attempts = [*_fencings_of(data, node, events) for node, events in by_node.items()]
    return tuple(sorted(attempts, key=lambda fencing: fencing.begin_us))


def _fencings_of(data: ClusterData, node: str, results: list[TimedEvent]) -> Iterator[Fencing]:
    """Yield a `Fencing` for each run among the `results` for `node`, with the request that led to the run.

    A request that has already succeeded does not explain a later success.
    """
    fulfilled = None
    for run in in_runs(results, partial(_continues_fencing, data, node)):
        request = _request_of(data, node, run[0].time_us)
        if any(map(fencing_succeeded, run)):
            # Remember the request as fulfilled, and drop it from this run if an earlier run had fulfilled it.
            request, fulfilled = None if request == fulfilled else request, request
        yield _build_fencing(data, node, run, request)


def is_unfencing(event: Event) -> bool:
    """Say whether `event` is about unfencing: giving a node access to storage, as with fence_scsi."""
    return event.operation == _UNFENCING


def listed_unfencing_failures(data: ClusterData) -> list[Event]:
    """Return each node's last failed unfencing in the latest status, unless that also lists a success since."""
    listed = [event for snapshot in data.snapshots[-1:] for event in snapshot.fencings if is_unfencing(event)]
    last_by_node: dict[str | None, Event] = {}
    for event in sorted(listed, key=lambda event: (event.time_us or 0, fencing_succeeded(event))):
        last_by_node[event.node] = event
    return [event for event in last_by_node.values() if not fencing_succeeded(event)]


@per_cluster
def _result_events(data: ClusterData) -> list[Event]:
    """Return the results of fencing, without the results of unfencing.

    A result that names no action takes the action from a neighbouring line.
    """
    results = [
        event._replace(status="OK", value=_MANUAL_CONFIRMER) if event.kind == "fencing-by-hand" else event
        for event in events_of(data, "fencing-result", "fencing-by-hand")
    ]

    def is_unfencing_result(result: Event) -> bool:
        if result.operation or result.time_us is None:
            return result.operation == _UNFENCING
        near = between(results, result.time_us - ROUNDING, result.time_us + ROUNDING)
        return {logged.operation for logged in near if logged.node == result.node} - {None} == {_UNFENCING}

    if any(map(is_unfencing, results)):
        return [result for result in results if not is_unfencing_result(result)]
    return results


@per_cluster
def fence_requests(data: ClusterData) -> dict[str, list[FenceRequest]]:
    """Return the requests to fence each node, in order of time."""
    return {node: list(_group_requests(data, node, lines)) for node, lines in _request_lines(data).items()}


@per_cluster
def _request_lines(data: ClusterData) -> dict[str, list[TimedEvent]]:
    return _events_by_target(event for event in events_of(data, "fencing-requested") if not is_unfencing(event))


@per_cluster
def _request_times(data: ClusterData, node: str) -> list[int]:
    return [event.time_us for event in _request_lines(data).get(node, ())]


def _group_requests(data: ClusterData, node: str, lines: list[TimedEvent]) -> Iterator[FenceRequest]:
    """Yield one request for each run of repeats among `lines`, which ask to fence `node`.

    A run ends with a successful fencing, a join of the node, or a pause longer than that between retries.
    """
    results = (event for event in _result_events(data) if event.node == node and has_time(event))
    ends = sorted([*(event.time_us for event in results if fencing_succeeded(event)), *join_times(data, node)])

    def is_repeat(run: list[TimedEvent], line: TimedEvent) -> bool:
        last_us, time_us = run[-1].time_us, line.time_us
        has_ended = time_us - last_us > ROUNDING and any_between(ends, last_us + 1, time_us)
        return time_us - last_us <= RETRY_PAUSE and not has_ended

    for run in in_runs(lines, is_repeat):
        time_us = run[0].time_us
        decisions = logged_about(data, node, time_us - FENCING_PENDING, time_us + ROUNDING, "fencing-scheduled")
        open_decisions = [
            logged for logged in decisions if not any_between(ends, logged.time_us + ROUNDING, time_us - 1)
        ]
        decision = next((logged for logged in reversed(open_decisions) if logged.reason), None)
        clients = {
            logged.reason.partition(".")[0] for logged in run if logged.reason and "wants to fence" in logged.text
        }
        clients.difference_update(_FENCERS)
        client = min(clients) if clients and clients.isdisjoint(_CLUSTER_CLIENTS) else None
        yield FenceRequest(node, time_us, last_us=run[-1].time_us, line=run[0], decision=decision, client=client)


def fencings_while_away(data: ClusterData, left_us: int, back_us: int | None) -> list[Fencing]:
    """Return the attempts to fence any node during the absence from `left_us` to `back_us`.

    Later attempts belong to another incident.
    """
    until_us = END_OF_TIME if back_us is None else back_us + FENCING_PENDING
    return _fencing_index(data).overlapping(left_us, until_us)


@per_cluster
def _fencing_index(data: ClusterData) -> TimeIndex[Fencing]:
    return TimeIndex(fencings(data), lambda fencing: (fencing.begin_us, fencing.end_us))


def _results_from_devices(data: ClusterData) -> dict[str, list[TimedEvent]]:
    """Treat a device's last answer for each node as a result, if the answer is a successful reboot or power-off."""
    last = {event.node: event for event in events_of(data, "fencing-device-result") if has_time(event)}
    return {
        node: [event._replace(status="OK", value=None)]
        for node, event in last.items()
        if node and event.operation in ("reboot", "off") and event.rc == 0
    }


def _events_by_target(events: Iterable[Event]) -> dict[str, list[TimedEvent]]:
    """Group the timed `events` by the node to be fenced, in order and without duplicates."""
    by_target: dict[str, list[TimedEvent]] = {}
    for event in filter(has_time_and_node, distinct_events(events)):
        by_target.setdefault(event.node, []).append(event)
    return by_target


def _continues_fencing(data: ClusterData, node: str, run: list[TimedEvent], event: TimedEvent) -> bool:
    """Say whether the result `event` belongs to the same fencing of `node` as the results in `run`.

    It always does within `ROUNDING` of the last result, and never after more than `RETRY_PAUSE`. In between:

    - If `run` has only failed so far, `event` is a retry, unless the node has rejoined meanwhile.
    - If `run` ended in a success, `event` is a late report of that success, unless the node has rejoined or there was a
      new request. Where no request for the node is logged at all, a failure counts as a new request. Within
      `ONE_MOMENT`, `event` belongs to `run` even then.
    - After a success, an entry of a status that is more than `SETTLED` later is always a new fencing.
    """
    last_us, time_us = run[-1].time_us, event.time_us
    if time_us - last_us <= ROUNDING:
        return True
    if time_us - last_us > RETRY_PAUSE:
        return False
    has_rejoined = any_between(join_times(data, node), last_us + ROUNDING, time_us - ROUNDING)
    if not _ends_in_success(run):
        return not has_rejoined
    if event.program == STATUS_ONLY_PROGRAM and time_us - last_us > SETTLED:
        return False  # unlike a log, a status does not repeat a result later
    requests = _request_times(data, node)
    is_new_fencing = any_between(requests, last_us + 1, time_us) if requests else not fencing_succeeded(event)
    return not (is_new_fencing or has_rejoined) or time_us - last_us <= ONE_MOMENT


def _ends_in_success(run: list[TimedEvent]) -> bool:
    """Say whether the results in `run` end in a success, even if another request failed in the same moment."""
    end_us = run[-1].time_us
    return any(map(fencing_succeeded, between(run, end_us - ONE_MOMENT, end_us)))


def _build_fencing(data: ClusterData, node: str, run: list[TimedEvent], request: FenceRequest | None) -> Fencing:
    """Return the `Fencing` of `node` that the results in `run` describe; `request` led to the first result.

    The devices' answers and the agents' messages are taken from the time since the request. Without a request, they are
    taken from as far back as one fencing can last.
    """
    successes = [event for event in run if fencing_succeeded(event)]
    if successes:  # a failure after them only reports a request that the success had made needless
        run = between(run, START_OF_TIME, successes[-1].time_us)
    begin, end = run[0].time_us, run[-1].time_us
    since_us = request.time_us - ROUNDING if request else begin - one_fencing_us(data)
    near = timed_between(events_of(data, "fencing-device-result"), since_us, end + PROPAGATION_DELAY)
    devices = [event for event in distinct_events(near) if event.node == node]
    device_failures = [event for event in devices if not device_worked(event)]
    agents_began_us = since_us - CLOCK_SKEW if request else min(since_us, begin - fence_agent_run_us(data))
    agent_lines = fence_agent_messages_during(data, agents_began_us, end + ROUNDING, devices)
    failed = [event for event in run if not fencing_succeeded(event)]
    impossible = logged_about(data, node, begin - PROPAGATION_DELAY, end, "fencing-impossible")
    abandoned = logged_about(data, node, since_us, end, "fencing-abandoned")
    clients = [
        client_match
        for event in run
        if (client_match := _CLIENT.search(event.text)) and client_match["program"] not in _FENCERS
    ]
    is_external_client = bool(clients) and not any(match["program"] in _CLUSTER_CLIENTS for match in clients)
    done_us = _reset_us(data, node, devices, since_us, end) or end if successes else end
    by_hand = any(_MANUAL_CONFIRMER in f"{event.value} {event.reason}" for event in successes)
    return Fencing(
        node=node,
        begin_us=min(begin, done_us),
        end_us=done_us,
        succeeded=bool(successes),
        failed_tries=_count_failed_attempts(failed),
        results=tuple(sorted(run, key=lambda event: (fencing_succeeded(event) != bool(successes), -event.time_us))),
        devices=tuple(dict.fromkeys(event.value for event in (device_failures or devices) if event.value)),
        device_lines=tuple(device_failures),
        agent_lines=tuple(sorted(agent_lines, key=lambda event: event.kind == "fencing-plugin-failed")),
        fenced_by=None if by_hand else _fenced_by(successes),
        client=clients[0]["program"] if is_external_client and not by_hand else None,
        no_device=not device_failures and (bool(impossible) or any(_matches(event, _NO_DEVICE) for event in failed)),
        timed_out=any(_matches(event, _TIMED_OUT) for event in (*failed, *device_failures, *abandoned)),
        by_hand=by_hand,
        request=request,
        rejoined_us=None if successes else _rejoined_us(data, node, end),
    )


def _reset_us(data: ClusterData, node: str, devices: list[TimedEvent], since_us: int, result_us: int) -> int | None:
    """Return when a device really reset `node`, if the fencer's result at `result_us` came late; else None.

    `devices` are the devices' answers since `since_us`. The caller takes the returned time as the end of the fencing.

    - The node booted between a successful answer and the result: the time of the first successful answer.
    - The result had to wait for a new membership, and came over a second after the last successful answer: the time of
      that answer.
    """
    resets = [answer.time_us for answer in devices if device_worked(answer) and answer.time_us < result_us]
    boot = next_boot(data, node, max(result_us - one_fencing_us(data), since_us))
    if boot and boot.time_us < result_us and resets and resets[0] < boot.time_us:
        return resets[0]
    is_late = resets and result_us - resets[-1] > ROUNDING and follows_new_membership(data, result_us)
    return resets[-1] if is_late else None


def follows_new_membership(data: ClusterData, time_us: int) -> bool:
    """Say whether corosync formed a new membership just before `time_us`.

    corosync delivers no message while it forms one.
    """
    return bool(between(events_of(data, "membership"), time_us - CLOCK_SKEW, time_us))


def _request_of(data: ClusterData, node: str, result_us: int) -> FenceRequest | None:
    """Return the last request to fence `node` before `result_us`; None if that request is too old to be the cause.

    It is too old if its last repeat lies further back than both the pause between retries and an agent's run.
    """
    requests = fence_requests(data).get(node, [])
    until_us = result_us if result_us % ROUNDING else result_us + ROUNDING  # a time in whole seconds is rounded down
    index = bisect_right(requests, until_us, key=lambda request: request.time_us)
    if index and result_us - requests[index - 1].last_us <= max(RETRY_PAUSE, fence_agent_run_us(data)):
        return requests[index - 1]
    return None


def _rejoined_us(data: ClusterData, node: str, result_us: int) -> int | None:
    """Return when `node` rejoined after a fencing that failed at `result_us`, but no time earlier than that.

    The node may have joined after the last request, and before the failure was reported.
    """
    request_times = _request_times(data, node)
    index = bisect_right(request_times, result_us - ROUNDING)
    is_recent = index and result_us - request_times[index - 1] <= one_fencing_us(data)
    away_us = request_times[index - 1] + ROUNDING if is_recent else result_us
    back_us = _next_join_us(data, node, away_us)
    return back_us and max(back_us, result_us)


def _next_join_us(data: ClusterData, node: str, time_us: int) -> int | None:
    times = join_times(data, node)
    index = bisect_right(times, time_us)
    return times[index] if index < len(times) else None


def _count_failed_attempts(failed: list[TimedEvent]) -> int:
    """Return how many attempts failed; every daemon on every node logs each attempt."""
    counts = Counter((event.writer, event.program, event.value, event.operation) for event in failed)
    return max(counts.values(), default=0)


def device_worked(answer: Event) -> bool:
    """Say whether the answer of a fence device is a success."""
    return fencing_succeeded(answer) if answer.rc is None else answer.rc == 0


def _fenced_by(successes: list[TimedEvent]) -> str | None:
    """Return the node that carried out the fencing, if one of the results `successes` names that node."""
    executors = [event.value for event in successes if event.value and " " not in event.value]
    executors += [event.reason.split()[0] for event in successes if event.reason and " on behalf of " in event.reason]
    return next(iter(executors), None)


def _matches(event: Event, pattern: re.Pattern[str]) -> bool:
    return any(pattern.search(text) for text in (event.status, event.reason, event.text) if text)
