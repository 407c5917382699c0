"""`report.json`, for programs: the contract "ha-report/1", described by docs/report.schema.json.

Each event, failure and finding is on a line of its own, so that line tools can compare two reports.
"""

import json
from itertools import islice
from typing import Any
lazy from collections.abc import Iterable, Iterator

from ha_report.cluster.model.service_state import Outage
from ha_report.common.times import SECOND, guess_notes, utc
from ha_report.results.step import Purpose
from reports.content.node_cards import counts_by_node, counts_by_resource
from reports.exports.incidents_json import incident_entry
from reports.exports.json_values import bounds_entry, iso_or_none, source_entry
from reports.exports.observed_json import observed_entry
from reports.exports.placement_json import placement_answer_entries
from reports.exports.plan_json import plan_entries
from reports.exports.replication_json import copy_entry, gap_entry
from reports.findings.plan_references import FindingSteps, PlanReferences, paste_safe_lines
from reports.text.control_characters import encodable
from reports.text.formatting import LINES_AT_ONCE, convert_column, iso_times
lazy from ha_report.cluster.model.changes import Change
lazy from ha_report.cluster.model.core import FailedOperation, InputFile, ResourceState
lazy from ha_report.cluster.model.service_state import ServiceState
lazy from ha_report.cluster.nodes.node_differences import NodeDifference
lazy from ha_report.facts.model import Fact
lazy from ha_report.results.downtime_row import DowntimeRow
lazy from ha_report.results.finding import Finding
lazy from ha_report.results.finding_wording import Part
lazy from reports.content.event_table import EventTable
lazy from reports.content.node_cards import CountsByResource
lazy from reports.content.report_data import Report, StoryStep

SCHEMA = "ha-report/1"  # report.json begins with it


def render(report: Report) -> str:
    """Return the text of report.json."""
    return "".join(json_parts(timeline_parts(report.events), encoded_fields(report)))


def encoded_fields(report: Report) -> dict[str, str]:
    """Return each field of `document_without_events` as JSON.  report.json and the page share them."""
    return {
        key: "".join(json_list(map(as_json, value))) if isinstance(value, list) else encodable(as_json(value))
        for key, value in document_without_events(report).items()
    }


def timeline_parts(events: EventTable) -> Iterator[str]:
    """Yield the JSON list of `events` in parts."""
    yield from json_list(event_lines(events))


def json_parts(timeline: Iterable[str], fields: dict[str, str]) -> Iterator[str]:
    """Yield the text of report.json in parts, from those of the `timeline` and the other `fields`."""
    separator = "{\n"
    for key, text in fields.items():
        yield f"{separator}{as_json(key)}: "
        if key == "timeline":
            yield from timeline
        else:
            yield text
        separator = ",\n"
    yield "\n}\n"


def json_list(entries: Iterator[str]) -> Iterator[str]:
    """Yield a JSON list with each of `entries`, which are JSON already, on its own line."""
    separator = "[\n"
    while lines := ",\n".join(islice(entries, LINES_AT_ONCE)):
        yield from (separator, encodable(lines))
        separator = ",\n"
    yield "[]" if separator == "[\n" else "\n]"


as_json = json.JSONEncoder(ensure_ascii=False, allow_nan=False, check_circular=False).encode  # on one line


def document_without_events(report: Report) -> dict[str, Any]:
    """Return the content of report.json, keys in the order of the contract; `timeline`, the events, is null."""
    counts = counts_by_resource(report.fail_counts)
    document: dict[str, Any] = {
        "schema": SCHEMA,
        "generator": {"name": "ha-report", "version": report.version},
        "sources": list(report.sources),
        "window": {"from": iso_or_none(report.window[0]), "to": iso_or_none(report.window[1])},
        "cluster": {
            "name": report.cluster.name,
            "stack": report.cluster.stack,
            "dc": report.cluster.dc,
            "quorum": report.cluster.quorum,
            "versions": dict(report.cluster.versions),
        },
        "nodes": [
            {"name": node.name, "state": node.state, "roles": list(node.roles), "clock_offset_s": node.clock_offset_s}
            for node in (*report.nodes, *report.stale_nodes)
        ],
        "resources": [resource_entry(resource, counts) for resource in report.resources],
        "failed_operations": [failed_operation_entry(failed) for failed in report.failed_operations],
        "findings": finding_entries(report.findings, report.plan_references),
        "story": [story_entry(step) for step in report.story],
        "timeline": None,
        "placement": [
            {
                "resource": run.resource,
                "node": run.node,
                "role": run.role,
                "from": iso_or_none(run.begin),
                "to": iso_or_none(run.end),
            }
            for run in report.placement
        ],
        "downtime": [downtime_entry(gap) for gap in report.downtime],
        "inputs": [input_entry(entry) for entry in report.inputs],
        "why": placement_answer_entries(report.placement_answers) if report.placement_answers else [],
        "state": state_entry(report.state),
        "notes": [str(note) for note in (*report.notes, *guess_notes(report.zone))],
        "changes": [change_entry(change) for change in report.changes],
        "differences": [difference_entry(difference) for difference in report.differences],
        "facts": [fact_entry(*worded) for worded in report.facts],
        "state_lines": [{"text": part.full_text, "facts": list(part.facts)} for part in report.state_lines],
        "incident": report.answer.incident,
        "incidents": [incident_entry(entry) for entry in report.incidents],
        "plan": plan_entries(report.answer.plan),
    }
    if report.copies:
        document["copies"] = [copy_entry(period) for period in report.copies]
        document["replication_gaps"] = [gap_entry(gap) for gap in report.replication_gaps]
    return document


