"""Queries on the index, by DuckDB on the Parquet files: the ready-made ones in queries/, and any SELECT.

DuckDB may read only the index, so SQL from others can neither read other files nor write any
(https://duckdb.org/docs/stable/operations_manual/securing_duckdb/overview).
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.errors import UserError
from ha_report.fleet.counted_views import COUNTED_VIEWS
from ha_report.fleet.index_layout import ROWS_FILE, column_types, require_index
from ha_report.fleet.optional_packages import import_optional
from ha_report.fleet.tables import TABLES

QUERIES = Path(__file__).with_name("queries")
SQL_TYPES = {
    str: "VARCHAR",
    bool: "BOOLEAN",
    int: "BIGINT",
    float: "DOUBLE",
    datetime: "TIMESTAMP",
    tuple[str, ...]: "VARCHAR[]",
}


class Filters(NamedTuple):
    """Which rows the ready-made queries use; None means all."""

    cluster: str | None = None  # a pattern: web*
    agent: str | None = None  # IPaddr2, or ocf:heartbeat:IPaddr2
    operation: str | None = None
    since: datetime | None = None  # of the failure, aware
    until: datetime | None = None


class QueryResult(NamedTuple):
    """The result of a query; times are naive and in UTC."""

    columns: tuple[str, ...]
    rows: list[tuple[Any, ...]]


NO_FILTERS = Filters()
# With a time in the filters, rows without a time are left out.
_TIME_FILTER = (
    "(getvariable('since') IS NULL OR {time} >= getvariable('since'))"
    " AND (getvariable('until') IS NULL OR {time} <= getvariable('until'))"
)
_AGENT_FILTER = "(getvariable('agent') IS NULL OR agent = getvariable('agent') OR split_part(agent, ':', -1) = getvariable('agent'))"
_OPERATION_FILTER = "(getvariable('operation') IS NULL OR operation = getvariable('operation'))"
_CLUSTER_FILTER = "(getvariable('cluster') IS NULL OR cluster GLOB getvariable('cluster'))"
# By table: the name of the view with the filtered rows, and its condition.
FILTERED_VIEWS = {
    "failed_operations": (
        "chosen_failures",
        f"{_CLUSTER_FILTER} AND {_AGENT_FILTER} AND {_OPERATION_FILTER} AND {_TIME_FILTER.format(time='time')}",
    ),
    "findings": ("chosen_findings", f"{_CLUSTER_FILTER} AND {_AGENT_FILTER} AND {_TIME_FILTER.format(time='time')}"),
    "bundles": ("chosen_bundles", f"{_CLUSTER_FILTER} AND {_TIME_FILTER.format(time='last_time')}"),
}


class ReadyQuery(NamedTuple):
    """A ready-made query."""

    name: str
    about: str  # one sentence
    sql: str


def ready_queries() -> dict[str, ReadyQuery]:
    """Return the ready-made queries by name."""
    return {path.stem: _ready_query(path) for path in sorted(QUERIES.glob("*.sql"))}


def _ready_query(path: Path) -> ReadyQuery:
    sql = path.read_text(encoding="utf-8")
    return ReadyQuery(path.stem, sql.partition("\n")[0].removeprefix("-- "), sql)


@contextmanager
def open_index(folder: Path, filters: Filters = NO_FILTERS, sql: str = "") -> Iterator[Any]:
    """Yield a connection with a view for each table of an index, and views named chosen_* and counted_* with the filtered rows.

    DuckDB searches the files of each view, so with `sql` there are only the views whose names are in it.
    """
    require_index(folder)
    duckdb = import_optional("duckdb")
    connection = duckdb.connect(config={"autoinstall_known_extensions": "false", "autoload_known_extensions": "false"})
    try:
        connection.execute("SET TimeZone = 'UTC'")
        for name, value in filters._asdict().items():
            python_type = datetime if name in ("since", "until") else str
            # DuckDB 1 takes a NULL without a type for a number.
            kind = SQL_TYPES[python_type]
            connection.execute(f"SET VARIABLE {name} = ?::{kind}", [_naive_utc(value)])
        for table in tables_in(sql):
            _create_views(connection, folder, table, sql)
        # DuckDB compares these paths with the patterns of `_select_statement` as text.
        allowed = [str(folder.absolute()), _glob_escaped(str(folder.absolute()))]
        connection.execute("SET allowed_directories = ?", [allowed])
        connection.execute("SET enable_external_access = false")
        connection.execute("SET lock_configuration = true")
        yield connection
    finally:
        connection.close()


def _create_views(connection: Any, folder: Path, table: str, sql: str) -> None:
    try:
        connection.execute(f"CREATE VIEW {table} AS {_select_statement(folder.absolute(), table)}")
        if table in FILTERED_VIEWS:
            view, condition = FILTERED_VIEWS[table]
            connection.execute(f"CREATE VIEW {view} AS SELECT * FROM {table} WHERE {condition}")  # noqa: S608 - of constants of this module
            if table in _counted_tables(sql):
                _, create = COUNTED_VIEWS[table]
                create(connection, condition)
    except import_optional("duckdb").Error as problem:
        message = str(problem).partition("\n")[0]
        raise UserError(
            f"{folder / table} cannot be read. DuckDB {import_optional('duckdb').__version__} says: {message}\n"
            "If a file in it is damaged, make the index anew, into another directory."
        ) from problem


def tables_in(sql: str) -> list[str]:
    """Return the tables that an SQL text reads, also through views; all if it names none."""
    words = _words_in(sql)
    for table, (view, _) in COUNTED_VIEWS.items():
        if view in words:
            words |= {table, "bundles"}
    named = [table for table in TABLES if words.intersection((table, *FILTERED_VIEWS.get(table, ())))]
    return named or list(TABLES)


def _counted_tables(sql: str) -> list[str]:
    """Return the tables whose counted views are in `sql`; all if it is empty."""
    return [table for table, (view, _) in COUNTED_VIEWS.items() if not sql or view in _words_in(sql)]


def _words_in(sql: str) -> set[str]:
    return set(re.findall(r"\w+", sql.lower()))


def _naive_utc(value: Any) -> Any:
    """Return a time in UTC without its zone, as the views have it; any other value as it is."""
    if isinstance(value, datetime):
        return value.astimezone(UTC).replace(tzinfo=None)
    return value


def _select_statement(folder: Path, table: str) -> str:
    """Return the SELECT that reads a table; it has all columns even if it is empty, or an older version wrote it."""
    types = column_types(TABLES[table])
    columns = ", ".join(f'NULL::{SQL_TYPES[kind]} AS "{name}"' for name, kind in types.items())
    empty = f"SELECT {columns}, NULL::VARCHAR AS cluster, NULL::VARCHAR AS month WHERE false"
    if next((folder / table).glob(f"*/*/{ROWS_FILE}"), None) is None:
        return empty
    times = [f'"{name}" AT TIME ZONE \'UTC\' AS "{name}"' for name, kind in types.items() if kind is datetime]
    replaced = f" REPLACE ({', '.join(times)})" if times else ""
    files = _sql_literal(f"{_glob_escaped(str(folder))}/{table}/*/*/{ROWS_FILE}")
    options = "hive_partitioning = true, hive_types_autocast = false, union_by_name = true"
    return f"{empty} UNION ALL BY NAME SELECT *{replaced} FROM read_parquet({files}, {options})"  # noqa: S608 - the path is quoted


def _glob_escaped(path: str) -> str:
    """Return a pattern that matches only this path."""
    return "".join(f"[{letter}]" if letter in "*?[" else letter for letter in path)


def _sql_literal(text: str) -> str:
    return "'" + text.replace("'", "''") + "'"


def run_query(connection: Any, sql: str, parameters: dict[str, Any] | None = None) -> QueryResult:
    """Return the result of a SELECT; raises UserError with DuckDB's message if it fails."""
    duckdb = import_optional("duckdb")
    try:
        statements = connection.extract_statements(sql)
        kinds = {statement.type.name for statement in statements}
        if len(statements) != 1 or not kinds <= {"SELECT", "EXPLAIN"}:
            raise UserError(
                "--sql takes one SELECT.\nThe tables and their columns are in docs/reference/fleet-tables.md."
            )
        if kinds == {"EXPLAIN"}:
            return QueryResult(("kind", "plan"), connection.execute(sql).fetchall())
        relation = connection.sql(sql, params=_used_parameters(sql, parameters or {}))
        columns = tuple(relation.columns)
        return QueryResult(columns, _naive_times(relation).fetchall())
    except duckdb.Error as problem:
        raise UserError(
            f"DuckDB: {problem}\nThe tables and their columns are in docs/reference/fleet-tables.md."
        ) from problem


