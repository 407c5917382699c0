"""Finds the bundles among the files, and gives each its own rows."""

from collections.abc import Collection, Iterable, Sequence
from copy import copy
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import accumulate

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.times import microseconds
from ha_report.files.bundle_format import MANIFEST


@dataclass(eq=False, repr=False)
class Bundle:
    """What was collected at one time.  The reports of single nodes form one bundle together."""

    prefixes: list[str]  # of the names of its files
    files: set[str]
    nodes: set[str]  # that it has files of, by their short names
    time_us: int
    whole: Readings  # has at least its own rows

    @property
    def name(self) -> str:
        """Its name in the report."""
        return self.prefixes[0].rstrip("/") or "."

    @cached_property
    def readings(self) -> Readings:
        """Its own rows."""
        return readings_of(self.whole, self.files)


def bundles_in(readings: Readings, sources: Iterable[str]) -> list[Bundle]:
    """Return the bundles in order of time: each has a manifest, or is one of the `sources` and has a dated status."""
    prefixes = {*readings.manifests, *sources}
    statuses = {snapshot.file: snapshot.time_us for snapshot in readings.snapshots if not snapshot.input_name}
    bundles = []
    for prefix, inputs in grouped(readings.inputs, lambda entry: _longest_prefix(entry.path, prefixes)).items():
        collected = [entry for entry in inputs if entry.path in readings.collected and not entry.skipped]
        # An sos report is of one node, though the crm_report in it may have files of all.
        nodes = {short_host_name(each.node) for each in collected if each.node and "/sos_commands/" not in each.path}
        time_us = max(filter(None, (statuses.get(entry.path) for entry in collected)), default=None)
        if prefix in readings.manifests and (nodes or any(entry.path in statuses for entry in inputs)):
            manifest = readings.manifests[prefix]
            nodes |= {short_host_name(node.name) for node in manifest.nodes if node.items}
            time_us = max(microseconds(manifest.created), microseconds(manifest.end))
        if prefix is not None and nodes and time_us:
            bundles.append(Bundle([prefix], {entry.path for entry in inputs}, nodes, time_us, readings))
    bundles = _joined(sorted(bundles, key=lambda bundle: (bundle.time_us, bundle.name)))
    _deal_out_rows(readings, bundles)
    return bundles


def _deal_out_rows(readings: Readings, bundles: Sequence[Bundle]) -> None:
    """Give each bundle its share of the most numerous rows, in one pass."""
    owners = {file: bundle for bundle in bundles for file in bundle.files}
    events = grouped(readings.events, lambda event: owners.get(event.file))
    records = grouped(readings.records, lambda record: owners.get(record.source.file))
    for bundle in bundles:
        bundle.whole = replace(readings, events=events.get(bundle, []), records=records.get(bundle, []))


def _longest_prefix(path: str, prefixes: Collection[str]) -> str | None:
    folders = accumulate((f"{name}/" for name in path.split("/")[:-1]), initial="")
    return max((folder for folder in folders if folder in prefixes), key=len, default=None)


def _joined(bundles: Sequence[Bundle]) -> list[Bundle]:
    joined: list[Bundle] = []
    for bundle in bundles:
        if joined and _complement_each_other(joined[-1], bundle):
            joined[-1].prefixes += bundle.prefixes
            joined[-1].files |= bundle.files
            joined[-1].nodes |= bundle.nodes
            joined[-1].time_us = bundle.time_us
        else:
            joined.append(bundle)
    return joined


def _complement_each_other(earlier: Bundle, later: Bundle) -> bool:
    """Say whether two are of different nodes, or are what different collectors saved at one time."""
    files = earlier.files | later.files
    if len({each.cluster.name for each in later.whole.snapshots if each.file in files and each.cluster.name}) > 1:
        return False
    manifests = [each.whole.manifests.get(each.prefixes[0]) for each in (earlier, later)]
    if not all(manifests):
        return earlier.nodes.isdisjoint(later.nodes) or later.time_us - earlier.time_us <= ONE_COLLECTION
    asked_first, asked_later = ({node.name for node in manifest.nodes} for manifest in manifests if manifest)
    is_from_status = any(manifest and manifest.not_examined for manifest in manifests)
    return earlier.nodes.isdisjoint(later.nodes) and asked_first.isdisjoint(asked_later) and not is_from_status


def readings_of(readings: Readings, files: set[str]) -> Readings:
    """Return the rows of some files.  Those that `build` changes are copied."""
    return replace(
        readings,
        inputs=[copy(entry) for entry in readings.inputs if entry.path in files],
        events=[event for event in readings.events if event.file in files],
        records=[record for record in readings.records if record.source.file in files],
        snapshots=[copy(snapshot) for snapshot in readings.snapshots if snapshot.file in files],
        facts=[facts for facts in readings.facts if facts.file in files],
        manifests={prefix: each for prefix, each in readings.manifests.items() if prefix + MANIFEST in files},
        counters={file: counter for file, counter in readings.counters.items() if file in files},
        cibs={file: cib for file, cib in readings.cibs.items() if file in files},
        metric_files={file: metrics for file, metrics in readings.metric_files.items() if file in files},
        collected=readings.collected & files,
        notes=[*readings.notes],
        caveats=[*readings.caveats],
    )
