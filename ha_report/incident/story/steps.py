"""The story of an incident, step by step: one plain sentence for each failure, move, fencing or change of a node.

A step summarises many lines of many files.
"""

from collections.abc import Iterator

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import failure_timeout_of
from ha_report.incident.event_lookups import distinct_events, events_of
from ha_report.incident.history.boot_ends import Ending, boot_ends
from ha_report.incident.history.downtime import DOWN, Gap, downtime
from ha_report.incident.history.last_state import state_before
from ha_report.incident.history.model import Cause
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.stays import doubles_during, moves, placement
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, OcfRc, Source, base_name
from ha_report.incident.nodes.fencing import Fencing, fencings, worked
from ha_report.incident.nodes.lost_nodes import departures
from ha_report.incident.nodes.partitions import partitions
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import answer_text, reported_reason
from ha_report.incident.operations.failures import agent_message, failures, lines_of_agent, sources_of
from ha_report.incident.phrases import clock, listed
from ha_report.incident.story.condensed import condensed
from ha_report.incident.story.step import Step, in_order
from ha_report.times import SECOND

_USAGE = when_used(r"\s*-{1,2}\w")  # the usage of a command that the agent called with wrong options
_ROLE = when_used(r"\bStarted (?=\S)")  # "Started node01 -> node02", as in Pacemaker 1.0
_PLANS = {"Move": "planned-move", "Migrate": "planned-move", "Recover": "planned-recovery"}


def steps(incident: Incident) -> list[Step]:
    """Return the steps of the incident in order of time, those without a time last."""
    found = [
        *_node_steps(incident),
        *_ends_of_boots(incident),
        *(_failed(incident, failure) for failure in failures(incident)),
        *_result_steps(incident),
        *_unlogged_moves(incident),
        *_downtime_steps(incident),
        *map(_fencing, fencings(incident)),
        *_partition_steps(incident),
        *_other_steps(incident),
    ]
    return condensed(in_order(found), begins_with_start=bool(events_of(incident, "stack-started")))


def _failed(incident: Incident, failure: Failure) -> Step:
    key = "timed-out" if failure.timed_out else "failed-often" if failure.count > 1 else "failed"
    key = key if failure.has_result else "agent-error"
    words = {
        "node": failure.node or "?",
        "operation": failure.operation,
        "resource": failure.first.resource,
        "count": str(failure.count),
        "why": _why(incident, failure),
    }
    return Step(failure.time_us, failure.node, key, words, next(iter(sources_of(failure)), None))


def _why(incident: Incident, failure: Failure) -> str:
    """Return the agent's reason, else its return code."""
    if failure.rc == OcfRc.NOT_RUNNING:
        return failure.first.rc_text or "not running"
    reason = reported_reason(incident, failure)
    if reason and _USAGE.match(reason):
        texts = [agent_message(event).rstrip(".") for event in lines_of_agent(incident, failure)]
        reason = next((text for text in reversed(texts) if text and not _USAGE.match(text)), None)
    if reason:
        return reason
    answer = answer_text(failure).replace(" (", ", ").rstrip(")")  # the sentence itself has brackets
    return answer if failure.rc is None else f"rc {answer}"


def _result_steps(incident: Incident) -> Iterator[Step]:
    """Yield successful starts, stops and changes of role."""
    keys = {"start": "started", "stop": "stopped", "promote": "promoted", "demote": "demoted"}
    ran = {(stay.resource, stay.node) for stay in placement(incident)}
    for result in history_of(incident).results:
        if result.cause == Cause.FAILURE or result.operation not in keys:
            continue
        if result.operation == "stop" and (result.resource, result.node) not in ran:
            continue  # the cluster also stops resources that never ran there
        words = {"resource": result.resource, "node": result.node}
        yield Step(result.time_us, result.node, keys[result.operation], words, result.source)


def _step(event: Event, key: str, words: dict[str, str]) -> Step:
    return Step(event.time_us, event.node or event.writer, key, words, Source(event.file, event.line))


def _unlogged_moves(incident: Incident) -> Iterator[Step]:
    """Yield the starts and moves that no log shows: as a CIB records them, or between two statuses."""
    logged = {result.source for result in history_of(incident).results}
    for name in history_of(incident).periods:
        for before, after in moves(incident, name):
            words = {"resource": name, "source": before.node, "node": after.node}
            if after.source in logged:
                continue
            if after.first.is_exact:
                yield Step(after.begin_us, after.node, "moved", words, after.source)
            else:
                times = {"begin": clock(before.end_us or before.begin_us), "end": clock(after.begin_us)}
                yield Step(after.begin_us, after.node, "seen-elsewhere", words | times, after.source)


def _downtime_steps(incident: Incident) -> Iterator[Step]:
    """Yield how long resources were down."""
    for gap in downtime(incident):
        if gap.end_us is None:
            key = "down-for-good" if gap.kind == DOWN else "not-seen"
            yield Step(gap.begin_us, None, key, {"resource": gap.resource}, None)
        else:
            yield Step(gap.end_us, None, "down", {"resource": gap.resource, "seconds": _seconds(gap)}, gap.ended_by)


