"""What the review of a period adds to the tables of `list`: the causes, and the services' names for readers."""

from collections.abc import Sequence

from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from reports.findings.labelled_parts import short_title
from reports.incident_list.entry_texts import labelled_service
from reports.incident_list.model import IncidentEntry, IncidentList, PeriodCause
from reports.incident_list.sections import ListSection, sections_of


def review_sections(listing: IncidentList) -> list[ListSection]:
    """Return the sections of `listing`, with the causes after the incidents."""
    sections = sections_of(_with_labels(listing))
    if listing.causes:
        sections.insert(1, _cause_section(listing.causes))
    return sections


def _with_labels(listing: IncidentList) -> IncidentList:
    """Return `listing` with each service named by its description, followed by its id."""
    names = {name: labelled_service(name, label) for name, label in listing.labels}

    def renamed(entry: IncidentEntry) -> IncidentEntry:
        failed = (names.get(name, name) for name in entry.failed_services)
        return entry._replace(names=tuple(names.get(name, name) for name in entry.names), failed_services=tuple(failed))

    overview = listing.overview
    overview = overview._replace(
        services=tuple(row._replace(service=names.get(row.service, row.service)) for row in overview.services),
        unnoticed=tuple(row._replace(name=names.get(row.name, row.name)) for row in overview.unnoticed),
        planned=tuple(map(renamed, overview.planned)),
    )
    return listing._replace(incidents=tuple(map(renamed, listing.incidents)), overview=overview)


def _cause_section(causes: Sequence[PeriodCause]) -> ListSection:
    heads = Phrase("Cause"), Phrase("Incidents"), Phrase("At the end of the period")
    rows = [(short_title(cause.text), listed(map(str, cause.incidents)), _state_text(cause)) for cause in causes]
    return ListSection(Phrase("Causes"), heads, rows)


def _state_text(cause: PeriodCause) -> str:
    labels = {True: Phrase("Still stands"), False: Phrase("Gone"), None: Phrase("May still stand")}
    label = labels[cause.stands]
    return Phrase("{label}: {text}", label=label, text=cause.state) if cause.state else label
