"""Bundles from nodes with a kernel of their own (tests/lab/vmlab), which is too slow to run in a test.

Each folder of tests/data/machines has the name of the script in tests/lab/vm that made its incident.  Incidents followed
one another on the same machines, so a bundle can also hold what an earlier one left.
"""

from functools import cache

import pytest

from tests.support.bundle_reports import report_on
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

MACHINES = ROOT / "tests/data/machines"


@cache
def report_of(name):
    return report_on(MACHINES / name)


def errors_of(name):
    return [finding for finding in report_of(name)["findings"] if finding["severity"] == "error"]


def proof_of(finding):
    return "\n".join(line["text"] for line in finding["evidence"])


@pytest.mark.parametrize(
    ("name", "resource", "line"),
    [
        ("oom-kill", "web", "Memory cgroup out of memory: Killed process 2967 (nginx)"),
        ("unit-apparmor", "web", "/etc/nginx/conf.d/upload.conf"),
        ("busy", "web", "/etc/nginx/conf.d/upload.conf"),  # unit-apparmor again, collected from loaded nodes
    ],
)
def test_the_first_finding_has_the_deciding_line_of_the_journal(name, resource, line):
    first = errors_of(name)[0]
    assert (first["resource"], first["node"]) == (resource, "node1")
    assert line in proof_of(first)


@pytest.mark.parametrize("name", ["oom-kill", "unit-apparmor"])
def test_a_service_that_recovered_is_not_down(name):
    state = report_of(name)["state"]
    assert (state["nodes_online"], state["resources_running"], state["outages"]) == (2, 8, [])


def test_a_node_whose_kernel_panicked_was_lost_without_a_shutdown():
    assert [node["node"] for node in report_of("kernel-panic")["state"]["nodes_down"]] == ["node2"]
    assert any(
        finding["node"] == "node2" and "Failed to receive the leave message" in proof_of(finding)
        for finding in errors_of("kernel-panic")
    )


def test_what_collect_collects_from_healthy_machines_has_no_finding_above_a_notice():
    report = report_of("set-up-web")
    assert {finding["severity"] for finding in report["findings"]} == {"notice"}
    assert (report["state"]["nodes_online"], report["state"]["resources_running"]) == (2, 3)


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("lvm-system-id", "vg-db could not start on node2: the node has no system ID for LVM"),
        ("lvm-system-id", "DRBD had a split brain"),  # drbd-split-brain followed it
        ("stop-hangs", "fs-nfs could not stop on node2: DRBD had suspended the I/O to /dev/drbd0"),
        ("unit-sandbox", "on node1: AppArmor denies it access to /etc/nginx/conf.d/upload.conf"),
        ("unit-sandbox", "on node2: /var/log/nginx is read-only for it because of ProtectSystem=strict"),
    ],
)
def test_an_error_names_the_cause(name, words):
    assert any(words in finding["title"] for finding in errors_of(name))


def test_the_first_finding_has_the_cause_on_each_node():
    assert "ProtectSystem=strict" in errors_of("unit-sandbox")[0]["cause"]


def test_a_reset_has_its_deciding_line_and_is_not_over_while_the_node_has_not_rejoined():
    wait, reset = errors_of("sbd-disk-lost")
    assert "waiting until it has seen node2" in wait["title"]
    assert (reset["resource"], reset["node"], reset["outcome"]) == (None, "node1", None)
    assert "/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_sbd" in proof_of(reset)


def test_a_planned_reboot_of_a_slow_machine_is_only_a_notice():
    findings = report_of("planned-reboot")["findings"]
    assert {finding["severity"] for finding in findings} == {"notice"}
    assert findings[0]["title"].startswith("node1 was rebooted cleanly")
    assert not findings[0]["remedy"]


def test_a_machine_that_was_reset_is_up_but_not_enabled():
    first = errors_of("reset-not-enabled")[0]
    assert "went silent" in first["title"]
    assert "corosync and pacemaker are not enabled at boot" in first["cause"]
