"""How `make bench` measures commands."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from benchmarks.costs import Command, by_clock, taking_turns
from tests.support.paths import ROOT

pytestmark = [pytest.mark.skipif(sys.platform != "linux", reason="pins processes to a core"), pytest.mark.bulk]


def python(code: str) -> Command:
    return Command([sys.executable, "-S", "-c", f"import os, time\n{code}"], ROOT)


def busy(seconds: float) -> Command:
    return python(f"print(time.time())\nwhile time.process_time() < {seconds}: pass\nprint(time.time())")


@pytest.mark.parametrize("expected_s", [(), (0.4, 0.2)])
def test_commands_overlap_but_each_is_charged_its_own_time(expected_s: tuple[float, ...]) -> None:
    costs = taking_turns([busy(0.4), busy(0.2)], expected_s)
    assert [cost.seconds for cost in costs] == pytest.approx([0.4, 0.2], abs=0.08)
    begins, ends = zip(*(map(float, cost.last_output.split()) for cost in costs), strict=True)
    assert max(begins) < min(ends)


def test_only_the_clock_counts_waiting_and_uses_all_cores() -> None:
    command = python("time.sleep(0.3); print(len(os.sched_getaffinity(0)))")
    [in_turns], alone = taking_turns([command]), by_clock(command)
    assert in_turns.seconds < 0.3 <= alone.seconds
    assert (int(in_turns.last_output), int(alone.last_output)) == (1, len(os.sched_getaffinity(0)))


def test_a_failure_is_reported_and_the_others_finish() -> None:
    failed, other = taking_turns([python("raise SystemExit('broken')"), busy(0.1)])
    assert (failed.status, failed.last_output, other.status) == (1, "broken\n", 0)


def test_an_error_ends_the_commands_that_wait_for_their_turn(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError):
        taking_turns([python("time.sleep(3600)"), Command(["true"], tmp_path / "missing")])


@pytest.mark.sweeps
def test_the_table_has_a_row_for_the_chosen_part() -> None:
    command = [sys.executable, ROOT / "benchmarks/table.py", "--quick", "--only=syslog", "--scale=0.001", "--seconds=0"]
    done = subprocess.run(command, capture_output=True, text=True, check=True)
    assert done.stdout.splitlines()[-1].startswith("| 1 MB of syslog |")
