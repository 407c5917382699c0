"""What held a recovery up, and what did not."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from tests.support.all_cases import staged
from tests.support.outputs import clock, form_row, links, only_line, postmortem, section

pytestmark = pytest.mark.bulk


@staged("disk-full-old-ban-cleared")
def test_a_ban_from_before_the_logs_is_an_obstacle(case):
    _after_failed_start, old_ban = links(case, LinkRole.OBSTACLE, FactKind.BANNED)
    assert old_ban.node == "node02"
    assert "g_onair was banned from node02" in section(postmortem(case), "Timeline")


@staged("typo-on-both-nodes")
def test_each_ban_has_its_own_time(case):
    bans = [(link.kind, link.node, clock(link)) for link in links(case, LinkRole.OBSTACLE)]
    assert bans == [(FactKind.BANNED, "node02", "15:57:52"), (FactKind.BANNED, "node01", "15:58:02")]


@staged("crashes-while-spare-in-standby")
def test_a_ban_that_is_left_behind_was_also_an_obstacle(case):
    ban, standby = links(case, LinkRole.OBSTACLE)
    [left_behind] = links(case, LinkRole.AFTERMATH, FactKind.BANNED)
    assert ban.statement.facts == left_behind.statement.facts
    assert "migration-threshold" in ban.statement.text
    assert "still in standby" in standby.statement.text


@staged("crash-in-maintenance-two-incidents")
def test_maintenance_mode_hides_a_crash_from_the_cluster_but_not_from_the_report(case):
    assert [link.kind for link in links(case, LinkRole.OBSTACLE)] == [FactKind.MAINTENANCE]
    assert "out of maintenance mode" in section(postmortem(case, 1), "Timeline")
    assert "checked every" not in str(case.report.incidents[0].course)
    assert "SIGSEGV" in form_row(postmortem(case, 1), "Cause")


@staged("power-loss-costs-quorum")
def test_a_loss_of_quorum_appears_once_with_what_it_stopped(case):
    [loss] = links(case, LinkRole.OBSTACLE, FactKind.NO_QUORUM)
    row = only_line(section(postmortem(case), "Timeline"), "lost quorum")
    assert clock(loss) == "13:03:37"
    assert row.count("13:03:37") == 1
    assert "and stopped encoder" in row


@staged("link-lost-then-service-killed")
def test_failures_on_a_cut_off_node_and_after_the_recovery_hold_nothing_up(case):
    loss, kill = case.report.incidents
    assert [link.role for link in loss.account if link.kind is FactKind.FAILED] == [LinkRole.AFTERMATH]
    assert (loss.response, kill.response) == ("fenced node01, moved g_plant to node03", "restarted dosing on node03")
