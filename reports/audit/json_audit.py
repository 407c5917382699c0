"""An audit as JSON, always in English.  docs/audit.schema.json describes it."""

import json
from enum import Enum
from typing import Any

from ha_report.incident.audit_result import Audit, Fate, Precondition, Problem, Scenario
from reports.audit import words
from reports.control_characters import encodable

SCHEMA = "ha-report-audit/1"
_OF_MARGINS = ("subject", "operation", "times", "longest_s", "limit_s")


def render(audit: Audit) -> str:
    """Return the text of the document."""
    document = {
        "schema": SCHEMA,
        "version": audit.version,
        "cluster": audit.cluster,
        "time": audit.time.isoformat() if audit.time else None,
        "sources": audit.sources,
        "verdict": _value(words.verdict(audit)),
        "headline": words.headline(audit),
        "not_tried": words.untried(audit) or None,
        "fencing_trials": [{**trial._asdict(), "answer": trial.answer.value} for trial in audit.trials],
        "problems": [*map(_problem, audit.problems)],
        "accepted": [{**_problem(problem), "reason": problem.accepted} for problem in audit.accepted],
        "services": [service._asdict() for service in audit.services],
        "scenarios": [*map(_scenario, audit.scenarios)],
        "passed": [{"check": result.id, "title": result.title} for result in audit.passed],
        "not_checked": [
            {"check": result.id, "title": result.title, "lacks": result.lacks} for result in audit.not_made
        ],
        "margins": [{name: getattr(row, name) for name in _OF_MARGINS} for row in audit.margins],
        "notes": audit.notes,
    }
    return encodable(json.dumps(document, indent=1, ensure_ascii=True)) + "\n"


def _value(member: Enum | None) -> Any:
    return None if member is None else member.value


def _problem(problem: Problem) -> dict[str, Any]:
    return {
        "check": problem.rule,
        "level": problem.level.value,
        "title": problem.sentence,
        "why": problem.why,
        "resources": problem.resources,
        "nodes": problem.nodes,
        "proof": [line._asdict() for line in problem.proof],
        "fix": problem.fix,
        "references": problem.references,
        "scenarios": problem.scenarios,
    }


def _scenario(scenario: Scenario) -> dict[str, Any]:
    return {
        "kind": "resource failure" if scenario.resources else "node loss",
        "node": scenario.node,
        "resources": scenario.resources,
        "level": _value(scenario.level),
        "quorum": _precondition(scenario.quorum),
        "fencing": _fencing(scenario.fencing),
        "services": [*map(_fate, scenario.fates)],
    }


def _precondition(precondition: Precondition | None) -> dict[str, str] | None:
    return None if precondition is None else {"holds": precondition.holds.value, "why": precondition.sentence}


def _fencing(fencing: Precondition | None) -> dict[str, Any] | None:
    common = _precondition(fencing)
    return {**common, "tried": fencing.is_tried, "last_proof": fencing.proof or None} if fencing and common else None


def _fate(fate: Fate) -> dict[str, Any]:
    return {
        "name": fate.service,
        "ending": fate.ending.value,
        "nodes": fate.nodes,
        "tie": fate.is_tie,
        "stopped": fate.stopped,
        "start": _value(fate.start),
        "level": _value(fate.level),
        "last_ran": fate.last_ran.isoformat() if fate.last_ran else None,
    }
