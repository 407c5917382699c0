"""Several processes share work; whatever becomes of them, all of it is done, in order."""

import os
import signal
import subprocess
import sys
import threading
import time
from pathlib import Path

import pytest

from ha_report.common.processes import cores, map_in_processes, may_fork

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="processes are forked on Linux only")
FIRST = os.getpid()


def done(work, tasks):
    return list(map_in_processes(work, tasks, 2, range(len(tasks))))


def with_process(task):
    return task, os.getpid()


def test_results_come_in_the_order_of_the_tasks_from_other_processes():
    found = done(with_process, range(20))
    assert [task for task, _ in found] == list(range(20))
    assert FIRST not in {process for _, process in found}


def killed_elsewhere(task):
    if task % 3 == 1 and os.getpid() != FIRST:
        os.kill(os.getpid(), signal.SIGKILL)
    return task


def test_the_parent_finishes_the_tasks_of_a_killed_worker():
    assert done(killed_elsewhere, range(10)) == list(range(10))


def inverse(task):
    return 1 // task


def test_a_worker_s_error_is_raised_in_the_parent():
    with pytest.raises(ZeroDivisionError):
        done(inverse, [1, 0, 1])


def test_stopping_early_leaves_no_process_behind():
    results = map_in_processes(sleeps_behind_the_first, [0, 1], 1, range(2))
    process = next(results)
    results.close()
    assert ends(process)


def sleeps_behind_the_first(task):
    time.sleep(600 * task)
    return os.getpid()


READS = """
import os, time
from ha_report.common.processes import map_in_processes
def work(seconds):
    time.sleep(seconds)
    return os.getpid()
for process in map_in_processes(work, [0, 600], 1, range(2)):
    print(process, flush=True)
"""


def ends(process):
    """Say whether a process, which need not be a child, ends before a minute is over."""
    stat = Path(f"/proc/{process}/stat")
    for _ in range(1200):
        try:
            if stat.read_text().rpartition(")")[2].split()[0] == "Z":
                return True
        except OSError:
            return True
        time.sleep(0.05)
    return False


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_workers_exit_with_their_parent_however_it_ends(number):
    command = [sys.executable, "-c", READS]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as first:
        worker = int(first.stdout.readline())
        first.send_signal(number)
        first.wait(300)
    assert ends(worker)


def test_nothing_is_forked_beside_another_thread():
    answers = []
    thread = threading.Thread(target=lambda: answers.append(may_fork()))
    thread.start()
    thread.join()
    assert answers == [False]


def test_nothing_is_forked_on_another_system(monkeypatch):
    monkeypatch.setattr(sys, "platform", "darwin")
    assert not may_fork()


def test_all_cores_count_if_the_system_reports_no_affinity(monkeypatch):
    monkeypatch.delattr(os, "sched_getaffinity")
    assert cores() == os.cpu_count()
