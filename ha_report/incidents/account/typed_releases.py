"""Finds the command that ended an outage by lifting a standby or a ban, in logs that record neither.

A system log lacks the edits of the configuration, but has sudo's lines.  If a service was stuck, and then started on
node02 right after `pcs node unstandby node02`, that command is the *release*.
"""

from bisect import bisect_left
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import MANUAL_BAN_PREFIXES
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.time_tolerances import QUICK_RECOVERY, SETTLED
from ha_report.facts.all_facts import facts_during, facts_of
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.account.circumstances import HindranceKind
from ha_report.incidents.account.responses import run_after
from ha_report.incidents.action_targets import can_have_repaired
from ha_report.incidents.client_services import known_names, may_be_parent
from ha_report.incidents.model import Incident
from ha_report.incidents.typed_requests import (
    BANNING_VERBS,
    actions_of,
    node_put_in_standby,
    node_taken_out_of_standby,
)
from ha_report.knowledge.actions import Action, Verb

_MAX_EARLIER_CHANGES = 200  # that are searched for the command which set a standby or a ban


class TypedRelease(NamedTuple):
    """A command after which a service that had been waiting started on a node."""

    command: Fact
    kind: HindranceKind  # of what it lifted
    node: str
    origin: Fact | None  # the command that had set that
    constraint: str | None = None


def typed_release(data: ClusterData, incident: Incident) -> TypedRelease | None:
    """Return the command that let the main service of `incident` start, if nothing else happened at that time."""
    outage = incident.main_outage
    if outage is None or not outage.has_logged_end:
        return None
    runs = [run for fact in outage.facts if (run := run_after(data, fact)) and run.was_started]
    first = min(runs, key=order_of, default=None)
    if first is None or first.node is None:
        return None
    started_us = order_of(first)
    # The command must come shortly before the start, and later than the cluster would have recovered by itself.
    times_us = (order_of(fact) for fact in (outage.facts[0], *incident.troubles))
    stuck_us = max((time_us for time_us in times_us if time_us <= started_us), default=started_us)
    span = max(started_us - SETTLED, stuck_us + QUICK_RECOVERY), started_us
    has_joined = any(fact.node == first.node and fact.span[1] <= started_us for fact in _absences(data, span))
    if span[0] > span[1] or has_joined:
        return None
    for command in reversed(facts_during(data, span, FactKind.CHANGED)):
        release = _release_by(data, incident, command, first.node)
        if release and can_have_repaired(data, command, incident, outage.service):
            return release
    return None


def _absences(data: ClusterData, span: tuple[int, int]) -> list[Fact]:
    return facts_during(data, span, FactKind.ABSENT) if span[0] <= span[1] else []


def _release_by(data: ClusterData, incident: Incident, command: Fact, node: str) -> TypedRelease | None:
    """Return what `command` lifted on `node`.  A ban is not to blame where the service had failed on that node."""
    if node_taken_out_of_standby(data, command) == node:
        return TypedRelease(command, HindranceKind.STANDBY, node, last_standby_command(data, node, order_of(command)))
    if any(fact.kind is FactKind.FAILED and fact.node == node for fact in incident.troubles):
        return None
    for action in actions_of(data, command):
        if action.verb is Verb.CLEAR_BANS and action.node in (None, node):
            origin = _banning_command(data, command, action)
            # A name that the files do not know may be a group's or a clone's.  It counts only if its ban is on record.
            names_resource = _is_known(data, action.resource) or (origin and may_be_parent(data, action.resource))
            if names_resource:
                return TypedRelease(command, HindranceKind.BAN, node, origin)
        if action.verb is Verb.REMOVE_CONSTRAINT:
            kind = HindranceKind.BAN if str(action.name).startswith(MANUAL_BAN_PREFIXES) else HindranceKind.CONSTRAINT
            return TypedRelease(command, kind, node, _banning_command(data, command, action), action.name)
    return None


def _is_known(data: ClusterData, resource: str | None) -> bool:
    """Say whether a configuration, a status or a result has `resource`."""
    return resource is not None and (resource in known_names(data) or resource_of(data, resource) is not None)


def _banning_command(data: ClusterData, command: Fact, release: Action) -> Fact | None:
    """Return the last command before `command` that made the ban which `release` lifts."""
    for fact in _changes_before(data, order_of(command)):
        for action in actions_of(data, fact):
            names_constraint = release.name in (action.name, f"cli-ban-{action.resource}-on-{action.node}")
            is_same = action.resource == release.resource if release.resource else names_constraint
            if action.verb in BANNING_VERBS and is_same:
                return fact
    return None


def last_standby_command(data: ClusterData, node: str, time_us: int) -> Fact | None:
    """Return the command that put `node` in standby before `time_us`, unless a later one ended that."""
    for fact in _changes_before(data, time_us):
        if node_taken_out_of_standby(data, fact) == node:
            return None
        if node_put_in_standby(data, fact) == node:
            return fact
    return None


def _changes_before(data: ClusterData, time_us: int) -> list[Fact]:
    """Return the last changes before `time_us`, the latest first."""
    changes = facts_of(data, FactKind.CHANGED)
    end = bisect_left(changes, time_us, key=order_of)
    return changes[max(0, end - _MAX_EARLIER_CHANGES) : end][::-1]