def _seconds(gap: Gap) -> str:
    """Return the length in seconds, with fewer digits for a longer one."""
    seconds = ((gap.end_us or gap.begin_us) - gap.begin_us) / SECOND
    return f"{seconds:.2f}" if seconds < 1 else f"{seconds:.1f}" if seconds < 10 else f"{seconds:.0f}"  # noqa: PLR2004 - digits


def _node_steps(incident: Incident) -> Iterator[Step]:
    """Yield how nodes left and came back; of a partition only the nodes that were cut off."""
    cut_off_nodes = {
        (departure.node, departure.time_us): partition.cut_off
        for partition in partitions(incident)
        for departure in partition.departures
    }
    keys = {"lost": "lost", "cut off": "cut-off", "shutdown": "shutdown", "fenced": "fenced-alive", "left": "left"}
    for departure in departures(incident):
        cut_off = cut_off_nodes.get((departure.node, departure.time_us))
        if cut_off and departure.node not in cut_off:
            continue
        if cut_off != ():  # for two equal parts there is one step, "split"
            first = Source(departure.reports[0].file, departure.reports[0].line)
            yield Step(departure.time_us, departure.node, keys[departure.kind], {"node": departure.node}, first)
        if departure.back_us is not None and cut_off != ():
            yield Step(departure.back_us, departure.node, "back", {"node": departure.node}, None)


def _ends_of_boots(incident: Incident) -> Iterator[Step]:
    """Yield how machines went down, at their last line; the boots are changes, and fencings have their own steps."""
    for end in boot_ends(incident).values():
        node = end.boot.node
        key = end.how.value if end.request is None else "reboot" if end.request.is_reboot else "power-off"
        if end.how not in (Ending.FENCING, Ending.UNKNOWN) and state_before(incident, node, end.boot.time_us):
            source = next((Source(each.file, each.line) for each in reversed(end.sources)), None)
            yield Step(end.time_us, node, key, {"node": node}, source)


def _fencing(fencing: Fencing) -> Step:
    event = next((event for event in fencing.results if worked(event) == fencing.done), fencing.results[0])
    # `fenced_by` can be that of an earlier attempt that succeeded, while the last ones failed.
    words = {
        "node": fencing.node,
        "count": str(fencing.failed_tries),
        "by": (fencing.fenced_by or "") if fencing.done else "",
    }
    key = "fenced" if fencing.done else "not-fenced-often" if fencing.failed_tries > 1 else "not-fenced"
    return Step(fencing.end_us, fencing.node, key, words, Source(event.file, event.line))


def _partition_steps(incident: Incident) -> Iterator[Step]:
    for partition in partitions(incident):
        sides = " / ".join(listed(side) for side in partition.sides)
        yield Step(partition.begin_us, None, "split", {"sides": sides}, None)
        if partition.end_us is not None and not partition.cut_off:
            yield Step(partition.end_us, None, "whole", {}, None)
        for first, second in doubles_during(incident, partition):
            words = {"resource": first.resource, "source": first.node, "node": second.node}
            yield Step(second.begin_us, second.node, "double", words, second.source)


def _other_steps(incident: Incident) -> Iterator[Step]:
    """Yield new DCs, bans, plans, standby and clean-ups; what the scheduler repeats comes once."""
    sentences: set[str] = set()
    dc: str | None = None
    kinds = ("dc-takeover", "banned-by-failures", "action-planned", "online-status", "resource-cleaned")
    for event in distinct_events(events_of(incident, *kinds)):
        step = _other(incident, event)
        if step is None:
            continue
        if step.sentence_key == "dc":
            if step.values["node"] != dc:  # the same node can be elected again
                yield step
            dc = step.values["node"]
        elif step.sentence not in sentences:
            yield step
            sentences.add(step.sentence)


def _other(incident: Incident, event: Event) -> Step | None:
    if event.kind == "dc-takeover":
        return _step(event, "dc", {"node": event.writer or "?"})
    if event.kind == "online-status":
        return _step(event, "standby", {"node": event.node or "?"}) if event.value == "standby" else None
    # "#" is part of a tab in old syslogs; the detail log has the right name.
    if event.resource is None or "#" in event.resource:
        return None
    words = {
        "resource": base_name(event.resource),
        "node": event.node or event.writer or "?",
        "places": _ROLE.sub("", event.value or "").replace(" -> ", " → "),
    }
    if event.kind == "action-planned":
        key = _PLANS.get(event.operation or "")
        return _step(event, key, words | {"node": event.writer or "?"}) if key else None
    if event.kind != "banned-by-failures":
        return _step(event, "cleaned", words)
    expiry = failure_timeout_of(incident, words["resource"])
    return _step(event, "barred-for-a-time", words | {"time": expiry}) if expiry else _step(event, "barred", words)
