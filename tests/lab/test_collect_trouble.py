"""`ha-report collect` where nodes are gone, frozen, or go in the middle, on a real cluster; and nothing is left on them."""

import os
import re
import signal
import subprocess
import time
from pathlib import Path

import pytest

from tests.lab.live import nodes_of

pytestmark = pytest.mark.cluster


def test_a_node_without_power_is_named_and_a_retry_brings_it(pair, tmp_path):
    pair("power", "node02", "off")
    try:
        done = pair.collect("-n", "node01 node02", tmp_path / "got")
    finally:
        pair("power", "node02", "on")
    assert done.returncode == 3
    assert "node02" in done.stderr
    nodes = nodes_of(tmp_path / "got")
    assert (nodes["node01"]["state"], nodes["node02"]["state"]) == ("complete", "unreachable")

    pair("wait", 60)
    done = pair.collect("--retry", tmp_path / "got")
    assert done.returncode == 0, done.stderr
    assert nodes_of(tmp_path / "got")["node02"]["state"] == "complete"


@pytest.mark.sweeps
def test_a_frozen_node_of_three_does_not_hold_up_the_others(three, tmp_path):
    """They are done while it is still waited for; then it wakes up, and is collected from, too."""
    pid = three("exec", "node02", "cat", "/run/sshd.pid").strip()
    three("exec", "node02", "kill", "-STOP", pid)
    command = three.collect_command("-n", "node01 node02 node03", tmp_path / "got")
    with subprocess.Popen(command, env=three.environment, stderr=subprocess.PIPE, text=True) as process:
        lines = []
        try:
            while sum(line.startswith(("node01: done", "node03: done")) for line in lines) < 2:
                lines.append(process.stderr.readline())
                assert lines[-1], lines
                assert not lines[-1].startswith("node02: not collected")
        finally:
            three("exec", "node02", "kill", "-CONT", pid)
        _, more = process.communicate()
    assert process.returncode == 0, more
    assert {node["state"] for node in nodes_of(tmp_path / "got").values()} == {"complete"}


@pytest.mark.sweeps
def test_a_node_whose_sshd_takes_longer_than_the_timeout_to_connect_is_waited_for(pair, tmp_path):
    pid = pair("exec", "node02", "cat", "/run/sshd.pid").strip()
    pair("exec", "node02", "kill", "-STOP", pid)
    command = pair.collect_command("-n", "node02", "-Q", "-d", "--no-report", tmp_path / "got")
    with subprocess.Popen(command, env=pair.environment, stderr=subprocess.PIPE, text=True) as process:
        try:
            waits = (line for line in process.stderr if line.startswith("node02: waiting for the login"))
            assert all([next(waits, None), next(waits, None)])  # 15 s apart
        finally:
            pair("exec", "node02", "kill", "-CONT", pid)
        _, said = process.communicate()
    assert process.returncode == 0, said


@pytest.mark.sweeps
def test_a_link_that_is_a_black_hole_costs_only_its_own_node(three, tmp_path):
    three("link", "node02", "down")
    try:
        done = three.collect("--ssh-timeout", "30", "-n", "node01 node02 node03", tmp_path / "got")
    finally:
        three("link", "node02", "up")
        three("wait", 60)
    assert done.returncode == 3
    assert {name: node["state"] for name, node in nodes_of(tmp_path / "got").items()} == {
        "node01": "complete", "node02": "unreachable", "node03": "complete",
    }  # fmt: skip


@pytest.mark.sweeps
def test_partial_data_is_kept_if_a_node_loses_power(pair, tmp_path):
    """Its CIB manager hangs, so that the cluster's tools wait; what came is whole, and a retry brings the rest."""
    patience = ("--ssh-timeout", "2")  # it takes 15 times as long to give up a node that has answered
    pid = pair("exec", "node02", "pidof", "pacemaker-based").strip()
    pair("exec", "node02", "kill", "-STOP", pid)
    command = pair.collect_command(*patience, "-n", "node01 node02", "-f", "1H", "-d", tmp_path / "got")
    try:
        with subprocess.Popen(command, env=pair.environment, stderr=subprocess.PIPE, text=True) as process:
            while not pair("exec", "node02", "pgrep", "crm_mon|cibadmin|crm_verify", check=False).strip():
                time.sleep(0.1)
                assert process.poll() is None
            pair("power", "node02", "off")
            _, said = process.communicate(timeout=600)
        assert process.returncode == 3, said
        assert "node02" in said
        nodes = nodes_of(tmp_path / "got")
        assert nodes["node01"]["state"] == "complete"
        assert nodes["node02"]["state"] == "partial"
        assert re.search(r"node02: not all came: .* at \d\d:\d\d:\d\d.*; missing: \w+", said)
        assert (tmp_path / "got/index.html").exists()
    finally:
        pair("power", "node02", "on")
        pair("wait", 60)
    done = pair.collect("--retry", tmp_path / "got")
    assert done.returncode == 0, done.stderr
    assert nodes_of(tmp_path / "got")["node02"]["state"] == "complete"


