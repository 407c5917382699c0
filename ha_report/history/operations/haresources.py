"""Failed resource scripts of Heartbeat without Pacemaker, with the agents' errors.

The scripts in /etc/ha.d/resource.d name the resource after the script and its address or device, as in
"IPaddr_172.30.105.201" (heartbeat/resource.d of resource-agents).  ResourceManager logs which script failed (heartbeat/lib).
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import COMPLETE, Event, FailedOperation, Source
from ha_report.cluster.time_order import follows_within, untimed_first
from ha_report.cluster.time_tolerances import USUAL_TIMEOUT
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.history.operations.haresources_results import resource_name

_TARGET = lazy_compile(r"_(?P<target>\d+\.\d+\.\d+\.\d+(?:/\S*)?|/\S+)$")
_FAILED_SCRIPT = lazy_compile(r"due to failure of (?P<script>[^\s:]+)(?:::(?P<arguments>\S+))?")
_MAX_LINES_APART = 5  # between an agent's errors and the result, if the lines have no time


class FailedScript(NamedTuple):
    """A failed run of a resource script."""

    name: str  # "Filesystem", "drbddisk"
    target: str | None  # the address or device that it is for
    node: str | None
    complaints: tuple[Event, ...]  # errors of its agent, in order
    results: tuple[Event, ...]  # lines of ResourceManager about it
    request: Event | None = None  # the line in which ResourceManager ran it

    @property
    def first(self) -> Event:
        """Return the first line about the failure."""
        return (*self.complaints, *self.results)[0]


def is_from_haresources_script(event: Event) -> bool:
    """Say whether a line comes from an agent that was run by a resource script, not by Pacemaker."""
    if event.program is None or event.resource is None:
        return False
    return event.resource.startswith(f"{_agent_of(event)}_") and _TARGET.search(event.resource) is not None


def _agent_of(event: Event) -> str:
    """Return the name of the agent that logged `event`.  A script logs the result under the agent's whole path."""
    return (event.program or "").rpartition("/")[2]


def _log_order(event: Event) -> tuple[int, str, int]:
    return untimed_first(event), event.file, event.line


@per_cluster
def failed_scripts(data: ClusterData) -> list[FailedScript]:
    """Return the resource scripts that failed, in order of time."""
    lines = [event for event in events_of(data, "agent-error") if is_from_haresources_script(event)]
    results = events_of(
        data, "resource-script-failed", "resource-script-not-compliant", "resources-given-up", "stop-failed"
    )
    by_line = {(result.file, result.line): result for result in results}
    # Errors just before the result of a script may have been copied without their program.
    if results:
        lines += (event for event in events_of(data, "daemon-warning") if event.program is None)
    ordered = sorted([*lines, *results], key=_log_order)
    scripts = grouped(ordered, lambda event: (_script_of(event, by_line), event.writer))
    return [
        _build_failed_script(data, name, node, run)
        for (name, node), events in scripts.items()
        if name is not None
        for run in in_runs(events, lambda run, event: follows_within(run[-1], event, USUAL_TIMEOUT))
    ]


def script_failures(data: ClusterData) -> Iterator[FailedOperation]:
    """Yield the failed starts of scripts whose resource the log names.  A log without host names gives no node."""
    for script in failed_scripts(data):
        result = next((event for event in script.results if event.rc is not None), None)
        if result and script.request and script.request.operation == "start":
            yield FailedOperation(
                resource=resource_name(script.request),
                agent=None,
                operation="start",
                interval_ms=0,
                node=script.node,
                call=None,
                rc=None,  # it need not be an OCF code, and has none of the effects that Pacemaker gives those
                rc_text=result.text,
                status=COMPLETE,
                exit_reason=None,
                time=utc(result.time_us),
                sources=tuple(Source(event.file, event.line) for event in (*script.results, *script.complaints)),
            )


def is_started_again(data: ClusterData, failed: FailedScript) -> bool:
    """Say whether the script `failed` was later asked to start on the same node, and not asked to stop since."""
    requests = [
        event
        for event in events_of(data, "resource-script")
        if event.writer == failed.node
        and event.operation in ("start", "stop")
        and event.value_text.partition(" ")[0] == failed.name
    ]
    last = max([failed.first, *requests], key=_log_order)
    return last is not failed.first and last.operation == "start"


def _script_of(event: Event, results: dict[tuple[str, int], Event]) -> str | None:
    """Return the script that a line is about.  `results` are the lines of ResourceManager, by file and line number."""
    if event.kind == "agent-error":
        return _agent_of(event)
    if event.kind == "daemon-warning":  # it names no program, so it belongs to the next result below it
        for distance in range(1, _MAX_LINES_APART + 1):
            if following := results.get((event.file, event.line + distance)):
                return _script_of(following, results)
        return None
    if match := _FAILED_SCRIPT.search(event.value_text):
        return match["script"]
    if event.kind == "resource-script-not-compliant":
        return event.value_text.partition("::")[0] or None
    if event.kind != "resource-script-failed":
        return None
    return event.value_text.rpartition("/")[2] or None


def _last_request(data: ClusterData, name: str, results: tuple[Event, ...]) -> Event | None:
    """Return the last line that runs the script `name` above the first failure in `results`."""
    first = next((event for event in results if event.kind == "resource-script-failed"), None)
    if first is None:
        return None
    last_request = None
    for event in events_of(data, "resource-script"):
        is_above_result = event.file == first.file and event.line < first.line
        if is_above_result and event.value_text.partition(" ")[0] == name:
            last_request = event
    return last_request


def _build_failed_script(data: ClusterData, name: str, node: str | None, run: list[Event]) -> FailedScript:
    complaints = tuple(event for event in run if event.kind in ("agent-error", "daemon-warning"))
    results = tuple(event for event in run if event not in complaints)
    return FailedScript(
        name=name,
        target=next(_targets(run), None),
        node=node,
        complaints=complaints,
        results=results,
        request=_last_request(data, name, results),
    )


def _targets(run: list[Event]) -> Iterator[str]:
    """Yield the addresses or devices that the lines in `run` name as the script's target."""
    for event in run:
        if event.resource and (target_match := _TARGET.search(event.resource)):
            yield target_match["target"]
        if (match := _FAILED_SCRIPT.search(event.value_text)) and match["arguments"]:
            yield match["arguments"].split("::")[0]
