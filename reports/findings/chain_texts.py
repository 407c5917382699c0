"""Lays out the links of a chain."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.grouping import grouped
from ha_report.common.translation import Phrase
from ha_report.incidents.chain.model import Chain, ChainLink, ChainRole
from ha_report.incidents.course_model import RecoveryCourse
from reports.findings.labelled_parts import short_title

WHY_IT_LASTED = Phrase("Why it lasted")


def link_text(link: ChainLink) -> str:
    """Return the sentence of a masked `link`, with a long quotation shortened."""
    return short_title(link.text) if link.proof else link.text


def labelled_texts(links: Iterable[ChainLink], *, lasts: bool) -> list[tuple[str, str]]:
    """Return `links` by their labels, as they stand below the fault of an incident that `lasts` or is over."""
    by_label = grouped(links, lambda link: _label_of(link, lasts=lasts))
    return [(label, as_sentences([link_text(link) for link in same])) for label, same in by_label.items()]


def prolonging_links(chain: Chain, course: RecoveryCourse, *, lasts: bool) -> list[ChainLink]:
    """Return the links on what made an outage last.  If it still `lasts`, the lines on the nodes have all but the waits."""
    obstacles = chain.of_role(ChainRole.OBSTACLE)
    waits = {delay.facts for delay in course.delays}
    return [link for link in obstacles if link.claim is None and link.facts in waits] if lasts else obstacles


def _label_of(link: ChainLink, *, lasts: bool) -> str:
    if link.role is ChainRole.TRIGGER:
        return Phrase("Before that")
    if link.role is ChainRole.SEQUEL:
        return Phrase("Then")
    return Phrase("Also blocking") if lasts else WHY_IT_LASTED


def as_sentences(texts: Sequence[str]) -> str:
    """Join `texts` with full stops.  The last gets none."""
    if len(texts) == 1:
        return texts[0]
    return Phrase.joined([*(Phrase("{sentence}.", sentence=text) for text in texts[:-1]), texts[-1]])
