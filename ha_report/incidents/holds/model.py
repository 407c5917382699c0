"""A hold: something that keeps a resource off a node until somebody, or the node itself, ends it."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.common.time_bounds import Bounds
from ha_report.facts.model import Fact
from ha_report.facts.specifics import ModeCause
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.finding import Finding


class HoldKind(Enum):
    """Why a node cannot take a service.  If several hold, the first is the one to name."""

    AWAY = "away"  # the node is not in the cluster
    FAILURES = "failures"  # a resource is banned there until its failures are cleared
    MANUAL_BAN = "manual ban"  # a constraint that a move or ban command has left
    STANDBY = "standby"
    CONFIGURED_BAN = "configured ban"  # any other location constraint


class Hold(NamedTuple):
    """An absence, a standby or a ban, with how it came about."""

    kind: HoldKind
    fact: Fact  # has its beginning, its end and its lines
    set_by: Fact | None = None  # the failure, the change of the configuration or the command
    user: str | None = None  # who set it
    may_be_lifted: bool = False  # only sudo's line tells of this ban, and a root shell would have lifted it unlogged
    finding: Finding | None = None  # on that failure or absence; see `with_findings`

    @property
    def node(self) -> str | None:
        """The node; None after a fatal error, which closes all."""
        return self.fact.node

    @property
    def resource(self) -> str | None:
        """The resource, group or clone that is banned; None if the node is closed to all."""
        return self.fact.resource

    @property
    def origin(self) -> Fact:
        """The fact that tells best how it began."""
        return self.set_by or self.fact

    @property
    def begin(self) -> Bounds:
        """When it began: for one that somebody has set, the time of that change."""
        return self.origin.begin if self.is_by_hand else self.fact.begin

    @property
    def is_certain(self) -> bool:
        """Whether an output or a log shows it, and not only a command that asked for it."""
        return not self.fact.is_requested

    @property
    def proof(self) -> tuple[Source, ...]:
        """The lines that show it."""
        return self.fact.sources

    @property
    def is_constraint(self) -> bool:
        """Whether it is a ban by a location constraint."""
        return self.kind in (HoldKind.MANUAL_BAN, HoldKind.CONFIGURED_BAN)

    @property
    def is_by_hand(self) -> bool:
        """Whether somebody asked for it, unlike an absence or what the cluster makes of a failure."""
        return self.is_constraint or self.fact.mode_cause is ModeCause.REQUEST

    @property
    def release(self) -> Action:
        """The action that ends it."""
        if self.kind is HoldKind.AWAY:
            return Action(Verb.START_NODE, node=self.node)
        if self.kind is HoldKind.CONFIGURED_BAN:
            return Action(Verb.REMOVE_CONSTRAINT, name=self.fact.constraint)
        if self.kind is HoldKind.MANUAL_BAN:
            return Action(Verb.CLEAR_BANS, self.resource, self.node)
        if self.is_by_hand:
            return Action(Verb.SET_NODE_ATTRIBUTE, node=self.node, name="standby")
        return Action(Verb.CLEAR_FAILURES, self.resource, self.node)

    def is_lifted_by(self, action: Action) -> bool:
        """Say whether `action` takes back this standby or ban, which somebody has set."""
        if self.kind is HoldKind.STANDBY:
            return action.resumes and (action.node, action.name) == (self.node, "standby")
        return self.is_constraint and action in (self.release, self.release._replace(node=None))
