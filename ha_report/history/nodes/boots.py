"""Finds when each machine booted, and the last lines logged before each boot.

The kernel logs its version first.  A container has no kernel log: there the journal's list of boots counts, or that the
journal starts again after a shutdown.

Several lines can show the same boot, so each becomes a *report* (a provisional `Boot`), and the reports are then
merged. The *tail* of a boot is the end of the log before it, from which reboot_causes.py tells how the machine went
down.
"""

from bisect import bisect_left
from collections.abc import Iterator
from math import inf
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    between,
    events_of,
    time_or_end,
    timed_between,
    written_by,
)
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.model.node_system import ListedBoot, SystemFacts
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import FASTEST_REBOOT, LARGE_CLOCK_SKEW, LINES_OUT_OF_ORDER, LOG_LAG, ROUNDING
from ha_report.common.time_bounds import last_of
from ha_report.common.times import SECOND
from ha_report.logs.lines.timestamps import DAY_S, second_of_day_in

_TAIL_LINES = 120
_MAX_EARLY_LINES = 1000  # how many lines a boot can log before the kernel's buffer is copied to the log
_HOUR_S = 3600


class Boot(NamedTuple):
    """A start of a machine."""

    node: str
    time_us: int
    source: Source
    kernel: str | None
    previous_us: int | None = None  # time of the previous boot, if the files show it
    last_us: int | None = None  # time of the last line before the boot
    tail: tuple[Evidence, ...] = ()  # the lines that precede the boot in the same log
    until_us: int = START_OF_TIME  # until when the machine is known to have stayed up


@per_cluster
def boots_by_node(data: ClusterData) -> dict[str, list[Boot]]:
    """Return the boots of each machine in the time of the logs, in order."""
    nodes = [event.writer for event in events_of(data, "booted", "machine-stopping")]
    nodes += [file.node for file in data.facts if isinstance(file.facts, SystemFacts) and file.facts.boots]
    by_node = {node: _node_boots(data, node) for node in dict.fromkeys(nodes) if node}
    return {node: boots for node, boots in by_node.items() if boots}


def next_boot(data: ClusterData, node: str, time_us: int) -> Boot | None:
    """Return the first boot of `node` at or after `time_us`."""
    boots = boots_by_node(data).get(node, [])
    index = bisect_left(boots, time_us, key=lambda boot: boot.time_us)
    return boots[index] if index < len(boots) else None


@per_cluster
def without_pacemaker_since(data: ClusterData, node: str) -> float:
    """Return when `node` last booted, if only corosync has started there since; else infinity.

    From that time on, the node does not count as back, although the other nodes call it a member.
    """
    if not (boots := boots_by_node(data).get(node)):
        return inf
    boot_us = boots[-1].time_us - ROUNDING
    node_events = written_by(data, node, ("stack-started", "controller-state", "operation-result"))
    programs = {event.program for event in between(node_events, boot_us, END_OF_TIME)}
    return boot_us if programs == {"corosync"} and any(event.program != "corosync" for event in node_events) else inf


def _node_boots(data: ClusterData, node: str) -> list[Boot]:
    """Return the boots of `node` in order, each merged from the reports of that boot; a report with a tail leads."""
    journal_boots = _listed_boots(data, node)
    starts = sorted(_boot_reports(data, node, journal_boots), key=lambda start: start.time_us)
    boots: list[Boot] = []
    for reports in in_runs(starts, _is_same_boot):
        previous_us = boots[-1].time_us if boots else None
        with_tails = [_with_tail(data, start._replace(previous_us=previous_us)) for start in reports]
        boot = max(with_tails, key=lambda report: (bool(report.tail), report.kernel is not None))
        boot = boot._replace(
            kernel=next((report.kernel for report in reports if report.kernel), None),
            last_us=boot.last_us or last_of(*(report.last_us for report in reports)),
        )
        if boots:
            boots[-1] = boots[-1]._replace(until_us=boot.last_us or START_OF_TIME)
        boots.append(boot._replace(until_us=_last_seen_up_us(data, node)))
    return boots


def _listed_boots(data: ClusterData, node: str) -> list[ListedBoot]:
    """Return the boots in the lists of the journal and of wtmp, each once."""
    boots: list[ListedBoot] = []
    rows = sorted(system_of(data, node).boots, key=lambda row: (row.first_us, row.last_us is None))
    if _journal_begins_late(rows):
        rows.pop()
    for row in rows:
        if not boots or not _is_listed_again(boots[-1], row):
            boots.append(row)
    return boots


def _journal_begins_late(boots: list[ListedBoot]) -> bool:
    """Say whether the journal's only boot begins long after the last one in wtmp.

    Its time is then that of the first entry that was kept, or that a user other than root may read.
    """
    if len(boots) <= 1 or any(row.last_us is not None for row in boots[:-1]):
        return False
    return boots[-1].last_us is not None and boots[-1].first_us - boots[-2].first_us > LARGE_CLOCK_SKEW


def _is_listed_again(earlier: ListedBoot, row: ListedBoot) -> bool:
    """Say whether `row` repeats the boot `earlier`: the same start, or no end and a start within that boot."""
    is_within = row.last_us is None and earlier.last_us is not None and row.first_us < earlier.last_us
    return is_within or row.first_us == earlier.first_us


