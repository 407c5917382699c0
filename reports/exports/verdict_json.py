"""The verdict as a few kB of JSON, for a pager or a chat: "ha-report-verdict/1", described by docs/verdict.schema.json."""

import json
from typing import Any

from ha_report.common.times import guess_mark
from ha_report.results.finding import Finding
from reports.exports.json_values import iso_or_none
from reports.exports.nagios_and_prometheus import summary_status
from reports.exports.plan_json import plan_entries
from reports.exports.report_json import state_entry
from reports.findings.labelled_parts import short_title
from reports.markdown.escaping import shortened
from reports.summary.summary_data import Summary

SCHEMA = "ha-report-verdict/1"
MAX_TEXT_LENGTH = 1_000  # characters of an explanation, and of a line of proof
MAX_ITEMS = 3  # other findings


def render(summary: Summary) -> str:
    """Return the document, which is always in English."""
    summary = summary.in_local_time
    answer, leading = summary.answer, summary.answer.leading_finding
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
        "other_errors": [short_title(finding.title) for finding in other_errors[:MAX_ITEMS]],
        "more_errors": len(other_errors[MAX_ITEMS:]),
        "plan": plan_entries(answer.plan),
        **guess_mark(summary.zone),
    }
    return json.dumps(document, indent=1)


def _cause_entry(finding: Finding, summary: Summary) -> dict[str, Any]:
    proof = summary.proof(finding.evidence).first
    return {
        "rule": finding.rule,
        "symptom": finding.symptom,
        "severity": finding.severity,
        "confidence": finding.confidence_in_cause,
        "resource": finding.resource,
        "node": finding.node,
        "time": iso_or_none(finding.time),
        "over": finding.claim.over_us is not None,
        "title": shortened(finding.title, MAX_TEXT_LENGTH),
        "text": shortened(finding.cause, MAX_TEXT_LENGTH),
        "evidence": [line._replace(text=shortened(line.text, MAX_TEXT_LENGTH))._asdict() for line in proof],
    }
