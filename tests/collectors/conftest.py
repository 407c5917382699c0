"""What tests of collecting share: a fake ssh, first on the path, for nodes that answer and nodes that fail; an archive unpacked."""

import os
import secrets
import shutil
import tempfile
import time
from pathlib import Path

import pytest
from click.testing import CliRunner

from collectors.archives.limits import UnpackLimits
from collectors.archives.unpack import unpack
from collectors.node import ssh, stream
from collectors.node.log_pieces import ReceivedLog
from collectors.redaction.hold_until_masked import BlockStore
from ha_report.commands.collect import collect as collect_command
from tests.collectors.collecting import nothing_is_left, start, statuses
from tests.collectors.fake_ssh import collector_in
from tests.collectors.node.fake_node import OpenNode


@pytest.fixture
def collect(tmp_path):
    return collector_in(tmp_path)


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
                logs.setdefault(arrival.name, ReceivedLog(BlockStore(Path()))).part_for(arrival).add(arrival.read)
            elif arrival.kind == "out":
                came[key] = arrival.read(1 << 30)
            else:
                came[key] = came.get(key, "") + arrival.text()
            times[arrival.name] = arrival.mtime
        assert process.wait(120) == 0
        assert ssh.PROGRESS_LINE.sub("", process.stderr.read().decode()) == ""
    assert nothing_is_left(env)
    for name, pieces in logs.items():
        pieces.close(is_whole=statuses(came)[name] == "0")
        came["out", name] = b"".join(pieces.contents())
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
    # Random letters could spell "pw" or "key", and the program ignores the paths in such lines.
    folder = Path(tempfile.gettempdir(), f"node-{secrets.randbelow(10**9)}")
    folder.mkdir()
    yield OpenNode(folder)
    shutil.rmtree(folder)
    os.umask(mask)
