"""The sample incidents: ordinary files, small, and showing what their README says."""

import re

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main

pytestmark = pytest.mark.bulk


@pytest.mark.parametrize("name", demo.SAMPLES)
def test_a_sample_has_two_nodes_with_logs_and_a_snapshot(name):
    nodes = sorted(folder.name for folder in demo.path(name).iterdir())
    assert nodes == ["node01", "node02"]
    for node in nodes:
        held = {file.name for file in (demo.path(name) / node).iterdir()}
        assert {"crm_mon.txt", "cib.xml", "ip_addr.txt"} <= held
        assert held & {"ha-log", "journal.log"}


def test_every_folder_is_a_sample():
    folders = {entry.name for entry in demo.path("nic").parent.iterdir() if entry.is_dir() and entry.name[0] != "_"}
    assert folders == set(demo.SAMPLES)


def test_the_samples_are_small_enough_to_ship():
    files = [file for name in demo.SAMPLES for file in demo.path(name).rglob("*") if file.is_file()]
    assert sum(file.stat().st_size for file in files) < 2_000_000


def test_the_samples_reveal_nothing_about_the_machine_that_made_them():
    machine = re.compile(rb"/work/|/home/|\d+\.\d+\.\d+-fc-|BEGIN [A-Z ]*PRIVATE KEY|password")
    for name in demo.SAMPLES:
        for file in demo.path(name).rglob("*"):
            assert not (file.is_file() and machine.search(file.read_bytes())), file


def test_the_nic_sample_holds_the_failed_start_of_r_ip_on_node02():
    log = (demo.path("nic") / "node02/pacemaker.log").read_text()
    [line] = [line for line in log.splitlines() if "Result of start operation for r_ip" in line]
    assert "rc=1" in line


def test_the_heartbeat_sample_holds_a_failure_that_its_snapshot_forgot():
    folder = demo.path("heartbeat") / "node01"
    assert "r_ip_monitor_5000 (call=5, rc=7" in (folder / "ha-log").read_text()
    assert "r_ip_monitor" not in (folder / "crm_mon.txt").read_text()


@pytest.mark.parametrize(
    ("arguments", "has_hint"), [(["outage"], True), (["nic"], False), (["outage", "--sample=nic"], False)]
)
def test_a_directory_named_like_another_sample_gets_a_hint(arguments, has_hint, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    done = CliRunner().invoke(main, ["demo", *arguments])
    assert ("ha-report demo --sample" in done.output) == has_hint
    assert "r_ip" in (tmp_path / arguments[0] / "report.md").read_text()
