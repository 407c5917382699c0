"""Finds when each resource was not meant to run, having been disabled or deleted."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources, primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME, distinct_events, events_of, timed_events_of
from ha_report.cluster.model.core import Revision, Source
from ha_report.cluster.time_tolerances import LONG_TRANSITION, ROUNDING, STATUS_AGE
from ha_report.common.time_bounds import last_of
from ha_report.history.model import RUNNING_STATES, Observation, Span, State
from ha_report.history.settings.spans import disabled_spans
from ha_report.history.statuses import ClusterStatus, shown_resources, statuses

DISABLED, REMOVED = "disabled", "removed"
_ORPHAN_REASONS = ("it is orphaned", "it is removed")  # for which the scheduler clears a deleted resource's failures


class _Presence(NamedTuple):
    """A sign that a resource is in the configuration, or is not."""

    time_us: int
    resource: str
    is_removed: bool
    source: Source | None
    is_start: bool = False
    is_exact: bool = True


def disabled_or_removed_spans(data: ClusterData, results: Sequence[Observation]) -> dict[str, list[Span]]:
    """Return when each resource in `data` was disabled or removed, in order.  Starts among `results` end a removal."""
    spans = _removed_spans(data, results)
    for name, disabled in disabled_spans(data).items():
        removals = spans[name]
        spans[name] = sorted([*removals, *_outside(disabled, removals)], key=lambda span: (span.lasts, span.begin_us))
    return {name: resource_spans for name, resource_spans in spans.items() if resource_spans}


def _outside(disabled: Sequence[Span], removals: Sequence[Span]) -> Iterator[Span]:
    """Yield the `disabled` spans, each cut off where the first overlapping span of `removals` begins."""
    for span in disabled:
        ends = (each.begin_us for each in removals if each.end_us > span.begin_us and each.begin_us < span.end_us)
        end_us = min(ends, default=span.end_us)
        if end_us >= span.begin_us:
            yield span._replace(end_us=end_us)


def _removed_spans(data: ClusterData, results: Sequence[Observation]) -> dict[str, list[Span]]:
    """Return, by resource, when each was not in the configuration, by logs, statuses and the starts in `results`."""
    starts = [
        _Presence(result.time_us, result.resource, is_removed=False, source=result.source, is_start=True)
        for result in results
        if result.operation == "start" and result.time_us is not None
    ]
    names = {result.resource for result in results if result.state != State.UNKNOWN}
    signs = [*_presence_in_logs(data), *_orphans_in_logs(data, results), *_presence_in_statuses(data, names), *starts]
    signs += _missing_from_last_output(data, results)
    spans: dict[str, list[Span]] = defaultdict(list)
    for sign in sorted(signs, key=lambda sign: sign.time_us):
        _apply_presence(spans[sign.resource], sign)
    return spans


def _apply_presence(spans: list[Span], sign: _Presence) -> None:
    """Begin or end a removal in `spans`, those of one resource, according to the next `sign`.

    A start soon after the deletion does not end the removal, since it may have been under way already.
    """
    time_us = min(sign.time_us, END_OF_TIME - 1)
    if not (spans and spans[-1].lasts):
        if sign.is_removed:
            spans.append(Span(time_us, END_OF_TIME, REMOVED, sign.source, sign.is_exact))
        return
    length_us = sign.time_us - spans[-1].begin_us
    if sign.is_removed or (sign.is_start and length_us < LONG_TRANSITION):
        return
    spans[-1] = spans[-1]._replace(end_us=time_us)
    if length_us <= ROUNDING:
        spans.pop()  # a resource that moves into a group is deleted and added in one change


def _presence_in_logs(data: ClusterData) -> Iterator[_Presence]:
    """Yield the changes of the configuration that the logs in `data` show."""
    events = events_of(data, "target-role-changed", "resource-added", "resource-deleted")
    for event in distinct_events(events):
        if event.time_us is not None and event.resource:
            is_removed = event.kind == "resource-deleted"
            source, names = Source(event.file, event.line), primitives_in(data, event.resource)
            if is_removed and names == [event.resource]:  # no configuration has it any longer
                names += _initial_members(data).get(event.resource, ())
            yield from (_Presence(event.time_us, name, is_removed, source) for name in names)


def _orphans_in_logs(data: ClusterData, results: Sequence[Observation]) -> Iterator[_Presence]:
    """Yield the resources that the scheduler in `data` found deleted, unless later `results` show them created again."""
    last_uses: dict[str, int] = {}
    for result in results:
        if result.time_us is not None and result.operation not in (None, "stop", "demote"):
            last_uses[result.resource] = max(result.time_us, last_uses.get(result.resource, 0))
    for event in timed_events_of(data, "fail-count-cleared"):
        if event.reason in _ORPHAN_REASONS and last_uses.get(event.base_resource, 0) < event.time_us:
            source = Source(event.file, event.line)
            yield _Presence(event.time_us, event.base_resource, is_removed=True, source=source, is_exact=False)


@per_cluster
def _initial_members(data: ClusterData) -> dict[str | None, list[str]]:
    """Return the primitives with which each group or clone was added.

    In the logged CIB diff, their lines follow the parent's line and have no path.
    """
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


def _presence_in_statuses(data: ClusterData, names: set[str]) -> Iterator[_Presence]:
    """Yield, for each status, signs of which resources are configured and which are removed.

    A resource is removed if it is orphaned, or if a whole CIB lacks it although `names` or an earlier status has it.
    The time of the change is exact only between successive scheduler inputs of one DC.
    """
    known_names, lost = set(names), resources_lost_by_rollback(data)
    inputs = (status.snapshot for status in statuses(data) if status.snapshot.input_name)
    exactly_dated = {after.file for before, after in pairwise(inputs) if before.cluster.dc == after.cluster.dc}
    for status in statuses(data):
        shown = shown_resources(status)
        known_names |= shown.keys()
        time_us = END_OF_TIME if status.time_us is None else status.time_us
        change = _Presence(
            time_us, "", is_removed=False, source=status.source, is_exact=status.snapshot.file in exactly_dated
        )
        for name, instances in shown.items():
            if all(instance.orphaned for instance in instances):
                yield change._replace(resource=name, is_removed=True)
            elif status.is_cib or any(instance.runs or instance.disabled for instance in instances):
                yield change._replace(resource=name)
        if _lists_all_resources(status):
            missing = sorted(known_names - shown.keys() - lost.keys())
            yield from (change._replace(resource=name, is_removed=True) for name in missing)


def _missing_from_last_output(data: ClusterData, results: Sequence[Observation]) -> Iterator[_Presence]:
    """Yield the resources of earlier `results` and statuses that the last whole output of crm_mon lacks.

    They were deleted after they were last seen, and no later than the last change that the output dates.
    """
    whole = [status for status in statuses(data) if status.snapshot.lists_all_resources and status.time_us]
    if not whole or whole[-1].snapshot.cluster.dc is None or whole[-1].snapshot.limited_to:
        return
    status = whole[-1]
    last_seen = {name: each.order_us for each in statuses(data) for name in shown_resources(each)}
    for result in results:
        last_seen[result.resource] = last_of(result.time_us or END_OF_TIME, last_seen.get(result.resource))
    exempt = {*status.node_states, *resources_lost_by_rollback(data), *_unnamed_members(data, status, results)}
    changed_us = _last_change_us(status) or status.order_us
    for name, seen_us in last_seen.items():
        is_stop_after_change = seen_us < changed_us + LONG_TRANSITION  # the cluster stops what was deleted
        if name not in exempt and seen_us < status.order_us - STATUS_AGE and is_stop_after_change:
            yield _Presence(max(changed_us, seen_us), name, is_removed=True, source=status.source, is_exact=False)


def _unnamed_members(data: ClusterData, status: ClusterStatus, results: Sequence[Observation]) -> set[str]:
    """Return the resources that may be in a clone whose members `status` does not name: all that may be running."""
    if all(row.agent for row in status.snapshot.resources):
        return set()
    in_order = sorted(results, key=lambda result: result.time_us or END_OF_TIME)
    last_states = {(result.resource, result.node): result.state for result in in_order}
    running = {name for (name, _), state in last_states.items() if state in RUNNING_STATES}
    return running | multi_node_resources(data)


def _last_change_us(status: ClusterStatus) -> int | None:
    """Return the end of the second that `status` gives as "Last change"."""
    if edit := status.snapshot.last_edit:
        return status.order_us - edit.age_us
    return status.snapshot.own_change_us and status.snapshot.own_change_us + ROUNDING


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
