"""A progress bar on standard error, for work that takes longer than two seconds.

A timer signal draws it: with a second thread, large logs could not be read in forked processes.
"""

import shutil
import signal
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

import click

from ha_report.commands.screen import supports_escapes
from ha_report.common.phrases import duration_text
from reports.text.control_characters import one_line

DELAY_S, INTERVAL_S = 2.0, 0.25
# Percent of the bar at which a stage begins.  How long a stage takes is not known in advance, so no figure is shown.
_READING, _ANALYSING, _WRITING = 10, 70, 85
_BAR_COLUMNS = 20
_ERASE_LINE = "\r\x1b[2K"


class CommandProgress:
    """The progress of a command."""

    def __init__(self, *, prints_steps: bool = False, read_at_percent: int = _ANALYSING) -> None:
        """Begin the work; with `prints_steps`, each source is named on a line of standard error.

        `read_at_percent` is where the bar stands once the logs are read.
        """
        self._read_at_percent = read_at_percent
        self._prints_steps = prints_steps
        self._began_s = time.monotonic()
        self._label, self._percent = "Reading", 0
        self.is_drawn = False

    def opening(self, step: str) -> None:
        """Note which source is being unpacked or read."""
        self._label = step
        if self._prints_steps:
            click.echo(step, err=True)

    def reading(self, done_bytes: int, all_bytes: int) -> None:
        """Note how much of the logs is read."""
        self._label = "Reading logs"
        self._percent = _READING + (self._read_at_percent - _READING) * done_bytes // max(all_bytes, 1)
        if done_bytes == all_bytes:
            self._label = "Analysing"

    def begin(self, label: str, percent: int) -> None:
        """Note that a stage after the reading begins."""
        self._label, self._percent = label, percent

    def writing(self) -> None:
        """Record that the report is being written."""
        self.begin("Writing the report", _WRITING)

    def draw(self) -> None:
        """Redraw the bar in place."""
        bar = click.progressbar(length=100, width=_BAR_COLUMNS, show_eta=False, show_percent=False, file=sys.stderr)
        bar.pos = self._percent
        line = f"[{bar.format_bar()}] {duration_text(round(time.monotonic() - self._began_s))}  {one_line(self._label)}"
        self.is_drawn = True
        click.echo(_ERASE_LINE + line[: shutil.get_terminal_size().columns - 1], err=True, nl=False)


@contextmanager
def progress_bar(
    *, quiet: bool = False, prints_steps: bool = False, read_at_percent: int = _ANALYSING
) -> Iterator[CommandProgress]:
    """Yield a progress tracker; on a terminal it is shown as a bar, which is erased at the end.

    `prints_steps` applies where there is no terminal.  A program that runs a command, such as the page for browsers, can
    pass its own tracker as click's `obj`.
    """
    context = click.get_current_context(silent=True)
    if context and (given := context.find_object(CommandProgress)):
        yield given
        return
    has_timer = hasattr(signal, "setitimer") and threading.current_thread() is threading.main_thread()
    if quiet or not supports_escapes(errors=True) or not has_timer:
        yield CommandProgress(prints_steps=prints_steps and not quiet)
        return
    progress = CommandProgress(read_at_percent=read_at_percent)

    def tick(*_signal: object) -> None:
        progress.draw()
        signal.setitimer(signal.ITIMER_REAL, INTERVAL_S)  # only now, so that a slow terminal gets one line at a time

    previous_handler = signal.signal(signal.SIGALRM, tick)
    signal.setitimer(signal.ITIMER_REAL, DELAY_S)
    try:
        yield progress
    finally:
        signal.signal(signal.SIGALRM, signal.SIG_IGN)
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, previous_handler)
        if progress.is_drawn:
            click.echo(_ERASE_LINE, err=True, nl=False)
