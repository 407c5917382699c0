"""Finds the changes between the last success and a failure that are relevant to what failed."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Sequence
from enum import IntEnum
from typing import NamedTuple

from ha_report.diagnosis.advice import CLEAN_UP, is_command
from ha_report.diagnosis.investigation.preceding_events import has_worked_with, onset_of
from ha_report.diagnosis.investigation.symptom_match import names_a_cause
from ha_report.diagnosis.investigation.trigger_in_finding import with_trigger
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.changes.all_changes import changes_of
from ha_report.incident.changes.model import (
    BOOT,
    CHANGED,
    COMMAND,
    FILE,
    KERNEL,
    NODE_KINDS,
    PACKAGE,
    SETTING,
    Change,
    describe_change,
)
from ha_report.incident.changes.net_changes import net_changes
from ha_report.incident.changes.revisions import unchanged_cib_proof
from ha_report.incident.cluster_config.lookups import agent_of, members_in, parameters_of, parents_of
from ha_report.incident.cluster_config.service_names import programs_of
from ha_report.incident.event_lookups import END_OF_TIME, quotes
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import base_name
from ha_report.incident.operations.folded_failures import failures
from ha_report.incident.operations.model import Failure
from ha_report.incident.operations.run_periods import last_good_start
from ha_report.incident.results.finding import Aspect, Depth, Finding, Part, Topic
from ha_report.incident.tolerances import CHANGE_REJECTED, RECENT_CHANGE, RECENT_COMMAND
from ha_report.incident.troubles import from_failures
from ha_report.incident.wording.phrases import format_date_time, format_time, listed
from ha_report.knowledge.confidence import CERTAIN
from ha_report.placement.cib.values import is_true
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase

_MAX_REPORTED, _MAX_EXAMINED, _MAX_RESOURCES = 3, 2000, 20
_MAX_TRIGGER_SEARCHES = 12
_DEFAULT_DIRECTORY_MODE = " 0755"  # the usual mode of directories, which locks nobody out
_WORD, _PATH = lazy_compile(r"[a-z]{3,}"), lazy_compile(r"(?<![\w.])/[\w.@+-]+(?:/[\w.@+-]+)+")
_SUFFIX = lazy_compile(r"\.[a-z]{1,7}(?![\w/.-])")  # a file extension, which does not identify a service
_ADDRESS = lazy_compile(r"\b\d{1,3}(?:\.\d{1,3}){3}\b")
_COMMON_WORDS = frozenset(
    "res rsc ocf lsb bin var lib etc usr run service server cluster systemd resource agent".split()
)
_AFFECTS_STACK = lazy_compile(
    r"corosync|pacemaker|knet|kronosnet|libqb|\bsbd\b|fence[-_]|heartbeat|^linux-image|^kernel(?:-core|-default)?$|/etc/hosts\b"
    r"|^(?:reboot|shutdown|poweroff|halt|ip6?tables|nft|firewall-cmd|ufw|ifdown|nmcli|date|timedatectl|hostnamectl)(?: |$)"
    r"|^systemctl (?:reboot|poweroff)|^ip .*\b(?:set|del|flush)\b|^(?:crm|pcs) (?:cluster|node|stonith) "
)
_STOP_COMMAND = lazy_compile(r"(?:systemctl|service) .*\bstop\b|(?:pkill|killall) ")
_ROUTE_COMMANDS = ("ip ", "route ", "nmcli ", "ifdown ")
_UNRESOLVED = lazy_compile(r"(?i)resol[vu]|name or service|host ?name|unknown host|host not found")
_UNREACHABLE = lazy_compile(r"(?i)unreachable|no route")
_FENCING_PROPERTY = lazy_compile(r"property (?:stonith|fencing|priority-fencing|startup-fencing|no-quorum)")


class _Relevance(IntEnum):
    """How relevant a change is to a failure."""

    NONE = 0
    ENVIRONMENT = 1  # the node, the cluster, the rest of the group, the agents
    SERVICE = 2
    NAMED = 3  # by the message, or it is the resource itself


class _Subject(NamedTuple):
    """What a finding is about."""

    topic: Topic
    resources: frozenset[str]  # with their groups and clones
    neighbours: frozenset[str]  # the other members of those groups
    nodes: frozenset[str]
    programs: frozenset[str]  # words in the names of the service's packages, files and units
    agents: tuple[str, ...]  # name prefixes of the agents' packages
    paths: frozenset[str]  # in the parameters
    message: str
    faulty: str | None  # the path, port or other object proved to be faulty


def with_changes(incident: Incident, finding: Finding) -> Finding:
    """Add the trigger to a finding, or else the relevant changes."""
    if finding.claim.topic is not Topic.FAULT or base_name(finding.resource or "") not in _failures_by_resource(
        incident
    ):
        return _with_relevant_changes(incident, finding)
    failure = _recent_failure(incident, finding)
    triggered = (
        with_trigger(incident, finding, from_failures.trouble_of_failure(incident, failure)) if failure else None
    )
    return triggered or _with_relevant_changes(incident, finding)


def _recent_failure(incident: Incident, finding: Finding) -> Failure | None:
    """Return the finding's first failure, if it is among the latest. Searching the log for a trigger is expensive."""
    subject = base_name(finding.resource or ""), finding.node, microseconds(finding.time) if finding.time else 0
    recent = failures(incident)[-_MAX_TRIGGER_SEARCHES:]
    return next((failure for failure in recent if (failure.resource, failure.node, failure.time_us) == subject), None)


