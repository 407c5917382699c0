"""Fencing that an administrator asked for under a name that no node of the cluster has."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import fencing_history, watch
from ha_report.incident.configuration_lookups import known_nodes
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.phrases import listed
from ha_report.times import utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.incident.nodes.fencing import Fencing


def is_stranger(incident: Incident, fencing: Fencing) -> bool:
    """Say whether a status output, which lists all nodes, has none of the name that was to be fenced."""
    has_status = any(snapshot.nodes and snapshot.format != "cib" for snapshot in incident.snapshots)
    return has_status and fencing.client is not None and not fencing.done and fencing.node not in known_nodes(incident)


def no_such_node(incident: Incident, fencing: Fencing) -> Finding:
    """Return the finding that a name was to be fenced that no node has."""
    return Finding(
        rule="fencing-failed",
        severity="warning",
        confidence="certain",
        title=Phrase("{name} could not be fenced by hand: the cluster has no node with that name", name=fencing.node),
        cause=Phrase(
            "An administrator requested it with {program}. The nodes are {nodes}. The name may belong to a fence"
            " device, a virtual machine or a removed node.",
            program=fencing.client,
            nodes=listed(known_nodes(incident)),
        ),
        parts=(Part(Aspect.IMPACT, Phrase("Nothing is waiting for this fencing.")),),
        time=utc(fencing.begin_us),
        evidence=quotes(incident, fencing.results[:2]),
        remedy=(
            Phrase(
                "To test fencing, use a node name as crm_mon shows it. The entry stays in the history until you clean"
                " it up:"
            ),
            fencing_history(incident),
        ),
        verify=(watch(incident),),
    )
