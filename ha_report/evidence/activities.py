"""Lists what people, jobs and configuration tools did on a node before a failure, from its changes and its system log."""

import posixpath
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configured_resources
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.model.changes import CHANGED, COMMAND, FILE, PACKAGE, Change
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONGEST_JOB, QUICK_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, end_of_moment
from ha_report.common.translation import Phrase
from ha_report.files.sudo_arguments import FILE_UTILITIES
from ha_report.history.changes.all_changes import changes_of
from ha_report.logs.lines.collected_sections import collected_sections
from ha_report.logs.lines.message_form import clause_of
from ha_report.logs.reader.job_clauses import cron_job_clause, unit_job_clause
from ha_report.logs.reader.jobs import (
    cron_job_in,
    failed_starts,
    finished_unit_in,
    may_report_job,
    unit_job_in,
)
from ha_report.logs.reader.log_text import tag_of
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import system_messages

# Without its verb, such a command says nothing.
_UNIT_COMMAND = lazy_compile(r"\bsystemctl [a-z][a-z-]+|(?<![\w.-])(?:service|invoke-rc\.d) [\w@.-]+ [a-z-]+")
_ROUTINE_PROGRAM = lazy_compile(
    r"user[@-]|pacemaker|corosync|pcsd|sbd|ssh|dbus|ha-report|systemd-(?!tmpfiles|sysctl)|sudo$|su$|kernel$|crm|cib"
)
_CONFIGURATION_TOOL = lazy_compile(
    r"ansible|puppet|salt|chef|cf-agent|cloud-init|user(?:mod|del)|group(?:mod|del)|gpasswd|chage|(?:ch)?passwd"
)
_IGNORED_COMMAND = lazy_compile(r"(?:crm\w*|pcs|cibadmin) |systemctl (?:daemon-reload|reset-failed)")


class ActivityText(NamedTuple):
    """Words about an activity, and the line that has them."""

    words: str
    source: Source


@dataclass(eq=False)
class Activity:
    """A change, a run of a job, or a step of a configuration tool."""

    name: str  # of the program, unit, package or file
    clause: str  # "logrotate.service ran"
    begin_us: int
    texts: list[ActivityText] = field(default_factory=list)  # its description, commands and log lines
    end_us: int | None = None  # None: no line shows it
    change: Change | None = None
    is_stop: bool = False
    is_job: bool = False  # systemd logs its end, so a missing end means that it was still running


@per_cluster
def activities_before(data: ClusterData, node: str, end_us: int, since_us: int = START_OF_TIME) -> list[Activity]:
    """Return what was done on a node up to a time, in order.  What began before `since_us` may be missing."""
    edits = (change for change in changes_on_node(data, node) if change.time_us <= end_us)
    activities = [*map(activity_of_change, edits), *_logged_activities(data, node, end_us, since_us)]
    scripts = collected_sections(data, node, "culprits.txt")
    for activity in activities:
        activity.texts += [
            ActivityText(
                Phrase("its script mentions {words}", words=", ".join(line.text.split())), Source(line.file, line.line)
            )
            for line in scripts.get(f"job {activity.name}", ())
        ]
    return sorted(activities, key=lambda activity: activity.begin_us)


@per_cluster
def changes_on_node(data: ClusterData, node: str) -> list[Change]:
    """Return the commands, edits and package changes on a node, without the requests to the cluster."""
    changes = (change for change in changes_of(data) if change.node == node)
    return [
        change
        for change in changes
        if change.kind in (COMMAND, FILE, PACKAGE) and not _IGNORED_COMMAND.match(change.command_text)
    ]


def is_file_change(activity: Activity) -> bool:
    """Say whether an activity is the change of one file."""
    return activity.change is not None and activity.change.kind == FILE


def edits_accounts(activity: Activity) -> bool:
    """Say whether an activity is a run of a program that changes or deletes users or groups."""
    return activity.name in ("usermod", "userdel", "groupmod", "groupdel", "gpasswd", "deluser")


def was_running(activity: Activity, time_us: int) -> bool:
    """Say whether an activity was running at `time_us`, to the second."""
    default_duration = QUICK_COMMAND if activity.change and activity.change.kind == PACKAGE else SECOND
    assumed_end_us = time_us if activity.is_job else activity.begin_us + default_duration
    end_us = activity.end_us or assumed_end_us
    return activity.begin_us // SECOND <= time_us // SECOND <= end_us // SECOND


