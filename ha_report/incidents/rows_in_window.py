"""Chooses the facts, runs and downtimes that --from and --to leave visible.  None is cut at the window's edge."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.history.run_intervals import RunInterval, all_run_intervals
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.results.downtime_row import DowntimeRow
from ha_report.wording.statements import WordedFact, all_facts


def facts_in_window(data: ClusterData) -> tuple[WordedFact, ...]:
    """Return the facts that touch the window or one of the window's incidents, and the causes of such facts."""
    worded = all_facts(data)
    if data.whole is None:
        return worded
    incidents = TimeIndex(incidents_of(data), lambda incident: incident.span)
    causes = {fact.id: fact.follows for fact, _ in worded}
    shown: set[str] = set()
    for fact, _ in worded:
        may_be_in_window = fact.time_us is None or data.asked.meets(*fact.span)
        if may_be_in_window or incidents.touches(*fact.span):
            fact_id: str | None = fact.id
            while fact_id and fact_id not in shown:
                shown.add(fact_id)
                fact_id = causes.get(fact_id)
    return tuple(each for each in worded if each.fact.id in shown)


def runs_in_window(data: ClusterData) -> list[RunInterval]:
    """Return where resources ran at some time in the window."""
    runs = all_run_intervals(data)
    return [run for run in runs if data.asked.meets(run.begin_us, run.end_us or END_OF_TIME)]


def downtimes_in_window(data: ClusterData) -> list[DowntimeRow]:
    """Return the downtimes of resources that touch the window."""
    return [gap for gap in downtime_rows(data) if data.asked.meets(gap.begin_us, gap.end_us or END_OF_TIME)]
