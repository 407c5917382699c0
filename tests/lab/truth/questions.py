"""Runs `ha-report status` in the middle of a history, and keeps all that the cluster sent it.

A question is a folder in `asked/` of its run.  `question.json` has the occasion, the node, the times and the output of each
query, and `in/bundle.tar.xz` the files that were collected, if any.  `replay.py` gives the same answers to later code.
"""

import json
import os
import subprocess
import sys
import time
from contextlib import suppress
from enum import Enum
from pathlib import Path
from typing import Any

ASKED, QUESTION = "asked", "question.json"
LIMIT_S = 180
SPARES = 2  # an incident has up to two questions


class Occasion(Enum):
    HANGING = "hanging"  # a start or a stop, after a crash
    FENCING = "fencing"
    BOOTING = "booting"  # the node that was fenced
    RESTARTED = "restarted"
    MAINTENANCE = "maintenance"
    REBOOTING = "rebooting"  # cleanly, on request; the others cannot reach it yet
    ALONE = "alone"  # that node itself is asked


class Asker:
    """Starts the command ahead of time: on a busy machine, the occasion would be over before Python has loaded it."""

    def __init__(self, run: Path, ssh_config: Path) -> None:
        self.folder, self.ssh_config = run / ASKED, ssh_config
        self.started: list[subprocess.Popen[str]] = []
        self.asked = 0

    def prepare(self) -> None:
        while len(self.started) < self.asked + SPARES:
            command, environment = [sys.executable, "-m", "tests.lab.truth.replay"], os.environ | {"TZ": "UTC"}
            self.started.append(subprocess.Popen(command, stdin=subprocess.PIPE, text=True, env=environment))

    def ask(self, occasion: Occasion, node: str) -> None:
        """Start `status` on a node.  The cluster does not wait for it, and neither do the events."""
        self.prepare()
        process, self.asked = self.started[self.asked], self.asked + 1
        folder = self.folder / f"{self.asked}-{occasion.value}"
        folder.mkdir(parents=True)
        assert process.stdin
        print(json.dumps([str(folder), occasion.value, node, str(self.ssh_config)]), file=process.stdin, flush=True)

    def wait(self, limit_s: float = LIMIT_S) -> None:
        """Wait for the answers; if they have come, prepare for the next questions."""
        end = time.time() + limit_s
        with suppress(subprocess.TimeoutExpired):
            for process in self.started[: self.asked]:
                process.wait(max(end - time.time(), 0))
            self.prepare()

    def close(self) -> None:
        for process in self.started:
            process.kill()
            process.communicate()


def questions_of(run: Path) -> list[Path]:
    return sorted(run.glob(f"{ASKED}/*"), key=lambda folder: int(folder.name.partition("-")[0]))


def notes_of(question: Path) -> dict[str, Any]:
    return json.loads((question / QUESTION).read_text())