def _with_relevant_changes(incident: Incident, finding: Finding) -> Finding:
    """Add the most relevant changes to a finding, or the evidence that the configuration has not changed."""
    claim = finding.claim
    if claim.is_about_future or claim.depth is Depth.ADVICE or claim.topic in (Topic.MISSING_DATA, Topic.OLD_RECORD):
        return finding
    if claim.topic is Topic.HELD_BACK and any(part.aspect is Aspect.CHANGED for part in finding.parts):
        return finding  # its chain of reasons already includes the changes
    if claim.topic is Topic.HELD_BACK and claim.includes_quorum:
        return finding  # changing a resource cannot cost quorum
    if finding.time is None and claim.topic is not Topic.HELD_BACK:
        return finding
    time_us = microseconds(finding.time) if finding.time else END_OF_TIME
    if claim.topic is Topic.FAULT and finding.resource:
        time_us = onset_of(incident, base_name(finding.resource), time_us)
    relevant = _relevant_changes(incident, finding, time_us) if changes_of(incident) else []
    parts = [_change_part(incident, group, time_us) for group in relevant] or _unchanged(incident, finding, time_us)
    return (
        finding._replace(
            parts=(*finding.parts, *parts),
            remedy=_with_check(
                finding, relevant, has_failed_stop=base_name(finding.resource or "") in _not_stopped(incident)
            ),
        )
        if parts
        else finding
    )


def _with_check(finding: Finding, relevant: Sequence[Sequence[Change]], *, has_failed_stop: bool) -> tuple[str, ...]:
    """If the cause is unknown, insert a step to check the last edit ahead of the diagnostic steps."""
    claim, steps = finding.claim, finding.remedy
    edits = [group for group in relevant if group[-1].kind in (FILE, PACKAGE) and group[-1].effect != CHANGED]
    has_no_fix = steps[:1] == (CLEAN_UP,) and any(group[-1].kind not in (BOOT, KERNEL) for group in relevant)
    if has_no_fix and not edits:
        return Phrase(
            'Check whether the error comes from what is listed under "What changed". If so, undo that.'
        ), *steps
    is_known = finding.confidence == CERTAIN or names_a_cause(finding.symptom)
    is_cause_unknown = not (claim.faulty or is_known or claim.over_us)
    if not (edits and is_cause_unknown and finding.resource and claim.topic is Topic.FAULT):
        return steps
    step = Phrase(
        "Check the change to {path} on {node}. If {resource} works with the earlier version, that change is the cause.",
        path=edits[-1][-1].subject,
        node=listed(sorted({change.node for change in edits[-1] if change.node})),
        resource=finding.resource,
    )
    index = next((max(index - 1, 0) for index, step in enumerate(steps) if is_command(step)), len(steps))
    index = index if has_failed_stop else 0  # the steps after a failed stop protect the data
    return *steps[:index], step, *steps[index:]


