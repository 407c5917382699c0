"""The law of no silencing, on pairs of stored pastes.

Each paste gets four others, seeded by their names.  A status is not added where it may be the later one.
"""

import pytest

from tests.diagnosis.invariants.silencing import PARTS, added_parts, news_of, silenced
from tests.support.all_cases import each_case, sampled_cases
from tests.support.exceptions import hold_to_list

PAIRS_PER_PASTE = 4


@pytest.mark.long
@sampled_cases(PARTS, "silencing")
def test_what_a_paste_tells_alone_is_still_told_beside_another(case):
    added = added_parts(case, PAIRS_PER_PASTE) if news_of(case) else []
    hold_to_list("silencing", case.name, [line for name in added for line in silenced(case, name)])


@each_case(["various: one line: cannot run"])
def test_a_part_that_hides_another_is_noticed(case, monkeypatch):
    added = "various: a file system that could not be unmounted"
    assert list(silenced(case, added)) == []
    monkeypatch.setattr("ha_report.diagnosis.messages.paste_parts.ToldParts.is_apart", lambda *_: False)
    assert list(silenced(case, added)) == [f"lone-report is not told beside {added}"]
