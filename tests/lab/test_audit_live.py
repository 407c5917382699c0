"""`ha-report audit` without a source gathers from a real cluster."""

import sys

import pytest

pytestmark = pytest.mark.cluster


def test_on_a_node_the_audit_predicts_a_failed_start_and_leaves_no_file(pair):
    pair("reset")
    address = b"primitive vip IPaddr2 params ip=192.168.200.50 op monitor interval=10s\nlocation home vip 100: node01\n"
    try:
        pair("exec", "node01", "crm", "-F", "configure", "load", "update", "-", data=address)
        pair("wait", 40)
        pair("nic", "node02", "eth1", "del")
        done = pair.run_on("node01", "audit", "--check")
    finally:
        pair("reset")
    assert done.returncode == 4, done.stderr
    assert "node02 has no interface in 192.168.200.0/24" in done.stdout
    assert "ha-report" not in pair("exec", "node01", "ls", "/tmp")  # noqa: S108 - that of the node


def test_on_a_workstation_the_audit_asks_for_a_source(pair):
    script = '"$0" -m ha_report audit 2>&1'
    assert "Run the audit on a node, or give a SOURCE" in pair(
        "exec", "ws", "sh", "-c", script, sys.executable, check=False
    )
