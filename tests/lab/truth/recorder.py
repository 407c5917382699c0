"""Writes down what is really up, from outside the nodes and without asking Pacemaker.

A line of samples.jsonl is {"time": T, "since": S, "nodes": {NODE: [THING, ...]}}, written when something has changed
between S and T.  Things are "power", "link", "link1", "ssh", "corosync", "pacemaker", "remoted", each service that
runs, and "db:promoted".  What ended and began anew between two looks is left out of a line of its own.
"""

import json
import os
import threading
import time
from pathlib import Path
from typing import TextIO

from tests.lab.truth.lab import Lab, has_booted, read
from tests.lab.truth.plan import ADDRESS

PERIOD_S = 0.2
DAEMONS = {"sshd": "ssh", "corosync": "corosync", "pacemakerd": "pacemaker", "pacemaker-remot": "remoted"}
PROGRAMS = {"shopd": "shop", "batchd": "batch", "dbd": "db"}
INTERFACES = {"eth0": "link", "ring1": "link1"}

Things = dict[str, str]  # what is up, and something that is different each time that it starts


def processes(root: Path) -> Things:
    try:
        pids = sorted(filter(str.isdigit, os.listdir(root / "proc")), key=int)  # noqa: PTH208 - five times a second
    except OSError:
        return {}
    found: Things = {}
    for pid in pids:
        name, _, rest = read(root / f"proc/{pid}/stat").partition("(")[2].rpartition(") ")
        if name in PROGRAMS and not rest.startswith("Z"):
            found.setdefault(PROGRAMS[name], pid)
        elif name in DAEMONS and not rest.startswith("Z") and rest.split()[1] == "1":  # not one asked for its version
            found.setdefault(DAEMONS[name], "" if name == "sshd" else pid)
    return found


def things_on(init: Path | None) -> Things:
    if init is None:
        return {}
    things, root = {"power": init.name}, init / "root"
    if not has_booted(init):
        return things
    for interface, link in INTERFACES.items():
        if read(root / "sys/class/net" / interface / "carrier").strip() == "1":
            things[link] = init.name
    if read(root / "sys/fs/cgroup/system.slice/cgroup.freeze").strip() == "1":
        return things  # frozen processes serve nobody
    things |= processes(root)
    last_stop = read(root / "run/vip.stopped")
    if f" {ADDRESS}\n" in read(init / "net/fib_trie"):
        things["vip"] = last_stop
    if "db" in things and read(root / "run/db.role"):
        things["db:promoted"] = things["db"]
    return things


def lasting(before: Things, now: Things) -> Things:
    """Return what has been up all the time between two looks."""
    same_boot = before.get("power") == now.get("power")
    return {thing: mark for thing, mark in now.items() if same_boot and before.get(thing) == mark}


class Recorder(threading.Thread):
    def __init__(self, lab: Lab, path: Path) -> None:
        super().__init__(daemon=True)
        self.lab, self.path = lab, path
        self.latest: dict[str, Things] = {node: {} for node in lab.plan.machines}
        self.changed = time.time()
        self.finished = threading.Event()

    def having(self, *things: str) -> list[str]:
        return [node for node, up in self.latest.items() if all(thing in up for thing in things)]

    def run(self) -> None:
        with self.path.open("w", buffering=1) as out:
            since = time.time()
            self.write(out, since, self.latest)
            while not self.finished.wait(PERIOD_S):
                began = time.time()
                self.look(out, since)
                since = began
            self.write(out, since, self.latest)

    def look(self, out: TextIO, since: float) -> None:
        before, now = self.latest, {node: things_on(self.lab.init_of(node)) for node in self.latest}
        if now == before:
            return
        between = {node: lasting(before[node], now[node]) for node in now}
        if any(before[node].keys() & now[node].keys() != between[node].keys() for node in now):
            self.write(out, since, between)
        self.write(out, since, now)
        self.latest, self.changed = now, time.time()

    @staticmethod
    def write(out: TextIO, since: float, sample: dict[str, Things]) -> None:
        nodes = {node: sorted(things) for node, things in sample.items()}
        print(json.dumps({"time": round(time.time(), 2), "since": round(since, 2), "nodes": nodes}), file=out)
