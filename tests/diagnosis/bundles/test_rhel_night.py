"""Causes and steps on a busy cluster whose nodes are like RHEL 8."""

import pytest

from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


@each_case(["rhel_night/02-crlf"])
def test_a_file_from_windows_is_named_and_the_program_is_left_alone(case):
    finding = case.report.headline.finding
    assert "/etc/erp/erp.conf has Windows line endings" in finding.title
    assert not any("erp-server" in text for text in finding.remedy)


@each_case(["rhel_night/09-stale-nat"])
def test_a_redirection_to_a_dead_port_leads_and_a_repaired_link_is_no_missing_interpreter(case):
    assert "to port 8443, where nothing listens" in case.report.headline.finding.title
    assert not any("interpreter" in finding.title for finding in case.report.findings)


@each_case(["rhel_night/07-wrong-vip-edited"])
def test_one_step_edits_the_file_on_both_nodes_or_sets_the_address_back(case):
    [step] = (step for step in case.report.headline.finding.steps if "intranet.conf" in step.sentence)
    assert "on node02 and node01" in step.sentence
    assert "back to 192.168.200.70" in step.alternatives[0].sentence
