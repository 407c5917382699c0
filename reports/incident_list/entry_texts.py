"""The words for an incident's downtime and recovery."""

from ha_report.common.translation import Phrase
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.wording.times import for_how_long, length_text
from reports.incident_list.model import IncidentEntry


def compact_length_text(length: Bounds) -> str:
    """Return the figures of `length_text` for a narrow column: "72–80 s"."""
    text = length_text(length)
    if not isinstance(text, Phrase) or "least" not in text.words:
        return text
    least, most = text.words["least"], text.words["most"]
    return Phrase.joined([least.words["count"] if least.template == most.template else least, most], "–")


def downtime_text(entry: IncidentEntry, *, compact: bool = False) -> str:
    """Return the downtime of the main service; empty if the files show none."""
    if not entry.downtimes:
        return Phrase("not monitored") if entry.is_maintenance else ""
    text_of = compact_length_text if compact else length_text
    if entry.so_far and any(entry.so_far) and for_how_long(entry.so_far):
        return Phrase("{length} so far", length=text_of(entry.so_far))
    return text_of(entry.downtimes[0].length)


def services_text(entry: IncidentEntry, most: int = 1) -> str:
    """Return the services that were down; of more than `most`, the main one and a count: "web +2"."""
    names = [name for name, _ in entry.downtimes]
    return f"{names[0]} +{len(names) - 1}" if len(names) > most else ", ".join(names)


def recovery_text(entry: IncidentEntry) -> str:
    """Return who brought the main service back, and how; empty if no record tells."""
    recovery = entry.recovery
    return Phrase("{label}: {text}", label=recovery.label, text=recovery.text) if recovery else ""


def recovery_notes(course: RecoveryCourse) -> tuple[tuple[str, str], ...]:
    """Return labels and texts on a fence race, and on the replicas."""
    notes = (Phrase("Fence race"), course.race), (Phrase("Replication"), course.replication)
    return tuple(
        (label, Phrase.joined(each.sentence for each in statements)) for label, statements in notes if statements
    )
