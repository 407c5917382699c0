"""Shows the progress of each node: one line per node that is redrawn on a terminal, plain lines elsewhere."""

import threading

import click

from collectors.collect import NodeProgress
from ha_report.files.bundle_format import COMPLETE, TRUNCATED, UNREACHABLE

_UP, _CLEAR = "\x1b[{}A", "\x1b[2K"
WAIT_MESSAGE_INTERVAL_S = 15  # when lines are not redrawn


class ProgressDisplay:
    """The progress lines on standard error; the threads of all nodes update them."""

    def __init__(self, nodes: list[str], *, terminal: bool, quiet: bool, verbose: int) -> None:
        self.lines = {node: f"{node}: waiting" for node in nodes}
        self.terminal = terminal and not quiet and not verbose
        self.quiet = quiet
        self.verbose = verbose
        self.drawn = False
        self.last_wait_message_s: dict[str, float] = {}  # by node
        self.finished: set[str] = set()
        self.lock = threading.Lock()

    def update(self, progress: NodeProgress) -> None:
        """Show the latest progress of a node."""
        with self.lock:
            self.lines[progress.node] = line = _line(progress)
            if self.terminal:
                self.draw()
            elif not self.quiet and self.should_print(progress):
                click.echo(line, err=True)

    def should_print(self, progress: NodeProgress) -> bool:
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
        up = _UP.format(len(self.lines)) if self.drawn else ""
        click.echo(up + "\n".join(f"\r{_CLEAR}{line[:120]}" for line in self.lines.values()), err=True)
        self.drawn = True

    def end(self) -> None:
        """Leave the lines as they are."""
        self.drawn = False


def _line(progress: NodeProgress) -> str:
    amount = f"{_size(progress.received_bytes)}, {progress.seconds:.1f} s"
    done = progress.done
    if progress.waits_for:
        return f"{progress.node}: waiting for {progress.waits_for}, {amount}"
    if done is None:
        return f"{progress.node}: {progress.item or 'connecting'}, {amount}"
    if done.state == UNREACHABLE:
        return f"{progress.node}: not gathered: {done.problem}"
    items = sum(1 for item in done.items if item.bytes or item.status == TRUNCATED)
    return f"{progress.node}: {'done' if done.state == COMPLETE else 'incomplete'}, {items} items, {amount}"


def _size(count: int) -> str:
    return f"{count / 1e6:.1f} MB" if count >= 100_000 else f"{count / 1e3:.0f} kB"  # noqa: PLR2004 - from 0.1 MB
