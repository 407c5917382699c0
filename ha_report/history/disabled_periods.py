"""When each resource was not meant to run: target-role kept it stopped, or it was deleted."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_disabled, primitives_in, resource_of
from ha_report.cluster.event_lookups import END_OF_TIME, distinct_events, events_of
from ha_report.cluster.model.core import Revision, Source
from ha_report.cluster.time_tolerances import LONG_TRANSITION, ROUNDING
from ha_report.history.model import Observation, Span, State
from ha_report.history.statuses import ClusterStatus, shown_resources, statuses

DISABLED, REMOVED = "disabled", "removed"


class _IntentChange(NamedTuple):
    time_us: int
    resource: str
    what: str | None  # DISABLED or REMOVED; None: it is meant to run
    source: Source | None
    is_start: bool = False
    is_exact: bool = True


def disabled_or_removed_spans(data: ClusterData, results: Iterable[Observation]) -> dict[str, list[Span]]:
    """Return when each resource was disabled or removed, in order; the latest configuration decides the final state."""
    starts = [
        _IntentChange(result.time_us, result.resource, None, result.source, is_start=True)
        for result in results
        if result.operation == "start" and result.time_us is not None
    ]
    names = {result.resource for result in results if result.state != State.UNKNOWN}
    changes = [*_changes_in_logs(data), *_changes_in_statuses(data, names), *starts]
    spans: dict[str, list[Span]] = defaultdict(list)
    for change in sorted(changes, key=lambda change: change.time_us):
        _apply_change(spans[change.resource], change)
    for name in names | {name for status in statuses(data) for name in shown_resources(status)}:
        if not spans[name] and resource_of(data, name) is not None and is_disabled(data, name):
            spans[name].append(Span(END_OF_TIME - 1, END_OF_TIME, DISABLED, is_exact=False))  # nothing shows since when
    return {name: resource_spans for name, resource_spans in spans.items() if resource_spans}


def _apply_change(spans: list[Span], change: _IntentChange) -> None:
    current = spans[-1] if spans and spans[-1].lasts else None
    if current is not None:
        if current.what == change.what or (change.is_start and change.time_us - current.begin_us < LONG_TRANSITION):
            return
        spans[-1] = current._replace(end_us=min(change.time_us, END_OF_TIME - 1))
        if current.what == REMOVED and change.time_us - current.begin_us <= ROUNDING:
            spans.pop()  # a resource that moves into a group is deleted and added in one change
    if change.what is not None:
        spans.append(
            Span(min(change.time_us, END_OF_TIME - 1), END_OF_TIME, change.what, change.source, change.is_exact)
        )


def _changes_in_logs(data: ClusterData) -> Iterator[_IntentChange]:
    """Yield the changes of the configuration that the logs show."""
    events = events_of(data, "target-role-changed", "resource-added", "resource-deleted")
    for event in distinct_events(events):
        if event.time_us is not None and event.resource:
            is_stop = event.value_text.lower() == "stopped"
            what = DISABLED if is_stop else None
            if event.kind == "resource-deleted":
                what = REMOVED
            source, names = Source(event.file, event.line), primitives_in(data, event.resource)
            if what == REMOVED and names == [event.resource]:  # no configuration has it any longer
                names += _initial_members(data).get(event.resource, ())
            yield from (_IntentChange(event.time_us, name, what, source) for name in names)


@per_cluster
def _initial_members(data: ClusterData) -> dict[str | None, list[str]]:
    """Return the primitives with which each group or clone was added: their lines follow its line, without a path."""
    members: dict[str | None, list[str]] = {}
    current: dict[str, list[str]] = {}
    for event in sorted(events_of(data, "parent-added", "resource-added"), key=lambda item: (item.file, item.line)):
        if event.kind == "parent-added":
            members[event.resource] = current[event.file] = []
        elif "/cib/" in event.text:
            current.pop(event.file, None)
        elif event.resource and event.file in current:
            current[event.file].append(event.resource)
    return members


def _changes_in_statuses(data: ClusterData, names: set[str]) -> Iterator[_IntentChange]:
    """Yield the changes that statuses show; only consecutive scheduler inputs of one DC date a change exactly."""
    known_names, lost = set(names), resources_lost_by_rollback(data)
    inputs = (status.snapshot for status in statuses(data) if status.snapshot.input_name)
    exactly_dated = {after.file for before, after in pairwise(inputs) if before.cluster.dc == after.cluster.dc}
    for status in statuses(data):
        shown = shown_resources(status)
        known_names |= shown.keys()
        time_us = END_OF_TIME if status.time_us is None else status.time_us
        change = _IntentChange(time_us, "", None, status.source, is_exact=status.snapshot.file in exactly_dated)
        for name, instances in shown.items():
            if all(instance.orphaned for instance in instances):
                yield change._replace(resource=name, what=REMOVED)
            elif any(instance.disabled for instance in instances):
                yield change._replace(resource=name, what=DISABLED)
            elif status.is_cib or any(instance.runs for instance in instances):
                yield change._replace(resource=name)
        if _lists_all_resources(status):
            yield from (
                change._replace(resource=name, what=REMOVED) for name in known_names - shown.keys() - lost.keys()
            )


@per_cluster
def resources_lost_by_rollback(data: ClusterData) -> dict[str, tuple[Revision, Revision]]:
    """Return the resources that disappeared because the cluster went back to an older configuration.

    Each maps to the last revision that had it, and the current one.  A deletion would have raised the epoch.
    """
    complete_cibs = [
        (status, revision)
        for status in statuses(data)
        if _lists_all_resources(status) and (revision := status.snapshot.revision)
    ]
    last_seen = {
        name: (instances, revision)
        for status, revision in complete_cibs
        for name, instances in shown_resources(status).items()
    }
    return {
        name: (revision, complete_cibs[-1][1])
        for name, (instances, revision) in last_seen.items()
        if revision.epoch > complete_cibs[-1][1].epoch
        and not any(candidate.orphaned or candidate.disabled for candidate in instances)
    }


def _lists_all_resources(status: ClusterStatus) -> bool:
    """Say whether a status shows every resource that is configured: a part of a CIB has no DC."""
    is_whole_cib = status.is_cib and status.snapshot.cluster.dc is not None and not status.snapshot.is_cut_off
    return is_whole_cib and status.time_us is not None
