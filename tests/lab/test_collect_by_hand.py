"""`ha-report collect` as administrators call it for the first time: what goes wrong is said, with a command that works."""

import os
import re
import shlex
import signal
import subprocess
import time
from pathlib import Path

import pytest

from tests.lab.live import ADD_USER, ALLOW_SUDO, nodes_of

pytestmark = pytest.mark.cluster
OWN = "/tmp/own"  # noqa: S108 - a folder on a node


@pytest.fixture
def gatherer(pair):
    """The lab, with an ordinary user who may log in to all nodes."""
    for node in ("node01", "node02"):
        pair("exec", node, "sh", "-c", ADD_USER)
    return pair


def advised(done):
    """Return the words of the last command that the program advises, without its name."""
    command = re.findall(r"(?:run|make it): ha-report (?:collect )?(.+)$", done.stderr, re.MULTILINE)[-1]
    return shlex.split(command)


@pytest.mark.parametrize("arguments", [["."], ["-Z", "/"], [".."]])
def test_an_existing_directory_is_refused_as_a_bundle_name(pair, arguments):
    done = pair.collect("-n", "node01", *arguments)
    assert done.returncode == 1
    assert "cannot be the name of a bundle" in done.stderr


@pytest.mark.sweeps
def test_an_ordinary_user_is_warned_of_root_only_files_and_the_advised_command_gets_them(gatherer, tmp_path):
    done = gatherer.collect("-n", "node01", "-u", "gatherer", "-Q", "-d", tmp_path / "got")
    assert done.returncode == 3
    assert "node01: only root may read cib.xml, crm_mon.txt, logs" in done.stderr
    gatherer("exec", "node01", "sh", "-c", ALLOW_SUDO)
    command = advised(done)
    assert {"--sudo", "-u", "-F"} <= set(command)
    again = gatherer.collect(*command)
    assert again.returncode == 0, again.stderr
    assert {"cib.xml", "crm_mon.txt", "pacemaker.log"} <= {path.name for path in (tmp_path / "got/node01").iterdir()}


@pytest.mark.sweeps
def test_on_a_node_of_the_cluster_sudo_counts_for_the_node_itself(gatherer):
    wanted = ("collect", "-S", "-Q", "-d", "-Z", OWN)
    alone = gatherer.run_on("node01", *wanted, user="gatherer")
    assert alone.returncode == 3, alone.stderr
    assert "--sudo" in alone.stderr
    refused = gatherer.run_on("node01", *wanted, "--sudo", user="gatherer")
    assert refused.returncode == 1
    assert "run ha-report as root" in refused.stderr
    gatherer("exec", "node01", "sh", "-c", ALLOW_SUDO)
    done = gatherer.run_on("node01", *wanted, "--sudo", user="gatherer")
    assert done.returncode == 0, done.stderr
    assert "<cib" in gatherer("exec", "node01", "cat", f"{OWN}/node01/cib.xml")


def interrupted(lab, arguments, is_time):
    """Press Ctrl-C once `is_time` says so of the lines so far, and return how the program ended."""
    command = lab.collect_command(*arguments)
    with subprocess.Popen(
        command, env=lab.environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, start_new_session=True
    ) as process:
        lines = []
        while not is_time(lines):
            lines.append(process.stderr.readline())
            assert lines[-1], lines
        os.killpg(process.pid, signal.SIGINT)
        output, errors = process.communicate(timeout=600)
    return subprocess.CompletedProcess(command, process.returncode, output, "".join(lines) + errors)


@pytest.fixture
def slow_node(pair):
    """The lab, in which a tool of the cluster hangs on node02."""
    pid = pair("exec", "node02", "pidof", "pacemaker-based").strip()
    pair("exec", "node02", "kill", "-STOP", pid)
    yield pair
    pair("exec", "node02", "kill", "-CONT", pid)
    pair("wait", 60)


def test_ctrl_c_while_it_collects_keeps_what_came_and_says_where(slow_node, tmp_path):
    done = interrupted(
        slow_node,
        ["-n", "node01 node02", "-Q", "-d", tmp_path / "got"],
        lambda lines: any(line.startswith("node01: done") for line in lines),
    )
    assert done.returncode == 3
    assert f"The files received so far will be in {tmp_path / 'got'}" in done.stderr
    assert nodes_of(tmp_path / "got")["node01"]["state"] == "complete"
    assert (tmp_path / "got/index.html").exists()


@pytest.mark.sweeps
def test_ctrl_c_while_it_reports_keeps_the_folder_and_says_how_to_report(pair, tmp_path):
    def reports(_lines):
        """The manifest is the last that is written before the report."""
        while not list(tmp_path.glob(".got-*/bundle/description.txt")):
            time.sleep(0.02)
        time.sleep(0.2)
        return True

    done = interrupted(pair, ["-n", "node01", "-Q", tmp_path / "got"], reports)
    assert done.returncode == 3, done.stderr
    assert sorted(path.name for path in tmp_path.iterdir()) == ["got"]
    assert not (tmp_path / "got/index.html").exists()
    words = advised(done)
    assert words == ["analyze", str(tmp_path / "got")]


@pytest.mark.sweeps
def test_a_log_that_no_node_has_is_named(pair, tmp_path):
    done = pair.collect(
        "-n", "node01 node02", "-Q", "-d", "-E", "/var/log/nope.log", "-E", "/var/log/syslog", tmp_path / "got"
    )
    assert done.returncode == 3
    assert "/var/log/nope.log is on no node" in done.stderr
    assert "syslog" not in done.stderr


def test_a_workstation_with_the_sample_configuration_of_corosync_is_in_no_cluster(pair, tmp_path):
    """Debian's package brings a corosync.conf with one node, node1."""
    assert "node1" in Path("/etc/corosync/corosync.conf").read_text()
    done = pair.collect(tmp_path / "got")
    assert done.returncode == 1
    assert "No cluster runs on this machine" in done.stderr


@pytest.mark.sweeps
def test_collected_from_a_machine_alone_the_verdict_is_that_no_cluster_runs(pair):
    pair("cluster", "node02", "stop")
    try:
        done = pair.run_on("node02", "collect", "-S", "-Q", "-d", "-Z", OWN)
    finally:
        pair("cluster", "node02", "start")
        pair("wait", 60)
    assert done.returncode == 0, done.stderr
    assert done.stdout.startswith("No cluster runs on node02.\n")


def test_advice_to_log_in_by_hand_has_the_options_that_were_given(pair, tmp_path):
    done = pair.collect("-n", "node01", "-u", "admin", "-X", "-o StrictHostKeyChecking=yes", tmp_path / "got")
    assert done.returncode == 1
    command = f"ssh -F {pair.folder}/ssh_config.ws -o StrictHostKeyChecking=yes -l admin node01"
    assert command in done.stderr
