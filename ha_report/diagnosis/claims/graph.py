"""Relates claims (the rules' unranked findings): which compete, which repeat each other, and which cause others.

An edge points from the claim that is kept, or is the cause, to the other claim. Claims are identified by number.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from enum import Enum
from fnmatch import fnmatchcase
from math import inf
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.node_paths import path_ancestors
from ha_report.cluster.operations.model import Failure
from ha_report.cluster.time_tolerances import CLOCK_SKEW, CLOCK_SKEW_S, CONSEQUENCE_FOLLOWS_S, CONSEQUENCE_PRECEDES_S
from ha_report.diagnosis.advice.tools_and_versions import has_pacemaker
from ha_report.diagnosis.causes.cause import CauseKind
from ha_report.diagnosis.rule_definition import Rule
from ha_report.facts.all_facts import fact_with_id, facts_of_node
from ha_report.facts.effects import with_effects
from ha_report.facts.model import FactKind, order_of
from ha_report.history.last_state import is_node_up
from ha_report.incidents.claim_subjects import (
    affected_nodes,
    affected_resources,
    explained_failures,
    involves_node_loss,
)
from ha_report.knowledge.base import causal_links, daemon_symptoms
from ha_report.knowledge.confidence import finding_rank
from ha_report.logs.lines.named_things import Message
from ha_report.results.finding import Basis, Depth, Finding, Topic
from ha_report.times import microseconds
from ha_report.troubles.decided import trouble_of_finding

Claims = Mapping[int, Finding]


class Relation(Enum):
    """What an edge means, as in "#1 causes #2"."""

    RIVAL = "explains the same failure better than"
    COVERS = "quotes or explains the message of"
    PRECEDING_MONITOR = "has the same cause as the earlier monitor of"
    RECURS = "is the same fault as"
    CAUSES = "causes"


class Edge(NamedTuple):
    """A relation between two claims."""

    source: int
    relation: Relation
    target: int


def rival_edges(data: ClusterData, claims: Claims, rules: Mapping[str, Rule]) -> Iterator[Edge]:
    """Yield an edge to each claim whose failures are all explained better by other claims.

    Last-resort rules lose. Otherwise confidence decides, then depth, then the number of failures explained.
    """
    explained = {number: explained_failures(data, finding) for number, finding in claims.items()}

    def weakness(number: int) -> tuple[bool, int, int, int]:
        finding = claims[number]
        return (
            rules[finding.rule].last_resort,
            finding_rank(finding.confidence),
            finding.claim.depth,
            -len(explained[number]),
        )

    best: dict[Failure, int] = {}
    for number in sorted(claims, key=weakness):
        for failure in explained[number]:
            best.setdefault(failure, number)
    winners = set(best.values())
    for number, failed in explained.items():
        if failed and number not in winners:
            yield Edge(best[failed[0]], Relation.RIVAL, number)


def rival_obstacle_edges(claims: Claims) -> Iterator[Edge]:
    """Yield an edge to each warning that resources may be blocked, if errors already prove that for all of them."""
    held_back = {number: finding for number, finding in claims.items() if finding.claim.topic == Topic.HELD_BACK}
    errors = {
        name: number
        for number, finding in held_back.items()
        if finding.severity == "error"
        for name in finding.claim.resources
    }
    for target, finding in held_back.items():
        names = finding.claim.resources
        if finding.severity == "warning" and names and all(name in errors for name in names):
            yield Edge(errors[names[0]], Relation.RIVAL, target)


def covered_message_edges(claims: Claims) -> Iterator[Edge]:
    """Yield an edge to each claim about a daemon's message that an error quotes or is known to cause."""
    follows = {symptom.id: symptom.follows for symptom in daemon_symptoms()}
    errors = {
        number: finding
        for number, finding in claims.items()
        if finding.severity == "error" and finding.claim.topic != Topic.MESSAGE
    }
    for target, message in claims.items():
        if message.claim.topic == Topic.MESSAGE and message.symptom:
            causes = follows[message.symptom]
            source = next((number for number, error in errors.items() if _covers(error, message, causes)), None)
            if source is not None:
                yield Edge(source, Relation.COVERS, target)


def _covers(error: Finding, message: Finding, causes: tuple[str, ...]) -> bool:
    if message.evidence and message.evidence[0] in error.evidence:
        return True
    if not any(fnmatchcase(error.rule, pattern) for pattern in causes):
        return False
    if not (error.time and message.time):
        return not _are_of_different_incidents(error, message)
    return _can_follow(error, message, CONSEQUENCE_PRECEDES_S)


def preceding_monitor_edges(data: ClusterData, claims: Claims) -> Iterator[Edge]:
    """Yield an edge from a failed start or stop to the failed monitor before it on that node, if both have the same cause."""
    explained = {number: explained_failures(data, finding) for number, finding in claims.items()}
    monitors: dict[tuple[str | None, str | None], list[int]] = defaultdict(list)
    for number, failed in explained.items():
        if failed and (first := failed[0]).operation == "monitor" and not first.is_probe:
            monitors[first.resource, first.node].append(number)
    for source, failed in explained.items():
        if {failure.operation for failure in failed} in ({"start"}, {"stop"}):
            earlier = monitors[failed[0].resource, claims[source].node]
            for target in earlier:
                if len(set(explained[target]).difference(failed)) == 1 and _precedes_with_same_cause(
                    data, claims[target], claims[source]
                ):
                    earlier.remove(target)
                    yield Edge(source, Relation.PRECEDING_MONITOR, target)
                    break


