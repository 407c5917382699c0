"""`Trouble`, the input of an investigation: a failed operation, daemon or fencing, a lost node, or an error message."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum

from ha_report.cluster.config.lookups import agent_type
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_order import TimeRange
from ha_report.history.operations.model import Failure
from ha_report.results.trouble_evidence import TroubleId

NO_RESOURCE = ""  # of a trouble of a node or a daemon; looking it up finds nothing


class TroubleKind(Enum):
    """What went wrong."""

    OPERATION = "operation"  # of a resource, or a script of haresources
    DAEMON = "daemon"  # a daemon or a unit exited, or reports a fault
    FENCING = "fencing"  # a fence device, or an attempt to fence a node
    REFUSED_START = "refused start"  # nothing failed, but the cluster does not start a resource
    REPLICATION = "replication"  # a running replica does not follow its primary
    LOST_NODE = "lost node"
    HUNG_NODE = "hung node"  # it stalled, but stayed a member
    LINK = "link"  # a node lost a link or its ping target
    SPLIT = "split"  # nodes kept running, but lost contact
    STATE = "state"  # any other fault that a status, a setting or a record shows
    MESSAGE = "message"  # an error without context


@dataclass(frozen=True, eq=False)
class Trouble:
    """Something that went wrong and needs a cause.  It is a cache key, so it compares by identity."""

    kind: TroubleKind
    resource: str  # or NO_RESOURCE
    node: str | None
    time_us: int | None = None
    period: TimeRange | None = None  # from the last sign of health to the end of the failure; None: it has no time
    agent: str | None = None  # selects the symptoms that can explain its messages
    speakers: frozenset[str] = frozenset()  # the names under which its service or daemon may log
    reasons: tuple[str, ...] = ()  # texts that the cluster recorded, such as an exit reason
    reports: tuple[Event, ...] = ()  # what its agent or daemon logged about it
    named: Mapping[str, str] = field(default_factory=dict)  # its parameters, and values for the texts of symptoms
    lasts: bool | None = None  # whether it is ongoing at the end of the files; None: unknown
    failure: Failure | None = None  # if an operation failed
    answered_us: int | None = None  # when a fence device first reported its failure
    facts: tuple[str, ...] = ()  # ids of the facts that it consists of, which its cause explains
    context: tuple[str, ...] = ()  # ids of facts that it goes with; they place a trouble that no incident contains
    is_state: bool = False  # its rule offers all possible causes, so no messages are searched and no probes asked

    @property
    def id(self) -> TroubleId:
        """The key by which a finding refers to it."""
        report = Source(self.reports[0].file, self.reports[0].line) if self.reports else None
        facts = self.facts or self.context
        return TroubleId(self.kind.value, self.resource, self.node, self.time_us, facts[:1], report, self.is_state)

    @property
    def operation(self) -> str | None:
        """The operation that failed."""
        return self.failure.operation if self.failure else None

    @property
    def rc(self) -> int | None:
        """The return code of that operation."""
        return self.failure.rc if self.failure else None

    @property
    def timed_out(self) -> bool:
        """Whether that operation reached its timeout."""
        return self.failure is not None and self.failure.timed_out

    @property
    def agent_type(self) -> str:
        """The last part of the agent's name; empty if the agent is not known."""
        return agent_type(self.agent) or ""

    def has_agent_of(self, standard: str) -> bool:
        """Say whether the agent is of a standard or provider, such as "systemd" or "ocf:heartbeat"."""
        return self.agent is not None and self.agent.startswith(f"{standard}:")

    @property
    def sources(self) -> frozenset[Source]:
        """The lines that report it."""
        if self.failure:
            return self.failure.sources
        return frozenset(Source(event.file, event.line) for event in self.reports)
