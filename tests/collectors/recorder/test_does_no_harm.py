"""The recorder's safety rules.  The whole service runs in namespaces of its own, beside a stand-in for the executor."""

import os
import re
import subprocess
import sys
import threading
import time
from pathlib import Path

import pytest

from collectors.recorder import cgroups, kernel_files, service, store
from collectors.watch.recorder_service import UNIT_TEXT, recorder_command
from tests.support.paths import ROOT

PRELUDE = """set -e
await() { until grep -qsE "$1" records/*; do sleep .2; done; }
printf '#!/bin/sh\\n"$@"\\nsleep 999\\n' >pacemaker-execd; chmod +x pacemaker-execd
export OCF_RESOURCE_INSTANCE=till OCF_RESKEY_CRM_meta_timeout=3000 OCF_RESKEY_word=Tr0ub4dor
"""
# Notes all that the recorder opens, runs or does with a socket.
AUDITED = """
import os, sys
log = os.open("audit", os.O_WRONLY | os.O_CREAT)
folder = os.path.abspath("records")
sys.path.append(sys.argv[1])
from collectors.recorder.service import main
sys.addaudithook(lambda event, details: os.write(log, f"{event} {details[event == 'socket.__new__']}\\n".encode()) if details else 0)
main(folder)
"""


def run_isolated(folder, script, recorder=None):
    """Run a script in which "$@" is the recorder; return its output and the records."""
    isolated = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
    command = [
        *isolated,
        "sh",
        "-c",
        f"{PRELUDE}{script}\ncat records/*",
        "sh",
        *(recorder or recorder_command(folder / "records")),
    ]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=120, check=False)
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout


@pytest.mark.cluster
def test_it_reads_only_the_kernel_and_keeps_no_parameter(tmp_path):
    client = "import socket; a = socket.socket(1); a.bind(''); a.listen(); b = socket.socket(1); b.connect(a.getsockname()); b.recv(1)"
    script = f'./pacemaker-execd {sys.executable} -c "{client}" monitor & "$@" & await wait=queue'
    records = run_isolated(tmp_path, script, [sys.executable, "-c", AUDITED, ROOT])
    assert re.search(r"resource=till .*action=monitor timeout=3 ", records)
    assert "Tr0ub4dor" not in records
    events = set((tmp_path / "audit").read_text().splitlines())
    assert {event for event in events if event.startswith(("socket.", "ctypes.", "os.kill"))} == {
        "socket.__new__ 16"
    }  # netlink
    opened = {event[5:] for event in events if event.startswith("open /")} - {f"{tmp_path}/records", os.devnull}
    assert all(path.startswith(("/proc/", "/sys/fs/cgroup/")) for path in opened), opened
    of_processes = {path.split("/")[3] for path in opened if re.match(r"/proc/\d", path)}
    assert of_processes <= set(
        "cgroup cmdline comm environ io mountinfo schedstat stat status syscall task wchan".split()
    )


@pytest.mark.cluster
@pytest.mark.skipif(not Path("/dev/fuse").exists(), reason="it needs FUSE")
def test_a_hung_mount_is_named_and_not_touched(tmp_path):
    script = f"""mkdir share; exec 7<>/dev/fuse; mount -i -t fuse -o fd=7,rootmode=40000,user_id=0,group_id=0 dead share
    ./pacemaker-execd {sys.executable} -c 'import os; os.open("share", os.O_PATH); os.stat("share/x")' &
    "$@" & await wait=mount
    grep -l 'fuse\\|request_wait' /proc/$!/task/*/wchan >&2 || true"""
    assert f"wait=mount object={tmp_path}/share type=fuse" in run_isolated(tmp_path, script)


@pytest.mark.cluster
def test_it_survives_a_full_disk(tmp_path):
    script = """mkdir records; mount -t tmpfs -o size=16k small records
    "$@" & await reason=disk-full
    cat /dev/zero >records/.filler 2>/dev/null || sleep 3
    grep sample records/* >&2 || mount -o remount,size=200m records
    await sample"""
    assert re.findall(r"Z (stop|sample)", run_isolated(tmp_path, script))[:2] == ["stop", "sample"]


@pytest.mark.cluster
def test_it_finds_a_holder_among_5000_processes_in_little_memory(tmp_path):
    script = """mkfifo idle; exec 3<>idle
    (exec 9>lock; flock 9; exec sleep 999) &
    for _ in $(seq 5000); do read -r _ <&3 & done
    ./pacemaker-execd flock lock true & "$@" & await wait=lock
    grep VmHWM /proc/$!/status"""
    output = run_isolated(tmp_path, script)
    assert re.search(r"role=blocker .* -- sleep 999", output)
    assert int(output.split()[1]) < 25_000


