"""Facts on failed operations: the failures, the bans that they cause, and the clean-ups that lift them."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.config.lookups import failure_timeout_of, migration_threshold_of, primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, between, distinct_events, events_of
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Event, FailCount, OcfRc, Source, base_name
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.time_order import follows_within
from ha_report.cluster.time_tolerances import CLOCK_SKEW, ONE_COLLECTION, ONE_MOMENT, ROUNDING
from ha_report.common.numerals import whole_number
from ha_report.common.time_bounds import Bounds, at, is_later, is_same_or_later, last_of, within
from ha_report.common.times import SECOND, microseconds
from ha_report.facts.model import Fact, FactKind, distinct_sources, ids_of, sorted_with_ids
from ha_report.facts.specifics import FailureMode, NodeBan, Operation, OperationFailure
from ha_report.history.changes.earlier_settings import meta_at, resource_at, was_fencing_off
from ha_report.history.changes.of_settings import changes_of_setting
from ha_report.history.final_status import last_status
from ha_report.history.model import ANY_NODE
from ha_report.history.operations.folded_failures import failures, failures_at, sources_of
from ha_report.history.operations.model import Failure
from ha_report.history.operations.reported_failures import errors_without_resource, is_replayed_count
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.settings.failures import CLEARED_COUNT_VALUES, restart_records
from ha_report.history.settings.fold import periods_in
from ha_report.history.settings.model import Kind, Period, SettingKey, SettingRecord
from ha_report.history.settings.order import AFTER_ALL, logged, shown
from ha_report.history.statuses import ClusterStatus, statuses

_ResourceAndNode = tuple[str, str]
INFINITY = 1_000_000
_CLONE_PREFIXES = ("cl-", "cl_", "ms-", "ms_")
_BAN = SettingKey(Kind.FAILURE_BAN)  # each resource and node is folded by itself


@per_cluster
def failed_facts(data: ClusterData) -> dict[Failure, Fact]:
    """Return the fact of each failure."""
    ordered = sorted(failures(data), key=lambda failure: failure.time_us or END_OF_TIME)
    return dict(zip(ordered, sorted_with_ids(map(_failure_fact, ordered)), strict=True))


def failure_ids(data: ClusterData, failed: Iterable[Failure]) -> tuple[str, ...]:
    """Return the ids of the facts of failures."""
    return ids_of(*map(failed_facts(data).get, failed))


def all_failure_facts(data: ClusterData) -> list[Fact]:
    """Return the failed operations; identical failures in a row are one fact."""
    return list(failed_facts(data).values()) or sorted_with_ids(map(_agent_error_fact, errors_without_resource(data)))


def _agent_error_fact(run: list[Event]) -> Fact:
    return Fact(
        FactKind.FAILED,
        at(run[0].time_us),
        at(run[0].time_us),
        node=run[0].writer,
        specifics=OperationFailure(None, FailureMode.REPORTED),
        reason=run[0].reason,
        sources=distinct_sources(*run),
    )


def _failure_mode(failure: Failure) -> FailureMode:
    if not failure.has_result:
        return FailureMode.REPORTED
    if failure.timed_out:
        return FailureMode.TIMED_OUT
    return FailureMode.NOT_RUNNING if failure.rc == OcfRc.NOT_RUNNING else FailureMode.ERROR


def _failure_fact(failure: Failure) -> Fact:
    last = failure.operations[-1]
    last_us = microseconds(last.time) if last.time else failure.time_us
    operation = failure.operation if failure.knows_operation else None
    if failure.is_probe:
        operation = Operation.PROBE.value
    return Fact(
        FactKind.FAILED,
        at(failure.time_us),
        at(last_us),
        resource=failure.resource,
        node=failure.node,
        specifics=OperationFailure(operation, _failure_mode(failure)),
        reason=failure.reason or None,
        occurrences=failure.count,
        sources=tuple(sources_of(failure)[:1]),
    )


def last_failure(data: ClusterData, resource: str, node: str | None, time_us: int | None) -> Fact | None:
    """Return the failure of a resource on a node that happened last up to a time."""
    runs = _failure_times(data, resource, node)
    index = len(runs)
    if time_us is not None:
        index = bisect_left(runs, time_us + CLOCK_SKEW, key=lambda run: run[0])
    return failed_facts(data)[runs[index - 1][1]] if index else None


@per_cluster
def _failure_times(data: ClusterData, resource: str, node: str | None) -> list[tuple[int, Failure]]:
    """Return each time at which a resource failed on a node; a failure without a time counts as the oldest."""
    runs = (
        (microseconds(run.time) if run.time else START_OF_TIME, failure)
        for failure in failures_at(data, resource, node)
        for run in failure.operations
    )
    return sorted(runs, key=lambda run: run[0])


def clean_ups(data: ClusterData) -> list[Fact]:
    """Return when the records of a resource on a node were erased on request, and not because it was deleted."""
    erased = (event for event in distinct_events(events_of(data, "resource-cleaned")) if _is_about_resource(event))
    events = (event for event in erased if not history_of(data).is_removed(event.base_resource, event.time_us))
    facts = []
    for (resource, node), clean_up_events in grouped(events, _cleaned_resource_and_node).items():
        for first, *_ in in_runs(clean_up_events, lambda run, event: follows_within(run[0], event, ONE_MOMENT)):
            failure = last_failure(data, resource, node, first.time_us and first.time_us - CLOCK_SKEW)
            time = at(first.time_us)
            facts.append(
                Fact(
                    FactKind.CLEANED_UP,
                    time,
                    time,
                    resource,
                    node or None,
                    follows=failure and failure.id,
                    sources=distinct_sources(first),
                )
            )
    return sorted_with_ids(facts)


def _is_about_resource(event: Event) -> bool:
    return event.resource is not None and "#" not in event.resource  # "#" is part of a tab in old syslogs


def _cleaned_resource_and_node(event: Event) -> _ResourceAndNode:
    return event.base_resource, event.value or event.writer or event.node or ""


def failures_with_on_fail(data: ClusterData, on_fail: str) -> Iterator[tuple[Fact, Bounds | None]]:
    """Yield the failures of operations with this on-fail, each with the time at which its record was erased."""
    for failure, fact in failed_facts(data).items():
        if failure.node and failure.has_result and on_fail_of_failure(data, failure) == on_fail:
            cleaned_us = None  # the repeats up to then add nothing, as the failure is still on record
            for run in failure.operations:
                time_us = microseconds(run.time) if run.time else None
                if cleaned_us is None or is_same_or_later(time_us, cleaned_us):
                    end = _end_of_record(data, failure, failure.node, time_us)
                    cleaned_us = (end and end.latest_us) or END_OF_TIME
                    yield fact._replace(begin=at(time_us)), end


def on_fail_of_failure(data: ClusterData, failure: Failure) -> str | None:
    """Return the on-fail of a failed operation.  Without fencing, the default for a stop is "block"."""
    resource = resource_at(data, failure.resource, failure.time_us)
    interval_ms = failure.first.interval_ms
    if failure.is_probe:
        return None
    operations = []
    if resource:
        operations = [operation for operation in resource.operations if operation.name == failure.operation]
    settings = {operation.on_fail for operation in operations if interval_ms in (None, operation.interval_ms or 0)}
    is_unset = settings <= {None}
    if failure.operation == "stop" and is_unset and was_fencing_off(data, failure.time_us):
        return "block"
    return settings.pop() if len(settings) == 1 else None


def _end_of_record(data: ClusterData, failure: Failure, node: str, time_us: int | None) -> Bounds | None:
    """Return when the cluster erased its record of a failure; None if it has not."""
    ends = _erasures(data, failure.resource, node)
    index = bisect_left(ends, time_us or END_OF_TIME, key=lambda observation: observation.time.latest_us or END_OF_TIME)
    if index < len(ends):
        return within(last_of(ends[index].time.earliest_us, time_us), ends[index].time.latest_us)
    if not is_cleaned_up(data, failure):
        return None
    return within(time_us, data.window_us[1])


@per_cluster
def _erasures(data: ClusterData, resource: str, node: str) -> list[SettingRecord]:
    """Return in order what erased the failures of a resource on a node: a clean-up, their expiry, or the node's restart."""
    erasures = [
        logged(_BAN, at(event.time_us), Source(event.file, event.line), value=False)
        for event in _fail_count_events(data).get((resource, node), ())
        if event.kind == "resource-cleaned" or (event.kind == "fail-count" and event.value in CLEARED_COUNT_VALUES)
    ]
    erasures += [record._replace(key=_BAN) for record in restart_records(data, node)]
    return sorted(erasures, key=lambda observation: observation.time.latest_us or END_OF_TIME)


