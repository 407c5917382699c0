"""Splits an outage into its phases."""

from collections.abc import Iterator, Sequence
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import between, events_about
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import ONE_SCHEDULER_RUN, ROUNDING, SETTLED
from ha_report.facts.effects import FENCING_RESULTS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.absences import absence_at
from ha_report.history.time_bounds import Bounds, at
from ha_report.incidents.model import Incident, ServiceOutage, total_length
from ha_report.incidents.nowhere_to_run import obstacles_during, why_nowhere

_REQUESTS = ("action-requested", "operation-requested", "operation-started")
_RESULTS = ("operation-result", "action-confirmed", "action-failed")
_MAX_PAUSES = 5  # that are explained in one outage; each may take a run of the scheduler


class PhaseKind(Enum):
    """What an outage was waiting for."""

    DETECTION = "detection"
    FENCING = "fencing"
    STOPPING = "stopping"
    NOWHERE_TO_RUN = "nowhere to run"
    STARTING = "starting"
    PROMOTING = "promoting"
    UNKNOWN = "unknown"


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

    @property
    def length_us(self) -> int:
        """How long it took."""
        return self.end_us - self.begin_us


class OutagePhase(NamedTuple):
    """All the time that an outage spent on one thing."""

    kind: PhaseKind
    length: Bounds
    longest: PhaseStretch
    last: PhaseStretch


def phases_of(data: ClusterData, incident: Incident, outage: ServiceOutage) -> list[OutagePhase]:
    """Return the phases in the order in which they began; none if the logs do not show the outage."""
    end_us = outage.end.latest_us if outage.end else data.window_us[1]
    first, trouble = outage.facts[0], noticed_trouble(incident, outage)
    if end_us is None or first.time_us is None or first.kind is FactKind.UNSEEN or not (trouble or first.node):
        return []
    phases, begin_us, earliest_us = [], first.time_us, outage.begin.earliest_us
    if trouble and not _began_with_fencing(incident, outage):
        begin_us = _noticed_us(data, trouble)
        if earliest_us and earliest_us < begin_us and trouble.detail in (None, "monitor"):
            length = Bounds(max(begin_us - min(order_of(trouble), first.time_us), 0), begin_us - earliest_us)
            stretch = PhaseStretch(PhaseKind.DETECTION, earliest_us, begin_us)
            phases.append(OutagePhase(PhaseKind.DETECTION, length, longest=stretch, last=stretch))
    if earliest_us and not phases and (trouble is None or trouble.detail != "monitor"):
        begin_us = earliest_us
    work = [*_fencings(incident, end_us), *_operations(data, outage, begin_us, end_us)]
    if not work:
        return []
    stretches = _explained(data, outage, list(_in_sequence(work, begin_us, end_us)))
    for kind, parts in grouped(stretches, lambda part: part.kind).items():
        length = total_length(at(part.length_us) for part in parts)
        phases.append(OutagePhase(kind, length, longest=max(parts, key=lambda part: part.length_us), last=parts[-1]))
    return phases


def _began_with_fencing(incident: Incident, outage: ServiceOutage) -> bool:
    """Say whether the service still ran when its node was to be fenced, so that there was nothing left to notice."""
    first = outage.facts[0]
    return any(fencing.begin_us <= first.span[0] <= fencing.end_us for fencing in _fencings(incident, incident.span[1]))


def noticed_trouble(incident: Incident, outage: ServiceOutage) -> Fact | None:
    """Return the failure or absence with which an outage began."""
    begin_us = order_of(outage.facts[0])
    since_us = (outage.begin.earliest_us or begin_us - SETTLED) - ROUNDING
    for fact in incident.troubles:
        if fact.kind is FactKind.ABSENT and fact.id == outage.facts[0].follows and fact.time_us:
            return fact
        if fact.kind is FactKind.FAILED and since_us <= order_of(fact) <= begin_us:
            return fact
    return None


def _noticed_us(data: ClusterData, trouble: Fact) -> int:
    if trouble.kind is FactKind.ABSENT and trouble.node:
        absence = absence_at(data, trouble.node, order_of(trouble))
        if absence and absence.noticed_us:
            return absence.noticed_us
    return order_of(trouble)


def _fencings(incident: Incident, end_us: int) -> Iterator[PhaseStretch]:
    """Yield the times from each request to its success.  The loser of a fence race never gets an answer."""
    requested: dict[str | None, int] = {}
    for fact in incident.troubles:
        if fact.kind is FactKind.FENCING_REQUESTED:
            requested[fact.node] = order_of(fact)
        elif fact.kind in FENCING_RESULTS:
            yield PhaseStretch(PhaseKind.FENCING, requested.pop(fact.node, order_of(fact)), min(fact.span[1], end_us))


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
                yield PhaseStretch(kind, requested.pop(key, event.time_us), event.time_us, event)


@per_cluster
def _operation_events(data: ClusterData, resource: str) -> list[Event]:
    return events_about(data, [resource], *_REQUESTS, *_RESULTS)


def _in_sequence(work: Sequence[PhaseStretch], begin_us: int, end_us: int) -> Iterator[PhaseStretch]:
    """Yield stretches that cover a period without overlaps.  A short pause belongs to the work after it."""
    reached_us = begin_us
    for stretch in sorted(work, key=lambda part: part.begin_us):
        if stretch.end_us <= reached_us or stretch.begin_us > end_us:
            continue
        if stretch.begin_us - reached_us > ONE_SCHEDULER_RUN:
            yield PhaseStretch(PhaseKind.UNKNOWN, reached_us, stretch.begin_us)
            reached_us = stretch.begin_us
        yield stretch._replace(begin_us=reached_us)
        reached_us = stretch.end_us
    if reached_us < end_us:
        yield PhaseStretch(PhaseKind.UNKNOWN, reached_us, end_us)


def _explained(data: ClusterData, outage: ServiceOutage, stretches: Sequence[PhaseStretch]) -> Iterator[PhaseStretch]:
    """Yield the stretches, with the pauses marked in which the service could run nowhere."""
    pauses = [part for part in stretches if part.kind is PhaseKind.UNKNOWN]
    longest = sorted(pauses, key=lambda part: part.length_us)[-_MAX_PAUSES:]
    for part in stretches:
        span = part.begin_us, part.end_us
        if part not in longest or not why_nowhere(data, outage, span):
            yield part
            continue
        lifted_us = min([part.end_us, *(fact.span[1] for fact in obstacles_during(data, outage, span))])
        if part.end_us - lifted_us <= ONE_SCHEDULER_RUN:
            yield part._replace(kind=PhaseKind.NOWHERE_TO_RUN)
        else:
            yield part._replace(kind=PhaseKind.NOWHERE_TO_RUN, end_us=lifted_us)
            yield part._replace(begin_us=lifted_us)
