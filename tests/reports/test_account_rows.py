"""The time in a row of an incident's account says how exact it is."""

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.wording.statements import Statement
from reports.incident_list.account_rows import account_row

STOPPED = Statement(Phrase("{text}", text="shop stopped"), (), ())


@pytest.mark.parametrize(
    ("bounds", "time"),
    [
        (Bounds(60 * SECOND, 60 * SECOND), "60 s"),
        (Bounds(60 * SECOND, 600 * SECOND), "by 600 s"),
        (Bounds(None, 600 * SECOND), "by 600 s"),
        (Bounds(60 * SECOND, None), "after 60 s"),
        (Bounds(None, None), ""),
    ],
)
def test_a_bound_is_not_given_as_the_time(bounds, time):
    link = AccountLink(LinkRole.RESPONSE, bounds, STOPPED)
    assert account_row(link, lambda time_us: f"{time_us // SECOND} s") == (time, "shop stopped")
