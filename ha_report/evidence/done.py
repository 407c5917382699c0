"""The commands, jobs, packages and changes before a trouble."""

from collections.abc import Iterator, Sequence
from functools import cache
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import FILE, NODE_KINDS, PACKAGE, Change
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import (
    CAUSE_TO_EFFECT,
    RECENT_PAST,
    REPLICATION_REPORTED,
    SERVICE_STARTUP,
    TROUBLE_ONSET,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.copies.model import CopyState
from ha_report.copies.states import copy_at
from ha_report.evidence.activities import configured_units
from ha_report.evidence.bystanders import bystanders_of
from ha_report.evidence.clues import ranked
from ha_report.evidence.harmless_changes import is_harmless_timing
from ha_report.evidence.peoples_commands import is_by_person, is_change_of_account
from ha_report.evidence.routine import baseline
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.unrelated_commands import is_unrelated_command
from ha_report.evidence.used_things import UsedThings, concerns_network, used_things
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.operations.failed_and_healthy_periods import last_good_start
from ha_report.history.operations.folded_failures import failures_between
from ha_report.history.run_intervals import RunInterval, run_intervals_of
from ha_report.knowledge.actions import Verb
from ha_report.logs.reader.job_clauses import cron_job_clause, unit_job_clause
from ha_report.logs.reader.jobs import (
    cron_job_in,
    failed_starts,
    unit_job_in,
)
from ha_report.logs.reader.message import UNIT, LogMessage
from ha_report.results.trouble_evidence import Clue
lazy from ha_report.knowledge.typed_commands import meaning_of

_MAX_CHANGES = 200  # that are looked at, the latest first
_OWN_UNITS = ("user@", "user-runtime-dir@", "pacemaker", "corosync", "dbus", "ha-report")
# Shells are no changes, as sudo does not log what is done in them.
_SUDO_SHELL = lazy_compile(
    r"(?P<user>\S+) : .*\bUSER=(?P<account>\S+) ; .*COMMAND=\S*/(?P<command>(?:su|\w{0,2}sh)(?: .*)?)$"
)
_TERMINAL = lazy_compile(r" TTY=(?!unknown)")
# How the collector becomes root with a password; redaction masks what it echoes.
_OWN_SHELL = lazy_compile(r"sh -c '?echo (?:ha-report-is-root >&2|\*{6}\S*); exec /bin/sh -s'?")


def is_activity(message: LogMessage) -> bool:
    """Say whether a message records a command or the start of a job."""
    return "; COMMAND=" in message.text or _sentence_of(message) is not None


def is_typed_shell(message: LogMessage) -> bool:
    """Say whether a message records that somebody at a terminal started a shell with sudo."""
    return message.program == "sudo" and bool(_TERMINAL.search(message.text)) and _sentence_of(message) is not None


def done_before(
    data: ClusterData,
    trouble: Trouble,
    period: TimeRange,
    used: UsedThings,
    changes: Sequence[Change],
    messages: Sequence[LogMessage],
) -> tuple[Clue, ...]:
    """Return what was done on the node or to the cluster.  What names the service counts since its last good start."""
    changed = [_clue_of(data, trouble, period, used, change) for change in changes]
    cited = {*clue.proof for clue in changed}
    jobs = [clue for clue in _jobs(data, trouble, period, used, messages) if cited.isdisjoint(clue.proof)]
    last_of_each = {clue.text: clue for clue in sorted((*changed, *jobs), key=attrgetter("time"))}
    clues = sorted(last_of_each.values(), key=attrgetter("time"))
    last = max((index for index, clue in enumerate(clues) if not clue.is_bystander), default=None)
    # The very last thing that was done, then what names the service, the latest first.
    return ranked(clues, lambda index: (index != last, not used.is_named_in(clues[index].text), -index))


def since_last_start(data: ClusterData, trouble: Trouble, period: TimeRange) -> int:
    """Return from when on a change may be new to a service: its last good start, on this node or else on any."""
    if trouble.resource:
        for node in (trouble.node, None):
            if started_us := last_good_start(data, trouble.resource, node, period.end_us):
                return started_us
        runs = run_intervals_of(data, trouble.resource)
        starts = (run.begin_us for run in runs if run.first.is_exact and _has_lasted(run, period.end_us))
        if started_us := max(starts, default=None):
            return started_us
    return period.begin_us - RECENT_PAST


def _has_lasted(run: RunInterval, until_us: int) -> bool:
    return min(run.end_us or until_us, until_us) - run.begin_us > SERVICE_STARTUP


def concerning(
    data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings, changes: Sequence[Change]
) -> Iterator[Change]:
    """Yield the changes that name something which the service uses, and the recent ones that may bear on it."""
    for change in changes[-_MAX_CHANGES:]:
        can_concern = _can_concern(change, trouble) or _is_done_on_primary(data, trouble, change)
        if not can_concern or is_harmless_timing(data, trouble, change):
            continue
        is_about_it = used.is_named_in(_words_of(change))
        if not is_about_it and trouble.resource and _is_of_other_failure(data, _words_of(change), period):
            continue
        look_back_us = CAUSE_TO_EFFECT if change.kind in NODE_KINDS else 0
        if change.time_us >= period.begin_us - look_back_us or (is_about_it and not _only_steers(change)):
            yield change


def _only_steers(change: Change) -> bool:
    """Say whether `change` is a command that only says where or whether a resource may run, such as a clean-up."""
    meaning = meaning_of(*change.command_text.split())
    if meaning is None or not meaning.actions:
        return False
    return all(action.resumes or action.verb in (Verb.BAN, Verb.PREFER) for action in meaning.actions)


def _clue_of(data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings, change: Change) -> Clue:
    is_on_node_in_period = change.kind in NODE_KINDS and change.time_us >= period.begin_us
    is_minor = not (is_on_node_in_period or used.is_named_in(_words_of(change)))
    proof = tuple(map(data.quotes.evidence, change.sources[:2]))
    is_on_peer = change.kind in NODE_KINDS and change.node != trouble.node
    text = change.sentence if is_on_peer else change.what
    package = change.subject if change.kind == PACKAGE else None
    return Clue(
        text,
        proof,
        instant(change.time_us),
        is_minor=is_minor,
        is_bystander=is_change_of_account(data, change) or is_unrelated_command(data, change, trouble, used),
        is_by_person=is_by_person(data, change),
        package=package,
    )


def _words_of(change: Change) -> str:
    return " ".join(filter(None, (change.subject, change.command, *change.resources)))


def _is_of_other_failure(data: ClusterData, words: str, period: TimeRange) -> bool:
    """Say whether a change names a resource that failed at about the same time, under whose finding it stands."""
    failed = failures_between(data, period.begin_us - TROUBLE_ONSET, period.end_us + TROUBLE_ONSET)
    voices = (voice_of_resource(data, name) for name in {failure.resource for failure in failed})
    return any(used_things(data, voice).is_named_in(words) for voice in voices)


def _can_concern(change: Change, trouble: Trouble) -> bool:
    """Leave out other nodes and other resources, and edits by nobody known: those to its own files are differences."""
    if change.kind in NODE_KINDS:
        return change.node == trouble.node and (change.kind != FILE or change.user is not None)
    is_request_to_run = change.name == "meta target-role"  # the occasion of an operation, which the story tells
    return not is_request_to_run and (not change.resources or trouble.resource in change.resources)


def _is_done_on_primary(data: ClusterData, trouble: Trouble, change: Change) -> bool:
    """Say whether a person changed the node that a replica has stopped following, shortly before."""
    if trouble.kind is not TroubleKind.REPLICATION or trouble.time_us is None:
        return False
    is_recent_work = change.user is not None and change.time_us >= trouble.time_us - REPLICATION_REPORTED
    if not is_recent_work or change.kind not in NODE_KINDS:
        return False
    return copy_at(data, trouble.resource, change.node or "", trouble.time_us).state is CopyState.PRIMARY


@per_cluster
def _managed_units(data: ClusterData) -> set[str | None]:
    return configured_units(data) | {unit_name(row.agent) for row in data.resources}


def _jobs(
    data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings, messages: Sequence[LogMessage]
) -> Iterator[Clue]:
    managed, failed = _managed_units(data), failed_starts(messages)
    by_unit = grouped(messages, lambda message: f"{message.program}.service")

    @cache
    def naming_line(unit: str) -> LogMessage | None:
        return next((line for line in by_unit.get(unit, ()) if used.is_named_in(line.text)), None)

    for message in messages:
        sentence = _sentence_of(message, has_failed=message.source in failed)
        if sentence is None or (message.program == "systemd" and managed.intersection(UNIT.findall(message.text))):
            continue
        job = unit_job_in(message)
        tie = (naming_line(job.unit) if job else None) or message  # a job's own lines may say what it works on
        is_about_it = used.is_named_in(tie.text)
        is_typed = is_typed_shell(message)
        if is_about_it or is_typed or message.time_us >= period.begin_us or message.text.startswith("Stopping "):
            is_minor = not (is_about_it or _is_tied_by_kind(data, trouble, message))
            line = message.lines[0]._replace(text=message.lines[0].text[:MAX_QUOTE_LENGTH])
            is_bystander = is_minor or bystanders_of(data, trouble, period, used).wrote(tie)
            time = instant(message.time_us)
            yield Clue(sentence, (line,), time, is_minor=is_minor, is_bystander=is_bystander, is_by_person=is_typed)


def _is_tied_by_kind(data: ClusterData, trouble: Trouble, message: LogMessage) -> bool:
    """Say whether a job or a shell may bear on a trouble although it names nothing that the service uses.

    Anything unusual can hold up an operation or a whole machine, and a service can depend on a unit that was stopped.
    """
    if trouble.kind is TroubleKind.SPLIT and message.program != "sudo":
        return concerns_network(message.text)
    is_shell = message.program == "sudo"
    may_matter = is_shell or trouble.timed_out or not trouble.resource or message.text.startswith("Stopping ")
    return may_matter and not baseline(data).has_seen(message)


def _is_collector(command: str, entry: str) -> bool:
    """Say whether the shell `command` in sudo's `entry` is, or cannot be told from, the one that our collector starts."""
    return bool(_OWN_SHELL.fullmatch(command)) or (command == "sh -s" and not _TERMINAL.search(entry))


def _sentence_of(message: LogMessage, *, has_failed: bool = False) -> Phrase | None:
    text = message.text[:MAX_QUOTE_LENGTH]
    if cron_job := cron_job_in(message):
        return cron_job_clause(cron_job)
    if message.program == "sudo" and (shell := _SUDO_SHELL.match(text)) and not _is_collector(shell["command"], text):
        return Phrase("{user} ran {command} as {account}", **shell.groupdict())
    job = unit_job_in(message)
    if job is None or job.unit.startswith(_OWN_UNITS):
        return None
    return unit_job_clause(job, has_failed=has_failed)
