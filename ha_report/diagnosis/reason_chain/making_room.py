"""Finds a service that can move to another node, to free the capacity that a stopped one needs."""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import base_name
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.resources import ban
from ha_report.placement.model import ResourceKind
from ha_report.placement.reasons.reason import Reason
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.results.step import Step

_MAX_CANDIDATES = 3  # each runs the scheduler


def step_to_make_room(data: ClusterData, state: SettledCluster, reason: Reason) -> Step | None:
    """Return a move after which, in the rehearsal, the resource of a reason runs, and so does all that ran before."""
    if reason.kind != "capacity" or not (reason.resource and reason.node):
        return None
    wanted = [base_name(reason.resource), *filter(state.serves, state.places)]
    for other in islice(_occupants(state, reason), _MAX_CANDIDATES):
        sentence = Phrase(
            "If {other} may move, ban it from {node} to make room for {resource}. The ban stays until you clear it:",
            other=other,
            node=reason.node,
            resource=reason.resource,
        )
        step = Step.run(sentence, *ban(data, other, reason.node))
        if (after := state.after(step.actions)) and after is not state and all(map(after.serves, wanted)):
            return step
    return None


def _occupants(state: SettledCluster, reason: Reason) -> Iterator[str]:
    """Yield the groups and single resources that use the scarce capacity, those of the lowest priority first."""
    node = state.cluster.node(reason.node)
    for top in reversed(state.cluster.resources):
        is_using = any(node in part.active_on and part.utilization.get(str(reason.name)) for part in top.walk())
        if is_using and top.kind < ResourceKind.CLONE:
            yield top.id