def _precedes_with_same_cause(data: ClusterData, monitor: Finding, later: Finding) -> bool:
    is_inherited = any(tested.is_chosen and tested.kind == CauseKind.EARLIER.value for tested in later.claim.tested)
    is_same = _cause_of(data, monitor) is not None and _cause_of(data, monitor) == _cause_of(data, later)
    is_soon = 0 <= _seconds_between(monitor, later) <= CONSEQUENCE_FOLLOWS_S
    return (is_inherited or is_same) and (is_soon or _can_follow(monitor, later))


def _cause_of(data: ClusterData, finding: Finding) -> str | None:
    """Return a key for a failure's cause.

    Messages are ignored before Pacemaker 1.1.18, which can repeat a stale exit reason.
    """
    for tested in finding.claim.tested:
        if tested.is_chosen and tested.kind == CauseKind.INSTANCE.value and finding.basis.names_cause:
            return tested.clause  # the agent's message is the same, whatever ended the instance
    messages = _messages(finding) if has_pacemaker(data, 1, 1, 18) else []
    return finding.claim.faulty or finding.symptom or next(iter(messages), None)


def _messages(finding: Finding) -> list[str]:
    return [part.words for part in finding.parts if part.words]


def _are_of_different_incidents(first: Finding, second: Finding) -> bool:
    own, other = first.claim.incidents, second.claim.incidents
    return bool(own and other) and set(own).isdisjoint(other)


def _can_follow(cause: Finding, effect: Finding, lead_s: float = 0, within_s: float = CONSEQUENCE_FOLLOWS_S) -> bool:
    """Say whether an effect follows a cause in the same incident.  It may be noticed up to `lead_s` earlier.

    Only if one of them belongs to no incident does `within_s` decide instead.
    """
    seconds = _seconds_between(cause, effect)
    if seconds < -lead_s:
        return False
    if cause.claim.incidents and effect.claim.incidents:
        return not _are_of_different_incidents(cause, effect)
    return seconds <= within_s


def _seconds_between(first: Finding, second: Finding) -> float:
    """Return the seconds from the first claim to the second, or minus infinity if either has no time."""
    if first.time and second.time:
        return (second.time - first.time).total_seconds()
    return -inf


def cause_edges(data: ClusterData, claims: Claims) -> Iterator[Edge]:
    """Yield an edge to each claim from its most confident cause.

    Causes come from the link table, or from a faulty path or address that the claim's messages mention.
    """
    by_object: dict[tuple[str | None, str], list[int]] = defaultdict(list)
    by_id: dict[str | None, list[int]] = defaultdict(list)
    for number, finding in claims.items():
        by_id[finding.rule].append(number)
        by_id[finding.symptom].append(number)
        for object_name in _faulty_objects(data, finding):
            by_object[finding.node, object_name].append(number)
    for target, effect in claims.items():
        sources = [
            source
            for link in causal_links()
            if effect.rule in link.effects
            for name in link.causes
            for source in by_id.get(name, ())
            if source != target and TESTS[link.test](data, claims[source], effect)
        ]
        object_sources = (
            source
            for object_name in _mentioned_objects(effect)
            for source in by_object.get((effect.node, object_name), ())
        )
        sources += [source for source in object_sources if _was_broken_then(data, claims[source], effect)]
        if sources:
            yield Edge(
                min(sources, key=lambda source: (finding_rank(claims[source].confidence), source)),
                Relation.CAUSES,
                target,
            )


def _faulty_objects(data: ClusterData, finding: Finding) -> list[str]:
    """Return the mount point or address that a failed resource provides, and the object proved to be faulty."""
    if finding.severity != "error" or finding.claim.topic is not Topic.FAULT:
        return []
    objects = [finding.claim.faulty]
    if finding.resource and (parameters := parameters_of(data, base_name(finding.resource))):
        objects = [parameters.get("directory"), parameters.get("ip"), *objects]
    return [name for name in objects if name]


def _mentioned_objects(finding: Finding) -> Iterator[str]:
    """Yield the addresses, paths and parent directories in the messages of a failure that has no proven fault."""
    if not finding.resource or finding.claim.faulty:
        return
    for message in map(Message, _messages(finding)):
        yield from map(str, message.addresses)
        yield from (part for path in message.paths for part in path_ancestors(path) if part != "/")