@per_cluster
def _fail_count_events(data: ClusterData) -> dict[_ResourceAndNode, list[Event]]:
    """Return fail counts, bans and clean-ups by resource and node; a clone's lines go to its failed members."""
    kinds = ("fail-count", "resource-cleaned", "banned-by-failures", "restart-prevented")
    by_key: dict[_ResourceAndNode, list[Event]] = {}
    for event in filter(_is_about_resource, events_of(data, *kinds)):
        name, node = event.base_resource, event.node
        if event.kind == "resource-cleaned":
            name, node = _cleaned_resource_and_node(event)
        members = primitives_in(data, name)
        has_no_known_members = members == [name]
        if has_no_known_members and event.kind == "banned-by-failures" and not failures_at(data, name, node):
            members = _failed_primitive_of_clone(data, name, node) or members
        if len(members) > 1:
            members = [primitive for primitive in members if failures_at(data, primitive, node)]
        if node is None or event.value == "anywhere":
            node = ANY_NODE
        for member in members:
            by_key.setdefault((member, node), []).append(event)
    return by_key


@per_cluster
def _failed_primitive_of_clone(data: ClusterData, clone: str, node: str | None) -> list[str]:
    """Return the failed primitive of a clone whose configuration is unknown.

    pcs and crm name a clone after its primitive.
    """
    failed = {failure.resource for failure in failures(data) if failure.node == node}
    names = [clone.removesuffix("-clone"), clone.removesuffix("-master")]
    if clone.startswith(_CLONE_PREFIXES):
        names.append(clone[3:])
    return [name for name in names if name in failed][:1]


