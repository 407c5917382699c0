"""A failure: an operation of a resource that failed on a node, once or many times in a row."""

from dataclasses import dataclass
from functools import cached_property

from ha_report.cluster.config.lookups import agent_type
from ha_report.cluster.model.core import TIMED_OUT, FailedOperation, Source, base_name
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.times import microseconds
from ha_report.history.operations.reported_failures import UNKNOWN_OPERATION


@dataclass(frozen=True)
class Failure:
    """An operation of a resource that failed on a node, once or many times in a row with the same result."""

    operations: tuple[FailedOperation, ...]  # in order of time
    agent: str | None
    of_remote_node: bool = False  # its resource is the connection to a Pacemaker Remote node
    has_result: bool = True  # False: only the agent's messages are known, and the operation may have succeeded
    is_named_by_fencer: bool = False  # the fencer's log calls the resource a fence device

    def __hash__(self) -> int:
        """Hash the first run only: a failure is the key of many results, and can have thousands of runs."""
        return hash(self.operations[:1])

    @property
    def first(self) -> FailedOperation:
        """Return the first failed run."""
        return self.operations[0]

    @cached_property
    def resource(self) -> str:
        """Return the name of the resource, without an instance number."""
        return base_name(self.first.resource)

    @property
    def node(self) -> str | None:
        """Return the node on which the operation failed."""
        return self.first.node

    @property
    def operation(self) -> str:
        """Return the operation; if no line names one, "start" as the likeliest.  See `knows_operation`."""
        return self.first.operation or "start"

    @property
    def knows_operation(self) -> bool:
        """Say whether a line names the operation."""
        return self.first.operation != UNKNOWN_OPERATION

    @property
    def rc(self) -> int | None:
        """Return the agent's return code."""
        return self.first.rc

    @property
    def agent_type(self) -> str | None:
        """Return the last part of the agent's name: "IPaddr2"."""
        return agent_type(self.agent)

    @property
    def timed_out(self) -> bool:
        """Say whether the operation timed out."""
        return self.first.status == TIMED_OUT

    @cached_property
    def is_fence_device(self) -> bool:
        """Say whether the resource is a fence device: by the agent, else by the fencer's log."""
        if self.agent is not None:
            return self.agent.startswith("stonith:")
        return self.is_named_by_fencer

    @property
    def is_remote_connection(self) -> bool:
        """Say whether the resource is the connection to a Pacemaker Remote node."""
        return self.agent == "ocf:pacemaker:remote" or self.of_remote_node

    @property
    def is_probe(self) -> bool:
        """Say whether the operation is a probe: a monitor without an interval."""
        return self.operation == "monitor" and self.first.interval_ms == 0

    @property
    def count(self) -> int:
        """Return how often the operation failed in a row."""
        return len(self.operations)

    @cached_property
    def time_us(self) -> int | None:
        """Return when the operation first failed."""
        return None if self.first.time is None else microseconds(self.first.time)

    @cached_property
    def sources(self) -> frozenset[Source]:
        """Return all lines that report any of the failed runs."""
        return frozenset(source for operation in self.operations for source in operation.sources)

    @cached_property
    def reason(self) -> str:
        """Return the agent's first exit reason; empty if there is none."""
        reasons = (operation.exit_reason for operation in self.operations if operation.exit_reason)
        return join_escaped_lines(next(reasons, ""))
