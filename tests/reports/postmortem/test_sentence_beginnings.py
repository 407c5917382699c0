"""The words that replace an account are capitalised by their place in the template."""

import pytest

from ha_report.common.translation import Phrase
from ha_report.views.postmortem.internal_details import without_user_names
from tests.reports.sample_data import cluster_data

RAN = Phrase("{user} ran it", user="root")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (Phrase("{title}. {why}", title="It stopped", why=RAN), "It stopped. The root account ran it"),
        (Phrase("{title} {why}", title=Phrase("It stopped."), why=RAN), "It stopped. The root account ran it"),
        (
            Phrase("{title} {why}", title=Phrase("It stopped after"), why=RAN),
            "It stopped after the root account ran it",
        ),
        (
            Phrase("It logged {message} after {what}", message='"Failed. root ran it"', what=RAN),
            'It logged "Failed. root ran it" after the root account ran it',
        ),
    ],
)
def test_a_full_stop_of_the_template_begins_a_sentence_and_a_quoted_one_does_not(text, expected):
    assert without_user_names(cluster_data(), text) == expected
