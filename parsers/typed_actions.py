"""Completes the actions of a typed command with what its prompt and its output show."""

from collections.abc import Mapping, Sequence

from ha_report.cluster.canonical_names import short_host_name
from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import Action, Verb
from parsers.text.steps import Step

_LINES_OF_ANSWER = 8
_CREATED_BAN = lazy_compile(
    r"constraint '?cli-ban-\S+ with a score of -INFINITY for resource \S+ on (?:node )?(\S+?)\.?$"
)
_NODE_VERBS = {
    **dict.fromkeys(TAKE_NODE_DOWN, Verb.STOP_NODE),
    Effect.FENCE: Verb.FENCE,
    Effect.START: Verb.START_NODE,
}


def typed_actions(
    step: Step, targets: Sequence[str], nodes: Mapping[str, str], lines: Sequence[str]
) -> tuple[Action, ...]:
    """Return the actions of `step`, which acts on the `targets`.  `nodes` has the cluster's names by their short forms."""
    meaning = step.meaning
    if meaning is None:
        return ()
    if verb := _NODE_VERBS.get(meaning.effect):
        return tuple(Action(verb, node=node) for node in targets) or (Action(verb),)
    asked = meaning.all_actions
    if meaning.is_local or meaning.is_for_all_nodes:
        on_targets = tuple(action._replace(node=node) for action in asked for node in targets)
        return on_targets or tuple(map(_on_unknown_node, asked))
    answer = [lines[number - 1].strip() for number in step.output[:_LINES_OF_ANSWER]]
    banned_from = next((ban[1] for text in answer if (ban := _CREATED_BAN.search(text))), None)
    actions = []
    for action in asked:
        node = action.node or (banned_from if action.verb is Verb.BAN else None)
        actions.append(action._replace(node=node and nodes.get(short_host_name(node), node)))
    if step.command.split()[:3] == ["pcs", "resource", "move"] and not banned_from:
        return tuple(_after_move_by_pcs(action, answer) for action in actions)
    return tuple(actions)


def _on_unknown_node(action: Action) -> Action:
    """Return `action` for a host that the paste does not show.  Without a node, a clean-up would be for all."""
    return Action(Verb.UNKNOWN, action.resource) if action.verb is Verb.CLEAR_FAILURES else action


def _after_move_by_pcs(action: Action, answer: Sequence[str]) -> Action:
    """Return `action` as the `answer` of pcs shows it: from 0.11 on, `move` removes its constraint, and says so."""
    is_removed = any("has been removed" in text for text in answer)
    return action._replace(value="removed" if is_removed else "unknown")
