"""`watch off` removes what `watch on` installed, and deletes what was saved only on request."""

import os
import subprocess
import time
from datetime import UTC, datetime

import pytest
from click.testing import CliRunner

from collectors.collect import this_node
from collectors.watch import installation
from collectors.watch.recorder_service import recorder_command
from ha_report.commands.watch import watch
from ha_report.files.bundle_format import Manifest

NOW = datetime(2026, 11, 23, tzinfo=UTC)


@pytest.fixture
def home(tmp_path, monkeypatch):
    """The folder of `watch on`, on a node whose /etc and /var are below `tmp_path`."""
    script = (installation.HERE / "node.sh").read_text()
    for top in ("etc", "var"):
        script = script.replace(f"=/{top}/", f"={tmp_path}/{top}/")
    (tmp_path / "node.sh").write_text(script)
    for name, text in {"cibadmin": "exit 0", "id": "echo 0"}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    home = tmp_path / "var/lib/ha-report"
    (home / "bundles").mkdir(parents=True)
    for name in ("alert", "gather", "incidents.json"):
        (home / name).touch()
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr(installation, "HERE", tmp_path)
    monkeypatch.setattr(installation, "HOME", home)
    monkeypatch.setattr("ha_report.commands.watch._members", lambda _login: (this_node(),))
    return home


def run(words):
    result = CliRunner().invoke(watch, words, catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result


def test_bundles_stay_until_their_deletion_is_asked_for(home):
    bundle = home / "bundles/20261123-020135"
    bundle.mkdir()
    Manifest("1", None, NOW, NOW, NOW).save(bundle)

    said = run("off").stdout
    assert f"stay in {home} on {this_node()}.\nTo delete them, run: ha-report watch off --delete-saved\n" in said
    assert list(home.iterdir()) == [home / "bundles"]
    listed = run("list")
    assert (listed.stdout, "Automatic collection is off" in listed.stderr) == (f"{bundle}\n", True)

    assert "stay" not in run("off --delete-saved").stdout
    assert not home.exists()


def test_a_node_that_saved_nothing_is_left_clean(home):
    assert "stay" not in run("off").stdout
    assert not home.exists()


@pytest.mark.long
def test_a_recorder_without_systemd_stops_and_its_records_stay(home):
    records = home / "records/0000000001.txt"
    with subprocess.Popen(recorder_command(records.parent)) as recorder:
        try:
            while recorder.poll() is None and not (records.exists() and "Z start " in records.read_text()):
                time.sleep(0.1)
            assert "stay" in run("off").stdout
            assert recorder.wait(120) == 0
        finally:
            recorder.kill()
    assert "Z stop " in records.read_text()
