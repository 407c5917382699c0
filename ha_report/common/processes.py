"""Shares work between processes, such as the reading of large logs."""

import os
import signal
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from threading import Thread, active_count
lazy from concurrent.futures import Executor
lazy from concurrent.futures.process import BrokenProcessPool, ProcessPoolExecutor
lazy from multiprocessing import active_children, get_context, parent_process


def cores() -> int:
    """Return how many cores this process may use."""
    try:
        return len(os.sched_getaffinity(0))
    except AttributeError:  # not every system has it
        return os.cpu_count() or 1


@cache
def has_threads() -> bool:
    """Return whether threads can be started; in a browser they cannot, and the caller does the work itself."""
    thread = Thread()
    try:
        thread.start()
    except RuntimeError:
        return False
    thread.join()
    return True


def may_fork() -> bool:
    """Return whether processes can be forked safely: on Linux, and while no other thread can hold a lock."""
    return sys.platform == "linux" and active_count() == 1


def map_in_processes[Task, Result](
    work: Callable[[Task], Result], tasks: Sequence[Task], processes: int, order: Sequence[int]
) -> Iterator[Result]:
    """Yield the result of `work` for each task, in task order; forked workers start the tasks in `order`.

    If a worker is killed, for example for lack of memory, this process runs the remaining tasks.
    """
    with forked_pool(processes) as pool:
        futures = {number: pool.submit(work, tasks[number]) for number in order}
        for number, task in enumerate(tasks):
            try:
                result = futures.pop(number).result()
            except BrokenProcessPool:
                result = work(task)
            yield result


@contextmanager
def forked_pool(processes: int) -> Iterator[Executor]:
    """Yield a pool whose processes are forked for its first task, and end with the context."""
    others = active_children()  # a notebook may have some
    pool = ProcessPoolExecutor(processes, get_context("fork"), initializer=_initialise_worker)
    try:
        yield pool
    finally:
        # After Ctrl-C a worker may have a minute of work left, and shutdown would wait for it.
        for worker in active_children():
            if worker not in others:
                worker.kill()
        pool.shutdown(cancel_futures=True)


def _initialise_worker() -> None:
    """Leave signal handling to the parent process, and exit when the parent does."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGQUIT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)
    Thread(target=_exit_with_parent, daemon=True).start()


def _exit_with_parent() -> None:
    parent = parent_process()
    if parent is not None:
        parent.join()
        os._exit(1)
