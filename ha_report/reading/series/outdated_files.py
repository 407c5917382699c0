"""Keeps what earlier bundles say about the past, and sets aside what they say about the state of the nodes."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.cluster_data import FileFacts, Readings
from ha_report.cluster.model.configuration import Configuration, VersionFacts
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.logs.reader.input_logs import is_known_log
from ha_report.reading.series.bundles import Bundle


def outdated_files(bundles: Sequence[Bundle]) -> Iterator[str]:
    """Yield the files of all bundles but the latest.  Those of a node that it lacks still count if they are as recent."""
    newer_nodes = set(bundles[-1].nodes)
    is_from_status = any(manifest.not_examined for manifest in bundles[-1].readings.manifests.values())
    for bundle in reversed(bundles[:-1]):
        is_recent = bundles[-1].time_us - bundle.time_us <= ONE_COLLECTION and not is_from_status
        for entry in bundle.readings.inputs:
            if not (is_recent and entry.node and short_host_name(entry.node) not in newer_nodes):
                yield entry.path
        newer_nodes |= bundle.nodes


def set_aside(readings: Readings) -> None:
    """Take the outdated facts out of `readings`.  Files without a history lose their node, so that no look-up finds them."""
    outdated = readings.series.outdated
    readings.series.outdated_facts = [file for file in readings.facts if file.file in outdated]
    readings.facts = list(_lasting_facts(readings.facts, outdated))
    readings.events = [event for event in readings.events if event.time_us or event.file not in outdated]
    # A CIB is dated by its collection.  Any other output without a time would count as the last.
    readings.snapshots = [
        each for each in readings.snapshots if each.time_us or each.format == "cib" or each.file not in outdated
    ]
    dated = {snapshot.file for snapshot in readings.snapshots} | {event.file for event in readings.events}
    for entry in readings.inputs:
        has_history = is_known_log(entry) or entry.format in ("system-jobs", "system-recorder")
        if entry.path in outdated and not (has_history or entry.path in dated or entry.path in readings.metric_files):
            entry.node = None


def _lasting_facts(files: Sequence[FileFacts], outdated: set[str]) -> Iterator[FileFacts]:
    """Yield the current facts, and the earlier ones that are dated.  Versions count until newer ones are known."""
    has_versions = any(isinstance(file.facts, VersionFacts) and file.file not in outdated for file in files)
    known: set[object] = set()
    for file in sorted(files, key=lambda file: (file.file in outdated, -(file.time_us or 0))):
        if isinstance(file.facts, SystemFacts):
            history = _new_history(file.node, file.facts, known)
            if file.file in outdated and any(history):
                yield file._replace(facts=history)
        is_needed_version = isinstance(file.facts, VersionFacts) and not has_versions
        if file.file not in outdated or isinstance(file.facts, Configuration) or is_needed_version:
            yield file


def _new_history(node: str | None, facts: SystemFacts, known: set[object]) -> SystemFacts:
    """Return the dated rows that are not `known` yet, and note them.  `system_of` merges commands and packages itself."""

    def is_new(*key: object) -> bool:
        was_known = (node, *key) in known
        known.add((node, *key))
        return not was_known

    return SystemFacts(
        package_changes=facts.package_changes,
        sudo_commands=facts.sudo_commands,
        denials=tuple(row for row in facts.denials if is_new(row.text)),
        boots=tuple(row for row in facts.boots if is_new(row.first_us)),
        panics=tuple(row for row in facts.panics if is_new(row.saved_us, row.reason)),
    )
