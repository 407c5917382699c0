"""Splits an outage into phases, such as 20 s of detection, 15 s of fencing and 5 s of starting.

The outage is first cut into consecutive *stretches*. A stretch is the detection of the fault, a piece of the cluster's
*work* (a fencing or an operation), or a pause between these.  A pause is NOWHERE_TO_RUN if the files show why no node
could take the service, and UNKNOWN otherwise.  All stretches of one kind make up a *phase*.
"""

from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import states_of
from ha_report.cluster.event_lookups import TimeIndex, between, events_about, logged_about
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import CLOCK_SKEW, FENCING_PENDING, ROUNDING, SCHEDULER_RUN, SETTLED
from ha_report.common.time_bounds import Bounds, first_of, last_of
from ha_report.common.time_spans import merge_spans
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.effects import FENCING_RESULTS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.history.nodes.absences import absence_at
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.model import Incident, ServiceOutage, likely_length_us, total_length
from ha_report.incidents.nowhere_to_run import obstacles_during, why_nowhere
from ha_report.incidents.segments.model import Served

_REQUESTS = ("action-requested", "operation-requested", "operation-started")
_RESULTS = ("operation-result", "action-confirmed", "action-failed")
_MAX_PAUSES = 5  # only the longest pauses of an outage are explained, as each may need a run of the scheduler


_KIND_BY_OPERATION = {
    "stop": PhaseKind.STOPPING,
    "demote": PhaseKind.STOPPING,
    "start": PhaseKind.STARTING,
    "promote": PhaseKind.PROMOTING,
}


class PhaseStretch(NamedTuple):
    """An unbroken part of a phase."""

    kind: PhaseKind
    begin_us: int
    end_us: int
    result: Event | None = None  # of the operation that ran
    operation_us: int = 0  # from its request to its result; the stretch may include a pause, or lack an overlap

    @property
    def length_us(self) -> int:
        """The length of this stretch."""
        return self.end_us - self.begin_us


class OutagePhase(NamedTuple):
    """All the time that an outage spent on one thing."""

    kind: PhaseKind
    length: Bounds
    longest: PhaseStretch
    last: PhaseStretch


def phase_weight_us(kind: PhaseKind, length: Bounds) -> int:
    """Return the length by which phases are compared.

    The cluster's own work took its whole time, even if the service may have answered during a part of it.
    """
    is_work = kind is PhaseKind.FENCING or kind in _KIND_BY_OPERATION.values()
    return length.latest_us if is_work and length.latest_us else likely_length_us(length)


def phases_of(data: ClusterData, incident: Incident, outage: ServiceOutage) -> list[OutagePhase]:
    """Return the phases of `outage` in order of beginning; none if the logs do not show the outage.

    The phases fill the outage: the bounds of their lengths add up to the bounds of the outage's length.
    """
    begin_us = first_of(*outage.begin)
    end_us = _end_of_phases_us(data, outage)
    trouble = noticed_trouble(incident, outage)
    if end_us is None or begin_us is None:
        return []
    first = outage.facts[0]
    was_seen_to_stop = first.node is not None and first.kind is not FactKind.UNSEEN
    if not (trouble or was_seen_to_stop):
        return []
    work = [*_fencings(data, incident), *_operations(data, outage, begin_us, end_us)]
    if not work:
        return []
    work += _later_losses(data, outage)
    work += list(_slow_notifications(data, work, end_us))
    stretches = []
    reached_us = begin_us
    if trouble and _had_to_be_noticed(trouble, outage):
        reached_us = max(begin_us, min(_noticed_us(data, trouble, work, begin_us), end_us))
    if reached_us > begin_us:
        stretches.append(PhaseStretch(PhaseKind.DETECTION, begin_us, reached_us))
    stretches += _with_stranded_pauses(data, outage, list(_in_sequence(data, outage, work, reached_us, end_us)))
    lengths = _downtimes_in(stretches, outage)
    phases = []
    for kind, parts in grouped(stretches, attrgetter("kind")).items():
        length = total_length(lengths[part] for part in parts)
        phases.append(OutagePhase(kind, length, longest=max(parts, key=_stretch_size), last=parts[-1]))
    return phases


class _StretchSize(NamedTuple):
    """Compares stretches by the time for which an operation ran in them, and then by their length."""

    operation_us: int
    length_us: int


def _stretch_size(stretch: PhaseStretch) -> _StretchSize:
    return _StretchSize(min(stretch.operation_us, stretch.length_us), stretch.length_us)


