"""A start fails on a real cluster: the bundle has what the service needs on both nodes, and what was changed."""

import json
import time

import pytest

from ha_report.cluster.nodes.node_system import system_of
from ha_report.reading.read_sources import read_cluster_data

pytestmark = pytest.mark.cluster

INSTALL = r"""
mkdir -p /usr/lib/ocf/resource.d/acme /etc/ledger /opt/ledger /var/log/books
id ledger 2>/dev/null || useradd -r ledger
echo "listen on $(uname -n)" >/etc/ledger/ledger.conf
echo same >/etc/ledger/limits.conf
echo "hunter2-hunter2" >/opt/ledger/seal
cat >/usr/lib/ocf/resource.d/acme/ledger <<'END'
#!/bin/sh
case $1 in
meta-data) echo "<resource-agent name='ledger'><parameters><parameter name='config' required='1'>
    <content type='string' default='asked-by-$(id -u)'/></parameter><parameter name='user'/></parameters>
    <actions><action name='start' timeout='2m'/></actions></resource-agent>" ;;
start) seal=$(cat /etc/ledger-seal-path)
    echo "$(date '+%F %T') FATAL cannot read $seal" >>/var/log/books/boot.log
    echo "gave up, see /var/log/books/boot.log and /var/log/auth.log" >&2
    exit 1 ;;
monitor) exit 7 ;;
esac
END
chmod 755 /usr/lib/ocf/resource.d/acme/ledger
echo /opt/ledger/seal >/etc/ledger-seal-path
"""
BREAK = """
sudo chmod 600 /opt/ledger/seal /etc/ledger/ledger.conf
sudo echo a private word
rm /etc/ledger/limits.conf
mkdir -p /tmp/package/DEBIAN
printf 'Package: ledger-plugin\\nVersion: 1.0\\nArchitecture: all\\nMaintainer: none\\nDescription: none\\n' >/tmp/package/DEBIAN/control
dpkg-deb -b /tmp/package /tmp/package.deb && dpkg -i /tmp/package.deb && dpkg -r ledger-plugin
"""
RESOURCE = """
primitive ledger ocf:acme:ledger params config=/etc/ledger/ledger.conf user=ledger
location ledger-not-on-1 ledger -inf: node01
"""
# The agent stays: the cluster may still call it for the deleted resource.
REMOVE = "rm -rf /etc/ledger* /opt/ledger /var/log/books /tmp/package*"


@pytest.fixture
def failed(pair):
    pair.clear()
    for node in ("node01", "node02"):
        pair("exec", node, "sh", "-ec", INSTALL)
    pair("exec", "node02", "sh", "-ec", BREAK)
    pair("exec", "node01", "crm", "-F", "configure", "load", "update", "-", data=RESOURCE.encode())
    deadline = time.monotonic() + 120
    while "Failed Resource Actions" not in pair("exec", "node01", "crm_mon", "-1") and time.monotonic() < deadline:
        time.sleep(0.5)
    yield pair
    pair("reset")
    for node in ("node01", "node02"):
        pair("exec", node, "sh", "-c", REMOVE)


def test_both_nodes_show_what_the_failed_service_needs(failed, tmp_path):
    done = failed.collect("--from-node", "node01", "-d", tmp_path / "got")
    assert done.returncode == 0, done.stderr
    with read_cluster_data([str(tmp_path / "got")], None, lambda _: None) as (data, _):
        good, bad = (system_of(data, node) for node in ("node01", "node02"))
    works, fails = ({row.path: row for row in system.paths} for system in (good, bad))

    # Only the log of node02 names the seal, and only node01 still has limits.conf.
    assert (works["/opt/ledger/seal"].mode, fails["/opt/ledger/seal"].mode) == (0o644, 0o600)
    assert works["/opt/ledger/seal"].checksum == fails["/opt/ledger/seal"].checksum is not None
    assert works["/etc/ledger/ledger.conf"].checksum != fails["/etc/ledger/ledger.conf"].checksum
    assert (works["/etc/ledger/limits.conf"].exists, fails["/etc/ledger/limits.conf"].exists) == (True, False)

    assert [row.exists for row in bad.accounts if row.name == "ledger"] == [True]
    (agent,) = [row for row in bad.agents if row.name == "ocf:acme:ledger"]
    assert agent.parameters[0] == ("config", True, False, "asked-by-65534")
    assert agent.actions == (("start", 120_000, None, None),)
    assert ("removed", "ledger-plugin") in [row[1:3] for row in bad.package_changes]
    assert {"/usr/bin/chmod 600 /opt/ledger/seal /etc/ledger/ledger.conf", "/usr/bin/echo ..."} <= {
        row.command for row in bad.sudo_commands
    }
    assert "net.ipv4.ip_nonlocal_bind" in [row.name for row in bad.sysctls]

    logs = (tmp_path / "got/node02/service_logs.txt").read_text()
    assert "FATAL cannot read /opt/ledger/seal" in logs
    assert "cannot read /opt/ledger/seal" in json.dumps(
        json.loads((tmp_path / "got/report.json").read_text())["findings"][0]
    )
    assert "==> /var/log/auth.log" not in logs
    everything = b"".join(path.read_bytes() for path in (tmp_path / "got").rglob("*") if path.is_file())
    assert b"hunter2" not in everything
    assert b"a private word" not in everything
