"""Reads the standbys in a pasted answer of PostgreSQL's pg_stat_replication, as psql prints it with and without -x."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.logs.reader.pasted_text import pasted_text

_NAME = "application_name"


class ListedStandby(NamedTuple):
    """A row of pg_stat_replication."""

    name: str
    address: str | None
    state: str | None
    line: Evidence


def listed_standbys(data: ClusterData) -> list[ListedStandby]:
    """Return the rows of the last answer that `data` has."""
    standbys: list[ListedStandby] = []
    for lines in pasted_text(data).values():
        for index, line in enumerate(lines):
            if line.text.startswith("-[ RECORD 1 ]"):
                rows = list(_expanded_rows(lines[index:]))
            elif _NAME in line.text and _is_rule(lines[index + 1 : index + 2]):
                rows = list(_table_rows(_cells(line), lines[index + 2 :]))
            else:
                continue
            found = [ListedStandby(row[_NAME], row.get("client_addr"), row.get("state"), at) for row, at in rows]
            standbys = found if any(each.state for each in found) or not found else standbys
    return standbys


def _cells(line: Evidence) -> list[str]:
    return [cell.strip() for cell in line.text.split("|")]


def _is_rule(lines: Sequence[Evidence]) -> bool:
    return any(set(line.text.strip()) == {"-", "+"} for line in lines)


def _table_rows(columns: Sequence[str], lines: Sequence[Evidence]) -> Iterator[tuple[dict[str, str], Evidence]]:
    for line in lines if _NAME in columns else ():
        if len(_cells(line)) != len(columns):
            return
        yield dict(zip(columns, _cells(line), strict=True)), line


def _expanded_rows(lines: Sequence[Evidence]) -> Iterator[tuple[dict[str, str], Evidence]]:
    records: list[dict[str, Evidence]] = []
    for line in lines:
        if line.text.startswith("-[ RECORD 1 ]") and records:
            break
        if line.text.startswith("-[ RECORD"):
            records.append({})
        elif "|" in line.text:
            records[-1][_cells(line)[0]] = line
        else:
            break
    for record in records:
        if _NAME in record:
            yield {column: _cells(line)[1] for column, line in record.items()}, record[_NAME]
