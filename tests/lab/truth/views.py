"""Writes down what only the cluster knows, as each node sees it.  None of this is independent of the cluster.

A line of views.jsonl is {"time": T, "since": S, "node": NODE, SOURCE: VIEW}, written when that view has changed between
S and T.  A view is null while the daemon does not answer.

"corosync"  {"members": [NODE, ...], "quorate": true}, reported by corosync at each change
"cib"       {"dc": NODE, "standby": [NODE, ...], "maintenance": false, "fail_counts": {RESOURCE: {NODE: COUNT}},
            "constraints": [ID, ...]}, asked for every two seconds
"""

import json
import re
import subprocess
import threading
import time
import xml.etree.ElementTree as ET
from pathlib import Path

from tests.lab.truth.lab import NODE_ENVIRONMENT, Lab
from tests.lab.truth.recorder import PERIOD_S, Recorder

CIB_PERIOD_S = 2
INFINITY = 1_000_000

View = dict[str, object] | None


def fail_counts(cib: ET.Element) -> dict[str, dict[str, int]]:
    counts: dict[str, dict[str, int]] = {}
    for state in cib.iterfind("status/node_state"):
        for pair in state.iterfind("transient_attributes//nvpair"):
            if found := re.match(r"fail-count-([^#:]+)", pair.attrib["name"]):
                value, node = pair.get("value", "0"), state.attrib["uname"]
                of_resource = counts.setdefault(found[1], {})
                of_resource[node] = of_resource.get(node, 0) + (INFINITY if value == "INFINITY" else int(value or 0))
    return counts


def view_of(cib: ET.Element) -> View:
    nodes = cib.findall("configuration/nodes/node")
    return {
        "dc": next((node.get("uname") for node in nodes if node.get("id") == cib.get("dc-uuid")), None),
        "standby": [n.get("uname") for n in nodes if n.find(".//nvpair[@name='standby'][@value='on']") is not None],
        "maintenance": cib.find(".//crm_config//nvpair[@name='maintenance-mode'][@value='true']") is not None,
        "fail_counts": fail_counts(cib),
        "constraints": sorted(constraint.attrib["id"] for constraint in cib.iterfind("configuration/constraints/*")),
    }


class Views:
    """Two threads for each node, which end with the recorder."""

    def __init__(self, lab: Lab, recorder: Recorder, path: Path) -> None:
        self.lab, self.recorder, self.path = lab, recorder, path
        self.latest: dict[tuple[str, str], View] = {}
        self.lock = threading.Lock()

    def start(self) -> None:
        for node in self.lab.plan.nodes:
            for watch in (self.watch_corosync, self.watch_cib):
                threading.Thread(target=watch, args=[node], daemon=True).start()

    def note(self, node: str, source: str, view: View, since: float) -> None:
        with self.lock:
            if view == self.latest.get((node, source)) or self.recorder.finished.is_set():
                return
            self.latest[node, source] = view
            line = {"time": round(time.time(), 2), "since": round(since, 2), "node": node, source: view}
            with self.path.open("a") as out:
                print(json.dumps(line), file=out)

    def watch_cib(self, node: str) -> None:
        since = time.time()
        while not self.recorder.finished.wait(CIB_PERIOD_S):
            began, view = time.time(), None
            if node in self.recorder.having("pacemaker"):
                answer = self.lab.on(node, "exec cibadmin --query", timeout_s=10)
                view = None if answer.status else view_of(ET.fromstring(answer.output))
            self.note(node, "cib", view, since)
            since = began

    def watch_corosync(self, node: str) -> None:
        while not self.recorder.finished.wait(PERIOD_S):
            if node in self.recorder.having("corosync") and (entrance := self.lab.entrance(node)):
                self.follow_quorum(node, entrance)
                self.note(node, "corosync", None, time.time())

    def follow_quorum(self, node: str, entrance: list[str]) -> None:
        """Read the tool's reports until corosync ends.  Each gives the number of members, and later lists them."""
        command = [*entrance, "stdbuf", "-oL", "corosync-quorumtool", "-m"]
        count, quorate = 0, False
        members: list[str] = []
        with subprocess.Popen(
            command, env=NODE_ENVIRONMENT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        ) as tool:
            for line in map(bytes.decode, tool.stdout or ()):
                if line.startswith("Nodes:"):
                    count, members = int(line.split()[1]), []
                elif line.startswith("Quorate:"):
                    quorate = "Yes" in line
                elif found := re.match(r" +(\d+) +\d+ ", line):
                    members.append(self.lab.plan.nodes[int(found[1]) - 1])
                    if len(members) == count:
                        self.note(node, "corosync", {"members": members, "quorate": quorate}, time.time())
