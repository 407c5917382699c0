"""An obstacle is told with its own time, once: a constraint that gets in the way later was not made then."""

import re

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.account.model import LinkRole
from ha_report.views.incident_list.entries import incident_entries
from tests.support import outputs
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


@each_case(["busy_night/05-planned-move"])
def test_a_ban_from_before_the_failure_is_called_earlier(case):
    links = incident_entries(case.data, findings_of(case.data))[-1].account
    obstacles = (link.statement.text for link in links if link.role is LinkRole.OBSTACLE)
    [ban] = [text for text in obstacles if "mkeller banned grp_edi" in text]
    assert ban.startswith("An earlier change still applied: ")
    assert "00:32:41" in ban


@each_case(["field/replicated/galera-check-password-rotated"])
def test_a_row_does_not_repeat_its_time(case):
    assert re.search(r"08:11:56 +galera was blocked on node02(?! at)", outputs.screen(case))
