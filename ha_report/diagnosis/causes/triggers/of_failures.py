"""The criteria for the trigger of a failure: the command, package, unit or job that changed the object named in the error.

Only activity between the last success and the first failure counts. If two activities fit equally well, neither is
named.
"""

import posixpath
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.model.changes import PACKAGE, Change
from ha_report.cluster.model.core import OcfRc, has_name
from ha_report.cluster.nodes.node_lookups import listener_on
from ha_report.cluster.nodes.node_paths import has_fixed_content, is_below, status_of
from ha_report.cluster.service_names import VENDOR_AGENTS, names_in_command
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, PROCESS_REACTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_same_or_later
from ha_report.common.times import SECOND
from ha_report.diagnosis.cause import CauseKind, Decision
from ha_report.diagnosis.causes.changed_settings import SuspectedChanges, clause_of_changes, suspected_changes
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.causes.triggers.own_files import init_script_triggers, own_file_triggers
from ha_report.diagnosis.messages.service_endings import EndedBy, service_end, was_ended_from_outside
from ha_report.diagnosis.probes.paths import missing_link_target
from ha_report.diagnosis.symptom_match import classify_message, error_class_symptom, subjects_of
from ha_report.evidence.activities import Activity, activity_of_change, edits_accounts, is_file_change, was_running
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.peoples_commands import commands_before, is_by_person, is_site_script
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of
from ha_report.facts.runs_before_logs import ends_of_earlier_runs
from ha_report.history.failure_onset import onset_of
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.failed_and_healthy_periods import last_good_start
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.model import Symptom
from ha_report.logs.lines.message_form import is_complaint
from ha_report.logs.lines.named_things import Error, Message

_STOP_WORDS = lazy_compile(r"(?i)\b(?:p?kill|stop|restart|terminat|sig[a-z]{3,4}\b|shutdown|quit)")
_SYSTEM_DIRECTORY = lazy_compile(r"(?:/(?:etc|usr|var|run|opt|srv|lib|s?bin|local|share|log|spool|tmp|dev|null))*/?")
_WRITES = lazy_compile(
    r"(?i)\b(?:rm|mv|cp|ln|sed|tee|dd|gzip|xz|ch(?:mod|own|grp|attr)|setfacl|u?mount|rsync|flock|fallocate|ip6?tables|nft|ip)\b"
    r"|\b(?:delet|remov|prun|purg|chang|wr[io]t|install|updat|renam|mov|rotat|compress|truncat|lock|block|ban|invoked)"
)
_FIND_BY_NAME = lazy_compile(r"""\bfind /.{0,200}? -i?name ['"]?(?P<pattern>[^\s'")[]+)(?:['")]|$| [-|])""")
_SCRAP_SUFFIXES = (".tmp", ".temp", ".bak", ".old", "~")
_MAY_REACH_FURTHER = lazy_compile(r"[!$`]|&&|\|\||; *[\w/]| -(?:not|or?|prune) ")
_HARMLESS_RUNS = 2  # a job that ran more often than this is not blamed for its timing alone


class _Search(NamedTuple):
    data: ClusterData
    trouble: Trouble
    node: str
    activities: list[Activity]
    message: Message  # the deciding line
    subjects: list[str]  # the faulty paths, ports or names
    symptom: Symptom | None  # the row that may list the changes which are typical of the error


def by_criterion(data: ClusterData, decision: Decision) -> Iterator[list[Trigger]]:
    """Yield the setting that a failed operation followed, or what touched the object of its cause or stopped its service."""
    trouble, cause = decision.trouble, decision.cause
    if trouble.kind is TroubleKind.FENCING and trouble.failure is None:
        yield _change_before_fencing(data, decision)
        return
    suspects = suspected_changes(data, decision)
    if suspects and suspects.is_tied:
        yield [_setting_trigger(suspects, trouble)]
    yield from _by_activity_on_node(data, decision)
    if trouble.failure:
        yield own_file_triggers(data, decision)
        if cause.rests_on_rule or not cause.basis.names_cause:
            yield init_script_triggers(data, trouble)
    if suspects and not cause.basis.names_cause:
        yield [_setting_trigger(suspects, trouble)]
    if trouble.failure and (cause.open_question or not cause.basis.names_cause):
        yield _script_naming_service(data, trouble)


