"""Two ways to compare what commands cost: taking turns on one core, or one after another by the clock.

The speed of a shared machine changes from second to second, so even the processor times of consecutive runs differ
widely.  Commands that take short turns on one core all meet the same conditions.  This needs Linux.
"""

import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import IO, NamedTuple

TURN_S = 0.02
MAX_TURN_S = 0.2
_START_STOPPED = ("sh", "-c", 'kill -STOP $$; exec "$@"', "sh")


class Command(NamedTuple):
    """What to run, and where."""

    arguments: Sequence[object]
    folder: Path
    environment: Mapping[str, str] | None = None


class Cost(NamedTuple):
    """What a command took, and how it ended."""

    seconds: float
    megabytes: float  # of its largest process
    status: int
    last_output: str


def taking_turns(commands: Sequence[Command], expected_s: Sequence[float] = ()) -> list[Cost]:
    """Return the cost of each command in processor time, which leaves out waiting and the gain from other cores.

    A command that is expected to take longer gets longer turns, so that all end at about the same time.
    """
    turns_s = [min(TURN_S * each / min(expected_s), MAX_TURN_S) for each in expected_s] or [TURN_S] * len(commands)
    core = max(os.sched_getaffinity(0))
    costs: dict[int, Cost] = {}
    with ExitStack() as stack:
        runs = [stack.enter_context(_stopped(command)) for command in commands]
        for run in runs:
            os.sched_setaffinity(run.process.pid, {core})
        while len(costs) < len(runs):
            for number, run in enumerate(runs):
                if number not in costs and run.take_turn(turns_s[number]):
                    costs[number] = run.finish()
    return [costs[number] for number in range(len(runs))]


def by_clock(command: Command) -> Cost:
    """Return the cost of a command in elapsed time, on all cores."""
    with _stopped(command) as run:
        began = time.perf_counter()
        cost = run.finish()
        return cost._replace(seconds=time.perf_counter() - began)


class _Run(NamedTuple):
    process: subprocess.Popen[bytes]
    output: IO[bytes]

    def take_turn(self, seconds: float) -> bool:
        """Let the command and its children run for a while, and return whether it has ended."""
        os.killpg(self.process.pid, signal.SIGCONT)
        time.sleep(seconds)
        os.killpg(self.process.pid, signal.SIGSTOP)
        return os.waitid(os.P_PID, self.process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is not None

    def finish(self) -> Cost:
        """Let the command run to its end, and return its cost in processor time."""
        os.killpg(self.process.pid, signal.SIGCONT)
        _, status, used = os.wait4(self.process.pid, 0)
        self.process.returncode = os.waitstatus_to_exitcode(status)
        self.output.seek(max(self.output.seek(0, os.SEEK_END) - 4096, 0))
        last_output = self.output.read().decode(errors="replace")
        return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss * 1024 / 1e6, self.process.returncode, last_output)


@contextmanager
def _stopped(command: Command) -> Iterator[_Run]:
    """Yield a command that is ready to start, in its own process group; kill it if it is left unfinished."""
    with (
        tempfile.TemporaryFile() as output,  # grep ends at its first hit when its output is /dev/null
        subprocess.Popen(
            [*_START_STOPPED, *map(str, command.arguments)],
            cwd=command.folder,
            env=command.environment,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            process_group=0,
        ) as process,
    ):
        try:
            os.waitpid(process.pid, os.WUNTRACED)
            yield _Run(process, output)
        finally:
            if process.returncode is None:
                os.killpg(process.pid, signal.SIGKILL)
