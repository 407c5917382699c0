"""Builds the `Trouble` to investigate for a failed operation, a failed fencing or a daemon's error."""

from collections.abc import Iterable, Mapping

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.service_names import service_names
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import SETTLED, SIGN_TO_FAILURE
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.evidence.troubles.model import NO_RESOURCE, Trouble, TroubleKind
from ha_report.facts.model import ids_of
from ha_report.facts.of_failures import failed_facts
from ha_report.history.final_resources import final_resources
from ha_report.history.later_recovery import cluster_recovered_after
from ha_report.history.nodes.fence_agent_messages import agent_or_device_of
from ha_report.history.operations.failed_and_healthy_periods import new_lines_of_agent, period_of
from ha_report.history.operations.failed_fence_devices import fence_agent_messages_of
from ha_report.history.operations.model import Failure
from ha_report.history.run_intervals import RunInterval, run_intervals_of
from ha_report.results.command import Blank

UNKNOWN_FENCE_AGENT = "stonith:fence_unknown"
_AGENT_SCRIPT = lazy_compile(r"/resource\.d/+[\w.-]+/+([\w.-]+)")


@per_cluster
def trouble_of_failure(data: ClusterData, failure: Failure) -> Trouble:
    """Return the trouble of a failed operation."""
    reports = new_lines_of_agent(data, failure)
    agent = failure.agent or _agent_in(reports)
    reasons = tuple(filter(None, [failure.reason]))
    if failure.is_fence_device and failure.operation != "stop":
        reports = fence_agent_messages_of(data, failure)
        agent = _fence_agent(data, failure.resource, reports)
        reasons += tuple(filter(None, [failure.first.rc_text]))
    return Trouble(
        kind=TroubleKind.FENCING if failure.is_fence_device else TroubleKind.OPERATION,
        resource=failure.resource,
        node=failure.node,
        time_us=failure.time_us,
        period=period_of(data, failure),
        agent=agent,
        speakers=service_names(data, failure.resource, agent, failure.operation),
        reasons=reasons,
        reports=reports,
        lasts=_is_ongoing(data, failure),
        failure=failure,
        facts=ids_of(failed_facts(data).get(failure)),
    )


def _agent_in(lines: Iterable[Event]) -> str | None:
    """Return the agent that the lines name: as their program, or by the path of its script in an error of the shell."""
    programs = [line.program for line in lines if line.kind == "agent-error" and line.program]
    scripts = [match[1] for line in lines if (match := _AGENT_SCRIPT.search(line.text))]
    return next(iter((*programs, *scripts)), None)


def _is_ongoing(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource has not run on the node since it failed there."""
    last = failure.operations[-1].time
    if failure.node in final_resources(data).location(failure.resource).running:
        return False
    return last is None or _last_starts(data, failure.resource).get(failure.node, 0) <= microseconds(last)


@per_cluster
def _last_starts(data: ClusterData, resource: str) -> dict[str | None, int]:
    return {run.node: run.begin_us for run in run_intervals_of(data, resource) if not _only_precedes_stop(run)}


def _only_precedes_stop(run: RunInterval) -> bool:
    """Say whether a run is only the time between a demotion and a stop.  Agents also demote a server that is dead."""
    is_brief = run.end_us is not None and run.end_us - run.begin_us < SETTLED
    return run.first.operation == "demote" and is_brief


def trouble_of_fencing(
    data: ClusterData,
    reports: Iterable[Event],
    device: str | None,
    node: str | None,
    target: str | None = None,
    reasons: Iterable[str | None] = (),
    *,
    time_us: int | None,
    facts: tuple[str, ...] = (),
    context: tuple[str, ...] = (),
) -> Trouble:
    """Return the trouble of a fence device that `node` used to fence `target`; `reasons` are those of daemons."""
    lines = tuple(sorted(reports, key=lambda event: event.kind == "fencing-plugin-failed"))  # bare codes last
    named = {"operation": "fencing", "resource": device or Blank("DEVICE")}
    if target:
        named["plug"] = target
    agent = _fence_agent(data, device, lines)
    return Trouble(
        TroubleKind.FENCING,
        device or NO_RESOURCE,
        node,
        time_us,
        agent=agent,
        reasons=tuple(filter(None, reasons)),
        reports=lines,
        named=named,
        facts=facts,
        context=context,
    )


def _fence_agent(data: ClusterData, device: str | None, lines: Iterable[Event]) -> str:
    """Return the agent of a fence device as symptoms name it; an unknown agent matches only the generic symptoms."""
    names = (name for event in lines if (name := agent_or_device_of(event)) and name != device)
    configured = agent_type(agent_of(data, device)) if device else None
    program = configured or next(names, "")
    if program.startswith(("fence_", "external/")):
        return f"stonith:{program}"
    return UNKNOWN_FENCE_AGENT


def trouble_of_reports(
    data: ClusterData,
    kind: TroubleKind,
    reports: Iterable[Event],
    named: Mapping[str, str],
    agent: str | None = None,
    *,
    facts: tuple[str, ...] = (),
    context: tuple[str, ...] = (),
) -> Trouble:
    """Return the trouble that a daemon, systemd or a script reports.  systemd's lines count as those of the unit."""
    first, *_ = lines = tuple(reports)
    unit = first.value_text.removesuffix(".service") if first.program == "systemd" else None
    speaker = unit or agent or first.program
    speakers = frozenset({speaker.lower()}) if speaker else frozenset()
    period = None
    if first.time_us is not None:
        period = TimeRange(first.time_us - SIGN_TO_FAILURE, first.time_us)
    has_recovered = cluster_recovered_after(data, Source(lines[-1].file, lines[-1].line), lines[-1].time_us)
    return Trouble(
        kind=kind,
        resource=NO_RESOURCE,
        node=first.writer,
        time_us=first.time_us,
        period=period,
        agent=agent,
        speakers=speakers,
        reports=lines,
        named={"time": format_time(first.time_us), **named},
        lasts=False if has_recovered else None,
        facts=facts,
        context=context,
    )
