"""Renders an audit as JSON (see docs/audit.schema.json) and for monitoring systems, always in English."""

import json
from collections import Counter
from collections.abc import Sequence
from enum import Enum
from typing import Any

from ha_report.common.times import guess_mark
from ha_report.results.audit import Audit, Objection, Precondition, Problem, Scenario, ServiceImpact
from ha_report.results.check_result import CheckLevel
from ha_report.results.step import lines_of
from reports.audit import sentences
from reports.exports.nagios_and_prometheus import (
    AUDIT_STATUS_HELP,
    Gauge,
    PluginStatus,
    format_gauges,
    plugin_line,
    zone_gauges,
)

SCHEMA = "ha-report-audit/1"
_MARGIN_FIELDS = ("subject", "operation", "times", "longest_s", "limit_s")
_STATUSES = {CheckLevel.WILL_FAIL: PluginStatus.CRITICAL, CheckLevel.AT_RISK: PluginStatus.WARNING}


def as_json(audit: Audit) -> str:
    """Return the text of the JSON document."""
    document = {
        "schema": SCHEMA,
        "version": audit.version,
        "cluster": audit.cluster,
        "time": audit.time.isoformat() if audit.time else None,
        "sources": audit.sources,
        "verdict": _enum_value(sentences.worst_level(audit)),
        "headline": sentences.headline(audit),
        "not_tried": sentences.not_tried_sentence(audit) or None,
        "fencing_trials": [{**trial._asdict(), "answer": trial.answer.value} for trial in audit.trials],
        "outages": [{**outage._asdict(), "state": outage.state.value} for outage in audit.outages],
        "problems": [*map(_problem_entry, audit.problems)],
        "accepted": [{**_problem_entry(problem), "reason": problem.accepted} for problem in audit.accepted],
        "services": [{**service._asdict(), "outage": _enum_value(service.outage)} for service in audit.services],
        "scenarios": [*map(_scenario_entry, audit.scenarios)],
        "passed": [{"check": result.id, "title": result.title} for result in audit.passed],
        "not_checked": [
            {"check": result.id, "title": result.title, "lacks": result.lacks} for result in audit.not_made
        ],
        "margins": [{name: getattr(row, name) for name in _MARGIN_FIELDS} for row in audit.margins],
        "notes": audit.notes,
        "differences": audit.differences,
        "needs_not_tested": audit.untested,
        **guess_mark(audit.zone),
    }
    return json.dumps(document, indent=1) + "\n"


def _enum_value(member: Enum | None) -> Any:
    return None if member is None else member.value


def _problem_entry(problem: Problem) -> dict[str, Any]:
    return {
        "check": problem.rule,
        "level": problem.level.value,
        "title": problem.sentence,
        "alike": problem.alike,
        "why": problem.why,
        "resources": problem.resources,
        "nodes": problem.nodes,
        "proof": [line._asdict() for line in problem.proof],
        "fix": lines_of(problem.fix),
        "references": problem.references,
        "scenarios": problem.scenarios,
    }


def _scenario_entry(scenario: Scenario) -> dict[str, Any]:
    return {
        "kind": "resource failure" if scenario.resources else "node loss",
        "node": scenario.node,
        "resources": scenario.resources,
        "level": _enum_value(scenario.level),
        "quorum": _precondition_entry(scenario.quorum),
        "fencing": _fencing_entry(scenario.fencing),
        "services": [*map(_impact_entry, scenario.impacts)],
    }


def _precondition_entry(precondition: Precondition | None) -> dict[str, Any] | None:
    if precondition is None:
        return None
    return {
        "holds": precondition.holds.value,
        "why": precondition.sentence,
        "objection": _check_of(precondition.objection),
    }


def _check_of(objection: Objection | None) -> str | None:
    return objection.rule if objection else None


def _fencing_entry(fencing: Precondition | None) -> dict[str, Any] | None:
    common = _precondition_entry(fencing)
    if fencing and common:
        return {**common, "tried": fencing.is_tried, "last_proof": fencing.proof or None}
    return None


def _impact_entry(impact: ServiceImpact) -> dict[str, Any]:
    return {
        "name": impact.service,
        "ending": impact.ending.value,
        "nodes": impact.nodes,
        "tie": impact.is_tie,
        "stopped": impact.stopped,
        "start": _enum_value(impact.start),
        "level": _enum_value(impact.level),
        "certain": impact.is_certain,
        "objection": _check_of(impact.objection),
        "last_ran": impact.last_ran.isoformat() if impact.last_ran else None,
    }


def status_of(audit: Audit, unread: Sequence[str] = ()) -> PluginStatus:
    """Return the status of the worst unaccepted problem; OK requires that all was simulated, and nothing is `unread`."""
    is_complete = audit.scenarios and not (audit.is_incomplete or unread)
    without_problems = PluginStatus.OK if is_complete else PluginStatus.UNKNOWN
    return _STATUSES.get(sentences.worst_level(audit) or CheckLevel.ADVICE, without_problems)


def nagios(audit: Audit, unread: Sequence[str] = ()) -> str:
    """Return whether the next failover will work, with the worst problem."""
    worst = [problem.sentence for problem in audit.problems[:1] if problem.level in _STATUSES]
    counts = {level.name.lower(): len(audit.of_level(level)) for level in CheckLevel}
    return plugin_line(status_of(audit, unread), [sentences.headline(audit), *worst, *unread], counts)


def prometheus(audit: Audit, unread: Sequence[str] = ()) -> str:
    """Return the metrics of an audit."""
    by_level = [({"level": level.value}, len(audit.of_level(level))) for level in CheckLevel]
    counts = Counter((problem.rule, problem.level.value) for problem in audit.problems)
    by_check = [({"check": check, "level": level}, count) for (check, level), count in counts.items()]
    gauges = [
        Gauge("audit_status", AUDIT_STATUS_HELP, [({}, status_of(audit, unread).value)]),
        Gauge("audit_problems", "The number of problems that are not accepted.", by_level),
        Gauge("audit_check_problems", "The same for each check that found one.", by_check),
        Gauge("audit_accepted_problems", "The number of accepted problems.", [({}, len(audit.accepted))]),
        Gauge("audit_scenarios", "The number of failures that were rehearsed.", [({}, len(audit.scenarios))]),
    ]
    if audit.time:
        gauges.append(Gauge("audit_timestamp_seconds", "When the files end.", [({}, int(audit.time.timestamp()))]))
    gauges += zone_gauges(audit.zone)
    return format_gauges(gauges, audit.cluster)