def _change_before_fencing(data: ClusterData, decision: Decision) -> list[Trigger]:
    """Return the one activity that changed the file which kept a fencing from running, however long before."""
    trouble, culprit = decision.trouble, (decision.fact or decision.cause).culprit
    if trouble.node is None or not culprit:
        return []
    status = status_of(data, trouble.node, culprit)
    if status is None or status.changed_us is None:
        return []
    activities = [*evidence_on(data, trouble).activities_since(status.changed_us - CAUSE_TO_EFFECT)]
    search = _Search(data, trouble, trouble.node, activities, Message(""), subjects=[culprit], symptom=None)
    found = [*_find_mentions_of_subject(search)] or _find_edits_of_subject(search)
    triggers = {trigger.activity.name: trigger for trigger in found}
    return [*triggers.values()] if len(triggers) == 1 else []


def _script_naming_service(data: ClusterData, trouble: Trouble) -> list[Trigger]:
    """Return the one script of the site that a person ran with the service, or one of its files, as an argument."""
    if trouble.time_us is None:
        return []
    used = used_things(data, voice_of(data, trouble))
    used = used._replace(names=used.names - {node.lower() for node in cluster_nodes(data)})
    onset_us = onset_of(data, trouble.resource, trouble.time_us)
    scripts = {
        command.subject: command
        for command in commands_before(data, trouble)
        if command.time_us <= onset_us and is_site_script(data, command) and used.is_named_in(command.command_text)
    }
    return [Trigger(activity_of_change(script)) for script in scripts.values() if len(scripts) == 1]


def _setting_trigger(suspects: SuspectedChanges, trouble: Trouble) -> Trigger:
    change, clause = suspects.changes[-1], clause_of_changes(suspects.changes, trouble.resource)
    activity = Activity(change.subject, clause, change.time_us, change=change)
    return Trigger(activity, is_setting=True, is_tied=suspects.is_tied)


def _by_activity_on_node(data: ClusterData, decision: Decision) -> Iterator[list[Trigger]]:
    trouble, cause = decision.trouble, decision.cause
    if (
        trouble.node is None
        or cause.kind in (CauseKind.JOB, CauseKind.INSTANCE, CauseKind.STATE, CauseKind.WAIT)
        or trouble.failure is None
    ):
        return
    message = _deciding_message(decision)
    symptom = error_class_symptom(message.words)
    if cause.symptom and cause.symptom.changed_by and not cause.symptom.error_class:
        symptom = cause.symptom
    culprit = (decision.fact or cause).culprit or ""
    subjects = [culprit] if culprit.startswith("/") else [*filter(None, [culprit]), *subjects_of(message)]
    if link := missing_link_target(data, trouble.node, culprit):
        subjects.append(link[0])
    # Without an object, an error or a known end, only a stop command since the last good monitor can be the trigger.
    looks_far_back = bool(subjects or message.errors or symptom or service_end(data, trouble))
    activities = _activities_since_last_success(data, trouble, looks_far_back=looks_far_back)
    if not activities:
        return
    search = _Search(data, trouble, trouble.node, activities, message=message, subjects=subjects, symptom=symptom)
    finders = [_find_port_holders, _find_mentions_of_subject, _find_edits_of_subject, _find_typical_changes]
    if was_ended_from_outside(data, trouble) and not culprit.startswith("/"):
        finders = [_find_stop_commands, _find_job_at_stop]
    elif trouble.rc == OcfRc.NOT_RUNNING and not message.errors:
        finders.append(_find_stop_commands)
    for find in finders:
        triggers = {trigger.activity.name: trigger for trigger in find(search)}
        if len(triggers) == 1:
            yield [_with_parent(search, triggers.popitem()[1])]


def _deciding_message(decision: Decision) -> Message:
    """Return the message that a cause rests on.  A vendor's error has its file and its reason in further lines."""
    line = decision.cause.message or (decision.row and decision.row.message) or decision.reason
    if not line:
        return Message("")
    stack = [lead.words for lead in decision.leads]
    if decision.trouble.agent_type in VENDOR_AGENTS and line.words in stack:
        return classify_message(" ".join(stack))
    return classify_message(line.words)


