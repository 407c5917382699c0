"""The records on standbys and bans that the commands in sudo's log give.  A system log lacks the edits that these make.

sudo logs a command whether or not it succeeds.  So its record is a request, until the stop that it asks for, a status or
a configuration shows the result.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.asked_actions import actions_asked_by
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations, resource_of
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, timed_between, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.software_versions import has_pacemaker, package_version
from ha_report.cluster.time_tolerances import QUICK_RECOVERY, SETTLED, SLOW_COMMAND
from ha_report.common.time_bounds import Bounds, at, within
from ha_report.history.changes.of_settings import configuration_changes
from ha_report.history.changes.sudo_commands import sudo_commands
from ha_report.history.settings.constraints import signs_in_runs
from ha_report.history.settings.from_commands import last_shown_us, requested_constraint
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import Kind, Origin, Position, SettingKey, SettingRecord
from ha_report.history.settings.of_actions import records_of_action, without_unexpired_lifetime
from ha_report.history.settings.order import logged, placed_statuses
from ha_report.knowledge.actions import Action, Verb

_KINDS = (Kind.STANDBY, Kind.BAN)


class _Request(NamedTuple):
    """One thing that a command asked for."""

    action: Action
    command: Change


@per_cluster
def sudo_records(data: ClusterData) -> list[SettingRecord]:
    """Return the requests in sudo's log, and the lines that show one to have had its effect, or to be over."""
    records = []
    for request in _with_parents_resolved(data, _requests(data)):
        for record in _records_of(data, request):
            records += _with_effect(data, record) if record.value else [_as_done(record)]
        records += _lifted_from_before_the_log(data, request)
    return [*records, *_runs_despite_bans(data, records)]


def _requests(data: ClusterData) -> list[_Request]:
    """Return what the commands asked for, in order of time, until a log begins to show the edits themselves."""
    edits = (change for change in configuration_changes(data)[0] if change.since_us is None and change.subject)
    until_us = min((edit.time_us for edit in edits), default=END_OF_TIME) - SLOW_COMMAND
    requests = []
    for command in sorted(sudo_commands(data), key=lambda command: command.time_us):
        for asked in actions_asked_by(command) if command.time_us < until_us else ():
            action = without_unexpired_lifetime(asked, command.time_us, last_shown_us(data))
            is_plain = action.verb is not Verb.BAN or _is_lasting_ban(data, action, command)
            if is_plain and (action.node is None or action.node in _node_names(data)):
                requests.append(_Request(_with_node_of_ban(data, action, command.time_us), command))
    return requests


def _is_lasting_ban(data: ClusterData, ban: Action, command: Change) -> bool:
    """Say whether `ban` keeps its resource off the node until somebody clears it.

    A ban from promotion has a name, and one that may have expired a value.  From pcs 0.11 on, which needs Pacemaker 2.1,
    `move` removes its ban by itself.
    """
    if ban.name or ban.value:
        return False
    if command.command_text.split()[:3] != ["pcs", "resource", "move"]:
        return True
    if pcs := package_version(data, "pcs"):
        return pcs < (0, 11)
    return not has_pacemaker(data, 2, 1)


def _records_of(data: ClusterData, request: _Request) -> Iterator[SettingRecord]:
    action, command = request
    for record in records_of_action(action, lineage_of(data)):
        is_about_stranger = record.value and action.resource and not _is_known(data, action.resource)
        if record.key.kind not in _KINDS or record.value is None or is_about_stranger:
            continue
        source = command.sources[0]
        dated = record._replace(position=Position(command.time_us), time=at(command.time_us), source=source)
        if record.value and record.key.kind is Kind.BAN:
            dated = dated._replace(constraint=requested_constraint(dated, action, source))
        yield dated


def _with_node_of_ban(data: ClusterData, action: Action, time_us: int) -> Action:
    """Return `action` with its node.  A ban that names none is from the node on which the resource runs.

    If no log shows that run, it is the only node, if any, that the cluster did not try afterwards.
    """
    if action.verb is not Verb.BAN or action.node or not action.resource:
        return action
    results = _results_of(data, action.resource)
    stops = [each for each in timed_between(results, time_us, time_us + SLOW_COMMAND) if each.operation == "stop"]
    nodes = {stop.node for stop in stops} or _nodes_running(results, time_us)
    if not nodes:
        tried = {each.node for each in timed_between(results, time_us, END_OF_TIME) if each.operation == "start"}
        nodes = {node for node in _node_names(data) if node not in tried}
    return action._replace(node=nodes.pop()) if len(nodes) == 1 else action


def _with_parents_resolved(data: ClusterData, requests: list[_Request]) -> list[_Request]:
    """Return `requests`, with a group or clone that no file shows replaced by what started once its ban was cleared."""
    banned = {action.resource for action, _ in requests if action.verb is Verb.BAN}
    members = {}
    for action, command in requests:
        if action.verb is Verb.CLEAR_BANS and action.resource in banned and not _is_known(data, action.resource):
            start = _awaited_start(data, timed_events_of(data, "operation-result"), action.node, command.time_us)
            if start:
                members[action.resource] = start.base_resource
    return [
        _Request(action._replace(resource=members.get(action.resource, action.resource)), command)
        for action, command in requests
    ]


