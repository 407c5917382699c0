"""The state at the end of the files: what runs, what is down, and since when.  Rules and the answer both use it."""

from collections.abc import Collection, Iterable, Sequence
from functools import cached_property
from itertools import groupby
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import (
    group_of,
    is_user_service,
    multi_node_resources,
    primitives_in,
    resource_of,
)
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.event_lookups import END_OF_TIME, failed_by_resource
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.service_state import Outage, OutageKind
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.common.time_bounds import first_of
from ha_report.common.times import microseconds
from ha_report.facts.all_facts import facts_of, facts_of_resource, facts_of_services
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.client_path.unreachable import cuts_of, with_whole_groups
from ha_report.history.final_resources import FinalResources
from ha_report.history.final_status import last_status
from ha_report.history.last_state import current_away_periods
from ha_report.history.run_intervals import concurrent_runs
from ha_report.history.settings.model import CLUSTER_MAINTENANCE
from ha_report.history.settings.present import Settings, settings_of
from ha_report.incidents.resource_downtime import OutagePeriod, outage_periods
from ha_report.placement.intended_stops import stopped_as_configured
from ha_report.placement.reasons.reason import Reason

_CAUSES: dict[StopCause | None, PeriodCause] = {StopCause(cause.value): cause for cause in PeriodCause}
_CAUSES[StopCause.NO_QUORUM] = PeriodCause.PLACEMENT


class PresentState(FinalResources):
    """Adds to the history what the configuration intends, and the facts that date and prove each state.

    `down`, `impaired`, `unpromoted`, `is_down()` and `location()` come from the base class.
    """

    @property
    def settings(self) -> Settings:
        """Standby, maintenance, target-role, bans and failures on record."""
        return settings_of(self._data)

    @property
    def stopped_as_configured(self) -> dict[str, Reason]:
        """The primitives that a schedule or a ticket keeps stopped or unpromoted, each with the reason."""
        return stopped_as_configured(self._data)

    @cached_property
    def unintended_outages(self) -> frozenset[str]:
        """The resources that are meant to run or to be promoted at the end of the files, and are not known to be."""
        return self.impaired.difference(self.stopped_as_configured)

    @cached_property
    def unreachable(self) -> frozenset[str]:
        """The resources that run and so need no start, but that no client can reach."""
        return frozenset(cuts_of(self._data)) - self.down

    @cached_property
    def running_twice(self) -> list[str]:
        """The resources that run on several nodes without being configured as clones."""
        names = {base_name(instance.id) for instance in self._data.resources} - multi_node_resources(self._data)
        running_twice = []
        for name in names:
            is_configured_service = resource_of(self._data, name) and is_user_service(self._data, name)
            if is_configured_service and len(self.location(name).running) > 1:
                running_twice.append(name)
        return running_twice

    @cached_property
    def unmonitored(self) -> list[str]:
        """The resources that the status shows as running, where maintenance mode has stopped all monitors."""
        if not self.settings.is_on(CLUSTER_MAINTENANCE):
            return []
        running = {base_name(instance.id) for instance in self._data.resources if instance.runs}
        return [name for name in running if is_user_service(self._data, name) and name not in self.down]

    @cached_property
    def fence_devices_down(self) -> tuple[str, ...]:
        """The fence devices that should run, and do not."""
        listed = {base_name(instance.id) for instance in self._data.resources}
        # A status may omit what is stopped.
        unlisted = failed_by_resource(self._data).keys() & fence_devices(self._data)
        return tuple(filter(self.is_fence_device_down, sorted(listed | unlisted)))

    @cached_property
    def undated_outages(self) -> tuple[Outage, ...]:
        """The outages, the most severe first, without times, which would need all facts to be built."""
        out_of_reach = set(with_whole_groups(self._data, self.unreachable))
        down = list(out_of_reach)
        unsure = list(self.promoted_in_doubt)
        for name in self.down:
            is_down = self.is_down(name)
            if is_down:
                down.append(name)
            elif is_down is None:
                unsure.append(name)
        troubles: dict[OutageKind, list[str]] = {
            "down": down,
            "runs twice": self.running_twice,
            "not promoted": self.unpromoted,
            "not monitored": [name for name in self.unmonitored if name not in out_of_reach],
            "unsure": unsure,
        }
        ordered: list[Outage] = []
        for trouble, names in troubles.items():
            for name in collapse_groups(self._data, sorted(set(names).difference(self.stopped_as_configured))):
                group = group_of(self._data, name)
                ordered.append(Outage(name, trouble, group=group.id if group else None))
        return tuple(ordered)

    @cached_property
    def outages(self) -> tuple[Outage, ...]:
        """The outages with times, the most severe kind first, and in order of time within each kind."""
        dated: list[Outage] = []
        for _, alike in groupby(self.undated_outages, attrgetter("trouble")):
            dated += sorted(map(self._dated, alike), key=lambda outage: outage.since_us or END_OF_TIME)
        return tuple(dated)

    def down_since_us(self, names: Sequence[str]) -> int | None:
        """Return when the first of the resources in `names` stopped; None if no log shows a stop."""
        begins_us = []
        for name in names:
            if name in multi_node_resources(self._data):
                continue
            for period in outage_periods(self._data).get(name, ()):
                is_ongoing = period.end_us is None
                if period.is_downtime and is_ongoing:
                    begins_us.append(period.begin_us)
        return min(begins_us, default=None)

    def facts(self, *kinds: FactKind) -> list[Fact]:
        """Return the facts of `kinds` that are still true."""
        return _lasting_facts(self._data, kinds)

    def facts_of_resource(self, name: str, *kinds: FactKind) -> list[Fact]:
        """Return the facts of `kinds` about a primitive that are still true."""
        return [fact for fact in facts_of_resource(self._data, name, *kinds) if fact.lasts]

    def facts_of_services(self, names: Iterable[str], *kinds: FactKind) -> list[Fact]:
        """Return the facts of `kinds` that are still true of the resources in `names`, or of any member."""
        return [fact for fact in facts_of_services(self._data, names, *kinds) if fact.lasts]

    def facts_of_nodes(self, nodes: Collection[str], *kinds: FactKind) -> list[Fact]:
        """Return the facts of `kinds` about `nodes` that are still true."""
        return [fact for fact in self.facts(*kinds) if fact.node in nodes]

    def _loss_us(self, members: Iterable[str]) -> int | None:
        """Return the earliest loss of a node on which one of the primitives may still be running."""
        losses_us = []
        for member in members:
            for node in self.location(member).possibly:
                away = current_away_periods(self._data, node)
                if away and away[0].is_exact:
                    losses_us.append(away[0].begin_us)
        return first_of(*losses_us)

    def _second_run_us(self, members: Collection[str]) -> int | None:
        """Return since when one of the primitives has been running on a second node."""
        begins_us = []
        for first, second in concurrent_runs(self._data):
            both_last = first.end_us is None and second.end_us is None
            if both_last and second.resource in members:
                begins_us.append(second.begin_us)
        return first_of(*begins_us)

    def _first_failure_us(self, members: Iterable[str]) -> int | None:
        """Return the earliest failed operation that is recorded for one of the primitives."""
        times_us = []
        for member in members:
            for operation in failed_by_resource(self._data).get(member, ()):
                if not operation.time:
                    continue
                times_us.append(microseconds(operation.time))
        return min(times_us, default=None)

    def _dated(self, outage: Outage) -> Outage:
        """Return `outage` with the time and cause of the first member that was affected.

        A second run and an unreachable service have times of their own.  Otherwise the time is the beginning of the
        ongoing outage, or else the loss of a node that may still run a member.  If neither is known, only the time of
        the first recorded failure is given, as `failed_us`.
        """
        members = primitives_in(self._data, outage.name)
        if outage.trouble == "runs twice":
            return outage._replace(since_us=self._second_run_us(members))
        if self.down.isdisjoint(members):
            cuts = self.facts_of_services(members, FactKind.UNREACHABLE)
            if cuts:
                return outage._replace(since_us=first_of(*(fact.begin.latest_us for fact in cuts)))
        first = _first_lasting_period(self._data, members)
        facts = [first.fact] if first else self.facts_of_services(members, FactKind.DOWN, FactKind.UNSEEN)
        cause = _CAUSES.get(facts[0].stop_cause) if facts else None
        # A resource that never got past its failed start has no time at which it went down.
        has_begin = first is not None and (first.has_run or cause is not PeriodCause.FAILURE)
        if first and has_begin:
            return outage._replace(since_us=first.begin_us, cause=cause)
        lost_us = self._loss_us(members)
        if first is None and lost_us is not None:
            return outage._replace(since_us=lost_us, cause=PeriodCause.LOST_NODE)
        return outage._replace(failed_us=self._first_failure_us(members), cause=cause)


