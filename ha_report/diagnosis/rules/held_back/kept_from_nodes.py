"""Findings on resources that the scheduler keeps from all nodes."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import watch_attributes
from ha_report.diagnosis.impact.scheduler_reasons import (
    BANS,
    MOST_REASONS,
    Obstacles,
    banning_attribute,
    can_be_changed,
    is_of_node,
    is_stated,
    obstacles,
)
from ha_report.diagnosis.impact.shown_reasons import state_of
from ha_report.diagnosis.placement_remedies import is_after_failure
from ha_report.diagnosis.rules.held_back.start_refused import not_started
from ha_report.incident.configuration_lookups import properties_of, property_source, serves
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.waiting import roots_of
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source
from ha_report.incident.nodes.ping_attributes import ping_attributes
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.incident.status_lines import line_of
from ha_report.translation import Phrase


def kept_from_all_nodes(incident: Incident, stopped: list[str], *, only_stated: bool) -> Iterator[Finding]:
    """Yield why stopped resources may run on no node, those with the same reasons together.

    With `only_stated`, something else explains the outage, and only bans and bad health are told besides it.
    """
    known, failed = obstacles(incident), {failure.resource for failure in failures(incident)}
    groups: dict[tuple[object, ...], tuple[Obstacles, list[str]]] = {}
    for first, waiting in roots_of(incident, stopped).items():
        for name in (first, *(tie.dependent for tie in waiting)):
            found = known.get(first) or known.get(name)
            if found is None or not can_be_changed(incident, found):
                continue
            if any(is_after_failure(root) and root.resource in failed for root in found.roots):
                continue  # the finding on that failure tells it
            is_cause = serves(incident, name) and not (found.is_after_failure and failed)
            if (is_cause and not only_stated) or (is_stated(found) and not found.links):
                key = tuple((root.kind, root.line, root.node) for root in found.roots)
                groups.setdefault(key, (found, []))[1].append(name)
    for found, names in groups.values():
        yield _with_attribute(incident, names, found) or _finding(incident, names, found)


def _finding(incident: Incident, names: list[str], found: Obstacles) -> Finding:
    why, confidence = _summary(incident, found), "certain" if is_stated(found) else "likely"
    sources: list[Source | None] = [*found.sources((*found.roots[:MOST_REASONS], *found.links))]
    if found.roots[0].kind == "health":
        sources.append(property_source(incident, "node-health-strategy"))
        if not properties_of(incident):  # without node-health-strategy, health has no effect
            why, confidence = Phrase("most likely because {why}", why=why), "likely"
    finding = not_started(
        incident, names, why, "", quotes(incident, sources), found.remedy(incident), confidence=confidence
    )
    return finding._replace(parts=found.parts(incident, why))


def _summary(incident: Incident, found: Obstacles) -> str:
    """Return the reasons as the end of a title."""
    first, own = found.roots[0], [root for root in found.roots if not is_of_node(root)]
    kinds, nodes = {root.kind for root in own}, listed(root.node or "" for root in own)
    if kinds == {"opt-in"}:
        why = Phrase("the cluster is opt-in (symmetric-cluster=false), and no location constraint allows a node")
    elif kinds == {"health"} and all(" is red " in root.text for root in own):
        why = Phrase("the health of {nodes} is red", nodes=nodes)
    elif kinds and kinds <= {*BANS} and not found.links:
        why = Phrase("banned from {nodes}", nodes=nodes)
    else:
        return first.text
    absent = {root.node for root in found.roots if is_of_node(root)}
    away = listed(
        state_of(node) for node in incident.nodes if node.name in absent and node.state not in (None, "online")
    )
    return Phrase("{why}, and {others}", why=why, others=away) if away else why


def _with_attribute(incident: Incident, names: list[str], found: Obstacles) -> Finding | None:
    """Return that a rule on a node attribute bans a resource from all nodes, such as one on a lost ping target."""
    if (ban := banning_attribute(incident, names[0])) is None:
        return None
    (constraint, attribute), pings = ban, ping_attributes(incident)
    nodes = [root.node or "" for root in found.roots if not is_of_node(root)]
    values = ((node, incident.attributes.get(node, {}).get(attribute, Phrase("not set"))) for node in nodes)
    cause = Phrase(
        "The location rule {constraint} tests the node attribute {attribute}, which is {values}.",
        constraint=constraint.id,
        attribute=attribute,
        values=listed(Phrase("{value} on {node}", value=value, node=node) for node, value in values),
    )
    why = _summary(incident, found)
    step = Phrase("Check why the attribute has this value:")
    if attribute in pings:
        why = Phrase("no node can reach the ping target {hosts}", hosts=pings[attribute] or "").rstrip()
        step = Phrase("Bring the ping target back, or configure several targets. Then watch the attribute recover:")
        cause += Phrase(" Because all nodes lost it, the target itself is most likely down.") if nodes[1:] else ""
    proof = (*quotes(incident, [constraint.source]), *line_of(incident, attribute, ":"))
    return not_started(incident, names, why, cause, proof, (step, watch_attributes(incident)))
