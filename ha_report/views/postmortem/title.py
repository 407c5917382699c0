"""Makes the title of a postmortem: the services, the duration, and one link of the chain."""

import math
from collections.abc import Iterable, Iterator, Sequence
from pathlib import PurePosixPath

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.common.phrases import duration_text, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.sentence_case import as_clause, capitalised
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase, with_words
from ha_report.incidents.chain.model import ChainRole
from ha_report.incidents.model import ServiceOutage
from ha_report.views.postmortem.downtimes import shared_length
from ha_report.views.postmortem.internal_details import without_user_names
from ha_report.views.postmortem.paragraphs import labelled
from ha_report.views.postmortem.review import Review
from ha_report.wording.times import enclosing_bounds, for_how_long, is_vague, length_text, since_phrase

LONGEST_TITLE = 100  # characters
_MAX_SERVICES = 3  # that a title names
_FILE_PATH = lazy_compile(r"/[\w./@+-]{1,300}/[\w-]+\.[A-Za-z]{2,8}")


def title_of(review: Review) -> str:
    """Return the fullest title that fits, without the names of people."""
    titles = (without_user_names(review.data, title) for title in _titles(review))
    return next((title for title in titles if len(title) <= LONGEST_TITLE), Phrase("Incident report"))


def _titles(review: Review) -> Iterator[str]:
    """Yield the possible titles, the fullest first.  Names of services and directories give way before the cause does."""
    if not (review.main and review.main.is_certain):
        yield from _titles_without_outage(review)
        return
    chain = review.chain
    names, length = _services_and_length(review, review.certain_downtimes)
    outages = [_outage_text(each, length) for each in names]
    outages.append(_outage_text(names[-1], ""))  # the first row has the length
    for change in chain.change_texts:
        yield from (Phrase("{what} after {change}", what=outage, change=change) for outage in outages)
    for text in _with_short_paths(chain.title_link.short_texts):
        yield from (labelled(outage, as_clause(text)) for outage in outages)
    for trigger in chain.of_role(ChainRole.TRIGGER)[-1:]:
        yield from (Phrase("{what} after {change}", what=outage, change=as_clause(trigger.text)) for outage in outages)
    yield from outages


def _titles_without_outage(review: Review) -> Iterator[str]:
    """Yield the titles of a trouble in which no service is known to have been down."""
    fault = review.chain.fault
    if review.main and review.chain.lost_node:  # that fault names no service
        outage = Phrase("{service} possibly down", service=review.main.name)
        yield from (labelled(outage, as_clause(text)) for text in fault.short_texts)
    label = Phrase("Planned work") if review.main is None and review.is_planned_work else Phrase("Incident report")
    for text in _with_short_paths(fault.lone_texts or (fault.text,)):
        yield from (labelled(label, text), capitalised(text))
    if review.fault and (subject := review.fault.resource or review.fault.node):
        yield Phrase("Incident report on {subject}", subject=subject)


def _with_short_paths(texts: Iterable[str]) -> Iterator[str]:
    """Yield each of `texts`, and then the same with the bare names of its files."""
    for text in texts:
        yield from (text, with_words(text, _file_name))


def _file_name(word: str) -> str:
    return PurePosixPath(word).name if _FILE_PATH.fullmatch(word) else word


def _outage_text(names: str, length: str) -> str:
    return Phrase("{service} down {length|}", service=names, length=length)


def _services_and_length(review: Review, downtimes: Sequence[ServiceOutage]) -> tuple[list[str], str]:
    """Return the ways to name the services of `downtimes`, the fullest first, and one figure for all of them."""
    main = downtimes[0]
    if main.end is None:
        downtimes = [each for each in downtimes if each.end is None]
        begin = enclosing_bounds([bounds for each in downtimes for bounds in (each.begin, each.since or Bounds())])
        length = "" if is_vague(begin) else since_phrase(begin, review.clock)
    else:
        downtimes = [main, *(each for each in downtimes[1:] if _is_news_beside(each.length, main.length))]
        length = for_how_long(main.length)
        if len(downtimes) > 1:
            length = shared_length(downtimes) or _longest_length(downtimes)
    forms: list[str] = []
    if len(downtimes) <= _MAX_SERVICES:
        forms += listed(each.label or each.name for each in downtimes), listed(each.name for each in downtimes)
    if len(downtimes) >= _MAX_SERVICES:
        forms.append(Phrase("{service} and other services", service=main.name))
    return forms, length


def _is_news_beside(length: Bounds, main: Bounds) -> bool:
    """Say whether a downtime of `length` belongs in a title beside the `main` one, unlike that of a mere move."""
    if (length.earliest_us or 0) >= QUICK_RECOVERY:
        return True
    if length.latest_us is None or main.latest_us is None:
        return False
    return max(main.latest_us / 2, QUICK_RECOVERY) <= length.latest_us <= main.latest_us


def _longest_length(downtimes: Sequence[ServiceOutage]) -> str:
    least_us, most_us = max((each.length for each in downtimes), key=lambda length: length.latest_us or END_OF_TIME)
    if most_us is None:
        return ""
    is_exact = most_us - (least_us or 0) <= SECOND
    length = length_text(Bounds(least_us, most_us)) if is_exact else duration_text(most_us / SECOND, math.ceil)
    return Phrase("for up to {length}", length=length)
