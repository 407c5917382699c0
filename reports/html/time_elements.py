"""Times in sentences as <time> elements, which hold the instant for the scripts of the page."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from markupsafe import Markup

from ha_report.files.safe_regex import when_used
from ha_report.times import TimeWord, instant
from ha_report.translation import with_words
from reports.formatting import iso_time

if TYPE_CHECKING:
    from collections.abc import Callable

# A place for a time while the sentence is translated and escaped; no log has these private characters (Unicode, 23.5).
_PLACE = when_used("\ue000(\\d{1,6})\ue001")


def with_time_elements(text: str, markup: Callable[[str], Markup]) -> Markup:
    """Return what `markup` makes of a text, with each of its times in an element."""
    times: list[TimeWord] = []

    def place(word: str) -> str:
        if not isinstance(word, TimeWord):
            return word
        times.append(word)
        return f"\ue000{len(times) - 1}\ue001"

    marked = markup(with_words(text, place))
    return Markup(_PLACE.sub(lambda found: _element(found, times), marked)) if times else marked  # noqa: S704 -- escaped by `markup`


def _element(found: re.Match[str], times: list[TimeWord]) -> str:
    number = int(found[1])
    if number >= len(times):
        return found[0]
    return f'<time datetime="{iso_time(instant(times[number].time_us))}">{times[number]}</time>'