def _end_of_phases_us(data: ClusterData, outage: ServiceOutage) -> int | None:
    """Return the latest end of `outage`, or the end of the files if the outage is still open there; None if unknown."""
    if outage.end is None:
        return data.window_us[1]
    if outage.end.latest_us is None and _is_near_end_of_files(data, outage.end.earliest_us):
        return data.window_us[1]  # its last start has no result yet
    return outage.end.latest_us


def _had_to_be_noticed(trouble: Fact, outage: ServiceOutage) -> bool:
    """Say whether `outage` begins with a phase of detection, in which the cluster did not yet know of `trouble`.

    - A failed monitor, or a failure of an unknown operation, had to be detected.  A failed start or stop did not, as
      the cluster was waiting for the result.
    - A node that was fenced or shut down did not have to be detected, because the cluster took part in that.
    - Any other trouble did, unless it began only after the service was down.
    """
    if trouble.kind is FactKind.FAILED:
        return trouble.operation in (None, Operation.MONITOR)
    is_ordered = trouble.onset in (Onset.FENCED, Onset.REQUEST)
    return not is_ordered and trouble.span[0] <= last_of(order_of(outage.facts[0]), outage.begin.latest_us) + ROUNDING


def _downtimes_in(stretches: Sequence[PhaseStretch], outage: ServiceOutage) -> dict[PhaseStretch, Bounds]:
    """Return the least and the most downtime that each of `stretches` contributes to `outage`.

    The most is the length of the stretch.  The least is the part of the stretch in which the service was certainly
    down.  A start of 5 s can thus contribute 0 to 5 s, as the service comes back at an unknown moment of the start.
    Together, the lower bounds never exceed that of the outage.
    """
    down = [segment.span for segment in outage.candidate_segments if segment.served is Served.NO]
    certain = TimeIndex(merge_spans(down), lambda span: span)
    left_us = outage.length.earliest_us or 0
    most = _longest_lengths(stretches, outage)
    lengths = {}
    for part in stretches:
        down_us = 0
        for begin_us, end_us in certain.overlapping(part.begin_us, part.end_us):
            down_us += outage.stopwatch.least_us(max(begin_us, part.begin_us), min(end_us, part.end_us))
        least_us = min(left_us, down_us, most[part])
        lengths[part] = Bounds(least_us, most[part])
        left_us -= least_us
    return lengths


def _longest_lengths(stretches: Sequence[PhaseStretch], outage: ServiceOutage) -> dict[PhaseStretch, int]:
    """Return the greatest possible length of each of `stretches`.

    Each is measured from the beginning of the first, so that a step of the clock counts in only one stretch.
    """
    lengths = {}
    reached_us = 0
    for part in stretches:
        elapsed_us = outage.stopwatch.most_us(stretches[0].begin_us, part.end_us)
        lengths[part] = elapsed_us - reached_us
        reached_us = elapsed_us
    return lengths


def noticed_trouble(incident: Incident, outage: ServiceOutage) -> Fact | None:
    """Return the trouble of `incident` with which `outage` began, or None.

    That is the first of: the dated loss of a node that the first stop follows, a failure just before that stop, or the
    failed monitor that the stop follows, even if it was logged at another time.
    """
    first = outage.facts[0]
    begin_us = order_of(first)
    since_us = (outage.begin.earliest_us or begin_us - SETTLED) - ROUNDING
    for fact in incident.troubles:
        is_cause = fact.id == first.follows
        is_dated_loss = fact.kind is FactKind.ABSENT and bool(fact.time_us)
        if is_cause and is_dated_loss:
            return fact
        if fact.kind is FactKind.FAILED and since_us <= order_of(fact) <= begin_us:
            return fact
        # The monitor is one of repeated failures, or found an exit that systemd had logged before.
        is_check_in_outage = (
            fact.operation is Operation.MONITOR and since_us <= fact.span[1] and order_of(fact) < first.span[1]
        )
        if is_cause and is_check_in_outage:
            return fact
    return None


def maintenance_before(data: ClusterData, failure: Fact, outage: ServiceOutage) -> Fact | None:
    """Return the maintenance mode whose end let a monitor find that a service had failed."""
    since_us, failed_us = outage.begin.earliest_us, order_of(failure)
    if failure.operation is not Operation.MONITOR or since_us is None:
        return None
    periods = facts_during(data, (max(since_us, failed_us - SETTLED), failed_us), FactKind.MAINTENANCE)
    for period in reversed(periods):
        ended_in_outage = since_us < period.span[1] <= failed_us + ROUNDING
        if ended_in_outage and period.node in (None, failure.node):
            return period
    return None


