"""A card for each node: its state, what runs and what failed on it, and the fail counts."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.model.core import FailCount, NodeState, ResourceState, base_name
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
    numbered = [*counts.get(name, ()) for name in names]
    return {count.node: count.value for _, count in sorted(numbered, key=itemgetter(0))}