def fact_entry(fact: Fact, text: str) -> dict[str, Any]:
    """Return a fact, with its sentence in English."""
    return {
        "id": fact.id,
        "kind": fact.kind.value,
        "begin": bounds_entry(fact.begin),
        "end": fact.end and bounds_entry(fact.end),
        "resource": fact.resource,
        "node": fact.node,
        "others": list(fact.others),
        "sides": [list(side) for side in fact.sides],
        **fact.exported_columns(),
        "reason": fact.reason,
        "count": fact.occurrences,
        "follows": fact.follows,
        **({"is_requested": True} if fact.is_requested else {}),
        "text": text,
        "sources": [source_entry(source) for source in fact.sources],
    }


def state_entry(state: ServiceState) -> dict[str, Any]:
    """Return what is down when the files end, and what recovered."""
    return {
        "time": iso_or_none(utc(state.time_us)),
        "from": "status" if state.has_status else "logs",
        "nodes": state.members.total,
        "nodes_online": state.members.online,
        "nodes_down": [
            {"node": node.name, "lost": not node.is_confirmed_down, "since": iso_or_none(utc(node.since_us))}
            for node in state.members.down
        ],
        "resources": state.resources,
        "resources_running": state.resources_running,
        "outages": [
            {
                "resource": outage.name,
                "trouble": outage.trouble,
                "since": iso_or_none(utc(outage.since_us)),
                "why": outage.cause and outage.cause.value,
                "group": outage.group,
            }
            for outage in (*state.outages, *_fencing_outages(state))
        ],
        "recovered": [
            {"resource": recovery.name, "seconds": recovery.longest_us / SECOND, "on_request": recovery.is_requested}
            for recovery in state.recoveries
        ],
        "degraded": [
            {"resource": clone.name, "running": clone.running, "wanted": clone.wanted} for clone in state.degraded
        ],
        "flapping": [
            {
                "resource": service.name,
                "failures": service.failures,
                "every_seconds": service.every_us / SECOND,
                "since": iso_or_none(utc(service.since_us)),
            }
            for service in state.flapping
        ],
        "disabled": list(state.disabled),
        "stopped_as_configured": list(state.stopped_as_configured),
        "fence_devices_down": list(state.fence_devices_down),
        "partitions": [list(side) for side in state.members.sides],
    }


def _fencing_outages(state: ServiceState) -> list[Outage]:
    """Return the fence devices as outages if all of them have failed: fencing itself is then out of service."""
    return [Outage(name, "down", None, None) for name in state.fence_devices_down if state.is_fencing_down]


def downtime_entry(gap: DowntimeRow) -> dict[str, Any]:
    """Return when a resource ran nowhere."""
    return {
        "resource": gap.resource,
        "from": iso_or_none(gap.begin),
        "to": iso_or_none(gap.end),
        "seconds": gap.seconds,
    }


def resource_entry(resource: ResourceState, counts: CountsByResource) -> dict[str, Any]:
    """Return a resource instance with its fail counts by node."""
    return {
        "id": resource.id,
        "agent": resource.agent,
        "role": resource.role,
        "node": resource.node,
        "managed": resource.managed,
        "failed": resource.failed,
        "blocked": resource.blocked,
        "fail_counts": counts_by_node(resource, counts),
    }


def failed_operation_entry(failed: FailedOperation) -> dict[str, Any]:
    """Return one failed execution with every line that reports it."""
    return {
        "resource": failed.resource,
        "agent": failed.agent,
        "operation": failed.operation,
        "interval_ms": failed.interval_ms,
        "node": failed.node,
        "call": failed.call,
        "rc": failed.rc,
        "rc_text": failed.rc_text,
        "status": failed.status,
        "exit_reason": failed.exit_reason,
        "time": iso_or_none(failed.time),
        "sources": [source_entry(source) for source in failed.sources],
    }


