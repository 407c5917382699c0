"""A card for each node: its state, what runs and what failed on it, and the fail counts."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, FailCount, NodeState, ResourceState, base_name
from ha_report.cluster.time_order import latest_rows
from ha_report.cluster.time_tolerances import ONE_GATHERING
from ha_report.facts.lasting_facts import ongoing_facts_of_nodes
from ha_report.facts.model import FactKind
from ha_report.history.last_state import current_away_periods, is_node_up
from ha_report.numerals import natural_sort_key
from reports.summary.summary_data import FailureGroup

CountsByResource = Mapping[str, list[tuple[int, FailCount]]]  # each with its number in the whole list


class NodeCard(NamedTuple):
    """A node with what runs on it and what failed on it."""

    node: NodeState
    resources: tuple[ResourceState, ...]
    failures: tuple[FailureGroup, ...]
    fail_counts: tuple[FailCount, ...]
    from_snapshot: bool  # False: only logs or failures name the node, so its state is unknown
    no_longer_listed: tuple[FailureGroup, ...] = ()  # those of `failures` that the last output of crm_mon does not list

    @property
    def listed_failures(self) -> tuple[FailureGroup, ...]:
        """The failures that the cluster still lists, as far as known."""
        return tuple(group for group in self.failures if group not in self.no_longer_listed)


def node_names(data: ClusterData) -> list[str]:
    """Return the nodes that a snapshot, a failure or a log names, node2 before node10.

    If a snapshot lists the nodes, the folder of a node counts only if it holds a log.
    """
    names = {
        *(node.name for node in data.nodes),
        *(resource.node for resource in data.resources),
        *(failed.node for failed in data.failed_operations),
        *(entry.node for entry in data.inputs if entry.events or not data.nodes),
    }
    return sorted(filter(None, names), key=natural_sort_key)


def node_cards(data: ClusterData, failure_groups: Sequence[FailureGroup]) -> tuple[NodeCard, ...]:
    """Return a card for each node."""
    node_states = {node.name: _with_final_state(data, node) for node in data.nodes}
    status_files = last_status_files(data)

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

    return tuple(map(card, node_names(data)))


def _with_final_state(data: ClusterData, node: NodeState) -> NodeState:
    """Return a node as the state lines count it: it may have joined or left while the files were gathered."""
    state, is_up = node.lowercase_state, is_node_up(data, node.name)
    is_away = bool(current_away_periods(data, node.name))
    if "offline" in state and is_up and not is_away:
        modes = ongoing_facts_of_nodes(data, [node.name], FactKind.STANDBY, FactKind.MAINTENANCE)
        return node._replace(state=modes[-1].kind.value if modes else "online")
    if state.startswith(ACTIVE_NODE_STATES) and is_up is False and is_away:
        return node._replace(state="offline", roles=tuple(role for role in node.roles if role != "DC"))
    return node


def last_status_files(data: ClusterData) -> frozenset[str]:
    """Return the outputs of crm_mon that show the last state: a bundle has several, of all nodes."""
    statuses = [snapshot for snapshot in data.snapshots if snapshot.nodes and snapshot.format != "cib"]
    latest = latest_rows(statuses, ONE_GATHERING) or statuses
    return frozenset(snapshot.file for snapshot in latest)


def resource_with_role(resource: ResourceState) -> str:
    """Return the name of an instance, with its role unless that is Started: "p_state (Promoted)"."""
    if resource.role not in (None, "Started"):
        return f"{resource.id} ({resource.role})"
    return resource.id


def fail_count_texts(card: NodeCard) -> list[str]:
    """Return the fail counts on a node: "r_ip 2 (migration-threshold 3)"; without a threshold that never applies."""
    return [_fail_count_text(count) for count in card.fail_counts if count.value != "0"]


def _fail_count_text(count: FailCount) -> str:
    if count.ban_threshold:
        return f"{count.resource} {count.value} (migration-threshold {count.ban_threshold})"
    return f"{count.resource} {count.value}"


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
