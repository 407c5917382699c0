"""A period in which the files do not show a resource raises no doubt about the time after its end."""

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.account.trouble_links import stop_link
from ha_report.incidents.model import Incident
from tests.support.timed_logs import at


@pytest.mark.parametrize(
    ("end", "sentence"),
    [
        (Bounds(at(650), at(651)), "shop may have been down"),
        (None, "It is not known whether shop ran anywhere afterwards"),
    ],
)
def test_only_a_period_without_an_end_leaves_the_rest_open(end, sentence):
    unseen = Fact(FactKind.UNSEEN, Bounds(at(600), at(610)), end, "shop", "blue")
    incident = Incident(
        number=1,
        begin=unseen.begin,
        end_us=end and end.latest_us,
        lasts=unseen.lasts,
        troubles=(),
        outages=(),
        facts=(unseen,),
        request=None,
    )
    assert stop_link(incident, LinkRole.FAULT).statement.text == sentence
