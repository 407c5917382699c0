"""Chooses among the ways to restore a service."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.incidents.client_services import services_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.reasons.reason import Reason
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.plan.obstacles import Doubt, Removal, Removals
from ha_report.plan.outcomes import interrupted_resources
from ha_report.plan.way_back import ClosedNodes
from ha_report.results.finding import Finding
from ha_report.results.step import Steps, commands_in


class Way(NamedTuple):
    """The steps against what keeps a service off one node."""

    steps: Steps
    end: SettledCluster | None  # the rehearsed cluster after the steps; None if they cannot be rehearsed
    removals: tuple[Removal, ...]
    left: tuple[Reason, ...] = ()  # the obstacles that a rehearsal still shows at its end
    leads_back: bool = False  # the service ran well on its node until a standby or a ban

    @property
    def doubt(self) -> Doubt:
        """The highest doubt among this way's removals."""
        return max(removal.doubt for removal in self.removals)

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The findings that this way repairs."""
        return tuple(finding for removal in self.removals for finding in removal.findings)


class _SideEffects(NamedTuple):
    """What a way does to the resources that run."""

    leaves_other_down: bool
    interrupted_count: int


class Ranking:
    """Compares the ways of one service."""

    def __init__(
        self,
        data: ClusterData,
        removals: Removals,
        start: SettledCluster | None,
        resources: Sequence[str],
        closed: ClosedNodes,
    ) -> None:
        """Prepare to compare ways that restore `resources`, and were rehearsed from `start` if there is one."""
        self._data, self._removals, self._start = data, removals, start
        self._resources, self._closed = resources, closed

    def best(self, ways: Sequence[Way]) -> Way | None:
        """Return the best of `ways`: safe for the data, then surest, then least disruptive, then shortest."""
        if any(map(self._only_lifts_ban, ways)):  # somebody may still be at work on a node in standby
            ways = [way for way in ways if all(action.name != "standby" for action in actions_of(way.removals))]
        return min(ways, key=self._rank, default=None)

    def _only_lifts_ban(self, way: Way) -> bool:
        """Say whether `way` only lifts the ban left by a move, is sufficient, and leaves no other resource down."""
        verbs = {action.verb for action in actions_of(way.removals)}
        is_enough = way.doubt is Doubt.NONE and not way.left
        return verbs == {Verb.CLEAR_BANS} and is_enough and not self._side_effects(way).leaves_other_down

    def _rank(self, way: Way) -> tuple[int, ...]:
        """Return the sort key of `way`; the best way has the lowest.

        The doubt counts three times, each time in finer grades: `max(doubt, grade)` makes all doubts up to that grade
        equal. A "guess" is a way of at least unknown cause, none of whose steps a finding advises.
        """
        destroys = any(command.effect == "destroys" for command in commands_in(way.steps))
        is_guess = way.doubt >= Doubt.UNKNOWN_CAUSE and not any(map(self._removals.is_advised, way.steps))
        reopens_broken_node = self._closed.reopens_broken_node(way.steps)
        doubt = max(way.doubt, Doubt.UNKNOWN_CAUSE) if reopens_broken_node else way.doubt
        side_effects = self._side_effects(way)
        return (
            destroys,
            len(way.left),
            self._closed.meets_same_fault(way.steps, way.findings),
            max(doubt, Doubt.UNKNOWN_CAUSE),  # only whether it overrides what somebody has configured
            is_guess,
            side_effects.leaves_other_down,
            not way.leads_back,
            max(doubt, Doubt.COMMANDS),  # a known fix is sure enough to spare a running resource
            side_effects.interrupted_count,
            doubt,
            reopens_broken_node,
            len(way.steps),
        )

    def _side_effects(self, way: Way) -> _SideEffects:
        """Return whether `way` leaves another resource down, and how many resources are interrupted.

        Without a rehearsal, the worst is assumed: lifting a ban moves what runs of the service, and opening a node
        moves all that runs.
        """
        if self._start and way.end:
            interrupted = interrupted_resources(self._data, self._start, way.end)
            leaves_other_down = not all(map(way.end.serves, interrupted))
            return _SideEffects(leaves_other_down, len(interrupted))
        verbs = {action.verb for action in actions_of(each for each in way.removals if each.doubt is Doubt.NONE)}
        services = services_of(self._data) if verbs else []
        if verbs == {Verb.CLEAR_BANS}:
            services = [each for each in services if not set(each.resources).isdisjoint(self._resources)]
        present = present_state(self._data)
        running = [name for each in services for name in each.resources if present.location(name).running]
        return _SideEffects(leaves_other_down=False, interrupted_count=len(running))


def actions_of(removals: Iterable[Removal]) -> set[Action]:
    """Return what the steps of `removals` change."""
    return {action for removal in removals for step in removal.procedure.steps for action in step.actions}
