"""Starts collections and the node program, and inspects the files that they leave."""

import json
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.support.archives import member
from tests.support.long_cases import first_is_quick

LOG = b"".join(b"Nov 23 02:01:%02d node02 crmd: [%d]: info: line\n" % (n % 60, n) for n in range(2000))
COLLECT = (sys.executable, "-m", "ha_report", "collect")
SHELLS = {"dash": ["dash"], "busybox ash": ["busybox", "ash"], "bash --posix": ["bash", "--posix"]}
ALL_SHELLS_IN_CI = first_is_quick(SHELLS)  # for a test of leaks, or of the whole program
# CI takes dash, and the release check the others, too.
ALL_SHELLS = [
    pytest.param(command, id=name, marks=[] if name == "dash" else [pytest.mark.sweeps])
    for name, command in SHELLS.items()
]


def left_of(env):
    """Return the processes that inherited `env`."""
    mark = f"HA_REPORT_TEST={env['HA_REPORT_TEST']}".encode()
    found = []
    for path in Path("/proc").glob("[0-9]*/environ"):
        try:
            if mark in path.read_bytes():
                found.append((path.parent / "cmdline").read_bytes())
        except OSError:
            continue  # it has just ended
    return found


def start(shell, text, env):
    process = subprocess.Popen(
        [*shell, "-s"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        env=env,
        start_new_session=True,
    )
    process.stdin.write(text.encode())
    process.stdin.flush()
    return process


def nothing_is_left(env, within_s=120):
    """Say whether all ended; what was killed a moment ago may need a moment to go."""
    deadline = time.monotonic() + within_s
    while left := left_of(env) + list(Path(env["TMPDIR"]).iterdir()):
        if time.monotonic() > deadline:
            return False
        time.sleep(0.05)
    return not left


def statuses(came):
    lines = [line.split() for (kind, _), text in came.items() if kind == "status" for line in text.splitlines()]
    return {name: status for name, status, *_ in lines}


def manifest_of(folder):
    return json.loads((folder / "manifest.json").read_text())


def nodes_of(folder):
    return {node["name"]: node for node in manifest_of(folder)["nodes"]}


def files_below(root):
    return sorted(str(path.relative_to(root)) for path in root.rglob("*") if not path.is_dir())


def sparse(name, apparent_bytes):
    """A file that is all hole, as GNU tar 1.0 sparse members tell it."""
    headers = {"GNU.sparse.major": "1", "GNU.sparse.minor": "0", "GNU.sparse.name": name}
    headers["GNU.sparse.realsize"] = str(apparent_bytes)
    return member(
        "GNUSparseFile.0/" + name, f"1\n{apparent_bytes}\n0\n".encode().ljust(512, b"\0"), pax_headers=headers
    )
