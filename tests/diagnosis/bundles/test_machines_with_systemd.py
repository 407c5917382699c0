"""Reduced bundles from nodes with systemd (tests/lab/unitlab): faults of units, and nodes that reboot."""

from functools import cache

import pytest

from tests.support.bundle_reports import report_on
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

BUNDLES = ROOT / "tests/data/units"


@cache
def report_of(name):
    return report_on(BUNDLES / name)


def text_of(finding):
    return " ".join([finding["title"], finding["cause"], *finding["remedy"]])


# Each unit has one fault on node02, and none on node01.
FAULTS = {
    "alpha": "/var/lib/alpha is read-only for it because of ProtectSystem=strict",
    "bravo": "ProtectHome=yes hides /home/data/k",
    "charlie": "/srv/nowhere is missing, which its unit names in WorkingDirectory=",
    "delta": "the group nogrp does not exist",
    "echoer": "ReadWritePaths=/srv/spool",
    "foxtrot": "Type=notify, but it never told systemd",
    "golf": "a drop-in adds a second ExecStart=",
    "hotel": "ConditionPathExists=/etc/hotel.conf is not met",
    "india": "it requires gone.service, which does not exist",
    "juliet": "keys.service, which could not start: /bin/cat: /etc/keys.db",
    "kilo": "SystemCallFilter=~@process",
    "lima": "StandardOutput=append:/var/log/lima/out.log",
    "mike": "as it runs with User=nobody",
    "november": "WatchdogSec=8",
    "oscar": "ExecStartPre=/usr/bin/test -f /etc/oscar.ok failed",
    "papa": "the interpreter that /usr/local/bin/papa names is missing",
    "quebec": "still waiting for the units that it depends on",
    "romeo": "PIDFile=/run/romeo/romeo.pid",
    "sierra": "/etc/sierra.conf",
    "tango": "tango.service is masked",
    "uniform": "helper.service, which is masked",
    "victor": "exited with status 0 right after the start",
}


@pytest.mark.parametrize(("unit", "cause"), FAULTS.items(), ids=FAULTS)
def test_the_title_names_the_fault_of_a_unit(unit, cause):
    (finding,) = (
        each for each in report_of("many-faults")["findings"] if (each["resource"], each["severity"]) == (unit, "error")
    )
    assert cause in finding["title"]
    assert finding["node"] == "node02"


def test_a_restart_by_systemd_outside_the_cluster_s_control_is_reported():
    (finding,) = (each for each in report_of("many-faults")["findings"] if each["title"].startswith("sierra "))
    assert "Restart=always" in finding["cause"]


def test_a_node_that_booted_before_its_peer_missed_it_was_fenced_and_not_cut_off():
    errors = [each for each in report_of("back-before-the-token")["findings"] if each["severity"] != "notice"]
    assert [each["rule"] for each in errors] == ["fenced-alive", "stop-failed"]
    assert "/usr/bin/spoolctl is missing" in errors[0]["cause"]
    assert "fenced by node02 at 04:50:22" in errors[1]["cause"]
    assert "acme-tools" in str(errors[1]["observed"]["done"])


def test_the_change_just_before_the_links_went_down_is_named():
    first = report_of("package-takes-the-link-down")["findings"][0]
    assert "between 04:52:47 and 04:52:59" in first["title"]
    assert "installed the package acme-netconf on node02" in first["title"]
    assert "ring buffer settings to eth0" in first["cause"]
    assert first["confidence"] != "certain"


def test_a_node_on_which_only_corosync_runs_is_not_back():
    report = report_of("patch-job-masks-pacemaker")
    outside, reboot = (each for each in report["findings"] if each["node"] == "node02")
    assert "pacemaker is masked" in outside["title"]
    assert "auto-patch.service" in text_of(outside)
    assert "systemctl enable" not in text_of(outside)
    assert "was back" not in reboot["cause"]
    assert [node["node"] for node in report["state"]["nodes_down"]] == ["node02"]


def test_a_reboot_from_standby_is_one_notice_that_moved_nothing_and_needs_no_step():
    (reboot,) = (each for each in report_of("rolling-reboot")["findings"] if each["node"])
    assert (reboot["severity"], list(reboot["remedy"])) == ("notice", [])
    assert "mara ran systemctl reboot" in reboot["title"]
    assert "moved" not in reboot["cause"]
