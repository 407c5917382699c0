"""Hides faults in a lab cluster, and tests the predictions of `ha-report audit` by switching a node off.  It needs root.

python benchmarks/hidden_faults.py [NAME ...]

For each fault: the service runs on node02, and the audit on node01 must say that the loss of node02 will fail, and why.  The
failover must then fail in that way.  After the advised fix, the audit must be content and the failover must work.
"""

import argparse
import json
import re
import sys
import time
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from tests.lab.live import cluster

PATIENCE_S = 120
CLUSTER = """
primitive st stonith:fence_halab params pcmk_host_list="node01 node02" op monitor interval=60s
property stonith-enabled=true stonith-action=off stonith-timeout=20s no-quorum-policy=stop
location at-home svc 100: node02
"""
MONITOR = "op monitor interval=10s timeout=60s op start timeout=60s op stop timeout=60s"
DUMMY = f"primitive svc ocf:pacemaker:Dummy {MONITOR}"
ADDRESS = f"primitive svc ocf:heartbeat:IPaddr2 {MONITOR} params ip=192.168.200.50 cidr_netmask=24"
PROGRAM = (
    f"primitive svc ocf:heartbeat:anything {MONITOR} params binfile=/opt/shop/serve user=shop pidfile=/run/shop/pid"
)
AGENT = "/usr/lib/ocf/resource.d/halab/Shop"
INSTALL = f"""
id shop || useradd shop; mkdir -p /opt/shop; printf '#!/bin/sh\\nexec sleep 9999\\n' >/opt/shop/serve; chmod 755 /opt/shop/serve
cp /usr/lib/ocf/resource.d/pacemaker/Dummy {AGENT}"""
UNCLEAN = r"(?s)node02: UNCLEAN.*Failed Fencing"


class Fault(NamedTuple):
    """A service, and what is wrong for it on the spare node."""

    resource: str
    hide: str  # a script for node01
    predicted: str  # in the audit's reason
    seen: str  # in crm_mon after the failover
    by_hand: str = ""  # what the fix describes without a command


FAULTS = {
    "ban-left-behind": Fault(DUMMY, "crm_resource --ban -r svc -N node01", "cli-ban-svc-on-node01", r"svc.*Stopped"),
    "old-fail-count": Fault(
        DUMMY, "attrd_updater -n 'fail-count-svc#start_0' -U INFINITY", "fail count INFINITY", r"svc.*Stopped"
    ),
    "spare-in-standby": Fault(DUMMY, "crm_standby -N node01 -v on", "node01 is in standby", r"svc.*Stopped"),
    "unmanaged": Fault(
        DUMMY, "crm_resource -r svc --meta -p is-managed -v false", "svc is not managed", r"svc.*Stopped \(unmanaged"
    ),
    "no-network": Fault(
        ADDRESS, "ip addr del 192.168.200.101/24 dev eth1", 'no interface in 192.168.200.0/24.*"unknown error"',
        r"svc.start.*node01.*'error'", "ip addr add 192.168.200.101/24 dev eth1",
    ),
    "interface-renamed": Fault(
        f"{ADDRESS} nic=eth1", "ip link set eth1 down; ip link set eth1 name eth2 up", 'no interface eth1.*"not configured"',
        r"svc.start.*node01.*'not configured'", "ip link set eth2 down; ip link set eth2 name eth1 up",
    ),
    # Its stop fails, too.  Without on-fail=block, the cluster would fence the node that is to be asked.
    "agent-removed": Fault(
        f"primitive svc ocf:halab:Shop {MONITOR} on-fail=block", f"rm {AGENT}", 'Shop is not installed on node01.*"not installed"',
        r"(?i)svc.st(art|op).*node01.*not installed", INSTALL,
    ),
    "program-removed": Fault(PROGRAM, "rm /opt/shop/serve", "serve; node01 does not", r"svc.start.*node01", INSTALL),
    "program-not-executable": Fault(PROGRAM, "chmod 644 /opt/shop/serve", "serve is root:root 644 on node01", r"svc.start.*node01"),
    "account-removed": Fault(PROGRAM, "userdel shop", "node02 has the account shop", r"svc.start.*node01", INSTALL),
    "node-not-in-host-list": Fault(
        DUMMY, "crm_resource -r st -p pcmk_host_list -v node01", "No fence device is configured for node02", UNCLEAN
    ),
    "fence-device-disabled": Fault(DUMMY, "crm_resource -r st --meta -p target-role -v Stopped", "st is disabled", UNCLEAN),
}  # fmt: skip


