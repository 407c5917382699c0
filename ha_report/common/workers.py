"""Lets forked processes work on a stream of tasks, while this one makes the tasks and takes the results in order."""

from collections import deque
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any
lazy from concurrent.futures import Executor, Future

from ha_report.common.processes import forked_pool, may_fork

MIN_SHARED_BYTES = 2 << 20  # less is done before the processes would have started
_BYTES_AHEAD = 6 << 20  # of unfinished tasks, for each process
_MAX_PROCESSES = 8  # the one that takes the results cannot keep more of them busy
_inherited: dict[int, Callable[[Any], Any]] = {}  # the processes get their work by the fork, so it may be a closure


class Workers[Task, Result]:
    """A context in which `work` is shared; at its end, all results have been taken.

    This process does the work if there is little, or if the others cannot be started or are killed.
    """

    def __init__(self, work: Callable[[Task], Result], processes: int, expected_bytes: int = 0) -> None:
        """With enough `expected_bytes`, even the first tasks are shared."""
        self._work, self._processes = work, min(processes, _MAX_PROCESSES)
        self._pending: deque[tuple[Future[Result] | None, Task, int, Callable[[Result], object]]] = deque()
        self._total_bytes = expected_bytes if expected_bytes >= MIN_SHARED_BYTES else 0
        self._pending_bytes = 0
        self._pool: Executor | None = None
        self._stack = ExitStack()

    def __enter__(self) -> Workers[Task, Result]:
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        with self._stack:
            if error is None:
                self.wait()

    def put(self, task: Task, size: int, take: Callable[[Result], object]) -> None:
        """Add a task of `size` bytes.  `take` gets its result in this process, after those of all earlier tasks."""
        self._total_bytes += size
        self._pending_bytes += size
        self._pending.append((self._submit(task), task, size, take))
        while self._pending and (self._is_next_done() or self._pending_bytes > _BYTES_AHEAD * self._processes):
            self._take_next()

    def wait(self) -> None:
        """Take the results of all tasks so far."""
        while self._pending:
            self._take_next()

    def _submit(self, task: Task) -> Future[Result] | None:
        if self._processes == 1 or self._total_bytes < MIN_SHARED_BYTES or not (self._pool or may_fork()):
            return None
        try:
            if self._pool is None:
                _inherited[id(self)] = self._work
                self._stack.callback(_inherited.pop, id(self))
                self._pool = self._stack.enter_context(forked_pool(self._processes))
            return self._pool.submit(_do_inherited, id(self), task)
        except OSError, RuntimeError:  # no semaphores, no further processes, or one was killed
            self._processes = 1
            return None

    def _is_next_done(self) -> bool:
        future = self._pending[0][0]
        return future is None or future.done()

    def _take_next(self) -> None:
        future, task, size, take = self._pending.popleft()
        self._pending_bytes -= size
        # An error of the work itself is raised again here, with its own type and traceback.
        take(future.result() if future and not future.exception() else self._work(task))


def _do_inherited(key: int, task: object) -> Any:
    return _inherited[key](task)
