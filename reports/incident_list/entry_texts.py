"""The words for an incident's downtime and recovery."""

from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND, TimeWord
from ha_report.common.translation import Phrase
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.course_model import PhaseKind, RecoveryCourse
from ha_report.wording.times import for_how_long, length_text
from reports.incident_list.model import IncidentEntry

_PHASE_NAMES = {
    PhaseKind.DETECTION: Phrase("until it was noticed"),
    PhaseKind.FENCING: Phrase("waiting for fencing"),
    PhaseKind.STOPPING: Phrase("spent stopping"),
    PhaseKind.NOWHERE_TO_RUN: Phrase("with nowhere to run"),
    PhaseKind.STARTING: Phrase("spent starting"),
    PhaseKind.PROMOTING: Phrase("spent promoting"),
}


def downtime_text(entry: IncidentEntry) -> str:
    """Return the downtime of the main service; empty if the files show none."""
    if not entry.downtimes:
        return Phrase("not monitored") if entry.is_maintenance else ""
    if entry.so_far and any(entry.so_far) and for_how_long(entry.so_far):
        return Phrase("{length} so far", length=length_text(entry.so_far))
    return length_text(entry.downtimes[0].length)


def services_text(entry: IncidentEntry) -> str:
    """Return the main service, and how many more were down: "web +2"."""
    names = [name for name, _ in entry.downtimes]
    return f"{names[0]} +{len(names) - 1}" if len(names) > 1 else "".join(names)


def phase_text(kind: PhaseKind, length: Bounds) -> str:
    """Return "12 s waiting for fencing"."""
    return Phrase("{length} {phase}", length=length_text(length), phase=_PHASE_NAMES[kind])


def phase_texts(course: RecoveryCourse) -> list[str]:
    """Return each known phase of a second or more with its length."""
    return list(phase_texts_by_kind(course).values())


def phase_texts_by_kind(course: RecoveryCourse) -> dict[PhaseKind, str]:
    """Return the texts of `phase_texts`, each under its phase."""
    known = ((kind, length) for kind, length in course.phases if kind is not PhaseKind.UNKNOWN)
    notable = {kind: length for kind, length in known if length.latest_us and length.latest_us >= SECOND}
    texts: dict[PhaseKind, str] = {kind: phase_text(kind, length) for kind, length in notable.items()}
    if course.since_trigger_us and PhaseKind.DETECTION in texts:
        words = {"phase": texts[PhaseKind.DETECTION], "length": duration_text(course.since_trigger_us / SECOND)}
        texts[PhaseKind.DETECTION] = Phrase("{phase} ({length} after the trigger)", **words)
    return texts


def recovery_rows(course: RecoveryCourse) -> list[tuple[str, str]]:
    """Return what took the time in a recovery, as labels with their texts."""
    rows: list[tuple[str, str]] = [
        (Phrase("Time taken"), Phrase.joined(phase_texts(course), ", ")),
        (Phrase("Why so long"), Phrase.joined(reason.sentence for reason in course.longest_reasons)),
        (Phrase("Fence race"), Phrase.joined(statement.sentence for statement in course.race)),
        (Phrase("Replication"), Phrase.joined(statement.sentence for statement in course.replication)),
    ]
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
