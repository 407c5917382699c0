"""What the sections of a postmortem hold, on whole bundles."""

import re

import pytest

from ha_report.common.time_bounds import at
from ha_report.common.times import SECOND
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.account.of_lapses import lapse_links
from ha_report.incidents.lapses import lapses_of
from tests.support.all_cases import each_case, staged
from tests.support.outputs import (
    form_row,
    postmortem,
    printed,
    screen,
    section,
    ticket,
)

pytestmark = pytest.mark.bulk


@staged("disk-full-old-ban-cleared")
def test_the_summary_has_the_cause(case):
    assert "/var/lib/playout is full" in form_row(postmortem(case), "Cause")
    assert 'No space left on device" (bundle.tar.xz/node01/journal.log:37)' in section(postmortem(case), "Evidence")


@staged("three-nodes-three-obstacles")
def test_a_second_cause_appears_once(case):
    assert postmortem(case).count("/usr/local/bin/metering is missing") == 1


@staged("power-loss-fencing-confirmed-by-hand")
def test_a_failed_fencing_comes_with_its_cause_and_what_it_leaves(case):
    text = postmortem(case)
    assert "to confirm that node01 was off" in form_row(text, "Repair")
    assert "login" in form_row(text, "Cause")
    assert "Node down: node01" in form_row(text, "Still open")
    assert "Fencing may not work" in form_row(text, "Still open")
    assert "files of node01 are missing" in text
    assert set(re.findall(r"fenc.*node01.* (\d) times", ticket(case))) == {"4"}


@staged("port-taken-cleanup-in-vain")
def test_the_opening_dates_an_incident_as_the_list_does(case):
    [when] = re.findall(r"^1 +(\S+ \S+)", printed("list", case.folder), re.MULTILINE)
    assert f"Incident of {when}" in postmortem(case, 1)


@staged("old-fail-count-then-standby")
def test_it_does_not_count_the_other_incidents_and_says_what_still_holds_this_one_up(case):
    text = postmortem(case, 2)
    assert "2 incidents" not in text
    assert "node02 in standby" in form_row(text, "Cause")


@staged("healthy-reboot-and-move-back")
def test_a_healthy_period_has_the_planned_interruptions(case):
    summary, planned = postmortem(case).split("## Planned work")
    assert "Interrupted on request: g_onair, twice" in summary
    assert "An administrator put node01 in standby" in planned


@staged("disk-full-old-ban-cleared")
def test_the_summary_ends_with_what_people_did_and_the_follow_ups_fit_the_cause(case):
    text = postmortem(case)
    assert "allowed g_onair on node02 again" in form_row(text, "Repair")
    assert "Proposed: Raise an alert well before this disk fills up." in section(text, "For the team")
    assert "A leftover ban kept g_onair off node02" in form_row(text, "Cause")


@each_case(["field/live/recorded-file-lock", "field/small/authkey-gone-on-all-nodes"])
def test_sentences_that_refer_to_the_screen_are_left_out(case):
    said = [part.sentence for finding in case.findings for part in finding.wording.parts if part.needs_context]
    assert any(said)
    assert not re.search("in this state|the steps apply", postmortem(case))


@each_case(["field/first-day/firewall-on-spare"])
def test_an_unnoticed_outage_has_the_move_before_it_and_its_length_but_no_number(case):
    text = postmortem(case)
    assert "for at most 87 s so far" in form_row(text, "Impact")
    for events in (form_row(text, "Cause"), section(text, "Timeline"), screen(case)):
        assert "put node01 in standby" in events
    assert (len(case.report.overview.unnoticed), case.report.incidents) == (1, ())


@each_case(["field/first-day/firewall-on-spare"])
def test_a_move_long_before_an_unnoticed_outage_is_not_among_its_events(case):
    lapse = lapses_of(case.data)[0]
    later = lapse._replace(begin=at(lapse.begin.time_us + 3600 * SECOND))
    assert [link.role for link in lapse_links(case.data, later)] == [LinkRole.FAULT]


@each_case(["field/standbys/03-pg-lock-removed-timeline-diverged"])
def test_a_new_primary_raises_the_question_of_lost_writes(case):
    assert "Were any writes lost?" in form_row(postmortem(case), "Impact")
