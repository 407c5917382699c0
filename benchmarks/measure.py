"""Measures the time and the memory of commands."""

import json
import os
import resource
import subprocess
import sys
import time
from pathlib import Path
from statistics import median
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent


class Took(NamedTuple):
    """How long a command took: on the clock, and of the processors, which tells more on a machine that others use, too."""

    wall: float
    processor: float

    def __str__(self):
        return f"{self.wall:.2f} s ({self.processor:.2f} of processors)"


def medians_of(times):
    """Return the medians of the clock's and the processors' times."""
    return Took(median(took.wall for took in times), median(took.processor for took in times))


def as_text(medians):
    """Return seconds as they are printed."""
    return ", ".join(f"{label} {took}" for label, took in medians.items())


def seconds(command):
    """Return how long a command took, and for how long it kept processors busy."""
    shell = isinstance(command, str)
    began, busy = time.perf_counter(), processor_seconds()
    subprocess.run(
        command,
        check=True,  # what fails at once is not fast
        shell=shell,
        cwd=ROOT,
        env=environment(),
        stdin=subprocess.DEVNULL,
        capture_output=True,  # grep ends at its first hit when nobody reads what it says
    )
    return Took(time.perf_counter() - began, processor_seconds() - busy)


def processor_seconds():
    """Return how long all commands up to now kept processors busy."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def environment():
    """Return what the commands run in: the program of this checkout, compiled once as an installed one is."""
    kept = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    return kept | {"PYTHONPATH": str(ROOT)}


def peak_mib(command):
    """Return the most memory that a command or one of its processes had."""
    script = (
        "import json, resource, subprocess, sys\n"
        "subprocess.run(sys.argv[1:], stdout=subprocess.PIPE)\n"
        "print(json.dumps(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss))"
    )
    done = subprocess.run(
        [sys.executable, "-c", script, *command], check=True, cwd=ROOT, env=environment(), capture_output=True
    )
    return json.loads(done.stdout) / 1024