@pytest.mark.sweeps
def test_a_cluster_that_is_down_gives_what_is_on_the_disk(pair, tmp_path):
    pair("cluster", "node02", "stop")
    try:
        done = pair.collect("-n", "node02", "-d", tmp_path / "got")
    finally:
        pair("cluster", "node02", "start")
        pair("wait", 60)
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "got/node02/cib.xml").read_text().lstrip().startswith("<")
    assert (tmp_path / "got/node02/STOPPED").exists()
    assert "pacemaker-controld" in (tmp_path / "got/node02/pacemaker.log").read_text()


def leftovers(lab, node):
    """Return what a login could leave on a node: what is written to its disk less the logs, and processes."""
    hub = Path(lab.folder, "pid/hub").read_text().split()[0]
    disk = Path(f"/proc/{hub}/root{lab.folder}/fs/{node}/upper")
    own = ("var/log", "var/lib/pacemaker")
    written = [
        f"{path.relative_to(disk)} {path.stat().st_size} {path.stat().st_mtime}"
        for path in disk.rglob("*")
        if path.is_file() and not str(path.relative_to(disk)).startswith(own)
    ]
    script = r"""
for place in /dev/shm /tmp /run /root; do find $place -printf '%p\n'; done | grep -v -e '/dev/shm/qb-' -e utmp
for one in /proc/[0-9]*; do tr '\0' ' ' <$one/cmdline; echo; done | grep -v -e '^sshd: root' -e '^find' -e '^tr ' -e '^sh -c' -e '^grep' -e '^sort' | sort"""
    found = lab("exec", node, "sh", "-c", script, check=False).splitlines()
    return sorted(written + [line for line in found if "qb-" not in line and line.strip()])


def assert_same(lab, node, before, within_s=120):
    deadline = time.monotonic() + within_s
    while (after := leftovers(lab, node)) != before and time.monotonic() < deadline:
        time.sleep(0.5)
    assert sorted(set(after) ^ set(before)) == []


@pytest.mark.sweeps
def test_nothing_is_left_on_a_node(pair, tmp_path):
    before = leftovers(pair, "node02")
    done = pair.collect("-n", "node02", tmp_path / "got")
    assert done.returncode == 0, done.stderr
    assert_same(pair, "node02", before)


@pytest.mark.parametrize("how", ["Ctrl-C", "the ssh is killed"])
def test_nothing_is_left_after_an_interruption(pair, how, tmp_path):
    # A wait that cannot end keeps the node busy.
    command = pair.collect_command("-n", "node02", "--wait", "60", "-v", tmp_path / "got")
    pair(
        "exec",
        "node02",
        "sh",
        "-c",
        "mv /usr/sbin/crm_resource /usr/sbin/crm_resource.real; printf '#!/bin/sh\necho --wait; sleep 100\n' >/usr/sbin/crm_resource; chmod 755 /usr/sbin/crm_resource",
    )
    before = leftovers(pair, "node02")
    try:
        with subprocess.Popen(
            command, env=pair.environment, stderr=subprocess.PIPE, text=True, start_new_session=True
        ) as process:
            deadline = time.monotonic() + 120
            while "sleep 100" not in "\n".join(leftovers(pair, "node02")) and time.monotonic() < deadline:
                time.sleep(0.2)
            if how == "Ctrl-C":
                os.killpg(process.pid, signal.SIGINT)
            else:
                ssh = [
                    pid
                    for pid in descendants(process.pid)
                    if b"ssh" in Path(f"/proc/{pid}/cmdline").read_bytes().split(b"\0")[0]
                ]
                assert ssh
                for pid in ssh:
                    os.kill(pid, signal.SIGKILL)
            process.wait(300)
        assert_same(pair, "node02", before)
    finally:
        pair("exec", "node02", "mv", "/usr/sbin/crm_resource.real", "/usr/sbin/crm_resource")


def descendants(pid):
    """Yield the processes below `pid`; a thread has children of its own."""
    for children in Path(f"/proc/{pid}/task").glob("*/children"):
        for child in map(int, children.read_text().split()):
            yield child
            yield from descendants(child)
