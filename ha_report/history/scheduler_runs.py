"""Groups the scheduler's planned actions by scheduler run.  Each run plans one transition."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import TimeIndex, timed_events_of
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import ROUNDING


class SchedulerRun(NamedTuple):
    """What one run of the scheduler planned, according to one log."""

    begin_us: int
    end_us: int
    resources: frozenset[str]  # those with an action that can be carried out


def runs_at(data: ClusterData, time_us: int) -> list[SchedulerRun]:
    """Return the runs that logged a plan at `time_us`: one for each log, or several if a log has whole seconds."""
    return _runs(data).overlapping(time_us, time_us)


@per_cluster
def _runs(data: ClusterData) -> TimeIndex[SchedulerRun]:
    events = timed_events_of(data, "action-planned", "transition-calculated")
    runs = []
    for log in grouped(events, lambda event: (event.file, event.writer)).values():
        for lines in in_runs(sorted(log, key=lambda event: event.line), _is_of_run):
            resources = frozenset(line.base_resource for line in lines if _is_runnable_action(line))
            runs.append(SchedulerRun(lines[0].time_us, lines[-1].time_us, resources))
    return TimeIndex(runs, lambda run: (run.begin_us, run.end_us))


def _is_of_run(lines: list[TimedEvent], event: TimedEvent) -> bool:
    """Say whether `event` continues the `lines` of a run.  An excerpt may lack the line that ends the run."""
    return lines[-1].kind == "action-planned" and 0 <= event.time_us - lines[-1].time_us <= ROUNDING


def _is_runnable_action(line: TimedEvent) -> bool:
    return line.kind == "action-planned" and "blocked" not in f"{line.value_text} {line.reason_text}"
