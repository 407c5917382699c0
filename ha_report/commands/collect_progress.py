"""Shows the progress of each node: one line per node that is redrawn on a terminal, plain lines elsewhere."""

import shutil
import threading
from collections.abc import Iterator
from contextlib import contextmanager

import click

from collectors.collect import NodeProgress
from ha_report.commands import screen
from ha_report.common.phrases import duration_text
from ha_report.files.bundle_format import COMPLETE, TRUNCATED, UNREACHABLE

_UP, _CLEAR, _CLEAR_BELOW = "\x1b[{}A", "\x1b[2K", "\x1b[J"
_MAX_WIDTH = 120
WAIT_MESSAGE_INTERVAL_S = 15  # when lines are not redrawn


class ProgressDisplay:
    """The progress lines on standard error; the threads of all nodes update them."""

    def __init__(
        self, nodes: list[str], *, terminal: bool, quiet: bool, verbose: int, is_passing: bool = False
    ) -> None:
        self.is_passing = is_passing
        self.lines = {node: f"{node}: waiting" for node in nodes}
        self.terminal = terminal and not quiet and not verbose
        self.quiet = quiet
        self.verbose = verbose
        self.is_drawn = False
        self.last_wait_message_s: dict[str, float] = {}  # by node
        self.finished: set[str] = set()
        self.lock = threading.Lock()

    def update(self, progress: NodeProgress) -> None:
        """Show the latest progress of a node."""
        with self.lock:
            self.lines[progress.node] = line = _progress_line(progress)
            if self.terminal:
                self.draw()
            elif not self.quiet and self.record_if_due(progress):
                click.echo(line, err=True)

    def record_if_due(self, progress: NodeProgress) -> bool:
        """Return whether to print a line for this progress, and record it if so."""
        if progress.done:
            is_first = progress.node not in self.finished
            self.finished.add(progress.node)
            return is_first
        if not progress.waits_for:
            return bool(self.verbose) or not progress.item
        if (
            progress.seconds
            < self.last_wait_message_s.get(progress.node, -WAIT_MESSAGE_INTERVAL_S) + WAIT_MESSAGE_INTERVAL_S
        ):
            return False
        self.last_wait_message_s[progress.node] = progress.seconds
        return True

    def draw(self) -> None:
        """Redraw all lines in place."""
        up = _UP.format(len(self.lines)) if self.is_drawn else ""
        width = min(shutil.get_terminal_size().columns - 1, _MAX_WIDTH)  # a wrapped line could not be redrawn
        click.echo(up + "\n".join(f"\r{_CLEAR}{line[:width]}" for line in self.lines.values()), err=True)
        self.is_drawn = True

    def end(self) -> None:
        """Leave the lines as they are, or erase those of a passing display."""
        if self.is_passing and self.is_drawn:
            click.echo(_UP.format(len(self.lines)) + _CLEAR_BELOW, nl=False, err=True)
        self.is_drawn = False


@contextmanager
def passing_progress(nodes: list[str]) -> Iterator[ProgressDisplay]:
    """Yield a display for a command that prints an answer: it appears only on a terminal, and leaves nothing behind."""
    is_terminal = screen.supports_escapes(errors=True)
    display = ProgressDisplay(nodes, terminal=is_terminal, quiet=not is_terminal, verbose=0, is_passing=True)
    try:
        yield display
    finally:
        display.end()


def _progress_line(progress: NodeProgress) -> str:
    amount = f"{_size_text(progress.received_bytes)}, {duration_text(progress.seconds)}"
    record = progress.done
    if progress.waits_for:
        return f"{progress.node}: waiting for {progress.waits_for}, {amount}"
    if record is None:
        return f"{progress.node}: {progress.item or 'connecting'}, {amount}"
    if record.state == UNREACHABLE:
        return f"{progress.node}: not collected: {record.problem}"
    items = sum(1 for item in record.items if item.bytes or item.status == TRUNCATED)
    outcome = "done" if record.state == COMPLETE and not record.gaps(essential=True) else "incomplete"
    return f"{progress.node}: {outcome}, {items} items, {amount}"


def _size_text(count: int) -> str:
    return f"{count / 1e6:.1f} MB" if count >= 100_000 else f"{count / 1e3:.0f} kB"  # noqa: PLR2004 - from 0.1 MB