def activity_of_change(change: Change) -> Activity:
    """Return a change as an activity."""
    name = posixpath.basename(change.subject)
    if change.kind not in (COMMAND, FILE, PACKAGE):
        clause = change.what
    elif change.kind == PACKAGE:
        clause = Phrase("the package {package} was changed", package=name)
        if change.effect == "installed":
            clause = Phrase("the package {package} was installed", package=name)
    elif change.kind == FILE and change.effect == CHANGED and change.command:
        clause = Phrase("{user} ran {name}", user=change.user, name=change.command.partition(" ")[0])
    elif change.kind == FILE:
        if change.user:
            clause = Phrase("{user} changed {name}", user=change.user, name=name)
        else:
            clause = Phrase("{name} was changed", name=name)
    elif name in FILE_UTILITIES and (target := change.command_text.split()[-1]).startswith("/"):
        moved = [word for word in change.command_text.split()[1:-1] if name == "mv" and word.startswith("/")]
        clause = Phrase("{user} changed {name}", user=change.user, name=target)
        if moved:
            clause = Phrase("{user} moved {name}", user=change.user, name=moved[0])
    elif change.command and (request := _UNIT_COMMAND.search(change.command)):
        clause = Phrase("{user} ran {name}", user=change.user, name=request[0])
    else:
        clause = Phrase("{user} ran {name}", user=change.user, name=name)
    text = change.command_text if change.kind == COMMAND else change.subject
    return Activity(
        name, clause, change.time_us, [ActivityText(text, source) for source in change.sources[:1]], change=change
    )


def _logged_activities(data: ClusterData, node: str, end_us: int, since_us: int) -> Iterator[Activity]:
    """Yield the units, cron jobs and tools in the system log, each with the lines that it wrote."""
    latest_by_name: dict[str, Activity] = {}  # by the name under which it logs
    messages = _messages_of_jobs(data, node, TimeRange(max(since_us, end_us - LONGEST_JOB), end_us))
    failed = failed_starts(messages)
    for message in messages:
        finished = finished_unit_in(message)
        if finished and (job := latest_by_name.get(program_stem(finished))) and job.end_us is None:
            job.end_us = message.second_us
        elif activity := _activity_started_by(message, has_failed=message.source in failed):
            if activity.name not in configured_units(data) and not _ROUTINE_PROGRAM.match(activity.name):
                latest_by_name[program_stem(activity.name)] = activity
                yield activity
        elif message.program and (writer := _writer_of(message.program, message.second_us, latest_by_name)):
            writer.texts += [
                ActivityText(clause_of(text), Source(line.file, line.line)) for line, text in message.line_texts
            ]


@per_cluster
def configured_units(data: ClusterData) -> set[str | None]:
    """Return the systemd units that the resources in the configuration of `data` manage."""
    return {unit_name(resource.agent) for resource in configured_resources(data)}


def _messages_of_jobs(data: ClusterData, node: str, period: TimeRange) -> list[LogMessage]:
    """Return the messages about jobs and tools, and those of the programs that log under their names."""

    def may_start(line: str) -> bool:
        return may_report_job(line) or "ansible-" in line or _CONFIGURATION_TOOL.match(tag_of(line)) is not None

    def is_wanted(line: str) -> bool:
        return program_stem(tag_of(line)) in writers or may_start(line)

    started = filter(None, map(_activity_started_by, system_messages(data, node, period, may_start)))
    jobs = [job for job in started if not _ROUTINE_PROGRAM.match(job.name)]
    if not jobs:
        return []
    writers = {*FILE_UTILITIES, *(program_stem(job.name) for job in jobs)}
    messages = system_messages(data, node, period._replace(begin_us=jobs[0].begin_us), is_wanted)
    return [
        message
        for message in messages
        if message.time_us <= end_of_moment(period.end_us) and not _ROUTINE_PROGRAM.match(str(message.program))
    ]


def _writer_of(program: str, time_us: int, latest_by_name: Mapping[str, Activity]) -> Activity | None:
    """Return the activity that logs as `program`.  The output of rm and the like belongs to the only unit under way."""
    namesake = latest_by_name.get(program_stem(program))
    if namesake and time_us <= (namesake.end_us or time_us) + SECOND:
        return namesake
    if program not in FILE_UTILITIES:
        return None
    units = (unit for unit in latest_by_name.values() if unit.name.endswith(".service") and not unit.is_stop)
    running = [unit for unit in units if was_running(unit, time_us)]
    return running[0] if len(running) == 1 else None


def program_stem(name: str) -> str:
    """Return the name of a unit or file without its instance and suffix."""
    return name.partition("@")[0].partition(".")[0]


def _activity_started_by(message: LogMessage, *, has_failed: bool = False) -> Activity | None:
    """Return the activity that begins with a message."""
    program, (_, words), time_us = message.program or "", message.line_texts[0], message.second_us
    texts = [ActivityText(words, message.source)]
    if (job := unit_job_in(message)) and job.verb != "Reloading" and job.is_service:
        clause = unit_job_clause(job, has_failed=has_failed)
        return Activity(job.unit, clause, time_us, texts, is_stop=job.verb == "Stopping", is_job=job.verb == "Starting")
    if cron_job := cron_job_in(message):
        return Activity(cron_job.name, cron_job_clause(cron_job, is_brief=True), time_us, texts)
    if tool := _CONFIGURATION_TOOL.match(program) or (
        words.startswith("ansible-") and _CONFIGURATION_TOOL.match(words)
    ):
        return Activity(tool[0], Phrase("{name} ran", name=tool[0]), time_us, texts, time_us)
    return None