def _was_broken_then(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether the cause was present when the effect began.

    A monitor can notice a fault later than a service does.  A stop that fails later is part of the recovery.
    """
    operations = {fact_with_id(data, fact_id).detail for fact_id in cause.claim.facts}
    if _seconds_between(cause, effect) < 0 and operations and operations <= {None, "stop"}:
        return False
    is_over = effect.time is not None and (cause.claim.over_us or inf) < microseconds(effect.time)
    # A shared object ties services that no constraint does, and that therefore have separate incidents.
    is_near = -CONSEQUENCE_PRECEDES_S <= _seconds_between(cause, effect) <= CONSEQUENCE_FOLLOWS_S
    is_in_time = is_near or _can_follow(cause, effect, CONSEQUENCE_PRECEDES_S)
    return cause.resource != effect.resource and is_in_time and not is_over


def with_outages_of_effects(claims: Claims, causes: Iterable[Edge]) -> dict[int, Finding]:
    """Return the causes of otherwise unexplained failures, with the outages that followed.  So the root can lead."""
    roots: dict[int, Finding] = {}
    for source, _, target in causes:
        root, effect = roots.get(source, claims[source]), claims[target].claim
        if effect.is_cause_unknown and effect.topic is Topic.FAULT and root.claim.over_us is None:
            outages = tuple(sorted({*root.claim.outages, *effect.outages}))
            roots[source] = root._replace(claim=root.claim._replace(outages=outages))
    return roots


def inherit_depth(cause: Finding, effect: Finding) -> Finding:
    """Return `effect` with the depth of `cause`, if the cause explains more.  A link confirms nothing."""
    claim = effect.claim._replace(depth=min(effect.claim.depth, cause.claim.depth))
    if cause.basis.names_cause and not effect.basis.names_cause:
        return effect._replace(claim=claim._replace(basis=Basis.STATED), open_question=None)
    return effect._replace(claim=claim)


def _absent_nodes(data: ClusterData, finding: Finding) -> set[str]:
    sides = finding.claim.nodes if finding.claim.topic == Topic.NETWORK else ()  # a node that had left is on neither
    return {node for node in sides or affected_nodes(data, finding) if is_node_up(data, node) is not True}


def _is_error_on_absent_node(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether the cause is an error on an absent node.

    It must precede an event, but a state can have a cause from any time.
    """
    is_state = effect.time is None or effect.claim.depth == Depth.STATE or effect.claim.topic == Topic.HELD_BACK
    is_in_time = is_state or _can_follow(cause, effect, CLOCK_SKEW_S, inf)
    if cause.claim.over_us and (is_state or (effect.time and microseconds(effect.time) > cause.claim.over_us)):
        return False
    return is_in_time and cause.severity == "error" and cause.node in _absent_nodes(data, effect)


def _is_about_unexplained_resource(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    if effect.resource is None or effect.symptom is not None or effect.claim.depth > Depth.FAILURE:
        return False
    is_named = base_name(effect.resource) in affected_resources(data, cause)
    return cause.node == effect.resource or (cause.node == effect.node and is_named)


def _is_right_after_on_its_node(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether the cause hit a node just before its loss.  One incident can have several losses of that node."""
    is_right_after = _can_follow(cause, effect) and _seconds_between(cause, effect) <= CONSEQUENCE_PRECEDES_S
    return is_right_after and cause.node in affected_nodes(data, effect)


def _led_to_its_fencing(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether the node's last fencing before the effect followed from the facts of the cause."""
    if cause.node != effect.node or not (effect.time and _can_follow(cause, effect)):
        return False
    latest_us = microseconds(effect.time) + CLOCK_SKEW
    requests = facts_of_node(data, effect.node, FactKind.FENCING_REQUESTED) if effect.node else []
    request = next((fact for fact in reversed(requests) if order_of(fact) <= latest_us), None)
    if request and request.follows and cause.claim.facts:
        return request in with_effects(data, (fact_with_id(data, fact_id) for fact_id in cause.claim.facts))
    return involves_node_loss(data, cause)


def _is_unexplained_later_on_its_node(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    is_unexplained = effect.claim.is_cause_unknown and effect.symptom is None and cause.severity == "error"
    return is_unexplained and cause.node in affected_nodes(data, effect) and _can_follow(cause, effect)


def _is_storage_after_split_brain(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    trouble = trouble_of_finding(data, cause)
    if not (trouble and any(event.kind == "drbd-split-brain" for event in trouble.reports)):
        return False
    is_storage = effect.resource and agent_type(agent_of(data, effect.resource)) in ("Filesystem", "drbd")
    is_in_time = not (cause.time and effect.time) or _can_follow(cause, effect, CLOCK_SKEW_S, inf)
    return bool(is_storage) and is_in_time and effect.claim.is_cause_unknown


TESTS: dict[str, Callable[[ClusterData, Finding, Finding], bool]] = {
    "always": lambda _data, _cause, _effect: True,
    "a_node_is_absent": lambda data, _cause, effect: bool(_absent_nodes(data, effect)),
    "cause_on_absent_node": lambda data, cause, effect: cause.node in _absent_nodes(data, effect),
    "error_on_absent_node": _is_error_on_absent_node,
    "about_unexplained_resource": _is_about_unexplained_resource,
    "right_after_on_its_node": _is_right_after_on_its_node,
    "unexplained_later_on_its_node": _is_unexplained_later_on_its_node,
    "storage_after_split_brain": _is_storage_after_split_brain,
    "led_to_its_fencing": _led_to_its_fencing,
}
