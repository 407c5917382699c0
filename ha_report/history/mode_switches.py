"""Settings that are on or off over time, such as standby and maintenance mode: when they were switched, and by which line."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import properties_of, property_source
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, logged_by, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import DELETED, SETTING, Change
from ha_report.cluster.model.core import TRUE, Source
from ha_report.cluster.nodes.membership_changes import label_for_node_id, node_names
from ha_report.cluster.time_tolerances import CLOCK_SKEW, NEW_MEMBERSHIP
from ha_report.history.changes.configuration import configuration_history
from ha_report.history.changes.revisions import saved_configurations
from ha_report.history.model import BanCause, NodePeriod
from ha_report.history.time_bounds import UNKNOWN_TIME, Bounds, at, is_later, is_same_or_later, last_of, within


class SwitchObservation(NamedTuple):
    """The value of an on/off setting, according to a log line or a status."""

    is_on: bool
    time: Bounds  # when it was switched; a status gives only an upper bound
    source: Source | None
    is_change: bool = False  # it shows that the switch was the other way before
    ban_cause: BanCause | None = None  # only if the setting is a ban


class SwitchedOnPeriod(NamedTuple):
    """A period in which a setting was on."""

    begin: Bounds
    end: Bounds | None
    sources: tuple[Source, ...]
    ban_cause: BanCause | None = None


def switch_in_status(
    time_us: int | None, source: Source | None, *, is_on: bool, ban_cause: BanCause | None = None
) -> SwitchObservation:
    """Return the observation of a setting in a status."""
    return SwitchObservation(is_on, Bounds(None, time_us), source, ban_cause=ban_cause)


def switch_in_change(change: Change, *, is_on: bool) -> SwitchObservation:
    """Return the observation of a setting in a change of the configuration."""
    time = at(change.time_us) if change.since_us is None else within(change.since_us, change.time_us)
    return SwitchObservation(is_on, time, next(iter(change.sources), None), is_change=True)


def switched_on_periods(observations: Iterable[SwitchObservation]) -> list[SwitchedOnPeriod]:
    """Return when a setting was on.  A status taken just after a change may not reflect it yet, and is ignored."""
    periods: list[SwitchedOnPeriod] = []
    last: SwitchObservation | None = None
    for observation in sorted(
        observations, key=lambda item: (item.time.latest_us or END_OF_TIME, item.time.earliest_us is None)
    ):
        is_on = bool(periods) and periods[-1].end is None
        if last and observation.is_on != is_on and _is_stale_status(observation, last):
            continue
        time = within(last_of(observation.time.earliest_us, last and last.time.latest_us), observation.time.latest_us)
        sources = (observation.source,) if observation.source else ()
        if observation.is_on and not is_on:
            periods.append(SwitchedOnPeriod(time, None, sources, observation.ban_cause))
        elif is_on and not observation.is_on:
            periods[-1] = periods[-1]._replace(end=time, sources=(*periods[-1].sources, *sources))
        elif last is None and observation.is_change:
            periods.append(SwitchedOnPeriod(UNKNOWN_TIME, time, sources))
        last = observation
    return periods


def _is_stale_status(observation: SwitchObservation, last: SwitchObservation) -> bool:
    is_status, was_logged = observation.time.earliest_us is None, last.time.earliest_us is not None
    return (
        is_status
        and was_logged
        and observation.time.latest_us is not None
        and is_same_or_later(last.time.latest_us, observation.time.latest_us - CLOCK_SKEW)
    )


@per_cluster
def configuration_changes(data: ClusterData) -> tuple[list[Change], int | None]:
    """Return the changes of the configuration, and when it got its first resources."""
    if not events_of(data, "cib-diff") and len(saved_configurations(data)) <= 1:
        return [], None
    return configuration_history(data)


@per_cluster
def changes_of_setting(data: ClusterData, *names: str) -> dict[str, list[Change]]:
    """Return the changes of a setting, which is named as in the crm shell, by the node or resource that has it."""
    changes = (change for change in configuration_changes(data)[0] if change.kind == SETTING and change.name in names)
    return grouped(changes, lambda change: change.subject)


@per_cluster
def node_with_id(data: ClusterData, node_id: str) -> str:
    """Return the name of the node that a change gives only by its id; if nothing shows it, a label."""
    if name := node_names(data).get(node_id):
        return name
    changes = changes_of_setting(data, "attributes standby").get(node_id, ())
    switched_us = next((switch.time.latest_us for switch in switches_in_changes(changes) if switch.is_on), None)
    names = _newly_in_standby(data, switched_us) - set(node_names(data).values()) if switched_us else set()
    return names.pop() if len(names) == 1 else label_for_node_id(node_id)


def _newly_in_standby(data: ClusterData, time_us: int) -> set[str]:
    """Return the nodes that the scheduler first shows in standby right after a time."""
    lines = [event for event in timed_events_of(data, "online-status") if event.value == "standby"]
    earlier = {line.node for line in lines if line.time_us < time_us - CLOCK_SKEW}
    prompt = (line.node for line in lines if abs(line.time_us - time_us) <= CLOCK_SKEW)
    return {node for node in prompt if node and node not in earlier}


def switches_in_changes(changes: Iterable[Change], on: Iterable[str] = TRUE) -> Iterator[SwitchObservation]:
    """Yield an observation for each change; the setting is on if its value is in `on`."""
    for change in changes:
        was_on = change.before is not None and change.before.lower() in on
        is_on = change.effect != DELETED and change.after is not None and change.after.lower() in on
        yield switch_in_change(change, is_on=is_on)._replace(is_change=was_on != is_on)


@per_cluster
def cluster_maintenance(data: ClusterData) -> list[SwitchedOnPeriod]:
    """Return when the whole cluster was in maintenance mode."""
    observations = list(switches_in_changes(changes_of_setting(data, "property maintenance-mode").get("", ())))
    if properties := properties_of(data):
        is_on = properties.get("maintenance-mode", "").lower() in TRUE
        matches_last_change = any(observation.is_on == is_on for observation in observations[-1:])
        source = property_source(data, "maintenance-mode")
        if not matches_last_change:
            observations.append(switch_in_status(data.window_us[1], source, is_on=is_on))
    return switched_on_periods(observations)


def was_in_maintenance(data: ClusterData, time_us: int) -> bool:
    """Say whether the cluster was surely in maintenance mode at a time."""
    return any(
        not is_later(span.begin.latest_us, time_us)
        and (span.end is None or is_same_or_later(span.end.earliest_us, time_us))
        for span in cluster_maintenance(data)
    )


def left_resources_running(data: ClusterData, shutdown: NodePeriod) -> bool:
    """Say whether a node's cluster ended without stopping its resources, as in maintenance mode."""
    time_us = shutdown.begin_us
    if time_us is None:
        return False
    reports = logged_by(data, shutdown.node, time_us - NEW_MEMBERSHIP, time_us + CLOCK_SKEW, "left-running")
    return bool(reports) or was_in_maintenance(data, time_us)
