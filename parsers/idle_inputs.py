"""Leaves the scheduler inputs unopened that add nothing to the logs.  A node keeps 4,000, and each takes 8 ms to read.

An input is idle if the logs of all nodes cover its transition, show only routine around it, and the inputs on both
sides have its configuration.  The first and the latest inputs of a node are never idle.  Nor is one from before the logs
that record node attributes: an attribute may be the only thing that labels a password, which must then be masked.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import pairwise

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import IDLE_INPUT, Event
from ha_report.cluster.time_tolerances import ONE_COLLECTION, SCHEDULER_RUN
from ha_report.common.safe_regex import lazy_compile
from parsers.file_kinds import BundleFile, open_scheduler_input
from parsers.scheduler_inputs import execution_us, logged_times, nodes_in
from parsers.text.file_head import read_beginning

LATEST_INPUTS = 50  # of each node; they are always read, and so is the newest
_FIRST_TAG_BYTES = 1024
_EPOCH = lazy_compile(r' (?:admin_)?epoch="\d+"')
_SCHEDULERS = ("pengine", "pacemaker-schedulerd")
_ROUTINE_KINDS = frozenset((
    "attribute-changed", "cib-changed", "cib-diff", "controller-input", "controller-state", "timer-popped",
    "transition-aborted", "transition-calculated", "transition-ended",
))  # fmt: skip


def open_newest_inputs(files: Iterable[BundleFile]) -> None:
    """Open the newest of the unopened inputs in each folder, since its date may give the logs their year."""
    for inputs in _unopened_by_folder(files):
        open_scheduler_input(_newest(inputs))


def open_needed_inputs(files: Sequence[BundleFile], events: Sequence[Event]) -> None:
    """Open those of the unopened `files` that are not idle by the `events` of all logs."""
    notable_us = sorted(_notable_times(events))
    attributes_from_us = _begin_of_attribute_logs(events)
    for inputs in _unopened_by_folder(files):
        idle = _idle_inputs(inputs, events, notable_us, attributes_from_us)
        for file in inputs:
            if file not in idle:
                open_scheduler_input(file)


def _unopened_by_folder(files: Iterable[BundleFile]) -> Iterable[list[BundleFile]]:
    unopened = (file for file in files if file.input.skipped == IDLE_INPUT)
    return grouped(unopened, lambda file: file.found.folders).values()


def _newest(inputs: Iterable[BundleFile]) -> BundleFile:
    """Return the newest of one node's `inputs`.  Their numbers grow with time, and begin again at a limit."""
    by_number = sorted(inputs, key=lambda file: (len(file.found.name), file.found.name))
    first_us = execution_us(_first_tag(by_number[0])) or 0
    older = bisect_left(by_number, True, key=lambda file: (execution_us(_first_tag(file)) or 0) < first_us)
    return by_number[older - 1]


def _first_tag(file: BundleFile) -> str:
    return read_beginning(file.found.path, _FIRST_TAG_BYTES)[0].partition(b">")[0].decode(errors="replace")


def _notable_times(events: Iterable[Event]) -> Iterator[int]:
    """Yield the times of the `events` that are no routine.  The scheduler repeats its remarks in each transition."""
    remarks = set()
    for event in events:
        if event.time_us is None or event.kind in _ROUTINE_KINDS or event.text in remarks:
            continue
        if event.program in _SCHEDULERS and event.kind != "action-planned":
            remarks.add(event.text)
        yield event.time_us


def _begin_of_attribute_logs(events: Sequence[Event]) -> int:
    """Return when the first log begins that records node attributes.  The syslog of older Pacemakers does not."""
    files = {event.file for event in events if event.kind == "attribute-changed"}
    return min((event.time_us for event in events if event.time_us and event.file in files), default=END_OF_TIME)


def _idle_inputs(
    inputs: Sequence[BundleFile], events: Sequence[Event], notable_us: Sequence[int], attributes_from_us: int
) -> set[BundleFile]:
    """Return the idle ones among the `inputs` of one node."""
    times = logged_times(inputs, events)
    logged = sorted(times, key=times.__getitem__)
    if len(logged) <= LATEST_INPUTS:
        return set()
    begin_us, end_us = _period_of_all_logs(nodes_in(logged[0]) | nodes_in(logged[-1]), events)
    begin_us = max(begin_us, attributes_from_us)

    @cache
    def version(index: int) -> list[str] | None:
        """Return the version of an input's configuration; None if it is damaged, or not the one that the log names."""
        tag = _first_tag(logged[index])
        is_logged_one = abs((execution_us(tag) or 0) - times[logged[index]]) <= SCHEDULER_RUN
        return _EPOCH.findall(tag) if is_logged_one else None

    def beside_edits(before: int, after: int) -> set[int]:
        """Return the inputs on both sides of each edit between two inputs, by bisection: a version never comes back."""
        if version(before) and version(before) == version(after):
            return set()
        if after - before == 1:
            return {before, after}
        middle = (before + after) // 2
        return beside_edits(before, middle) | beside_edits(middle, after)

    needed = [
        index
        for index, file in enumerate(logged)
        if not (0 < index < len(logged) - LATEST_INPUTS and begin_us < times[file] < end_us)
        or _is_near(times[file], notable_us)
    ]
    needed += [*beside_edits(before, after) for before, after in pairwise(needed)]
    return set(logged) - {logged[index] for index in needed}


def _period_of_all_logs(nodes: Iterable[str], events: Iterable[Event]) -> tuple[int, int]:
    """Return the period in which there are `events` from each of the `nodes`; outside it, only the inputs show their results."""
    by_writer = grouped(events, lambda event: event.writer)
    times = [[event.time_us for event in by_writer.get(node, ()) if event.time_us] for node in nodes]
    if not (times and all(times)):
        return 0, 0
    return max(map(min, times)), min(map(max, times))


def _is_near(time_us: int, sorted_us: Sequence[int]) -> bool:
    following = bisect_left(sorted_us, time_us - ONE_COLLECTION)
    return following < len(sorted_us) and sorted_us[following] <= time_us + ONE_COLLECTION
