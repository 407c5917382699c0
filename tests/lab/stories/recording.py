"""Plays a story, and writes its truth and the three views of it."""

import json
import random
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from pathlib import Path

from tests.lab.live import Lab
from tests.lab.store_bundle import store
from tests.lab.stories.drawing import NODES, Move, Setup
from tests.lab.stories.stage import ADDRESS, MONITOR_INTERVAL_S, Stage, wait_until
from tests.lab.truth.lab import LabBroke

INFINITY = 1_000_000
POLL_S = 0.2
SETTLE_S = 8  # at least, between the cluster's response and the next move


def now() -> float:
    return round(time.time(), 1)


class Watcher(threading.Thread):
    """Notes each change in where the address is, and in where the whole service runs.  It does not ask the cluster."""

    def __init__(self, stage: Stage) -> None:
        super().__init__()
        self.stage = stage
        self.changes: list[dict] = []
        self.is_over = threading.Event()

    def run(self) -> None:
        last = None
        while not self.is_over.wait(POLL_S):
            seen = {node: self._look_at(node) for node in NODES}
            places = {what: [node for node in NODES if what in seen[node]] for what in ("address", "service")}
            if places != last:
                self.changes.append({"time": now(), **places})
            last = places

    def _look_at(self, node: str) -> str:
        pid = self.stage.pid_of(node)
        if pid is None:
            return ""
        member_runs = self.stage.member.test if self.stage.member else ":"
        probe = f"ip -4 -o addr | grep -qw {ADDRESS} && echo address && {member_runs} && echo service"
        command = ["nsenter", "--target", pid, "--all", "sh", "-c", probe]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout

    @property
    def runs_on(self) -> list[str]:
        return self.changes[-1]["service"] if self.changes else []


def fail_counts(status: ET.Element) -> Iterator[dict]:
    for node in status.findall("node_history/node"):
        for resource in node:
            if count := resource.get("fail-count"):
                yield {
                    "node": node.get("name"),
                    "resource": resource.get("id"),
                    "count": INFINITY if count == "INFINITY" else int(count),
                    "threshold": int(resource.get("migration-threshold")),
                }


def holds(status: ET.Element, cib: ET.Element) -> Iterator[tuple[str, str | None]]:
    """Yield whatever keeps the service off a node, or off all of them."""
    for count in fail_counts(status):
        if count["count"] >= count["threshold"]:
            yield "failures", count["node"]
    for node in status.findall("nodes/node[@online='false']"):
        yield "offline", node.get("name")
    for node in status.findall("nodes/node[@standby='true']"):
        yield "standby", node.get("name")
    for ban in cib.findall(".//rsc_location[@score='-INFINITY']"):
        yield "ban", ban.get("node")
    for node in status.findall(".//resource[@blocked='true'][@failed='true']/node"):
        yield "blocked", node.get("name")
    if cib.findall(".//nvpair[@name='target-role'][@value='Stopped']"):
        yield "disabled", None


def final_state(stage: Stage, watcher: Watcher) -> dict:
    status = ET.fromstring(stage.on_member("crm_mon -1 -rf --output-as=xml"))
    cib = ET.fromstring(stage.on_member("cibadmin -Q"))
    return {
        "time": now(),
        "runs_on": watcher.runs_on,
        "dc": status.find("summary/current_dc").get("name"),
        "fail_counts": list(fail_counts(status)),
        "holds": [{"kind": kind, "node": node} for kind, node in dict.fromkeys(holds(status, cib))],
        "moved_to": [rule.get("node") for rule in cib.iter("rsc_location") if rule.get("id").startswith("cli-prefer")],
        "no_interface": [node for node in NODES if stage.pid_of(node) and not stage.has_interface(node)],
    }


def collect(lab: Lab, dc: str, archive: Path) -> None:
    command = [sys.executable, "-m", "ha_report", "collect", "-F", f"{lab.folder}/ssh_config", "--from-node", dc]
    command += ["--from", "1H", "--quick", "--no-report", "--quiet", "bundle"]
    with tempfile.TemporaryDirectory() as scratch:
        # Its status is not 0 if a node is off.
        done = subprocess.run(command, cwd=scratch, env=lab.environment, capture_output=True, text=True, check=False)
        if not Path(scratch, "bundle", dc).is_dir():
            raise LabBroke(f"nothing was collected: {done.stderr.strip()}")
        archive.parent.mkdir(parents=True)
        store(Path(scratch, "bundle"), archive)


def write_views(stage: Stage, dc: str, folder: Path) -> None:
    collect(stage.lab, dc, folder / "full/bundle.tar.xz")
    texts = {f"card/{node}/ha-log": stage.syslog(node) for node in NODES}
    texts[f"card/{dc}/crm_mon.txt"] = stage.on(dc, "crm_mon -1 -Af")
    texts[f"dc-log/{dc}/ha-log"] = stage.syslog(dc)
    for name, text in texts.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def make_moves(stage: Stage, moves: list[Move], pauses_s: Iterator[float]) -> list[dict]:
    made: list[dict] = []
    for move in moves:
        if made:
            time.sleep(max(SETTLE_S, made[-1]["time"] + next(pauses_s) - time.time()))
        made.append({"time": now(), "move": move.verb, "node": move.node or None})
        stage.make(move)
    return made


def play(lab: Lab, folder: Path, seed: int, story: tuple[Setup, list[Move]], pause_s: int) -> None:
    """Bring the lab up, play a story into `folder`, which is replaced, and take the lab down."""
    setup, moves = story
    stage, dice = Stage(lab, setup), random.Random(seed)
    watcher = Watcher(stage)
    try:
        stage.boot()
        watcher.start()
        if moves[0].verb != "start-fails":  # that move configures the service itself
            stage.configure()
            wait_until(lambda: watcher.runs_on, "the first start", 30)
            time.sleep(2 * MONITOR_INTERVAL_S)
        made = make_moves(stage, moves, (dice.uniform(pause_s, pause_s + 10) for _ in moves))
        time.sleep(MONITOR_INTERVAL_S)
        shutil.rmtree(folder, ignore_errors=True)
        write_views(stage, final_state(stage, watcher)["dc"], folder)
        truth = {
            "seed": seed,
            "setup": setup._asdict(),
            "service": stage.service,
            "monitor_interval": MONITOR_INTERVAL_S,
            "token": int(lab.environment.get("HALAB_TOKEN", 1000)) / 1000,
            "moves": made,
            "changes": watcher.changes,
            "failures": stage.failures(),
            "end": final_state(stage, watcher),
        }
        (folder / "truth.json").write_text(json.dumps(truth, indent=1) + "\n")
    finally:
        watcher.is_over.set()
        if watcher.is_alive():
            watcher.join()
        lab("down")
