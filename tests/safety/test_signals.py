"""However the program is ended, nothing private stays behind."""

import os
import signal
import subprocess
import sys
import time

import pytest

from tests.reading.sources import RESULT
from tests.support.archives import member, tar_of

pytestmark = pytest.mark.bulk


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT])
def test_unpacked_files_are_removed_on_exit(tmp_path, number):
    command = [sys.executable, "-m", "ha_report", "show", "-"]
    with subprocess.Popen(
        command,
        env=os.environ | {"TMPDIR": str(tmp_path)},
        stdin=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        preexec_fn=lambda: signal.signal(number, signal.SIG_DFL),  # noqa: PLW1509 - a background job ignores some
    ) as running:
        until = time.monotonic() + 300
        while not list(tmp_path.glob("*/*")) and time.monotonic() < until:  # what comes is being kept
            time.sleep(0.05)
        assert list(tmp_path.glob("*/*"))
        running.send_signal(number)
        assert running.wait(300) == 1
        assert running.stderr.read().split() == ["Aborted!"]
    assert list(tmp_path.iterdir()) == []


PRESSES_CTRL_C_AT_EACH_REMOVAL = """
import os, signal

def unlink(*arguments, unlink=os.unlink, **options):
    unlink(*arguments, **options)
    if str(arguments[0]).endswith(".log"):
        signal.raise_signal(signal.SIGINT)

os.unlink = unlink
from ha_report.__main__ import main
main()
"""


def test_ctrl_c_does_not_stop_the_removal_of_what_was_unpacked(tmp_path):
    (tmp_path / "temporary").mkdir()
    (tmp_path / "logs.tar").write_bytes(tar_of(*(member(f"{number}.log", RESULT.encode()) for number in range(5))))
    done = subprocess.run(
        [sys.executable, "-c", PRESSES_CTRL_C_AT_EACH_REMOVAL, "show", str(tmp_path / "logs.tar")],
        env=os.environ | {"TMPDIR": str(tmp_path / "temporary")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.returncode, done.stderr.split()) == (1, ["Aborted!"])
    assert list((tmp_path / "temporary").iterdir()) == []


PRESSES_CTRL_C = """
import signal, sys

class Interrupts:
    def find_spec(self, name, *_):
        if name == MODULE:
            signal.raise_signal(signal.SIGINT)

sys.meta_path.insert(0, Interrupts())
from ha_report.__main__ import main
main()
"""


@pytest.mark.parametrize("module", ["click", "ha_report.commands.main", "ha_report.reading.read_sources"])
def test_ctrl_c_during_the_imports_gives_no_traceback(module):
    program = PRESSES_CTRL_C.replace("MODULE", repr(module))
    done = subprocess.run(
        [sys.executable, "-c", program, "show", "-"], input="", capture_output=True, text=True, check=False
    )
    assert (done.returncode, done.stderr.split()) == (1, ["Aborted!"])
