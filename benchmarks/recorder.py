"""Measures the recorder's processor time and memory: python -m benchmarks.recorder [--seconds N] [--processes N...]

Run it as root, best on a node.  The exit status is 1 if it takes 0.3 % of a core or 25 MB.
"""

import argparse
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

from collectors.recorder.kernel_files import counter, read
from collectors.watch.recorder_service import recorder_command

MAX_CORE_PERCENT, MAX_MB = 0.3, 25
START_S = 25  # until it has read the name of each process twice


@contextmanager
def idle_processes(count):
    """Keep processes waiting on a pipe; they end when it closes."""
    script = f"for _ in $(seq {count}); do read -r _ <&3 & done 3<&0; echo; wait"
    with subprocess.Popen(["sh", "-c", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as shell:
        shell.stdout.readline()
        yield


def cpu_s(pid):
    """Return the processor time of a process and of the children that it has run."""
    return sum(map(int, read(f"/proc/{pid}/stat").rpartition(") ")[2].split()[11:15])) / 100


def measure(seconds):
    """Return the percentage of a core, and the peak memory in MB."""
    with (
        tempfile.TemporaryDirectory(dir="/var/tmp") as folder,
        subprocess.Popen(recorder_command(Path(folder))) as recorder,
    ):
        try:
            time.sleep(START_S)
            before_s = cpu_s(recorder.pid)
            time.sleep(seconds)
            if recorder.poll() is not None:
                sys.exit("The recorder has ended.")
            peak_kb = counter(read(f"/proc/{recorder.pid}/status"), "VmHWM:")
            return 100 * (cpu_s(recorder.pid) - before_s) / seconds, peak_kb / 1000
        finally:
            recorder.terminate()


def main():
    """Print a line for each number of idle processes."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=180)
    parser.add_argument("--processes", type=int, nargs="+", default=[0, 5000])
    options = parser.parse_args()
    is_over = False
    for count in options.processes:
        with idle_processes(count):
            percent, megabytes = measure(options.seconds)
        print(f"{count:5} idle processes: {percent:.2f} % of a core, {megabytes:.1f} MB", flush=True)
        is_over |= percent >= MAX_CORE_PERCENT or megabytes >= MAX_MB
    sys.exit(is_over)


if __name__ == "__main__":
    main()
