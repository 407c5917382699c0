"""Finds out that no node may run the stopped resources: all have red health, or the cluster is opt-in and none is named.

Sources: Pacemaker Explained, on tracking node health and on asymmetrical "opt-in" clusters.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import delete_attribute, set_property, show_scores, watch_attributes
from ha_report.diagnosis.rules.held_back.scheduler_reasons import obstacles
from ha_report.diagnosis.rules.held_back.start_refused import TRUE, not_started
from ha_report.incident.configuration_lookups import configurations, known_nodes, properties_of, property_source
from ha_report.incident.event_lookups import distinct_events, events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.model import Evidence
from ha_report.incident.phrases import listed
from ha_report.incident.status_lines import line_of
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_HEALTH = "#health"  # how the names of such attributes begin
_RED = ("red", "-INFINITY", "-1000000")


def no_healthy_node(incident: Incident, stopped: list[str]) -> Iterator[Finding]:
    """Yield that no node is healthy enough to run the stopped resources."""
    properties = properties_of(incident)
    strategy = properties.get("node-health-strategy", "none" if properties else None)  # None: not known
    ill = _red_attributes(incident)
    if strategy == "none" or not stopped or not ill or set(known_nodes(incident)) - set(ill):
        return
    names = listed(name for name, _ in ill.values())
    if strategy:
        why = Phrase("the health of {nodes} is red", nodes=listed(ill))
        cause = Phrase(
            "node-health-strategy={strategy} keeps resources away from nodes whose health attributes are red: {names}.",
            strategy=strategy,
            names=names,
        )
    else:
        why = Phrase("most likely because the health of {nodes} is red", nodes=listed(ill))
        cause = Phrase(
            "If node-health-strategy is set, it keeps resources away from nodes whose health attributes are red: {names}.",
            names=names,
        )
    setting = quotes(incident, [property_source(incident, "node-health-strategy")])
    remedy = (
        Phrase("Fix the problem that the attribute reports, and its agent will update it. Or delete the attribute:"),
        *(delete_attribute(incident, node, name) for node, (name, _) in ill.items()),
    )
    evidence = (*(line for _, lines in ill.values() for line in lines), *setting)
    finding = not_started(
        incident, stopped, why, cause, evidence, remedy, confidence="certain" if strategy else "likely"
    )
    yield finding._replace(verify=(watch_attributes(incident),))


def _red_attributes(incident: Incident) -> dict[str, tuple[str, tuple[Evidence, ...]]]:
    """Return for each node a health attribute that is red, and its proof: by the logs, else by a status."""
    changes = distinct_events(events_of(incident, "attribute-changed"))
    last = {(event.node, event.reason): event for event in changes if (event.reason or "").startswith(_HEALTH)}
    logged = {
        node: (name, quotes(incident, [event]))
        for (node, name), event in last.items()
        if node and name and event.value == "red"
    }
    return logged or {
        node: (name, line_of(incident, name, value))
        for node, values in incident.attributes.items()
        for name, value in values.items()
        if name.startswith(_HEALTH) and value in _RED
    }


def no_node_opted_in(incident: Incident, stopped: list[str]) -> Iterator[Finding]:
    """Yield that an opt-in cluster has no location constraint; with a whole CIB, the scheduler's reasons say more."""
    configured = next(configurations(incident), None)
    if configured is None or not stopped or properties_of(incident).get("symmetric-cluster", "true").lower() in TRUE:
        return
    if stopped[0] in obstacles(incident) or any(constraint.kind == "location" for constraint in configured.constraints):
        return
    yield not_started(
        incident,
        stopped,
        Phrase("the cluster is opt-in (symmetric-cluster=false), and no location constraint allows a node"),
        Phrase(
            "In such a cluster, a resource runs only on nodes that a location constraint gives a score of 0 or more."
        ),
        quotes(incident, [property_source(incident, "symmetric-cluster")]),
        (
            Phrase("Check the score of each node:"),
            show_scores(incident),
            Phrase("Add location constraints. Or, if every resource may run on every node:"),
            *set_property(incident, "symmetric-cluster", "true"),
        ),
        confidence="likely",
    )


def shown_obstacle(incident: Incident, resource: str) -> tuple[Phrase, tuple[Evidence, ...]] | None:
    """Return what a status alone shows that can keep a resource stopped, and the line: a lock, or a revoked ticket."""
    if lines := line_of(incident, resource, "LOCKED"):
        return Phrase("It is locked to a node that was shut down (shutdown-lock), until that node is back."), lines
    if lines := line_of(incident, "", ":", "revoked"):
        return Phrase(
            "A ticket is revoked. Resources that depend on a ticket run only at the site that holds it."
        ), lines
    return None
