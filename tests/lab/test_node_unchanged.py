"""A collection leaves a node as it was: its files, its processes, the kernel's modules and the cluster's logs."""

import json
import re
import time

import pytest

from tests.lab.live import ADD_USER

pytestmark = pytest.mark.cluster

# Runs on the node.  The time of the last status change of a file (ctime) changes with its contents, its name and its rights.
LOOK = r"""
import json, os, sys
from pathlib import Path

def processes():
    for path in Path("/proc").glob("[0-9]*"):
        try:
            yield (path / "cmdline").read_bytes().replace(b"\0", b" ").decode().strip(), int(path.name)
        except OSError:
            pass  # it has just ended

paths = json.load(sys.stdin)
for in_memory in ("/dev", "/root", "/run", "/tmp"):
    for folder, _, names in os.walk(in_memory):
        paths += [folder, *(os.path.join(folder, name) for name in names)]
files = {}
for path in paths:
    try:
        status = os.lstat(path)
    except OSError:
        continue  # a socket of a tool that has just ended
    files[path] = [0 if os.path.isdir(path) else status.st_size, status.st_ctime_ns]
json.dump({
    "files": files,
    "processes": sorted(command for command, pid in processes() if command and pid != os.getpid()),
    "numbers": [pid for _, pid in processes()],
    "modules": sorted(os.listdir("/sys/module")),
}, sys.stdout)
"""
# Where the collector's private folder and the sockets of the cluster's tools are for a moment.
SHARED_MEMORY = "/dev/shm"  # noqa: S108 - a path on the node
# libqb's buffers between two processes, qb-SERVER-CLIENT-... (lib/ipc_setup.c).  The daemons open and fill them at any time.
RING = re.compile(rf"{SHARED_MEMORY}/qb-(\d+)-(\d+)-")
LOGS = "/var/log/"
ON_DISK = ("/etc", "/home", "/opt", "/usr", "/var")
# Lines that the node logs by itself: of the login, and of the machine that runs the lab.
NOISE = (" sshd[", "High CPU load detected", "(throttle_", "(pcmk__procfs_pid_of)")


def look(lab, node):
    """Return the processes, the kernel's modules, and the files that are in memory or that the node has written."""
    written = [path for path in lab.written_on(node) if path.startswith(ON_DISK)]
    return json.loads(lab("exec", node, "/usr/bin/python3", "-c", LOOK, data=json.dumps(written).encode()))


def is_between_daemons(path, before):
    """Return whether both ends of a buffer ran before the collection."""
    ring = RING.match(path)
    return ring is not None and {int(process) for process in ring.groups()} <= set(before["numbers"])


def changes(lab, node, before):
    """Return what is different on the node, each with its kind."""
    after = look(lab, node)
    files, files_before = after["files"], before["files"]
    changed = [path for path in files.keys() | files_before.keys() if files.get(path) != files_before.get(path)]
    changed = [path for path in changed if not is_between_daemons(path, before)]
    found = [("file", path) for path in changed if path != SHARED_MEMORY and not path.startswith(LOGS)]
    for path in sorted(path for path in changed if path.startswith(LOGS) and path in files):
        size_before = files_before.get(path, [0])[0]
        new = lab("exec", node, "tail", "-c", f"+{size_before + 1}", path)
        found += [(path, line) for line in new.splitlines() if not any(noise in line for noise in NOISE)]
    for kind in ("processes", "modules"):
        found += [(kind, name) for name in set(after[kind]) ^ set(before[kind]) if not name.startswith("sshd")]
    return sorted(found)


def settled_changes(lab, node, before, within_s=120):
    """Return the changes that last: what the collector ended may need a moment to go."""
    deadline = time.monotonic() + within_s
    while (found := changes(lab, node, before)) and time.monotonic() < deadline:
        time.sleep(0.5)
    return found


def test_a_collection_changes_nothing_on_the_node(pair, tmp_path):
    before = look(pair, "node02")
    done = pair.collect("-n", "node02", "-d", tmp_path / "got")
    assert done.returncode == 0, done.stderr
    assert settled_changes(pair, "node02", before) == []


@pytest.mark.sweeps
def test_the_cluster_does_not_log_that_an_ordinary_user_asked(pair, tmp_path):
    pair("exec", "node02", "sh", "-c", ADD_USER)
    before = look(pair, "node02")
    done = pair.collect("-n", "node02", "-u", "gatherer", "-d", tmp_path / "got")
    assert done.returncode == 3, done.stderr
    assert settled_changes(pair, "node02", before) == []
