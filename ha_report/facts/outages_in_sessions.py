"""The outages that only the statuses of a pasted session show: those that are over, and since when the last has held."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.model.core import ResourceState, Snapshot, base_name
from ha_report.cluster.model.transcript import ShownStatus, TypedCommand
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.time_bounds import Bounds, at
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.final_status import last_status
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import was_on
from ha_report.history.settings.model import Kind, Position, SettingKey
from ha_report.history.settings.order import position_in_session
from ha_report.history.statuses import ClusterStatus, shown_resources, statuses
from ha_report.history.transcripts import transcripts_of, was_shut_down


def outages_in_session(data: ClusterData, name: str) -> list[Fact]:
    """Return the outages of a service that are over, and whose reason a status shows."""
    return _outages_by_resource(data).get(name, [])


@per_cluster
def _outages_by_resource(data: ClusterData) -> dict[str, list[Fact]]:
    if not transcripts_of(data):
        return {}
    recorded = {result.resource for result in history_of(data).results}  # their operations tell it better
    by_resource: dict[str, list[tuple[ClusterStatus, list[ResourceState]]]] = {}
    for status in statuses(data):
        for name, rows in shown_resources(status).items():
            by_resource.setdefault(name, []).append((status, rows))
    return {
        name: list(_outages(data, name, shown))
        for name, shown in by_resource.items()
        if is_user_service(data, name) and name not in recorded and name not in multi_node_resources(data)
    }


def _outages(data: ClusterData, name: str, shown: list[tuple[ClusterStatus, list[ResourceState]]]) -> Iterator[Fact]:
    """Yield an outage for each series of statuses that show a service stopped, between two that show it running."""
    ran_us = None  # the last status that showed it running
    stopped_us = None  # the last status that showed it stopped
    outage = None  # the one that has begun, and not yet ended
    for status, rows in shown:
        if any(row.runs for row in rows):
            if outage:
                yield outage._replace(end=Bounds(stopped_us, status.time_us))
            ran_us, outage = status.time_us, None
        elif outage:
            stopped_us = status.time_us
        elif ran_us and status.time_us and (cause := _cause_of_stop(data, status, name)):
            stopped_us = status.time_us
            begin = Bounds(ran_us, stopped_us)
            outage = Fact(FactKind.DOWN, begin, None, name, specifics=cause, sources=(status.source,))


def _cause_of_stop(data: ClusterData, status: ClusterStatus, name: str) -> StopCause | None:
    """Return why `status` shows `name` stopped.  Without a reason, it may just have been on its way to another node."""
    position = position_in_session(data, status.source) or Position(status.order_us, 1)
    if was_on(data, SettingKey(Kind.DISABLED, name), position):
        return StopCause.DISABLED
    snapshot = status.snapshot
    are_others_down = all(was_shut_down(data, snapshot, node.name) for node in snapshot.nodes if node.is_offline)
    if snapshot.cluster.quorum is False and are_others_down:
        return StopCause.NO_QUORUM
    return None


def until_last_status(outage: Fact, shown_us: int) -> tuple[Fact, Fact]:
    """Split an `outage` that later commands may have ended: certain up to the status at `shown_us`, and then unseen."""
    return outage._replace(end=Bounds(shown_us, None)), outage._replace(kind=FactKind.UNSEEN, begin=at(shown_us))


@per_cluster
def stopped_since_us(data: ClusterData) -> dict[str, int]:
    """Return since when the statuses of a session have shown each resource stopped, up to the last one.

    The search goes back from there.  It ends at two statuses that are far apart, or at a command that may stop a
    service, as the resource may have run in between.
    """
    last = last_status(data)
    transcript = transcripts_of(data).get(last.snapshot.file) if last else None
    if last is None or last.time_us is None or transcript is None:
        return {}
    since_us: dict[str, int] = {}
    stopped = _stopped_resources(last.snapshot)
    later_us = last.time_us
    for step in reversed([step for step in transcript.steps if step.source < last.source]):
        if isinstance(step, TypedCommand) and step.interrupts:
            break
        if isinstance(step, ShownStatus):
            time_us = step.snapshot.time_us
            if time_us is None or step.is_one_sided or later_us - time_us > CAUSE_TO_EFFECT:
                break
            stopped &= _stopped_resources(step.snapshot)
            since_us |= dict.fromkeys(stopped, time_us)
            later_us = time_us
    return since_us


def _stopped_resources(status: Snapshot) -> set[str]:
    stopped = {base_name(row.id) for row in status.resources if row.role == "Stopped"}
    return stopped - {base_name(row.id) for row in status.resources if row.runs}
