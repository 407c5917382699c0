"""The main job on nodes with systemd and the journal (see `unitlab`), with the defaults that a user has.

One cluster goes through all of it: healthy, then with a broken unit, then fenced.  With HALAB_RELEASE=13 its nodes
are Debian 13 with Pacemaker 3.
"""

import json
import subprocess
import sys
import tarfile
import time

import pytest

from tests.lab import live

pytestmark = pytest.mark.cluster

NODES = ["node01", "node02"]
BOOT_ID = "/proc/sys/kernel/random/boot_id"
# A wrapper of Pacemaker's Dummy that logs a harmless error at each start, and cannot start once /etc/till.closed exists.
TILL_AGENT = b"""#!/bin/sh
. "${OCF_ROOT:=/usr/lib/ocf}/lib/heartbeat/ocf-shellfuncs"
if [ "$1" = start ]; then
    ocf_log err "cannot load the coupon plugin"
    [ ! -e /etc/till.closed ] || { ocf_log err "the drawer is jammed"; exit 1; }
fi
exec "$OCF_ROOT/resource.d/pacemaker/Dummy" "$@"
"""
# Prints a time between a good restart and a failed start.
TILL_INCIDENT = """set -e
await_starts() { until [ "$(journalctl -q -t pacemaker-controld | grep -c "of start operation for till")" -ge "$1" ]; do sleep 1; done; }
cibadmin --modify --scope configuration --xml-text '<configuration>
  <resources><primitive id="till" class="ocf" provider="heartbeat" type="till"/></resources>
  <constraints><rsc_location id="l_till" rsc="till" node="node01" score="-INFINITY" resource-discovery="never"/></constraints>
</configuration>'
await_starts 1
crm_resource --resource till --set-parameter state --parameter-value /run/till.2 >&2
await_starts 2
sleep 2; date -u +%FT%TZ
touch /etc/till.closed
crm_resource --resource till --set-parameter state --parameter-value /run/till.3 >&2
await_starts 3
"""
HUNG_STOP = """set -e
printf '[Service]\nExecStart=/bin/sleep 999\nExecStop=/usr/bin/flock /run/spool.lock true Kx7.pQ2z\n' >/etc/systemd/system/spool.service
systemd-run -q --unit backup flock /run/spool.lock sleep 999
cibadmin --modify --scope configuration --xml-text '<configuration>
  <resources><primitive id="spool" class="systemd" type="spool"><operations>
    <op id="spool-stop" name="stop" interval="0" timeout="15s" on-fail="block"/></operations></primitive></resources>
  <constraints><rsc_location id="l_spool" rsc="spool" node="node01" score="-INFINITY" resource-discovery="never"/></constraints>
</configuration>'
until systemctl -q is-active spool; do sleep 1; done
crm_resource --resource spool --meta --set-parameter target-role --parameter-value Stopped
until crm_failcount -G -r spool -N node02 | grep -q INFINITY; do sleep 1; done
systemctl stop backup
"""


