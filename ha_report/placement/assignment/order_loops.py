"""Finds stopped resources of which each must start before the other.

The scheduler plans their starts all the same.  The controller finds none that can begin, and gives up the transition:
`pcmk__execute_graph()` in lib/pacemaker/pcmk_graph_consumer.c of Pacemaker.
"""

from __future__ import annotations

from graphlib import CycleError, TopologicalSorter
from itertools import pairwise
from typing import NamedTuple

from ha_report.placement.cluster_model import Moment
from ha_report.placement.model import Kind, Order, Resource

_Step = tuple[Resource, str]  # the "begin" or the "end" of its start


class OrderLoop(NamedTuple):
    """Resources that wait for each other, and the constraints that make them; the order in a group needs none."""

    resources: tuple[Resource, ...]
    orders: tuple[Order, ...]


def order_loop(moment: Moment) -> OrderLoop | None:
    """Return a loop among the starts that the cluster plans; None if there is none."""
    orders: dict[tuple[_Step, _Step], Order] = {
        ((first, "end"), (order.then, "begin")): order
        for order in moment.orders
        if order.first_action == order.then_action == "start" and not order.needed
        for first in order.first
    }
    steps = _steps_of_starts(moment)
    for before, after in orders:
        steps.add(after, before)
    try:
        steps.prepare()
    except CycleError as error:
        loop: list[_Step] = error.args[1]
        resources = dict.fromkeys(resource for resource, _ in loop if resource.kind == Kind.PRIMITIVE)
        return OrderLoop(tuple(resources), tuple(orders[pair] for pair in pairwise(loop) if pair in orders))
    return None


def _steps_of_starts(moment: Moment) -> TopologicalSorter[_Step]:
    """Return the order of starts without constraints: members start within their group or clone."""
    steps: TopologicalSorter[_Step] = TopologicalSorter()
    for resource in (inner for outer in moment.resources for inner in outer.walk()):
        if not resource.children and resource.managed and resource.assigned_to is not None and not resource.active_on:
            steps.add((resource, "end"), (resource, "begin"))
        for member in resource.children:
            steps.add((member, "begin"), (resource, "begin"))
            steps.add((resource, "end"), (member, "end"))
        if resource.kind == Kind.GROUP and resource.ordered:
            for before, after in pairwise(resource.children):
                steps.add((after, "begin"), (before, "end"))
    return steps