@pytest.mark.cluster
def test_a_pause_is_noted_and_a_kill_loses_nothing(tmp_path):
    script = (
        '"$@" & await sample; kill -STOP $!; sleep 5; kill -CONT $!; await "lateness=([3-9]|[1-9][0-9])"; kill -KILL $!'
    )
    assert run_isolated(tmp_path, script + "; exec 2>/dev/null").count(" sample ") >= 2


def test_a_blocked_read_holds_up_one_run_only(tmp_path, monkeypatch):
    monkeypatch.setattr(kernel_files, "BLOCKED_S", 0.05)
    os.mkfifo(path := tmp_path / "cmdline")
    finished = threading.Event()
    task = kernel_files.BackgroundTask(lambda: (kernel_files.read(str(path)), finished.set()))
    assert any(task.start() or finished.wait(0.02) for _ in range(1000))
    assert list(kernel_files.blocked_reads().values()) == [str(path)]
    path.write_text("")


def test_its_own_throttling_is_no_pause_of_the_node(tmp_path, monkeypatch):
    monkeypatch.setattr(service, "uptime_s", iter([0, 9, 18]).__next__)
    lateness = service.Lateness(cgroups.Group("own", str(tmp_path)))
    (tmp_path / "cpu.stat").write_text("throttled_usec 7000000\n")
    assert [lateness.measure()["lateness"] for _ in range(2)] == [0, 7]


def test_its_files_are_private_and_bounded(tmp_path, monkeypatch):
    assert store.FILE_BYTES * store.MAX_FILES < 50_000_000
    monkeypatch.setattr(store, "FILE_BYTES", 1000)
    monkeypatch.setattr(store, "MAX_FILES", 3)
    tmp_path.chmod(0o755)
    records = store.Store(str(tmp_path))
    for number in range(100):
        records.write(f"{number:99}\n")
    records.close(60)
    files = sorted(tmp_path.iterdir())
    assert [path.stat().st_mode & 0o777 for path in (tmp_path, *files)] == [0o700, 0o600, 0o600, 0o600]
    assert max(path.stat().st_size for path in files) <= 1000
    assert re.fullmatch(r"(?s)# ha-report: recorder\nformat 1\n.* 99\n", files[-1].read_text())


def test_a_hung_disk_delays_no_caller(tmp_path, monkeypatch):
    mended = threading.Event()
    monkeypatch.setattr(os, "fsync", lambda _: mended.wait())
    records = store.Store(str(tmp_path))
    for _ in range(400):
        records.write("x" * 10_000)
    mended.set()
    records.close(60)
    assert 1_000_000 < sum(path.stat().st_size for path in tmp_path.iterdir()) < 3_000_000


def test_a_second_recorder_is_refused_and_the_first_ends_with_its_directory(tmp_path):
    records = store.Store(str(folder := tmp_path / "records"))
    second = subprocess.run(recorder_command(folder), capture_output=True, text=True, timeout=60, check=False)
    assert second.stderr == f"Error: a recorder is already writing to {folder}.\n"
    folder.rmdir()
    records.write("more\n")
    assert any(time.sleep(0.01) or records.is_removed for _ in range(3000))


@pytest.mark.parametrize(
    ("file", "text", "has_quota"),
    [
        ("cpu/cpu.rt_runtime_us", "950000", False),
        ("config", "CONFIG_RT_GROUP_SCHED=y", False),
        ("config", "# CONFIG_RT_GROUP_SCHED is not set", True),
    ],
)
def test_its_quota_costs_no_service_its_real_time_priority(tmp_path, file, text, has_quota):
    (tmp_path / "cpu").mkdir()
    (tmp_path / file).write_text(f"{text}\n")
    command = ["sh", "-c", '. "$0"; processor_quota . missing.gz config', ROOT / "collectors/watch/node.sh"]
    added = subprocess.check_output(command, cwd=tmp_path, text=True)
    assert ("CPU" in UNIT_TEXT + added) is has_quota


@pytest.mark.parametrize(("look_s", "share"), [(0.1, 0.05), (3, 0.2)])
def test_without_a_quota_it_keeps_to_a_fifth_of_a_core(look_s, share):
    budget, used_s = service.ProcessorBudget(), 0
    for _ in range(500):
        if budget.allows_work(used_s):
            used_s += look_s
    assert used_s / (500 * service.TICK_S) == pytest.approx(share, rel=0.03)