@per_cluster
def present_state(data: ClusterData) -> PresentState:
    """Return the state of the cluster at the end of the files in `data`."""
    return PresentState(data)


@per_cluster
def _lasting_facts(data: ClusterData, kinds: tuple[FactKind, ...]) -> list[Fact]:
    return [fact for fact in facts_of(data, *kinds) if fact.lasts]


def _first_lasting_period(data: ClusterData, members: Iterable[str]) -> OutagePeriod | None:
    """Return the earliest ongoing outage of the primitives in `members`, preferring any that had run before."""
    periods = []
    for member in members:
        period = _lasting_period(data, member)
        if period:
            periods.append(period)
    after_run = [period for period in periods if period.has_run]
    return min(after_run or periods, key=attrgetter("begin_us"), default=None)


def _lasting_period(data: ClusterData, name: str) -> OutagePeriod | None:
    """Return the period since the resource `name` last ran; None if only the end of the files gives a time."""
    periods = outage_periods(data).get(name)
    if not periods:
        return None
    first = periods[-1]
    if first.end_us is not None or first.fact.is_intended:
        return None
    # Go back over adjoining periods of alternating kinds, such as an UNSEEN time that turned into a DOWN one.
    for earlier in reversed(periods[:-1]):
        if earlier.end_us != first.begin_us or earlier.fact.kind is first.fact.kind:
            break
        first = earlier
    return None if _is_only_shown(data, first.fact) else first


def _is_only_shown(data: ClusterData, outage: Fact) -> bool:
    """Say whether `outage` has no known cause, and is dated only by the last status or by the end of the files."""
    if outage.stop_cause is not None:
        return False
    status = last_status(data)
    if status:
        return outage.begin.latest_us == status.order_us
    return outage.kind is FactKind.DOWN and outage.begin == (None, data.window_us[1])
