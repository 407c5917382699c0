"""The verdict as a few kB of JSON, for a pager or a chat: "ha-report-verdict/1", described by docs/verdict.schema.json."""

import json
from typing import Any

from ha_report.results.finding import Finding
from ha_report.results.step import Purpose
from reports.exports.json_values import iso_or_none
from reports.exports.nagios_and_prometheus import summary_status
from reports.exports.plan_json import plan_entries
from reports.exports.report_json import json_list, state_entry
from reports.findings.labelled_parts import short_title
from reports.findings.remedy_steps import RemedyStep, first_steps, numbered
from reports.markdown.escaping import shortened
from reports.summary.summary_data import Summary

SCHEMA = "ha-report-verdict/1"
MAX_TEXT_LENGTH = 1_000  # characters of an explanation, and of a line of proof
MAX_ITEMS = 3  # other findings, and steps; those that restore the service are all included


def render(summary: Summary) -> str:
    """Return the document, which is always in English."""
    summary = summary.in_local_time
    answer, leading = summary.answer, summary.answer.leading_finding
    steps = [step for step in numbered(answer.plan) if not step.is_check]
    shown = steps[: max(len(first_steps(steps)), MAX_ITEMS)]
    others = {finding.number: finding for finding in (*answer.findings, *summary.findings) if finding is not leading}
    other_errors = [finding for finding in others.values() if finding.severity == "error"]
    document = {
        "schema": SCHEMA,
        "version": summary.version,
        "cluster": summary.cluster.name,
        "status": summary_status(summary).name.lower(),
        "summary": "; ".join(part.full_text for part in summary.state_lines),
        "summary_facts": list(dict.fromkeys(fact for part in summary.state_lines for fact in part.facts)),
        "headline": short_title(answer.from_first_fault.headline.sentence),
        "incident": answer.incident,
        "data_warnings": list(answer.data_warnings),
        "state": state_entry(summary.state),
        "cause": _cause_entry(leading, summary) if leading else None,
        "keeps_down": _cause_entry(answer.keeps_down, summary) if answer.keeps_down else None,
        "steps": [*map(_step_entry, shown)],
        "more_steps": len(steps) - len(shown),
        "other_errors": [short_title(finding.title) for finding in other_errors[:MAX_ITEMS]],
        "more_errors": len(other_errors[MAX_ITEMS:]),
    }
    fields = json.dumps(document, indent=1).removesuffix("\n}")
    lines = (json.dumps(step, separators=(",", ":")) for step in plan_entries(answer.plan))
    plan = "".join(json_list(lines))  # a line for each step keeps it small
    return f'{fields},\n "plan": {plan}\n}}'


def _cause_entry(finding: Finding, summary: Summary) -> dict[str, Any]:
    proof = summary.proof(finding.evidence).first
    return {
        "rule": finding.rule,
        "symptom": finding.symptom,
        "severity": finding.severity,
        "confidence": None if finding.claim.lacks_cause else finding.confidence,
        "resource": finding.resource,
        "node": finding.node,
        "time": iso_or_none(finding.time),
        "over": finding.claim.over_us is not None,
        "title": shortened(finding.title, MAX_TEXT_LENGTH),
        "text": shortened(finding.cause, MAX_TEXT_LENGTH),
        "evidence": [line._replace(text=shortened(line.text, MAX_TEXT_LENGTH))._asdict() for line in proof],
    }


def _step_entry(step: RemedyStep) -> dict[str, Any]:
    """Return the first choice of a step.  Only `plan` has the alternatives."""
    commands = [
        {"command": command.paste_safe_text, "effect": command.effect, "where": command.machine, "shell": command.shell}
        for command in (each.spelt_out for each in step.commands)
    ]
    return {
        "number": step.number,
        "kind": "restore" if step.is_urgent else "fix",  # the schema's list of kinds is closed
        "protects_data": step.purpose is Purpose.PROTECT,
        "text": step.sentence,
        "commands": commands,
    }