def _boot_reports(data: ClusterData, node: str, journal_boots: list[ListedBoot]) -> Iterator[Boot]:
    """Yield a `Boot` for each line that shows a boot of `node`. Several lines can show the same boot.

    These lines count:

    - the kernel's first line, unless the clock was wrong then;
    - a row of `journal_boots`, the list of boots, within the time of the logs. The first row counts only if the node
      has a kernel log;
    - without a kernel log, as in a container: the journal's first start after a shutdown, or just after a listed boot.
    """
    kernel_starts, journal_starts = (written_by(data, node, (kind,)) for kind in ("booted", "journal-started"))
    boot_events = timed_between(kernel_starts, START_OF_TIME, END_OF_TIME)
    if not boot_events:
        for stop in timed_between(written_by(data, node, ("machine-stopping",)), START_OF_TIME, END_OF_TIME):
            boot_events += timed_between(journal_starts, stop.time_us, END_OF_TIME)[:1]
    begin_us, end_us = _logged_since_us(data), data.window_us[1]
    for before, row in zip([None, *journal_boots], journal_boots, strict=False):
        if (before or kernel_starts) and begin_us and end_us and begin_us <= row.first_us <= end_us + LARGE_CLOCK_SKEW:
            yield Boot(node, row.first_us, row.source, None, last_us=before.last_us if before else None)
            if not kernel_starts:
                boot_events += timed_between(journal_starts, row.first_us, row.first_us + FASTEST_REBOOT)[:1]
    for boot_event in dict.fromkeys(boot_events):
        if not _has_wrong_clock(data, boot_event):
            yield Boot(node, boot_event.time_us, Source(boot_event.file, boot_event.line), boot_event.value)


@per_cluster
def _logged_since_us(data: ClusterData) -> int | None:
    """Return when the logs of a bundle begin, ignoring scheduler inputs and service logs, which can be much older."""
    logs = (file for file in data.inputs if file.is_log and not file.path.endswith("service_logs.txt"))
    times = (file.first_time_us - ROUNDING for file in logs if file.path in data.collected and file.first_time_us)
    return last_of(min(times, default=None), data.collected_since_us)


def _has_wrong_clock(data: ClusterData, boot_event: TimedEvent) -> bool:
    """Say whether the clock was behind at `boot_event`: earlier lines of the same log have later times."""
    events = written_by(data, boot_event.writer)
    index = bisect_left(events, boot_event.time_us + ROUNDING, key=time_or_end)
    return any(
        event.file == boot_event.file and event.line < boot_event.line for event in events[index : index + _TAIL_LINES]
    )


def _is_same_boot(reports: list[Boot], start: Boot) -> bool:
    """Say whether the report `start` shows the same boot as the earlier `reports`.

    If none of them is from the file of `start`, it may be up to `LARGE_CLOCK_SKEW` after the first, as the clock is not
    yet synchronised early in a boot. Within one file, a kernel's first line may be repeated within `FASTEST_REBOOT`;
    any other report must have the same time.
    """
    in_file = [boot for boot in reports if boot.source.file == start.source.file]
    if not in_file:
        return start.time_us - reports[0].time_us <= LARGE_CLOCK_SKEW
    max_delay_us = FASTEST_REBOOT if start.kernel else 0
    return start.time_us - in_file[0].time_us <= max_delay_us


def _with_tail(data: ClusterData, boot: Boot) -> Boot:
    """Return `boot` with `tail` set to the last lines that the machine logged before the boot."""
    near = _with_tail_within(data, boot, _TAIL_LINES)
    if near.tail:
        return near
    return _with_tail_within(data, boot, _MAX_EARLY_LINES + _TAIL_LINES)


def _with_tail_within(data: ClusterData, boot: Boot, distance: int) -> Boot:
    """Return `boot` with the tail and the time of the last line, searching `distance` lines above the boot's line.

    Only lines of the same host count. The times of day are compared, so `last_us` stays None unless the last line has
    the boot's date or was written shortly before midnight. `boot` is returned unchanged if no line qualifies.
    """
    file, line = boot.source
    if not data.quotes.line_count(file):
        return boot
    *lines, first = data.quotes.line_range(file, max(line - distance, 1), line) or [Evidence(file, line, "")]
    host, booted_s = data.fields_of(first.text).node, second_of_day_in(first.text)
    if booted_s is None:
        return boot
    seconds = {
        row: second
        for row in lines
        if (second := second_of_day_in(row.text)) is not None and data.fields_of(row.text).node == host
    }
    lines = list(seconds)
    while lines:
        silence_s = (booted_s - seconds[lines[-1]]) % DAY_S
        # The new logger writes its own first lines before it copies the kernel's older ones.
        is_of_new_boot = silence_s <= LOG_LAG // SECOND or silence_s > DAY_S - LINES_OUT_OF_ORDER // SECOND
        if not (boot.kernel and is_of_new_boot):
            is_time_certain = _date_text(lines[-1]) == _date_text(first) or booted_s < silence_s < _HOUR_S
            last_us = (boot.time_us // SECOND - silence_s) * SECOND if is_time_certain else None
            return boot._replace(tail=tuple(lines[-_TAIL_LINES:]), last_us=last_us)
        lines.pop()
    return boot


def _date_text(line: Evidence) -> str:
    """Return the text of `line` before the hour: "Jan  5 " for "Jan  5 13:44:54"."""
    return line.text.partition(":")[0][:-2]


@per_cluster
def _last_seen_up_us(data: ClusterData, node: str) -> int:
    """Return until when `node` is known to be up: to the end, if a collector found the cluster stopped there."""
    node_files = [file for file in data.inputs if file.node == node]
    if any(file.marks_stopped_cluster for file in node_files):
        return END_OF_TIME
    ends = (file.last_time_us for file in node_files if file.last_time_us and data.quotes.line_count(file.path))
    return max(ends, default=START_OF_TIME)


def has_booted_since(data: ClusterData, node: str, time_us: int | None) -> bool:
    """Say whether `node` is known to have booted after `time_us`."""
    return time_us is not None and any(boot.time_us > time_us for boot in boots_by_node(data).get(node, ()))
