"""The cluster on which a story is played: it boots, takes the service, and makes the moves."""

import re
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path

from tests.lab.live import Lab
from tests.lab.stories.drawing import MEMBERS, NODES, Move, Setup
from tests.lab.truth.lab import LabBroke

ADDRESS = "192.168.200.50"
MONITOR_INTERVAL_S = 5
# With a long token, knet would take 10 s to bring up its link.
START_COROSYNC = r"""
sed -i '/token:/a\    interface {\n linknumber: 0\n knet_ping_interval: 400\n knet_ping_timeout: 10000\n }' \
    /etc/corosync/corosync.conf
mkdir -p /srv/data
printf '#!/bin/sh\nexec sleep infinity\n' >/usr/local/bin/appd
chmod +x /usr/local/bin/appd
rm /run/stopped
/etc/init.d/corosync start
"""
REQUESTS = {
    "standby": "crm_standby --node {node} -v on",
    "unstandby": "crm_standby --node {node} -v off",
    "move": "crm_resource --resource {service} --move --node {node}",
    "ban": "crm_resource --resource {service} --ban --node {node}",
    "clear": "crm_resource --resource {service} --clear",
    "disable": "crm_resource --resource {service} --meta -p target-role -v Stopped",
    "enable": "crm_resource --resource {service} --meta -p target-role -v Started",
}
FAILED_RESULT = re.compile(
    r"^(?P<time>\S+) .*Result of (?P<action>start|stop|monitor) operation for (?P<resource>\w+) on (?P<node>\w+): "
    r"(?!ok|Cancelled)(?P<result>.*)",
    re.MULTILINE,
)


def wait_until(test: Callable[[], object], what: str, seconds: float = 90) -> None:
    end = time.monotonic() + seconds
    while not test():
        if time.monotonic() > end:
            raise LabBroke(f"waited {seconds} s for {what}")
        time.sleep(0.5)


class Stage:
    def __init__(self, lab: Lab, setup: Setup) -> None:
        self.lab, self.setup = lab, setup
        self.member = MEMBERS[setup.member] if setup.member else None
        self.service = "g_svc" if self.member else "vip"
        self.away: set[str] = set()

    def on(self, node: str, code: str, stdin: str = "") -> str:
        return self.lab("exec", node, "sh", "-c", code, check=False, data=stdin.encode())

    def on_member(self, code: str, stdin: str = "") -> str:
        """Run a command on the first node that is in the cluster."""
        return self.on(next(node for node in NODES if node not in self.away), code, stdin)

    def pid_of(self, name: str) -> str | None:
        """Return the first process of a node or of the hub; None if it is off."""
        try:
            return Path(self.lab.folder, "pid", name).read_text().split()[0]
        except OSError, IndexError:
            return None

    def has_interface(self, node: str) -> bool:
        return "eth1" in self.on(node, "ip -o link")

    def syslog(self, node: str) -> str:
        """Read it from the node's disk, as the node may be off."""
        disk = f"/proc/{self.pid_of('hub')}/root{self.lab.folder}/fs/{node}/upper"
        return Path(disk, "var/log/syslog").read_text(errors="replace")

    def failures(self) -> list[dict]:
        """Return the failed actions, as each node's controller logged them."""
        failures = []
        for node in NODES:
            for found in FAILED_RESULT.finditer(self.syslog(node)):
                logged = datetime.fromisoformat(found["time"]).timestamp()
                failures.append(found.groupdict() | {"time": round(logged, 1), "result": found["result"].strip()})
        return sorted(failures, key=lambda failure: failure["time"])

    def boot(self) -> None:
        """Start Pacemaker only when corosync has both nodes: otherwise each would elect itself."""
        self.lab("up", "--stopped")
        for node in NODES:
            self.on(node, START_COROSYNC)
        wait_until(lambda: re.search(r"Quorate: +Yes", self.on_member("corosync-quorumtool -s")), "quorum")
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self.on(node, "/etc/init.d/pacemaker start >/dev/null 2>&1"), NODES))
        self._wait_for_status(r"Online: \[ node01 node02")

    def configure(self) -> None:
        setup, monitor = self.setup, f"op monitor interval={MONITOR_INTERVAL_S}s timeout=40s"
        lines = [f"primitive vip ocf:heartbeat:IPaddr2 params ip={ADDRESS} cidr_netmask=24 {monitor}"]
        if self.member:
            lines.append(f"primitive {self.member.name} {self.member.agent} {monitor}")
            lines.append("group g_svc fs vip" if self.member.name == "fs" else "group g_svc vip app")
        if setup.fencing:
            lines.append('primitive fence stonith:fence_halab params pcmk_host_list="node01 node02"')
        threshold = f" migration-threshold={setup.threshold}" if setup.threshold else ""
        fencing = f"stonith-enabled={str(setup.fencing).lower()} stonith-action=off"
        lines += [
            f"location l_home {self.service} 50: {setup.home}",
            f"rsc_defaults resource-stickiness={setup.stickiness}{threshold}",
            f"property {fencing} no-quorum-policy=stop dc-deadtime=20s",
        ]
        self.on_member("crm -F configure load update -", "\n".join(lines) + "\n")

    def make(self, move: Move) -> None:
        """Make one move, and wait until the cluster has responded."""
        verb, node = move
        if verb in REQUESTS:
            self.on_member(REQUESTS[verb].format(service=self.service, node=node))
        elif verb == "repair":
            self._repair(node)
        elif verb == "returns":
            self._bring_back(node)
        elif verb == "cluster-stop":
            self.lab("cluster", node, "stop", check=False)
        elif verb == "dies":
            self.lab("power", node, "off")
        else:
            self._break(verb, node)
        if verb in ("cluster-stop", "dies") or (verb == "stop-fails" and self.setup.fencing):
            self.away.add(node)
            self._wait_for_status(rf"OFFLINE: \[ {node}|Node {node}: OFFLINE")
        time.sleep(1)
        self.on_member("crm_resource --wait --timeout=15s")

    def _break(self, verb: str, node: str) -> None:
        known = len(self.failures())
        is_noticed = verb != "no-interface" or ADDRESS in self.on(node, "ip -4 -o addr")
        if verb in ("start-fails", "no-interface"):
            self.lab("nic", node, "eth1", "del")
        if verb == "start-fails":
            self.configure()
        if verb == "address-removed":
            self.on(node, f"ip addr del {ADDRESS}/24 dev eth1")
        if verb == "stop-fails":
            self.on(node, "mkdir -p /run/fail; touch /run/fail/stop")
        if verb in ("member-fails", "stop-fails"):
            self.on(node, self.member.breakage)
        if is_noticed:
            wait_until(lambda: len(self.failures()) > known, f"a failure after {verb}", 30)

    def _repair(self, node: str) -> None:
        self.on(node, "rm -rf /run/fail")
        if not self.has_interface(node):
            self.lab("nic", node, "eth1", f"192.168.200.1{node[-2:]}/24")
        self.on_member(f"crm_resource --resource {self.service} --cleanup --node {node}")

    def _bring_back(self, node: str) -> None:
        if self.pid_of(node):
            self.lab("cluster", node, "start", check=False)
        else:
            self.lab("power", node, "on", check=False)
        self._wait_for_status(rf"Online:.* {node} |Node {node}: standby")
        self.away.discard(node)

    def _wait_for_status(self, pattern: str) -> None:
        wait_until(lambda: re.search(pattern, self.on_member("crm_mon -1")), f"a status with {pattern}")
