"""The words for an incident's downtime and recovery."""

import math
from collections.abc import Iterable

from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.course import RecoveryCourse
from ha_report.incidents.model import ServiceOutage
from ha_report.incidents.outage_phases import PhaseKind
from ha_report.times import SECOND, TimeWord
from ha_report.translation import Phrase
from ha_report.wording.times import fine_duration_text
from reports.incident_list.model import IncidentEntry

_PHASE_NAMES = {
    PhaseKind.DETECTION: Phrase("until it was noticed"),
    PhaseKind.FENCING: Phrase("waiting for fencing"),
    PhaseKind.STOPPING: Phrase("to stop"),
    PhaseKind.NOWHERE_TO_RUN: Phrase("with nowhere to run"),
    PhaseKind.STARTING: Phrase("to start"),
    PhaseKind.PROMOTING: Phrase("to promote"),
    PhaseKind.UNKNOWN: Phrase("that the logs do not explain"),
}


def length_text(length: Bounds) -> str:
    """Return "34 s", "7 s to 37 s", "at least 7 s", "at most 9 s" or "not known"."""
    least_s = (length.earliest_us or 0) / SECOND
    least = fine_duration_text(least_s, math.floor)
    if length.latest_us is None:
        if least_s >= 1:
            return Phrase("at least {length}", length=least)
        return Phrase("not known")
    most_s = length.latest_us / SECOND
    if most_s - least_s <= 1 or fine_duration_text(least_s) == fine_duration_text(most_s):
        return fine_duration_text((least_s + most_s) / 2)
    most = fine_duration_text(most_s, math.ceil)
    if least_s < 1:
        return Phrase("at most {length}", length=most)
    return Phrase("{least} to {most}", least=least, most=most)


def downtime_text(entry: IncidentEntry) -> str:
    """Return the downtime of the main service; empty if the files show none."""
    if not entry.downtimes:
        return Phrase("not monitored") if entry.is_maintenance else ""
    if entry.so_far and any(entry.so_far) and for_length(entry.so_far):
        return Phrase("{length} so far", length=length_text(entry.so_far))
    return length_text(entry.downtimes[0][1])


def for_length(length: Bounds) -> str:
    """Return "for 34 s" and the like, as exactly as the list has it; nothing for an unknown length."""
    if length.latest_us is None and (length.earliest_us is None or length.earliest_us < SECOND):
        return ""
    if length.latest_us is not None and length.latest_us < SECOND:
        return Phrase("for less than 1 s")
    return Phrase("for {length}", length=length_text(length))


def including_planned_stop(length: str, outages: Iterable[ServiceOutage]) -> str:
    """Return the words for the length of outages, with a remark if a part of it was planned."""
    if length and any(outage.includes_planned_stop for outage in outages):
        return Phrase("{time} (including a planned stop)", time=length)
    return length


def services_text(entry: IncidentEntry) -> str:
    """Return the main service, and how many more were down: "web +2"."""
    names = [name for name, _ in entry.downtimes]
    return f"{names[0]} +{len(names) - 1}" if len(names) > 1 else "".join(names)


def phase_texts(course: RecoveryCourse) -> list[str]:
    """Return each phase of a second or more with its length; nothing if the logs explain none."""
    notable = {kind: length for kind, length in course.phases if length.latest_us and length.latest_us >= SECOND}
    if notable.keys() <= {PhaseKind.UNKNOWN}:
        return []
    return [
        Phrase("{length} {phase}", length=length_text(length), phase=_PHASE_NAMES[kind])
        for kind, length in notable.items()
    ]


def recovery_rows(course: RecoveryCourse) -> list[tuple[str, str]]:
    """Return what is known of a recovery, as labels with their texts."""
    rows: list[tuple[str, str]] = [
        (Phrase("Time taken"), Phrase.joined(phase_texts(course), ", ")),
        (Phrase("Why no failover"), Phrase.joined(reason.sentence for reason in course.obstacles)),
        (Phrase("Why so long"), Phrase.joined(reason.sentence for reason in course.delays)),
        (Phrase("Fence race"), Phrase.joined(statement.sentence for statement in course.race)),
        (Phrase("Replication"), Phrase.joined(statement.sentence for statement in course.replication)),
    ]
    if course.ended_by:
        rows.append((Phrase("What ended it"), course.ended_by.sentence))
    return [(label, text) for label, text in rows if text]


def all_recovery_rows(entry: IncidentEntry) -> list[tuple[str, str]]:
    """Return the rows on the longest outage, then what each other outage adds."""
    rows = recovery_rows(entry.course)
    for course in entry.other_courses:
        phases, time_us = phase_texts(course), course.begin.time_us
        if not phases or time_us is None:
            continue
        label = Phrase("Outage of {service} at about {time}", service=course.service, time=TimeWord(time_us))
        rows.append((label, Phrase.joined(phases, ", ")))
        rows += [row for row in recovery_rows(course._replace(phases=())) if row not in rows]
    return rows


def notable_recovery_rows(entry: IncidentEntry | None) -> list[tuple[str, str]]:
    """Return the rows for a first screen.  While an outage lasts, the findings say what keeps the service down."""
    if entry is None:
        return []
    taken_us = sum(length.latest_us for _, length in entry.course.phases if length.latest_us)
    if entry.lasts or taken_us < QUICK_RECOVERY:
        return recovery_rows(RecoveryCourse(race=entry.course.race, replication=entry.course.replication))
    return recovery_rows(entry.course)