def ha_report(*arguments):
    done = subprocess.run(
        [sys.executable, "-m", "ha_report", *map(str, arguments)],
        check=False, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def collect_from_outside(lab, dest, *options):
    ha_report("collect", "-F", f"{lab.folder}/ssh_config", "--from-node", "node01", *options, dest)


def report_in(folder):
    return json.loads((folder / "report.json").read_text())


def findings_of(report):
    return [(finding["severity"], finding["rule"], finding["title"]) for finding in report["findings"]]


@pytest.fixture(scope="module")
def lab():
    with live.cluster("systemd", 2, live.UNITLAB) as lab:
        lab("shop")
        yield lab


@pytest.fixture(scope="module")
def healthy(lab, tmp_path_factory):
    """The archive that `ha-report collect`, without any argument, writes on a node."""
    archive = tmp_path_factory.mktemp("healthy") / "bundle.tar.xz"
    if "HALAB_RELEASE" in lab.environment:  # the Python of another release cannot load our compiled packages
        collect_from_outside(lab, archive.with_name("bundle"))
        return archive
    lab.install_on("node01")
    lab("exec", "node01", "sh", "-c", "cd /root && ha-report collect")
    with archive.open("wb") as file:
        command = [lab.script, "exec", "node01", "sh", "-c", "cat /root/ha-report-*.tar.xz"]
        subprocess.run(command, check=True, stdout=file, env=lab.environment)
    return archive


@pytest.fixture(scope="module")
def healthy_report(healthy):
    with tarfile.open(healthy) as archive:
        [member] = [member for member in archive if member.name.endswith("/report.json")]
        return json.load(archive.extractfile(member))


@pytest.fixture(scope="module")
def broken(lab, healthy):
    """The bundle that a workstation collects after the service was moved to a node that lacks its environment file."""
    lab("fail", "env-file-missing")
    dest = healthy.with_name("broken")
    collect_from_outside(lab, dest)
    return dest


def test_a_healthy_cluster_has_no_finding_above_a_notice(healthy_report):
    assert [finding for finding in findings_of(healthy_report) if finding[0] in ("error", "warning")] == []
    state = healthy_report["state"]
    assert (state["nodes_online"], state["resources_running"], state["outages"]) == (2, 3, [])


def test_the_bundle_gives_the_same_result_when_read_again(healthy, healthy_report, tmp_path):
    ha_report("analyze", healthy, "-o", tmp_path / "again")
    again = report_in(tmp_path / "again")
    assert findings_of(again) == findings_of(healthy_report)
    assert len(again["timeline"]) == len(healthy_report["timeline"]) > 0


def test_the_audit_of_a_healthy_cluster_says_only_what_is_true(healthy):
    audit = json.loads(ha_report("audit", healthy, "--format", "json"))
    assert {problem["check"] for problem in audit["problems"]} == {"failures-expire"}  # see shop.xml
    [loss] = [case for case in audit["scenarios"] if (case["kind"], case["node"]) == ("node loss", "node01")]
    assert (loss["quorum"]["holds"], loss["fencing"]["holds"]) == ("yes", "yes")
    assert [(service["name"], service["ending"], service["nodes"]) for service in loss["services"]] == [
        ("g_shop", "moves", ["node02"])
    ]


@pytest.mark.parametrize("node", NODES)
def test_the_bundle_has_the_journal_the_cib_and_the_status(broken, node):
    assert "Started pacemaker.service" in (broken / node / "journal.log").read_text()
    assert 'type="shop"' in (broken / node / "cib.xml").read_text()
    assert "Current DC: node0" in (broken / node / "crm_mon.txt").read_text()


def test_the_report_names_the_broken_unit_and_what_it_lacks(broken):
    report = report_in(broken)
    first = report["findings"][0]
    assert (first["severity"], first["resource"], first["node"]) == ("error", "shop", "node02")
    assert "/etc/shop/env" in f"{first['title']} {first['cause']}"
    assert {outage["resource"] for outage in report["state"]["outages"]} & {"shop", "g_shop"}


def test_the_bundle_has_the_unit_and_the_configuration_and_owners_of_the_failed_service(broken):
    units = (broken / "node02/units.txt").read_text().splitlines()
    assert {"Id=shop.service", "Id=pacemaker.service", "User=shop", "EnvironmentFile=/etc/shop/env"} <= set(units)
    assert "==> /etc/shop/env\nPORT=8080\n" in (broken / "node01/service_config.txt").read_text()
    assert "==> /var/lib/shop\nitself\t" in (broken / "node02/data_folders.txt").read_text()
    assert " UTC" in (broken / "node02/boots.txt").read_text()
    assert "systemd-tmpfiles-clean.timer" in (broken / "node02/jobs.txt").read_text()


@pytest.mark.sweeps
def test_an_agent_s_good_start_before_the_window_is_collected_and_compared(lab, tmp_path):
    agent = "/usr/lib/ocf/resource.d/heartbeat/till"
    lab("exec", "node02", "sh", "-c", f"cat >{agent}; chmod +x {agent}", data=TILL_AGENT)
    since = lab("exec", "node02", "sh", "-c", TILL_INCIDENT).strip()
    collect_from_outside(lab, tmp_path / "till", "--quick", "--from", since)
    good_start = (tmp_path / "till/node02/last_starts.txt").read_text()
    assert good_start.count("coupon plugin") == 1
    assert "jammed" not in good_start
    finding = next(each for each in report_in(tmp_path / "till")["findings"] if each["resource"] == "till")
    assert [clue["text"] for clue in finding["observed"]["said"]] == ["the drawer is jammed"]
    assert finding["title"].endswith("the drawer is jammed")


@pytest.mark.usefixtures("broken")
def test_the_recorder_names_what_a_unit_s_stop_waited_for_and_is_removed_again(lab, tmp_path):
    if "HALAB_RELEASE" in lab.environment:
        pytest.skip("the Python of another release cannot load our compiled packages")
    lab.install_on("node02")
    done = lab.run_on("node01", "watch", "on", "--record")
    assert "The recorder is running on node01, node02" in done.stdout, done.stderr
    assert "The recorder is running" in lab.run_on("node02", "watch", "list").stderr
    status = lab("exec", "node02", "sh", "-c", "cat /proc/$(systemctl show -P MainPID ha-report-recorder)/status")
    assert {"CapEff:\t0000000000080004", "NoNewPrivs:\t1", "Seccomp:\t2"} <= set(status.splitlines())
    lab("exec", "node02", "sh", "-c", HUNG_STOP)
    collect_from_outside(lab, tmp_path / "bundle")
    assert lab.run_on("node01", "watch", "off", "--delete-saved").returncode == 0
    titles = [title for _, _, title in findings_of(report_in(tmp_path / "bundle"))]
    assert any("/run/spool.lock, which flock (backup.service) held" in title for title in titles), titles
    assert "Kx7.pQ2z" not in (tmp_path / "bundle/node02/recorder.txt").read_text()
    left = "find /etc/systemd /var/lib -maxdepth 3 -name 'ha-report*'; pgrep -f 'collectors[.]recorder'"
    assert [lab("exec", node, "sh", "-c", left, check=False) for node in NODES] == ["", ""]


@pytest.mark.sweeps
@pytest.mark.usefixtures("broken")
def test_a_fenced_node_boots_again_and_keeps_its_journal(lab):
    before = lab("exec", "node02", "sh", "-c", f"journalctl --sync; cat {BOOT_ID}")
    lab("exec", "node01", "stonith_admin", "--reboot", "node02")
    script = f"test -d /run/systemd/system && journalctl --boot {before.strip().replace('-', '')} --unit shop"
    end = time.monotonic() + 300
    while "Failed to start" not in lab("exec", "node02", "sh", "-c", script, check=False):
        assert time.monotonic() < end
        time.sleep(1)
    assert lab("exec", "node02", "cat", BOOT_ID) != before