def _noticed_us(data: ClusterData, trouble: Fact, work: Sequence[PhaseStretch], begin_us: int) -> int:
    """Return when the cluster noticed `trouble`, which ends the detection of the outage that began at `begin_us`.

    That is normally the time of the fact.  For a lost node, it is when the others reported the loss.  For a failure
    that had been repeating before the outage, it is the first stop in `work`, or the last repeat if that is earlier.
    """
    if trouble.kind is FactKind.FAILED and order_of(trouble) < begin_us - ROUNDING:
        # Of repeated failures, only the first and the last have a time; the others are known by the stop after them.
        noticed_us = trouble.span[1]
        for part in work:
            if part.kind is PhaseKind.STOPPING and part.begin_us >= begin_us:
                noticed_us = min(noticed_us, part.begin_us)
        return noticed_us
    if trouble.kind is FactKind.ABSENT and trouble.node:
        absence = absence_at(data, trouble.node, order_of(trouble))
        if absence and absence.noticed_us:
            return absence.noticed_us
    return order_of(trouble)


def _later_losses(data: ClusterData, outage: ServiceOutage) -> Iterator[PhaseStretch]:
    """Yield a detection stretch for each further node that crashed while running a part of the service."""
    for fact_id in dict.fromkeys(fact.follows for fact in outage.facts if fact.follows):
        cause = fact_with_id(data, fact_id)
        if cause.onset is Onset.ABRUPT and fact_id != outage.facts[0].follows:
            yield PhaseStretch(PhaseKind.DETECTION, order_of(cause), _noticed_us(data, cause, (), order_of(cause)))


def _fencings(data: ClusterData, incident: Incident) -> Iterator[PhaseStretch]:
    """Yield a stretch from each fencing request in `incident` to the result.

    The loser of a fence race never gets an answer, so its request has no stretch.
    """
    requested: dict[str | None, int] = {}
    for fact in incident.troubles:
        if fact.kind is FactKind.FENCING_REQUESTED:
            requested[fact.node] = order_of(fact)
        elif fact.kind in FENCING_RESULTS:
            yield PhaseStretch(PhaseKind.FENCING, requested.pop(fact.node, order_of(fact)), _confirmed_us(data, fact))


def _confirmed_us(data: ClusterData, fencing: Fact) -> int:
    """Return when the cluster heard of a fencing.  The device's answer cannot spread until a new membership has formed."""
    done_us = fencing.span[1]
    if fencing.kind is not FactKind.FENCED:
        return done_us
    results = logged_about(data, fencing.node, done_us - ROUNDING, done_us + FENCING_PENDING, "fencing-result")
    return max(done_us, results[0].time_us) if results else done_us


def _operations(data: ClusterData, outage: ServiceOutage, begin_us: int, end_us: int) -> Iterator[PhaseStretch]:
    """Yield the operations on the parts of a service.  One whose request no line shows has no length."""
    for name in dict.fromkeys(fact.resource for fact in outage.facts if fact.resource):
        requested: dict[tuple[str | None, str | None], int] = {}
        for event in between(_operation_events(data, name), begin_us - ROUNDING, end_us):
            key = event.node, event.operation
            if event.time_us is None or event.operation not in _KIND_BY_OPERATION:
                continue
            if event.kind in _REQUESTS:
                requested[key] = event.time_us
            else:
                kind = _KIND_BY_OPERATION[event.operation]
                requested_us = requested.pop(key, event.time_us)
                took_us = outage.stopwatch.least_us(requested_us, event.time_us)
                yield PhaseStretch(kind, requested_us, event.time_us, event, took_us)
        for (_, operation), requested_us in requested.items():
            if operation == "start" and _is_still_starting(data, outage, name, requested_us):
                yield PhaseStretch(PhaseKind.STARTING, requested_us, end_us)


def _slow_notifications(data: ClusterData, work: Sequence[PhaseStretch], end_us: int) -> Iterator[PhaseStretch]:
    """Yield a stretch for each slow notify operation right after a demotion in `work`, as the recovery must wait."""
    for part in work:
        if part.result is None or part.result.operation != "demote":
            continue
        requested: dict[str | None, int] = {}
        for event in between(_operation_events(data, part.result.base_resource), part.end_us, end_us):
            if event.operation in ("stop", "start", "promote"):
                break
            if event.operation != "notify" or event.time_us is None:
                continue
            if event.kind in _REQUESTS:
                requested[event.node] = event.time_us
                continue
            requested_us = requested.pop(event.node, event.time_us)
            took_us = event.time_us - requested_us
            if took_us > SETTLED:
                yield PhaseStretch(PhaseKind.STOPPING, requested_us, event.time_us, event, took_us)


