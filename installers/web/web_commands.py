"""Runs in the browser: lets worker.mjs call the commands of ha-report as a shell would."""

import gc
import io
import shutil
from collections.abc import Callable, Iterable
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path

import ha_report.commands.analyze  # noqa: F401 - loaded while the user is still choosing files
from ha_report.__main__ import GC_THRESHOLD
from ha_report.commands.main import main
from ha_report.commands.progress import CommandProgress

ShowProgress = Callable[[str, int | None], object]  # takes a key of words.j2, and the percentage if it is known

gc.set_threshold(GC_THRESHOLD)


class PageProgress(CommandProgress):
    """Passes the progress of a command on to the page."""

    def __init__(self, show: ShowProgress) -> None:
        super().__init__()
        self._show = show

    def opening(self, _step: str) -> None:
        """Show that a source is being opened."""
        self._show("opening", None)

    def reading(self, done_bytes: int, all_bytes: int) -> None:
        """Show how much of the logs is read."""
        if done_bytes < all_bytes:
            self._show("reading", 100 * done_bytes // all_bytes)
        else:
            self._show("analysing", None)

    def writing(self) -> None:
        """Show that the report is being written."""
        self._show("writing", None)


def run(arguments: Iterable[str], show_progress: ShowProgress) -> tuple[int | str | None, str]:
    """Run a command; return its exit status, and what it printed on standard error."""
    errors = io.StringIO()
    try:
        with redirect_stdout(io.StringIO()), redirect_stderr(errors):
            main(list(arguments), prog_name="ha-report", obj=PageProgress(show_progress))
    except SystemExit as end:
        return end.code, errors.getvalue()
    return 0, errors.getvalue()


def empty(folder: str) -> None:
    """Create a folder, or remove all that is in it."""
    shutil.rmtree(folder, ignore_errors=True)
    Path(folder).mkdir()
