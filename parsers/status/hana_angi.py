"""Reads the tables that SAPHanaSR-showAttr of SAPHanaSR-angi prints, in which the sync state belongs to a site.

    Site  lpt lss mns    opMode    srHook srMode srPoll srr
    -------------------------------------------------------
    SITEB 10  4   node02 logreplay SFAIL  sync   SFAIL  S

Sources: tools/SAPHanaSR-showAttr and print_dic_as_table() in tools/saphana_sr_tools.py of SUSE/SAPHanaSR.
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from ha_report.cluster.model.core import Snapshot
from ha_report.common.safe_regex import lazy_compile

_Row = dict[str, str]  # the values by the names of their columns
_TITLES = ("Global", "Resource", "Site", "Host")
_WORD = lazy_compile(r"\S+")
_SID = lazy_compile(r"[A-Za-z][A-Za-z0-9]{2}")
_UNKNOWN_SID = "sid"
_SITE_COLUMNS = ("lss", "mns", "opMode", "srHook", "srMode", "srPoll", "srr")
_HOST_COLUMNS = ("clone_state", "roles", "site", "vhost")


def add_angi_tables(lines: Sequence[str], snapshot: Snapshot) -> None:
    """Add the tables in `lines` to `snapshot`, under the cluster's names for properties and node attributes."""
    tables = _tables(lines)
    sid = tables["Global"].get("global", {}).get("sid", "")
    prefix = f"hana_{sid.lower() if _SID.fullmatch(sid) else _UNKNOWN_SID}"
    for site, row in tables["Site"].items():
        for column in _SITE_COLUMNS:
            if column in row:
                snapshot.properties[f"{prefix}_site_{column}_{site}"] = row[column]
    for host, row in tables["Host"].items():
        attributes = {f"{prefix}_{column}": row[column] for column in _HOST_COLUMNS if column in row}
        if attributes:
            snapshot.attributes[host] = attributes


def _tables(lines: Sequence[str]) -> dict[str, dict[str, _Row]]:
    """Return the rows of each table in `lines`, keyed by first column.  If a table is repeated, the last counts."""
    tables: dict[str, dict[str, _Row]] = {title: {} for title in _TITLES}
    heading: list[re.Match[str]] = []  # the words above the columns; empty outside a known table
    title = ""  # its first word
    for line, next_line in pairwise([*lines, ""]):
        words = list(_WORD.finditer(line))
        if not words:
            heading = []
            continue
        first_word = words[0].group()
        if next_line.lstrip().startswith("----"):
            title = first_word
            heading = words if title in _TITLES else []
            if heading:
                tables[title] = {}
        elif heading and (row := _row(heading, words)):
            tables[title][first_word] = row
    return tables


def _row(heading: Sequence[re.Match[str]], values: Sequence[re.Match[str]]) -> _Row:
    """Return a row's `values` by column of `heading`; empty if some are missing and the rest are not aligned."""
    if len(values) == len(heading):
        return {column[0]: value[0] for column, value in zip(heading[1:], values[1:], strict=True)}
    columns = {column.start(): column[0] for column in heading}
    if any(value.start() not in columns for value in values):
        return {}
    return {columns[value.start()]: value[0] for value in values[1:]}
