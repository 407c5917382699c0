"""Decides from a CIB which resources have no part in the present troubles, so that `status` need not examine them."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints
from ha_report.cluster.config.lookups import configured_resources, parents_of
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.commands.status_scope import has_absent_node
from ha_report.history.nodes.database_samples import database_instances
from ha_report.incidents.present_state import present_state


def unconcerned_resources(data: ClusterData, old: Collection[FailedOperation] = ()) -> frozenset[str]:
    """Return the healthy primitives that no group or constraint ties to one in trouble.  An `old` failure is none.

    Clones, which hold the copies of replicated data, databases and fence devices are never among them.
    """
    troubled = _troubled_resources(data, old)
    if not troubled or has_absent_node(data):  # any service may have brought a node down
        return frozenset()
    resources = {resource.id: resource for resource in configured_resources(data)}
    ties = [row.resources for row in constraints(data) if row.kind in ("order", "colocation")]
    if any(name not in resources or resources[name].kind == "template" for tie in ties for name in tie):
        return frozenset()  # a tag or a template may stand for any resource
    ties += [(resource.id, *resource.children) for resource in resources.values()]
    concerned = _connected(troubled, ties) | {name for name, _ in database_instances(data)}
    return frozenset(
        name
        for name, resource in resources.items()
        if resource.kind == "primitive" and name not in concerned and not resource.has_agent_of("stonith")
        if all(parent.kind == "group" for parent in parents_of(data, name))
    )


def _troubled_resources(data: ClusterData, old: Collection[FailedOperation]) -> set[str]:
    old_counts = {(base_name(failure.resource), failure.node) for failure in old}
    names = [
        *present_state(data).impaired,
        *(failure.resource for failure in data.failed_operations if failure not in old),
        *(state.id for state in data.resources if state.managed is False),
        *(count.resource for count in data.fail_counts if (base_name(count.resource), count.node) not in old_counts),
        *(state.id for state in data.resources if state.role not in ("Started", "Stopped", "Promoted", "Unpromoted")),
    ]
    return set(map(base_name, names))


def _connected(names: set[str], ties: Iterable[Sequence[str]]) -> set[str]:
    """Return `names`, and all that a chain of ties leads to."""
    neighbours = defaultdict(set)
    for tie in ties:
        for name in tie:
            neighbours[name].add(tie[0])
            neighbours[tie[0]].add(name)
    reached, pending = set(names), list(names)
    while pending:
        new = neighbours[pending.pop()] - reached
        reached |= new
        pending += new
    return reached
