"""The row of table.py for `status` after a failed start on the aged lab; see aged/README.md."""

import json
import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from checkouts import PACKAGES, PROGRAM, Table
from costs import Cost
from measure import ROOT

CASE = "status-failed-start"
NODES = ("node01", "node02")


def aged(table: Table) -> None:
    """`status` on an old cluster, beside `pcs status`.  The time is that of both nodes."""
    installs = {
        name: _install(root, table.folder / f"aged-{number}") for number, (name, root) in enumerate(table.roots.items())
    }
    results = table.folder / "aged-results"
    command = [ROOT / "benchmarks/aged/compare", ROOT, results, *installs.values()]
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"  # this Python has isal, which ages the logs faster
    if subprocess.run(
        command, check=False, env=os.environ | {"ONLY": CASE, "PATH": path}, stdout=sys.stderr
    ).returncode:
        sys.exit("The aged lab failed. benchmarks/aged/README.md says what it needs.")
    labels = {name: f"{CASE}.{number}" for number, name in enumerate(installs, 1)} | {"`pcs status`": "pcs-status"}
    costs = {name: [_cost(results / f"{label}.json")] for name, label in labels.items()}
    table.row("`status` after a failed start on an old cluster", "0.6; 3 × `pcs status`", costs)


def _install(root: Path, folder: Path) -> Path:
    """Lay a checkout out like a virtual environment, with the packages of this one."""
    for package in PACKAGES:
        shutil.copytree(root / package, folder / package)
    (folder / "bin").mkdir()
    for name, arguments in (("python", ()), ("ha-report", ("-P", "-c", PROGRAM.format(())))):
        command = shlex.join(["env", f"PYTHONPATH={folder}", sys.executable, *arguments])
        (folder / "bin" / name).write_text(f'#!/bin/sh\nexec {command} "$@"\n')
        (folder / "bin" / name).chmod(0o755)
    return folder


def _cost(path: Path) -> Cost:
    record = json.loads(path.read_text())
    if record["status"]:
        sys.exit(f"Failed on the aged lab: {record['command']}\n{path.with_suffix('.txt').read_text()[-2000:]}")
    return Cost(sum(record[node]["cpu"] for node in NODES), max(record[node]["memory"] for node in NODES), 0, "")
