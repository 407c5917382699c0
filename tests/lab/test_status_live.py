"""`ha-report status` on the nodes of a real cluster."""

import re
import subprocess
from pathlib import Path

import pytest

from collectors.node.shared_login import shared_logins
from collectors.node.ssh import Access, ssh_argv
from tests.lab.live import SSH_TIMEOUT_S
from tests.lab.plans.cluster import until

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


ADDRESS = "192.168.200.50"
FOUND_BY_NETWORK = f"""<resources><primitive id="r_ip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="i"><nvpair id="ip" name="ip" value="{ADDRESS}"/></instance_attributes>
<operations><op id="m" name="monitor" interval="2s" timeout="20s"/></operations></primitive></resources>"""


@pytest.mark.sweeps
def test_a_fault_that_was_repaired_does_not_lead(pair):
    def change(*command):
        pair("exec", "node01", *command)
        pair("wait", 40)

    def set_netmask(bits):
        change("crm_resource", "--resource", "r_ip", "--set-parameter", "cidr_netmask", "--parameter-value", bits)

    try:
        change("cibadmin", "--replace", "--scope", "resources", "--xml-text", FOUND_BY_NETWORK)
        set_netmask(16)
        broken = pair.run_on("node01", "status", "--brief").stdout
        set_netmask(24)
        change("crm_resource", "--cleanup")
        assert until(lambda: "Started" in pair("exec", "node01", "crm_mon", "-1"))
        for node in ("node01", "node02"):  # as a restart of the network does
            pair("exec", node, "ip", "address", "delete", f"{ADDRESS}/24", "dev", "eth1", check=False)
        assert until(lambda: "not running" in pair("exec", "node01", "crm_mon", "-1"))
        pair("wait", 40)
        screen = " ".join(pair.run_on("node01", "status").stdout.split())
        listed = " ".join(pair.run_on("node01", "list").stdout.split())
    finally:
        pair("reset")
    assert "cidr_netmask=16" in broken
    told, _, _ = screen.partition("Another incident")  # it is named only if earlier tests have left no others
    assert f"The address {ADDRESS} was gone" in told
    assert "could not start" not in told
    assert "cidr_netmask=16 is wider" not in told
    assert re.search(r"r_ip could not start on \w+ or \w+ after root set cidr_netmask=16", listed)
    assert "the same repair" not in screen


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


def test_the_sessions_with_a_node_share_one_connection_which_ends_with_them(pair):
    access = Access(config=f"{pair.folder}/ssh_config", timeout_s=SSH_TIMEOUT_S)

    def server_process(settings):
        argv = ssh_argv(settings, "node02")
        return int(subprocess.run(argv, input=b"echo $PPID", stdout=subprocess.PIPE, check=True).stdout)

    with shared_logins(access, ["node02"]) as shared:
        first, second = server_process(shared), server_process(shared)
    assert first == second != server_process(access)
    assert not Path(shared.sharing_options["node02"][-1]).exists()


def test_connections_that_the_user_shares_already_are_left_alone(tmp_path):
    (tmp_path / "config").write_text("Host node01\nControlPath ~/.ssh/%C\n")
    with shared_logins(Access(config=str(tmp_path / "config")), ["node01", "node02"]) as shared:
        assert list(shared.sharing_options) == ["node02"]
