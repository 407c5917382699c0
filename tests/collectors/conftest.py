"""What tests of collecting share: a fake ssh, first on the path, for nodes that answer and nodes that fail; an archive unpacked."""

import os
import subprocess
import tempfile
import time
from pathlib import Path

import pytest
from click.testing import CliRunner

from collectors.archives.limits import UnpackLimits
from collectors.archives.unpack import unpack
from collectors.node import ssh, stream
from collectors.node.receive import LogPieces
from collectors.redaction.hold_until_masked import BlockStore
from ha_report.commands.collect import collect as collect_command
from tests.collectors.collecting import COLLECT, nothing_is_left, start, statuses
from tests.collectors.node.fake_node import OpenNode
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

# A real pcs takes a second for each call to say that no cluster runs.  tests/lab collects from real nodes.
NO_PCS = "#!/bin/sh\nexit 127\n"


@pytest.fixture
def collect(tmp_path):
    """Return a function that runs the command, and gives how it ended and the manifest."""
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/ssh").write_text(FAKE_SSH)
    (tmp_path / "bin/ssh").chmod(0o755)
    (tmp_path / "bin/id").write_text(FAKE_ID)
    (tmp_path / "bin/id").chmod(0o755)
    (tmp_path / "bin/pcs").write_text(NO_PCS)
    (tmp_path / "bin/pcs").chmod(0o755)
    (tmp_path / "here").mkdir()

    def run(*arguments, quick=True, environment=()):
        command = [*COLLECT, *(["-Q"] if quick else []), *map(str, arguments)]
        env = os.environ | {
            "PYTHONPATH": str(ROOT),
            "FAKE": str(tmp_path),
            "PATH": f"{tmp_path / 'bin'}:{os.environ['PATH']}",
        }
        return subprocess.run(
            command,
            check=False,
            capture_output=True,
            text=True,
            cwd=tmp_path / "here",
            env=env | dict(environment),
            timeout=600,
        )

    run.here = tmp_path / "here"
    run.fake = tmp_path
    return run


@pytest.fixture
def collect_in_process(collect, monkeypatch):
    """Return a function that runs the command without starting Python anew, which takes most of its time."""
    monkeypatch.chdir(collect.here)
    monkeypatch.setenv("FAKE", str(collect.fake))
    monkeypatch.setenv("PATH", str(collect.fake / "bin"), prepend=os.pathsep)
    return lambda *arguments: CliRunner().invoke(collect_command, ["-Q", *arguments], catch_exceptions=False)


@pytest.fixture
def env(tmp_path):
    """Return an environment that identifies the processes of this test, with a place of their own to write to."""
    (tmp_path / "work").mkdir()
    return os.environ | {"HA_REPORT_TEST": f"{os.getpid()}-{time.monotonic_ns()}", "TMPDIR": str(tmp_path / "work")}


@pytest.fixture
def run(env):
    """Return a function that gives what came, by kind and name, and how long it took."""

    def run(shell, text):
        return take(shell, text, env, run.times)

    run.times = {}
    return run


def take(shell, text, env, times):
    begin = time.monotonic()
    with start(shell, text, env) as process:
        wire = stream.PipeReader(process.stdout.fileno())
        greeting, begun = stream.read_greeting(wire, 120)
        came, logs = {}, {}
        for arrival in stream.stream_members(stream.Frames(wire, greeting.compressor, begun, 120)):
            key = arrival.kind, arrival.name
            if arrival.kind in (stream.OLDER, stream.REVERSED):
                logs.setdefault(arrival.name, LogPieces(BlockStore(Path()), arrival.kind, 0)).add(arrival.read)
            elif arrival.kind == "out":
                came[key] = arrival.read(1 << 30)
            else:
                came[key] = came.get(key, "") + arrival.text()
            times[arrival.name] = arrival.mtime
        assert process.wait(120) == 0
        assert ssh.PROGRESS_LINE.sub("", process.stderr.read().decode()) == ""
    assert nothing_is_left(env)
    for name, pieces in logs.items():
        came["out", name] = b"".join(pieces.contents(is_whole=statuses(came)[name] == "0"))
    return came, time.monotonic() - begin


@pytest.fixture
def log(tmp_path):
    """Return a log with a failed start, just written."""
    at = time.strftime("%b %d %H:%M:%S", time.localtime(time.time() - 60))
    path = tmp_path / "pacemaker.log"
    path.write_text(
        f"{at}.123 node01 pacemaker-controld  [1] (log_executor_event)  notice: Result of start operation for r_ip on node01:"
        " error (No nic found) | graph action confirmed; call=12 key=r_ip_start_0 rc=1\n"
    )
    return path


@pytest.fixture
def unpacked(tmp_path):
    """Unpack the bytes of an archive, and hold that nothing else was touched."""

    def run(data, limits=None):
        archive = tmp_path / "archive"
        archive.write_bytes(data)
        done = unpack(archive, tmp_path / "into", limits or UnpackLimits())
        assert {path.name for path in tmp_path.iterdir()} == {"archive", "into"}
        return done

    return run


@pytest.fixture
def node():
    mask = os.umask(0o022)
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        yield OpenNode(Path(folder))
    os.umask(mask)
