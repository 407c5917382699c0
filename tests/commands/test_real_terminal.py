"""The program on a pseudo-terminal: width, colours, the pager and the progress bar."""

import fcntl
import os
import pty
import re
import struct
import subprocess
import sys
import termios
from contextlib import contextmanager, suppress

import pytest

from ha_report import demo
from tests.commands.sample_log import FAILED_START

pytestmark = pytest.mark.long
COLOUR = re.compile(r"\x1b\[[\d;]*m")
SETTINGS = ("COLUMNS", "LINES", "NO_COLOR", "LESS", "PAGER")


@contextmanager
def on_terminal(*arguments, columns=80, rows=24, **variables):
    """Give the running program, whose standard input is a pipe, and the side of its terminal that a person sees."""
    screen, terminal = pty.openpty()
    fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))
    environment = {name: value for name, value in os.environ.items() if name not in SETTINGS}
    with subprocess.Popen(
        [sys.executable, "-m", "ha_report", *map(str, arguments)],
        stdin=subprocess.PIPE,
        stdout=terminal,
        stderr=terminal,
        env=environment | {"TERM": "xterm"} | variables,
        start_new_session=True,
        preexec_fn=lambda: fcntl.ioctl(1, termios.TIOCSCTTY, 0),  # noqa: PLW1509 - makes it /dev/tty
    ) as process:
        os.close(terminal)
        try:
            yield process, screen
        finally:
            os.close(screen)


def read(screen, until=None):
    shown = b""
    with suppress(OSError):  # the program has ended
        while (until is None or until.encode() not in shown) and (more := os.read(screen, 4096)):
            shown += more
    return shown.decode().replace("\r\n", "\n")


def test_a_piped_log_is_shown_in_the_pager_in_the_width_of_the_terminal():
    with on_terminal(columns=90, rows=10, PAGER="sed s/^/paged:/") as (process, screen):
        process.stdin.write(FAILED_START.encode())
        process.stdin.close()
        lines = read(screen).rpartition("\x1b[2K")[2].splitlines()
    assert all(line.startswith("paged:") for line in lines)
    assert 80 < max(len(line.removeprefix("paged:")) for line in lines) <= 90


@pytest.mark.parametrize(("no_color", "is_coloured"), [("", True), ("1", False)])
def test_no_color_turns_colours_off(no_color, is_coloured):
    with on_terminal("--no-pager", demo.path("nic"), NO_COLOR=no_color, PAGER="false") as (_, screen):
        shown = read(screen)
    assert "node02 has no interface" in shown
    assert bool(COLOUR.search(shown)) is is_coloured


def test_long_work_has_a_bar_that_is_erased_before_the_answer():
    with on_terminal("show", "--brief") as (process, screen):
        waiting = read(screen, until=" s  Reading")
        process.stdin.write(FAILED_START.encode())
        process.stdin.close()
        answer = read(screen).rpartition("\r\x1b[2K")[2]
    assert re.search(r"\[-{20}\] \d+ s  Reading", waiting)
    assert "r_ip could not start" in answer
    assert "[-" not in answer
