"""Writes the index: the rows of new bundles, in place of their old ones.

All changed files are written before the first one replaces an old file, and on an error all old files come back
(`staged_replacement`).  The list of sources is replaced last.  If a run is killed, the index stays consistent, and the next run
reads the bundles again whose source is not in that list.
"""

import fcntl
import json
import os
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.errors import DestinationExists, UserError
from ha_report.files.destination import exchange
from ha_report.fleet.bundle_analysis import UNKNOWN, AnalysedBundle
from ha_report.fleet.bundle_sources import FoundBundle
from ha_report.fleet.index_layout import (
    MARKER,
    SCHEMA,
    SOURCES_FILE,
    IndexPartition,
    arrow_schema,
    require_index,
    require_utf8_path,
)
from ha_report.fleet.optional_packages import import_optional
from ha_report.fleet.tables import TABLES, SourceRow

Replace = Callable[[Path, Any], None]  # takes a file and its new table; without rows the file is removed


class Index:
    """An index that is locked for writing; `opened_for_writing` makes it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        rows = []
        if (folder / SOURCES_FILE).exists():
            rows = _read_table(folder / SOURCES_FILE, list(SourceRow._fields)).to_pylist()
        self.sources: dict[str, SourceRow] = {row["source"]: SourceRow(**row) for row in rows}
        self._by_size: dict[int | None, set[str]] = defaultdict(set)
        for row in self.sources.values():
            if row.stamp is not None and _has_results(row):
                self._by_size[row.size_bytes].add(row.bundle)

    def is_current(self, source: FoundBundle) -> bool:
        """Return whether a source is unchanged since it was indexed."""
        row = self.sources.get(source.name)
        return row is not None and _has_results(row) and row.stamp is not None and row.stamp == source.stamp

    def candidates(self, source: FoundBundle) -> tuple[str, ...]:
        """Return the indexed bundles that the source may contain, judged by its size."""
        row = self.sources.get(source.name)
        same_size = self._by_size.get(source.size_bytes, set()) if source.size_bytes is not None else set()
        # A row has no stamp if its bundle was read only in part, or if its file system shows no changes.
        if row and _has_results(row) and (row.stamp is not None or source.stamp is None):
            return tuple(sorted(same_size | {row.bundle}))
        return tuple(sorted(same_size))

    def add(self, batch: Sequence[AnalysedBundle]) -> None:
        """Write the rows of some bundles, in place of the old rows of their sources."""
        if not batch:
            return
        partitions = {
            row.bundle: IndexPartition(row.cluster, row.month) for row in self.sources.values() if _has_results(row)
        }
        old_rows = [self.sources[bundle.name] for bundle in batch if bundle.name in self.sources]
        for bundle in batch:
            partition = partitions.get(bundle.bundle) if bundle.is_already_indexed else None
            self.sources[bundle.name] = _source_row(bundle, partition or IndexPartition(bundle.cluster, bundle.month))
        # A newer version may assign a bundle to another cluster; then its old rows are removed.
        still_referenced = {(row.bundle, row.cluster, row.month) for row in self.sources.values()}
        obsolete: dict[IndexPartition, set[str]] = defaultdict(set)
        for row in old_rows:
            if (row.bundle, row.cluster, row.month) not in still_referenced:
                obsolete[IndexPartition(row.cluster, row.month)].add(row.bundle)
        try:
            with staged_replacement() as replace:
                self._merge([bundle for bundle in batch if not bundle.is_already_indexed], obsolete, replace)
                replace(self.folder / SOURCES_FILE, _arrow_table(sorted(self.sources.values()), SourceRow))
        except OSError as problem:
            raise _write_error(self.folder, problem) from problem

    def _merge(self, new: Iterable[AnalysedBundle], obsolete: dict[IndexPartition, set[str]], replace: Replace) -> None:
        by_partition: dict[IndexPartition, dict[str, AnalysedBundle]] = defaultdict(dict)
        for bundle in new:
            by_partition[IndexPartition(bundle.cluster, bundle.month)][bundle.bundle] = (
                bundle  # the last of two copies counts
            )
        for partition in sorted(by_partition.keys() | obsolete.keys()):
            fresh = by_partition[partition]
            for table, row_type in TABLES.items():
                rows = [*fresh[bundle].rows.get(table, []) for bundle in sorted(fresh)]
                path, replaced = partition.file(self.folder, table), fresh.keys() | obsolete.get(partition, set())
                replace(path, _merged_table(path, _arrow_table(rows, row_type), replaced))


def _has_results(row: SourceRow) -> bool:
    return (row.cluster, row.month) != (UNKNOWN, UNKNOWN)


def _source_row(bundle: AnalysedBundle, partition: IndexPartition) -> SourceRow:
    size, files = bundle.size_bytes, bundle.files
    return SourceRow(
        source=bundle.name,
        stamp=bundle.stamp,
        bundle=bundle.bundle,
        cluster=partition.cluster,
        month=partition.month,
        size_bytes=size,
        files=files,
    )


def _merged_table(path: Path, table: Any, replaced: Iterable[str]) -> Any:
    """Return the table of a file with the rows of `table` in place of those of the bundles `replaced`, sorted by bundle."""
    if not path.exists():
        return table
    pa, compute = import_optional("pyarrow"), import_optional("pyarrow.compute")
    old = _read_table(path)
    kept = old.filter(compute.invert(compute.is_in(old["bundle"], pa.array(sorted(replaced), pa.string()))))
    for field in table.schema:
        if field.name not in kept.column_names:  # an older version wrote the file
            kept = kept.append_column(field, pa.nulls(len(kept), field.type))
    table = pa.concat_tables([kept.select(table.column_names).cast(table.schema), table])
    # Sorted, so that the same bundles make the same file in whatever order they were analysed.
    return table.sort_by("bundle").combine_chunks()


def _read_table(path: Path, columns: list[str] | None = None) -> Any:
    try:
        return import_optional("pyarrow.parquet").read_table(path, columns=columns, partitioning=None)
    except (OSError, import_optional("pyarrow").ArrowInvalid) as problem:
        raise UserError(
            f"{path} cannot be read: it is damaged.\nMake the index anew, into another directory."
        ) from problem


def _arrow_table(rows: Iterable[NamedTuple], row_type: type[NamedTuple]) -> Any:
    pa = import_optional("pyarrow")
    schema = arrow_schema(row_type)
    columns = list(zip(*rows, strict=True)) or [()] * len(schema)
    arrays = [pa.array(map(_storable, column), field.type) for column, field in zip(columns, schema, strict=True)]
    return pa.table(arrays, schema=schema)


def _storable(value: Any) -> Any:
    r"""Return a value that Parquet can hold: a byte of a log that is not UTF-8 becomes an escape such as \udcff."""
    if isinstance(value, str):
        if value.isascii():
            return value
        return value.encode("utf-8", "backslashreplace").decode()
    return [_storable(item) for item in value] if isinstance(value, tuple) else value


@contextmanager
def opened_for_writing(folder: Path) -> Iterator[Index]:
    """Yield the index in `folder` with an exclusive lock, creating it if needed."""
    _prepare_index_folder(folder)
    with (folder / MARKER).open(encoding="utf-8") as marker:
        try:
            fcntl.flock(marker, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as problem:
            raise UserError(f"{folder} is being written to by another ha-report.\nWait until it is done.") from problem
        yield Index(folder)


def _prepare_index_folder(folder: Path) -> None:
    require_utf8_path(folder)
    if folder.exists() and not folder.is_dir():
        raise DestinationExists(f"{folder} is a file.\nAn index is a directory: choose another name.")
    try:
        if not folder.exists() or not any(folder.iterdir()):
            # It quotes logs, which may hold secrets: only the user may look into it.
            folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            (folder / MARKER).write_text(json.dumps({"schema": SCHEMA}) + "\n", encoding="utf-8")
    except OSError as problem:
        raise _write_error(folder, problem) from problem
    if not os.path.lexists(folder / MARKER):
        raise DestinationExists(
            f"{folder} holds other files than an index.\nChoose an empty or new directory with --into."
        )
    require_index(folder)
    if not os.access(folder, os.W_OK):
        raise UserError(f"{folder} may not be written to.\nChoose another directory, or make it yours.")


def _write_error(folder: Path, error: OSError) -> UserError:
    reason = os.strerror(error.errno) if error.errno else error  # pyarrow's message is too long
    return UserError(f"{folder} could not be written: {reason}.\nWhat it holds is whole; make room, or choose another.")


@contextmanager
def staged_replacement() -> Iterator[Replace]:
    """Yield a function that stages a new file; on exit all staged files replace the old ones, or none after an error."""
    drafts: dict[Path, Path] = {}

    def replace(path: Path, table: Any) -> None:
        drafts[path] = path.with_name(f".{path.name}.draft")
        path.parent.mkdir(parents=True, exist_ok=True)
        drafts[path].unlink(missing_ok=True)  # of a run that was killed
        if table.num_rows:
            import_optional("pyarrow.parquet").write_table(table, drafts[path], compression="zstd")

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
