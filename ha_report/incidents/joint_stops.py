"""Links the outages that the cluster brought about together, where no configuration says which resources belong together.

Such a link needs an orderly stop: two failures are never joined only because they are close in time.

Like the rules in `joining.py`, these yield *links*: pairs of positions in the list of pieces.  A stop is *orderly* if
neither a failure of the resource itself nor the loss of its node began it.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.configured_tolerances import longest_stop_us
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import CLOCK_SKEW
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, order_of
from ha_report.facts.specifics import Operation, StopCause
from ha_report.history.scheduler_runs import SchedulerRun, runs_at
from ha_report.history.transitions import decision_to_stop
from ha_report.incidents.client_services import has_configuration
from ha_report.incidents.group_requests import is_intended
from ha_report.incidents.recorded_reasons import was_planned_for_change
from ha_report.incidents.trouble_pieces import TroublePiece, onset_us

Link = tuple[int, int]


def links_by_transition(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link each orderly stop to the other `pieces` that the scheduler acted on in the same transition."""
    if has_configuration(data):
        return
    stops_by_run: dict[SchedulerRun, list[int]] = {}
    after_changes: set[SchedulerRun] = set()  # these may only go on with a recovery that the change interrupted
    for position, stop in _orderly_stops(data, pieces):
        decision = decision_to_stop(data, stop.resource, stop.time_us)
        if decision:
            for run in runs_at(data, decision.time_us):
                stops_by_run.setdefault(run, []).append(position)
                if was_planned_for_change(data, stop):
                    after_changes.add(run)
    by_resource = _pieces_by_resource(pieces)
    for run, stops in stops_by_run.items():
        others = stops[1:]
        acted_on = set() if run in after_changes else run.resources & by_resource.keys()
        for name in sorted(acted_on):
            others += by_resource[name].overlapping(run.begin_us - CLOCK_SKEW, run.end_us)
        yield from ((stops[0], other) for other in others)


def links_by_sequence(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[Link]:
    """Link each orderly stop whose transition is in no log to what had just failed or stopped on the same node.

    A node's own log shows a group only as a row of stops.
    """
    if has_configuration(data):
        return
    stops = dict(_orderly_stops(data, pieces))
    latest: dict[str | None, int] = {}
    # In order of time.  Within one instant, orderly stops come last, so that they can follow a failure.
    for position, piece in sorted(enumerate(pieces), key=lambda each: (order_of(each[1].first_fact), each[0] in stops)):
        fact = piece.first_fact
        if fact.resource is None or is_intended(piece):
            continue
        before = latest.get(fact.node)
        latest[fact.node] = position
        if before is None or position not in stops:
            continue
        has_logged_transition = decision_to_stop(data, fact.resource, fact.time_us) is not None
        if not has_logged_transition and _follows_directly(data, pieces[before], fact):
            yield before, position


def _follows_directly(data: ClusterData, earlier: TroublePiece, stop: Fact) -> bool:
    """Say whether `stop` followed `earlier` within the time that a stop may take, and before `earlier` was over."""
    is_on_unknown_node = stop.node is None and len(known_nodes(data)) > 1
    is_still_down = earlier.outage is not None and any(fact.lasts for fact in earlier.outage.facts)
    if is_on_unknown_node and not is_still_down:  # then nothing shows that the two were ever down together
        return False
    is_in_time = order_of(stop) - order_of(earlier.first_fact) <= longest_stop_us(data, str(stop.resource))
    return is_in_time and onset_us(stop.begin) <= max(fact.span[1] for fact in (earlier.first_fact, *earlier.shared))


def _orderly_stops(data: ClusterData, pieces: Sequence[TroublePiece]) -> Iterator[tuple[int, Fact]]:
    """Yield the position and first stop of each outage in `pieces` not begun by the resource's own trouble."""
    for position, piece in enumerate(pieces):
        if piece.outage is None or is_intended(piece):
            continue
        stop = piece.outage.facts[0]
        if order_of(stop) != END_OF_TIME and not _follows_own_trouble(data, stop):
            yield position, stop


def _follows_own_trouble(data: ClusterData, stop: Fact) -> bool:
    """Say whether `stop` is due to a failure of that resource or the loss of that node.

    A failed stop or demotion does not count, as the cluster had asked for it.
    """
    if stop.follows is None:
        return False
    is_failed_stop = fact_with_id(data, stop.follows).operation in (Operation.STOP, Operation.DEMOTE)
    return stop.stop_cause in (StopCause.FAILURE, StopCause.LOST_NODE) and not is_failed_stop


def _pieces_by_resource(pieces: Sequence[TroublePiece]) -> dict[str, TimeIndex[int]]:
    """Return, by resource, a time index of the positions in `pieces` of failures and unintended outages."""
    rows = []
    for position, piece in enumerate(pieces):
        if not is_intended(piece):
            facts = piece.outage.facts if piece.outage else [piece.first_fact]
            rows += [(fact.resource, position) for fact in facts if fact.resource]
    return {
        name: TimeIndex([position for _, position in own], lambda each: (pieces[each].begin_us, pieces[each].end_us))
        for name, own in grouped(rows, lambda row: row[0]).items()
    }
