"""The path of one address on one node, as plain data.

A *path* is what a client's packet must pass to reach a service at a cluster address: the node's interface, its
firewall, and a listening socket. Each condition is a `Question`, and a `Check` answers it with a `Verdict`. A *peer* is
another node of the cluster.
"""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.configuration import Interface, Route
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.firewall import Destination
from ha_report.cluster.model.node_system import Listener


class Question(Enum):
    """What has to hold for a client to get through, in the order in which a packet meets each condition."""

    HELD = "held"  # the node has the address
    ALONE = "alone"  # no other node has it
    CARRIER = "carrier"  # its interface is up and has a link
    ROUTE = "route"  # the node has a default route if its peers have one
    TOGETHER = "together"  # its service runs on that node
    LISTENER = "listener"  # the service listens on it
    FIREWALL = "firewall"  # the firewall admits the service's ports


class Verdict(Enum):
    """The answer to a question."""

    HOLDS = "holds"
    BROKEN = "broken"  # the files prove that the condition is not met
    DIFFERS = "differs"  # the node differs from its peers or from the usual, but clients may get through
    NOTED = "noted"  # a port is closed or bound to another address, which may well be intended
    UNKNOWN = "unknown"  # the files do not show it, or the question does not apply


class Port(NamedTuple):
    """A port of a service."""

    protocol: str  # "tcp" or "udp"
    number: int


class Check(NamedTuple):
    """A question and the answer.  The fields after `sources` say what a fault is about."""

    question: Question
    verdict: Verdict = Verdict.UNKNOWN
    sources: tuple[Source, ...] = ()
    services: tuple[str, ...] = ()  # those that listen elsewhere, are blocked, or are not kept with the address
    nodes: tuple[str, ...] = ()  # those that have the address, the route or the open port, or that run the service
    ports: tuple[Port, ...] = ()  # those that are blocked
    listeners: tuple[Listener, ...] = ()  # the sockets that do not accept connections to the address
    route: Route | None = None  # the default route of a peer
    dead_end: Destination | None = None  # a redirection to a port without a socket; `nodes` then have it, too

    @property
    def is_fault(self) -> bool:
        """Whether something is broken or differs."""
        return self.verdict in (Verdict.BROKEN, Verdict.DIFFERS)

    @property
    def cuts(self) -> bool:
        """Whether the check proves that no client gets through.  Some still do if two nodes answer for an address."""
        return self.verdict is Verdict.BROKEN and self.question is not Question.ALONE


class Path(NamedTuple):
    """What is known of the clients' way to an address, on the address's present node or on a spare node."""

    resource: str
    address: str
    node: str
    interface: Interface | None  # the one that has the address, or would get it
    services: tuple[str, ...]  # the resources that listen on it where it runs
    ports: tuple[Port, ...]  # the ports on which they listen
    checks: tuple[Check, ...]
    time_us: int | None = None  # when the node was examined

    def check(self, question: Question) -> Check:
        """Return the answer to a question."""
        return next((check for check in self.checks if check.question is question), Check(question))

    @property
    def faults(self) -> tuple[Check, ...]:
        """The checks that found something broken or different."""
        return tuple(check for check in self.checks if check.is_fault)

    @property
    def notes(self) -> tuple[Check, ...]:
        """The checks that found something to mention, but no fault."""
        return tuple(check for check in self.checks if check.verdict is Verdict.NOTED)

    @property
    def fault_keys(self) -> frozenset[tuple[str, str, Question, Verdict]]:
        """The identity of each fault, for comparing two samples of the same path."""
        return frozenset((self.resource, self.node, check.question, check.verdict) for check in self.faults)

    @property
    def is_cut(self) -> bool:
        """Whether a check proves a service unreachable on this path."""
        return any(check.cuts for check in self.checks)
