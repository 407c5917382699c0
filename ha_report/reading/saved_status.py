"""Adds what only the manifest says about a bundle of `status --save`: when its CIB was read, and what it leaves out."""

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.core import NoteKind
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.files.bundle_format import MANIFEST


def complete_saved_statuses(readings: Readings) -> None:
    """Date the bundles that have only a CIB, and add a note if `status` saved the latest one."""
    latest = max(readings.manifests.values(), key=lambda manifest: microseconds(manifest.created), default=None)
    for prefix, manifest in readings.manifests.items():
        if manifest.not_examined is None:
            continue
        if manifest is latest:
            note = Phrase(
                "The bundle has only what status needed; {file} lists what was not examined.", file=prefix + MANIFEST
            )
            readings.notes.append(note)
            readings.note_kinds[note] = NoteKind.UNOPENED
        for node in manifest.nodes:
            _date_cib(readings, f"{prefix}{node.name}/cib.xml", microseconds(manifest.created))


def _date_cib(readings: Readings, cib: str, time_us: int) -> None:
    """Give a CIB a time, unless a file beside it has done so."""
    if not any(file.file == cib and file.time_us is None for file in readings.facts):
        return
    readings.facts = [file._replace(time_us=time_us) if file.file == cib else file for file in readings.facts]
    for entry in readings.inputs:
        if entry.path == cib:
            entry.first_time_us = entry.last_time_us = time_us
