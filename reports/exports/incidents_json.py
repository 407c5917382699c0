"""An incident in report.json, in the output of `list`, and in `ha_report.load`."""

from typing import Any

from ha_report.common.times import utc
from reports.exports.json_values import bounds_entry, iso_or_none, seconds_entry, source_entry
lazy from ha_report.incidents.account.model import AccountLink, Recovery
lazy from ha_report.incidents.course_model import RecoveryCourse
lazy from ha_report.wording.statements import Statement
lazy from reports.incident_list.model import IncidentEntry


def incident_entry(entry: IncidentEntry) -> dict[str, Any]:
    """Return an incident or a piece of planned work, with its sentences in English."""
    course = entry.course
    return {
        "number": entry.number,
        "begin": bounds_entry(entry.begin),
        "end": iso_or_none(utc(entry.end_us)),
        "lasts": entry.lasts,
        "title": str(entry.title),
        "finding": entry.finding,
        "response": str(entry.response) or None,
        "recovery": _recovery_entry(entry.recovery) if entry.recovery else None,
        "services": [{"service": name, "seconds": seconds_entry(length)} for name, length in entry.downtimes],
        "account": [_link_entry(link) for link in entry.account],
        **_course_entry(course),
        "fence_race": [_statement_entry(statement) for statement in course.race],
        "replication": [_statement_entry(statement) for statement in course.replication],
        "other_outages": [
            {"service": other.service, "begin": bounds_entry(other.begin), **_course_entry(other)}
            for other in entry.other_courses
        ],
        "facts": list(entry.facts),
    }


def _recovery_entry(recovery: Recovery) -> dict[str, Any]:
    return {"by": recovery.by, "text": str(recovery.text), "facts": list(recovery.facts)}


def _link_entry(link: AccountLink) -> dict[str, Any]:
    return {
        "role": link.role.value,
        "time": bounds_entry(link.time),
        "node": link.node,
        "cause": str(link.title) if link.title else None,
        "holds": link.holds,
        "tie": link.tie.value,
        **_statement_entry(link.statement),
    }


def _course_entry(course: RecoveryCourse) -> dict[str, Any]:
    return {
        "phases": [{"kind": kind.value, "seconds": seconds_entry(length)} for kind, length in course.phases],
        "longest_phase": course.longest.value if course.longest else None,
        "ended_by": _statement_entry(course.ended_by) if course.ended_by else None,
    }


def _statement_entry(statement: Statement) -> dict[str, Any]:
    return {
        "text": str(statement.text),
        "facts": list(statement.facts),
        "sources": [source_entry(source) for source in statement.sources],
    }
