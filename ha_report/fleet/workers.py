"""Analyses bundles on Dask workers: those of a given scheduler, or new ones on the cores of this machine.

Dask gives the bundles of a worker that died to another one.  Bundles with which workers died several times are tried
again one by one, to find the one that kills them.  Small bundles share a task, as each task costs some milliseconds.
Only a few tasks for each worker are submitted at a time, so that neither the scheduler nor this process holds many.
"""

import asyncio
import logging
import os
import time
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import CancelledError
from contextlib import contextmanager
from itertools import chain, islice
from typing import Any

from ha_report import __version__
from ha_report.errors import UserError
from ha_report.files.destination import temporary_folder
from ha_report.files.interrupts import uninterrupted
from ha_report.fleet.bundle_analysis import AnalysedBundle, Task, analyse, failed_bundle
from ha_report.fleet.optional_packages import import_optional

TASKS_PER_THREAD = 4  # submitted at a time, so that no worker waits for the next task
MAX_BUNDLES = 8  # in a task
TASK_S = 1.0  # longest time of a task with several bundles, so that all workers end at about the same time
RECOUNT_INTERVAL = 50  # tasks between two counts of the workers
CONNECT_TIMEOUT_S = 30  # for a scheduler, and for its first worker
STOP_TIMEOUT_S = 0.5  # after which a local worker that is still analysing is killed
LOW_OVERHEAD_CONFIG = {
    # The profiler takes a hundred samples a second and keeps them for an hour: 100 MB for each worker.
    "distributed.worker.profile.enabled": False,
    # Each process monitors itself up to fifty times a second, and each time waits for the thread that analyses.
    "distributed.admin.tick.interval": "1s",
    "distributed.admin.system-monitor.interval": "10s",
    "distributed.worker.memory.monitor-interval": "1s",
    # By default memory is returned to the system at once, and a fifth of the time goes into getting it again.
    "distributed.nanny.pre-spawn-environ": {"MALLOC_TRIM_THRESHOLD_": 128 << 20, "MALLOC_MMAP_THRESHOLD_": 32 << 20},
}
# By default a local worker that is not back 15 seconds after it died is closed for good, even while it restarts.
RESTART_CONFIG = {"distributed.deploy.lost-worker-timeout": "365 days"}


def analyse_all(tasks: Iterable[Task], *, address: str | None, processes: int | None) -> Generator[AnalysedBundle]:
    """Yield the results of `tasks` in the order in which they are finished."""
    waiting = iter(tasks)
    first = next(waiting, None)
    if first is None:
        return  # without starting workers
    with _client(address, processes) as client:
        suspects: list[Task] = []
        yield from _run_in_batches(client, chain([first], waiting), suspects)
        yield from _retry_one_by_one(client, suspects)


def _run_in_batches(client: Any, waiting: Iterator[Task], suspects: list[Task]) -> Iterator[AnalysedBundle]:
    """Yield the results of `waiting`; tasks with which workers died are added to `suspects` instead."""
    batches: dict[str, list[Task]] = {}

    def submit(max_pending: int, size: int) -> Iterator[Any]:
        while len(batches) < max_pending and (batch := list(islice(waiting, size))):
            future = _submit(client, batch)
            batches[future.key] = batch
            yield future

    began, done, threads = time.monotonic(), 0, _thread_count(client)
    under_way = import_optional("distributed").as_completed(
        list(submit(TASKS_PER_THREAD * threads, 1)), raise_errors=False
    )
    for number, future in enumerate(under_way, 1):
        batch = batches.pop(future.key)
        results = _results(future, batch)
        future.release()
        done += len(batch)
        if number % RECOUNT_INTERVAL == 0:
            threads = _thread_count(client)
        size = batch_size(done, (time.monotonic() - began) * threads)
        # Before the results are written, so that no worker waits for that.
        for following in submit(TASKS_PER_THREAD * threads, size):
            under_way.add(following)
        if results is None:
            suspects += batch
        else:
            yield from results


def _retry_one_by_one(client: Any, suspects: Iterable[Task]) -> Iterator[AnalysedBundle]:
    """Rerun the tasks whose workers died, one at a time, to identify the one that kills its worker."""
    for task in suspects:
        results = _results(_submit(client, [task]), [task])
        if results is None:
            yield failed_bundle(task, "every worker that read it died; it may need more memory than a worker has")
        else:
            yield from results


