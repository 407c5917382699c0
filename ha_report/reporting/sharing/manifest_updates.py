"""Keeps the manifests in a copy true, so that a shortened bundle is not taken for a damaged one."""

import re
from collections.abc import Collection
from pathlib import Path

from ha_report.cluster.cluster_data import ALL_TIMES, Window
from ha_report.common.times import instant
from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord, Manifest

_LEFT_OUT = "left out by ha-report share"


def note_changes(folder: Path, dropped: Collection[Path] = (), period: Window = ALL_TIMES) -> None:
    """Record the sizes that the files below `folder` have now, the `dropped` ones, and the period of the logs."""
    for bundle in [path.parent for path in folder.rglob(bundle_format.MANIFEST)]:
        if not bundle_format.is_bundle(bundle):
            continue
        manifest = bundle_format.load(bundle)
        for node in manifest.nodes:
            for item in node.items:
                _update_item(item, bundle / node.name / item.name, bundle, dropped)
        if period != ALL_TIMES:
            _narrow_window(manifest, period, bundle / bundle_format.DESCRIPTION)
        (bundle / bundle_format.MANIFEST).unlink()
        manifest.save(bundle)


def _update_item(item: ItemRecord, path: Path, bundle: Path, dropped: Collection[Path]) -> None:
    if not path.resolve().is_relative_to(bundle.resolve()):
        return
    if path.is_file():
        item.bytes, item.sha256 = path.stat().st_size, bundle_format.sha256_of([path])
    elif not path.exists() and any(other.is_relative_to(path) for other in dropped):
        item.status, item.bytes, item.sha256, item.problem = bundle_format.MISSING, 0, None, _LEFT_OUT


def _narrow_window(manifest: Manifest, period: Window, description: Path) -> None:
    zone = manifest.begin.tzinfo
    if period.begin_us is not None:
        manifest.begin = min(max(manifest.begin, instant(period.begin_us).astimezone(zone)), manifest.end)
    if period.end_us is not None:
        manifest.end = max(min(manifest.end, instant(period.end_us).astimezone(zone)), manifest.begin)
    if description.is_file() and not description.is_symlink():
        begin, end = (time.isoformat(sep=" ", timespec="seconds") for time in (manifest.begin, manifest.end))
        line = f"  window:  {begin} to {end}".encode()
        description.write_bytes(re.sub(rb"(?m)^  window:  .*", line, description.read_bytes(), count=1))
