"""Causes and steps on a busy cluster whose nodes are like SLES 15, and whose CIB has an earlier failure."""

from ha_report.results.finding import Basis
from tests.support.all_cases import each_case


@each_case(["sles_night/03-disk-full"])
def test_a_script_that_names_itself_is_not_taken_for_the_file_that_it_cannot_write(case):
    finding = case.report.headline.finding
    assert "/var/log/dwh is full" in finding.title
    assert finding.basis is Basis.CONFIRMED
    assert not any("Check which file system" in text for text in finding.remedy)


@each_case(["sles_night/14-plan-maintenance"])
def test_maintenance_is_named_although_an_earlier_failure_leads(case):
    assert "maintenance" in case.report.answer.state_lines[0].label


@each_case(["sles_night/13-plan-standby"])
def test_the_kernel_is_not_changed_for_an_address_that_was_gone_for_an_unknown_reason(case):
    [finding] = (each for each in case.findings if each.rule == "address-removed-outside")
    assert not any("sysctl" in text for text in finding.remedy)
