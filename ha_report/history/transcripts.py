"""The changes that people typed in a pasted session, and what the order of commands and statuses proves.

A *session* is a paste of a terminal, with commands and their outputs; a `Transcript` has them in order. A typed command
has no time of its own, only bounds from the statuses above and below it.
"""

from collections import deque

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.changes import COMMAND, TYPED, Change
from ha_report.cluster.model.core import FALSE, Event, Snapshot, Source
from ha_report.cluster.model.transcript import LostCluster, ShownStatus, Transcript, TypedCommand
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.common.command_effects import SHUTDOWNS, TAKE_NODE_DOWN, Effect
from ha_report.history.nodes.own_views import has_not_joined
from ha_report.knowledge.actions import Verb

_MAX_EARLIER_COMMANDS = 50  # that may have caused a failure


@per_cluster
def transcripts_of(data: ClusterData) -> dict[str, Transcript]:
    """Return the pasted sessions by file."""
    return {file.file: file.facts for file in data.facts if isinstance(file.facts, Transcript)}


def typed_commands(data: ClusterData) -> list[TypedCommand]:
    """Return the commands of all sessions."""
    return [*transcript.commands for transcript in transcripts_of(data).values()]


def fencing_set_by(command: TypedCommand) -> bool | None:
    """Return whether `command` turns fencing on or off; None if it does neither."""
    settings = (action for action in command.actions if action.verb is Verb.SET_PROPERTY)
    values = [action.value or "" for action in settings if action.name in ("stonith-enabled", "fencing-enabled")]
    return values[-1].lower() not in FALSE if values else None


def is_fencing_off_at_end(data: ClusterData) -> bool:
    """Say whether the last typed command on the matter, or else the configuration, turns fencing off."""
    typed = [is_on for command in typed_commands(data) if (is_on := fencing_set_by(command)) is not None]
    return not typed[-1] if typed else fencing_is_off(data)


def change_by(command: TypedCommand) -> Change:
    """Return `command` as a change, dated at the latest possible time; `END_OF_TIME` if there is no limit."""
    return Change(
        command.latest_us or END_OF_TIME,
        COMMAND,
        TYPED,
        command.text.partition(" ")[0].rpartition("/")[2],
        node=command.host,
        user=command.user,
        command=command.text,
        since_us=command.earliest_us,
        resources=(command.resource,) if command.resource else (),
        sources=(command.source,),
    )


@per_cluster
def _statuses_by_line(data: ClusterData) -> dict[Source, ShownStatus]:
    return {status.source: status for transcript in transcripts_of(data).values() for status in transcript.statuses}


def earlier_snapshots(data: ClusterData) -> list[Snapshot]:
    """Return the dated statuses of sessions that later ones have replaced.

    A session gives none if its last status is only an excerpt: the earlier states would seem to last.  It also gives
    none if its last status has no time and shows something down: the outage would seem to date from an earlier status.
    """
    snapshots = []
    for transcript in transcripts_of(data).values():
        statuses = transcript.statuses
        if statuses and _is_whole(statuses[-1].snapshot) and not _is_undated_outage(statuses[-1].snapshot):
            earlier = (status.snapshot for status in statuses if status.is_outdated and not status.is_one_sided)
            snapshots += [snapshot for snapshot in earlier if snapshot.time_us]
    return snapshots


def replaced_failure_lines(data: ClusterData) -> set[Source]:
    """Return the lines of the failed actions in those statuses of the sessions in `data` that later ones have replaced."""
    lines: set[Source] = set()
    for transcript in transcripts_of(data).values():
        for status in transcript.statuses:
            if status.is_outdated:
                lines.update(status.failures)
    return lines


def _is_whole(snapshot: Snapshot) -> bool:
    has_nodes = bool(snapshot.nodes) and all(node.state for node in snapshot.nodes)
    return has_nodes and not (snapshot.lacks_resources or snapshot.is_cut_off or has_not_joined(snapshot))


