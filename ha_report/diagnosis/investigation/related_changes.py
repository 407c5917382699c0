"""What changed between the last success and a failure, and touches what failed."""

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
from ha_report.incident.changes.revisions import unchanged_configuration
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

_MOST_TOLD, _MOST_ASKED, _MOST_RESOURCES = 3, 2000, 20
_MOST_TRIGGERED = 12
_OPEN_TO_ALL = " 0755"  # as nearly all folders on the way to a file are: that locks nobody out
_WORD, _PATH = lazy_compile(r"[a-z]{3,}"), lazy_compile(r"(?<![\w.])/[\w.@+-]+(?:/[\w.@+-]+)+")
_SUFFIX = lazy_compile(r"\.[a-z]{1,7}(?![\w/.-])")  # of a file: it says what kind it is, not whose
_ADDRESS = lazy_compile(r"\b\d{1,3}(?:\.\d{1,3}){3}\b")
_COMMON_WORDS = frozenset(
    "res rsc ocf lsb bin var lib etc usr run service server cluster systemd resource agent".split()
)
_OF_STACK = lazy_compile(
    r"corosync|pacemaker|knet|kronosnet|libqb|\bsbd\b|fence[-_]|heartbeat|^linux-image|^kernel(?:-core|-default)?$|/etc/hosts\b"
    r"|^(?:reboot|shutdown|poweroff|halt|ip6?tables|nft|firewall-cmd|ufw|ifdown|nmcli|date|timedatectl|hostnamectl)(?: |$)"
    r"|^systemctl (?:reboot|poweroff)|^ip .*\b(?:set|del|flush)\b|^(?:crm|pcs) (?:cluster|node|stonith) "
)
_ENDS = lazy_compile(r"(?:systemctl|service) .*\bstop\b|(?:pkill|killall) ")
_OF_ROUTES = ("ip ", "route ", "nmcli ", "ifdown ")
_UNRESOLVED = lazy_compile(r"(?i)resol[vu]|name or service|host ?name|unknown host|host not found")
_UNREACHABLE = lazy_compile(r"(?i)unreachable|no route")
_OF_FENCING = lazy_compile(r"property (?:stonith|fencing|priority-fencing|startup-fencing|no-quorum)")


class _Touch(IntEnum):
    """How closely a change touches a failure."""

    NOT = 0
    SURROUNDINGS = 1  # the node, the cluster, the rest of the group, the agents
    SERVICE = 2
    NAMED = 3  # by the message, or it is the resource itself


class _Subject(NamedTuple):
    """What a finding is about."""

    topic: Topic
    resources: frozenset[str]  # with their groups and clones
    neighbours: frozenset[str]  # the other members of these
    nodes: frozenset[str]
    programs: frozenset[str]  # words in the names of the service's packages, files and units
    agents: tuple[str, ...]  # how the names of the agents' packages begin
    paths: frozenset[str]  # in the parameters
    message: str
    faulty: str | None  # the thing that is proved to be the cause


def with_changes(incident: Incident, finding: Finding) -> Finding:
    """Return a finding with its trigger, or else with the changes that touch it."""
    if finding.claim.topic is not Topic.FAULT or base_name(finding.resource or "") not in _failures_by_resource(
        incident
    ):
        return _with_touching(incident, finding)
    failure = _recent_failure(incident, finding)
    triggered = (
        with_trigger(incident, finding, from_failures.trouble_of_failure(incident, failure)) if failure else None
    )
    return triggered or _with_touching(incident, finding)


def _recent_failure(incident: Incident, finding: Finding) -> Failure | None:
    """Return the failure with which a finding begins, if it is among the latest: a search for a trigger reads the log."""
    subject = base_name(finding.resource or ""), finding.node, microseconds(finding.time) if finding.time else 0
    recent = failures(incident)[-_MOST_TRIGGERED:]
    return next((each for each in recent if (each.resource, each.node, each.time_us) == subject), None)