class Missed(Exception):
    """The cluster or the audit did something else."""


def status(lab):
    """Return the status as node01 sees it."""
    return lab("exec", "node01", "crm_mon", "-1", "--inactive", check=False)


def wait_for(lab, pattern):
    """Wait until the status matches."""
    end = time.monotonic() + PATIENCE_S
    while not re.search(pattern, shown := status(lab)):
        if time.monotonic() > end:
            raise Missed(f"crm_mon never showed {pattern!r}:\n{shown}")
        time.sleep(1)


def on_spare(lab, script):
    """Run a script on node01."""
    lab("exec", "node01", "sh", "-c", script, check=False)


def settle(lab):
    """Wait until the cluster is idle."""
    lab("exec", "node01", "crm_resource", "--wait", "--timeout", "60", check=False)


def predictions(lab):
    """Return what the audit says will fail when node02 is lost."""
    done = lab.run_on("node01", "audit", "--format", "json", "--check")
    if done.returncode not in (0, 4):
        raise Missed(f"the audit ended with status {done.returncode}:\n{done.stderr}")
    audit = json.loads(done.stdout)
    [loss] = [n for n, row in enumerate(audit["scenarios"]) if (row["kind"], row["node"]) == ("node loss", "node02")]
    return [
        problem for problem in audit["problems"] if loss in problem["scenarios"] and problem["level"] == "will fail"
    ]


def follow(lab, problems):
    """Run the commands of the fixes."""
    for step in (step for problem in problems for step in problem["fix"]):
        if step.startswith("$ ") and not step.startswith("$ pcs "):
            on_spare(lab, step[2:])
    settle(lab)


def set_up(lab, fault):
    """Start the service on node02, and hide the fault."""
    lab("reset")
    for node in ("node01", "node02"):
        lab("exec", node, "sh", "-c", INSTALL)
    lab("exec", "node01", "crm", "-F", "configure", "load", "update", "-", data=(fault.resource + CLUSTER).encode())
    wait_for(lab, r"svc.*Started node02")
    settle(lab)
    on_spare(lab, fault.hide)
    settle(lab)


def try_out(lab, fault):
    """Return the prediction, if it and the fix came true."""
    set_up(lab, fault)
    problems = predictions(lab)
    if not any(re.search(fault.predicted, problem["why"]) for problem in problems):
        raise Missed(f"not predicted: {problems}")
    lab("power", "node02", "off")
    wait_for(lab, fault.seen)
    if fault.seen != UNCLEAN:
        wait_for(lab, r"OFFLINE: \[ node02")
        settle(lab)
    if re.search(r"svc.*Started node01", status(lab)):
        raise Missed("the failover worked")
    lab("power", "node02", "on")
    wait_for(lab, r"Online:.* node02")
    on_spare(lab, fault.by_hand)
    follow(lab, problems)
    if "svc.st" in fault.seen:  # only the first failover left this failure behind
        on_spare(lab, "crm_resource --cleanup -r svc")
    wait_for(lab, r"svc.*Started node02")
    if left := predictions(lab):
        raise Missed(f"still predicted after the fix: {left}")
    lab("power", "node02", "off")
    wait_for(lab, r"svc.*Started node01")
    return f"{problems[0]['title']}. {problems[0]['why']}"


def main():
    """Measure, and print the result."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(FAULTS))
    names, right = parser.parse_args().names or list(FAULTS), 0
    with cluster("faults", 2) as lab:
        for name in names:
            try:
                print(f"{name}: {try_out(lab, FAULTS[name])}", flush=True)
                right += 1
            except Missed as missed:
                print(f"{name}: MISSED, {missed}", flush=True)
    print(f"{right} of {len(names)} faults were predicted, failed so, and were fixed")
    sys.exit(right < len(names))


if __name__ == "__main__":
    main()
