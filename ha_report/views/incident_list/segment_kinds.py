"""Says how totals and charts book a segment, which depends on the incident or planned work that it belongs to."""

from enum import Enum, auto

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.segments.model import Segment, Wanted, Why


class SegmentKind(Enum):
    """How a segment counts."""

    UP = auto()
    FAULT = auto()  # unplanned downtime, certain or not
    FAULT_IN_GAP = auto()  # the same, as far as it may reach into a long gap of the logs
    PERHAPS_PLANNED = auto()  # a stop and start for no visible reason
    PLANNED = auto()
    SWITCHED_OFF = auto()  # disabled, by no work that the files show
    UNSEEN = auto()
    UNMONITORED = auto()
    MAINTENANCE = auto()
    NOT_IN_SERVICE = auto()

    __hash__ = object.__hash__  # that of Enum runs in Python, and each segment is looked up


_KINDS = {
    Why.RUNNING: SegmentKind.UP,
    Why.LAPSE: SegmentKind.FAULT,
    Why.FROZEN: SegmentKind.UNSEEN,
    Why.UNLOGGED: SegmentKind.UNSEEN,
    Why.UNMONITORED: SegmentKind.UNMONITORED,
    Why.MAINTENANCE: SegmentKind.MAINTENANCE,
}


def kind_of(data: ClusterData, segment: Segment) -> SegmentKind:
    """Return how a segment counts."""
    if segment.fact and segment.why in (Why.OUTAGE, Why.OUT_OF_SIGHT):
        kind = kind_of_outage(data, segment.fact.id)
        if kind is SegmentKind.FAULT and segment.may_be_planned:
            kind = SegmentKind.PERHAPS_PLANNED
        is_unplanned = kind in (SegmentKind.FAULT, SegmentKind.PERHAPS_PLANNED)
        return SegmentKind.FAULT_IN_GAP if is_unplanned and segment.why is Why.OUT_OF_SIGHT else kind
    if segment.wanted is Wanted.DISABLED:
        return SegmentKind.SWITCHED_OFF
    return _KINDS.get(segment.why, SegmentKind.NOT_IN_SERVICE)


def kind_of_outage(data: ClusterData, fact_id: str) -> SegmentKind:
    """Return how the outage of a resource counts.  One that is in no row of the list lies outside the logs."""
    return _kinds_by_fact(data).get(fact_id, SegmentKind.UNSEEN)


@per_window
def _kinds_by_fact(data: ClusterData) -> dict[str, SegmentKind]:
    rows = [(work, SegmentKind.PLANNED) for work in planned_work_of(data)]
    rows += (
        (incident, SegmentKind.PERHAPS_PLANNED if incident.may_be_planned else SegmentKind.FAULT)
        for incident in incidents_of(data)
    )
    return {fact.id: kind for row, kind in rows for outage in row.outages for fact in outage.facts}
