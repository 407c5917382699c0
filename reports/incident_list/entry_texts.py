"""The words for an incident's downtime and recovery."""

from collections.abc import Sequence

from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.chain.model import ChainLink
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.wording.times import for_how_long, length_text
from reports.findings.chain_texts import labelled_texts
from reports.incident_list.model import IncidentEntry


def compact_length_text(length: Bounds) -> str:
    """Return the figures of `length_text` for a narrow column: "72–80 s"."""
    text = length_text(length)
    if not isinstance(text, Phrase) or "least" not in text.words:
        return text
    least, most = text.words["least"], text.words["most"]
    has_same_unit = least.template == most.template
    lower = least.words["count"] if has_same_unit else least
    return Phrase.joined([lower, most], "–")


def downtime_text(entry: IncidentEntry, *, compact: bool = False) -> str:
    """Return the downtime of the main service; empty if the files show none."""
    if entry.failed_services and not entry.has_logs:
        return Phrase("not known")
    if not entry.downtimes:
        return Phrase("not monitored") if entry.is_maintenance else ""
    text_of = compact_length_text if compact else length_text
    if entry.so_far and any(entry.so_far) and for_how_long(entry.so_far):
        return Phrase("{length} so far", length=text_of(entry.so_far))
    return text_of(entry.downtimes[0].length)


def services_text(entry: IncidentEntry, most: int = 1) -> str:
    """Return the services that were down, or else had a failure; of more than `most`, the first and a count: "web +2"."""
    names = entry.names or entry.services
    return f"{names[0]} +{len(names) - 1}" if len(names) > most else ", ".join(names)


def labelled_service(name: str, label: str | None) -> str:
    """Return the service `name` as readers know it: "Customer portal (g_web)" if it has the description `label`."""
    return Phrase("{what} ({why})", what=label, why=name) if label else name


def recovery_text(entry: IncidentEntry) -> str:
    """Return who brought the main service back, and how; empty if no record tells."""
    recovery = entry.recovery
    return Phrase("{label}: {text}", label=recovery.label, text=recovery.text) if recovery else ""


def recovery_notes(
    course: RecoveryCourse, links: Sequence[ChainLink], events: Sequence[AccountLink] = ()
) -> tuple[tuple[str, str], ...]:
    """Return labels and texts for the `links` of a chain, on a fence race, and on the replicas.

    A wait is left out if the race, or the fencing among the `events`, tells it.
    """
    fencings = (link.statement for link in events if link.kind is FactKind.FENCED)
    told = {*statement.sources for statement in (*course.race, *fencings)}
    untold = [link for link in links if not (link.sources and told.issuperset(link.sources))]
    notes = [(label, Phrase("{sentence}.", sentence=text)) for label, text in labelled_texts(untold, lasts=False)]
    for label, statements in ((Phrase("Fence race"), course.race), (Phrase("Replication"), course.replication)):
        if statements:
            notes.append((label, Phrase.joined(each.sentence for each in statements)))
    return tuple(notes)
