"""Causes and steps for incidents of two moves on a busy cluster with Pacemaker 3."""

import pytest

from ha_report.results.step import commands_in
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


def finding_with(case, words):
    [finding] = (each for each in case.findings if words in each.title)
    return finding


@each_case(["pacemaker3_night/07-lb-node-stopped-and-config"])
def test_the_alert_of_haproxy_is_preferred_to_its_summary(case):
    assert "unable to find required default_backend: 'be_new'" in case.report.headline.finding.title


@each_case(["pacemaker3_night/09-cache-address-and-logdir"])
def test_the_address_of_a_service_that_is_down_is_not_said_to_run_on_its_last_node(case):
    finding = finding_with(case, "has no interface in 192.168.200.0/24")
    assert not any(part.lacks_spare for part in finding.wording.parts)


@each_case(["pacemaker3_night/12-dwh-fencing-off-and-crash"])
def test_a_failed_start_is_over_once_the_resource_has_run_there_although_the_node_is_then_lost(case):
    assert finding_with(case, "svc_print could not start").claim.over_us is not None
    assert finding_with(case, "cron_print could not start").claim.over_us is None  # it has not run on that node since
    assert "systemctl cat print" not in [command.text for command in commands_in(case.report.answer.plan)]


@each_case(["pacemaker3_night/13-dwh-standby-and-conf"])
def test_a_variable_that_the_shell_took_for_a_command_is_not_to_be_installed(case):
    finding = finding_with(case, "svc_dwh could not start")
    assert any("PORT: not found" in part.sentence for part in finding.wording.parts)
    assert not any("Install" in line for line in finding.remedy)
