"""The recorder names what real processes wait for."""

import os
import signal
import socket
import subprocess
import sys
import time

import pytest

from collectors.recorder import cgroups, processes, system_calls, unit_jobs
from collectors.recorder.look import process_lines
from collectors.recorder.measures import measures_between, read_counters
from collectors.recorder.mounts import MountEntry, infer_mount
from collectors.recorder.waits import WaitFinder
from ha_report.logs.reader.recorder_lines import parse_records

pytestmark = pytest.mark.bulk


@pytest.fixture
def start(tmp_path):
    started = []

    def run(*command):
        started.append(
            subprocess.Popen(
                command, cwd=tmp_path, start_new_session=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE
            )
        )
        return started[-1]

    yield run
    for process in started:
        with process:
            os.killpg(process.pid, signal.SIGKILL)


def waiting(process, *kinds):
    """Return the line of the process, or of one that it depends on, once that waits in such a way."""
    deadline = time.monotonic() + 30
    while True:
        lines = list(parse_records(["format 1", *process_lines(time.time(), [process.pid], WaitFinder())], ""))
        for line in lines:
            if line.word("wait") in kinds and line.word("role") != "neighbour":
                return line
        assert time.monotonic() < deadline, lines
        time.sleep(0.05)


@pytest.mark.parametrize(
    "holding", ["exec flock 'a lock' sh -c 'echo; sleep 99'", "exec 9>'a lock'; flock 9; echo; sleep 99"]
)
def test_a_lock_has_its_holder(start, tmp_path, holding):
    holder = start("sh", "-c", holding)
    holder.stdout.readline()
    waiter = start("sh", "-c", "flock 'a lock' true; true")
    line = waiting(waiter, "lock")
    assert (line.word("object"), line.number("blocker")) == (f"{tmp_path}/a lock", holder.pid)
    holder.send_signal(signal.SIGSTOP)
    assert waiting(waiter, "stopped").number("pid") == holder.pid


def test_a_parent_is_older_than_its_child_of_the_same_tick_after_the_numbers_wrap(monkeypatch):
    parent = processes.Process(32767, "sh", "S", parent=1, began_s=5.0, cpu_s=0, memory_mb=1)
    child = parent._replace(pid=339, name="sleep", parent=parent.pid)
    monkeypatch.setattr(processes, "process_of", {each.pid: each for each in (parent, child)}.get)
    assert processes.oldest_first([child.pid, parent.pid]) == [parent.pid, child.pid]


@pytest.mark.parametrize("timeout", [None, 99])
@pytest.mark.parametrize("family", [socket.AF_INET, socket.AF_UNIX])
def test_a_local_server_has_its_queue_and_its_process(start, family, timeout):
    with socket.socket(family) as server:
        server.bind(("127.0.0.1", 0) if family == socket.AF_INET else "")
        server.listen()
        code = f"import socket; s = socket.socket({family.value}); s.settimeout({timeout}); s.connect({server.getsockname()!r}); s.recv(1)"
        client = start(sys.executable, "-S", "-c", code)
        line = waiting(client, "queue")
        assert (line.number("queue"), line.number("blocker")) == (1, os.getpid())
        with server.accept()[0]:
            assert waiting(client, "server").number("blocker") == os.getpid()


def test_a_named_pipe_is_taken_from_the_arguments(start, tmp_path):
    os.mkfifo(tmp_path / "control")
    assert waiting(start("cat", tmp_path / "control"), "fifo").word("object") == f"{tmp_path}/control"


def test_a_process_that_polls_for_a_lock_has_its_holder(start, tmp_path):
    code = "import sqlite3, time; db = sqlite3.connect('db', timeout=99); db.execute('begin exclusive'); print(); time.sleep(99)"
    holder = start(sys.executable, "-Suc", code)
    holder.stdout.readline()
    line = waiting(start(sys.executable, "-Suc", code), "sleep")
    assert (line.word("object"), line.number("blocker")) == (f"{tmp_path}/db", holder.pid)
    assert not waiting(holder, "sleep").word("blocker")


def test_work_and_sleep_are_distinguished(start):
    assert waiting(start("sleep", "99"), "sleep", "server", "lock").word("wait") == "sleep"
    assert waiting(start("sh", "-c", "while :; do :; done"), "busy", "cpu", "cpu-limit").word("state") == "R"


@pytest.mark.parametrize(
    ("channel", "paths", "expected"),
    [
        ("rpc_wait_bit_killable", ["/etc/x", "/b/x"], "/b"),
        ("rpc_wait_bit_killable", ["/a/x", "/b/x"], None),
        ("rpc_wait_bit_killable", ["/about"], None),
        ("request_wait_answer", [], "/f"),
        ("io_schedule", ["/etc/x"], None),
    ],
)
def test_a_mount_is_named_only_if_no_other_fits(channel, paths, expected):
    mounts = [
        MountEntry(point, "/", kind, "", "")
        for point, kind in {"/": "xfs", "/a": "nfs", "/b": "nfs4", "/f": "fuse.x"}.items()
    ]
    found = infer_mount(channel, [paths], mounts)
    assert (found and found.point) == expected


