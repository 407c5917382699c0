"""Reads standbys, moves and bans from the commands in sudo's log.  A system log lacks the edits that these make."""

from ha_report.cluster.asked_actions import actions_asked_by
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import COMMAND
from ha_report.cluster.model.core import TRUE
from ha_report.cluster.model.state_causes import BanCause
from ha_report.common.command_effects import Effect
from ha_report.facts.model import Fact
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.history.settings.clean_ups import selects_operation
from ha_report.history.settings.lineage import lineage_of
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.typed_commands import meaning_of

_NODE_VERBS = (Verb.SET_NODE_ATTRIBUTE, Verb.SET_TRANSIENT_ATTRIBUTE, Verb.DELETE_TRANSIENT_ATTRIBUTE)
BANNING_VERBS = (Verb.BAN, Verb.ADD_BAN_CONSTRAINT)


def actions_of(data: ClusterData, fact: Fact) -> list[Action]:
    """Return what the command in `fact` asks of the cluster; nothing for any other kind of fact."""
    return list(actions_asked_by(change_of(data, fact))) if fact.change_kind == COMMAND else []


def edits_any(data: ClusterData, fact: Fact, resources: set[str]) -> bool:
    """Say whether the command in `fact` edits the configuration, and names one of `resources`."""
    words = change_of(data, fact).command_text.split() if fact.change_kind == COMMAND else []
    meaning = meaning_of(*words)
    return meaning is not None and meaning.effect is Effect.CONFIGURE and not resources.isdisjoint(words)


def clears_other_operation(data: ClusterData, action: Action, ban: Fact) -> bool:
    """Say whether `action` is a clean-up for only one operation, and the failure behind `ban` is of another.

    A monitor with another interval is another operation.  A clean-up that names no resource resets all fail counts,
    whichever operation it names (attrd_failure_regex() in Pacemaker).
    """
    failure = failures_by_fact(data).get(ban.follows or "")
    if failure is None or action.verb is not Verb.CLEAR_FAILURES:
        return False
    if action.resource is None and ban.ban_cause is BanCause.FAILURES:
        return False
    return not selects_operation(data, action, failure.first)


def node_put_in_standby(data: ClusterData, fact: Fact) -> str | None:
    """Return the node that the command in `fact` puts in standby."""
    for action in actions_of(data, fact):
        is_standby = action.verb in _NODE_VERBS and action.name == "standby"
        if is_standby and (action.value or "").lower() in TRUE:
            return action.node or fact.node
    return None


def disables(data: ClusterData, fact: Fact, resource: str) -> bool:
    """Say whether the command in `fact` tells the cluster to stop `resource`, or a group or clone around that."""
    for action in actions_of(data, fact):
        sets_role = action.verb is Verb.SET_META and action.name == "target-role"
        is_stop = sets_role and (action.value or "").lower() == "stopped"
        if is_stop and action.resource in lineage_of(data).levels(resource):
            return True
    return False


def bans_resource(data: ClusterData, fact: Fact) -> bool:
    """Say whether the command in `fact` bans a resource from a node, as a move without a destination does."""
    return any(action.verb in BANNING_VERBS for action in actions_of(data, fact))


def moves_off(data: ClusterData, fact: Fact, node: str | None) -> bool:
    """Say whether the command in `fact` asks for something to leave `node`: a standby, a ban, or a move elsewhere."""
    for action in actions_of(data, fact):
        if action.verb in BANNING_VERBS and action.node in (None, node):
            return True
        if action.verb is Verb.PREFER and action.node != node:
            return True
    return node is not None and node_put_in_standby(data, fact) == node
