"""Tells the commands that people ran with sudo from those of programs, and finds the ones before a trouble.

A terminal proves a person.  Its absence proves nothing, as `ssh node sudo ...` has none.  Then a command is a program's
if its user is root or hacluster, under which agents run, or if cron had just started a job for that user.
"""

from bisect import bisect_left, bisect_right
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.changes import COMMAND, Change
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import SudoCommand, SystemFacts
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, SLOW_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import end_of_moment
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.changes.sudo_commands import unwrapped
from ha_report.history.operations.failed_and_healthy_periods import last_good_start
from ha_report.logs.reader.jobs import cron_job_in, may_report_job
from ha_report.logs.reader.node_messages import system_messages

_CLUSTER_ACCOUNTS = ("root", "hacluster")
_PACKAGED_PROGRAM = lazy_compile(r"(?:/usr)?/(?:s?bin|lib\w*|share)/|[^/]*$")
_MAX_COMMANDS = 200  # that are looked at, the latest first


def commands_before(data: ClusterData, trouble: Trouble) -> list[Change]:
    """Return in order what people ran on the node of `trouble` in the minutes before; without a node, on any.

    What the service has started well with on that node is left out.  A state without a time holds when the files end.
    """
    end_us = trouble.time_us or data.window_us[1]
    if end_us is None:
        return []
    begin_us = end_us - CAUSE_TO_EFFECT
    if trouble.resource and trouble.node:
        begin_us = max(begin_us, last_good_start(data, trouble.resource, trouble.node, end_us) or begin_us)
    changes, time_of = changes_of(data), attrgetter("time_us")
    recent = changes[bisect_left(changes, begin_us, key=time_of) : bisect_right(changes, end_us, key=time_of)]
    commands = [change for change in recent if change.kind == COMMAND and trouble.node in (None, change.node)]
    return [command for command in commands[-_MAX_COMMANDS:] if is_by_person(data, command)]


def is_by_person(data: ClusterData, change: Change) -> bool:
    """Say whether `change` has a user, and nothing shows that an agent or a cron job made it."""
    entry = _entry_of(data, change)
    if entry is None or entry.has_terminal:
        return change.user is not None
    return entry.user not in _CLUSTER_ACCOUNTS and not _follows_own_cron_job(data, change)


def is_change_of_account(data: ClusterData, change: Change) -> bool:
    """Say whether a program that runs as root only used sudo to become another user, as agents do to start a service."""
    entry = _entry_of(data, change)
    return entry is not None and not entry.has_terminal and entry.user == "root" and entry.account not in (None, "root")


def is_site_script(data: ClusterData, change: Change) -> bool:
    """Say whether `change` is the run of a program from outside the system's directories, which may do anything."""
    entry = _entry_of(data, change)
    return entry is not None and not _PACKAGED_PROGRAM.match(unwrapped(entry.command).partition(" ")[0])


@per_cluster
def _follows_own_cron_job(data: ClusterData, command: Change) -> bool:
    period = TimeRange(command.time_us - SLOW_COMMAND, end_of_moment(command.time_us))
    jobs = map(cron_job_in, system_messages(data, command.node, period, may_report_job))
    return any(job and job.user == command.user for job in jobs)


def _entry_of(data: ClusterData, change: Change) -> SudoCommand | None:
    if change.kind != COMMAND or not change.sources:
        return None
    return _entries_by_source(data).get(change.sources[0])


@per_cluster
def _entries_by_source(data: ClusterData) -> dict[Source, SudoCommand]:
    systems = (file.facts for file in data.facts if isinstance(file.facts, SystemFacts))
    return {entry.source: entry for system in systems for entry in system.sudo_commands}
