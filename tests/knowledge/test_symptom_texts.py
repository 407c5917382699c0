"""A row knows what a message means.  When it happened, and what runs now, only the history knows."""

import re

import pytest

from ha_report.knowledge.base import built_in_symptoms

OF_HISTORY = re.compile(
    r"\{time\}"
    r"|(?:^|\. )(?:it|(?:the |its )?[\w{}|]+(?: [\w}]+)?) (?:is (?:still |already )?running|keeps running|stays down|is banned)"
    r"|(?:^|\. )the cluster (?:moved|moves|fenced|fences|banned|bans) ",
    re.IGNORECASE,
)


def test_no_title_or_cause_has_a_time_a_present_state_or_a_reaction_of_the_cluster():
    texts = (text for row in built_in_symptoms() for text in (row.title, row.cause))
    assert [text for text in texts if OF_HISTORY.search(text)] == []


@pytest.mark.parametrize(
    "text", ["The server is running, but slow.", "It broke at {time}", "No. The cluster moves it."]
)
def test_such_a_text_is_found(text):
    assert OF_HISTORY.search(text)
