"""Which resource lies in which group or clone, by the configuration or else by any status."""

from collections import defaultdict
from collections.abc import Collection

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations, multi_node_resources
from ha_report.cluster.model.core import base_name
from ha_report.cluster.software_versions import accepts
from ha_report.history.transcripts import transcripts_of
from ha_report.knowledge.tool_versions import Form


class Lineage:
    """The parents and members of resources."""

    def __init__(self, parents: dict[str, str], cloned: Collection[str] = (), *, cleans_groups: bool = True) -> None:
        """`parents` has the nearest parent of each resource that has one; the `cloned` primitives run on several nodes.

        `cleans_groups` says whether the clean-up of a member covers its whole group.
        """
        self._parents, self._cloned, self._cleans_groups = parents, cloned, cleans_groups
        self._members: dict[str, list[str]] = defaultdict(list)
        for name in parents:
            for ancestor in self.levels(name)[1:]:
                self._members[ancestor].append(name)

    def levels(self, name: str) -> list[str]:
        """Return `name` and the groups and clones that hold that resource, the nearest first."""
        levels = [name]
        # A damaged file may have a group that contains itself.
        while (parent := self._parents.get(levels[-1])) is not None and parent not in levels:
            levels.append(parent)
        return levels

    def members(self, name: str) -> list[str]:
        """Return `name` and every resource inside that group or clone, at any depth."""
        return [name, *self._members.get(name, ())]

    def cleaned_with(self, name: str) -> list[str]:
        """Return the resources whose failures a plain clean-up of `name` clears."""
        return self.members(self.levels(name)[-1] if self._cleans_groups else name)

    def element_of(self, name: str) -> str:
        """Return the clone whose only member is `name`, or else `name`: the tools treat the two as one."""
        parent = self._parents.get(name)
        return parent if parent and name in self._cloned and self._members[parent] == [name] else name

    def primitives(self, name: str) -> list[str]:
        """Return the primitives in the resource `name`; for a primitive, just `name`."""
        return [member for member in self.members(name) if member not in self._members]


@per_cluster
def lineage_of(data: ClusterData) -> Lineage:
    """Return the lineage of all resources in `data`."""
    parents: dict[str, str] = {}
    shown = [status.snapshot for transcript in transcripts_of(data).values() for status in transcript.statuses]
    for snapshot in (*shown, *data.snapshots):
        parents |= {base_name(row.id): base_name(row.parent) for row in snapshot.resources if row.parent}
    for configuration in reversed(list(configurations(data))):
        for resource in configuration.resources:
            parents.pop(resource.id, None)
        for resource in configuration.resources:
            parents |= dict.fromkeys(resource.children, resource.id)
    return Lineage(parents, multi_node_resources(data), cleans_groups=accepts(data, Form.CLEANUP_OF_WHOLE_GROUP))
