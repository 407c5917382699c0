"""Finds the standbys and bans with which people have closed a node to a service, with who set each and when.

Such a standby or ban is a "closing". A `Change` is a logged command or change of the configuration; matching one to a
closing tells who set it. If the files show the command for a ban but no constraint, the ban is a "requested" one.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.changes import ADDED, COMMAND, CONSTRAINT, Change
from ha_report.cluster.model.core import TRUE
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SLOW_COMMAND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import ModeCause, Operation
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.last_state import cluster_nodes
from ha_report.history.model import BanCause
from ha_report.history.time_bounds import Bounds, at
from ha_report.incidents.client_services import has_configuration, top_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.typed_commands import meaning_of
from ha_report.placement.reasons.reason import Reason


class Closing(NamedTuple):
    """A standby or a ban that still holds."""

    node: str
    banned: str | None  # the resource or its group; None for a standby
    time: Bounds
    user: str | None = None
    is_node_known: bool = True  # otherwise the ban is from `node` or from another

    def is_ended_by(self, action: Action) -> bool:
        """Say whether `action` ends this standby or ban."""
        if self.banned:
            return (
                action.verb is Verb.CLEAR_BANS and action.resource == self.banned and action.node in (None, self.node)
            )
        return action.resumes and (action.node, action.name) == (self.node, "standby")


class _Request(NamedTuple):
    """What a logged command asked the cluster for."""

    action: Action
    change: Change


def closings_of(data: ClusterData, resources: Sequence[str]) -> list[Closing]:
    """Return the standbys and bans that keep `resources` off a node."""
    present, tops = present_state(data), {top_of(data, name) for name in resources}
    closings = []
    for fact in present.facts(FactKind.STANDBY, FactKind.BANNED):
        is_ban = fact.ban_cause is BanCause.CONSTRAINT and top_of(data, str(fact.resource)) in tops
        if fact.node and (is_ban or fact.mode_cause is ModeCause.REQUEST):
            closings.append(_closing_of(data, fact, fact.node))
    return [*closings, *requested_bans(data, resources)]


def _closing_of(data: ClusterData, fact: Fact, node: str) -> Closing:
    """Return the standby or ban `fact` on `node`, with the user and time of the latest change that fits in time.

    Without such a change, the closing has the fact's own time and no user.
    """
    earliest_us, latest_us = fact.begin
    for change in reversed(_changes_behind(data, fact)):
        is_too_early = earliest_us is not None and change.time_us < earliest_us - SLOW_COMMAND
        is_too_late = latest_us is not None and change.time_us > latest_us + CLOCK_SKEW
        if not (is_too_early or is_too_late):
            time = at(change.time_us) if change.since_us is None else Bounds(change.since_us, change.time_us)
            return Closing(node, fact.resource, time, change.user)
    return Closing(node, fact.resource, fact.begin)


def _changes_behind(data: ClusterData, fact: Fact) -> list[Change]:
    """Return the changes that set the standby or ban `fact`, since the last one that ended such a setting."""
    changes: list[Change] = []
    for change in changes_of(data):
        is_on = _standby_set_by(change, fact.node) if fact.kind is FactKind.STANDBY else _ban_set_by(change, fact)
        if is_on:
            changes.append(change)
        elif is_on is False:
            changes = []
    return changes


def _standby_set_by(change: Change, node: str | None) -> bool | None:
    """Say whether `change` began or ended the standby of `node`; None if neither."""
    if (change.name, change.subject) == ("attributes standby", node):
        return (change.after or "").lower() in TRUE
    for action in requested_actions(change):
        if (action.name, action.node) == ("standby", node):
            return (action.value or "").lower() in TRUE
    return None


def _ban_set_by(change: Change, ban: Fact) -> bool | None:
    """Say whether `change` began or ended `ban`; None if neither."""
    if (change.kind, change.subject) == (CONSTRAINT, ban.constraint):
        return change.effect == ADDED
    for action in requested_actions(change):
        is_about_ban = action.resource == ban.resource and action.node in (None, ban.node)
        if is_about_ban and action.verb in (Verb.BAN, Verb.CLEAR_BANS):
            return action.verb is Verb.BAN
    return None


def requested_actions(change: Change) -> Sequence[Action]:
    """Return what the command of `change` asked for, if the logs show only the command and not the effect."""
    is_command = change.kind == COMMAND or change.is_unspecified
    meaning = meaning_of(*change.command_text.split()) if is_command else None
    if meaning is None:
        return ()
    return [action._replace(node=change.node) for action in meaning.actions] if meaning.is_local else meaning.actions


def requested_bans(data: ClusterData, resources: Sequence[str]) -> list[Closing]:
    """Return the bans of `resources` that only a logged command shows, and that nothing shows to have ended.

    A system log has sudo's line, but not the constraint, and a plain status lists no bans. So the commands are replayed
    in order, unless a configuration or a status lists the real bans. A ban ends when its constraint is removed, the
    bans are cleared, the resource is moved to that node, or it later starts there.
    """
    if has_configuration(data) or any(snapshot.marks.bans is not None for snapshot in data.snapshots):
        return []
    tops = {top_of(data, name) for name in resources}
    runs = [*facts_of_resource(data, name, FactKind.RAN) for name in resources]
    bans: dict[tuple[str, str], Closing] = {}
    for action, change in _requests(data):
        if action.verb is Verb.REMOVE_CONSTRAINT:
            bans = {
                (name, node): ban for (name, node), ban in bans.items() if action.name != f"cli-ban-{name}-on-{node}"
            }
        elif action.resource is None or top_of(data, action.resource) not in tops:
            continue  # it is about another service
        elif action.verb is not Verb.BAN:
            lifting = action._replace(verb=Verb.CLEAR_BANS)  # a move to a node lifts the ban from there, too
            bans = {key: ban for key, ban in bans.items() if not ban.is_ended_by(lifting)}
        else:
            nodes = [action.node] if action.node else _nodes_left_at(data, resources, runs, change.time_us)
            for node in nodes:
                ban = Closing(node, action.resource, at(change.time_us), change.user, is_node_known=len(nodes) == 1)
                bans[action.resource, node] = ban
    return [ban for ban in bans.values() if not _has_started_since(runs, ban)]


@per_cluster
def _requests(data: ClusterData) -> list[_Request]:
    """Return the logged requests that ban a resource for good, or that may lift a ban."""
    requests = []
    for change in changes_of(data):
        for action in requested_actions(change):
            is_lasting_ban = action.verb is Verb.BAN and not (action.name or action.value)
            if is_lasting_ban or action.verb in (Verb.CLEAR_BANS, Verb.PREFER, Verb.REMOVE_CONSTRAINT):
                requests.append(_Request(action, change))
    return requests


def _nodes_left_at(data: ClusterData, resources: Sequence[str], runs: Sequence[Fact], time_us: int) -> list[str]:
    """Return the nodes that a ban of `resources` at `time_us` may apply to, if the command names no node.

    Such a command bans the resource from the node where it is active.
    - If `runs` show it on one node at that time, that is the node.
    - If they show it on several, there is none, as crm_resource refuses the command.
    - If they show it on none, it may be any node on which no run began and no start failed afterwards.
    """
    current = {run.node for run in runs if run.span[0] <= time_us <= run.span[1]}
    if current:
        return list(filter(None, current)) if len(current) == 1 else []
    failures = (fact for name in resources for fact in facts_of_resource(data, name, FactKind.FAILED))
    later = {run.node for run in runs if run.span[0] > time_us}
    later |= {fact.node for fact in failures if fact.operation is Operation.START and (fact.time_us or 0) > time_us}
    return [node for node in cluster_nodes(data) if node not in later]


def _has_started_since(runs: Sequence[Fact], ban: Closing) -> bool:
    """Say whether one of `runs` began on the node well after `ban`, which shows that the ban has ended."""
    return any(run.node == ban.node and run.span[0] > (ban.time.latest_us or 0) + SLOW_COMMAND for run in runs)


def reasons_of_requested_bans(data: ClusterData, resources: Sequence[str], node: str) -> Iterator[Reason]:
    """Yield an obstacle for each of the `requested_bans` of `resources` from `node`."""
    for ban in requested_bans(data, resources):
        if ban.node == node:
            place = node if ban.is_node_known else None
            text = Phrase("A constraint bans {resource} from {node|its last node}", resource=ban.banned, node=place)
            yield Reason("left-by-move", text, resource=ban.banned, node=place)
