"""A resource that is to start on another node, as the searches for obstacles see it."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, NamedTuple

from ha_report.audit.cause import Cause
from ha_report.incident.model import Source
from ha_report.placement.cib.values import line_of

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

ADDRESS_AGENTS = ("IPaddr2", "IPaddr")
# Agents that add no interface, account or file to a node, other than what they mount.
_BRING_NOTHING = frozenset(
    {
        *ADDRESS_AGENTS,
        "IPv6addr",
        "IPsrcaddr",
        "Route",
        "SendArp",
        "Filesystem",
        "LVM",
        "LVM-activate",
        "drbd",
        "Raid1",
    }
    | {
        "iscsi",
        "lvmlockd",
        "controld",
        "sfex",
        "ping",
        "pingd",
        "ethmonitor",
        "azure-lb",
        "portblock",
        "Dummy",
        "Delay",
    }
    | {"Stateful", "pgsql", "mysql", "apache", "nginx"}
)


class Move(NamedTuple):
    """A resource that is to start on a node."""

    incident: Incident
    name: str
    agent: str  # "ocf:heartbeat:IPaddr2"
    node: str
    home: str | None  # where it runs; None: that is not known
    parameters: dict[str, str]  # on the new node
    file: str
    after: frozenset[str]  # the agents of what starts before it: "Filesystem"

    def source_of(self, parameter: str) -> Source | None:
        """Return the line that sets a parameter."""
        line = line_of(self.parameters.get(parameter))
        return Source(self.file, line) if line else None

    def obstacle(
        self, kind: str, sentence: str, sources: Iterable[Source | None], fix: Iterable[str], rc: int | None = None
    ) -> Cause:
        """Return an obstacle; with `rc` the start is certain to fail, unless another resource may prepare it."""
        rc = rc if self.after <= _BRING_NOTHING or kind == "no-agent" else None
        return Cause(kind, sentence, tuple(sources), tuple(fix), rc is not None, self.name, self.node, rc)
