"""Runs `collect` with a fake ssh first on the path, for nodes that answer and nodes that fail."""

import os
import subprocess

from tests.collectors.collecting import COLLECT
from tests.support.paths import ROOT

# Runs what ssh would run, here; the node's name says how it fares.
FAKE_SSH = """#!/bin/sh
ulimit -S -f unlimited
echo "$@" >>"$FAKE/arguments"
options=$*
while [ "$1" != -- ]; do shift; done
node=$2; shift 2
[ ! -e "$FAKE/mended" ] || node=node01
case $node in
refused) echo "ssh: connect to host refused port 22: Connection refused" >&2; exit 255 ;;
nokey) echo "root@nokey: Permission denied (publickey,password)." >&2; exit 255 ;;
changed) echo "@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @" >&2; exit 255 ;;
nosudo) echo "sudo: a password is required" >&2; exit 1 ;;
silent) exec sleep 300 ;;
late) sleep 12; exec sh -c "$*" ;;
busy) case $options in *ConnectTimeout=90*) exec sh -c "$*" ;; esac
    echo "Connection timed out during banner exchange" >&2; exit 255 ;;
unlisted) case $options in *HostName=192.0.2.7*) exec sh -c "$*" ;; esac
    echo "ssh: Could not resolve hostname unlisted: Name or service not known" >&2; exit 255 ;;
off) echo "ssh: connect to host off port 22: Connection timed out" >&2; exit 255 ;;
garbage) echo welcome; exec cat /dev/urandom ;;
greets) echo "Welcome to greets!"; cat /etc/passwd; exec sh -c "$*" ;;
dies) exec sh -c "$*" | head -c 3000 ;;
*) exec sh -c "$*" ;;
esac
"""

# The nodes are read as root, also if a developer who is not runs the tests: what only root may read would be missing.
FAKE_ID = """#!/bin/sh
case $1 in -u) echo 0 ;; -G) exec /usr/bin/id "$@" ;; *) echo "uid=0(root) gid=0(root)" ;; esac
"""


def collector_in(folder):
    """Return a function that runs the command, and gives how it ended and the manifest."""
    (folder / "bin").mkdir()
    (folder / "bin/ssh").write_text(FAKE_SSH)
    (folder / "bin/ssh").chmod(0o755)
    (folder / "bin/id").write_text(FAKE_ID)
    (folder / "bin/id").chmod(0o755)
    (folder / "here").mkdir()

    def run(*arguments, quick=True, environment=()):
        command = [*COLLECT, *(["-Q"] if quick else []), *map(str, arguments)]
        env = os.environ | {
            "PYTHONPATH": str(ROOT),
            "FAKE": str(folder),
            "PATH": f"{folder / 'bin'}:{os.environ['PATH']}",
        }
        return subprocess.run(
            command,
            check=False,
            capture_output=True,
            text=True,
            cwd=folder / "here",
            env=env | dict(environment),
            timeout=600,
        )

    run.here = folder / "here"
    run.fake = folder
    return run
