"""Merges the changes from all sources into one list, and links each change to the sudo command behind it."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import islice
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import (
    BOOT,
    CHANGED,
    COMMAND,
    CONFIGURATION_KINDS,
    CONSTRAINT,
    EDITORS,
    FILE,
    KERNEL,
    PACKAGE,
    RULE,
    TICKET,
    Change,
)
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ONE_MOMENT, SLOW_COMMAND
from ha_report.common.times import SECOND
from ha_report.history.changes.last_edits import unlogged_edits
from ha_report.history.changes.machines import node_changes
from ha_report.history.changes.of_settings import configuration_changes, node_with_id
from ha_report.history.changes.tickets_and_dates import rule_date_changes, ticket_changes
from ha_report.history.later_recovery import end_of_set_up
from ha_report.history.run_intervals import all_run_intervals

_CIB_TOOLS = frozenset("crm pcs cibadmin crm_resource crm_attribute crm_standby crm_ticket crm_shadow booth".split())
_PACKAGE_TOOLS = frozenset("apt apt-get aptitude dpkg dnf yum rpm zypper".split())
_BOOT_TOOLS = frozenset({"reboot", "shutdown"})
# These leave the content of a file alone.
_ATTRIBUTE_TOOLS = frozenset("chown chgrp chmod chattr chcon setfacl restorecon".split())
_MAX_RECENT_COMMANDS = 20  # searched for the cause of a change


@per_cluster
def changes_of(data: ClusterData) -> tuple[Change, ...]:
    """Return what was changed in the cluster and on the nodes, in order of time.

    Left out are the cluster's own updates, the changes that set up a new cluster, and modification times of files from
    before the period that the input covers.
    """
    cib_changes, first_resources_us = configuration_changes(data)
    constraint_edit_times = {change.subject: change.time_us for change in cib_changes if change.kind == CONSTRAINT}
    # A date in a rule counts only if it passed after the last edit of its constraint.
    dates = [
        change
        for change in rule_date_changes(data)
        if change.time_us > constraint_edit_times.get(change.subject, START_OF_TIME)
    ]
    named = (_with_node_name(data, change) for change in cib_changes)
    changes = [*named, *unlogged_edits(data, cib_changes), *ticket_changes(data), *dates, *node_changes(data)]
    if not changes:
        return ()
    begin_us = _input_begin_us(data)
    set_up_us = _end_of_set_up_us(data, first_resources_us)
    relevant = (
        change
        for change in changes
        if change.time_us > set_up_us and (change.kind != FILE or change.time_us >= begin_us)
    )
    return tuple(_merge_with_commands(sorted(relevant, key=lambda change: change.time_us)))


def _with_node_name(data: ClusterData, change: Change) -> Change:
    """Return `change` with the node's name as subject.  Without a CIB, an attribute's change has only the node's id."""
    if change.subject.isdecimal() and change.name_text.startswith("attributes "):
        return change._replace(subject=node_with_id(data, change.subject))
    return change


def _input_begin_us(data: ClusterData) -> int:
    """Return the earliest time that the input covers; older modification times of files are not reported."""
    times = (data.collected_since_us, *(interval.begin_us for interval in all_run_intervals(data)[:1]))
    return min((time_us for time_us in times if time_us is not None), default=END_OF_TIME)


def _end_of_set_up_us(data: ClusterData, first_resources_us: int | None) -> int:
    """Return the time up to which changes belong to the set-up of a new cluster; `START_OF_TIME` if none do.

    `first_resources_us` is when the first resources were added to the configuration.

    - If that is None, `end_of_set_up` decides.
    - If no service ever ran, the set-up ends at `first_resources_us`.
    - If the first service started then or later, the set-up ends with that start.
    - If a service ran before then, the cluster was not new.
    """
    if first_resources_us is None:
        return end_of_set_up(data) or START_OF_TIME
    first = next((interval for interval in all_run_intervals(data) if is_user_service(data, interval.resource)), None)
    if first is None:
        return first_resources_us
    return first.begin_us if first.begin_us >= first_resources_us - SECOND else START_OF_TIME


def _merge_with_commands(changes: Sequence[Change]) -> Iterator[Change]:
    """Return `changes` in order of time, with each sudo command merged into the changes that the command made.

    Example: "sudo vi /etc/hosts" and the modification of /etc/hosts become one change, which has the user, the command
    and the lines of both. A boot also gets the time of its command as `since_us`. A command without a known effect
    stays as a change of its own.
    """
    ordered = sorted(changes, key=_commands_before_effects)
    causes = _commands_behind(ordered)
    merged = [_with_command(change, causes[change]) if change in causes else change for change in ordered]
    linked_commands = set(causes.values())
    return (change for change in sorted(merged, key=lambda change: change.time_us) if change not in linked_commands)


