"""`ha-report audit` without a source collects from a real cluster."""

import json
import sys
from pathlib import Path

import pytest

from tests.lab import live

pytestmark = pytest.mark.cluster


def test_on_a_node_the_audit_predicts_a_failed_start_and_leaves_no_file(pair):
    pair.clear()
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


STALE = {  # the units of spares.sh
    "interpreter": ("will fail", "/usr/local/bin/ash"),
    "envfile": ("will fail", "/etc/app/env"),
    "port": ("will fail", "port 7001"),
    "setting": ("will fail", "ledger resolves to 192.0.2.9 on node01, but does not resolve on node02"),
    "folder": ("will fail", "app cannot write to /var/spool/folder"),
    "pair": ("will fail", "/etc/pair/site.crt and /etc/pair/site.key have different public keys"),
    "tls": ("at risk", "/etc/tls/site.crt"),
}


@pytest.mark.sweeps
def test_on_nodes_with_systemd_it_names_what_is_stale_on_the_spare_and_a_refused_fence_login():
    units = "".join(f'<primitive id="{name}" class="systemd" type="{name}"/>' for name in ("sound", *STALE))
    home = '<rsc_location id="home" rsc-pattern=".*" node="node01" score="50"/>'
    configuration = f"<configuration><resources>{units}</resources><constraints>{home}</constraints></configuration>"
    with live.cluster("spares", 2, live.UNITLAB) as lab:
        for node in ("node01", "node02"):
            lab("exec", node, "sh", data=Path(__file__).with_name("spares.sh").read_bytes())
        lab(
            "exec",
            "node01",
            "cibadmin",
            "--modify",
            "--allow-create",
            "--scope",
            "configuration",
            "--xml-text",
            configuration,
        )
        lab("wait", 200)
        lab("exec", "node02", "touch", "/run/bmc/broken")
        audit = json.loads(lab.run_on("node01", "audit", "--try-fencing", "--format", "json").stdout)
    assert {(row["target"], row["node"], row["answer"]) for row in audit["fencing_trials"]} == {
        ("node01", "node02", "failed"),
        ("node02", "node01", "failed"),
    }
    assert audit["needs_not_tested"] == []
    assert "/etc/setting/setting.conf" in audit["differences"]
    stale = [row for row in audit["problems"] if row["check"] in ("failover-start", "certificates")]
    found = {name: row for row in stale for name in row["resources"]}
    assert {name: row["level"] for name, row in found.items()} == {name: level for name, (level, *_) in STALE.items()}
    assert [
        text
        for name, (_, *texts) in STALE.items()
        for text in texts
        if text not in found[name]["title"] + found[name]["why"]
    ] == []
