"""Steps that correct one value: a constraint's misspelt node, or the node attribute that a rule tests."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, known_nodes, multi_node_resources
from ha_report.cluster.config.typos import similar_names
from ha_report.cluster.model.configuration import Constraint
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.constraints import set_constraint_node
from ha_report.diagnosis.advice.nodes import set_attribute, watch_attributes
from ha_report.diagnosis.reason_chain.attribute_agents import attribute_setters
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.reasons.reason import Reason
from ha_report.placement.settings import node_values
from ha_report.results.step import Step


class MisspeltNode(NamedTuple):
    """A preference for a node that does not exist."""

    constraint: Constraint
    node: str  # the one that was meant
    step: Step


def misspelt_preferences(data: ClusterData, resources: Collection[str | None]) -> Iterator[MisspeltNode]:
    """Yield those of resources.  They keep them down in an opt-in cluster, whereas a misspelt ban never does."""
    configuration = next(configurations(data), None)
    for constraint in configuration.constraints if configuration else ():
        is_preference = constraint.kind == "location" and not (constraint.score or "-").startswith("-")
        if not (is_preference and constraint.node and any(name in resources for name in constraint.resources)):
            continue
        if len(similar := similar_names(constraint.node, known_nodes(data))) == 1:
            sentence = Phrase(
                "In the constraint {constraint}, replace {name} with {node}.",
                constraint=constraint.id or constraint.text,
                name=constraint.node,
                node=similar[0],
            )
            commands = set_constraint_node(data, constraint, similar[0])
            yield MisspeltNode(constraint, similar[0], Step(sentence, commands))


def attribute_step(data: ClusterData, reason: Reason) -> Step:
    """Return the step for a node attribute that fails a rule; with a command, if people maintain that attribute."""
    name, node, value = reason.name, reason.node, reason.wanted
    if name is None or node is None or value is None:
        sentence = Phrase(
            "Give {name} the value that the rule expects, on a node that is ready. Check the values:", name=name
        )
        return Step.by_hand(sentence, watch_attributes(data))
    words = {"name": name, "node": node, "value": value}
    if _may_be_measured(data, name):
        sentence = Phrase(
            "The rule would accept {name}={value} on {node}. If a program sets {name}, fix what it reports;"
            " otherwise set that value. Check the values:",
            **words,
        )
        return Step.by_hand(sentence, watch_attributes(data))
    sentence = Phrase("If {name}={value} is right for {node}, set it, as the rule expects:", **words)
    return Step.run(sentence, *set_attribute(data, node, name, value))


def _may_be_measured(data: ClusterData, name: str) -> bool:
    """Say whether an agent may maintain an attribute.  Overriding it could send clients to stale data.

    Most agents set transient ones.  Those of replicated services also set permanent ones, named after their resource.
    """
    cib, clones = latest_cib(data), multi_node_resources(data)
    if cib is None or name in attribute_setters(data) or name.startswith(("#", "hana_", "lpa_", "azure")):
        return True
    values = [
        node_values(cib.cluster, Action(Verb.SET_NODE_ATTRIBUTE, node=node.name, name=name))
        for node in cib.cluster.nodes
    ]
    if any(transient for _, transient in values) or any(clone in name for clone in clones):
        return True
    return bool(clones) and not any(permanent for permanent, _ in values)
