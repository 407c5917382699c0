"""Causes and steps on a busy cluster whose nodes are like SLES 15, and whose CIB has an earlier failure."""

import re
import tarfile

import pytest

from ha_report.results.claim import Basis
from tests.support.all_cases import STAGED, each_case
from tests.support.outputs import printed

pytestmark = pytest.mark.bulk


@each_case(["sles_night/03-disk-full"])
def test_a_script_that_names_itself_is_not_taken_for_the_file_that_it_cannot_write(case):
    finding = case.report.headline.finding
    assert "/var/log/dwh is full" in finding.title
    assert finding.basis is Basis.CONFIRMED
    assert not any("Check which file system" in text for text in finding.remedy)


@pytest.mark.sweeps
@pytest.mark.parametrize("folder", [b"/usr/local/bin", b"/srv/app"])
def test_nor_is_the_nearly_full_disk_of_that_script_blamed(tmp_path, folder):
    with tarfile.open(STAGED["sles_night/03-disk-full"] / "bundle.tar.xz") as archive:
        for member in archive:
            content = archive.extractfile(member).read().replace(b"/usr/local/bin/dwh-", folder + b"/dwh-")
            if member.name.endswith("/disks.txt"):
                content, count = re.subn(rb"(?m) \d+% /$", b" 91% /", content, count=1)
                assert count
            (tmp_path / member.name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / member.name).write_bytes(content)
    assert "/var/log/dwh is full" in printed("show", tmp_path).partition("To restore")[0]


@each_case(["sles_night/14-plan-maintenance"])
def test_maintenance_is_named_although_an_earlier_failure_leads(case):
    assert "maintenance" in case.report.answer.state_lines[0].label


@each_case(["sles_night/13-plan-standby"])
def test_the_kernel_is_not_changed_for_an_address_that_was_gone_for_an_unknown_reason(case):
    [finding] = (each for each in case.findings if each.rule == "address-removed-outside")
    assert not any("sysctl -w" in text for text in finding.remedy)
