"""Finds what set a failure off: the command, package, unit or job that touched the thing which the message names.

Only what happened between the last success and the first failure counts.  Where two activities fit alike, none is named.
"""

import posixpath
import re
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.investigation.activities import Activity, activities_before
from ha_report.diagnosis.investigation.before import onset_of
from ha_report.diagnosis.investigation.endings import service_end, was_ended_from_outside
from ha_report.diagnosis.investigation.error_classes import class_row, classified, subjects_of
from ha_report.files.safe_regex import when_used
from ha_report.incident.changes.change import COMMAND, FILE
from ha_report.incident.history.stays import stays_of
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_form import is_complaint
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.model import OcfRc, Source, has_name
from ha_report.incident.nodes.node_lookups import listener_on
from ha_report.incident.nodes.node_paths import has_fixed_content, is_below, status_of
from ha_report.incident.nodes.unit_setup import paths_in, unit_name, unit_on
from ha_report.incident.operations.run_periods import last_good_start
from ha_report.incident.trouble import Trouble
from ha_report.times import SECOND

_AT_ONCE = 2 * SECOND
_ENDS = when_used(r"(?i)\b(?:p?kill|stop|restart|terminat|sig[a-z]{3,4}\b|shutdown|quit)")
_OF_SYSTEM = when_used(r"(?:/(?:etc|usr|var|run|opt|srv|lib|s?bin|local|share|log|spool|tmp|dev|null))*/?")
_EDITS_ACCOUNT = when_used(r"usermod|userdel|groupmod|groupdel|gpasswd|deluser")
_HARMLESS_RUNS = 2  # after so many, the time alone does not connect a job with a failure


class Trigger(NamedTuple):
    """An activity, and the text that connects it with a failure if the time alone does not."""

    activity: Activity
    words: str = ""
    source: Source | None = None


class _Search(NamedTuple):
    incident: Incident
    trouble: Trouble
    node: str
    activities: list[Activity]
    message: Message  # the deciding line
    things: list[str]  # that are at fault


def trigger_of(incident: Incident, trouble: Trouble, words: str, faulty: str | None) -> Trigger | None:
    """Return the trigger of a failed operation, given its deciding line and the thing that the facts show to be faulty."""
    message = classified(words)
    things = [faulty] if faulty and faulty.startswith("/") else [*filter(None, [faulty]), *subjects_of(message)]
    search = _Search(incident, trouble, trouble.node or "", _since_it_worked(incident, trouble), message, things)
    if was_ended_from_outside(incident, trouble) and not (faulty or "").startswith("/"):
        finders = [_ending_the_service, _just_before_the_end]
    else:
        finders = [
            _holding_the_port,
            _naming_the_thing,
            _running_at_the_edit,
            _editing_the_thing,
            _typical_of_the_class,
        ]
        finders += [_ending_the_service] if not message.errors and trouble.rc == OcfRc.NOT_RUNNING else []
        finders += [_changing_the_account, _replacing_the_release, _still_running]
    for find in finders if search.activities else ():
        found = {each.activity.name: each for each in find(search)}
        if len(found) == 1:
            return found.popitem()[1]
    return None


def _since_it_worked(incident: Incident, trouble: Trouble) -> list[Activity]:
    resource, node = trouble.resource or "", trouble.node
    stays = stays_of(incident, resource)
    if not stays or node is None or trouble.time_us is None:
        return []
    onset_us = onset_of(incident, resource, trouble.time_us)
    since_us = last_good_start(incident, resource, node, onset_us) or (
        stays[0].begin_us if stays[0].first.is_exact else 0
    )
    found = activities_before(incident, node, trouble.time_us)
    return [each for each in found if since_us - since_us % SECOND <= each.begin_us <= onset_us]


def _is_file(activity: Activity) -> bool:
    return activity.change is not None and activity.change.kind == FILE


def _texts(search: _Search) -> Iterator[Trigger]:
    """Yield what the commands and jobs are, run and logged; one that complains is more likely another victim."""
    for each in search.activities:
        if not _is_file(each):
            yield from (
                Trigger(each, *text) for text in each.texts if text is each.texts[0] or not is_complaint(text[0])
            )


def _names_service(search: _Search, text: str) -> bool:
    return not search.trouble.speakers.isdisjoint((*re.findall(r"[a-z]+", text.lower()), *text.split()))


def _was_running(activity: Activity, time_us: int) -> bool:
    end_us = activity.end_us or (time_us if activity.is_job else activity.begin_us + SECOND)
    return activity.begin_us // SECOND <= time_us // SECOND <= end_us // SECOND


def _ending_the_service(search: _Search) -> Iterator[Trigger]:
    end, period = service_end(search.incident, search.trouble), search.trouble.period
    for each in _texts(search) if period else ():
        is_near = (
            _was_running(each.activity, end.time_us) if end else period and each.activity.begin_us >= period.begin_us
        )
        if is_near and _ENDS.search(each.words) and _names_service(search, each.words):
            yield each


