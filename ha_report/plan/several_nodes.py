"""Merges the steps that ask for the same work on different nodes.

For example, the same `chown` on node01 and on node02 becomes one step that names both nodes.
"""

from dataclasses import replace

from ha_report.common.translation import Phrase
from ha_report.diagnosis.causes.shared_fixes import can_be_joined, for_nodes
from ha_report.results.step import Step, Steps


def once_for_all_nodes(steps: Steps) -> Steps:
    """Return `steps`, merging each step into an earlier one that does the same on other nodes."""
    plan: list[Step] = []
    for step in steps:
        index = _earlier_twin(plan, step)
        if index is None:
            plan.append(step)
        else:
            plan[index] = _joined(plan[index], step)
    return tuple(plan)


def _earlier_twin(plan: list[Step], step: Step) -> int | None:
    """Return the index in `plan` of the same `step` for other nodes, or None.

    A step may move up only past the clean-ups of other nodes.
    """
    nodes = _nodes_of(step)
    if not (nodes and can_be_joined(step)):
        return None
    for index in reversed(range(len(plan))):
        earlier = plan[index]
        others = _nodes_of(earlier)
        if others and set(others).isdisjoint(nodes) and _has_same_goal(earlier, step):
            # The steps are twins if they are equal once each is rewritten for the nodes of both.
            both = [*others, *nodes]
            if _work_of(for_nodes(earlier, others, both)) == _work_of(for_nodes(step, nodes, both)):
                return index
        if not earlier.is_clean_up or any(action.node in (None, *nodes) for action in earlier.actions):
            return None
    return None


def _has_same_goal(step: Step, other: Step) -> bool:
    return (step.purpose, step.restores, bool(step.spares)) == (other.purpose, other.restores, bool(other.spares))


def _work_of(step: Step) -> object:
    return step.kind, [(choice.sentence, choice.commands) for choice in (step, *step.alternatives)]


def _nodes_of(step: Step) -> list[str]:
    """Return the nodes on which the commands of `step` run, or else the node that the sentence names."""
    if step.stands_for:
        return [*_nodes_of(original) for original in step.stands_for]
    if nodes := dict.fromkeys(node for command in step.all_commands for node in command.nodes):
        return list(nodes)
    words = step.sentence.words if isinstance(step.sentence, Phrase) else {}
    node = words.get("node") or words.get("nodes")
    return [node] if node and not isinstance(node, Phrase) else []


def _joined(first: Step, second: Step) -> Step:
    """Return `first`, rewritten to cover the nodes of `second` too, with the original steps in `stands_for`."""
    nodes = _nodes_of(first)
    return replace(
        for_nodes(first, nodes, [*nodes, *_nodes_of(second)]),
        spares=tuple(sorted({*first.spares, *second.spares})),
        stands_for=(*(first.stands_for or (first,)), second),
    )
