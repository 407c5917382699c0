"""Runs of which the logs show only the end.  They are no facts themselves, but they date the outage that follows."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.config.promotion_support import promotes_several
from ha_report.cluster.event_lookups import events_about
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.common.time_bounds import UNKNOWN_TIME
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_runs import BoundedRun, end_bounds, runs_of
from ha_report.facts.specifics import Run
from ha_report.history.earlier_runs import ends_earlier_run
from ha_report.history.model import ResourcePeriod, State, begin_order
from ha_report.history.periods import history_of
from ha_report.history.transitions import finds_promoted, origin_of


def with_run_before_logs(data: ClusterData, kind: FactKind, name: str) -> list[BoundedRun]:
    """Return when a resource ran or was promoted, beginning with the run whose start precedes the logs."""
    runs = runs_of(data, kind).get(name, [])
    if (name in multi_node_resources(data)) != (kind is FactKind.PROMOTED):
        return runs  # the end of one instance tells nothing of the others
    ended = [
        periods[:4]
        for periods in history_of(data).periods.get(name, {}).values()
        if ends_earlier_run(data, periods) and (kind is FactKind.RAN or _was_promoted(data, periods))
    ]
    ended.sort(key=lambda periods: begin_order(periods[0]))
    if kind is FactKind.PROMOTED and promotes_several(data, name) is not False:
        ended = ended[-1:]  # the resource served until the last of its primaries was demoted
    following = ended[0] if ended else None
    if following is None or (runs and begin_order(runs[0].first) < begin_order(following[0])):
        return runs
    return [_run_before(data, kind, following), *runs]


def ends_of_earlier_runs(data: ClusterData, name: str) -> list[ResourcePeriod]:
    """Return the first period on each node where the logs begin with the end of a resource's run."""
    by_node = history_of(data).periods.get(name, {})
    return [periods[0] for periods in by_node.values() if ends_earlier_run(data, periods)]


def _was_promoted(data: ClusterData, periods: Sequence[ResourcePeriod]) -> bool:
    first = periods[0]
    if any(period.operation == "demote" for period in periods[:2]):
        return True
    if (first.operation, first.state, first.cause) == ("monitor", State.RUNNING, PeriodCause.FAILURE):
        return True  # "running" is a failure only for a promoted instance
    plans = (plan for plan in events_about(data, [first.resource], "action-planned") if origin_of(plan) == first.node)
    plan = next(plans, None)
    return plan is not None and finds_promoted(plan)


def _run_before(data: ClusterData, kind: FactKind, following: Sequence[ResourcePeriod]) -> BoundedRun:
    ended_by = following[0]
    running = ResourcePeriod(ended_by.resource, ended_by.node, State.RUNNING, None, ended_by.begin_us)
    end = end_bounds(data, running, following, lambda period: kind is FactKind.RAN or period.role == "Promoted")
    may_have_survived = (ended_by.state, ended_by.cause) == (State.POSSIBLY_RUNNING, PeriodCause.FAILURE)
    after = following[1] if may_have_survived and len(following) > 1 else ended_by
    fact = Fact(kind, UNKNOWN_TIME, end, running.resource, running.node, specifics=Run(was_started=False))
    return BoundedRun(fact, running, ended_by=ended_by, after=after, confirmed_us=None)
