"""Describes what followed a failure: bans, where the resource runs now, and which resources stopped with it.

The sentences are added to the cause of the finding, and the lines that prove them to its evidence.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import takewhile
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import node_command
from ha_report.diagnosis.evidence.blocked_resources import blocked_nodes, until_clean_up
from ha_report.diagnosis.evidence.dependencies import waiting_for
from ha_report.diagnosis.evidence.fenced_for_failure import HAVE_OUTCOME, fenced_for
from ha_report.diagnosis.evidence.promoted_instance import who_is_promoted
from ha_report.diagnosis.evidence.scheduler_reasons import obstacles, why_no_failover
from ha_report.diagnosis.evidence.spare_nodes import without_spare
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import failure_timeout_of, parents_of, properties_of, resource_of
from ha_report.incident.event_lookups import IncidentKey, events_about, file_rank, results_of
from ha_report.incident.failures import Failure, failures, later
from ha_report.incident.fencing import fencings
from ha_report.incident.model import Event, OcfRc, Source
from ha_report.incident.old_records import may_all_be_recovered
from ha_report.incident.phrases import clock, listed
from ha_report.incident.resource_names import base_name
from ha_report.incident.whereabouts import is_down_now, whereabouts
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from collections.abc import Iterable

    from ha_report.incident.incident import Incident

_LEAVES_RUNNING = ("stop", "migrate_to", "migrate_from", "monitor")
_DATA = when_used(  # agents of storage and databases (resource-agents, drbd-utils, PAF, SAPHanaSR)
    r"filesystem|lvm|zfs|raid|drbd|crypt|iscsi|nfs|sql|oracle|db2|galera|mariadb|redis|sap|sybase|informix|slapd|virtualdomain",
    re.IGNORECASE,
)
_INFINITY = {"INFINITY", "+INFINITY", "1000000"}


@dataclass
class Aftermath:
    """The consequences of a failure as sentences, with the lines that prove them."""

    sentences: list[str] = field(default_factory=list)
    sources: list[Source | Event] = field(default_factory=list)
    fenced: list[str] = field(default_factory=list)  # nodes that had to be fenced for it
    quick_steps: list[str] = field(default_factory=list)  # bring the resource back at once, though its failure remains
    remedy: list[str] = field(default_factory=list)  # the same, but only safe when the cause is known


def aftermath_of(incident: Incident, failures: list[Failure]) -> Aftermath:
    """Return the consequences of `failures`, which have the same resource and cause."""
    aftermath = Aftermath()
    _add_repeats(failures, aftermath)
    _add_fencing(incident, failures, aftermath)
    _add_bans(incident, failures, aftermath)
    _add_block(incident, failures, aftermath)
    _add_whereabouts(incident, failures[0], aftermath)
    _add_obstacles(incident, failures[0], aftermath)
    _add_dependents(incident, failures, aftermath)
    return aftermath


def _add_repeats(failures: list[Failure], aftermath: Aftermath) -> None:
    """Add how often it failed on each node; repeats within a second need no mention."""
    for failure in failures:
        begin, end = failure.time_us, failure.operations[-1].time
        begins, ends = clock(begin), clock(None if end is None else microseconds(end))
        if failure.count > 1 and (end is None or begins != ends):
            until = Phrase(", from {time} to {end}", time=begins, end=ends) if end is not None else ""
            aftermath.sentences.append(
                Phrase(
                    "It failed {count} times on {node}{until}.",
                    count=failure.count,
                    node=failure.node or Phrase("its node"),
                    until=until,
                )
            )


def _add_fencing(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add which nodes were fenced for it, as with on-fail=fence."""
    for failure in failures:
        outcome = None if failure.operation in HAVE_OUTCOME else fenced_for(incident, failure)
        if outcome is not None and failure.node and failure.node not in aftermath.fenced:
            aftermath.fenced.append(failure.node)
            aftermath.sentences.append(outcome.sentence)
            aftermath.sources += outcome.sources