def _relevant_changes(incident: Incident, finding: Finding, time_us: int) -> list[list[Change]]:
    """Return the most relevant recent changes in chronological order, grouping identical changes on several nodes."""
    subject = _subject(incident, finding)
    since = {node: _since_us(incident, finding, time_us, node) for node in (None, *subject.nodes)}
    groups: dict[tuple[object, ...], list[Change]] = defaultdict(list)
    ranks: dict[tuple[object, ...], tuple[_Relevance, int]] = {}
    recent = [
        change
        for change in _between(changes_of(incident), min(since.values()), time_us)
        if change.time_us > since.get(change.node if change.kind in NODE_KINDS else None, END_OF_TIME)
    ]
    edits = {change.command for change in recent if change.kind == FILE}  # file changes already name their command
    for change in net_changes(recent):
        if finding.resource and has_worked_with(incident, base_name(finding.resource), change):
            continue
        if not (change.kind == COMMAND and change.command in edits) and (
            relevance := _relevance(subject, change, time_us)
        ):
            key = change.kind, change.effect, change.subject, change.name, change.user, change.command
            groups[key].append(change)
            ranks[key] = relevance, change.time_us
    chosen = sorted(ranks, key=ranks.__getitem__)[-_MAX_REPORTED:]
    closest = ranks[chosen[-1]][0] if chosen else _Relevance.NONE
    kept = (groups[key] for key in chosen if ranks[key][0] >= min(closest, _Relevance.SERVICE))
    return sorted(kept, key=lambda group: group[-1].time_us)


def _between(changes: Sequence[Change], begin_us: int, end_us: int) -> list[Change]:
    """Return the latest changes in a period, including reboots that were requested in it but logged later."""
    first, last, later = (
        bisect_right(changes, time_us, key=lambda change: change.time_us)
        for time_us in (begin_us, end_us + (0 if end_us % SECOND else SECOND - 1), end_us + RECENT_COMMAND)
    )
    reboots = (
        change
        for change in changes[last : min(later, last + _MAX_EXAMINED)]
        if change.kind == KERNEL and change.since_us is not None and change.since_us <= end_us
    )
    return [*changes[max(first, last - _MAX_EXAMINED) : last], *reboots]


def _since_us(incident: Incident, finding: Finding, time_us: int, node: str | None) -> int:
    """Return the time from which changes matter: the last successful start, when the service read its files."""
    if time_us == END_OF_TIME:
        return 0
    if finding.resource is None:
        return time_us - RECENT_CHANGE
    return last_good_start(incident, base_name(finding.resource), node, time_us) or 0


@per_incident
def _failures_by_resource(incident: Incident) -> dict[str, dict[str | None, Failure]]:
    found: dict[str, dict[str | None, Failure]] = defaultdict(dict)
    for failure in failures(incident):
        found[failure.resource].setdefault(failure.node, failure)
    return dict(found)


def _subject(incident: Incident, finding: Finding) -> _Subject:
    names = [base_name(name) for name in (finding.resource, *finding.claim.resources[:_MAX_RESOURCES]) if name]
    holders = {parent.id for name in names for parent in parents_of(incident, name)}
    failed = _failures_by_resource(incident).get(names[0], {}) if finding.resource else {}
    agent = (agent_of(incident, names[0]) if finding.resource else None) or ""
    values = " ".join((parameters_of(incident, names[0]) or {}).values()) if finding.resource else ""
    words = [agent.rpartition(":")[2], *(path.rpartition("/")[2] for path in _PATH.findall(values) if "bin/" in path)]
    words += [
        *names[:1],
        *(
            program
            for failure in failed.values()
            for program in programs_of(from_failures.trouble_of_failure(incident, failure).agent)
        ),
    ]
    messages = [
        *(part.words or "" for part in finding.parts),
        *(incident.fields_of(line.text).message for line in finding.evidence),
    ]
    has_service = failed or finding.claim.topic is Topic.HELD_BACK
    return _Subject(
        topic=finding.claim.topic,
        resources=frozenset({*names, *holders}),
        neighbours=frozenset(member for holder in holders for member in members_in(incident, holder)),
        nodes=frozenset(filter(None, (finding.node, *finding.claim.nodes, *failed))),
        programs=frozenset(_WORD.findall(" ".join(words).lower())) - _COMMON_WORDS if has_service else frozenset(),
        agents=("fence-agents",)
        if agent.startswith("stonith:")
        else ("resource-agents",) * agent.startswith("ocf:heartbeat:"),
        paths=frozenset(_PATH.findall(values)),
        message="\n".join(messages),
        faulty=finding.claim.faulty if finding.confidence == CERTAIN else None,
    )


