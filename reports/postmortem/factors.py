"""What made an incident worse than its cause alone, each with what prevents that.

Sources: Pacemaker Explained (start-failure-is-fatal, migration-threshold, failure-timeout, on-fail, resource-stickiness,
groups), and corosync.conf(5) for the token.
"""

from __future__ import annotations

from itertools import islice, pairwise
from typing import TYPE_CHECKING, NamedTuple

from ha_report.incident.claim import Depth, Topic
from ha_report.incident.configuration import StackFacts
from ha_report.incident.configuration_lookups import (
    configurations,
    failure_timeout_of,
    group_of,
    is_disabled,
    parents_of,
    properties_of,
    resource_of,
    serves,
)
from ha_report.incident.finding import Aspect
from ha_report.incident.history.model import Cause
from ha_report.incident.history.stays import moves
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.times import TimeWord, microseconds
from ha_report.translation import Phrase
from reports.finding_parts import without_clue
from reports.formatting import interval_text, list_text

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure
    from reports.postmortem.subject import Subject

MOST_WARNINGS = 2
_WATCH_STANDBY = Phrase("Raise an alert when a node stays in standby.")
_FALSE = ("false", "off", "no", "n", "0")


class Factor(NamedTuple):
    """A fact that contributed to an incident."""

    fact: str  # "": the headline says it already
    prevention: str | None = None


def factors_of(subject: Subject) -> list[Factor]:
    """Return the settings that decided, the nodes that could not take over, earlier warnings, and needless moves."""
    finders = (
        _bans,
        _token,
        _timeout,
        _failed_stop,
        _no_fencing,
        _absent_nodes,
        _group,
        _earlier_failures,
        _warnings,
        _moves_back,
    )
    return [factor for find in finders for factor in find(subject)]


def _meta(incident: Incident, resource: str, name: str) -> str | None:
    """Return a meta attribute of a resource, of what holds it, or of the defaults."""
    holders = filter(None, (resource_of(incident, resource), *parents_of(incident, resource)))
    tables = [*(holder.meta for holder in holders), *(found.rsc_defaults for found in configurations(incident))]
    return next((table[name] for table in tables if name in table), None)


def _bans(subject: Subject) -> Iterator[Factor]:
    """Yield the setting by which the cluster gave up on the nodes where the resource of the headline failed."""
    incident, name = subject.incident, subject.finding.resource if subject.finding else None
    barred = {step.node for step in subject.steps if step.sentence_key.startswith("barred") and step.resource == name}
    found = [failure for failure in subject.failures if failure.resource == name and failure.node in barred]
    if name is None or not found or not serves(incident, name):
        return
    starts = [failure for failure in found if failure.operation == "start"]
    words = {"resource": name, "nodes": listed(failure.node or "" for failure in starts or found)}
    threshold = _meta(incident, name, "migration-threshold") or ""
    is_fatal = properties_of(incident).get("start-failure-is-fatal", "true").lower() not in _FALSE
    if starts and is_fatal:
        yield Factor(
            Phrase(
                "The cluster does not retry a failed start on the same node (`start-failure-is-fatal`), so it gave up running"
                " {resource} on {nodes}.",
                **words,
            )
        )
    elif all(map(_counts_once, found)) and threshold.isdecimal() and not failure_timeout_of(incident, name):
        yield Factor(
            Phrase(
                "{resource} reached its limit of failures on {nodes} (`migration-threshold={threshold}`), and its failures"
                " never expire.",
                threshold=threshold,
                **words,
            ),
            Phrase("Set `failure-timeout` for {resource}, so that old failures expire.", **words),
        )


def _counts_once(failure: Failure) -> bool:
    """Say whether a failure only adds one to the fail count, and bans nothing by itself."""
    is_soft = failure.timed_out or failure.rc in (OcfRc.UNKNOWN_ERROR, OcfRc.NOT_RUNNING)
    return failure.operation == "monitor" and not failure.is_probe and is_soft