def _add_block(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add that the cluster leaves the resource alone, as with on-fail=block; of a failed stop its finding reports it."""
    blocked = blocked_nodes(incident, failures[0].resource)
    if blocked and not any(failure.operation in HAVE_OUTCOME for failure in failures):
        aftermath.sentences.append(until_clean_up(blocked))


def _add_bans(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add from which nodes the resource is banned."""
    names = {failures[0].resource, *(parent.id for parent in parents_of(incident, failures[0].resource))}
    since = failures[0].time_us
    fatal = _best(
        event for event in later(events_about(incident, names, "restart-prevented"), since) if event.value == "anywhere"
    )
    if fatal is not None or _is_fatal(failures):
        aftermath.sentences.append(Phrase("This error applies to the whole cluster: the cluster tries no other node."))
        aftermath.sources += [fatal] if fatal is not None else []
        return
    _add_bans_from_nodes(incident, failures, names, aftermath)


def _add_bans_from_nodes(incident: Incident, failures: list[Failure], names: set[str], aftermath: Aftermath) -> None:
    """Add the bans, and whether they still apply: a later start on the node shows that failure-timeout ended the ban."""
    nodes = [
        failure.node
        for failure in failures
        if failure.node and _was_banned(incident, names, failure.node, failures[0].time_us, aftermath)
    ]
    restarts = {
        node: restart
        for node in nodes
        if not _is_banned(incident, names, node) and (restart := _restart(incident, failures, node)) is not None
    }
    banned = [node for node in nodes if node not in restarts]
    expiry = failure_timeout_of(incident, failures[0].resource)
    if banned:
        aftermath.sentences.append(
            Phrase.counted(
                "{resource} is banned from {nodes} until a clean-up{expiry}.",
                "{resource} is banned from {nodes} until a clean-up{expiry}.",
                len(set(banned)),
                resource=failures[0].resource,
                nodes=listed(banned),
                expiry=Phrase(", or until failure-timeout ({time}) has passed", time=expiry) if expiry else "",
            )
        )
    often = [
        node for node in restarts if expiry and any(failure.node == node and failure.count > 1 for failure in failures)
    ]
    if often:
        aftermath.sentences.append(
            Phrase(
                "After each failure it was banned from {nodes} until failure-timeout ({time}) had passed, and then tried again.",
                nodes=listed(often),
                time=expiry,
            )
        )
    for node, restart in restarts.items():
        if node not in often:
            aftermath.sentences.append(
                Phrase("It was banned from {node} until {time}.", node=node, time=clock(restart.time_us))
            )
        aftermath.sources.append(restart)


def _is_fatal(failures: list[Failure]) -> bool:
    return any(failure.rc == OcfRc.NOT_CONFIGURED for failure in failures)


def _was_banned(incident: Incident, names: set[str], node: str, since: int | None, aftermath: Aftermath) -> bool:
    """Say whether the resource was banned from `node`, and add the line that proves it."""
    bans = later(events_about(incident, names, "banned-by-failures", "restart-prevented"), since)
    line = _best(event for event in bans if event.node == node)
    if line is not None:
        aftermath.sources.append(line)
        return True
    return _is_banned(incident, names, node)


def _is_banned(incident: Incident, names: set[str], node: str) -> bool:
    """Say whether the last snapshot has an infinite fail count of the resource on `node`."""
    banned = _infinite_fail_counts(IncidentKey(incident))
    return any((name, node) in banned for name in names)


@lru_cache(maxsize=2)
def _infinite_fail_counts(key: IncidentKey) -> frozenset[tuple[str, str]]:
    """Return the resources and nodes with an infinite fail count in the last snapshot."""
    return frozenset(
        (base_name(count.resource), count.node) for count in key.incident.fail_counts if count.value in _INFINITY
    )


def _add_unmanaged(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add that the cluster does not start it again because of a setting."""
    resource = resource_of(incident, failure.resource)
    unmanaged = resource is not None and resource.meta.get("is-managed") == "false"
    whole = properties_of(incident).get("maintenance-mode") == "true"
    if unmanaged or whole:
        aftermath.sentences.append(
            Phrase(
                "The cluster does not start it again: {setting} is set.",
                setting="is-managed=false" if unmanaged else "maintenance-mode=true",
            )
        )


def _restart(incident: Incident, failures: list[Failure], node: str) -> Event | None:
    """Return the first successful start on `node` after the last of the failures there."""
    ends = [failure.operations[-1].time for failure in failures if failure.node == node]
    last = max((microseconds(end) for end in ends if end is not None), default=None)
    return None if last is None else _started(incident, failures[0].resource, last + SECOND, node)


def _best(events: Iterable[Event]) -> Event | None:
    """Return the earliest event of the most detailed log."""
    return min(events, key=lambda event: (file_rank(event.file), event.time_us or 0, event.line), default=None)


def _add_whereabouts(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add where the resource runs or may run at the end; nothing if that is not known."""
    if (promoted := who_is_promoted(incident, failure)) is not None:
        aftermath.sentences.append(promoted)
        return
    if failure.operation in ("demote", "promote"):
        return
    places = whereabouts(incident, failure.resource)
    if places.running:
        started = _last_start(incident, failure.resource, failure.time_us, places.running[0])
        since = Phrase(" since {time}", time=clock(started.time_us)) if started is not None else ""
        aftermath.sentences.append(
            Phrase(
                "{resource} runs on {nodes}{since}.",
                resource=failure.resource,
                nodes=listed(places.running),
                since=since,
            )
        )
        aftermath.sentences += without_spare(incident, failure)
        aftermath.sources += [started] if started is not None else []
    elif places.nowhere:
        aftermath.sentences.append(Phrase("{resource} runs nowhere.", resource=failure.resource))
        _add_other_nodes(incident, failure, aftermath)
        _add_unmanaged(incident, failure, aftermath)
    elif places.possibly and may_all_be_recovered(incident, failure.resource):
        aftermath.sentences.append(
            Phrase(
                "These files do not show whether the cluster has started {resource} again since.",
                resource=failure.resource,
            )
        )
    elif failure.node in aftermath.fenced and not _fencing_failed(incident, failure.node):
        return
    elif failure.operation in _LEAVES_RUNNING and failure.node in places.possibly:
        aftermath.sentences.append(
            Phrase("{resource} may still run on {node}.", resource=failure.resource, node=failure.node)
        )
    elif nowhere := _best(later(events_about(incident, [failure.resource], "cannot-run"), failure.time_us)):
        aftermath.sentences.append(
            Phrase("The cluster finds no node that {resource} may run on.", resource=failure.resource)
        )
        aftermath.sources.append(nowhere)


def _add_obstacles(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add what in the configuration keeps the cluster from starting the resource elsewhere."""
    if (found := obstacles(incident).get(failure.resource)) is not None:
        reasons = why_no_failover(found)
        aftermath.sentences += [reason.text + "." for reason in reasons]
        aftermath.sources += found.sources(reasons)


def _fencing_failed(incident: Incident, node: str) -> bool:
    return any(fencing.node == node and not fencing.done for fencing in fencings(incident))


def _add_other_nodes(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add which other nodes cannot run the resource: those in standby, and those that are offline."""
    failed = None if failure.is_probe else failure.node
    others = [node for node in incident.nodes if node.name != failed and "ping" not in node.roles]
    standby = [node.name for node in others if (node.state or "").startswith("standby")]
    offline = [node.name for node in others if (node.state or "").lower() == "offline"]
    if standby:
        aftermath.sentences.append(
            Phrase.counted(
                "{nodes} is in standby and may not run it.",
                "{nodes} are in standby and may not run it.",
                len(standby),
                nodes=listed(standby),
            )
        )
        _add_end_of_standby(incident, failure, standby, aftermath)
    if offline:
        aftermath.sentences.append(
            Phrase.counted("{nodes} is offline.", "{nodes} are offline.", len(offline), nodes=listed(offline))
        )


def _add_end_of_standby(incident: Incident, failure: Failure, standby: list[str], aftermath: Aftermath) -> None:
    """Add how to let the resource run on a node that an administrator put in standby, unless it failed there, too."""
    failed = {other.node for other in failures(incident) if other.resource == failure.resource}
    node = next((name for name in standby if name not in failed and not _is_on_fail(incident, name)), None)
    if node is None or failure.rc == OcfRc.NOT_CONFIGURED:  # which counts for all nodes
        return
    end_standby = node_command(incident, "unstandby", node)
    words = {"node": node, "resource": failure.resource}
    if _is_on_shared_data(failure):
        aftermath.remedy += (
            Phrase(
                "Or, if its data is intact and the work on {node} is done, end the standby. The cluster can then start {resource}"
                " there:",
                **words,
            ),
            *end_standby,
        )
    else:
        aftermath.quick_steps += (
            Phrase(
                "Quickest, if the work on {node} is done: end its standby. The cluster can then start {resource} there:",
                **words,
            ),
            *end_standby,
        )


def _is_on_shared_data(failure: Failure) -> bool:
    """Say whether a resource is storage or a database, or may be: what is wrong with its data goes with it to other nodes."""
    return failure.agent_type is None or _DATA.search(failure.agent_type) is not None


def _is_on_fail(incident: Incident, name: str) -> bool:
    """Say whether the cluster itself put a node in standby, because of on-fail=standby."""
    return any(node.name == name and "on-fail" in (node.state or "") for node in incident.nodes)


def _last_start(incident: Incident, resource: str, since: int | None, node: str) -> Event | None:
    """Return the last successful start on `node` after `since`, from the most detailed log."""
    worked = later(_starts(IncidentKey(incident), resource, node), since)
    return _best_file(later(worked, worked[-1].time_us)) if worked else None


@lru_cache(maxsize=256)
def _starts(key: IncidentKey, resource: str, node: str | None) -> list[Event]:
    """Return the successful starts on `node`, or if that is None, on any node, in order of time."""
    return [
        event
        for event in results_of(key.incident, resource)
        if event.operation == "start"
        and event.rc == OcfRc.OK
        and node in (None, event.node)
        and event.time_us is not None
    ]


def _best_file(events: Iterable[Event]) -> Event | None:
    return min(events, key=lambda event: file_rank(event.file), default=None)


def _started(incident: Incident, resource: str, since: int | None, node: str | None) -> Event | None:
    """Return the first successful start after `since` on `node`, or on any node, from the most detailed log."""
    worked = iter(later(_starts(IncidentKey(incident), resource, node), since))
    first = next(worked, None)
    if first is None:
        return None
    end = (first.time_us or 0) + SECOND
    same = takewhile(lambda event: (event.time_us or 0) <= end, worked)
    return _best_file((first, *same))


def _add_dependents(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add which resources are down because they depend on this one: by group, order or colocation."""
    name = failures[0].resource
    if is_down_now(incident, name) is False:
        return
    waiting = waiting_for(incident, name)
    if waiting:
        aftermath.sentences.append(
            Phrase.counted(
                "{resources} waits for it and is stopped, too.",
                "{resources} wait for it and are stopped, too.",
                len(waiting),
                resources=listed(dependency.dependent for dependency in waiting),
            )
        )
        aftermath.sources += [dependency.constraint.source for dependency in waiting if dependency.constraint]
