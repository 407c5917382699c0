"""Merges the rows of several bundles, so that everything counts once and the latest bundle tells the present."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import partial

from ha_report.cluster.cluster_data import EarlierBundle, Readings, Series
from ha_report.cluster.model.core import CONTAINED_IN, InputFile
from ha_report.common.translation import Phrase
from ha_report.files.bundle_format import first_names
from ha_report.reading.build import build
from ha_report.reading.multiple_clusters import OTHER_CLUSTER_SKIP_REASON
from ha_report.reading.series.bundles import Bundle, bundles_in, readings_of
from ha_report.reading.series.identity import by_cluster, cluster_names
from ha_report.reading.series.outdated_files import outdated_files, set_aside
from ha_report.reading.series.overlaps import Positions, copied_logs, copied_scheduler_inputs, repeated_lines


def as_one_history(readings: Readings, sources: Iterable[str], wanted: str | None) -> Readings:
    """Return the readings of one cluster's bundles: of the cluster named `wanted`, or else of that with the most.

    `sources` are the prefixes of the files of each source.
    """
    bundles = bundles_in(readings, sources)
    if len(bundles) <= 1:
        return readings
    chosen = max(
        by_cluster(bundles),
        key=lambda cluster: (wanted in cluster_names(cluster[-1].readings), len(cluster), cluster[-1].time_us),
    )
    if others := [bundle for bundle in bundles if bundle not in chosen]:
        readings = _skipping(readings, {file: OTHER_CLUSTER_SKIP_REASON for each in others for file in each.files})
        caveat = Phrase(
            "left out {others}, which cannot be shown to be of the same cluster as {bundle}",
            others=first_names([bundle.name for bundle in others]),
            bundle=chosen[-1].name,
        )
        readings.caveats.insert(0, caveat)
    return _merged(readings, chosen) if len(chosen) > 1 else readings


def _merged(readings: Readings, bundles: Sequence[Bundle]) -> Readings:
    positions = {file: position for position, bundle in enumerate(bundles) for file in bundle.files}
    copies = copied_scheduler_inputs(readings, positions) | copied_logs(readings, positions)
    merged = _skipping(readings, {file: f"{CONTAINED_IN} {kept}" for file, (kept, _) in copies.items()})
    merged.series = Series(
        earlier=[EarlierBundle(each.time_us, partial(build, [each.name], each.readings)) for each in bundles[:-1]],
        positions=positions,
        outdated=set(outdated_files(bundles)),
        copies=copies,
    )
    _drop_repeated_lines(merged, positions)
    set_aside(merged)
    return merged


def _skipping(readings: Readings, reasons: Mapping[str, str]) -> Readings:
    """Return the readings without the rows of some files, which stay listed with the reason."""
    rest = readings_of(readings, {entry.path for entry in readings.inputs} - reasons.keys())
    rest.inputs += [
        InputFile(entry.path, bytes=entry.bytes, lines=entry.lines, skipped=reasons[entry.path])
        for entry in readings.inputs
        if entry.path in reasons
    ]
    return rest


def _drop_repeated_lines(readings: Readings, positions: Positions) -> None:
    repeated = set(repeated_lines(readings, positions))
    readings.events = [event for event in readings.events if (event.file, event.line) not in repeated]
    readings.records = [record for record in readings.records if record.source not in repeated]
    counts = Counter(source.file for source in repeated)
    for entry in readings.inputs:
        entry.events -= counts[entry.path]
