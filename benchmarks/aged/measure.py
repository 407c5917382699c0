#!/usr/bin/env python3
"""Measures commands on the aged lab.

measure.py RESULTS LABEL COMMAND    run COMMAND on node01 on a terminal, with the logs out of the page cache
measure.py RESULTS                  print all that was recorded there, and the ratios of each CASE.N to CASE.1
"""

import contextlib
import json
import os
import re
import shlex
import subprocess
import sys
import threading
import time
from itertools import pairwise
from pathlib import Path
from typing import Any

MB = 1e6


class Node:
    """What the logins on a node use. The counters of sshd include its ended children."""

    def __init__(self, name: str) -> None:
        lab = os.environ["HALAB_DIR"]
        cgroups = subprocess.check_output(["findmnt", "-nf", "-t", "cgroup2", "-o", "TARGET"], text=True).strip()
        top = Path(cgroups, "unitlab" + lab.replace("/", "-"), name)
        self.groups = [top / "user.slice", top / "system.slice/ssh.service"]
        self.root = Path("/proc", Path(lab, "pid", name).read_text().split()[0], "root")
        self.sshd = self.root / "proc" / (self.root / "run/sshd.pid").read_text().strip()
        self.before, self.space = self.counters(), self.temporary()
        self.peak = {"memory": 0, "temp": 0}
        self.busy = {}

    def counters(self) -> dict[str, float]:
        """Return the seconds of processor time and the megabytes read so far."""
        io = dict(line.split(": ") for line in (self.sshd / "io").read_text().splitlines())
        cpu = sum(int((group / "cpu.stat").read_text().split()[1]) for group in self.groups if group.exists())
        return {"cpu": cpu / 1e6, "read": int(io["rchar"]) / MB, "disk": int(io["read_bytes"]) / MB}

    def temporary(self) -> float:
        """Return the megabytes in the temporary directories."""
        return (
            sum(
                (s.f_blocks - s.f_bfree) * s.f_frsize for s in (os.statvfs(self.root / name) for name in ("tmp", "run"))
            )
            / MB
        )

    def sample(self) -> None:
        """Note the peaks, and the busy processes."""
        memory = 0
        for listing in [self.groups[1] / "cgroup.procs", *self.groups[0].glob("*/session*/cgroup.procs")]:
            for pid in listing.read_text().split():
                with contextlib.suppress(OSError, ValueError):
                    memory += (
                        int(Path("/proc", pid, "smaps_rollup").read_text().partition("Pss_Anon:")[2].partition("kB")[0])
                        * 1024
                        / MB
                    )
                    fields = Path("/proc", pid, "stat").read_text().rpartition(") ")[2].split()
                    if (cpu := (int(fields[11]) + int(fields[12])) / 100) >= 0.15:
                        if pid not in self.busy:
                            command = Path("/proc", pid, "cmdline").read_text().replace("\0", " ")[:200]
                            self.busy[pid] = {"command": command}
                        self.busy[pid].update(cpu=cpu, nice=int(fields[16]))
        self.peak = {
            "memory": max(self.peak["memory"], memory),
            "temp": max(self.peak["temp"], self.temporary() - self.space),
        }

    def result(self) -> dict[str, Any]:
        """Return what was used since the start."""
        used = {key: value - self.before[key] for key, value in self.counters().items()}
        return {**used, **self.peak, "busy": sorted(self.busy.values(), key=lambda process: -process["cpu"])}


def forget_logs() -> None:
    """Drop the logs from the page cache."""
    for path in Path(os.environ["AGE_STORE"]).glob("node0?/**/*"):
        if path.is_file():
            with path.open() as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def run(results: Path, label: str, command: str) -> None:
    """Measure a command, and keep its output and its cost."""
    forget_logs()
    nodes = {name: Node(name) for name in ("node01", "node02")}
    remote = "stty cols 110 rows 50; PAGER=cat NO_COLOR=1 TERM=xterm sh -c " + shlex.quote(command)
    ssh = subprocess.Popen(
        ["ssh", "-tt", "-F", os.environ["HALAB_DIR"] + "/ssh_config", "node01", "printf '\\1'; " + remote],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        bufsize=0,
    )
    while ssh.stdout.read(1) not in (b"\1", b""):
        pass
    began, chunks = time.time(), []

    def listen() -> None:
        while chunk := ssh.stdout.read(65536):
            chunks.append((time.time() - began, chunk))

    listener = threading.Thread(target=listen)
    listener.start()
    while listener.is_alive():
        for node in nodes.values():
            with contextlib.suppress(OSError):
                node.sample()
        listener.join(1.5)
    times = [0, *(when for when, _ in chunks), time.time() - began]
    status = ssh.wait()
    time.sleep(1)
    record = {
        "label": label,
        "command": command,
        "status": status,
        "elapsed": times[-1],
        "first": times[1],
        "load": os.getloadavg()[0],
        "silence": max(b - a for a, b in pairwise(times)),
        **{name: node.result() for name, node in nodes.items()},
    }
    results.mkdir(exist_ok=True)
    text = re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", "", b"".join(chunk for _, chunk in chunks).decode(errors="replace"))
    (results / f"{label}.txt").write_text(re.sub(r"[^\n]*\r", "", text.replace("\r\n", "\n")))
    (results / f"{label}.times").write_text("".join(f"{when:7.1f} {chunk[:160]!r}\n" for when, chunk in chunks))
    (results / f"{label}.json").write_text(json.dumps(record, indent=1))
    print(row(record))


def row(record: dict[str, Any]) -> str:
    """Return a row of the table."""
    both = [
        " / ".join(f"{record[node][key]:.{int(key == 'cpu')}f}" for node in ("node01", "node02"))
        for key in ("cpu", "memory", "read", "disk", "temp")
    ]
    rest = [f"{record[key]:.0f}" for key in ("first", "silence", "elapsed", "load", "status")]
    return "| " + " | ".join([record["label"], *both, *rest]) + " |"


def print_ratios(records: dict[str, dict[str, Any]]) -> None:
    """Compare each run with that of the first install."""
    print("\n| run | processor time | elapsed |\n|---|---|---|")
    for label, record in records.items():
        first = records.get(label.rpartition(".")[0] + ".1", record)
        if first is not record:
            own_s, first_s = (each["node01"]["cpu"] + each["node02"]["cpu"] for each in (record, first))
            print(f"| {label} | {own_s / first_s:.2f} | {record['elapsed'] / first['elapsed']:.2f} |")


if len(sys.argv) == 4:
    run(Path(sys.argv[1]), *sys.argv[2:])
elif len(sys.argv) == 2:
    print(
        "| run (node01 / node02) | CPU s | anonymous memory (PSS) MB | read() MB | from disk MB | temp MB "
        "| first output s | longest silence s | elapsed s | load | exit |\n" + "|---" * 11 + "|"
    )
    recorded = {path.stem: json.loads(path.read_text()) for path in sorted(Path(sys.argv[1]).glob("*.json"))}
    print(*map(row, recorded.values()), sep="\n")
    print_ratios(recorded)
else:
    sys.exit(__doc__)