def _with_effect(data: ClusterData, request: SettingRecord) -> list[SettingRecord]:
    """Return `request` for a standby or a ban as a logged change if a stop follows; nothing if what ran there runs on."""
    key, time_us = request.key, request.position.time_us
    results = _results_of(data, key.resource) if key.resource else _results_by_node(data).get(key.node, [])
    for result in timed_between(results, time_us, time_us + SETTLED):
        if (result.operation, result.node) == ("stop", key.node):
            return [request._replace(origin=Origin.LOG, time=within(time_us, result.time_us))]
    later = (each for each in timed_between(results, time_us, END_OF_TIME) if each.node == key.node)
    following = next((each for each in later if each.time_us > time_us + SETTLED), None)
    is_still_checked = following is not None and following.operation == "monitor" and bool(following.interval_ms)
    return [] if is_still_checked else [request]


def _as_done(release: SettingRecord) -> SettingRecord:
    """Return `release` as a logged change.

    If a later status shows the standby or ban, that does not mean that the command failed, as it would in a paste:
    somebody may have set it anew on another node, or without sudo.
    """
    return release._replace(origin=Origin.LOG, holders=() if release.key.kind is Kind.STANDBY else release.holders)


def _lifted_from_before_the_log(data: ClusterData, request: _Request) -> list[SettingRecord]:
    """Return the end of a standby or a ban of which the only sign is that a waiting resource started once it was lifted."""
    action, command = request
    is_standby = action.name == "standby" and action.resumes
    if not (is_standby or action.verb in (Verb.CLEAR_BANS, Verb.REMOVE_CONSTRAINT)):
        return []
    results = _results_of(data, action.resource) if action.resource else timed_events_of(data, "operation-result")
    start = _awaited_start(data, results, action.node, command.time_us)
    if start is None or start.node is None:
        return []
    if is_standby:
        key = SettingKey(Kind.STANDBY, node=start.node)
    elif any(each.node == start.node and each.rc for each in _since_last_run(data, start)):  # a failure had closed it
        return []
    else:
        resource = action.resource or start.base_resource
        key = SettingKey(Kind.BAN, resource, start.node, action.name or f"cli-ban-{resource}-on-{start.node}")
    record = SettingRecord(key, False, Position(command.time_us - 1), Origin.LOG, at(command.time_us))
    return [record._replace(source=command.sources[0], is_change=True)]


def _awaited_start(data: ClusterData, results: list[TimedEvent], node: str | None, time_us: int) -> TimedEvent | None:
    """Return the start among `results` that followed a command at `time_us`, if the cluster had been idle until then."""
    starts = (each for each in timed_between(results, time_us, time_us + SETTLED) if each.operation == "start")
    start = next((each for each in starts if each.rc == 0 and node in (None, each.node)), None)
    if start is None:
        return None
    work = timed_events_of(data, "operation-result", "node-state", "membership")
    return None if timed_between(work, time_us - QUICK_RECOVERY, time_us) else start


def _since_last_run(data: ClusterData, start: TimedEvent) -> Iterator[TimedEvent]:
    """Yield the starts, stops and checks of the resource of `start` since its previous good start, the latest first."""
    for result in reversed(timed_between(_results_of(data, start.base_resource), 0, start.time_us - 1)):
        if result.operation == "start" and result.rc == 0:
            return
        if result.operation != "monitor" or result.interval_ms:
            yield result


def _runs_despite_bans(data: ClusterData, records: list[SettingRecord]) -> Iterator[SettingRecord]:
    """Yield the starts and statuses that show a ban among `records` to be gone, as when root has cleared it without sudo."""
    bans = dict.fromkeys(record.key for record in records if record.value and record.key.kind is Kind.BAN)
    for placed in placed_statuses(data) if bans else ():
        yield from (sign for sign in signs_in_runs(data, placed) if sign.key in bans)
    for key in bans:
        for result in _results_of(data, str(key.resource)):
            if (result.operation, result.node) == ("start", key.node):
                sign = logged(key, Bounds(None, result.time_us), Source(result.file, result.line), value=False)
                yield sign._replace(origin=Origin.SIGN)


def _nodes_running(results: list[TimedEvent], time_us: int) -> set[str | None]:
    """Return the node of the last start before `time_us`, unless that failed or a stop followed."""
    for result in reversed(timed_between(results, 0, time_us)):
        if result.operation in ("start", "stop"):
            return {result.node} if result.operation == "start" and result.rc == 0 else set()
    return set()


def _is_known(data: ClusterData, resource: str | None) -> bool:
    """Say whether a configuration, a status or a result has `resource`, which may be a group or a clone."""
    if resource is None:
        return False
    is_parent = len(lineage_of(data).members(resource)) > 1
    is_shown = any(base_name(row.id) == resource for snapshot in data.snapshots for row in snapshot.resources)
    return is_parent or is_shown or resource_of(data, resource) is not None or bool(_results_of(data, resource))


@per_cluster
def _node_names(data: ClusterData) -> set[str]:
    """Return the nodes that any file names.  `data.nodes` is made from the settings, so it cannot be asked yet."""
    names = {node.name for snapshot in data.snapshots for node in snapshot.nodes}
    names |= {*configuration.nodes for configuration in configurations(data)}
    return names | {event.node for event in events_of(data, "operation-result", "node-state") if event.node}


@per_cluster
def _results_of(data: ClusterData, resource: str) -> list[TimedEvent]:
    """Return the logged results of `resource` and its members, in order of time."""
    results = [*_results_by_resource(data).get(name, ()) for name in lineage_of(data).members(resource)]
    return sorted(results, key=lambda result: result.time_us)


@per_cluster
def _results_by_resource(data: ClusterData) -> dict[str, list[TimedEvent]]:
    return grouped(timed_events_of(data, "operation-result"), lambda result: result.base_resource)


@per_cluster
def _results_by_node(data: ClusterData) -> dict[str | None, list[TimedEvent]]:
    return grouped(timed_events_of(data, "operation-result"), lambda result: result.node)
