"""What the resource scripts of Heartbeat without Pacemaker show of the states of resources.

ResourceManager logs each script before it runs it, and afterwards only a failure.  It runs those of a group one by one.
Source: heartbeat/lib/ResourceManager.in of Heartbeat.

So a start or stop counts as successful if the next *step*, ResourceManager's next line on that node, is not its
failure.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    TimeIndex,
    distinct_events,
    events_of,
    logged_about,
    logged_by,
    timed_between,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_order import follows_within
from ha_report.cluster.time_tolerances import CLUSTER_REACTION, LONG_TIMEOUT, ONE_MOMENT, SETTLED
from ha_report.common.time_bounds import is_later, last_of
from ha_report.history.coverage.collected_period import recorded_period
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import Observation, State

_ADDRESS_SCRIPTS = ("IPaddr", "IPaddr2", "IPv6addr")
_END_KINDS = ("resources-acquired", "resources-released", "standby-done", "takeover-done")
_STEP_KINDS = ("resource-script", "resource-script-failed", "group-acquiring", "group-releasing", *_END_KINDS)


@per_cluster
def script_observations(data: ClusterData) -> list[Observation]:
    """Return the result of each start and stop whose node is known."""
    steps = distinct_events(events_of(data, *_STEP_KINDS))
    return [
        _result(data, node, request, following)
        for node, own in grouped(steps, lambda step: step.writer).items()
        for request, following in zip(own, [*own[1:], None], strict=True)
        if node and request.kind == "resource-script" and request.operation in ("start", "stop")
    ]


def takeover_starts(data: ClusterData, dead: TimedEvent, seen_us: int) -> list[Observation]:
    """Return the starts with which a node took over after logging `dead`, the line that declares the peer dead.

    `seen_us` is when the peer was last seen alive. Return none unless the peer held resources.
    """
    dead_us = dead.time_us
    if logged_about(data, dead.node, dead_us, dead_us + ONE_MOMENT, "dead-node-was-idle"):
        return []
    done = logged_by(data, dead.writer, dead_us, dead_us + LONG_TIMEOUT, "takeover-done")
    if not done or logged_by(data, dead.writer, seen_us, dead_us, "stack-started"):
        return []
    starts = _starts_of_stopped(data).overlapping(dead_us, done[0].time_us)
    return [start for start in starts if start.node == dead.writer]


@per_cluster
def _starts_of_stopped(data: ClusterData) -> TimeIndex[Observation]:
    """Return the starts of resources that were not running yet.

    Heartbeat repeats a start unless the script's status says "running".
    """
    by_place = grouped(script_observations(data), lambda result: (result.resource, result.node))
    starts = (
        result
        for results in by_place.values()
        for before, result in zip([None, *results], results, strict=False)
        if result.operation == "start" and not (before and before.state is State.RUNNING)
    )
    return TimeIndex(starts, lambda start: (start.time_us or END_OF_TIME, start.time_us or END_OF_TIME))


def resource_name(request: Event) -> str:
    """Return the name of the resource in a script's `request`, in the agent's form: "IPaddr2_192.0.2.7"."""
    script, *arguments = request.value_text.split()
    if script in _ADDRESS_SCRIPTS:
        arguments = [address.partition("/")[0] for address in arguments[:1]]
    elif script == "Filesystem":
        arguments = arguments[:1]
    return "_".join([script, *arguments]).replace(":", "_")  # a colon would begin the number of an instance


def _result(data: ClusterData, node: str, request: Event, following: Event | None) -> Observation:
    """Return the resource's state after the start or stop `request` on `node`, judging by the `following` step.

    - No step follows, and nothing shows that the script ended: possibly running.
    - `following` reports that this script failed: possibly running, with a failure as the cause.
    - Otherwise the script succeeded: stopped after a stop, and running after a start.
    """
    unanswered = Observation(
        time_us=request.time_us,
        resource=resource_name(request),
        node=node,
        state=State.POSSIBLY_RUNNING,
        source=Source(request.file, request.line),
        is_logged=True,
    )
    if following is None and not (_has_log_after(data, request) or _was_handed_over(data, request)):
        return unanswered
    result = unanswered._replace(operation=request.operation)
    if following and _is_failure_of(following, request):
        source = Source(following.file, following.line)
        return result._replace(time_us=following.time_us, source=source, cause=PeriodCause.FAILURE)
    if request.operation == "stop":
        return result._replace(state=State.STOPPED, cause=_cause_of_handover(data, node, request))
    if following and _ends_start(following, request):
        result = result._replace(time_us=following.time_us)
    return result._replace(state=State.RUNNING, role="Started")


def _has_log_after(data: ClusterData, request: Event) -> bool:
    """Say whether the log goes on for long enough after `request` to show a failure."""
    files = (file for file in data.inputs if file.path == request.file)
    ends_us = (last_of(file.last_time_us, recorded_period(data, file).end_us) for file in files)
    return request.time_us is not None and is_later(next(ends_us, None), request.time_us + SETTLED)


def _was_handed_over(data: ClusterData, request: Event) -> bool:
    """Say whether the other node began to take over after the stop `request`, which proves that all stops had ended."""
    if request.operation != "stop" or request.time_us is None:
        return False
    return bool(logged_about(data, request.writer, request.time_us, request.time_us + LONG_TIMEOUT, "standby-taking"))


def _is_failure_of(step: Event, request: Event) -> bool:
    script = step.value_text.rpartition("/")[2]
    return step.kind == "resource-script-failed" and script == request.value_text.split()[0]


def _ends_start(step: Event, request: Event) -> bool:
    """Say whether `step` dates the end of the start `request`: as the next start, or the end of the whole handover."""
    is_next = step.kind in _END_KINDS or (step.operation == "start" and step.pid == request.pid)
    return is_next and follows_within(request, step, LONG_TIMEOUT)


def _cause_of_handover(data: ClusterData, node: str, stop: Event) -> PeriodCause | None:
    """Return why `node` handed resources over with `stop`: PLACEMENT if Heartbeat decided, REQUEST if a person did.

    Heartbeat itself hands over only the "foreign" or "local" resources, to fail back or after a failed start. A
    handover of "all" is by ipfail if the nodes' counts of ping nodes had just differed, and else by a person. The
    result is None without a handover, or if the log begins too late to rule out ipfail.
    """
    if stop.time_us is None:
        return None
    requests = logged_about(data, node, stop.time_us - CLUSTER_REACTION, stop.time_us, "standby-asked")
    if not requests:
        return None
    asked_us = requests[-1].time_us
    counts = timed_between(events_of(data, "ping-nodes"), asked_us - SETTLED, asked_us)
    if requests[-1].value != "all" or (counts and counts[-1].reason != "balanced"):
        return PeriodCause.PLACEMENT
    return PeriodCause.REQUEST if coverage_of(data).is_logged(node, asked_us - SETTLED) else None
