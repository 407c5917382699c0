"""Finds the period for which the logs were collected, from a manifest, a recorded cut or the logs' first lines.

A *manifest* is the collector's record of a bundle, with the period that was asked for. A *cut* is a record that the
logs were trimmed to a period. A *tail* is a file with only the last lines of several logs, which can be of any age.
"""

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.configuration import MachineFacts
from ha_report.cluster.model.core import InputFile
from ha_report.cluster.nodes.used_units import is_about_other_unit
from ha_report.cluster.time_tolerances import LONGEST_COLLECTION, ONE_COLLECTION
from ha_report.common.time_bounds import first_of, is_later, last_of
from ha_report.common.time_spans import SpanUs
from ha_report.common.times import microseconds
from ha_report.files import cut_record
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE

_TAILS = (SERVICE_LOGS_FILE, "boot_ends.txt")


def is_tail(log: InputFile) -> bool:
    """Say whether `log` holds the last lines of several logs or boots, however old."""
    return log.path.endswith(_TAILS)


def recorded_period(data: ClusterData, log: InputFile) -> Window:
    """Return the period to which `log` is known to be cut; open-ended if `log` was read up to the last status."""
    periods = [period for prefix, period in _recorded_periods(data) if log.path.startswith(prefix)]
    begin_us, end_us = last_of(*(each.begin_us for each in periods)), first_of(*(each.end_us for each in periods))
    # Times without a zone may have been read in another zone when the log was cut.
    is_shifted = is_later(begin_us, (log.first_time_us or END_OF_TIME) + LONGEST_COLLECTION) or is_later(
        log.last_time_us, (end_us or END_OF_TIME) + LONGEST_COLLECTION
    )
    if is_shifted:
        return Window(begin_us and log.first_time_us, end_us and log.last_time_us)
    return Window(begin_us, end_us)


@per_cluster
def _recorded_periods(data: ClusterData) -> list[tuple[str, Window]]:
    """Return the periods of cuts and manifests, each with the path prefix of the files concerned."""
    periods = list(_cuts(data).items())
    latest_us = last_of(*(microseconds(manifest.created) for manifest in data.manifests.values()))
    for prefix, manifest in data.manifests.items():
        end_us = microseconds(manifest.end)
        # Another bundle may be later, or a status that was given beside this one.
        others_us = (each.time_us for each in data.snapshots if not each.file.startswith(prefix))
        is_closed = is_later(latest_us, end_us) or is_later(last_of(*others_us), end_us + ONE_COLLECTION)
        periods.append((prefix, Window(microseconds(manifest.begin), end_us if is_closed else None)))
    return periods


def unread_spans(data: ClusterData, log: InputFile) -> list[SpanUs]:
    """Return the periods that `ha-report status` left out of `log`."""
    return [
        (microseconds(begin), microseconds(end))
        for prefix, manifest in data.manifests.items()
        if manifest.not_examined and log.path.startswith(prefix)
        for begin, end in manifest.not_examined.period_times()
    ]


def _cuts(data: ClusterData) -> dict[str, Window]:
    """Return the period of each recorded cut, by the path prefix of the files that were cut."""
    return {
        file.file.removesuffix(cut_record.FILE_NAME): Window(*cut)
        for file in data.facts_of_all_times
        if isinstance(file.facts, MachineFacts)
        for cut in file.facts.log_cuts
    }


@per_cluster
def cut_off_at_us(data: ClusterData) -> int | None:
    """Return when the logs end, if somebody chose to leave out all later lines, as with `share --incident`."""
    is_cut = any(cut.end_us for cut in _cuts(data).values()) or all(
        manifest.end < manifest.created for manifest in data.manifests.values()
    )
    ends_us = [recorded_period(data, log).end_us for log in data.inputs if is_cut and log.is_log]
    return last_of(*ends_us) if all(ends_us) else None


@per_cluster
def collected_since_us(data: ClusterData) -> int | None:
    """Return when the logs begin.  The tails of services' logs and of earlier boots may be older, and do not count.

    Nor does a log that is given beside a bundle and has nothing about the cluster.
    """
    logs = [entry for entry in data.inputs if entry.is_log and not is_tail(entry)]
    beside = {entry.path for entry in logs if entry.path not in data.collected}
    if 0 < len(beside) < len(logs):
        unrelated = beside - _logs_about_cluster(data, beside)
        logs = [entry for entry in logs if entry.path not in unrelated]
    return first_of(*(entry.first_time_us for entry in logs))


@per_cluster
def known_since_us(data: ClusterData) -> int | None:
    """Return the first time in the files, apart from logs that belong to no bundle and have nothing about the cluster."""
    loose = {entry.path for entry in data.inputs if entry.is_log and entry.path not in data.collected}
    unrelated = loose - _logs_about_cluster(data, loose)
    if not unrelated:
        return data.window_us[0]
    return first_of(*(entry.first_time_us for entry in data.inputs if entry.path not in unrelated))


def _logs_about_cluster(data: ClusterData, paths: set[str]) -> set[str]:
    """Return the `paths` that have an event other than systemd's messages on units unrelated to the cluster."""
    events = (event for event in data.event_rows if event.file in paths)
    return {event.file for event in events if not is_about_other_unit(data, event.program, event.text)}


@per_cluster
def has_older_events(data: ClusterData) -> bool:
    """Say whether a tail with events is older than the logs, which shows that the logs' beginning was cut off."""
    tails = (entry for entry in data.inputs if entry.events and is_tail(entry))
    return any(is_later(collected_since_us(data), entry.first_time_us or END_OF_TIME) for entry in tails)


def covered_period(data: ClusterData, asked: Window) -> tuple[int, int] | None:
    """Return the part of `asked` from the first line of the logs to the end of the files; None without logs."""
    collected_us = collected_since_us(data)
    first_us, last_us = data.window_us
    if collected_us is None:
        return None
    if first_us is None or last_us is None:
        return None
    begin_us, end_us = (
        max(collected_us, asked.begin_us or first_us),
        min(last_us, asked.end_us or last_us, cut_off_at_us(data) or last_us),
    )
    return (begin_us, end_us) if begin_us < end_us else None
