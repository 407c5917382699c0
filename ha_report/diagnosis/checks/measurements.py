"""Checks measured times: the durations of operations against their timeouts, and pauses against the token timeout."""

from collections.abc import Iterable, Iterator
from math import inf
from statistics import median
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import stack_facts
from ha_report.cluster.event_lookups import between, distinct_events, events_of, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, OcfRc, Source, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.diagnosis.advice import cluster_daemons, set_timeout, system
from ha_report.diagnosis.checks.cluster import devices, format_seconds, primitives, timeout_ms, token_ms
from ha_report.diagnosis.checks.verdicts import PASSED, MissingInput, Verdicts, Violation, Words, check
from ha_report.evidence.waited.slow_runs import SlowRun, lasting_wait, slow_runs
from ha_report.evidence.waited.wait_words import awaited
from ha_report.files.recorder_format import TICK_S
from ha_report.history.nodes.signs_of_life import pause_ms
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.values import whole_number
from ha_report.placement.cib_at_time import latest_cib

NEAR_LIMIT_SHARE = 0.75  # corosync also warns at this share of the token timeout
_DURATION = lazy_compile(r"(?:exec-time:|execution time )((?:[\d.]{1,15}(?:ms|s|m|h)?){1,4})")
_DURATION_PART = lazy_compile(r"(\d+(?:\.\d+)?)(ms|s|m|h)?")
_UNITS_MS = {"ms": 1, "s": 1000, "": 1000, "m": 60_000, "h": 3_600_000}
_THRESHOLD = lazy_compile(r"threshold is (\d{1,9}(?:\.\d+)?) ms")  # 80 % of the token timeout: exec/main.c of corosync
_NO_PAUSE = lazy_compile("consensus|Dispatch function")
_COROSYNC_LOGS = ("corosync.log", "syslog", "messages", "journal")  # a quiet corosync has no line in them
_OPERATIONS = ("start", "stop", "monitor", "promote", "demote", "migrate_to", "migrate_from")


class _Run(NamedTuple):
    """An operation that has ended."""

    time_us: int | None
    node: str | None
    resource: str
    operation: str
    call: int | None
    duration_ms: float
    interval_ms: int | None
    source: Source
    has_succeeded: bool = False


class Measurement(NamedTuple):
    """How long an operation ran, or a node paused."""

    time_us: int | None
    node: str | None
    seconds: float
    limit_s: float  # the operation's timeout now, the token timeout, or Heartbeat's deadtime
    source: Source
    resource: str = ""  # "" for a pause
    operation: str = ""

    @property
    def share(self) -> float:
        """The part of its limit that it took."""
        if self.limit_s:
            return self.seconds / self.limit_s
        return inf if self.seconds else 0


