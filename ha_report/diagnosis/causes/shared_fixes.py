"""Merges the steps of several nodes that have the same fault."""

from collections.abc import Mapping
from dataclasses import replace

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.knowledge.actions import MILD_EFFECTS
from ha_report.results.step import Step, Steps

# Finds {node} in a sentence's template where a list of nodes may be ungrammatical: anywhere but after "on" or "bring".
_NODE_AS_SUBJECT = lazy_compile(r"(?<![Oo]n )(?<!bring )\{node[|}]")


def merged_steps(by_node: Mapping[str, Steps]) -> Steps:
    """Return the steps of all nodes.  They share a step that is the same, or differs only in its commands."""
    general = {node: tuple(for_nodes(step, [node], [*by_node]) for step in steps) for node, steps in by_node.items()}
    groups = grouped(by_node, general.get).values()
    merged = tuple(for_nodes(step, nodes[:1], nodes) for nodes in groups for step in by_node[nodes[0]])
    outlines = {replace(step, commands=()) for steps in general.values() for step in steps}
    if len(groups) > 1 and len(outlines) == 1:
        return (replace(outlines.pop(), commands=tuple(command for step in merged for command in step.commands)),)
    return merged


def can_be_joined(step: Step) -> bool:
    """Say whether `step` may be done on several nodes at once, unlike a restart or a part of a recipe."""
    for choice in (step, *step.alternatives):
        template = choice.sentence.template if isinstance(choice.sentence, Phrase) else None
        if choice.rejoin or choice.has_site_command or _NODE_AS_SUBJECT.search(template or ""):
            return False
    return all(command.effect in MILD_EFFECTS for command in step.all_commands)


def with_twins(step: Step, node: str, by_node: Mapping[str, Steps]) -> Step:
    """Return `step`, which was made for `node`, for each other node too whose own steps have the same one."""

    def has_twin(other: str) -> bool:
        both = [node, other]
        return any(for_nodes(own, [other], both) == for_nodes(step, [node], both) for own in by_node[other])

    others = [other for other in by_node if other != node and has_twin(other)] if can_be_joined(step) else []
    return for_nodes(step, [node], [node, *others])


def for_nodes(step: Step, first: list[str], nodes: list[str]) -> Step:
    """Return a step that was made for the `first` nodes as a step for all `nodes`."""
    if len(nodes) == 1:
        return step
    sentence = step.sentence
    if isinstance(sentence, Phrase) and sentence.template:
        names = {name: listed(nodes) for name in ("node", "nodes") if sentence.words.get(name) == listed(first)}
        sentence = Phrase(sentence.template, **{**sentence.words, **names}) if names else sentence
    return replace(
        step,
        sentence=sentence,
        commands=tuple(command.on(nodes) if command.nodes == tuple(first) else command for command in step.commands),
        alternatives=tuple(for_nodes(other, first, nodes) for other in step.alternatives),
    )
