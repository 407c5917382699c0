"""Shares work between processes, such as the reading of large logs."""

import os
import signal
import sys
from collections.abc import Callable, Iterator, Sequence
from threading import Thread, active_count
from typing import TypeVar

Task = TypeVar("Task")
Result = TypeVar("Result")


def cores() -> int:
    """Return how many cores this process may use."""
    try:
        return len(os.sched_getaffinity(0))
    except AttributeError:  # not every system has it
        return os.cpu_count() or 1


def may_fork() -> bool:
    """Return whether processes can be forked safely: on Linux, and while no other thread can hold a lock."""
    return sys.platform == "linux" and active_count() == 1


def map_in_processes(
    work: Callable[[Task], Result], tasks: Sequence[Task], processes: int, order: Sequence[int]
) -> Iterator[Result]:
    """Yield what `work` returns for each of `tasks`, in their order; forked processes begin them in `order`.

    What a killed process leaves undone, as happens where memory is short, is done here.
    """
    # Only large inputs need them, and they load 25 modules.
    from concurrent.futures.process import BrokenProcessPool, ProcessPoolExecutor  # noqa: PLC0415
    from multiprocessing import active_children, get_context  # noqa: PLC0415

    others = active_children()  # a notebook may have some
    pool = ProcessPoolExecutor(processes, get_context("fork"), initializer=_begin_worker)
    try:
        futures = {number: pool.submit(work, tasks[number]) for number in order}
        for number, task in enumerate(tasks):
            try:
                result = futures.pop(number).result()
            except BrokenProcessPool:
                result = work(task)
            yield result
    finally:
        # After Ctrl-C a worker may have a minute of work left, and shutdown would wait for it.
        for worker in active_children():
            if worker not in others:
                worker.kill()
        pool.shutdown(cancel_futures=True)


def _begin_worker() -> None:
    """Leave signals to the first process, which ends this one, and watch whether it is still there."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)
    Thread(target=_end_with_first_process, daemon=True).start()


def _end_with_first_process() -> None:
    from multiprocessing import parent_process  # noqa: PLC0415

    first = parent_process()
    if first is not None:
        first.join()
        os._exit(1)
