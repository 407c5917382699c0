"""When each copy ran, and when it was promoted."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.history.coverage.sources import coverage_of


def runs_during(data: ClusterData, resource: str, span: tuple[int, int], kind: FactKind) -> list[Fact]:
    """Return whole runs or promotions.  Their facts are cut wherever a log is missing, which would split them."""
    return _run_index(data, resource, kind).overlapping(*span)


def running_nodes(data: ClusterData, resource: str, time_us: int) -> set[str]:
    """Return the nodes on which a resource may have been running at a time."""
    return {run.node for run in runs_during(data, resource, (time_us, time_us), FactKind.RAN) if run.node}


def has_ended_unseen(data: ClusterData, run: Fact) -> bool:
    """Say whether a run was going on when all logs broke off, as they do at the end of a bundle, and ended in that gap."""
    first_us, last_us = run.end or (None, None)
    return bool(first_us and last_us and coverage_of(data).has_long_gap(first_us, last_us))


@per_cluster
def _run_index(data: ClusterData, resource: str, kind: FactKind) -> TimeIndex[Fact]:
    return TimeIndex([run.fact for run in with_run_before_logs(data, kind, resource)], lambda fact: fact.span)
