"""The laws of present_laws.py, on all stored cases with a current CIB."""

import re

import pytest

from ha_report.incidents.all_incidents import planned_work_of
from tests.incidents.present_laws import breaches
from tests.support.all_cases import FOLDERS, OWN, STAGED, Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.exceptions import hold_to_list
from tests.support.paths import SHARED

pytestmark = pytest.mark.bulk

# What the answer must say, and what it must not.
ONCE_FALSE = {
    "heartbeat/heartbeat-fencing-fails": ("Still running: .*p_ip3", "Still banned"),
    "heartbeat/primary-on-dead-node-still-running": ("Still running: g\n", "Still banned"),
    "heartbeat/cured-cause-stays-the-headline": ("failed differently", "Headline: .*not installed|Install ocf"),
    "sles-day/still-starting-and-timed-out": ("Headline: .*pg_hba.conf", "still starting"),
    "sles-day/move-blamed-on-later-shutdown": ("Planned: changed", "Planned: absent"),
    "sles-day/double-fence-not-told": ("How it began: .*lost contact", "How it began: .*outside"),
    "sles-day/full-binlog-volume-called-healthy": ("Headline: .*cannot write to /var/log/mysql", "Nothing is down"),
}


@each_case(dict.fromkeys([*OWN, *FOLDERS, *STAGED]), in_sweeps=lambda name: name in STAGED)
def test_the_present_outranks_the_past(case):
    hold_to_list("present", case.name, breaches(case))


@pytest.mark.sweeps
@pytest.mark.field
@pytest.mark.parametrize("name", ONCE_FALSE)
def test_a_bundle_whose_past_once_hid_its_present_is_told_truly(name):
    said, unsaid = ONCE_FALSE[name]
    folder = SHARED / "field" / name / "in"
    with data_of(folder) as data:
        case = Diagnosed(folder, data)
        assert breaches(case) == []
        answer = case.report.answer
        text = "\n".join([
            *(line.full_text for line in answer.news),
            f"Headline: {answer.headline.sentence}",
            *(f"{each.label}: {each.finding.title} ({each.finding.wording.outcome})" for each in answer.related_troubles),
            *(step.sentence for step in answer.plan),
            *(f"Planned: {work.request.kind.value}" for work in planned_work_of(data) if work.request and work.outages),
        ])  # fmt: skip
    assert re.search(said, text), text
    assert not re.search(unsaid, text), text
