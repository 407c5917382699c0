"""The accounts of incidents in a lab's radio station agree with the truth.md of each."""

import json
import re
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def run(command, case, *options):
    [bundle] = ROOT.glob(f"tests/data/radio_station/*-{case}/in/bundle.tar.xz")
    return CliRunner().invoke(main, [command, str(bundle), *options], catch_exceptions=False).stdout


@cache
def documents(case, incident):
    with TemporaryDirectory() as folder:
        run("analyze", case, "-o", folder, "--incident", str(incident))
        return {path.stem: path.read_text() for path in Path(folder).glob("*.md")}


def section(case, heading, incident=1):
    return documents(case, incident)["postmortem"].split(f"## {heading}")[1].partition("\n## ")[0]


def listed(case, incident=1):
    return json.loads(run("list", case, "--format", "json"))["incidents"][incident - 1]


def role_of(words, case):
    [role] = [link["role"] for link in listed(case)["account"] if words in link["text"]]
    return role


def only_line(text, words):
    [line] = [line for line in text.splitlines() if words in line]
    return line


def test_what_ended_an_outage_lies_after_its_last_failed_start():
    timeline = section("spool-and-ban", "Timeline")
    assert "allowed g_onair on node02" in only_line(timeline, "let the service start")
    assert "12:59:04" in only_line(timeline, "--cleanup")
    assert "g_onair was banned from node02" in timeline
    assert "/var/lib/playout is full" in section("spool-and-ban", "Summary")


def test_the_wait_before_an_operation_is_no_part_of_its_duration():
    [seconds] = re.findall(r"stop operation of \w+ took ([\d.]+) s", str(listed("forgot-maintenance", 2)))
    assert float(seconds) == pytest.approx(3, abs=0.2)


def test_a_quick_operation_does_not_explain_a_long_outage():
    incident = str(listed("spool-and-ban"))
    assert "'stopping'" in incident
    assert "stop operation" not in incident


def test_maintenance_mode_hides_a_crash_from_the_cluster_but_not_from_the_report():
    case = "forgot-maintenance"
    assert role_of("out of maintenance mode", case) == "obstacle"
    assert "out of maintenance mode" in section(case, "Timeline")
    assert "checked every" not in str(listed(case))
    assert "SIGSEGV" in section(case, "Summary")


def test_a_move_belongs_to_the_standby_and_not_to_the_reboot_after_it():
    assert "standby" in only_line(run("list", "planned-reboot"), "moved it to node02")


@pytest.mark.parametrize("case", ["bmc-dead", "forgot-maintenance"])
def test_the_total_of_a_sole_incident_is_its_downtime(case):
    downtime, total = re.findall(r"g_onair .*?(\d+ s to \d+ s)", run("list", case))
    assert downtime == total


def test_a_failed_fencing_is_told_with_its_cause_its_repair_and_what_it_leaves():
    case = "bmc-dead"
    assert "Node down: node01" in section(case, "Summary")
    assert "login" in only_line(section(case, "Timeline"), "fencing of node01 failed")
    assert role_of("stonith_admin --confirm", case) == "repair"
    assert role_of("fence failed to start", case) == "aftermath"
    assert "Fencing may not work" in section(case, "Last known state")
    assert "Note: the files of node01 are missing" in section(case, "Last known state")
    assert set(re.findall(r"fenc.*node01.* (\d) times", documents(case, 1)["report"])) == {"4"}


def test_a_loss_of_quorum_is_told_once_with_what_people_did():
    timeline = section("quorum", "Timeline")
    assert only_line(timeline, "lost quorum").count("13:03:37") == 1
    assert "and stopped encoder" in only_line(timeline, "lost quorum")
    assert (role_of("systemctl stop", "quorum"), role_of("systemctl start", "quorum")) == ("obstacle", "repair")


def test_failed_starts_do_not_split_the_bar_of_an_outage_which_reaches_the_recovery():
    bars = re.findall(r"interrupted.* :crit, \S+ (\S+)\.\d+, \S+ (\S+)\.\d+", documents("spool-and-ban", 1)["report"])
    assert bars == [("12:58:47", "12:59:24")]


def test_a_clean_up_that_did_not_help_says_so_and_the_ban_remains():
    assert "failed again" in only_line(section("spool-and-ban", "Timeline"), "--cleanup")
    assert "playout is banned from node01" in section("spool-and-ban", "Last known state")


def test_an_outage_that_may_have_begun_just_before_the_logs_has_one_figure():
    row, total = re.findall(r"\d+ s to \d+ s", run("list", "spool-and-ban"))
    assert row == total


def test_the_first_step_removes_what_still_bars_the_spare_node():
    assert "/etc/radio/encoder.conf" in only_line(run("show", "latent-typo"), " 1. ")


def test_a_service_whose_parts_took_detours_comes_back_as_one():
    assert "g_onair" in only_line(section("latent-typo", "Timeline"), "started again on node01")


def test_an_outage_that_began_long_after_the_fault_is_dated_by_its_end():
    assert "until 13:07:36" in only_line(run("show", "wrong-link"), "Was down")
    assert "until 13:07:36" in section("wrong-link", "Summary")


def test_the_postmortem_dates_an_incident_as_the_list_does():
    [when] = re.findall(r"^1 +(\S+ \S+)", run("list", "test-listener"), re.MULTILINE)
    assert documents("test-listener", 1)["postmortem"].splitlines()[0].endswith(when)


def test_the_postmortem_says_that_there_are_other_incidents_and_what_still_holds_this_one_up():
    summary = section("stale-failcount", "Summary", 2)
    assert "2 incidents" in summary
    assert "node02 is in standby" in summary


def test_the_postmortem_of_a_healthy_period_has_the_planned_interruptions(tmp_path):
    run("analyze", "planned-reboot", "-o", str(tmp_path))
    summary, planned = (tmp_path / "postmortem.md").read_text().split("## Planned work")
    assert "Interrupted on request: g_onair, twice" in summary
    assert "An administrator put node01 in standby" in planned
