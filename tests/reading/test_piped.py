"""What comes through a pipe is read as a file is."""

import os
import subprocess
import sys

import pytest

pytestmark = pytest.mark.bulk

PROGRAM = [sys.executable, "-m", "ha_report", "show"]
RESULT = (
    "Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation for r_ip on"
    " node02: error ([findif] failed) | CIB update 15, graph action confirmed; call=6 key=r_ip_start_0 rc=1\n"
)


def shown(*sources, **given):
    return subprocess.run([*PROGRAM, *sources], capture_output=True, text=True, check=False, **given)


def test_standard_input_is_a_source():
    done = shown("-", input=RESULT)
    assert done.returncode == 0, done.stderr
    assert "02:01:35  r_ip failed to start on node02\n" in done.stdout
    assert "  stdin:1\n" in done.stdout


@pytest.mark.parametrize("name", ["-", "/dev/stdin"])
def test_an_archive_may_come_through_a_pipe(tmp_path, name):
    (tmp_path / "ha-log").write_text(RESULT)
    packed = subprocess.run(["tar", "-cz", "ha-log"], cwd=tmp_path, capture_output=True, check=True).stdout
    done = subprocess.run([*PROGRAM, name], input=packed, capture_output=True, check=True)
    assert b"  ha-log:1\n" in done.stdout


def test_process_substitution_works_as_a_source():
    hear, tell = os.pipe()
    os.write(tell, RESULT.encode())
    os.close(tell)
    done = shown(f"/dev/fd/{hear}", pass_fds=[hear])
    os.close(hear)
    assert f"  /dev/fd/{hear}:1\n" in done.stdout


def test_closed_standard_input_is_reported():
    done = subprocess.run(["sh", "-c", '"$@" <&-', "sh", *PROGRAM, "-"], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr.splitlines()[0]) == (1, "Error: stdin: it is closed")


def test_a_pipe_that_nobody_writes_to_is_not_waited_for(tmp_path):
    """As crm report did for ever (bsc#1121912)."""
    os.mkfifo(tmp_path / "pipe")
    done = shown(tmp_path / "pipe", timeout=600)
    assert (done.returncode, done.stderr.splitlines()[0]) == (1, f"Error: {tmp_path}/pipe: the file is empty")
