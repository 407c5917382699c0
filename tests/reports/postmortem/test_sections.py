"""What the sections of a postmortem hold, on whole bundles."""

import re

import pytest

from tests.support.all_cases import each_case, staged
from tests.support.outputs import (
    only_line,
    postmortem,
    printed,
    section,
    ticket,
)

pytestmark = pytest.mark.bulk


@staged("disk-full-old-ban-cleared")
def test_the_summary_has_the_cause(case):
    assert "/var/lib/playout was full" in section(postmortem(case), "Summary")


@staged("three-nodes-three-obstacles")
def test_a_second_cause_appears_once(case):
    assert postmortem(case).count("/usr/local/bin/metering was missing") == 1


@staged("power-loss-fencing-confirmed-by-hand")
def test_a_failed_fencing_comes_with_its_cause_and_what_it_leaves(case):
    text = postmortem(case)
    assert "after an administrator confirmed that node01 was off" in section(text, "Summary")
    assert "login" in only_line(section(text, "Timeline"), "fencing of node01 failed")
    assert "Node down: node01" in section(text, "Still open")
    assert "Fencing may not work" in section(text, "Still open")
    assert "Repair the fencing" in section(text, "Follow-up actions")
    assert "files of node01 are missing" in section(text, "About this report")
    assert set(re.findall(r"fenc.*node01.* (\d) times", ticket(case))) == {"4"}


@staged("port-taken-cleanup-in-vain")
def test_the_title_dates_an_incident_as_the_list_does(case):
    [when] = re.findall(r"^1 +(\S+ \S+)", printed("list", case.folder), re.MULTILINE)
    assert postmortem(case, 1).splitlines()[0].endswith(when)


@staged("old-fail-count-then-standby")
def test_it_does_not_count_the_other_incidents_and_says_what_still_holds_this_one_up(case):
    text = postmortem(case, 2)
    assert "2 incidents" not in section(text, "About this report")
    assert "node02 was in standby" in section(text, "Summary")


@staged("healthy-reboot-and-move-back")
def test_a_healthy_period_has_the_planned_interruptions(case):
    summary, planned = postmortem(case).split("## Planned work")
    assert "Interrupted on request: g_onair, twice" in summary
    assert "An administrator put node01 in standby" in planned


@staged("disk-full-old-ban-cleared")
def test_the_summary_ends_with_what_people_did_and_the_follow_ups_fit_the_cause(case):
    text = postmortem(case)
    assert "Service returned at about 12:59:24, after an administrator allowed g_onair on node02 again." in text
    assert "Proposed: Raise an alert well before this disk fills up." in section(text, "Follow-up actions")
    assert "Proposed: Lift each manual ban" in section(text, "Follow-up actions")


@staged("port-taken-then-freed")
def test_a_repair_that_no_record_shows_is_a_gap(case):
    summary = section(postmortem(case), "Summary")
    assert r"told to try again. **\[To be completed\]** *What had been put right before that?*" in summary


@each_case(["field/live/recorded-file-lock", "field/small/authkey-gone-on-all-nodes"])
def test_sentences_that_refer_to_the_screen_are_left_out(case):
    said = [part.sentence for finding in case.findings for part in finding.parts if part.needs_context]
    assert any(said)
    assert not re.search("in this state|the steps apply", postmortem(case))
