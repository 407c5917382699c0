"""Chooses a way (a node, and the steps that open it) for each service that is down.

Each way is rehearsed from the state that the ways before it have left.

A way is "proven" if the service runs at the end of its rehearsal. An "unproven" way only removes the known causes and
obstacles; it is the fallback when there is no usable CIB, or no rehearsal succeeds. Findings are identified by number.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, groupby

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import abbreviated_list
from ha_report.incidents.client_services import ClientService, service_of
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.plan.joint_ways import CauseGroup, shares_of
from ha_report.plan.lasting_causes import is_given_up, is_obstacle, resources_held_by, with_same_clean_ups
from ha_report.plan.obstacles import Removals
from ha_report.plan.outcomes import interrupted_resources
from ha_report.plan.procedures import cause_key
from ha_report.plan.ranking import Way
from ha_report.plan.starting_state import certain_state
from ha_report.plan.ways import WayFinder
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step

# This many services are searched for a proven way, and as many again for an unproven one.  The rest share one search.
_MAX_SEARCHES = 10


class Restoration:
    """The steps that bring services back, and what they achieve."""

    def __init__(self, data: ClusterData, removals: Removals, findings: Sequence[Finding]) -> None:
        """Prepare to restore services with `removals`.  `findings` are the ones that the answer shows."""
        self._data, self._removals, self._findings = data, removals, findings
        self._by_number = {finding.number: finding for finding in findings}
        self._numbers_by_resource: dict[str, set[int | None]] = defaultdict(set)  # of the findings that keep it down
        for finding in findings:
            for name in resources_held_by(data, finding):
                self._numbers_by_resource[name].add(finding.number)
        self._state: SettledCluster | None = None
        self.steps: list[Step] = []
        self.restored: set[str] = set()  # the resources that the steps bring back
        self.repaired: dict[int | None, Finding] = {}  # the findings that the steps repair, by number
        self.own_bans: list[tuple[str, str]] = []  # each resource and node that a way back bans until the repair

    def restore(self, services: Sequence[ClientService]) -> None:
        """Add the steps that restore `services`.

        Each stage handles the services that the stages before have left:
        1. Take the ways that a rehearsal proves.
        2. Take an unproven way for each group of services that share a cause.
        3. If there is no rehearsal and no step yet, open another node to the services that went down with a lost node.
        4. If there is no rehearsal, end a standby or a ban for each service that still has no way.
        """
        self._state = certain_state(self._data) if services else None
        self._take_proven_ways(services)
        waiting = [each for each in services if not self.restored.issuperset(each.resources)]
        # An obstacle such as a broken fence device may block any service, but the files do not show which.  Unless a
        # proven way has worked in spite of it, the first unproven way removes it.
        general_obstacles = [] if self.restored else self._obstacles_apart_from(waiting)
        groups = self._by_shared_causes(waiting)
        if not groups:
            groups = [[]]  # a way for no service, which only removes the general obstacles
        searches = [[group] for group in groups[:_MAX_SEARCHES]]
        searches[-1] += groups[_MAX_SEARCHES:]
        for search in searches:
            if way := self._finder([*chain(*search)], general_obstacles).best_unproven():
                self._take(way, *search)
            general_obstacles = []
        if waiting and not self.steps and self._state is None:
            self._take_way_around_losses(waiting)
        if self._state is None:
            self._reopen_nodes(waiting)

    def _reopen_nodes(self, services: Sequence[ClientService]) -> None:
        """End a standby or a ban for those of `services` that still have no way."""
        for service in services[:_MAX_SEARCHES]:
            if self.restored.isdisjoint(service.resources) and (way := self._finder([service]).best_reopening()):
                self._take(way, [service])

    def _take_way_around_losses(self, services: Sequence[ClientService]) -> None:
        """Open another node, such as one in standby, to the `services` that went down with a node that is given up.

        A node is "given up" if the cluster carries on without it. The way is taken only if it needs no repair.
        """
        losses = [each for each in self._findings if is_given_up(self._data, each)]
        outages: set[str] = set()
        for loss in losses:
            outages.update(loss.claim.outages)
        stranded = [service for service in services if not outages.isdisjoint(service.resources)]
        if stranded:
            way = WayFinder(self._data, self._removals, None, _resources_of(stranded), losses).best_unproven()
            if way and not way.findings:
                self._take(way, stranded)

    def _take_proven_ways(self, services: Sequence[ClientService]) -> None:
        """Take a rehearsed way for each of `services` in turn.  One way may also start or displace other services."""
        if (state := self._state) is None:
            return
        waiting = [service for service in services if not _is_up(state, service)]
        for _ in range(_MAX_SEARCHES):
            if not waiting:
                break
            service, *waiting = waiting
            way = self._finder([service]).best_proven()
            if way and way.end:
                self._take(way, [service, *(other for other in waiting if _is_up(way.end, other))])
                waiting = [each for each in (*waiting, *self._displaced(state, way.end)) if not _is_up(way.end, each)]
                state = way.end

    def _finder(self, services: Sequence[ClientService], general: Sequence[Finding] = ()) -> WayFinder:
        """Return the finder of ways for `services`, given their unrepaired causes and the `general` obstacles."""
        wanted = self._cause_numbers(services) | {each.number for each in general}
        unrepaired = [each for each in self._findings if each.number not in self.repaired]
        causes = with_same_clean_ups([each for each in unrepaired if each.number in wanted], unrepaired)
        return WayFinder(self._data, self._removals, self._state, _resources_of(services), causes)

    def _take(self, way: Way, *groups: Sequence[ClientService]) -> None:
        """Add the steps of `way` to the plan, each for the `groups` that it restores, and record what is achieved."""
        shares = shares_of(way.steps, [CauseGroup(services, self._causes_of(services)) for services in groups])
        for services, successive in groupby(shares, lambda share: share.services):
            subject = abbreviated_list([*dict.fromkeys(service.name for service in services)]) or None
            resources = _resources_of(services)
            for step, _ in successive:
                self.steps.append(replace(step, purpose=Purpose.RESTORE, subject=subject, restores=resources))
        self.restored.update(_resources_of(chain(*groups)))
        self.repaired |= {each.number: each for each in way.findings}
        self._state = way.end
        if way.leads_back:
            bans = (action for step in way.steps for action in step.actions if action.verb is Verb.BAN)
            self.own_bans += [(str(ban.resource), str(ban.node)) for ban in bans]

    def _displaced(self, before: SettledCluster, after: SettledCluster) -> Iterator[ClientService]:
        """Return the services that serve in `before` but not in `after`, with only the resources that had served."""
        stopped = (name for name in interrupted_resources(self._data, before, after) if not after.serves(name))
        services = dict.fromkeys(filter(None, (service_of(self._data, name) for name in stopped)))
        return (each._replace(resources=tuple(filter(before.serves, each.resources))) for each in services)

    def _cause_numbers(self, services: Iterable[ClientService]) -> set[int | None]:
        """Return the numbers of the findings that keep services down, and that no way has repaired yet."""
        numbers = (number for name in _resources_of(services) for number in self._numbers_by_resource[name])
        return {number for number in numbers if number not in self.repaired}

    def _causes_of(self, services: Iterable[ClientService]) -> list[Finding]:
        return [self._by_number[number] for number in self._cause_numbers(services)]

    def _obstacles_apart_from(self, services: Iterable[ClientService]) -> list[Finding]:
        """Return the findings that block a recovery, but are not known to keep one of `services` down."""
        numbers = self._cause_numbers(services)
        return [each for each in self._findings if is_obstacle(each) and each.number not in numbers]

    def _by_shared_causes(self, services: Iterable[ClientService]) -> list[list[ClientService]]:
        """Group the `services` that share a cause or a spare node, omitting any that no finding keeps down."""
        cause_by_number = {each.number: cause_key(each) for each in self._findings}
        groups: list[list[ClientService]] = []
        group_by_key: dict[Hashable, int] = {}  # the index of the last group with that cause, or that opening of a node
        for position, service in enumerate(services):
            keys = {cause_by_number[number] for number in self._cause_numbers([service])}
            if not keys:
                continue
            if position < _MAX_SEARCHES:
                keys.update(self._openings_for(service))
            index = max((group_by_key[key] for key in keys if key in group_by_key), default=len(groups))
            if index == len(groups):
                groups.append([])
            groups[index].append(service)
            group_by_key |= dict.fromkeys(keys, index)
        return groups

    def _openings_for(self, service: ClientService) -> list[Action]:
        """Return the actions that open a node to `service` without repairing the causes.

        Returns none if ways are rehearsed, as the rehearsal shows which other services come back.
        """
        if self._state:
            return []
        way = self._finder([service]).best_unproven()
        if way is None or way.findings:
            return []
        return [*step.actions for step in way.steps]


def _resources_of(services: Iterable[ClientService]) -> tuple[str, ...]:
    return tuple(name for service in services for name in service.resources)


def _is_up(state: SettledCluster, service: ClientService) -> bool:
    return all(map(state.serves, service.resources))