def _is_undated_outage(snapshot: Snapshot) -> bool:
    if snapshot.time_us is not None:
        return False
    return any(node.is_offline for node in snapshot.nodes) or not all(row.runs for row in snapshot.resources)


def ends_without_time(data: ClusterData) -> bool:
    """Say whether the last status of a session has no time, and so is later than any that the session shows."""
    last = (status for transcript in transcripts_of(data).values() for status in transcript.statuses[-1:])
    return any(status.snapshot.time_us is None for status in last) and not any(each.time_us for each in data.snapshots)


@per_cluster
def open_commands(data: ClusterData) -> list[TypedCommand]:
    """Return the commands that follow the last status of a session, so that no output shows the result."""
    commands: list[TypedCommand] = []
    for file, transcript in transcripts_of(data).items():
        lines = [status.source.line for status in transcript.statuses]
        lines += [snapshot.line for snapshot in data.snapshots if snapshot.file == file and snapshot.shows_state]
        commands += [command for command in transcript.commands if lines and command.source.line > max(lines)]
    return commands


@per_cluster
def nodes_being_started(data: ClusterData) -> frozenset[str]:
    """Return the nodes that the last status in `data` shows offline, and on which the cluster may have been started since."""
    offline = {node.name for snapshot in data.snapshots[-1:] for node in snapshot.nodes if node.is_offline}
    started: set[str] = set()
    for command in open_commands(data):
        if command.effect is Effect.START:
            started.update(command.nodes or offline)
        elif command.effect in TAKE_NODE_DOWN:
            started.difference_update(command.nodes)
    return frozenset(started & offline)


def ends_with_interruption(data: ClusterData) -> bool:
    """Say whether a session may have taken a node or a service down with no later status to show the effect."""
    without_status = (each for each in transcripts_of(data).values() if not each.statuses and not data.snapshots)
    commands = [*open_commands(data), *(command for transcript in without_status for command in transcript.commands)]
    return any(command.interrupts for command in commands)


def is_harmless_in_session(data: ClusterData, event: Event) -> bool:
    """Say whether the undated message `event` is in a session's output that was expected, or no longer holds."""
    transcript = transcripts_of(data).get(event.file)
    return transcript is not None and event.time_us is None and event.line in transcript.harmless_lines


def lost_clusters(data: ClusterData) -> list[LostCluster]:
    """Return the status commands that end a session and unexpectedly found no cluster."""
    return [transcript.lost_cluster for transcript in transcripts_of(data).values() if transcript.lost_cluster]


def present_departure(data: ClusterData, node: str) -> TypedCommand | None:
    """Return the typed command that took down `node`, if offline at the end of a session."""
    return departure_command(data, data.snapshots[-1], node) if data.snapshots else None


def departure_command(data: ClusterData, snapshot: Snapshot, node: str) -> TypedCommand | None:
    """Return the typed command that took down `node`, if offline in `snapshot`."""
    status = _statuses_by_line(data).get(Source(snapshot.file, snapshot.line))
    return status.departures.get(node) if status else None


def was_shut_down(data: ClusterData, snapshot: Snapshot, node: str) -> bool:
    """Say whether `node` is offline in `snapshot` because of a typed cluster stop or reboot."""
    command = departure_command(data, snapshot, node)
    return command is not None and command.effect in SHUTDOWNS


@per_cluster
def commands_before_failures(data: ClusterData) -> dict[Source, tuple[TypedCommand, ...]]:
    """Return, by the line of each failed action, the last commands typed above that status, the latest first."""
    by_line: dict[Source, tuple[TypedCommand, ...]] = {}
    for transcript in transcripts_of(data).values():
        commands: deque[TypedCommand] = deque(maxlen=_MAX_EARLIER_COMMANDS)
        for step in transcript.steps:
            if isinstance(step, ShownStatus):
                by_line |= dict.fromkeys(step.failures, tuple(commands))
            elif isinstance(step, TypedCommand):
                commands.appendleft(step)
    return by_line
