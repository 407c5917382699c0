"""Merges newly collected files into an existing bundle: --retry adds files, and removes none."""

import os
from dataclasses import replace
from pathlib import Path

from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord, NodeRecord


def merged(before: list[NodeRecord], now: list[NodeRecord], came: Path, folder: Path) -> list[NodeRecord]:
    """Return the records of all nodes; the files of `came`/NODE move to `folder`/NODE."""
    records = {record.name: record for record in before}
    for record in now:
        _drop_lesser(record, came / record.name, folder / record.name)
        _move(came / record.name, folder / record.name)
        earlier = records.get(record.name)
        records[record.name] = _both(earlier, record, folder / record.name) if earlier else record
    return list(records.values())


def _drop_lesser(record: NodeRecord, came: Path, folder: Path) -> None:
    """Remove the files that came in part again, and are shorter than the first time."""
    for item in record.items:
        earlier = folder / item.name
        if not item.came and earlier.is_file() and earlier.stat().st_size > item.bytes:
            (came / item.name).unlink(missing_ok=True)
            item.sha256 = None


def _both(before: NodeRecord, now: NodeRecord, folder: Path) -> NodeRecord:
    """Return the record of a node after a second attempt."""
    if now.state == bundle_format.UNREACHABLE:
        return replace(before, problem=now.problem)
    again = {item.name: item for item in now.items}
    items = {item.name: item for item in before.items} | again
    if any(item.name not in again for item in before.items if item.name == "logs"):
        del items["logs"]  # stood for all logs; they have come, each by its name
    kept = sorted((_kept(item, folder) for item in items.values()), key=lambda item: item.name)
    state = now.state if now.state == bundle_format.COMPLETE else before.state
    settled = {item.command for item in now.items if item.bytes} | {file["path"] for file in now.left_out}
    left_out = [*(file for file in before.left_out if file["path"] not in settled), *now.left_out]
    received_bytes = before.received_bytes + now.received_bytes
    return replace(now, state=state, items=kept, left_out=left_out, received_bytes=received_bytes)


def _kept(item: ItemRecord, folder: Path) -> ItemRecord:
    """Return the record of an item; if it was not collected this time, with the size of the earlier file."""
    path = folder / item.name
    return replace(item, bytes=path.stat().st_size) if not item.came and path.is_file() else item


def _move(source: Path, folder: Path) -> None:
    for here, _, files in os.walk(source):
        inside = folder / Path(here).relative_to(source)
        inside.mkdir(mode=0o700, parents=True, exist_ok=True)
        for name in files:
            Path(here, name).replace(inside / name)
