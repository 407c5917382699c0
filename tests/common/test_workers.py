"""Shared work gives its results in order, whatever becomes of the other processes."""

import errno
import multiprocessing
import os
import signal

import pytest

from ha_report.common import workers
from ha_report.common.workers import MIN_SHARED_BYTES, Workers

pytestmark = pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")


@pytest.fixture(autouse=True)
def _despite_the_threads_of_pytest(monkeypatch):
    monkeypatch.setattr(workers, "may_fork", lambda: True)


def results_of(work, size=MIN_SHARED_BYTES):
    results, others = [], set(multiprocessing.active_children())
    with Workers(work, 2) as shared:
        for number in range(20):
            shared.put(number, size, results.append)
            assert number - len(results) < 8  # memory does not grow with the tasks
    assert set(multiprocessing.active_children()) <= others
    return results


def test_other_processes_do_much_work_and_the_results_keep_their_order():
    numbers, processes = zip(*results_of(lambda number: (number, os.getpid())), strict=True)
    assert numbers == tuple(range(20))
    assert os.getpid() not in processes


def test_little_work_starts_no_process():
    assert set(results_of(lambda _: os.getpid(), size=100)) == {os.getpid()}


def test_this_process_does_the_work_on_a_platform_without_fork(monkeypatch):
    monkeypatch.setattr(workers, "may_fork", lambda: False)
    assert results_of(lambda _: os.getpid()) == [os.getpid()] * 20


def test_this_process_does_the_work_if_the_system_refuses_another(monkeypatch):
    def refuse():
        raise OSError(errno.EAGAIN, "Resource temporarily unavailable")

    monkeypatch.setattr(os, "fork", refuse)
    assert results_of(str) == [*map(str, range(20))]


def test_no_result_is_lost_with_a_killed_process():
    parent = os.getpid()

    def work(number):
        if number == 3 and os.getpid() != parent:
            os.kill(os.getpid(), signal.SIGKILL)
        return number

    assert results_of(work) == [*range(20)]


def test_an_error_of_the_work_reaches_the_caller():
    with pytest.raises(ZeroDivisionError):
        results_of(lambda number: 1 / (19 - number))
