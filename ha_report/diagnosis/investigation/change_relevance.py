"""Rates how relevant a change is to the resources, nodes and messages of a finding."""

from __future__ import annotations

import re
from collections import defaultdict
from enum import IntEnum
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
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
)
from ha_report.incident.cluster_config.lookups import agent_of, members_in, parameters_of, parents_of
from ha_report.incident.cluster_config.service_names import programs_of
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import base_name
from ha_report.incident.operations.folded_failures import failures
from ha_report.incident.operations.model import Failure
from ha_report.incident.results.finding import Finding, Topic
from ha_report.incident.time_tolerances import CHANGE_REJECTED, RECENT_COMMAND
from ha_report.incident.troubles import from_failures
from ha_report.knowledge.confidence import CERTAIN
from ha_report.placement.cib.values import is_true

_MAX_RESOURCES = 20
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


class ChangeRelevance(IntEnum):
    """How relevant a change is to a failure."""

    NONE = 0
    ENVIRONMENT = 1  # the node, the cluster, the rest of the group, the agents
    SERVICE = 2
    NAMED = 3  # a message names the changed object, or the resource itself was changed


class FindingSubject(NamedTuple):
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


@per_incident
def first_failures_by_resource(incident: Incident) -> dict[str, dict[str | None, Failure]]:
    """Map each failed resource to its first failure on each node."""
    first_failures: dict[str, dict[str | None, Failure]] = defaultdict(dict)
    for failure in failures(incident):
        first_failures[failure.resource].setdefault(failure.node, failure)
    return dict(first_failures)


def finding_subject(incident: Incident, finding: Finding) -> FindingSubject:
    """Collect the resources, nodes, programs and paths that a finding is about."""
    names = [base_name(name) for name in (finding.resource, *finding.claim.resources[:_MAX_RESOURCES]) if name]
    parent_ids = {parent.id for name in names for parent in parents_of(incident, name)}
    failures_by_node = first_failures_by_resource(incident).get(names[0], {}) if finding.resource else {}
    agent = (agent_of(incident, names[0]) if finding.resource else None) or ""
    values = " ".join((parameters_of(incident, names[0]) or {}).values()) if finding.resource else ""
    words = [agent.rpartition(":")[2], *(path.rpartition("/")[2] for path in _PATH.findall(values) if "bin/" in path)]
    words += [
        *names[:1],
        *(
            program
            for failure in failures_by_node.values()
            for program in programs_of(from_failures.trouble_of_failure(incident, failure).agent)
        ),
    ]
    messages = [
        *(part.words or "" for part in finding.parts),
        *(incident.fields_of(line.text).message for line in finding.evidence),
    ]
    has_service = failures_by_node or finding.claim.topic is Topic.HELD_BACK
    return FindingSubject(
        topic=finding.claim.topic,
        resources=frozenset({*names, *parent_ids}),
        neighbours=frozenset(member for holder in parent_ids for member in members_in(incident, holder)),
        nodes=frozenset(filter(None, (finding.node, *finding.claim.nodes, *failures_by_node))),
        programs=frozenset(_WORD.findall(" ".join(words).lower())) - _COMMON_WORDS if has_service else frozenset(),
        agents=("fence-agents",)
        if agent.startswith("stonith:")
        else ("resource-agents",) * agent.startswith("ocf:heartbeat:"),
        paths=frozenset(_PATH.findall(values)),
        message="\n".join(messages),
        faulty=finding.claim.faulty if finding.confidence == CERTAIN else None,
    )


def relevance_of(subject: FindingSubject, change: Change, time_us: int) -> ChangeRelevance:
    """Rate a change for a finding whose trouble began at `time_us`."""
    if subject.faulty and change.kind not in (PACKAGE, BOOT, KERNEL) and not _may_have_caused_fault(subject, change):
        return ChangeRelevance.NONE
    if change.kind not in NODE_KINDS:
        is_reaction = (
            not subject.resources and subject.topic is Topic.MESSAGE and time_us - change.time_us <= CHANGE_REJECTED
        )
        is_reaction &= change.kind != SETTING
        return max(
            _cib_relevance(subject, change), ChangeRelevance.ENVIRONMENT if is_reaction else ChangeRelevance.NONE
        )
    if not subject.resources:
        is_recent = change.kind != COMMAND or time_us - change.time_us <= RECENT_COMMAND
        affects_stack = _AFFECTS_STACK.search((change.command if change.kind == COMMAND else change.subject) or "")
        return (
            ChangeRelevance.SERVICE if is_recent and (affects_stack or change.kind == KERNEL) else ChangeRelevance.NONE
        )
    if subject.topic is Topic.HELD_BACK:
        stops_service = _STOP_COMMAND.match(change.command or "") and _mentions_service(subject, change.command or "")
        return ChangeRelevance.NAMED if change.kind == COMMAND and stops_service else ChangeRelevance.NONE
    if change.kind in (BOOT, KERNEL):
        return ChangeRelevance.ENVIRONMENT
    if change.kind == FILE and change.effect == CHANGED and (change.after or "").endswith(_DEFAULT_DIRECTORY_MODE):
        return ChangeRelevance.NAMED if change.subject in subject.paths else ChangeRelevance.NONE
    if change.kind == PACKAGE:
        return _package_relevance(subject, change.subject)
    return _path_relevance(subject, change.subject) if change.kind == FILE else _command_relevance(subject, change)


