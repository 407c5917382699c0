"""The accounts of incidents in a lab's ski resort agree with the truth.md of each."""

import json

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def run(command, case, *options):
    [bundle] = ROOT.glob(f"tests/data/ski_resort/*-{case}/in/bundle.tar.xz")
    return " ".join(CliRunner().invoke(main, [command, str(bundle), *options], catch_exceptions=False).stdout.split())


def links(case, role):
    account = json.loads(run("list", case, "--format", "json"))["incidents"][-1]["account"]
    return [json.dumps(link) for link in account if link["role"] == role]


def test_a_ban_has_its_own_time():
    first, second = links("tariff-typo", "obstacle")
    assert "15:57:52" in first
    assert "15:58:02" in second


def test_a_shortened_account_keeps_what_ended_the_outage():
    assert "which let the service start again" in run("show", "tariff-typo")


def test_a_ban_that_is_left_behind_is_also_told_as_the_obstacle_that_it_was():
    obstacles = " ".join(links("crashes-standby", "obstacle"))
    assert "migration-threshold" in obstacles
    assert "still in standby" in obstacles


def test_enabling_the_fence_device_is_a_repair():
    assert any("vreni" in link for link in links("fence-disabled", "repair"))


def test_an_old_line_of_a_service_does_not_lengthen_the_period_without_failures():
    assert "cover 2026-12-29 16:01:47" in run("show", "healthy-maintenance", "--all")


def test_the_tail_of_an_earlier_boot_does_not_prove_that_a_service_ran_nowhere_else():
    [incident] = json.loads(run("list", "slow-stop-fence", "--format", "json"))["incidents"]
    assert "passdb could not stop" in incident["title"]


def test_a_failure_before_the_collected_window_is_no_incident():
    [incident] = json.loads(run("list", "fence-disabled", "--format", "json"))["incidents"]
    assert "node01 went silent" in incident["title"]


def test_a_stop_for_lack_of_quorum_is_told_although_the_fencing_came_before_its_result():
    assert any("node02 lost quorum, and stopped snowgun" in link for link in links("wrong-interface", "response"))
    [service] = json.loads(run("list", "wrong-interface", "--format", "json"))["incidents"][0]["services"]
    assert service["seconds"]["least"] == pytest.approx(7.5, abs=0.1)  # from systemd's line to the next start


def test_the_crash_is_told_although_the_headline_is_about_the_failed_starts():
    [fault] = links("tidy-up-crash", "fault")
    assert "killed by SIGSEGV" in fault
