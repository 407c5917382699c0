"""Makes the history's run intervals agree with the facts on lost nodes."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.model import FactKind
from ha_report.facts.of_runs import runs_of
from ha_report.history.model import PeriodCause
from ha_report.history.nodes.absences import absences
from ha_report.history.run_intervals import RunInterval, all_run_intervals
from ha_report.history.time_bounds import last_of


def corrected_run_intervals(data: ClusterData) -> list[RunInterval]:
    """Return the history's run intervals, each with an end that lies within the bounds of its fact."""
    ends = _corrected_ends(data)
    corrected = []
    for run in all_run_intervals(data):
        if end_us := ends.get((run.resource, run.end_us)):
            corrected.append(run._replace(end_us=max(end_us, run.begin_us)))
        else:
            corrected.append(run)
    return corrected


@per_cluster
def _corrected_ends(data: ClusterData) -> dict[tuple[str, int | None], int]:
    """Map a resource and the time at which its node was lost to the nearest time at which it can have stopped.

    The history ends a run when contact is lost, but a node whose corosync died keeps its services until it is fenced.
    """
    if not absences(data):
        return {}
    by_resource = runs_of(data, FactKind.RAN)
    ends: dict[tuple[str, int | None], int] = {}
    for run in (run for runs in by_resource.values() for run in runs):
        after, end = run.after, run.fact.end
        if after and after.begin_us and after.cause == PeriodCause.LOST_NODE and end:
            ends[after.resource, after.begin_us] = min(
                last_of(after.begin_us, end.earliest_us), end.latest_us or END_OF_TIME
            )
    return ends