@per_cluster
def durations_of(data: ClusterData) -> list[Measurement]:
    """Return each operation of a configured resource whose duration a log, the CIB or the recorder has, in order."""
    configured = {resource.id: resource for resource in (*primitives(data), *devices(data))}
    runs: dict[tuple[object, ...], _Run] = {}
    for run in (*_logged_runs(data), *_runs_in_cib(data)):
        if run.resource in configured and run.operation in _OPERATIONS:
            runs.setdefault((run.node, run.resource, run.operation, run.call, run.duration_ms // 1000), run)
    logged = {key[:3] for key in runs}
    for run, _ in _recorded_runs(data):
        if run.operation == "monitor" or run[1:4] not in logged:  # Pacemaker logs no run of a monitor but the first
            runs[run.source] = run
    durations = []
    for run in runs.values():
        limit_s = timeout_ms(data, configured[run.resource], run.operation, run.interval_ms) / 1000
        durations.append(
            Measurement(run.time_us, run.node, run.duration_ms / 1000, limit_s, run.source, run.resource, run.operation)
        )
    return sorted(durations, key=time_or_end)


def is_usually_near_limit(data: ClusterData, resource: str, operation: str, limit_ms: int) -> bool:
    """Say whether the good runs of an operation take most of a timeout."""
    return _usual_durations_ms(data).get((resource, operation), -1) >= NEAR_LIMIT_SHARE * limit_ms


@per_cluster
def _usual_durations_ms(data: ClusterData) -> dict[tuple[str, str], float]:
    good = (run for run in (*_logged_runs(data), *_runs_in_cib(data)) if run.has_succeeded)
    groups = grouped(good, lambda run: (run.resource, run.operation))
    return {key: median(run.duration_ms for run in runs) for key, runs in groups.items()}


@per_cluster
def _recorded_runs(data: ClusterData) -> list[tuple[_Run, SlowRun]]:
    """Return the slow runs that the recorder saw.  Each ended within a tick before the line that says so."""
    runs = []
    resources = list(primitives(data))
    for node in dict.fromkeys(file.node for file in data.recorder_files):
        for slow in slow_runs(data, node):
            line = slow.heading
            name = next((resource.id for resource in resources if slow.is_of(resource.id, resource.agent)), None)
            seconds = max(line.number("age") - TICK_S, slow.looks[-1].heading.number("age"))
            if name and slow.operation in _OPERATIONS:
                interval_ms = round(line.number("interval") * 1000)
                runs.append(
                    (
                        _Run(line.time_us, node, name, slow.operation, None, seconds * 1000, interval_ms, line.source),
                        slow,
                    )
                )
    return runs


def _recorded_wait(data: ClusterData, duration: Measurement) -> tuple[str | None, list[Source]]:
    """Return what the run with this `duration` waited for, and the lines that show it."""
    for run, slow in _recorded_runs(data):
        begin_us, end_us = slow.span
        is_same = run[1:4] == (duration.node, duration.resource, duration.operation) or run.source == duration.source
        is_then = duration.time_us is not None and begin_us - 2 * TICK_S * SECOND <= duration.time_us <= end_us
        if is_same and is_then and (wait := lasting_wait(slow.looks)):
            return awaited(wait), [line.source for line in wait.lines]
    return None, []


def _logged_runs(data: ClusterData) -> Iterator[_Run]:
    """Yield the runs in the logs.  Pacemaker 1.0 logs no duration, but the beginning and the end."""
    start_times: dict[tuple[object, ...], int | None] = {}
    for event in events_of(data, "operation-started", "operation-ended"):
        key = event.node, event.resource, event.operation, event.call
        if event.kind == "operation-started":
            start_times[key] = event.time_us
        elif (
            event.resource
            and event.operation
            and (duration_ms := _duration_ms(event, start_times.pop(key, None))) is not None
        ):
            name, source = base_name(event.resource), Source(event.file, event.line)
            yield _Run(
                event.time_us,
                event.node,
                resource=name,
                operation=event.operation,
                call=event.call,
                duration_ms=duration_ms,
                interval_ms=None,
                source=source,
                has_succeeded=event.rc == OcfRc.OK,
            )


def _duration_ms(event: Event, begin_us: int | None) -> float | None:
    if match := _DURATION.search(event.text):
        return round(sum(float(number) * _UNITS_MS[unit] for number, unit in _DURATION_PART.findall(match[1])))
    is_timed = event.operation != "monitor" and event.rc is not None  # a monitor has one call for all its runs
    if is_timed and event.time_us and begin_us:
        return (event.time_us - begin_us) / 1000
    return None


def _runs_in_cib(data: ClusterData) -> Iterator[_Run]:
    """Yield the last runs in the history of the CIB."""
    cib = latest_cib(data)
    if not cib:
        return
    for (node, name), history in cib.cluster.histories.items():
        for entry in children(history, "lrm_rsc_op"):
            call, duration_ms, interval_ms, changed = (
                whole_number(entry.attrib.get(key)) for key in ("call-id", "exec-time", "interval", "last-rc-change")
            )
            if cib and duration_ms is not None and duration_ms >= 0:
                time_us = changed * SECOND if changed and 0 < changed < 1 << 32 else None
                operation, source = entry.attrib.get("operation", ""), Source(cib.file, entry.line)
                yield _Run(
                    time_us,
                    node,
                    resource=base_name(name),
                    operation=operation,
                    call=call,
                    duration_ms=duration_ms,
                    interval_ms=interval_ms,
                    source=source,
                    has_succeeded=entry.attrib.get("rc-code") == "0",
                )


@per_cluster
def pauses_of(data: ClusterData) -> list[Measurement]:
    """Return each pause in which a node stalled or waited for the others, if the limit is known, in order."""
    pauses = (
        Measurement(
            event.time_us, event.writer, pause_ms(event) / 1000, limit_ms / 1000, Source(event.file, event.line)
        )
        for event in _pauses(data)
        if (limit_ms := _limit_ms(data, event))
    )
    return sorted(pauses, key=time_or_end)


def _pauses(data: ClusterData) -> list[Event]:
    events = events_of(data, "process-paused", "token-lost", "late-heartbeat")
    measured = [event for event in events if pause_ms(event) > 0 and not _NO_PAUSE.search(event.text)]
    return distinct_events(event for event in measured if not _ends_in_loss(data, event))


def _ends_in_loss(data: ClusterData, event: Event) -> bool:
    """Say whether a node waited for the token because another one was gone."""
    if event.kind != "token-lost" or event.time_us is None:
        return False
    end_us = event.time_us + round(pause_ms(event) * 1000) + SECOND
    after = between(events_of(data, "token-lost"), event.time_us, end_us)
    return any("processor failed" in other.text for other in after)


def _limit_ms(data: ClusterData, event: Event) -> float | None:
    if event.kind == "late-heartbeat":
        return _deadtime_ms(data)
    threshold = _THRESHOLD.search(event.text)
    if token := _token_ms(data):
        return token
    return float(threshold[1]) / 0.8 if threshold else None


_token_ms = per_cluster(token_ms)


@per_cluster
def _deadtime_ms(data: ClusterData) -> float | None:
    return next((facts.deadtime_s * 1000 for facts in reversed(stack_facts(data)) if facts.deadtime_s), None)


def tightest_first(measurements: Iterable[Measurement]) -> list[list[Measurement]]:
    """Group `measurements` by operation, and pauses by node; groups and members nearest to their limit come first."""
    ordered = sorted(measurements, key=lambda each: each.share, reverse=True)
    return list(grouped(ordered, lambda each: (each.resource, each.operation) if each.resource else each.node).values())


def _near_their_limit(measurements: Iterable[Measurement]) -> Iterator[tuple[Measurement, list[Source], int]]:
    """For each group with measurements near the limit, yield the worst, the sources of the worst three, and their number."""
    for near in tightest_first(each for each in measurements if each.share >= NEAR_LIMIT_SHARE):
        yield near[0], [each.source for each in near[:3]], len(near)


@check("durations")
def _check_durations(data: ClusterData) -> Verdicts:
    durations = durations_of(data)
    if durations:
        yield PASSED
    else:
        yield MissingInput("pacemaker.log" if primitives(data) else "cib.xml")
    for worst, sources, _ in _near_their_limit(durations):
        name, operation = worst.resource, worst.operation
        advised_s = round(2 * max(worst.seconds, worst.limit_s))
        kind = "near" if worst.share < 1 else "over"
        interval_s = None if operation == "monitor" else 0
        thing, wait_sources = _recorded_wait(data, worst)
        yield Violation(
            "waited" if thing else kind,
            [*wait_sources, *sources],
            () if thing else set_timeout(data, name, operation, interval_s, advised_s),
            thing=thing,
            resource=name,
            operation=operation,
            seconds=format_seconds(worst.seconds * 1000),
            timeout=format_seconds(worst.limit_s * 1000),
        )


@check("pauses")
def _check_pauses_near_token(data: ClusterData) -> Verdicts:
    pauses = pauses_of(data)
    logs = (entry.path.rpartition("/")[2] for entry in data.inputs if entry.is_log)
    has_log = any(name.startswith(_COROSYNC_LOGS) for name in logs) or any(
        event.program.startswith(("corosync", "heartbeat")) for event in data.event_rows if event.program
    )
    if len(pauses) < len(_pauses(data)):
        yield MissingInput("corosync.conf")
    elif has_log:
        yield PASSED
    else:
        yield MissingInput("corosync.log")
    for worst, sources, count in _near_their_limit(pauses):
        node = worst.node
        steps = [system.UPTIME.on(node), cluster_daemons.KERNEL_MESSAGES.on(node)]
        times: Words = {
            "seconds": format_seconds(worst.seconds * 1000),
            "limit": format_seconds(worst.limit_s * 1000),
        }
        yield Violation("near", sources, steps, node=node, count=count, **times)