def batch_size(done: int, thread_s: float) -> int:
    """Return how many bundles the next task takes, when `done` of them took `thread_s` seconds of all threads."""
    return max(1, min(MAX_BUNDLES, int(TASK_S * done / max(thread_s, 0.001))))


def _submit(client: Any, batch: list[Task]) -> Any:
    return client.submit(_run_batch, analyse, batch, pure=False)


def _run_batch(function: Callable[[Task], AnalysedBundle], batch: list[Task]) -> list[AnalysedBundle]:
    return [function(task) for task in batch]


def _thread_count(client: Any) -> int:
    return max(1, int(sum(client.ncores().values())))


def _results(future: Any, batch: list[Task]) -> list[AnalysedBundle] | None:
    """Wait for the results of `batch`; return None if too many workers died with it.

    The status of `future` does not say which it will be: a worker that dies takes its finished results with it.
    """
    try:
        results: list[AnalysedBundle] = future.result()
    except import_optional("distributed").KilledWorker:
        return None
    except Exception as problem:
        if future.status != "error":
            raise  # from the connection, not from the task
        return [failed_bundle(task, f"{type(problem).__name__}: {problem}") for task in batch]
    return results


@contextmanager
def _client(address: str | None, processes: int | None) -> Iterator[Any]:
    """Yield a client of the scheduler at `address`, or of workers that live as long as the context."""
    distributed = import_optional("distributed")
    for name in ("distributed", "distributed.client"):
        logging.getLogger(name).setLevel(logging.CRITICAL)  # the index reports workers that died
    if address is not None:
        with _connect(distributed, address) as client:
            try:
                _require_workers(client, address)
                yield client
            except (CancelledError, OSError, distributed.client.ClosedClientError) as problem:
                raise UserError(
                    f"the connection to the Dask scheduler at {address} was lost.\n"
                    "Run the command again to index the remaining bundles."
                ) from problem
        return
    with (
        import_optional("dask").config.set(LOW_OVERHEAD_CONFIG | RESTART_CONFIG),
        temporary_folder("ha-report-fleet-") as folder,
        _local_cluster(distributed, processes or os.cpu_count() or 1, str(folder)) as cluster,
        distributed.Client(cluster) as client,
    ):
        try:
            yield client
        except BaseException:
            with uninterrupted():
                cluster.sync(_stop_workers, cluster)
            raise


async def _stop_workers(cluster: Any) -> None:
    """End the workers of `cluster` without waiting for the bundles that they are analysing."""
    await asyncio.gather(*(nanny.close(STOP_TIMEOUT_S) for nanny in cluster.workers.values()), return_exceptions=True)


def _local_cluster(distributed: Any, processes: int, folder: str) -> Any:
    try:
        return distributed.LocalCluster(
            n_workers=processes,
            threads_per_worker=1,  # analysing holds the interpreter's lock
            dashboard_address="127.0.0.1:0",
            local_directory=folder,
            env={"TMPDIR": folder},  # a worker that is killed cannot remove the logs that it has unpacked
            silence_logs=logging.CRITICAL,  # of the workers, as above
        )
    except (OSError, RuntimeError) as problem:
        raise UserError(
            f"The workers could not be started: {problem}.\nSet TMPDIR to a directory that has room."
        ) from problem


def _connect(distributed: Any, address: str) -> Any:
    try:
        return distributed.Client(address, timeout=CONNECT_TIMEOUT_S)
    except (OSError, ValueError) as problem:
        raise UserError(
            f"no Dask scheduler answers at {address}: {problem}.\nGive its address, such as tcp://host:8786."
        ) from problem


def _require_workers(client: Any, address: str) -> None:
    """Raise UserError unless there are workers, and all have this version of ha-report."""
    try:
        client.wait_for_workers(1, timeout=CONNECT_TIMEOUT_S)
    except TimeoutError as problem:
        raise UserError(f"{address} has no worker.\nStart one: dask worker {address}") from problem
    for worker, answer in client.run(_version, on_error="return").items():
        if isinstance(answer, OSError):
            continue  # it has just died
        if isinstance(answer, Exception):
            raise UserError(f"{worker} cannot load ha-report: {answer}.\nInstall it there.") from answer
        if answer != __version__:
            raise UserError(f"{worker} has ha-report {answer}, and this is {__version__}.\nInstall the same on all.")


def _version() -> str:
    return __version__