def _with_touching(incident: Incident, finding: Finding) -> Finding:
    """Return a finding with the few changes that touch it, or with the proof that the configuration has not changed."""
    claim = finding.claim
    if claim.is_about_future or claim.depth is Depth.ADVICE or claim.topic in (Topic.MISSING_DATA, Topic.OLD_RECORD):
        return finding
    if claim.topic is Topic.HELD_BACK and any(part.aspect is Aspect.CHANGED for part in finding.parts):
        return finding  # its chain of reasons has led to them
    if claim.topic is Topic.HELD_BACK and claim.includes_quorum:
        return finding  # no change to a resource takes a vote away
    if finding.time is None and claim.topic is not Topic.HELD_BACK:
        return finding
    time_us = microseconds(finding.time) if finding.time else END_OF_TIME
    if claim.topic is Topic.FAULT and finding.resource:
        time_us = onset_of(incident, base_name(finding.resource), time_us)
    touching = _touching(incident, finding, time_us) if changes_of(incident) else []
    parts = [_told(incident, same, time_us) for same in touching] or _unchanged(incident, finding, time_us)
    return (
        finding._replace(
            parts=(*finding.parts, *parts),
            remedy=_with_check(
                finding, touching, has_failed_stop=base_name(finding.resource or "") in _not_stopped(incident)
            ),
        )
        if parts
        else finding
    )


def _with_check(finding: Finding, touching: Sequence[Sequence[Change]], *, has_failed_stop: bool) -> tuple[str, ...]:
    """Return the steps of a failure whose cause is open, with the check of the last edit before those that search on."""
    claim, steps = finding.claim, finding.remedy
    edits = [same for same in touching if same[-1].kind in (FILE, PACKAGE) and same[-1].effect != CHANGED]
    has_no_fix = steps[:1] == (CLEAN_UP,) and any(same[-1].kind not in (BOOT, KERNEL) for same in touching)
    if has_no_fix and not edits:
        return Phrase(
            'Check whether the error comes from what is listed under "What changed". If so, undo that.'
        ), *steps
    is_known = finding.confidence == CERTAIN or names_a_cause(finding.symptom)
    is_open = not (claim.faulty or is_known or claim.over_us)
    if not (edits and is_open and finding.resource and claim.topic is Topic.FAULT):
        return steps
    step = Phrase(
        "Check the change to {path} on {node}. If {resource} works with the earlier version, that change is the cause.",
        path=edits[-1][-1].subject,
        node=listed(sorted({change.node for change in edits[-1] if change.node})),
        resource=finding.resource,
    )
    place = next((max(place - 1, 0) for place, step in enumerate(steps) if is_command(step)), len(steps))
    place = place if has_failed_stop else 0  # the steps after a failed stop protect the data
    return *steps[:place], step, *steps[place:]


def _touching(incident: Incident, finding: Finding, time_us: int) -> list[list[Change]]:
    """Return the closest and latest changes in order of time, each with its like on other nodes."""
    subject = _subject(incident, finding)
    since = {node: _since_us(incident, finding, time_us, node) for node in (None, *subject.nodes)}
    alike: dict[tuple[object, ...], list[Change]] = defaultdict(list)
    ranks: dict[tuple[object, ...], tuple[_Touch, int]] = {}
    recent = [
        change
        for change in _between(changes_of(incident), min(since.values()), time_us)
        if change.time_us > since.get(change.node if change.kind in NODE_KINDS else None, END_OF_TIME)
    ]
    edits = {change.command for change in recent if change.kind == FILE}  # these tell their command
    for change in net_changes(recent):
        if finding.resource and has_worked_with(incident, base_name(finding.resource), change):
            continue
        if not (change.kind == COMMAND and change.command in edits) and (touch := _touch(subject, change, time_us)):
            key = change.kind, change.effect, change.subject, change.name, change.user, change.command
            alike[key].append(change)
            ranks[key] = touch, change.time_us
    chosen = sorted(ranks, key=ranks.__getitem__)[-_MOST_TOLD:]
    closest = ranks[chosen[-1]][0] if chosen else _Touch.NOT
    kept = (alike[key] for key in chosen if ranks[key][0] >= min(closest, _Touch.SERVICE))
    return sorted(kept, key=lambda same: same[-1].time_us)


def _between(changes: Sequence[Change], begin_us: int, end_us: int) -> list[Change]:
    """Return the latest changes of a time.  A reboot that somebody asked for began before its line in the log."""
    first, last, later = (
        bisect_right(changes, time_us, key=lambda change: change.time_us)
        for time_us in (begin_us, end_us + (0 if end_us % SECOND else SECOND - 1), end_us + RECENT_COMMAND)
    )
    reboots = (
        change
        for change in changes[last : min(later, last + _MOST_ASKED)]
        if change.kind == KERNEL and change.since_us is not None and change.since_us <= end_us
    )
    return [*changes[max(first, last - _MOST_ASKED) : last], *reboots]


