"""Finds the location constraint that would allow a resource on a node, but for a typing error in the node's name."""

from ha_report.incident.cluster_config.lookups import configurations, known_nodes, parents_of
from ha_report.incident.cluster_config.typos import similar_names
from ha_report.incident.event_lookups import quotes
from ha_report.incident.history.last_state import has_node_list
from ha_report.incident.incident import Incident
from ha_report.incident.results.finding import Aspect, Finding, Part, Topic
from ha_report.translation import Phrase


def with_misspelt_node(incident: Incident, finding: Finding) -> Finding:
    """Add a constraint with a misspelt node to a finding about held-back resources, with its correction as the first step."""
    if finding.claim.topic != Topic.HELD_BACK or not has_node_list(incident):
        return finding
    names = {name for name in (finding.resource, *finding.claim.resources) if name}
    names |= {parent.id for name in names for parent in parents_of(incident, name)}
    configuration = next(configurations(incident), None)
    for constraint in configuration.constraints if configuration else ():
        is_preference = constraint.kind == "location" and not (constraint.score or "-").startswith("-")
        if not is_preference or constraint.node is None or names.isdisjoint(constraint.resources):
            continue
        if len(similar := similar_names(constraint.node, known_nodes(incident))) == 1:
            words = {"constraint": constraint.id or constraint.text, "name": constraint.node, "node": similar[0]}
            sentence = Phrase(
                "The constraint {constraint} names {name}, which is not a node of this cluster: most likely a typo for"
                " {node}.",
                **words,
            )
            part = Part(Aspect.CAUSE, sentence, quotes(incident, [constraint.source]))
            step = Phrase("In the constraint {constraint}, replace {name} with {node}.", **words)
            return finding._replace(parts=(part, *finding.parts), remedy=(step, *finding.remedy))
    return finding