def _token(subject: Subject) -> Iterator[Factor]:
    """Yield the timeout that a pause of a node exceeded."""
    is_paused = any("was not scheduled" in line.text for line in subject.report.verdict.evidence)
    stacks = (file.facts for file in subject.incident.facts if isinstance(file.facts, StackFacts))
    if is_paused and (token_ms := next((stack.token_ms for stack in stacks if stack.token_ms), None)):
        fact = Phrase(
            "The cluster treats a node as lost after about {length} of silence (`token` in corosync.conf).",
            length=interval_text(token_ms),
        )
        yield Factor(
            fact,
            Phrase("If such pauses cannot be avoided, set `token` in corosync.conf to more than their length."),
        )


def _timeout(subject: Subject) -> Iterator[Factor]:
    """Yield the timeout that ended an operation for which no other cause is known."""
    finding = subject.finding
    if finding and finding.symptom is None and not any(part.aspect is Aspect.SAID for part in finding.parts):
        late = (failure for failure in subject.failures if failure.timed_out and failure.resource == finding.resource)
        for failure in islice(late, 1):
            words = {"operation": failure.operation, "resource": failure.resource}
            yield Factor(
                "", Phrase("If the {operation} of {resource} only needs more time, raise its timeout.", **words)
            )


def _failed_stop(subject: Subject) -> Iterator[Factor]:
    """Yield the setting by which the cluster left a resource alone after it failed to stop."""
    for name in dict.fromkeys(failure.resource for failure in subject.failures if failure.operation == "stop"):
        resource = resource_of(subject.incident, name)
        stops = [operation for operation in (resource.operations if resource else ()) if operation.name == "stop"]
        if any(stop.on_fail == "block" for stop in stops):
            yield Factor(
                Phrase(
                    "{resource} is configured to be left alone after a failed stop (`on-fail=block`), so no other node"
                    " took it over.",
                    resource=name,
                ),
                Phrase("Decide whether a failed stop of {resource} should lead to a takeover instead.", resource=name),
            )


def _no_fencing(subject: Subject) -> Iterator[Factor]:
    needs_fencing = any(step.sentence_key in ("lost", "cut-off", "split") for step in subject.steps) or any(
        failure.operation == "stop" for failure in subject.failures
    )
    if needs_fencing and fencing_is_off(subject.incident):
        yield Factor(
            Phrase(
                "Fencing, by which the cluster forces a failed node out, was turned off. The cluster could not make sure"
                " that the node had stopped its services."
            ),
            Phrase("Set up fencing for each node, test it, and turn it on."),
        )


def _absent_nodes(subject: Subject) -> Iterator[Factor]:
    """Yield the nodes in standby, which could not take over after a failure on another one."""
    failed = {failure.node for failure in subject.failures}
    nodes = [node.name for node in subject.report.nodes if node.state == "standby" and node.name not in failed]
    since = {step.node: step.time_us or 0 for step in subject.story if step.sentence_key == "standby"}
    first_us = min((failure.time_us or 0 for failure in subject.failures), default=0)
    nodes = [node for node in nodes if since.get(node, 0) < first_us]
    if subject.down and subject.finding and subject.finding.claim.topic is Topic.HELD_BACK:
        yield from [Factor("", _WATCH_STANDBY)] if _lacks_node_in_standby(subject, subject.finding) else []
    elif nodes and subject.down:
        is_recent = any(subject.covers(since.get(node)) for node in nodes)
        yield Factor(
            Phrase.counted(
                "{nodes} was in standby, so it could not take over.",
                "{nodes} were in standby, so they could not take over.",
                len(nodes),
                nodes=list_text(nodes),
            ),
            None if is_recent else _WATCH_STANDBY,
        )


def _lacks_node_in_standby(subject: Subject, finding: Finding) -> bool:
    """Say whether a node is in standby while a resource that is meant to run finds no node."""
    standby = [node.name for node in subject.report.nodes if (node.state or "").startswith("standby")]
    if finding.node is not None or finding.resource is None:
        return finding.node in standby
    is_wanted = not is_disabled(subject.incident, finding.resource)
    return bool(standby) and is_wanted and finding.claim.depth is Depth.CAUSE and not finding.claim.includes_quorum


