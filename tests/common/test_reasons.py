"""A statement and its reason make no chain of colons."""

import pytest

from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase


@pytest.mark.parametrize(
    ("why", "ending"),
    [
        (None, ""),
        (Phrase("its disk is full"), ": its disk is full"),
        (Phrase("nginx logged: {words}", words="denied"), "; nginx logged: denied"),
        (Phrase("This site lost its ticket: booth ended"), ". This site lost its ticket: booth ended"),
        (Phrase("“{words}”", words="bind: denied"), ": “bind: denied”"),
        (Phrase("it crashed; nginx logged: bye"), ": it crashed; nginx logged: bye"),
    ],
)
def test_a_reason_follows_a_colon_unless_its_first_clause_has_one(why, ending):
    assert with_reason(Phrase("web failed"), why) == f"web failed{ending}"


def test_a_second_reason_gets_no_second_colon():
    assert with_reason(with_reason("web failed", "it hung"), "db is down") == "web failed: it hung; db is down"
