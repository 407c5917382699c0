"""A card for each node: its state, what runs and what failed on it, and the fail counts."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from operator import itemgetter

from ha_report.incident.incident import Incident
from ha_report.incident.model import FailCount, NodeState, ResourceState, base_name
from ha_report.numerals import natural
from ha_report.times import SECOND
from reports.report_data import FailureGroup, NodeCard

CountsByResource = Mapping[str, list[tuple[int, FailCount]]]  # each with its number in the whole list

SAME_STATE_US = 60 * SECOND  # between the outputs of crm_mon in a bundle


def node_cards(incident: Incident, failure_groups: Sequence[FailureGroup]) -> tuple[NodeCard, ...]:
    """Return a card for each node that a snapshot, a failure or a log names, node2 before node10."""
    known = {node.name: node for node in incident.nodes}
    running = [resource.node for resource in incident.resources if resource.node]
    failing = [group.first.node for group in failure_groups if group.first.node]
    names = dict.fromkeys([*known, *running, *failing, *nodes_with_files(incident)])
    status_files = last_status_files(incident)
    return tuple(
        node_card(name, known.get(name), incident, failure_groups, status_files) for name in sorted(names, key=natural)
    )


def last_status_files(incident: Incident) -> frozenset[str]:
    """Return the outputs of crm_mon that show the last state: a bundle has several, of all nodes."""
    shown = [snapshot for snapshot in incident.snapshots if snapshot.nodes and snapshot.format != "cib"]
    latest_us = max((snapshot.time_us or 0 for snapshot in shown), default=0)
    return frozenset(snapshot.file for snapshot in shown if latest_us - (snapshot.time_us or 0) <= SAME_STATE_US)


def node_card(
    name: str,
    node: NodeState | None,
    incident: Incident,
    failure_groups: Sequence[FailureGroup],
    status_files: frozenset[str],
) -> NodeCard:
    """Return the card of one node; `node` is None where no snapshot shows it."""
    failures = tuple(group for group in failure_groups if group.first.node == name)
    return NodeCard(
        node=node or NodeState(name, None),
        resources=tuple(resource for resource in incident.resources if resource.node == name and resource.runs),
        failures=failures,
        fail_counts=tuple(count for count in incident.fail_counts if count.node == name),
        from_snapshot=node is not None,
        no_longer_listed=tuple(
            group for group in failures if status_files and status_files.isdisjoint(line.file for line in group.sources)
        ),
    )


def nodes_with_files(incident: Incident) -> list[str]:
    """Return the nodes whose files were read; if a snapshot lists the nodes, a folder counts only if it holds a log."""
    return [entry.node for entry in incident.inputs if entry.node and (entry.events or not incident.nodes)]


def resource_with_role(resource: ResourceState) -> str:
    """Return the name of an instance, with its role unless that is Started: "p_state (Promoted)"."""
    return f"{resource.id} ({resource.role})" if resource.role not in (None, "Started") else resource.id


def fail_count_texts(card: NodeCard) -> list[str]:
    """Return the fail counts on a node: "r_ip 2 (migration-threshold 3)"; without a threshold that never applies."""
    return [
        f"{count.resource} {count.value} (migration-threshold {count.ban_threshold})"
        if count.ban_threshold
        else f"{count.resource} {count.value}"
        for count in card.fail_counts
        if count.value != "0"
    ]


def counts_by_resource(fail_counts: Iterable[FailCount]) -> CountsByResource:
    """Return the fail counts of each resource."""
    counts: dict[str, list[tuple[int, FailCount]]] = defaultdict(list)
    for number, count in enumerate(fail_counts):
        counts[count.resource].append((number, count))
    return dict(counts)


def counts_by_node(resource: ResourceState, counts: CountsByResource) -> dict[str, str]:
    """Return the fail counts of a resource, node -> value; Pacemaker counts for "p_state" what it shows as "p_state:0"."""
    names = {resource.id, base_name(resource.id)}
    numbered = [entry for name in names for entry in counts.get(name, ())]
    return {count.node: count.value for _, count in sorted(numbered, key=itemgetter(0))}