def bans_by_failures(data: ClusterData) -> Iterator[Fact]:
    """Yield when failures kept a resource off a node, or off all nodes."""
    counts = grouped(data.fail_counts, lambda count: (base_name(count.resource), count.node))
    for resource, node in dict.fromkeys([*_fail_count_events(data), *counts]):
        for ban in _ban_periods(data, resource, node, counts.get((resource, node), [])):
            is_cluster_wide = node == ANY_NODE
            failed_node = _node_with_fatal_error(data, resource) if is_cluster_wide else node
            failure = last_failure(data, resource, failed_node, ban.begin.latest_us)
            begin = ban.begin
            if begin.earliest_us is None and failure and failure.occurrences == 1:
                begin = within(failure.time_us, begin.latest_us)
            yield Fact(
                FactKind.BANNED,
                begin,
                ban.end,
                resource,
                None if is_cluster_wide else node,
                specifics=NodeBan(ban.first.ban_cause),
                follows=failure and failure.id,
                sources=distinct_sources(_scheduler_ban_event(data, (resource, node), ban), *ban.sources),
            )


def _scheduler_ban_event(data: ClusterData, key: _ResourceAndNode, ban: Period) -> Event | None:
    """Return the scheduler's line about a ban that has just begun: it says more than the fail count."""
    time_us = ban.begin.latest_us
    if time_us is None:
        return None
    near = between(_fail_count_events(data).get(key, []), time_us - ROUNDING, time_us + ONE_MOMENT)
    return next((event for event in near if event.kind == "banned-by-failures"), None)


