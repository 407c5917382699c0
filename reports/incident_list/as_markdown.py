"""The list as the review of a period, for a wiki or a ticket."""

from collections.abc import Iterator

from reports.incident_list.model import IncidentList
from reports.incident_list.review import review_sections
from reports.markdown.escaping import escaped, header, row
from reports.text.language import Language
from reports.text.local_times import in_zone


def render(listing: IncidentList, say: Language) -> str:
    """Return the document in GitHub Flavored Markdown."""
    return "\n\n".join(_blocks(in_zone(listing, listing.zone), say))


def _blocks(listing: IncidentList, say: Language) -> Iterator[str]:
    def literal(text: str) -> str:
        return escaped(say.text(text))

    for section in review_sections(listing):
        yield "## " + (literal(section.title) or say("Incidents"))
        if section.rows:
            heads = header([literal(head) for head in section.heads])
            yield "\n".join([*heads, *(row(map(literal, cells)) for cells in section.whole_rows)])
        if section.remark:
            yield literal(section.remark)
    if listing.notes:
        yield "## " + say("Notes")
        yield "\n".join(f"- {literal(note)}" for note in listing.notes)
