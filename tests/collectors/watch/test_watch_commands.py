"""`ha-report watch list`, and the collection where it is not switched on."""

import subprocess
from datetime import UTC, datetime

import pytest
from click.testing import CliRunner

from collectors.collect import this_node
from collectors.watch import installation
from ha_report.commands.watch import watch
from ha_report.files.bundle_format import Manifest

NOW = datetime(2026, 11, 23, tzinfo=UTC)


@pytest.fixture
def home(tmp_path, monkeypatch):
    """The folder that `watch on` would make."""
    monkeypatch.setattr(installation, "HOME", tmp_path / "home")
    return tmp_path / "home"


def test_an_empty_list_says_whether_it_is_switched_on(home):
    assert (
        CliRunner().invoke(watch, ["list"]).stdout
        == "Automatic collection is off. To enable it, run: ha-report watch on\n"
    )
    home.mkdir()
    (home / "gather").touch()
    assert (
        CliRunner().invoke(watch, ["list"]).stdout
        == "This node has no bundles yet. Other nodes may: run this on each of them.\n"
    )


def test_the_latest_bundle_is_listed_last(home):
    folders = [home / f"bundles/202611{day}-020135" for day in (23, 21, 25, 22, 24)]
    for folder in folders:
        folder.mkdir(parents=True)
        Manifest("1", None, NOW, NOW, NOW).save(folder)
    assert CliRunner().invoke(watch, ["list"]).stdout.splitlines() == sorted(map(str, folders))


def test_a_failure_after_it_was_switched_off_collects_nothing(home):
    (home / "bundles").mkdir(parents=True)
    done = CliRunner().invoke(watch, ["gather"], input="start of r_ip failed on node01\n")
    assert (done.exit_code, done.output, list(home.rglob("*"))) == (0, "", [home / "bundles"])


def test_a_recorder_alone_is_no_sign_that_nothing_has_failed(home):
    (home / "records").mkdir(parents=True)
    (home / "records/0000000001.txt").write_text("format 1\n")
    result = CliRunner().invoke(watch, ["list"])
    assert result.stdout.startswith("Automatic collection is off")
    assert "The recorder is running" in result.stderr


def test_a_failed_installation_says_what_remains_and_repeats_the_options(monkeypatch):
    monkeypatch.setattr("ha_report.commands.watch._members", lambda _access: ("red", "blue"))
    monkeypatch.setattr(installation, "switch_on", lambda *_, **__: {"blue": "sudo is not installed"})
    options = "--keep 9 --then /opt/page --record --no-vendor-traces -X '-p 2222'"
    result = CliRunner().invoke(watch, f"on {options}")
    assert result.exit_code == 1
    assert f"then run: ha-report watch on {options}\n" in result.stderr
    assert "/etc/sudoers.d/ha-report remain on red." in result.stderr
    assert "ha-report watch off -X '-p 2222'\n" in result.stderr


@pytest.mark.parametrize("has_pressure", [True, False])
def test_recording_without_pressure_figures_is_said_to_miss_things(monkeypatch, tmp_path, has_pressure):
    monkeypatch.setattr("ha_report.commands.watch._members", lambda _access: (this_node(),))
    monkeypatch.setattr(installation, "switch_on", lambda *_, **__: {})
    monkeypatch.setattr(installation, "start_recorders", lambda *_: {})
    monkeypatch.setattr(installation, "PRESSURE_FILE", tmp_path / "cpu")
    if has_pressure:
        (tmp_path / "cpu").write_text("some avg10=0.00 avg60=0.00 avg300=0.00 total=0\n")
    result = CliRunner().invoke(watch, "on --record")
    assert result.exit_code == 0
    assert (f"no pressure figures on {this_node()}" in result.stdout, "psi=1" in result.stdout) == (
        not has_pressure,
    ) * 2


@pytest.mark.parametrize(
    ("program", "setting"),
    [
        ("/root/.local/bin/ha-report", 'ExecStart=/usr/bin/env "/root/.local/bin/ha-report" watch record'),
        ("/opt/a=1%/ha-report", 'ExecStart="/opt/a=1%%/ha-report" watch record'),
    ],
)
def test_the_recorder_is_started_by_a_program_that_selinux_lets_systemd_execute(program, setting):
    command = ["sh", "-c", '. "$0"; start_setting "$1"', installation.HERE / "node.sh", program]
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout == f"{setting}\n"


def test_a_node_finds_the_program_where_pipx_installs_it(tmp_path):
    script = '. "$0"; PATH=$1; program=$1/only-on-the-workstation; find_program "$1"; echo "$program"'
    command = ["sh", "-c", script, installation.HERE / "node.sh", tmp_path]
    assert subprocess.run(command, capture_output=True, check=False).returncode == installation.REFUSED

    program = tmp_path / ".local/bin/ha-report"
    program.parent.mkdir(parents=True)
    program.touch(0o755)
    assert subprocess.check_output(command, text=True) == f"{program}\n"


def test_the_patterns_of_secrets_reach_each_collection(home, monkeypatch):
    programs, collections = [], []
    monkeypatch.setattr("ha_report.commands.watch._members", lambda _access: ("red",))
    monkeypatch.setattr(installation, "_run_on_nodes", lambda _access, _nodes, program: programs.append(program) or {})
    monkeypatch.setattr(installation, "_change_cib", lambda *_: None)
    assert CliRunner().invoke(watch, "on -p site_unlock").exit_code == 0
    assert "\noptions=--secret=site_unlock\n" in programs[0]

    home.mkdir()
    (home / "gather").touch()
    monkeypatch.setattr("ha_report.commands.watch.SETTLE_S", 0)
    monkeypatch.setattr("os.nice", int)
    monkeypatch.setattr("syslog.syslog", lambda *_: None)
    monkeypatch.setattr("ha_report.commands.collect._collect", collections.append)
    CliRunner().invoke(watch, "gather --secret=site_unlock", input="red lost\n", catch_exceptions=False)
    assert collections[0].secrets == ("site_unlock",)