def _node_with_fatal_error(data: ClusterData, resource: str) -> str | None:
    fatal = (
        failure for failure in failures(data) if failure.resource == resource and failure.rc == OcfRc.NOT_CONFIGURED
    )
    return next((failure.node for failure in fatal), None)


def _ban_periods(data: ClusterData, resource: str, node: str, counts: list[FailCount]) -> list[Period]:
    """Return when failures banned a resource from a node; with `ANY_NODE`, from the whole cluster.

    A ban is treated as a switch: the signs of a ban turn it on, and the signs of its end turn it off.
    """
    threshold = 0 if _ignores_failures(data, resource, node) else _migration_threshold(data, resource, counts)
    logged_signs = _ban_signs_in_logs(data, resource, node, threshold)
    signs = [*logged_signs, *_ban_signs_in_status(data, counts, threshold)]
    if not signs:
        return []
    has_expired = _has_expired(data, resource, node, logged_signs)
    ends = _signs_of_lifted_ban(data, resource, node, signs, has_expired=has_expired)
    periods = periods_in([*signs, *ends])
    return [run[0]._replace(end=run[-1].end) for run in in_runs(periods, _is_renewed_at_once)]


def _ban_signs_in_logs(data: ClusterData, resource: str, node: str, threshold: int | None) -> list[SettingRecord]:
    """Return the logged signs of a ban: fail counts at the threshold, the scheduler's bans, and hard or fatal errors."""
    events = _fail_count_events(data).get((resource, node), [])
    signs = list(_bans_from_fail_counts(data, resource, events, threshold))
    if not signs or threshold is None:  # fail counts are preferred: the scheduler can repeat a stale ban
        signs += _bans_from_scheduler(events)
    error = BanCause.FATAL_ERROR if node == ANY_NODE else BanCause.HARD_ERROR
    signs += (_ban_observation(event, error) for event in events if event.kind == "restart-prevented")
    return signs


def _ban_signs_in_status(data: ClusterData, counts: list[FailCount], threshold: int | None) -> list[SettingRecord]:
    """Return the last status as a sign of a ban, if one of its fail counts has reached the threshold."""
    status = last_status(data)
    if status is None or not any(_reaches_threshold(count, threshold) for count in counts):
        return []
    shown_us = status.time_us and status.order_us
    return [shown(_BAN, shown_us, status.source, value=True)._replace(ban_cause=BanCause.FAILURES)]


def _signs_of_lifted_ban(
    data: ClusterData, resource: str, node: str, ban_signs: list[SettingRecord], *, has_expired: bool
) -> Iterator[SettingRecord]:
    """Yield what shows that a ban was over: its failures were erased or had expired, or the resource started."""
    is_cluster_wide = node == ANY_NODE
    failed_on = node
    if is_cluster_wide:
        failed_on = _node_with_fatal_error(data, resource) or ANY_NODE
    yield from _erasures(data, resource, failed_on)
    yield from _start_observations(data, resource, node)
    if is_cluster_wide and failed_on != ANY_NODE:
        # The scheduler may repeat a fatal error just before the start that disproves it.  With a lower bound, that
        # start counts as a log line, and is not ignored as a stale status.
        for start in _start_observations(data, resource, failed_on):
            yield start._replace(time=start.time._replace(earliest_us=START_OF_TIME))
    status = last_status(data)
    if status and has_expired:
        yield shown(_BAN, status.order_us, None, value=False)
    node_failures = failures_at(data, resource, failed_on)
    is_cleaned = node_failures and all(is_cleaned_up(data, failure) for failure in node_failures)
    if is_cleaned or _is_gone_from_cib(data, resource, failed_on, ban_signs):
        yield shown(_BAN, data.window_us[1], None, value=False)._replace(position=AFTER_ALL)