def _relevance(subject: _Subject, change: Change, time_us: int) -> _Relevance:
    if subject.faulty and change.kind not in (PACKAGE, BOOT, KERNEL) and not _may_break(subject, change):
        return _Relevance.NONE
    if change.kind not in NODE_KINDS:
        is_reaction = (
            not subject.resources and subject.topic is Topic.MESSAGE and time_us - change.time_us <= CHANGE_REJECTED
        )
        is_reaction &= change.kind != SETTING
        return max(_cib_relevance(subject, change), _Relevance.ENVIRONMENT if is_reaction else _Relevance.NONE)
    if not subject.resources:
        is_near = change.kind != COMMAND or time_us - change.time_us <= RECENT_COMMAND
        affects_stack = _AFFECTS_STACK.search((change.command if change.kind == COMMAND else change.subject) or "")
        return _Relevance.SERVICE if is_near and (affects_stack or change.kind == KERNEL) else _Relevance.NONE
    if subject.topic is Topic.HELD_BACK:
        is_ended = _STOP_COMMAND.match(change.command or "") and _mentions_service(subject, change.command or "")
        return _Relevance.NAMED if change.kind == COMMAND and is_ended else _Relevance.NONE
    if change.kind in (BOOT, KERNEL):
        return _Relevance.ENVIRONMENT
    if change.kind == FILE and change.effect == CHANGED and (change.after or "").endswith(_DEFAULT_DIRECTORY_MODE):
        return _Relevance.NAMED if change.subject in subject.paths else _Relevance.NONE
    if change.kind == PACKAGE:
        return _package_relevance(subject, change.subject)
    return _path_relevance(subject, change.subject) if change.kind == FILE else _command_relevance(subject, change)


def _may_break(subject: _Subject, change: Change) -> bool:
    """Say whether a change could have caused the proven fault. Other changes to the service would be misleading."""
    text = " ".join(filter(None, (change.subject, change.name, change.before, change.command)))
    if "/etc/hosts" in text or text.startswith(_ROUTE_COMMANDS):
        return True
    return (subject.faulty or "") in text or (change.name or "").startswith("params ")


def _cib_relevance(subject: _Subject, change: Change) -> _Relevance:
    is_held_back, name = subject.topic is Topic.HELD_BACK, change.name or ""
    if not subject.resources.isdisjoint(change.resources):
        return _Relevance.NAMED
    if change.resources:
        is_named = is_held_back and any(
            _has_word(subject.message, word) for word in (change.subject, *change.resources)
        )
        is_near = not subject.neighbours.isdisjoint(change.resources)
        if is_named:
            return _Relevance.NAMED
        if is_near:
            return _Relevance.ENVIRONMENT
        return _Relevance.NONE
    if change.kind != SETTING:
        return _Relevance.NAMED if change.subject in subject.nodes else _Relevance.NONE
    if name == "attributes standby" and not is_true(change.after):
        return _Relevance.NONE  # the end of a standby holds nothing back
    if is_held_back and _has_word(subject.message, name.rpartition(" ")[2]):
        return _Relevance.NAMED
    is_near = bool(
        (
            is_held_back
            and (change.subject in subject.nodes or name.endswith(("standby", "maintenance", "maintenance-mode")))
        )
        or (subject.topic is Topic.FENCING and _FENCING_PROPERTY.match(name))
        or (subject.topic is Topic.FAULT and subject.resources and name.startswith("op_defaults"))
    )
    return _Relevance.ENVIRONMENT if is_near else _Relevance.NONE


def _has_word(text: str, word: str) -> bool:
    return bool(word) and word in text and re.search(rf"(?<![\w-]){re.escape(word)}(?![\w-])", text) is not None


def _mentions_service(subject: _Subject, name: str) -> bool:
    """Say whether a name has a word of the service: libnginx-mod-stream, /etc/postgresql/15, apache2.service."""
    words = {word.removeprefix("lib") for word in _WORD.findall(_SUFFIX.sub("", name.lower()))}
    return any(
        not subject.programs.isdisjoint((word, word.removesuffix("ql"), word.removesuffix("d"))) for word in words
    )