def _is_still_starting(data: ClusterData, outage: ServiceOutage, resource: str, requested_us: int) -> bool:
    """Say whether the files end during the start of `resource`, rather than merely lacking the result."""
    if outage.end is None and any(state.role == "Starting" for state in states_of(data, resource)):
        return True
    is_open = any(fact.resource == resource and fact.end == Bounds(requested_us, None) for fact in outage.facts)
    return is_open and _is_near_end_of_files(data, requested_us)


def _is_near_end_of_files(data: ClusterData, time_us: int | None) -> bool:
    end_us = data.window_us[1]
    if time_us is None or end_us is None:
        return False
    return end_us - time_us <= SETTLED


@per_cluster
def _operation_events(data: ClusterData, resource: str) -> list[Event]:
    return events_about(data, [resource], *_REQUESTS, *_RESULTS)


def _in_sequence(
    data: ClusterData, outage: ServiceOutage, work: Sequence[PhaseStretch], begin_us: int, end_us: int
) -> Iterator[PhaseStretch]:
    """Yield `work` and the pauses as stretches that cover `begin_us` to `end_us` without overlaps.

    Where two pieces of work overlap, the one that began first keeps the shared time.  A pause between them becomes an
    UNKNOWN stretch if it is a real wait (see `_is_wait`), and is otherwise added to the work after it.
    """
    reached_us = begin_us
    for stretch in sorted(work, key=attrgetter("begin_us")):
        if min(stretch.end_us, end_us) <= reached_us or stretch.begin_us > end_us:
            continue
        if _is_wait(data, outage, reached_us, stretch.begin_us):
            yield PhaseStretch(PhaseKind.UNKNOWN, reached_us, stretch.begin_us)
            reached_us = stretch.begin_us
        yield stretch._replace(begin_us=reached_us, end_us=min(stretch.end_us, end_us))
        reached_us = stretch.end_us
    if reached_us < end_us:
        yield PhaseStretch(PhaseKind.UNKNOWN, reached_us, end_us)


def _is_wait(data: ClusterData, outage: ServiceOutage, begin_us: int, end_us: int) -> bool:
    """Say whether the pause from `begin_us` to `end_us` is long, or lasted until an obstacle was lifted.

    Any other pause is only a run of the scheduler.
    """
    pause_us = outage.stopwatch.least_us(begin_us, end_us)
    if pause_us > SCHEDULER_RUN:
        return True
    if pause_us <= CLOCK_SKEW:
        return False
    return any(fact.span[1] <= end_us for fact in obstacles_during(data, outage, (begin_us, end_us)))


def _may_have_run(outage: ServiceOutage, span: tuple[int, int]) -> bool:
    """Say whether the service of `outage` may have been running in the middle of `span`, as on a cut-off node.

    That is so if all facts of the outage that had begun by then are UNSEEN, so that no part was known to be down.
    """
    middle_us = sum(span) // 2
    for fact in outage.facts:
        has_begun = fact.span[0] <= middle_us
        if has_begun and fact.kind is not FactKind.UNSEEN:
            return False
    return True


def _with_stranded_pauses(
    data: ClusterData, outage: ServiceOutage, stretches: Sequence[PhaseStretch]
) -> Iterator[PhaseStretch]:
    """Yield `stretches`, with NOWHERE_TO_RUN for each pause in which no node could take the service of `outage`.

    Only the `_MAX_PAUSES` longest pauses are examined.  If the first obstacle was lifted well before the pause ended,
    the pause is split there, and the rest stays UNKNOWN.
    """
    pauses = [part for part in stretches if part.kind is PhaseKind.UNKNOWN]
    longest = sorted(pauses, key=attrgetter("length_us"))[-_MAX_PAUSES:]
    for part in stretches:
        span = part.begin_us, part.end_us
        # The files show a ban, a standby or the like for every node, and no node that might have run it unseen.
        is_stranded = part in longest and not _may_have_run(outage, span) and why_nowhere(data, outage, span)
        if not is_stranded:
            yield part
            continue
        lifted_us = part.end_us
        for obstacle in obstacles_during(data, outage, span):
            lifted_us = min(lifted_us, obstacle.span[1])
        if part.end_us - lifted_us <= SCHEDULER_RUN:
            yield part._replace(kind=PhaseKind.NOWHERE_TO_RUN)
        else:
            yield part._replace(kind=PhaseKind.NOWHERE_TO_RUN, end_us=lifted_us)
            yield part._replace(begin_us=lifted_us)