def finding_entries(findings: Iterable[Finding], references: PlanReferences) -> list[dict[str, Any]]:
    """Return `findings`, each with the numbers of its steps in the plan that `references` indexes."""
    return [_finding_entry(finding, references.steps_for(finding)) for finding in findings]


def _finding_entry(finding: Finding, steps: FindingSteps) -> dict[str, Any]:
    return {
        "rule": finding.rule,
        "symptom": finding.symptom,
        "severity": finding.severity,
        "confidence": finding.confidence_in_cause,
        "basis": finding.basis.value,
        "open_question": finding.wording.open_question,
        "title": finding.title,
        "outcome": finding.wording.outcome,
        "cause": finding.cause,
        "parts": [part_entry(part) for part in finding.wording.parts],
        "resource": finding.resource,
        "node": finding.node,
        "time": iso_or_none(finding.time),
        "facts": list(dict.fromkeys((*finding.claim.facts, *finding.claim.stated))),
        "evidence": [line._asdict() for line in finding.evidence],
        "observed": observed_entry(finding.observed) if finding.observed else None,
        "plan_steps": list(steps.numbers),
        "remedy": list(steps.remedy),
        "restore": list(steps.lines_for(Purpose.RESTORE, Purpose.REJOIN)),
        "verify": list(paste_safe_lines(finding.checks)),
        "references": list(finding.references),
    }


def part_entry(part: Part) -> dict[str, Any]:
    """Return a part of a finding's explanation."""
    return {
        "kind": part.aspect.value,
        "text": part.sentence,
        "speaker": part.speaker,
        "words": part.words,
        "facts": list(part.facts),
        "evidence": [line._asdict() for line in part.proof],
    }


def difference_entry(difference: NodeDifference) -> dict[str, Any]:
    """Return a difference between the nodes, with each node's value."""
    return {
        "kind": difference.kind,
        "name": difference.name,
        "relevant": difference.is_relevant,
        "values": [
            {"node": value.node, "value": value.text, "source": source_entry(value.source)}
            for value in difference.values
        ],
    }


def story_entry(step: StoryStep) -> dict[str, Any]:
    """Return one step of what happened, in English."""
    return {
        "time": iso_or_none(step.time),
        "node": step.node,
        "severity": step.severity,
        "kind": step.kind,
        "text": step.sentence,
        "source": source_entry(step.source),
        "facts": list(step.facts),
    }


def change_entry(change: Change) -> dict[str, Any]:
    """Return one change, with its sentence in English."""
    return {
        "time": iso_or_none(utc(change.time_us)),
        "since": iso_or_none(utc(change.since_us)),
        "node": change.node,
        "user": change.user,
        "command": change.command,
        "kind": change.kind,
        "effect": change.effect,
        "subject": change.subject or None,
        "name": change.name,
        "before": change.before,
        "after": change.after,
        "resources": list(change.resources),
        "text": change.sentence,
        "sources": [source_entry(source) for source in change.sources],
    }


def event_lines(events: EventTable) -> Iterator[str]:
    """Yield each event as JSON; without a dict, and each distinct text is encoded once, as there may be a million events."""
    times = (f'"{time.replace(".000000", "")}"' if time else "null" for time in iso_times(events.time_us))
    texts = events.node, events.kind, events.severity, events.text, events.resource, events.operation, events.file
    for time, node, kind, severity, text, resource, operation, file, line in zip(
        times, *(convert_column(as_json, column) for column in texts), events.line, strict=True
    ):
        yield (
            f'{{"time": {time}, "node": {node}, "kind": {kind}, "severity": {severity}, "text": {text},'
            f' "resource": {resource}, "operation": {operation}, "source": {{"file": {file}, "line": {line}}}}}'
        )


def input_entry(entry: InputFile) -> dict[str, Any]:
    """Return one input file, and why it was skipped if it was."""
    return {
        "path": entry.path,
        "node": entry.node,
        "format": entry.format,
        "bytes": entry.bytes,
        "lines": entry.lines,
        "first_time": iso_or_none(utc(entry.first_time_us)),
        "last_time": iso_or_none(utc(entry.last_time_us)),
        "events": entry.events,
        "undecoded": entry.undecoded_count,
        "gaps": [{"from": iso_or_none(utc(begin)), "to": iso_or_none(utc(end))} for begin, end in entry.gaps_us],
        "skipped": entry.skipped,
    }