V1 = {
    "cpu.stat": "nr_throttled 3\nthrottled_time 3000000000\n",
    "memory.failcnt": "7\n",
    "blkio.throttle.write_bps_device": "8:0 9\n",
    "db/freezer.state": "FROZEN\n",
}
V2 = {
    "cpu.stat": "nr_throttled 3\nthrottled_usec 3000000\n",
    "memory.events": "high 5\nmax 2\n",
    "io.max": "8:0 wbps=9\n",
    "db/cgroup.events": "frozen 1\n",
}


@pytest.mark.parametrize(
    ("kind", "controllers", "files"), [("cgroup", "cpu,memory,blkio,freezer", V1), ("cgroup2", "", V2)]
)
def test_limits_of_a_group_above_count_in_both_versions(tmp_path, kind, controllers, files):
    (tmp_path / "apps/db").mkdir(parents=True)
    for name, text in files.items():
        (tmp_path / "apps" / name).write_text(text)
    place = f"0:{controllers}:/apps/db\n", [MountEntry(str(tmp_path), "/", kind, "", controllers)]
    hits = {(limit, group.name): count for (limit, group), count in cgroups.limit_hits(*place).items() if count}
    assert hits == {("cpu", "apps"): 3, ("memory", "apps"): 7}
    assert cgroups.io_limited_group(*place) == "apps"
    assert cgroups.throttled_s(cgroups.Group("apps", f"{tmp_path}/apps")) == 3
    assert cgroups.is_frozen(*place)


def test_measures_are_rates_and_a_disk_that_completes_nothing_is_the_worst(tmp_path):
    def counters(step):
        files = {
            "stat": f"cpu {50 * step} 0 0 {100 * step} {30 * step} 0 0 {20 * step} 0 0",
            "pressure/io": f"some avg10=0 total={500_000 * step}\nfull total=0",
            "vmstat": f"pswpin {8 * step}\npswpout 0",
            "diskstats": f"8 0 sda {step} 0 0 {9 * step} 0 0 0 0 0 0 0\n8 16 sdb 5 0 0 5 0 0 0 0 3 0 0",
            "net/dev": f"\n\n eth1:9 9 {6 * step}" + " 0" * 13,
        }
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)
        return read_counters(str(tmp_path))._replace(time_s=2 * step)

    assert measures_between(counters(1), counters(2)) == {
        "span": 2, "io_pressure": 25, "cpu_busy": 25, "iowait": 15, "steal": 10, "swap_in": 4, "swap_out": 0,
        "disk_wait": 2000, "disk": "sdb", "link_errors": 3, "link": "eth1",
    }  # fmt: skip


@pytest.fixture
def _no_wait_channels(monkeypatch):
    """As on a kernel before 5.16 without frame pointers."""
    read = system_calls.read
    monkeypatch.setattr(system_calls, "read", lambda path: "0" if path.endswith("/wchan") else read(path))


@pytest.mark.usefixtures("_no_wait_channels")
@pytest.mark.parametrize("function", ["flock", "lockf"])
def test_a_lock_is_found_without_a_wait_channel(start, tmp_path, function):
    code = (
        f"import fcntl, time; file = open('books', 'w'); fcntl.{function}(file, fcntl.LOCK_EX); print(); time.sleep(99)"
    )
    holder = start(sys.executable, "-Suc", code)
    holder.stdout.readline()
    line = waiting(start(sys.executable, "-Suc", code), "lock")
    assert (line.word("object"), line.number("blocker")) == (f"{tmp_path}/books", holder.pid)


@pytest.mark.usefixtures("_no_wait_channels")
def test_a_pipe_is_found_without_a_wait_channel(start):
    assert waiting(start("sh", "-c", "sleep 99 | cat"), "pipe").word("blocker")


def test_the_job_of_a_unit_is_followed_whether_or_not_the_agent_has_its_suffix(tmp_path, monkeypatch):
    for folder in ("plain.service.d", "web.service.service.d", "data.mount.service.d", "spool.mount.d"):
        (tmp_path / folder).mkdir()
    managed = ["plain.service", "web.service", "data.mount", "spool.mount"]
    monkeypatch.setattr(unit_jobs, "RUNTIME_UNITS", tmp_path)
    monkeypatch.setattr(
        unit_jobs, "_systemctl", lambda *_: [f"7 {unit} start running" for unit in (*managed, "x.mount")]
    )
    assert [job.unit for job in unit_jobs.UnitJobs().current()] == managed
