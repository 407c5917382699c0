"""Shows how far the nodes are: a line a node that is written anew on a terminal, plain lines elsewhere."""

import threading

import click

from collectors.collect import NodeProgress
from ha_report.files.bundle_format import COMPLETE, TRUNCATED, UNREACHABLE

_UP, _CLEAR = "\x1b[{}A", "\x1b[2K"
WAIT_TOLD_EVERY_S = 15  # where lines are not written anew


class Board:
    """The lines on standard error; told by all nodes' threads."""

    def __init__(self, nodes: list[str], *, terminal: bool, quiet: bool, verbose: int) -> None:
        self.lines = {node: f"{node}: waiting" for node in nodes}
        self.terminal = terminal and not quiet and not verbose
        self.quiet = quiet
        self.verbose = verbose
        self.drawn = False
        self.wait_told_s: dict[str, float] = {}  # by node: when it was last said what it waits for
        self.finished: set[str] = set()
        self.lock = threading.Lock()

    def tell(self, progress: NodeProgress) -> None:
        """Show what a node has come to."""
        with self.lock:
            self.lines[progress.node] = line = _line(progress)
            if self.terminal:
                self.draw()
            elif not self.quiet and self.is_news(progress):
                click.echo(line, err=True)

    def is_news(self, progress: NodeProgress) -> bool:
        """Return whether a step deserves a line of its own, and note that it got one."""
        if progress.done:
            is_first = progress.node not in self.finished
            self.finished.add(progress.node)
            return is_first
        if not progress.waits_for:
            return bool(self.verbose) or not progress.item
        if progress.seconds < self.wait_told_s.get(progress.node, -WAIT_TOLD_EVERY_S) + WAIT_TOLD_EVERY_S:
            return False
        self.wait_told_s[progress.node] = progress.seconds
        return True

    def draw(self) -> None:
        """Write all lines over those that stand there."""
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
    return f"{count / 1e6:.1f} MB" if count >= 100_000 else f"{count / 1e3:.0f} kB"  # noqa: PLR2004 - reads better so