def _may_have_caused_fault(subject: FindingSubject, change: Change) -> bool:
    """Say whether a change could have caused the proven fault. Other changes to the service would be misleading."""
    text = " ".join(filter(None, (change.subject, change.name, change.before, change.command)))
    if "/etc/hosts" in text or text.startswith(_ROUTE_COMMANDS):
        return True
    return (subject.faulty or "") in text or (change.name or "").startswith("params ")


def _cib_relevance(subject: FindingSubject, change: Change) -> ChangeRelevance:
    is_held_back, name = subject.topic is Topic.HELD_BACK, change.name or ""
    if not subject.resources.isdisjoint(change.resources):
        return ChangeRelevance.NAMED
    if change.resources:
        is_named = is_held_back and any(
            _has_word(subject.message, word) for word in (change.subject, *change.resources)
        )
        affects_environment = not subject.neighbours.isdisjoint(change.resources)
        if is_named:
            return ChangeRelevance.NAMED
        if affects_environment:
            return ChangeRelevance.ENVIRONMENT
        return ChangeRelevance.NONE
    if change.kind != SETTING:
        return ChangeRelevance.NAMED if change.subject in subject.nodes else ChangeRelevance.NONE
    if name == "attributes standby" and not is_true(change.after):
        return ChangeRelevance.NONE  # the end of a standby holds nothing back
    if is_held_back and _has_word(subject.message, name.rpartition(" ")[2]):
        return ChangeRelevance.NAMED
    affects_environment = bool(
        (
            is_held_back
            and (change.subject in subject.nodes or name.endswith(("standby", "maintenance", "maintenance-mode")))
        )
        or (subject.topic is Topic.FENCING and _FENCING_PROPERTY.match(name))
        or (subject.topic is Topic.FAULT and subject.resources and name.startswith("op_defaults"))
    )
    return ChangeRelevance.ENVIRONMENT if affects_environment else ChangeRelevance.NONE


def _has_word(text: str, word: str) -> bool:
    return bool(word) and word in text and re.search(rf"(?<![\w-]){re.escape(word)}(?![\w-])", text) is not None


def _mentions_service(subject: FindingSubject, name: str) -> bool:
    """Say whether a name has a word of the service: libnginx-mod-stream, /etc/postgresql/15, apache2.service."""
    words = {word.removeprefix("lib") for word in _WORD.findall(_SUFFIX.sub("", name.lower()))}
    return any(
        not subject.programs.isdisjoint((word, word.removesuffix("ql"), word.removesuffix("d"))) for word in words
    )


def _package_relevance(subject: FindingSubject, package: str) -> ChangeRelevance:
    stem = re.escape(re.sub(r"[-\d.]*(?:t64)?(?::\w+)?$", "", package) or package)
    if re.search(rf"\b{stem}[-\d.]*\.so\b|bin/{stem}\b|\b{stem}: (?:command )?not found", subject.message):
        return ChangeRelevance.NAMED
    if _mentions_service(subject, package):
        return ChangeRelevance.SERVICE
    is_packaged_file = (subject.faulty or "").startswith(("/usr/bin/", "/usr/sbin/", "/usr/lib", "/bin/", "/sbin/"))
    return (
        ChangeRelevance.ENVIRONMENT if is_packaged_file or package.startswith(subject.agents) else ChangeRelevance.NONE
    )


def _path_relevance(subject: FindingSubject, path: str) -> ChangeRelevance:
    def concerns(other: str) -> bool:
        return f"{other}/".startswith(f"{path}/") or path.startswith(f"{other}/")

    if any(concerns(named.rstrip(".")) for named in _PATH.findall(subject.message)):
        return ChangeRelevance.NAMED
    explains_unresolved_name = path == "/etc/hosts" and _UNRESOLVED.search(subject.message)
    return (
        ChangeRelevance.SERVICE
        if explains_unresolved_name or any(map(concerns, subject.paths)) or _mentions_service(subject, path)
        else ChangeRelevance.NONE
    )


def _command_relevance(subject: FindingSubject, change: Change) -> ChangeRelevance:
    command = change.command or ""
    timer_services = (word.removesuffix("timer") + "service" for word in command.split() if word.endswith(".timer"))
    if any(_has_word(subject.message, word) for word in (*_ADDRESS.findall(command), *timer_services)):
        return ChangeRelevance.NAMED
    affects_route = command.startswith(_ROUTE_COMMANDS) and _UNREACHABLE.search(subject.message)
    is_named = not subject.resources.isdisjoint(command.split()) or _mentions_service(subject, command)
    path_relevances = (_path_relevance(subject, path) for path in _PATH.findall(command))
    return max((ChangeRelevance.SERVICE if is_named or affects_route else ChangeRelevance.NONE, *path_relevances))
