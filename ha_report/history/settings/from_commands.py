"""The records that typed commands give: requests, until an output shows the result.

A *record* is what one source reports of a setting, such as standby or a ban. An `Action` is one thing that a command
asks of the cluster; a command may have several.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, failed_by_resource
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import PROMOTED, Snapshot, Source, base_name
from ha_report.cluster.model.transcript import ShownStatus, TypedCommand
from ha_report.cluster.software_versions import accepts
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import microseconds
from ha_report.history.settings.clean_ups import keys_erased_with_history, keys_spared_by
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import Kind, Position, SettingRecord
from ha_report.history.settings.of_actions import CONSTRAINT_KINDS, records_of_action, without_unexpired_lifetime
from ha_report.history.settings.order import placed_statuses, position_in_session
from ha_report.history.transcripts import transcripts_of
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form


def requests_of(data: ClusterData, *kinds: Kind) -> list[SettingRecord]:
    """Return the requests in `data` on settings of the `kinds`."""
    return [record for record in _all_requests(data) if record.key.kind in kinds]


@per_cluster
def _all_requests(data: ClusterData) -> list[SettingRecord]:
    requests: list[SettingRecord] = []
    for transcript in transcripts_of(data).values():
        present: ShownStatus | None = None  # the last status, until a command may have moved something
        for step in transcript.steps:
            if isinstance(step, ShownStatus):
                present = step
            elif isinstance(step, TypedCommand):
                snapshot = present.snapshot if present else None
                for action in _actions_of(data, step):
                    requests += _requests(data, step, _with_current_node(data, step, action, snapshot), present)
                present = None
    return requests


def _actions_of(data: ClusterData, command: TypedCommand) -> Iterator[Action]:
    """Yield what `command` does with the tools of this cluster, up to the end of the files."""
    for action in command.actions:
        if action.verb is not Verb.END_STANDBY or accepts(data, Form.CRM_ONE_STANDBY):
            yield without_unexpired_lifetime(action, command.earliest_us, last_shown_us(data))


@per_cluster
def last_shown_us(data: ClusterData) -> int | None:
    """Return the latest time of a log or a status; None if a status without a time may be later."""
    times = [status.time_us for status, _ in placed_statuses(data)]
    if times and times[-1] is None:
        return None
    return max(filter(None, (*times, data.window_us[1])), default=None)


def _with_current_node(data: ClusterData, command: TypedCommand, action: Action, status: Snapshot | None) -> Action:
    """Return `action`, giving a ban without a node the node on which `status` shows the resource.

    The ban is unchanged if the resource failed between that status and `command`, and so may have moved.
    """
    if action.verb is not Verb.BAN or action.node or not action.resource or status is None:
        return action
    group = lineage_of(data).members(lineage_of(data).levels(action.resource)[-1])
    failed = (operation for name in group for operation in failed_by_resource(data).get(name, ()))
    since_us, until_us = command.earliest_us or END_OF_TIME, command.latest_us or END_OF_TIME
    if any(operation.time and since_us < microseconds(operation.time) <= until_us for operation in failed):
        return action
    members = set(lineage_of(data).members(action.resource))
    rows = [row for row in status.resources if row.runs and base_name(row.id) in members]
    nodes = {row.node for row in rows if row.role in PROMOTED} or {row.node for row in rows}
    return action._replace(node=nodes.pop()) if len(nodes) == 1 else action


def _requests(
    data: ClusterData, command: TypedCommand, action: Action, status: ShownStatus | None
) -> Iterator[SettingRecord]:
    """Yield the records for `action`, with the position, time and line of the `command` that asked for the action.

    `status` is the one just before `command`, if there is one.
    """
    position = position_in_session(data, command.source) or Position(END_OF_TIME)
    time = Bounds(command.earliest_us, command.latest_us)
    spared = keys_spared_by(data, action)
    requests = list(records_of_action(action, lineage_of(data)))
    if status and requests:
        erased = keys_erased_with_history(data, action, [request.key for request in requests], status)
        requests += [requests[0]._replace(key=key) for key in erased]
    for request in requests:
        if request.key in spared:
            continue
        record = request._replace(position=position, time=time, source=command.source, command=command)
        record = record._replace(spared=record.spared | spared)
        if record.value and record.key.kind in CONSTRAINT_KINDS:
            record = record._replace(constraint=requested_constraint(record, action, command.source))
        yield record


def requested_constraint(record: SettingRecord, action: Action, source: Source) -> Constraint:
    """Return the constraint that the command at `source` creates by `action`, in the crm shell's syntax."""
    kind, resource, node, name = record.key
    role = "role=Promoted " if action.name == "Promoted" else ""
    score, short_score = ("-INFINITY", "-inf") if kind is Kind.BAN else ("INFINITY", "inf")
    text = f"location {name} {resource} {role}{short_score}: {node}"
    return Constraint(name or None, "location", score, text, (str(resource),), node or None, source, not node)