def _commands_behind(changes: Sequence[Change]) -> dict[Change, Change]:
    """Return the sudo command behind each of the ordered `changes` that has one.

    One edit of the configuration has one author.  "pcs resource delete vip" also takes vip out of a group that the
    command does not name.
    """
    commands: dict[str | None, list[Change]] = defaultdict(list)
    causes = {}
    for change in changes:
        if change.kind == COMMAND:
            commands[change.node].append(change)
            continue
        recent = islice(reversed(commands[change.node]), _MAX_RECENT_COMMANDS)
        if fitting := [command for command in recent if _could_have_made(command, change)]:
            # The newest command that is not after the change; if all seem to be after it, the oldest.
            causes[change] = next((each for each in fitting if each.time_us <= _latest_time_us(change)), fitting[-1])
    edits = (change for change in changes if change.kind in CONFIGURATION_KINDS and change.since_us is None)
    for parts in grouped(edits, attrgetter("time_us", "node", "user", "command")).values():
        if command := next((causes[part] for part in parts if part in causes), None):
            causes |= {part: command for part in parts if part not in causes}
    return causes


def _with_command(change: Change, command: Change) -> Change:
    since_us = command.time_us if change.kind in (BOOT, KERNEL) else None
    sources = (*change.sources, *command.sources)
    return change._replace(user=command.user, command=command.command, since_us=since_us, sources=sources)


def _latest_time_us(change: Change) -> int:
    """Return the latest time at which `change` can have been made.

    A file's time may be cut to whole seconds: 10:00:05 then stands for any time up to 10:00:05.999999.
    """
    if change.kind == FILE and change.time_us % SECOND == 0:
        return change.time_us + SECOND - 1
    return change.time_us


def _commands_before_effects(change: Change) -> int:
    """Return the sort key of `change`, with commands a second early.

    Some logs have whole seconds, so that an effect can seem older than its command.
    """
    if change.kind == COMMAND:
        return change.time_us - SECOND
    return change.time_us


def _could_have_made(command: Change, change: Change) -> bool:
    """Say whether the earlier sudo `command` on the same node could have made `change`.

    No command is matched with a change whose time is only a range, with a rule's date that passed, or with a change
    more than `CAUSE_TO_EFFECT` later. Otherwise the kind of change decides which command fits:

    - The configuration or a ticket: a tool such as pcs, at most `ONE_MOMENT` earlier. `SLOW_COMMAND` is allowed if the
      command names what was changed, or if it is not known what was changed.
    - A package: a package manager that names the package or upgrades everything.
    - A boot or a new kernel: reboot, shutdown or "systemctl reboot".
    - A file: a command that names the path, at most `SLOW_COMMAND` earlier unless it is an editor, which may stay open.
      Tools such as chmod cannot have modified the content.
    """
    delay_us = change.time_us - command.time_us
    words = command.command_text.split()
    if change.since_us is not None or change.kind == RULE or delay_us > CAUSE_TO_EFFECT:
        return False
    if change.kind in CONFIGURATION_KINDS or change.kind == TICKET:
        names_subject = not {change.subject, *change.resources}.isdisjoint(words) or _names_setting(words, change)
        max_delay_us = SLOW_COMMAND if names_subject or change.is_unspecified else ONE_MOMENT
        return command.subject in _CIB_TOOLS and delay_us <= max_delay_us
    if change.kind == PACKAGE:
        return _affects_package(command.subject, words, change)
    if change.kind in (BOOT, KERNEL):
        return command.subject in _BOOT_TOOLS or words == ["systemctl", "reboot"]
    # For a file, CHANGED means that it was replaced or got another owner or mode, as opposed to "modified".
    if change.effect != CHANGED and command.subject in _ATTRIBUTE_TOOLS:
        return False
    return change.subject in words and (delay_us <= SLOW_COMMAND or command.subject in EDITORS)


def _affects_package(program: str, words: Sequence[str], change: Change) -> bool:
    """Say whether a command runs a package manager that names the changed package or upgrades the whole system."""
    is_upgrade = any(word.endswith("upgrade") or word in ("up", "dup", "patch", "autoremove") for word in words)
    is_upgrade |= "update" in words and not program.startswith("apt")
    return program in _PACKAGE_TOOLS and (is_upgrade or any(change.subject in word for word in words))


def _names_setting(words: Sequence[str], change: Change) -> bool:
    """Say whether the `words` of a command name the setting of `change`, as "ip=10.0.0.1" does for "params ip"."""
    name = change.name_text.rpartition(" ")[2]
    return any(word.partition("=")[0] == name for word in words)
