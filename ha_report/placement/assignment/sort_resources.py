"""Sorts resources for placement strategies that use capacity: those that matter most are assigned first.

Source: Pacemaker's lib/pacemaker/pcmk_sched_resource.c (pcmk__sort_resources).
"""

from __future__ import annotations

from ha_report.placement.assignment.capacity import strategy
from ha_report.placement.assignment.colocated_scores import Selection, add_scores
from ha_report.placement.assignment.settle import sorted_places
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import Moment
from ha_report.placement.model import Place, Resource


def sort_resources(moment: Moment) -> None:
    """Sort by priority, then by the score of the node where a resource runs, then by those of the best nodes."""
    all_places = {node.id: Place(node, node.score) for node in moment.nodes}
    nodes = [place.node.id for place in sorted_places(all_places, None, strategy(moment))]

    def key(resource: Resource) -> tuple[int, ...]:
        places = add_scores(resource, None, None, None, 1, Selection(upwards=True))
        scores = {name: place.score for name, place in places.items()}
        current = resource.current_node if resource.active_on else None
        first = scores.get(current.id, -INFINITY) if current is not None else -INFINITY
        return tuple(-score for score in (resource.priority, first, *(scores.get(name, -INFINITY) for name in nodes)))

    moment.resources.sort(key=key)
