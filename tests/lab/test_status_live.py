"""`ha-report status` on the nodes of a real cluster."""

import pytest

pytestmark = pytest.mark.cluster


@pytest.mark.parametrize("arguments", [(), ("--from-node", "node02")])
def test_a_healthy_cluster_takes_a_few_lines(pair, arguments):
    pair.clear()
    done = pair.run_on("node01", "status", "--check", *arguments)
    assert done.returncode == 0, done.stderr
    assert "The logs were not read" in done.stdout
    assert len(done.stdout.splitlines()) <= 6


def test_a_failed_start_is_explained_from_the_files_of_the_nodes_and_none_is_left(pair):
    try:
        pair("fail", "nic-none-one")
        done = pair.run_on("node01", "status", "--check", "--all")
        without_root = pair.run_on("node01", "status", "--brief", user="nobody")
        # Without the CIB, the resources that earlier tests deleted seem to be down, and lead the brief answer.
        all_without_root = pair.run_on("node01", "status", "--all", user="nobody")
    finally:
        pair("reset")
    assert done.returncode == 4, done.stderr
    assert "192.168.200" in done.stdout
    assert "node02/" in done.stdout
    assert "ha-report" not in pair("exec", "node01", "ls", "/tmp")  # noqa: S108 - that of the node
    assert without_root.returncode == 3
    assert "--sudo" in without_root.stderr
    assert "r_ip" in all_without_root.stdout
    assert "Permission denied" not in without_root.stdout


@pytest.mark.sweeps
def test_why_and_list_read_the_running_cluster(pair):
    try:
        pair("fail", "nic-none-one")
        why, listed = pair.run_on("node01", "why", "r_ip", "node02"), pair.run_on("node01", "list", "-f", "1 hour ago")
    finally:
        pair("reset")
    assert (why.returncode, listed.returncode) == (0, 0), why.stderr + listed.stderr
    assert "node02: may not run" in why.stdout
    assert "192.168.200" in why.stdout
    assert "r_ip could not start on node02" in listed.stdout