def _group(subject: Subject) -> Iterator[Factor]:
    """Yield why services were interrupted that did not fail."""
    name = subject.finding.resource if subject.finding else None
    failed = {failure.resource for failure in subject.failures}
    if name in failed and name and (group := group_of(subject.incident, name)):
        first_us = min(failure.time_us or 0 for failure in subject.failures if failure.resource == name)
        interrupted = dict.fromkeys(gap.resource for gap in subject.gaps if gap.begin_us >= first_us)
        if others := [other for other in interrupted if other in group.children and other not in failed]:
            yield Factor(
                Phrase(
                    "{others} did not fail, but had to follow {resource}: the cluster keeps the group {group} together.",
                    others=list_text(others),
                    group=group.id,
                    resource=name,
                )
            )


def _earlier_failures(subject: Subject) -> Iterator[Factor]:
    name = subject.finding.resource if subject.finding else None
    times = [
        microseconds(operation.time)
        for failure in failures(subject.incident)
        if failure.resource == name and not subject.covers(failure.time_us)
        for operation in failure.operations
        if operation.time and microseconds(operation.time) < (subject.onset_us or 0)
    ]
    if times:
        yield Factor(
            Phrase.counted(
                "{resource} had already failed once, at {time}.",
                "{resource} had already failed {count} times, first at {time}.",
                len(times),
                resource=name,
                time=TimeWord(min(times), dated=True),
            ),
            Phrase("Raise an alert on each failure of {resource}, even if the cluster recovers it.", resource=name),
        )


def _warnings(subject: Subject) -> Iterator[Factor]:
    """Yield what was found wrong with the same node or resource, or with the network, before the incident."""
    lead = subject.finding
    if lead is None:
        return
    is_of_network = lead.claim.topic in (Topic.NETWORK, Topic.SPLIT, Topic.LOST_NODE)
    earlier = [
        (microseconds(finding.time), finding)
        for finding in subject.report.other_findings
        if finding.severity == "warning" and finding.time and finding.claim.depth is Depth.CAUSE
        if (finding.resource and finding.resource == lead.resource)
        or (is_of_network and finding.claim.topic is Topic.NETWORK)
    ]
    for time_us, finding in [entry for entry in earlier if entry[0] < (subject.onset_us or 0)][:MOST_WARNINGS]:
        words = {"time": subject.clock(time_us), "warning": without_clue(finding.title)}
        yield Factor(Phrase("There was an earlier warning at {time}: {warning}.", **words))


def _moves_back(subject: Subject) -> Iterator[Factor]:
    """Yield the services that were interrupted a second time only to return to the node that they had left."""
    names = dict.fromkeys(gap.resource for gap in subject.gaps if serves(subject.incident, gap.resource))
    returned = {name: node for name in names if (node := _returned_to(subject, name))}
    if returned:
        words = {"services": list_text(list(returned)), "nodes": listed(returned.values())}
        yield Factor(
            Phrase(
                "The cluster moved {services} back to {nodes} as soon as it could, which caused a second interruption."
                " Nothing is configured to keep a running service where it is (`resource-stickiness`).",
                **words,
            ),
            Phrase("Set `resource-stickiness` for {services}, to avoid the move back after a failover.", **words),
        )


def _returned_to(subject: Subject, name: str) -> str | None:
    """Return the node to which a resource went back though nothing failed, if stickiness would have kept it."""
    incident, configuration = subject.incident, next(configurations(subject.incident), None)
    stickiness = _meta(incident, name, "resource-stickiness") or properties_of(incident).get(
        "default-resource-stickiness"
    )
    if configuration is None or not configuration.is_whole or stickiness not in (None, "0"):
        return None
    holders = {name, *(parent.id for parent in parents_of(incident, name))}
    scores = (
        rule.score or ""
        for rule in configuration.constraints
        if rule.kind == "location" and holders & {*rule.resources}
    )
    if any("INF" in score.upper() for score in scores):
        return None
    for (home, away), (left, back) in pairwise(moves(incident, name)):
        is_free = left.after is not None and left.after.cause is Cause.PLACEMENT
        is_calm = not any(away.begin_us <= (failure.time_us or 0) <= back.begin_us for failure in subject.failures)
        if back.node == home.node and subject.covers(away.begin_us) and is_free and is_calm:
            return back.node
    return None