def _activities_since_last_success(data: ClusterData, trouble: Trouble, *, looks_far_back: bool) -> list[Activity]:
    resource, node = trouble.resource, trouble.node
    runs = run_intervals_of(data, resource)
    if node is None or trouble.time_us is None or trouble.period is None:
        return []
    onset_us = onset_of(data, resource, trouble.time_us)
    since_us = trouble.period.begin_us
    if looks_far_back and not (runs and runs[0].begin_us <= onset_us) and ends_of_earlier_runs(data, resource):
        since_us = min(since_us, onset_us - CAUSE_TO_EFFECT)  # its last start precedes the logs
    elif runs and looks_far_back:
        first_us = runs[0].begin_us if runs[0].first.is_exact else START_OF_TIME
        since_us = last_good_start(data, resource, node, onset_us) or first_us
    activities = evidence_on(data, trouble).activities_since(since_us)
    return [activity for activity in activities if since_us - since_us % SECOND <= activity.begin_us <= onset_us]


def _candidates_from_texts(search: _Search) -> Iterator[Trigger]:
    """Yield the commands and log lines of the activities. Errors are skipped, since they suggest another victim."""
    for activity in search.activities:
        if not is_file_change(activity):
            yield from (
                Trigger(activity, *text)
                for text in activity.texts
                if text is activity.texts[0] or not is_complaint(text.words)
            )


def _names_service(search: _Search, text: str) -> bool:
    return not search.trouble.speakers.isdisjoint(names_in_command(text))


def _find_stop_commands(search: _Search) -> Iterator[Trigger]:
    end, period = service_end(search.data, search.trouble), search.trouble.period
    if not period:
        return
    for trigger in _candidates_from_texts(search):
        is_near = was_running(trigger.activity, end.time_us) if end else trigger.activity.begin_us >= period.begin_us
        if (
            is_near
            and not trigger.activity.is_stop
            and _STOP_WORDS.search(trigger.words)
            and _names_service(search, trigger.words)
        ):
            yield trigger


def _find_job_at_stop(search: _Search) -> Iterator[Trigger]:
    """Yield the job that had begun last, and not yet ended, when the service was asked to stop."""
    end = service_end(search.data, search.trouble)
    if end is None or end.by is not EndedBy.REQUEST or end.source is None:
        return
    recent = (job for job in search.activities if job.change is None and end.time_us - job.begin_us <= PROCESS_REACTION)
    running = (job for job in recent if was_running(job, end.time_us) and _is_rare(search, job) and not job.is_stop)
    begun = [job for job in running if job.texts[0].source.file != end.source.file or job.texts[0].source < end.source]
    yield from map(Trigger, begun[-1:])


def _is_rare(search: _Search, activity: Activity) -> bool:
    """Say whether a command or job ran rarely enough to be suspected."""
    return (
        not is_file_change(activity)
        and sum(other.name == activity.name for other in search.activities) <= _HARMLESS_RUNS
    )


def _find_port_holders(search: _Search) -> Iterator[Trigger]:
    ports = (
        int(subject) for subject in search.subjects if subject.isdecimal() and Error.IN_USE in search.message.errors
    )
    for holder in filter(None, (listener_on(search.data, search.node, port) for port in ports)):
        for activity in search.activities:
            lines = " ".join(search.data.quotes.evidence(source).text for _, source in activity.texts[:2])
            is_named = has_name(lines, str(holder.port)) and (holder.process is None or holder.process in lines)
            if not activity.is_stop and (f"[{holder.pid}]: " in lines or is_named):
                yield Trigger(activity)


def _is_about(text: str, subject: str) -> bool:
    """Say whether a text names an object. For a path, a parent or child counts too, unless it is a system directory."""
    if not subject.startswith("/"):
        return has_name(text, subject)
    if _selects_other_files(text, subject):
        return False
    paths = Message(text).paths
    others = (
        path for path in paths if not _SYSTEM_DIRECTORY.fullmatch(path) and not _SYSTEM_DIRECTORY.fullmatch(subject)
    )
    return subject in paths or any(is_below(subject, path) or is_below(path, subject) for path in others)


def _selects_other_files(command: str, path: str) -> bool:
    """Say whether a command is a `find` for names that neither a path nor its parents have."""
    find = _FIND_BY_NAME.search(command)
    if find is None or _MAY_REACH_FURTHER.search(command) or path in command[find.end() :]:
        return False
    pattern = find["pattern"].replace("\\", "").lower()
    if path in command and not pattern.endswith(_SCRAP_SUFFIXES):  # a directory may have lost what it was needed for
        return False
    return not any(fnmatchcase(name, pattern) for name in path.lower().split("/"))


