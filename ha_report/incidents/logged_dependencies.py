"""Finds the pairs of resources that the logs tie together, which is all that is known without a configuration.

Source: `pe_action_set_reason()` of Pacemaker's lib/pengine/pe_actions.c, which words the reason after "due to".
"""

from collections.abc import Iterator
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.changes import CONSTRAINT
from ha_report.cluster.model.core import base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.all_changes import changes_of

_CLONE_SUFFIXES = ("-clone", "-master")  # pcs names a clone after its resource
_NEEDED = lazy_compile(r"(?:required|unrunnable|unmanaged|unmigrateable|colocation with) (?P<name>[\w.:-]+)")


def logged_dependencies(data: ClusterData) -> Iterator[tuple[str, str]]:
    """Yield the pairs of resources tied by a scheduler's reason or complaint, or by a logged constraint or group."""
    for plan in events_of(data, "action-planned"):
        needed = _NEEDED.match(plan.reason_text)
        if needed:
            yield plan.base_resource, base_name(needed["name"])
    yield from _starts_that_follow_recovery(data)
    for complaint in events_of(data, "colocation-broken", "clone-not-placed"):
        if complaint.resource and complaint.value:
            yield complaint.base_resource, base_name(complaint.value)
    for change in changes_of(data):
        yield from ((name, name.rpartition("-")[0]) for name in change.resources if name.endswith(_CLONE_SUFFIXES))
        if change.kind == CONSTRAINT:
            yield from pairwise(change.resources)
        elif change.name == "members" and change.after:
            yield from ((change.subject, member) for member in change.after.split())


def _starts_that_follow_recovery(data: ClusterData) -> Iterator[tuple[str, str]]:
    """Yield (dependent, failed resource) where a pending start followed the failed resource to a new node.

    For example, the scheduler plans "Start web (node01)".  A later transition has "Recover fs (node01 -> node02)" and
    then "Start web (node02)".  So web has to run where fs does.
    """
    targets: dict[str, str] = {}  # of the starts that are planned, by resource
    recovery = None
    for plan in events_of(data, "action-planned", "transition-calculated"):
        if plan.operation == "Start":
            route = [targets.get(plan.base_resource), "->", plan.value_text]
            if recovery and recovery.value_text.split()[-3:] == route:
                yield plan.base_resource, recovery.base_resource
            targets[plan.base_resource] = plan.value_text
        elif plan.operation == "Recover":
            recovery = plan
        elif plan.kind == "transition-calculated":
            recovery = None


@per_cluster
def names_in_logged_constraints(data: ClusterData) -> set[str]:
    """Return the resources that a logged constraint ties to another."""
    constraints = (change for change in changes_of(data) if change.kind == CONSTRAINT and len(change.resources) > 1)
    return {*change.resources for change in constraints}
