"""The index on disk: Parquet tables with a folder for each cluster and month, and a list of the sources.

INDEX/ha-report-fleet.json            marks the folder as an index
INDEX/sources.parquet                 every source that was read (tables.SourceRow)
INDEX/TABLE/cluster=NAME/month=2026-11/rows.parquet
"""

import json
import types
import typing
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from ha_report.errors import UserError
from ha_report.fleet.optional_packages import import_optional

SCHEMA = "ha-report-fleet/1"
MARKER = "ha-report-fleet.json"
SOURCES_FILE = "sources.parquet"
ROWS_FILE = "rows.parquet"


class IndexPartition(NamedTuple):
    """A part of the index: one cluster's rows of one month."""

    cluster: str
    month: str

    def file(self, folder: Path, table: str) -> Path:
        """Return the file with the rows of a table."""
        return folder / table / f"cluster={folder_name(self.cluster)}" / f"month={self.month}" / ROWS_FILE


def folder_name(cluster: str) -> str:
    """Escape a cluster's name for a path, including underscores, so that it cannot be Hive's name for null."""
    return quote(cluster, safe="").replace("_", "%5F")


def require_utf8_path(folder: Path) -> None:
    """Raise UserError unless the whole path of `folder` is in UTF-8; Arrow and DuckDB open no other."""
    try:
        str(folder.absolute()).encode()
    except UnicodeEncodeError as problem:
        raise UserError(
            f"The path {folder.absolute()} is not in UTF-8, which an index needs.\nChoose another directory."
        ) from problem


def require_index(folder: Path) -> None:
    """Raise UserError unless there is an index of this version in `folder`."""
    require_utf8_path(folder)
    try:
        schema = json.loads((folder / MARKER).read_text("utf-8"))["schema"]
    except (OSError, ValueError, LookupError, TypeError) as problem:
        raise UserError(
            f"{folder} is no index: it has no {MARKER}.\nMake one: ha-report fleet index BUNDLES --into {folder}"
        ) from problem
    if schema != SCHEMA:
        raise UserError(f"{folder} is an index of another kind: {schema}.\nThis version knows {SCHEMA}: make it anew.")


def arrow_schema(row_type: type[NamedTuple]) -> Any:
    """Return the Parquet schema for the annotations of a row."""
    pa = import_optional("pyarrow")
    arrow_types = {
        str: pa.string(),
        bool: pa.bool_(),
        int: pa.int64(),
        float: pa.float64(),
        datetime: pa.timestamp("us", tz="UTC"),
        tuple[str, ...]: pa.list_(pa.string()),
    }
    return pa.schema(
        [pa.field(name, arrow_types[kind], nullable=True) for name, kind in column_types(row_type).items()]
    )


def column_types(row_type: type[NamedTuple]) -> dict[str, Any]:
    """Return the type of each column without None."""
    return {name: _without_none(hint) for name, hint in typing.get_type_hints(row_type).items()}


def _without_none(hint: Any) -> Any:
    if isinstance(hint, types.UnionType) or typing.get_origin(hint) is typing.Union:
        [hint] = [option for option in typing.get_args(hint) if option is not type(None)]
    return hint