def _find_mentions_of_subject(search: _Search) -> Iterator[Trigger]:
    """Yield the activities that mention the faulty object and may have written to it."""
    for subject in (
        subject for subject in search.subjects if subject.removesuffix(".service") not in search.trouble.speakers
    ):
        edited_us = _changed_before_failure_us(search, subject)
        for trigger in _candidates_from_texts(search):
            if not _is_about(trigger.words, subject):
                continue
            may_have_edited = was_running(trigger.activity, edited_us) if edited_us else _may_write(search, trigger)
            if may_have_edited:
                yield trigger


def _changed_before_failure_us(search: _Search, subject: str) -> int | None:
    """Return when an object was changed, unless a later repair attempt overwrote that time."""
    changed_us = _changed_us(search, subject)
    if changed_us and is_same_or_later(search.trouble.time_us, changed_us):
        return changed_us
    return None


def _changed_us(search: _Search, subject: str) -> int | None:
    """Return when a file or its mode was last changed, if that can be the fault."""
    status = status_of(search.data, search.node, subject)
    if status is None or search.message.errors & {Error.NO_SPACE, Error.LOCKED, Error.READ_ONLY}:
        return None
    if not status.exists:  # its directory was written when it went away
        folder = status_of(search.data, search.node, posixpath.dirname(subject))
        is_service_directory = folder is not None and not _SYSTEM_DIRECTORY.fullmatch(folder.path)
        return folder.modified_us if folder and is_service_directory else None
    if status.kind == "file" or status.changed_us != status.modified_us:
        return status.changed_us
    return None


def _find_edits_of_subject(search: _Search) -> Iterator[Trigger]:
    for activity in filter(is_file_change, search.activities):
        if (
            activity.change
            and activity.change.subject in search.subjects
            and (activity.change.user or has_fixed_content(activity.change.subject))
        ):
            yield Trigger(activity)


def _find_typical_changes(search: _Search) -> Iterator[Trigger]:
    """Yield the activities that are typical of the error, by its row's `changed_by`."""
    symptom = search.symptom
    if symptom is None or not symptom.changed_by:
        return
    folders = {posixpath.dirname(subject) for subject in search.subjects if Error.KEY in search.message.errors}
    for activity in search.activities:
        for text, source in activity.texts:
            is_near = not folders or any(folder in text for folder in folders) or _names_service(search, text)
            if is_near and re.search(symptom.changed_by, text):
                names_object = any(_is_about(text, subject) for subject in search.subjects)
                yield Trigger(activity, text, source, touched_object=names_object)


def _may_write(search: _Search, trigger: Trigger) -> bool:
    """Say whether a text indicates a change. For a full disk or a held lock, any use counts."""
    is_caused_by_use = bool(search.message.errors & {Error.NO_SPACE, Error.LOCKED})
    change = trigger.activity.change
    may_do_anything = change is not None and (change.kind == PACKAGE or _is_persons_script(search.data, change))
    return is_caused_by_use or may_do_anything or _WRITES.search(trigger.words) is not None


def _is_persons_script(data: ClusterData, change: Change) -> bool:
    return is_site_script(data, change) and is_by_person(data, change)


def _sole_activity_at(search: _Search, time_us: int, excluded: Activity | None = None) -> Activity | None:
    """Return the one command, package or finished job that was under way at a time.  A tool for accounts is none."""
    running = (
        activity
        for activity in search.activities
        if was_running(activity, time_us) and (activity.end_us or not activity.is_job)
    )
    candidates = {
        activity.name: activity
        for activity in running
        if _is_rare(search, activity) and activity.name != (excluded and excluded.name) and not edits_accounts(activity)
    }
    return candidates.popitem()[1] if len(candidates) == 1 else None


def _with_parent(search: _Search, trigger: Trigger) -> Trigger:
    """Add the enclosing activity: the job or package that was running when a file changed, a tool ran or a unit started."""
    activity = trigger.activity
    if activity.change and (activity.change.user or not is_file_change(activity)):
        return trigger
    parent = _sole_activity_at(search, activity.begin_us, activity)
    if (
        parent is None
        and activity.change
        and (installed_us := _changed_before_failure_us(search, activity.change.subject))
    ):
        parent = _sole_activity_at(search, installed_us, activity)  # a package's files keep the mtime of its build
    is_package = parent is not None and parent.change is not None and parent.change.kind == PACKAGE
    if is_package or not activity.is_job:
        return trigger._replace(parent=parent)
    return trigger
