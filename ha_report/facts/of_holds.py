"""Facts on what kept a resource off a node, or kept the cluster from acting on it."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import is_for_promoted_role
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.time_order import untimed_first
from ha_report.cluster.time_tolerances import ONE_MOMENT
from ha_report.common.time_bounds import Bounds, at, within
from ha_report.facts.model import Fact, FactKind, distinct_sources, sorted_with_ids
from ha_report.facts.of_failures import bans_by_failures, failures_with_on_fail
from ha_report.facts.of_outages import outages
from ha_report.facts.specifics import HoldCause, NodeBan
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.final_status import last_status
from ha_report.history.model import Span
from ha_report.history.nodes.outside_views import is_outside_view
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import fold_of
from ha_report.history.settings.model import Kind


def bans(data: ClusterData) -> list[Fact]:
    """Return when failures or a location constraint kept a resource off a node."""
    return sorted_with_ids([*bans_by_failures(data), *_bans_by_constraints(data)])


def _bans_by_constraints(data: ClusterData) -> Iterator[Fact]:
    for (_, resource, node, name), periods in fold_of(data, Kind.BAN).periods.items():
        for period in periods if node else ():
            constraint = period.first.constraint
            if not (constraint and is_for_promoted_role(constraint)):
                ban = NodeBan(BanCause.CONSTRAINT, name or None)
                fact = Fact(FactKind.BANNED, period.begin, period.end, resource, node, specifics=ban)
                yield fact._replace(sources=period.sources, is_requested=period.is_requested)


def hold_facts(data: ClusterData) -> list[Fact]:
    """Return when a resource was disabled, deleted or unmanaged, held by its on-fail, or not started for lack of quorum."""
    return sorted_with_ids(
        [
            *_disabled_or_removed_holds(data),
            *_unmanaged_holds(data),
            *_on_fail_holds(data),
            *_no_quorum_holds(data),
        ]
    )


def _disabled_or_removed_holds(data: ClusterData) -> Iterator[Fact]:
    status_files = {snapshot.file for snapshot in data.snapshots}
    for name, spans in history_of(data).disabled_spans.items():
        for span in (candidate for candidate in spans if _is_real_hold(candidate, status_files)):
            begin_us, end_us = (time_us if time_us < END_OF_TIME - 1 else None for time_us in span[:2])
            begin = at(begin_us) if span.is_exact else Bounds(None, begin_us)
            if (
                begin.earliest_us and span.source and span.source.file in status_files
            ):  # the scheduler ran after the change
                begin = Bounds(begin.earliest_us - ONE_MOMENT, begin_us)
            end = None if span.lasts else at(end_us)
            yield Fact(
                FactKind.HELD, begin, end, name, specifics=HoldCause(span.what), sources=distinct_sources(span.source)
            )


def _is_real_hold(span: Span, status_files: set[str]) -> bool:
    """Say whether a resource was really disabled or deleted, and not just temporarily missing from a status."""
    return span.lasts or span.what != REMOVED or span.source is None or span.source.file not in status_files


def _unmanaged_holds(data: ClusterData) -> Iterator[Fact]:
    """Yield when is-managed=false or its own maintenance mode took a resource out of the cluster's hands."""
    for (_, name, _, _), periods in fold_of(data, Kind.UNMANAGED).periods.items():
        for begin, end, sources, *_ in periods:
            yield Fact(FactKind.HELD, begin, end, name, specifics=HoldCause.UNMANAGED, sources=sources)


def _on_fail_holds(data: ClusterData) -> Iterator[Fact]:
    ongoing = set()
    for on_fail, cause in (("block", HoldCause.BLOCKED), ("stop", HoldCause.STOPPED_BY_ON_FAIL)):
        for failed, end in failures_with_on_fail(data, on_fail):
            if end is None:
                ongoing.add((failed.resource, failed.node))
            yield Fact(
                FactKind.HELD,
                failed.begin,
                end,
                failed.resource,
                failed.node,
                specifics=cause,
                follows=failed.id,
                sources=failed.sources,
            )
    status = last_status(data)
    if not status:
        return
    for row in data.resources:
        if status and row.blocked and row.failed and (base_name(row.id), row.node) not in ongoing:
            yield Fact(
                FactKind.HELD,
                Bounds(None, status.time_us),
                None,
                base_name(row.id),
                row.node,
                specifics=HoldCause.BLOCKED,
                sources=(status.source,),
            )


def _no_quorum_holds(data: ClusterData) -> Iterator[Fact]:
    """Yield the starts that were blocked for lack of quorum while the resource ran in no partition."""
    plans = events_of(data, "action-planned")
    blocked = (
        plan
        for plan in plans
        if plan.operation == "Start"
        and "quorum" in plan.reason_text
        and "(blocked)" in plan.reason_text
        and not is_outside_view(data, plan.writer, plan.time_us)
    )
    by_resource = grouped(blocked, lambda plan: plan.base_resource)
    if not by_resource:
        return
    down = grouped(outages(data, FactKind.DOWN), lambda fact: fact.resource)
    for name, blocked_starts in by_resource.items():
        times = TimeIndex(blocked_starts, lambda plan: (untimed_first(plan), untimed_first(plan)))
        for outage in down.get(name, ()):
            if starts_in_outage := times.overlapping(untimed_first(outage), outage.span[1]):
                last_us = starts_in_outage[-1].time_us
                end = within(last_us, outage.end.latest_us) if outage.end else _end_of_no_quorum_hold(data, last_us)
                yield Fact(
                    FactKind.HELD,
                    at(starts_in_outage[0].time_us),
                    end,
                    name,
                    specifics=HoldCause.NO_QUORUM,
                    follows=outage.id,
                    sources=distinct_sources(starts_in_outage[0]),
                )


def _end_of_no_quorum_hold(data: ClusterData, last_us: int | None) -> Bounds | None:
    """Return an unknown end after `last_us`; None if the cluster still has no quorum."""
    return None if data.cluster.quorum is False else Bounds(last_us, None)
