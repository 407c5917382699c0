"""Decides whether an error message is obsolete, because the cluster recovered later or was still being set up."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import START_OF_TIME, cluster_events, events_of, timed_events_of
from ha_report.cluster.model.changes import ADDED
from ha_report.cluster.model.core import FALSE, Event, OcfRc, Source, base_name
from ha_report.cluster.time_tolerances import LONG_TRANSITION, SHUTDOWN_DELAY
from ha_report.common.time_bounds import is_later, is_same_or_later, last_of
from ha_report.common.times import microseconds
from ha_report.history.changes.of_settings import changes_of_setting, configuration_changes
from ha_report.history.final_resources import final_resources
from ha_report.history.model import Membership
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import all_run_intervals
from ha_report.results.finding import Finding


class _Recoveries(NamedTuple):
    """The last signs that the cluster works, by resource; None stands for any resource."""

    times_us: dict[str | None, int]  # the time of the last start or promotion
    lines: dict[tuple[str | None, str], int]  # the line number of the last one in each file
    healthy_us: int  # the last time that the cluster was healthy; earlier errors are obsolete


def cluster_recovered_after(
    data: ClusterData, source: Source, time_us: int | None, resource: str | None = None
) -> bool:
    """Say whether the cluster kept working after the line `source`, logged at `time_us`.

    Any of these is enough:
    - It started or promoted `resource` (None: any resource) later in the same file, or at a later time.
    - It ended a transition more than `LONG_TRANSITION` later.
    - A later snapshot lists resources, and nothing is down at the end of the files.
    """
    last, name = _last_recoveries(data), resource and base_name(resource)
    if last.lines.get((name, source.file), 0) > source.line:
        return True
    return time_us is not None and max(last.times_us.get(name, START_OF_TIME), last.healthy_us) > time_us


def cluster_has_worked(data: ClusterData) -> bool:
    """Say whether the files show the cluster at work: a start, a status in which nothing is down, or minutes of routine."""
    last = _last_recoveries(data)
    first_us = next((event.time_us for event in cluster_events(data)), None)
    return None in last.times_us or last.healthy_us > (first_us or START_OF_TIME)


def cluster_recovered_after_finding(data: ClusterData, finding: Finding) -> bool:
    """Say whether the cluster kept working after the first line that a finding quotes."""
    time_us = None if finding.time is None else microseconds(finding.time)
    return any(cluster_recovered_after(data, Source(line.file, line.line), time_us) for line in finding.evidence[:1])


def is_node_accounted_for(data: ClusterData, event: Event) -> bool:
    """Say whether the error `event` about a peer is obsolete, as the peer came back or was shut down on request.

    If the event reports the loss of the DC without naming it, any node counts whose final shutdown lies within
    `SHUTDOWN_DELAY` of the event.
    """
    nodes = history_of(data).nodes
    if event.time_us is None:
        return False
    if is_about_unnamed_dc(event):
        ends = (periods[-1] for periods in nodes.values() if periods and periods[-1].state == Membership.SHUT_DOWN)
        return any(abs(end.begin_us - event.time_us) <= SHUTDOWN_DELAY for end in ends if end.begin_us is not None)
    if event.node is None or event.node == event.writer:
        return False
    periods = nodes.get(event.node)
    if not periods:
        return False
    last = periods[-1]
    return last.state == Membership.SHUT_DOWN or (
        last.state == Membership.ONLINE and is_later(last.begin_us, event.time_us)
    )


def is_cured_by_change(data: ClusterData, event: Event) -> bool:
    """Say whether `event` complains of having no fence device, and one was added later or fencing was turned off."""
    if event.kind != "setup-no-fencing" or event.time_us is None:
        return False
    return is_same_or_later(_fencing_settled_us(data), event.time_us)


@per_cluster
def _fencing_settled_us(data: ClusterData) -> int | None:
    """Return when a fence device was last added, or fencing last turned off; None if neither happened."""
    switches = changes_of_setting(data, "property stonith-enabled", "property fencing-enabled").get("", [])
    times = [change.time_us for change in switches if (change.after or "").lower() in FALSE]
    times += [
        change.time_us
        for change in configuration_changes(data)[0]
        if change.effect == ADDED and " stonith:" in f" {change.after}"
    ]
    return max(times, default=None)


def is_about_unnamed_dc(event: Event) -> bool:
    """Say whether `event` reports the loss of the DC without naming the DC; `event.node` may then be the writer."""
    return event.kind == "dc-dead" and event.node in (None, event.writer)


@per_cluster
def _last_recoveries(data: ClusterData) -> _Recoveries:
    """Return the last start or promotion of each resource, and when the cluster was last known to be healthy.

    A request counts for its own resource; only a successful result also counts for "any resource".
    """
    healthy_times = [event.time_us - LONG_TRANSITION for event in events_of(data, "transition-ended") if event.time_us]
    if not final_resources(data).has_outage:
        healthy_times += [snapshot.time_us for snapshot in data.snapshots if snapshot.resources and snapshot.time_us]
    last = _Recoveries({}, {}, max(healthy_times, default=0))
    for event in events_of(data, "operation-result", "action-requested"):
        is_result = event.kind == "operation-result"
        if event.operation in ("start", "promote") and event.resource and (event.rc == OcfRc.OK or not is_result):
            names: list[str | None] = [base_name(event.resource)]
            if is_result:
                names.append(None)
            for name in names:
                last.times_us[name] = last_of(last.times_us.get(name, START_OF_TIME), event.time_us)
                last.lines[name, event.file] = max(last.lines.get((name, event.file), 0), event.line)
    return last


def end_of_set_up(data: ClusterData) -> int | None:
    """Return when the first service started in a cluster that began without a configuration; None if there is no such start."""
    empty_cibs = timed_events_of(data, "cib-empty")
    if not empty_cibs:
        return None
    first = next((run for run in all_run_intervals(data) if is_user_service(data, run.resource)), None)
    if first is not None and empty_cibs[0].time_us <= first.begin_us:
        return first.begin_us
    return None


def is_during_set_up(time_us: int | None, end_us: int | None) -> bool:
    """Say whether `time_us` is no later than `end_us`, the end of the cluster's set-up; False if either is unknown."""
    return time_us is not None and end_us is not None and time_us <= end_us