def _since_us(incident: Incident, finding: Finding, time_us: int, node: str | None) -> int:
    """Return from when on changes count.  A service reads its files when it starts, so that is its last good start."""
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
    names = [base_name(name) for name in (finding.resource, *finding.claim.resources[:_MOST_RESOURCES]) if name]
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
    said = [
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
        message="\n".join(said),
        faulty=finding.claim.faulty if finding.confidence == CERTAIN else None,
    )


def _touch(subject: _Subject, change: Change, time_us: int) -> _Touch:
    if subject.faulty and change.kind not in (PACKAGE, BOOT, KERNEL) and not _may_break(subject, change):
        return _Touch.NOT
    if change.kind not in NODE_KINDS:
        is_answer = (
            not subject.resources and subject.topic is Topic.MESSAGE and time_us - change.time_us <= CHANGE_REJECTED
        )
        is_answer &= change.kind != SETTING
        return max(_touch_in_cluster(subject, change), _Touch.SURROUNDINGS if is_answer else _Touch.NOT)
    if not subject.resources:
        is_near = change.kind != COMMAND or time_us - change.time_us <= RECENT_COMMAND
        is_of_stack = _OF_STACK.search((change.command if change.kind == COMMAND else change.subject) or "")
        return _Touch.SERVICE if is_near and (is_of_stack or change.kind == KERNEL) else _Touch.NOT
    if subject.topic is Topic.HELD_BACK:
        is_ended = _ENDS.match(change.command or "") and _is_of_service(subject, change.command or "")
        return _Touch.NAMED if change.kind == COMMAND and is_ended else _Touch.NOT
    if change.kind in (BOOT, KERNEL):
        return _Touch.SURROUNDINGS
    if change.kind == FILE and change.effect == CHANGED and (change.after or "").endswith(_OPEN_TO_ALL):
        return _Touch.NAMED if change.subject in subject.paths else _Touch.NOT
    if change.kind == PACKAGE:
        return _touch_of_package(subject, change.subject)
    return _touch_of_path(subject, change.subject) if change.kind == FILE else _touch_of_command(subject, change)


def _may_break(subject: _Subject, change: Change) -> bool:
    """Say whether a change can have made the fault that is proved; other changes to the service would mislead."""
    text = " ".join(filter(None, (change.subject, change.name, change.before, change.command)))
    if "/etc/hosts" in text or text.startswith(_OF_ROUTES):
        return True
    return (subject.faulty or "") in text or (change.name or "").startswith("params ")


def _touch_in_cluster(subject: _Subject, change: Change) -> _Touch:
    is_held, name = subject.topic is Topic.HELD_BACK, change.name or ""
    if not subject.resources.isdisjoint(change.resources):
        return _Touch.NAMED
    if change.resources:
        is_named = is_held and any(_has_word(subject.message, word) for word in (change.subject, *change.resources))
        is_near = not subject.neighbours.isdisjoint(change.resources)
        return _Touch.NAMED if is_named else _Touch.SURROUNDINGS if is_near else _Touch.NOT
    if change.kind != SETTING:
        return _Touch.NAMED if change.subject in subject.nodes else _Touch.NOT
    if name == "attributes standby" and not is_true(change.after):
        return _Touch.NOT  # the end of a standby holds nothing back
    if is_held and _has_word(subject.message, name.rpartition(" ")[2]):
        return _Touch.NAMED
    is_near = bool(
        (is_held and (change.subject in subject.nodes or name.endswith(("standby", "maintenance", "maintenance-mode"))))
        or (subject.topic is Topic.FENCING and _OF_FENCING.match(name))
        or (subject.topic is Topic.FAULT and subject.resources and name.startswith("op_defaults"))
    )
    return _Touch.SURROUNDINGS if is_near else _Touch.NOT


def _has_word(text: str, word: str) -> bool:
    return bool(word) and word in text and re.search(rf"(?<![\w-]){re.escape(word)}(?![\w-])", text) is not None


