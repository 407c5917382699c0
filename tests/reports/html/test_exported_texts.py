"""The texts that the page gives out are those of the files, with their own times marked up."""

import re
from html import unescape

import pytest

from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase
from reports.html.exported_texts import with_marked_times
from reports.text.formatting import ZoneWord
from reports.text.language import ENGLISH, LANGUAGES, language_of

NOON = TimeWord(1_795_435_200_000_000, dated=True)
SENTENCE = Phrase.joined([NOON, ZoneWord("UTC"), "<2026-11-23 12:00:00 UTC> \U000f0000"])


def elements(html):
    return re.findall(r">([^<]*)</", html)


@pytest.mark.parametrize("language", LANGUAGES)
def test_only_the_reports_own_times_are_marked_and_the_text_stays(language):
    say = language_of(language)
    html = with_marked_times(lambda marking: marking.text(SENTENCE), say)
    assert elements(html) == [NOON, "UTC"]
    assert unescape(re.sub("<[^>]*>", "", html)) == say.text(SENTENCE)


def test_a_time_is_found_across_the_end_of_a_line():
    html = with_marked_times(lambda marking: marking.text(NOON).replace(" ", "\n  "), ENGLISH)
    assert elements(html) == ["2026-11-23\n  12:00:00"]


def test_a_time_that_is_cut_short_keeps_no_mark():
    assert with_marked_times(lambda marking: marking.text(NOON)[:7], ENGLISH) == "2026-11"
