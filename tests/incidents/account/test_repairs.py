"""What people did about a fault, and whether it helped."""

import re

import pytest

from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from tests.support.all_cases import staged
from tests.support.outputs import clock, form_row, links, only_line, postmortem, screen, section

pytestmark = pytest.mark.bulk


@staged("disk-full-old-ban-cleared")
def test_what_ended_an_outage_lies_after_its_last_failed_start(case):
    cleanup, lifted_ban = links(case, LinkRole.REPAIR)
    assert (clock(cleanup), cleanup.is_decisive) == ("12:59:04", False)
    assert (clock(lifted_ban), lifted_ban.is_decisive) == ("12:59:17", True)
    timeline = section(postmortem(case), "Timeline")
    assert "12:59:17" in only_line(timeline, "allowed g_onair on node02")
    assert "12:59:04" in only_line(timeline, "--cleanup")


@staged("disk-full-old-ban-cleared")
def test_a_cleanup_that_did_not_help_says_so_and_the_ban_remains(case):
    [ban] = links(case, LinkRole.AFTERMATH, FactKind.BANNED)
    assert (ban.node, ban.holds) == ("node01", True)
    assert "failed again" in only_line(section(postmortem(case), "Timeline"), "--cleanup")
    assert "banned from node01" in form_row(postmortem(case), "Still open")


@staged("typo-on-both-nodes")
def test_a_shortened_account_keeps_what_ended_the_outage(case):
    [ending] = [link for link in links(case, LinkRole.REPAIR) if link.is_decisive]
    assert f"{clock(ending)} {ending.statement.text}" in screen(case)


@staged("power-loss-fence-device-disabled")
def test_enabling_the_fence_device_is_a_repair(case):
    [repair] = links(case, LinkRole.REPAIR)
    assert (repair.kind, clock(repair)) == (FactKind.CHANGED, "16:03:50")
    assert "vreni" in repair.statement.text


@staged("power-loss-fencing-confirmed-by-hand")
def test_confirming_a_fencing_is_a_repair_that_leaves_the_device_broken(case):
    [repair] = links(case, LinkRole.REPAIR)
    assert (repair.kind, repair.is_decisive) == (FactKind.FENCING_CONFIRMED, True)
    assert "stonith_admin --confirm" in repair.statement.text
    [failure] = links(case, LinkRole.AFTERMATH, FactKind.FAILED)
    assert fact_with_id(case.data, failure.statement.facts[0]).resource == "fence"


@staged("power-loss-costs-quorum")
def test_starting_the_node_whose_absence_cost_the_quorum_is_a_repair(case):
    [absence], [repair] = links(case, LinkRole.OBSTACLE, FactKind.ABSENT), links(case, LinkRole.REPAIR)
    assert absence.node == repair.node == "node03"
    assert "systemctl stop" in absence.statement.text
    assert "systemctl start" in repair.statement.text


@staged("wrong-nic-parameter")
def test_a_fatal_error_is_not_called_a_rule_and_has_one_repair(case):
    roles = [link.role.value for link in case.report.main_incident.account]
    assert roles == ["trigger", "fault", "obstacle", "repair", "response"]
    assert not re.search(r"\brules?\b", postmortem(case))
