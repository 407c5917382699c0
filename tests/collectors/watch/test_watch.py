"""Which events of Pacemaker are failures, and which failures begin an incident."""

import subprocess

import pytest

from collectors.watch.one_bundle_per_incident import (
    INCIDENT_WINDOW_S,
    REPEAT_WINDOW_S,
    begins_incident,
    bundles_in,
    remove_oldest,
)
from ha_report.files.bundle_format import MANIFEST, SCHEMA
from tests.support.paths import ROOT

ALERT = ROOT / "collectors/watch/alert.sh"
MONITOR = {
    "CRM_alert_kind": "resource", "CRM_alert_rsc": "r_ip", "CRM_alert_task": "monitor", "CRM_alert_interval": "10000",
    "CRM_alert_node": "node01", "CRM_alert_rc": "7", "CRM_alert_target_rc": "0", "CRM_alert_status": "0",
}  # fmt: skip
PROBE = MONITOR | {"CRM_alert_interval": "0", "CRM_alert_target_rc": "7"}


@pytest.mark.parametrize(
    ("event", "failure"),
    [
        (MONITOR, "r_ip monitor on node01"),
        (MONITOR | {"CRM_alert_rc": "0"}, None),
        (MONITOR | {"CRM_alert_status": "1"}, None),
        (MONITOR | {"CRM_alert_task": "start", "CRM_alert_rc": "1", "CRM_alert_interval": "0"}, "r_ip start on node01"),
        (PROBE | {"CRM_alert_rc": "0"}, None),
        (PROBE | {"CRM_alert_rc": "5"}, None),
        (PROBE | {"CRM_alert_rc": "2", "CRM_alert_version": "2.1.10"}, None),
        (PROBE | {"CRM_alert_rc": "2", "CRM_alert_version": "2.1.2-4.el8"}, "r_ip monitor on node01"),
        (PROBE | {"CRM_alert_rc": "1", "CRM_alert_status": "7"}, None),
        (PROBE | {"CRM_alert_rc": "1"}, "r_ip monitor on node01"),
        ({"CRM_alert_kind": "node", "CRM_alert_node": "node02", "CRM_alert_desc": "lost"}, "node02 lost"),
        ({"CRM_alert_kind": "node", "CRM_alert_node": "node02", "CRM_alert_desc": "member"}, None),
        ({"CRM_alert_kind": "fencing", "CRM_alert_node": "node02"}, "fencing of node02"),
        ({"CRM_alert_kind": "attribute", "CRM_alert_node": "node02"}, None),
        ({}, None),
    ],
)
def test_root_is_notified_only_of_failures(event, failure, alert):
    assert alert(event) == (["-n /var/lib/ha-report/gather", failure] if failure else [])


@pytest.fixture
def alert(tmp_path, env):
    """Return a function that runs the agent to its end, and gives what the scripts in place of sudo and logger got."""

    def run(event, **programs):
        heard = tmp_path / "heard"
        heard.touch()
        usual = {"sudo": f'{{ echo "$*"; cat; }} >>{heard}', "logger": f'echo "$*" >>{heard}', "cibadmin": "exit 105"}
        for name, text in (usual | {"sleep": ":"} | programs).items():
            (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
            (tmp_path / name).chmod(0o755)
        # The agent does not wait for what it starts; that keeps the pipe open.
        command = ["sh", "-c", 'exec sh "$0" 4>&1', ALERT]
        subprocess.run(
            command, check=True, capture_output=True, env=env | {"PATH": f"{tmp_path}:{env['PATH']}"} | event
        )
        return heard.read_text().splitlines()

    return run


def test_a_node_that_was_shut_down_is_no_failure(alert):
    lost = {"CRM_alert_kind": "node", "CRM_alert_node": "node02", "CRM_alert_desc": "lost"}
    assert alert(lost, cibadmin="""case $* in *"'node02'][@expected='down'"*) ;; *) exit 105 ;; esac""") == []


def test_the_syslog_says_why_sudo_refused(alert):
    [line] = alert(MONITOR, sudo="echo 'sudo: a password is required' >&2; exit 1")
    assert line.endswith("r_ip monitor on node01: no bundle was collected: sudo: a password is required")


def test_an_incident_begins_with_what_has_not_failed_before(tmp_path):
    state = tmp_path / "state"
    assert begins_incident(state, "r_ip monitor on node01", 1000)
    assert not begins_incident(state, "r_db monitor on node01", 1010)
    later = 1000 + INCIDENT_WINDOW_S + 1
    assert not begins_incident(state, "r_ip monitor on node01", later)
    assert not begins_incident(state, "r_db monitor on node01", later)
    assert begins_incident(state, "node02 lost", later)
    assert not begins_incident(state, "r_ip monitor on node01", later + REPEAT_WINDOW_S - 1)
    assert begins_incident(state, "r_ip monitor on node01", later + 2 * REPEAT_WINDOW_S)


@pytest.mark.parametrize("text", ["", "{", "[]", "[1, 2]", '["x", {}]'])
def test_a_damaged_state_file_is_ignored(text, tmp_path):
    (tmp_path / "state").write_text(text)
    assert begins_incident(tmp_path / "state", "node02 lost", 1e9)
    assert not begins_incident(tmp_path / "state", "node02 lost", 1e9 + 1)


def test_the_last_bundles_are_kept_and_nothing_else_is_removed(tmp_path):
    manifest = (
        f'{{"schema": "{SCHEMA}", "generator": {{"version": "1"}}, "cluster": null, "created": "2026-11-23T00:00:00+00:00",'
        ' "window": {"from": "2026-11-23T00:00:00+00:00", "to": "2026-11-23T00:00:00+00:00"}, "asked": {}, "nodes": []}'
    )
    for name in ("20261121-000000", "20261122-000000", "20261123-000000"):
        (tmp_path / name).mkdir()
        (tmp_path / name / MANIFEST).write_text(manifest)
    (tmp_path / "10-notes").mkdir()
    remove_oldest(tmp_path, 2)
    assert [path.name for path in bundles_in(tmp_path)] == ["20261122-000000", "20261123-000000"]
    assert (tmp_path / "10-notes").is_dir()
