"""Replaces several Parquet files, all or none: new files are written next to the old ones, then both are exchanged."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

from ha_report.files.destination import exchange
from ha_report.fleet.optional_packages import extra

Replace = Callable[[Path, Any], None]  # takes a file and its new table; without rows the file is removed


@contextmanager
def replacing() -> Iterator[Replace]:
    """Give a function that writes a new file; at the end all replace the old ones, or on an error none."""
    drafts: dict[Path, Path] = {}

    def replace(path: Path, table: Any) -> None:
        drafts[path] = path.with_name(f".{path.name}.draft")
        path.parent.mkdir(parents=True, exist_ok=True)
        drafts[path].unlink(missing_ok=True)  # of a run that was killed
        if table.num_rows:
            extra("pyarrow.parquet").write_table(table, drafts[path], compression="zstd")

    try:
        yield replace
        _swap_all(drafts)
    finally:
        for draft in drafts.values():  # old files now, or new ones after an error
            with suppress(OSError):  # the next run removes it
                draft.unlink(missing_ok=True)


def _swap_all(drafts: dict[Path, Path]) -> None:
    with ExitStack() as undo:
        for path, draft in drafts.items():
            _swap(path, draft)
            undo.callback(_swap, path, draft)
        undo.pop_all()


def _swap(path: Path, draft: Path) -> None:
    """Exchange two files, of which one may not exist; a second call restores them."""
    if path.exists() and draft.exists():
        exchange(draft, path)
    elif draft.exists():
        draft.rename(path)
    elif path.exists():
        path.rename(draft)
