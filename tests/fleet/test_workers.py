"""Indexing by Dask: on this machine's cores, and on a cluster of processes of which one is killed."""

import json
import os
import re
import signal
import socket
import subprocess
import sys
import time
from contextlib import suppress
from datetime import date

import pytest

from ha_report.commands.fleet import _write_in_batches
from ha_report.errors import UserError
from ha_report.fleet import workers
from ha_report.fleet.bundle_analysis import Task, analyse
from ha_report.fleet.bundle_sources import find_bundles
from ha_report.fleet.index import opened_for_writing
from ha_report.fleet.optional_packages import import_optional
from ha_report.fleet.run_query import ready_queries
from ha_report.fleet.workers import batch_size
from tests.fleet.indexing import files_of, index, sql
from tests.fleet.querying import query
from tests.support.paths import ROOT

pytestmark = pytest.mark.long
ENVIRONMENT = os.environ | {"PYTHONPATH": str(ROOT)}
BUNDLES = 12


def ha_report(*arguments):
    return subprocess.run(
        [sys.executable, "-m", "ha_report", *map(str, arguments)],
        check=False, capture_output=True, text=True, env=ENVIRONMENT,
    )  # fmt: skip


def dask(kind, *arguments, cwd):
    command = [sys.executable, "-m", f"distributed.cli.dask_{kind}", "--no-dashboard", *map(str, arguments)]
    return subprocess.Popen(command, env=ENVIRONMENT, cwd=cwd, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def address_in(scheduler_file):
    """Wait for a scheduler to write its address; the file is empty at first."""
    deadline = time.monotonic() + 300
    while time.monotonic() < deadline:
        with suppress(FileNotFoundError, json.JSONDecodeError):
            return json.loads(scheduler_file.read_text())["address"]
        time.sleep(0.1)
    pytest.fail("the scheduler did not start")


@pytest.fixture
def scheduler(tmp_path):
    """The address of a Dask scheduler, its process, and those of its two workers."""
    address_file = tmp_path / "scheduler.json"
    processes = [
        dask("scheduler", "--host", "127.0.0.1", "--port", "0", "--scheduler-file", address_file, cwd=tmp_path)
    ]
    try:
        address = address_in(address_file)
        processes += [
            dask("worker", address, "--nthreads", "1", "--no-nanny", "--local-directory", tmp_path, cwd=tmp_path)
            for _ in range(2)
        ]
        yield address, *processes
    finally:
        for process in reversed(processes):
            process.kill()
            process.wait()


@pytest.fixture
def bundles(tmp_path, write_bundle):
    """Bundles of three clusters, one of them broken."""
    for number in range(BUNDLES - 1):
        write_bundle(
            f"bundles/b{number:02}", cluster=("shop", "bank", "mail")[number % 3], day=date(2026, 10, 11 + number)
        )
    (tmp_path / "bundles/broken.tar.gz").write_bytes(b"\x1f\x8b broken")
    return tmp_path / "bundles"


def answers(folder):
    """Return what every ready-made question gives, in the bytes that a user gets."""
    example = {"similar": ["b00"]}
    return {name: query(folder, name, *example.get(name, []), "--format", "json") for name in ready_queries()}


@pytest.mark.sweeps
def test_killing_one_of_two_workers_does_not_change_the_result(tmp_path, bundles, scheduler):
    address, _, victim, _ = scheduler
    command = ["-m", "ha_report", "fleet", "index", bundles, "--into", tmp_path / "by-dask", "--scheduler", address]
    running = subprocess.Popen(
        [sys.executable, *map(str, command)], env=ENVIRONMENT, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    )
    progress, problems = [], []
    for line in running.stderr:
        if line.startswith("ha-report:"):
            problems.append(line)
            continue
        progress.append(line)
        if int(line.split()[0]) >= BUNDLES // 3 and victim.poll() is None:
            victim.send_signal(signal.SIGKILL)
            victim.wait()
    output, _ = running.communicate()
    assert victim.returncode == -signal.SIGKILL, "it was killed while there was work"
    assert ["broken.tar.gz: damaged" in line for line in problems] == [True]
    assert progress[-1] == f"{BUNDLES} of {BUNDLES} bundles\n"
    assert output == f"{tmp_path / 'by-dask'}: {BUNDLES} analysed, 1 of them could not be read.\n"
    assert running.returncode == 3
    index(tmp_path / "here", bundles)
    assert files_of(tmp_path / "by-dask") == files_of(tmp_path / "here")
    assert answers(tmp_path / "by-dask") == answers(tmp_path / "here")


@pytest.mark.sweeps
def test_the_loss_of_the_scheduler_is_one_error_and_no_bundle_is_blamed(bundles, scheduler):
    address, process, *_ = scheduler
    tasks = [Task(str(bundles / "b00"), f"copy {number}", "stamp") for number in range(100)]
    results = workers.analyse_all(tasks, address=address, processes=None)
    received = [next(results)]
    process.kill()
    process.wait()
    with pytest.raises(UserError, match=f"scheduler at {re.escape(address)} was lost"):
        received.extend(results)
    assert {bundle.error for bundle in received} == {None}


@pytest.mark.sweeps
def test_a_worker_that_dies_while_it_is_asked_for_its_version_does_not_end_the_run(bundles, scheduler, monkeypatch):
    address, _, victim, _ = scheduler
    pid, version = victim.pid, workers.__version__
    with import_optional("distributed").Client(address) as client:
        client.wait_for_workers(2)
    monkeypatch.setattr(workers, "_version", lambda: os.kill(pid, signal.SIGKILL) if os.getpid() == pid else version)
    [bundle] = workers.analyse_all([Task(str(bundles / "b00"), "one", "stamp")], address=address, processes=None)
    assert (victim.wait(), bundle.cluster) == (-signal.SIGKILL, "shop")


@pytest.mark.sweeps
def test_without_a_scheduler_local_cores_are_used(tmp_path, bundles):
    done = ha_report("fleet", "index", bundles, "--into", tmp_path / "index", "--processes", "2")
    assert (done.returncode, done.stdout.splitlines()[-1]) == (
        3, f"{tmp_path / 'index'}: {BUNDLES} analysed, 1 of them could not be read.",
    )  # fmt: skip
    index(tmp_path / "here", bundles)
    assert files_of(tmp_path / "index") == files_of(tmp_path / "here")
    (bundles / "broken.tar.gz").unlink()  # it would be tried again
    again = ha_report("fleet", "index", bundles, "--into", tmp_path / "index")
    assert again.stdout == f"{tmp_path / 'index'}: 0 analysed, {BUNDLES - 1} unchanged.\n"
    assert again.stderr == "", "no worker was started"


def test_after_an_update_all_can_be_analysed_again(tmp_path, write_bundle):
    bundle = write_bundle("one")
    index(tmp_path / "index", bundle)
    before = files_of(tmp_path / "index")
    done = ha_report("fleet", "index", bundle, "--into", tmp_path / "index", "--again", "--processes", "1")
    assert done.stdout == f"{tmp_path / 'index'}: 1 analysed.\n"
    assert files_of(tmp_path / "index") == before


def test_an_unreachable_scheduler_is_reported(monkeypatch):
    monkeypatch.setattr(workers, "CONNECT_TIMEOUT_S", 1)
    with socket.socket() as closed:  # a port of this test, on which nothing listens
        closed.bind(("127.0.0.1", 0))
        address = f"tcp://127.0.0.1:{closed.getsockname()[1]}"
        with pytest.raises(UserError, match=f"no Dask scheduler answers at {re.escape(address)}"):
            list(workers.analyse_all([Task("one", "one", None)], address=address, processes=None))


def test_what_came_before_an_interruption_is_kept(tmp_path, write_bundle):
    """Ctrl-C after two of three bundles: the next run has one left to do."""
    for number in range(3):
        write_bundle(f"bundles/b{number}", day=date(2026, 10, 11 + number))
    found = list(find_bundles(str(tmp_path / "bundles")))

    def interrupted():
        for bundle in found[:2]:
            yield analyse(Task(bundle.url, bundle.name, bundle.stamp))
        raise KeyboardInterrupt

    with opened_for_writing(tmp_path / "index") as made, pytest.raises(KeyboardInterrupt):
        list(_write_in_batches(interrupted(), made.add))
    assert sql(tmp_path / "index", "SELECT count(*) FROM bundles") == [(2,)]
    assert [entry.name for entry in index(tmp_path / "index", tmp_path / "bundles")] == [found[2].name]


def test_without_the_extra_one_line_says_what_to_install(tmp_path, write_bundle):
    """A module of that name that is not there, in a process of its own."""
    script = "import sys; sys.modules['{}'] = None; from ha_report.__main__ import main; main()"
    for missing, arguments in (
        ("pyarrow", ["index", write_bundle("one"), "--into", tmp_path / "index"]),
        ("distributed", ["index", tmp_path / "one", "--into", tmp_path / "index"]),
        ("duckdb", ["query", tmp_path / "made", "trend"]),
    ):
        index(tmp_path / "made", tmp_path / "one")
        done = subprocess.run(
            [sys.executable, "-c", script.format(missing), "fleet", *map(str, arguments)],
            check=False, capture_output=True, text=True, env=ENVIRONMENT,
        )  # fmt: skip
        assert done.returncode == 1
        assert not (tmp_path / "index").exists()
        assert done.stderr.startswith(f"Error: {missing} is not installed. Install what fleets need:\n")


@pytest.mark.parametrize(
    ("done", "thread_s", "size"),
    [(1, 0, 8), (2, 3.0, 1), (40, 6.0, 6), (40, 4.0, 8), (1000, 150.0, 6), (3, 900.0, 1)],
)
def test_a_task_takes_as_many_bundles_as_are_done_in_a_second_and_no_more_than_eight(done, thread_s, size):
    assert batch_size(done, thread_s) == size


def printed_by(script, folder):
    """Return the sorted lines of a script that starts workers, and must end without an error."""
    done = subprocess.run(
        [sys.executable, "-c", script],
        check=False, capture_output=True, text=True, env=ENVIRONMENT, cwd=folder, timeout=600,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    return sorted(done.stdout.splitlines())


DEADLY = """
import dask
from ha_report.fleet import workers
from ha_report.fleet.bundle_analysis import Task
from tests.fleet.dying_worker import analyse

workers.analyse = analyse
dask.config.set({{"distributed.scheduler.allowed-failures": 1}})  # less to wait for
dask.config.set({{"distributed.deploy.lost-worker-timeout": "0s"}})  # as on a machine too busy to restart one in time
tasks = [Task("{bundle}", "one", "stamp"), Task("deadly", "deadly", "stamp"), Task("{bundle}", "two", "stamp")]
for bundle in workers.analyse_all(tasks, address=None, processes=1):
    print(bundle.name, bundle.stamp, bundle.cluster, bundle.error)
"""


def test_a_bundle_that_kills_worker_after_worker_is_a_row_with_its_error_and_others_are_not(tmp_path, write_bundle):
    assert printed_by(DEADLY.format(bundle=write_bundle("one")), tmp_path) == [
        "deadly None unknown every worker that read it died; it may need more memory than a worker has",
        "one stamp shop None",
        "two stamp shop None",
    ]


LOST_RESULT = """
import os, signal, time
import distributed
from ha_report.fleet import workers
from ha_report.fleet.bundle_analysis import Task

tasks = [Task("{bundle}", "one", "stamp"), Task("{bundle}", "two", "stamp")]
results = workers.analyse_all(tasks, address=None, processes=1)
first = next(results)
client = distributed.get_client()
while len(client.futures) > 1:  # the first is being released
    time.sleep(0.01)
[second] = client.futures
future = distributed.Future(second, client)
distributed.wait(future)
[pid] = client.run(os.getpid).values()
os.kill(pid, signal.SIGKILL)
while future.status == "finished":
    time.sleep(0.01)
for bundle in (first, *results):
    print(bundle.name, bundle.stamp, bundle.cluster, bundle.error)
"""


def test_a_result_that_is_lost_with_its_worker_is_computed_again(tmp_path, write_bundle):
    printed = printed_by(LOST_RESULT.format(bundle=write_bundle("one")), tmp_path)
    assert printed == ["one stamp shop None", "two stamp shop None"]
