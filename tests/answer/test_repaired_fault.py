"""A wrong netmask was corrected, and seconds later the address was deleted: two incidents."""

import pytest

from ha_report.answer.subject import Question
from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

NETMASK, DELETION = "cidr_netmask=16 is wider", "the address 192.168.200.50 was gone"


@pytest.fixture(scope="module")
def data():
    with data_of(ROOT / "tests/data/first_day/repaired-netmask.tar.xz") as data:
        yield data


def answer_on(data, asked_us):
    return build_report(data, findings_of(data), version="0", question=Question(asked_us=asked_us)).answer


def test_status_leads_with_the_failure_that_is_still_on_record(data):
    answer = answer_on(data, data.window_us[1])
    assert DELETION in answer.headline.sentence
    assert answer.related_troubles == ()


def test_a_report_is_about_the_later_incident_and_points_to_the_earlier(data):
    answer = answer_on(data, None)
    assert DELETION in answer.headline.sentence
    assert NETMASK in answer.other_incidents


def test_a_corrected_parameter_needs_no_repair_on_the_other_node(data):
    assert answer_on(data, data.window_us[1]).plan[0].is_clean_up
