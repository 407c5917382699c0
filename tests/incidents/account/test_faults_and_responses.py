"""Which trouble began an incident, and what the cluster did about it."""

import pytest

from ha_report.common.times import SECOND
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from tests.support.all_cases import staged
from tests.support.outputs import clock, links, only_line, postmortem, printed, section, unwrapped, wide_list

pytestmark = pytest.mark.bulk


@staged("file-moved-then-crash")
def test_the_crash_is_the_fault_although_failed_starts_keep_the_service_down(case):
    [fault] = links(case, LinkRole.FAULT)
    assert (fault.kind, fault.node, clock(fault)) == (FactKind.FAILED, "node01", "16:08:41")
    assert "killed by SIGSEGV" in fault.statement.text


@staged("crash-in-maintenance-found-late")
def test_a_late_health_check_says_since_when_the_service_was_down(case):
    [fault] = links(case, LinkRole.FAULT)
    assert clock(fault) == "19:23:49"
    assert "19:23:18" in fault.statement.text


@staged("slow-stop-at-move")
def test_the_tail_of_an_earlier_boot_does_not_prove_that_a_service_ran_nowhere_else(case):
    [fault] = links(case, LinkRole.FAULT)
    assert len(case.report.incidents) == 1
    assert (fault.kind, fault.node, clock(fault)) == (FactKind.FAILED, "node01", "16:13:28")
    assert "passdb could not stop" in fault.title


@staged("power-loss-fence-device-disabled")
def test_a_failure_before_the_collected_window_is_no_incident(case):
    [fault] = links(case, LinkRole.FAULT)
    assert len(case.report.incidents) == 1
    assert (fault.kind, fault.node) == (FactKind.ABSENT, "node01")
    assert "node01 went silent" in fault.title


@staged("read-only-disk-no-spare")
def test_an_undated_exit_is_not_the_cause_of_a_dated_fencing(case):
    [fencing] = links(case, LinkRole.RESPONSE, FactKind.FENCED)
    assert fencing.node == "node02"
    assert "Pacemaker exited" not in unwrapped(printed("list", case.folder))
    explained = unwrapped(printed("show", case.folder, "--incident", 1))
    assert "Then: Pacemaker exited" in explained
    assert "node02 was fenced by node01" in explained


@staged("cluster-interface-taken-down")
def test_a_stop_for_lack_of_quorum_is_a_response_although_the_fencing_came_before_its_result(case):
    [loss] = links(case, LinkRole.RESPONSE, FactKind.NO_QUORUM)
    assert "node02 lost quorum, and stopped snowgun" in loss.statement.text
    [(_service, downtime)] = case.report.incidents[0].downtimes
    assert downtime.earliest_us / SECOND == pytest.approx(7.5, abs=0.1)  # from systemd's line to the next start


@staged("node-frozen-typo-on-spare")
def test_a_service_whose_parts_took_detours_comes_back_as_one(case):
    [restart] = links(case, LinkRole.RESPONSE, FactKind.RESTARTED)
    assert restart.node == "node01"
    assert not links(case, LinkRole.RESPONSE, FactKind.MOVED)
    assert "g_onair" in only_line(section(postmortem(case), "Timeline"), "started again on node01")


@staged("healthy-reboot-and-move-back")
def test_a_move_belongs_to_the_standby_and_not_to_the_reboot_after_it(case):
    assert "standby" in only_line(wide_list(case.folder), " to node02")