def _is_of_service(subject: _Subject, name: str) -> bool:
    """Say whether a name has a word of the service: libnginx-mod-stream, /etc/postgresql/15, apache2.service."""
    words = {word.removeprefix("lib") for word in _WORD.findall(_SUFFIX.sub("", name.lower()))}
    return any(
        not subject.programs.isdisjoint((word, word.removesuffix("ql"), word.removesuffix("d"))) for word in words
    )


def _touch_of_package(subject: _Subject, package: str) -> _Touch:
    stem = re.escape(re.sub(r"[-\d.]*(?:t64)?(?::\w+)?$", "", package) or package)
    if re.search(rf"\b{stem}[-\d.]*\.so\b|bin/{stem}\b|\b{stem}: (?:command )?not found", subject.message):
        return _Touch.NAMED
    if _is_of_service(subject, package):
        return _Touch.SERVICE
    is_of_a_package = (subject.faulty or "").startswith(("/usr/bin/", "/usr/sbin/", "/usr/lib", "/bin/", "/sbin/"))
    return _Touch.SURROUNDINGS if is_of_a_package or package.startswith(subject.agents) else _Touch.NOT


def _touch_of_path(subject: _Subject, path: str) -> _Touch:
    def concerns(other: str) -> bool:
        return f"{other}/".startswith(f"{path}/") or path.startswith(f"{other}/")

    if any(concerns(named.rstrip(".")) for named in _PATH.findall(subject.message)):
        return _Touch.NAMED
    is_needed = path == "/etc/hosts" and _UNRESOLVED.search(subject.message)
    return (
        _Touch.SERVICE
        if is_needed or any(map(concerns, subject.paths)) or _is_of_service(subject, path)
        else _Touch.NOT
    )


def _touch_of_command(subject: _Subject, change: Change) -> _Touch:
    command = change.command or ""
    jobs = (word.removesuffix("timer") + "service" for word in command.split() if word.endswith(".timer"))
    if any(_has_word(subject.message, word) for word in (*_ADDRESS.findall(command), *jobs)):
        return _Touch.NAMED
    is_of_route = command.startswith(_OF_ROUTES) and _UNREACHABLE.search(subject.message)
    is_named = not subject.resources.isdisjoint(command.split()) or _is_of_service(subject, command)
    of_paths = (_touch_of_path(subject, path) for path in _PATH.findall(command))
    return max((_Touch.SERVICE if is_named or is_of_route else _Touch.NOT, *of_paths))


def _told(incident: Incident, same: Sequence[Change], time_us: int) -> Part:
    """Return the part that tells the last of some changes, with the nodes of all."""
    last = {change.node: change for change in same}
    change, end_us = same[-1], min(time_us, incident.window_us[1] or time_us)
    is_exact = change.since_us is None or change.kind in NODE_KINDS
    begin_us = min(other.time_us for other in last.values()) if is_exact else change.since_us or 0
    shown = format_time if abs(end_us - begin_us) < RECENT_CHANGE // 2 else format_date_time
    if begin_us // SECOND == change.time_us // SECOND:
        when = Phrase("at {time}", time=shown(change.time_us))
    else:
        when = Phrase("between {begin} and {end}", begin=shown(begin_us), end=shown(change.time_us))
    nodes = None if change.kind in (BOOT, KERNEL) else listed(sorted(filter(None, last)))
    proof = quotes(incident, (source for change in last.values() for source in change.sources))
    if change.kind == FILE and change.command:  # sed -i, for one, replaces a link with a file
        when = Phrase("{when}, with {program}", when=when, program=change.command.partition(" ")[0])
    return Part(Aspect.CHANGED, Phrase("{change}.", change=describe_change(change, nodes, when)), proof)


def _unchanged(incident: Incident, finding: Finding, time_us: int) -> list[Part]:
    """Return that the configuration is the one with which a failed resource last started, if the CIBs prove it."""
    resource = base_name(finding.resource or "")
    if finding.claim.topic is not Topic.FAULT or resource not in _failures_by_resource(incident):
        return []
    start_us = last_good_start(incident, resource, None, time_us)
    source = unchanged_configuration(incident, start_us, time_us) if start_us else None
    if source is None:
        return []
    sentence = Phrase("The cluster's configuration had not changed since {resource} last started.", resource=resource)
    return [Part(Aspect.CHANGED, sentence, quotes(incident, [source]))]


@per_incident
def _not_stopped(incident: Incident) -> frozenset[str]:
    return frozenset(failure.resource for failure in failures(incident) if failure.operation == "stop")