def _package_relevance(subject: _Subject, package: str) -> _Relevance:
    stem = re.escape(re.sub(r"[-\d.]*(?:t64)?(?::\w+)?$", "", package) or package)
    if re.search(rf"\b{stem}[-\d.]*\.so\b|bin/{stem}\b|\b{stem}: (?:command )?not found", subject.message):
        return _Relevance.NAMED
    if _mentions_service(subject, package):
        return _Relevance.SERVICE
    is_packaged_file = (subject.faulty or "").startswith(("/usr/bin/", "/usr/sbin/", "/usr/lib", "/bin/", "/sbin/"))
    return _Relevance.ENVIRONMENT if is_packaged_file or package.startswith(subject.agents) else _Relevance.NONE


def _path_relevance(subject: _Subject, path: str) -> _Relevance:
    def concerns(other: str) -> bool:
        return f"{other}/".startswith(f"{path}/") or path.startswith(f"{other}/")

    if any(concerns(named.rstrip(".")) for named in _PATH.findall(subject.message)):
        return _Relevance.NAMED
    is_needed = path == "/etc/hosts" and _UNRESOLVED.search(subject.message)
    return (
        _Relevance.SERVICE
        if is_needed or any(map(concerns, subject.paths)) or _mentions_service(subject, path)
        else _Relevance.NONE
    )


def _command_relevance(subject: _Subject, change: Change) -> _Relevance:
    command = change.command or ""
    jobs = (word.removesuffix("timer") + "service" for word in command.split() if word.endswith(".timer"))
    if any(_has_word(subject.message, word) for word in (*_ADDRESS.findall(command), *jobs)):
        return _Relevance.NAMED
    affects_route = command.startswith(_ROUTE_COMMANDS) and _UNREACHABLE.search(subject.message)
    is_named = not subject.resources.isdisjoint(command.split()) or _mentions_service(subject, command)
    path_relevances = (_path_relevance(subject, path) for path in _PATH.findall(command))
    return max((_Relevance.SERVICE if is_named or affects_route else _Relevance.NONE, *path_relevances))


def _change_part(incident: Incident, group: Sequence[Change], time_us: int) -> Part:
    """Return the part that reports the last of a group of changes, with all their nodes."""
    last = {change.node: change for change in group}
    change, end_us = group[-1], min(time_us, incident.window_us[1] or time_us)
    is_exact = change.since_us is None or change.kind in NODE_KINDS
    begin_us = min(other.time_us for other in last.values()) if is_exact else change.since_us or 0
    formatter = format_time if abs(end_us - begin_us) < RECENT_CHANGE // 2 else format_date_time
    if begin_us // SECOND == change.time_us // SECOND:
        when = Phrase("at {time}", time=formatter(change.time_us))
    else:
        when = Phrase("between {begin} and {end}", begin=formatter(begin_us), end=formatter(change.time_us))
    nodes = None if change.kind in (BOOT, KERNEL) else listed(sorted(filter(None, last)))
    proof = quotes(incident, (source for change in last.values() for source in change.sources))
    if change.kind == FILE and change.command:  # sed -i, for one, replaces a link with a file
        when = Phrase("{when}, with {program}", when=when, program=change.command.partition(" ")[0])
    return Part(Aspect.CHANGED, Phrase("{change}.", change=describe_change(change, nodes, when)), proof)


def _unchanged(incident: Incident, finding: Finding, time_us: int) -> list[Part]:
    """Return a note that the configuration is unchanged since the resource last started, if the CIBs prove it."""
    resource = base_name(finding.resource or "")
    if finding.claim.topic is not Topic.FAULT or resource not in _failures_by_resource(incident):
        return []
    start_us = last_good_start(incident, resource, None, time_us)
    source = unchanged_cib_proof(incident, start_us, time_us) if start_us else None
    if source is None:
        return []
    sentence = Phrase("The cluster's configuration had not changed since {resource} last started.", resource=resource)
    return [Part(Aspect.CHANGED, sentence, quotes(incident, [source]))]


@per_incident
def _not_stopped(incident: Incident) -> frozenset[str]:
    return frozenset(failure.resource for failure in failures(incident) if failure.operation == "stop")
