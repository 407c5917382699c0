"""Remembers which resources the statuses of a session show in which group or clone."""

from collections import defaultdict
from collections.abc import Iterable

from ha_report.cluster.model.core import Snapshot, base_name


class Relatives:
    """The parent and the members of each resource.  A command for one of them may change the other as well."""

    def __init__(self) -> None:
        self._by_name: dict[str, set[str]] = defaultdict(set)

    def learn(self, status: Snapshot) -> None:
        """Note the parents and members that a status shows."""
        for row in status.resources:
            if row.parent:
                self._by_name[base_name(row.id)].add(base_name(row.parent))
                self._by_name[base_name(row.parent)].add(base_name(row.id))

    def of(self, names: Iterable[str]) -> set[str]:
        """Return some resources with their parents and members."""
        return {relative for name in names for relative in (name, *self._by_name.get(name, ()))}