def _ignores_failures(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether only operations with on-fail=ignore have failed: the scheduler then applies no migration-threshold."""
    return {on_fail_of_failure(data, failure) for failure in failures_at(data, resource, node)} == {"ignore"}


def _has_expired(data: ClusterData, resource: str, node: str, signs: list[SettingRecord]) -> bool:
    """Say whether the failure-timeout ran out before a CIB was collected, and no log has a sign of the ban since.

    The scheduler then ignores the fail count, although the CIB has it until its next run.  A failure with
    on-fail=block does not expire, but that of a monitor is cleared with the record of the start before it.
    Source: `pe_get_failcount()` of the scheduler.
    """
    timeout_ms = parse_duration_ms(failure_timeout_of(data, resource) or "0")
    actions = (failure for failure in failures_at(data, resource, node) if failure.operation != "monitor")
    if not timeout_ms or any(on_fail_of_failure(data, failure) == "block" for failure in actions):
        return False
    cibs = _collected_cibs(data)
    counts = (row for cib in cibs for row in cib.snapshot.fail_counts if row.node == node)
    times_s = [whole_number(row.last_failure) for row in counts if base_name(row.resource) == resource]
    last_s = max(filter(None, times_s), default=None)
    if last_s is None:
        return False
    expiry_us = (last_s + timeout_ms // 1000 + 1) * SECOND  # it counts whole seconds
    is_renewed = any(each.value and (each.time.latest_us or END_OF_TIME) > expiry_us for each in signs)
    return not is_renewed and any(expiry_us <= (cib.time_us or 0) for cib in cibs)


def _is_gone_from_cib(data: ClusterData, resource: str, node: str, signs: list[SettingRecord]) -> bool:
    """Say whether the collected CIBs are later than all signs of a ban, and have nothing left that it could rest on."""
    cibs = _collected_cibs(data)
    seen_us = max(sign.time.latest_us or END_OF_TIME for sign in signs)
    if node == ANY_NODE or not cibs or (resource, node) in _counted_in_cibs(data):
        return False
    is_by_error = any(sign.ban_cause is not BanCause.FAILURES for sign in signs)
    # A lost node keeps its failed operations until it is fenced, but its fail counts are erased at once.
    may_rest_on_history = is_by_error or any(_is_up(cib, node) for cib in cibs)
    if may_rest_on_history and (resource, node) in _failed_in_cibs(data):
        return False
    # A probe that finds no agent bans without counting as a failure.
    may_be_by_probe = is_by_error and any(_is_up_without_last_action(cib, resource, node) for cib in cibs)
    return not may_be_by_probe and all(is_later(cib.time_us, seen_us + ONE_COLLECTION) for cib in cibs)


def _is_up_without_last_action(cib: ClusterStatus, resource: str, node: str) -> bool:
    return _is_up(cib, node) and not cib.snapshot.last_actions.get((resource, node))


def _is_up(cib: ClusterStatus, node: str) -> bool:
    return cib.node_states.get(node, "").startswith(ACTIVE_NODE_STATES)


@per_cluster
def _collected_cibs(data: ClusterData) -> list[ClusterStatus]:
    cibs = (each for each in statuses(data) if each.is_cib and each.snapshot.input_name is None)
    return [each for each in cibs if not (each.snapshot.is_cut_off or each.snapshot.file in data.series.outdated)]


@per_cluster
def _failed_in_cibs(data: ClusterData) -> set[tuple[str, str | None]]:
    return {(base_name(row.resource), row.node) for cib in _collected_cibs(data) for row in cib.snapshot.operations}


@per_cluster
def _counted_in_cibs(data: ClusterData) -> set[tuple[str, str | None]]:
    counts = (row for cib in _collected_cibs(data) for row in cib.snapshot.fail_counts)
    return {(base_name(row.resource), row.node) for row in counts if row.value != "0"}


def _is_renewed_at_once(run: list[Period], ban: Period) -> bool:
    """Say whether a ban was back before the scheduler could act on its end."""
    end_us = run[-1].end and run[-1].end.earliest_us
    if end_us is None or ban.begin.latest_us is None:
        return False
    return ban.first.ban_cause is run[-1].first.ban_cause and ban.begin.latest_us - end_us < ROUNDING // 2


def _ban_observation(event: Event, cause: BanCause) -> SettingRecord:
    return logged(_BAN, at(event.time_us), Source(event.file, event.line), value=True)._replace(ban_cause=cause)


def _bans_from_scheduler(events: list[Event]) -> Iterator[SettingRecord]:
    """Yield the bans that the scheduler names; each has held since the last failure, unless that was just erased."""
    last_count: Event | None = None
    for event in events:
        if event.kind == "fail-count":
            last_count = event
        if event.kind != "banned-by-failures":
            continue
        if last_count and last_count.value not in CLEARED_COUNT_VALUES:
            yield _ban_observation(event, BanCause.FAILURES)._replace(time=within(last_count.time_us, event.time_us))
        elif not (last_count and follows_within(last_count, event, ROUNDING)):
            yield _ban_observation(event, BanCause.FAILURES)


def migration_threshold(data: ClusterData, resource: str) -> int | None:
    """Return the migration-threshold at the end of the files, as `_migration_threshold` does."""
    counts = [count for count in data.fail_counts if base_name(count.resource) == resource]
    return _migration_threshold(data, resource, counts)


def _migration_threshold(data: ClusterData, resource: str, counts: list[FailCount]) -> int | None:
    """Return the migration-threshold, where 0 means none; None if neither a configuration nor a status shows it."""
    in_status = next((count.threshold for count in counts if count.threshold), None)
    text = in_status or migration_threshold_of(data, resource)
    return None if text is None else _parse_count(text)


def _parse_count(text: str) -> int:
    if "INFINITY" in text.upper():
        return INFINITY
    return min(int(text[:9]), INFINITY) if text.isdecimal() else 0


def _reaches_threshold(count: FailCount, threshold: int | None) -> bool:
    return threshold != 0 and _parse_count(count.value) >= (threshold or INFINITY)


def _threshold_at(data: ClusterData, resource: str, time_us: int | None, final_threshold: int | None) -> int | None:
    """Return the migration-threshold at a time; None if it was set later, and its earlier value is not known."""
    if not changes_of_setting(data, "meta migration-threshold", "rsc_defaults migration-threshold"):
        return final_threshold
    then = meta_at(data, resource, "migration-threshold", time_us)
    if then == meta_at(data, resource, "migration-threshold", None):
        return final_threshold
    return None if then is None else _parse_count(then)


def _bans_from_fail_counts(
    data: ClusterData, resource: str, events: list[Event], final_threshold: int | None
) -> Iterator[SettingRecord]:
    """Yield when the fail counts of all operations together reached the threshold."""
    counts: dict[tuple[str | None, int | None], int] = {}
    for event in events:
        if event.kind == "fail-count" and event.value != "value++":
            count = _parse_count(event.value_text)
            counts[event.operation, event.interval_ms] = count
            threshold = _threshold_at(data, resource, event.time_us, final_threshold)
            if threshold != 0 and count > 0 and sum(counts.values()) >= (threshold or INFINITY):
                yield _ban_observation(event, BanCause.FAILURES)._replace(time=_time_of_count(data, event))
        elif event.kind == "resource-cleaned":
            counts.clear()


def _time_of_count(data: ClusterData, count: Event) -> Bounds:
    return Bounds(None, count.time_us) if is_replayed_count(data, count) else at(count.time_us)


def _start_observations(data: ClusterData, resource: str, node: str) -> Iterator[SettingRecord]:
    """Yield a "not banned" observation for each successful start."""
    by_node = history_of(data).periods.get(resource, {})
    if node != ANY_NODE:
        by_node = {node: by_node.get(node, ())}
    for periods in by_node.values():
        starts = (period for period in periods if period.operation == "start" and period.role)
        yield from (shown(_BAN, period.begin_us, period.source, value=False) for period in starts if period.begin_us)


@per_cluster
def failures_by_fact(data: ClusterData) -> dict[str, Failure]:
    """Return the failed operations by the ids of their facts."""
    return {fact.id: failure for failure, fact in failed_facts(data).items()}