def _used_parameters(sql: str, parameters: dict[str, Any]) -> dict[str, Any] | None:
    """Return the parameters that a query uses; DuckDB refuses others."""
    return {name: value for name, value in parameters.items() if f"${name}" in sql} or None


def _naive_times(relation: Any) -> Any:
    """Return a relation with naive times in UTC: for aware ones, DuckDB needs another package."""
    if not any("TIME ZONE" in str(kind) for kind in relation.types):
        return relation
    names = [f"c{number}" for number in range(len(relation.columns))]
    select_list = ", ".join(
        f"{name}::TIMESTAMP" if "TIME ZONE" in str(kind) else name
        for name, kind in zip(names, relation.types, strict=True)
    )
    return relation.query("aware", f"SELECT {select_list} FROM aware AS renamed({', '.join(names)})")  # noqa: S608 - of names made here


def json_value(value: Any) -> Any:
    """Return a value that JSON can hold; times are in ISO 8601, in UTC."""
    if isinstance(value, datetime):
        return value.replace(tzinfo=UTC).isoformat()
    if isinstance(value, Decimal):
        return float(value)
    if isinstance(value, list | tuple):
        return [json_value(item) for item in value]
    if isinstance(value, dict):
        return {str(key): json_value(item) for key, item in value.items()}
    if value is None or isinstance(value, bool | int | float | str):
        return value
    return str(value)


def bundle_named(connection: Any, hash_or_source: str) -> tuple[str, Sequence[str]] | None:
    """Return the hash and features of the bundle whose hash starts with `hash_or_source`, or whose source ends with it."""
    rows = connection.execute(
        "SELECT bundle, features, source FROM bundles"
        " WHERE starts_with(bundle, $given) OR source = $given OR ends_with(source, '/' || $given) ORDER BY bundle",
        {"given": hash_or_source},
    ).fetchall()
    if len(rows) > 1:
        raise UserError(
            f"{hash_or_source!r} is any of {len(rows)} bundles of the index: {rows[0][2]}, {rows[1][2]}, ..."
        )
    return (rows[0][0], rows[0][1]) if rows else None
