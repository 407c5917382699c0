"""Builds a card for each node."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import NodeState, ResourceState, base_name
from ha_report.incidents.input_record import input_record
from ha_report.incidents.node_records import node_record
from reports.content.node_cards import NodeCard
from reports.summary.summary_data import FailureGroup


def node_cards(data: ClusterData, failure_groups: Sequence[FailureGroup]) -> tuple[NodeCard, ...]:
    """Return a card for each node."""
    node_states = {node.name: _with_doubt(data, node) for node in data.nodes}
    status_files = input_record(data).status_files

    def card(name: str) -> NodeCard:
        failures = tuple(group for group in failure_groups if group.first.node == name)
        unlisted = (group for group in failures if status_files.isdisjoint(line.file for line in group.sources))
        return NodeCard(
            node=node_states.get(name) or NodeState(name, None),
            resources=tuple(resource for resource in data.resources if resource.node == name and resource.runs),
            failures=failures,
            fail_counts=tuple(count for count in data.fail_counts if count.node == name),
            from_snapshot=name in node_states,
            no_longer_listed=tuple(unlisted) if status_files else (),
        )

    return tuple(map(card, input_record(data).node_names))


def _with_doubt(data: ClusterData, node: NodeState) -> NodeState:
    """Return `node` without a state if the last status shows it as a member, and the others have lost it since."""
    record = node_record(data, node.name)
    is_lost = node.is_active and record.is_away and not record.is_up
    return node._replace(state=None) if is_lost else node


def stopped_resources(data: ClusterData) -> tuple[ResourceState, ...]:
    """Return the resources that ran on no node at the snapshot; a clone counts once."""
    running = {base_name(resource.id) for resource in data.resources if resource.runs}
    by_name = {base_name(resource.id): resource for resource in data.resources}
    return tuple(resource._replace(id=name) for name, resource in by_name.items() if name not in running)