def _just_before_the_end(search: _Search) -> Iterator[Trigger]:
    end = service_end(search.incident, search.trouble)
    for each in search.activities:
        if (
            end
            and end.time_us - each.begin_us <= _AT_ONCE
            and _was_running(each, end.time_us)
            and _is_rare(search, each)
        ):
            yield Trigger(each)


def _is_rare(search: _Search, activity: Activity) -> bool:
    """Say whether a command or job has not run time and again without harm."""
    return not _is_file(activity) and sum(each.name == activity.name for each in search.activities) <= _HARMLESS_RUNS


def _holding_the_port(search: _Search) -> Iterator[Trigger]:
    ports = (int(thing) for thing in search.things if thing.isdecimal() and Error.IN_USE in search.message.errors)
    for holder in filter(None, (listener_on(search.incident, search.node, port) for port in ports)):
        for each in search.activities:
            if any(f"[{holder.pid}]: " in search.incident.quotes.evidence(source).text for _, source in each.texts[:2]):
                yield Trigger(each)


def _is_about(text: str, thing: str) -> bool:
    """Say whether a text names a thing; for a path, also one above or below it that is not of the system."""
    if not thing.startswith("/"):
        return has_name(text, thing)
    paths = Message(text).paths
    others = (path for path in paths if not _OF_SYSTEM.fullmatch(path) and not _OF_SYSTEM.fullmatch(thing))
    return thing in paths or any(is_below(thing, path) or is_below(path, thing) for path in others)


def _naming_the_thing(search: _Search) -> Iterator[Trigger]:
    """Yield who names the thing.  Reading a file does no harm, so one that was not written at that time does not count."""
    for thing in (thing for thing in search.things if thing.removesuffix(".service") not in search.trouble.speakers):
        edited_us = _edited_us(search, thing)
        for each in _texts(search):
            if _is_about(each.words, thing) and (edited_us is None or _was_running(each.activity, edited_us)):
                yield each


def _edited_us(search: _Search, thing: str) -> int | None:
    """Return when a file or its mode was last changed, if that can be the fault."""
    status = status_of(search.incident, search.node, thing)
    if status is None or search.message.errors & {Error.NO_SPACE, Error.LOCKED, Error.READ_ONLY}:
        return None
    return status.changed_us if status.kind == "file" or status.changed_us != status.modified_us else None


def _running_at_the_edit(search: _Search) -> Iterator[Trigger]:
    if any(each.activity.change and each.activity.change.user for each in _editing_the_thing(search)):
        return
    for edited_us in filter(None, (_edited_us(search, thing) for thing in search.things)):
        running = (each for each in search.activities if _was_running(each, edited_us) and _is_rare(search, each))
        yield from (Trigger(each) for each in running if each.end_us or not each.is_job)


def _editing_the_thing(search: _Search) -> Iterator[Trigger]:
    for each in filter(_is_file, search.activities):
        if (
            each.change
            and each.change.subject in search.things
            and (each.change.user or has_fixed_content(each.change.subject))
        ):
            yield Trigger(each)


def _typical_of_the_class(search: _Search) -> Iterator[Trigger]:
    row = class_row(search.message.words)
    folders = {posixpath.dirname(thing) for thing in search.things if Error.KEY in search.message.errors}
    for each in search.activities if row and row.changed_by else ():
        for text, source in each.texts:
            is_near = not folders or any(folder in text for folder in folders) or _names_service(search, text)
            if row and is_near and re.search(row.changed_by, text):
                yield Trigger(each, text, source)


def _changing_the_account(search: _Search) -> Iterator[Trigger]:
    for each in _texts(search) if Error.DENIED in search.message.errors else ():
        if _EDITS_ACCOUNT.match(each.activity.name) and _names_service(search, each.words):
            yield each


def _replacing_the_release(search: _Search) -> Iterator[Trigger]:
    """Yield the command that replaced the program or directory of a unit, which now needs something that it lacks."""
    unit = unit_name(search.trouble.agent)
    if unit is None or not search.message.errors & {Error.UNSET, Error.LIBRARY}:
        return
    settings = unit_on(search.incident, search.node, unit).all("WorkingDirectory", "ExecStart", "EnvironmentFile")
    paths = [path for setting in settings for path in paths_in(setting, also_optional=True)]
    for each in search.activities:
        change = each.change
        if change is None or change.user or change.kind == COMMAND:
            yield from (Trigger(each, *text) for text in each.texts if any(_is_about(text[0], path) for path in paths))


def _still_running(search: _Search) -> Iterator[Trigger]:
    """Yield the job on the service that had not finished when an operation waited in vain."""
    is_waiting = Error.LOCKED in search.message.errors or (search.trouble.timed_out and not search.message.errors)
    for each in _texts(search) if is_waiting else ():
        if each.activity.is_job and each.activity.end_us is None and _names_service(search, each.words):
            yield each
