"""Selects the details of the story: the starts and ends of facts that get a line even if no account mentions them.

The story is the list of events under "What happened", and a *step* is one line of that list.  A *boundary* is the start
or the end of a fact: a standby can give one step when it begins, and another when it ends.  A boundary is left out if
another step implies it, as "web moved to node02" implies a stop and a start.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.cluster.time_tolerances import LASTING_STATE, ROUNDING
from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import facts_following, facts_of
from ha_report.facts.effects import TRANSFERS, is_recovery
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_nodes import shows_beginning
from ha_report.facts.specifics import DeviceAnswer, HoldCause, PingLoss, StopCause
from ha_report.wording.statements import displayed_time

_ALWAYS_INCLUDED = (
    FactKind.DAEMON_DIED, FactKind.FENCING_NOTIFIED,
    FactKind.FAILED, FactKind.RAN_TWICE, FactKind.SPLIT, FactKind.NO_QUORUM, FactKind.FENCING_REQUESTED, FactKind.FENCING_FAILED, FactKind.FENCED,
    FactKind.FENCING_CONFIRMED,
)  # fmt: skip
_OFTEN_ROUTINE = (FactKind.DEVICE_TRIED, FactKind.CLEANED_UP, FactKind.HELD, FactKind.BANNED, FactKind.DC)


class FactBoundary(NamedTuple):
    """The start or the end of a fact."""

    fact: Fact
    is_end: bool = False

    @property
    def time(self) -> Bounds:
        """The bounds of the time of this start or end."""
        if self.is_end and self.fact.end:
            return self.fact.end
        return displayed_time(self.fact)


def detail_boundaries(data: ClusterData) -> list[FactBoundary]:
    """Return the starts and ends of facts that are worth a step even if no account mentions the fact."""
    facts = list(facts_of(data, *_ALWAYS_INCLUDED))
    facts += filter(_is_notable, facts_of(data, *_OFTEN_ROUTINE))
    boundaries = list(map(FactBoundary, facts))
    for boundary in _resource_boundaries(data):
        resource = boundary.fact.resource
        if resource and is_user_service(data, resource):
            boundaries.append(boundary)
    boundaries += _node_boundaries(data)
    boundaries += _ping_boundaries(data)
    boundaries += _mode_boundaries(data)
    return boundaries


def _is_notable(fact: Fact) -> bool:
    """Say whether `fact`, which is of a kind in `_OFTEN_ROUTINE`, is worth a step.

    `fact.follows` is set if the fact belongs to another one, as a clean-up belongs to the failure that it clears.
    """
    if fact.kind is FactKind.DEVICE_TRIED:
        return not fact.specifics_as(DeviceAnswer).has_succeeded
    if fact.kind is FactKind.CLEANED_UP:
        return fact.follows is not None
    if fact.kind is FactKind.HELD:
        return fact.hold_cause is HoldCause.BLOCKED and fact.follows is not None
    # What is left is a ban or a new DC.  Either needs a known beginning, and a ban must not come from a constraint.
    return fact.ban_cause is not BanCause.CONSTRAINT and fact.begin.earliest_us is not None


def _resource_boundaries(data: ClusterData) -> Iterator[FactBoundary]:
    """Yield moves and outages, and the starts and stops that are part of neither."""
    transfers = facts_of(data, *TRANSFERS)
    outages = [fact for fact in facts_of(data, FactKind.DOWN, FactKind.UNSEEN) if _needs_step(data, fact)]
    yield from map(FactBoundary, (*transfers, *outages))
    # A move or restart ends with a start, and a run on a second node begins with one.
    implied_starts = {(fact.resource, fact.node, fact.end) for fact in transfers}
    implied_starts |= {(fact.resource, fact.node, fact.begin) for fact in facts_of(data, FactKind.RAN_TWICE)}
    # A move, a restart and an outage each begin with a stop.
    implied_stops = {(fact.resource, fact.begin.latest_us) for fact in (*transfers, *outages)}
    for run in facts_of(data, FactKind.RAN, FactKind.PROMOTED):
        is_new_start = run.kind is FactKind.PROMOTED or (run.resource, run.node, run.begin) not in implied_starts
        if run.was_started and is_new_start:
            yield FactBoundary(run)
        stopped_us = run.end.latest_us if run.end else None
        if stopped_us and (run.resource, stopped_us) not in implied_stops:
            yield FactBoundary(run, is_end=True)


def _needs_step(data: ClusterData, outage: Fact) -> bool:
    """Say whether the start of `outage` gets a step.

    It gets none if the resource was not seen to stop, or was disabled or deleted.  An UNSEEN time gets one only if it
    still lasts, and began with a failure or a lost node.  Any other outage gets one unless a move or restart ended it
    quickly, since the step for that move says enough.
    """
    was_seen_to_stop = outage.node is not None and outage.time_us is not None
    if not was_seen_to_stop or outage.is_intended:
        return False
    if outage.kind is FactKind.UNSEEN:
        return outage.lasts and outage.stop_cause in (StopCause.FAILURE, StopCause.LOST_NODE)
    return not facts_following(data, outage, *TRANSFERS) or (outage.length.earliest_us or 0) > LASTING_STATE


def _node_boundaries(data: ClusterData) -> Iterator[FactBoundary]:
    """Yield the losses and returns of nodes and links, except a loss by fencing, which has a separate step."""
    for fact in facts_of(data, FactKind.ABSENT, FactKind.LINK_DOWN, FactKind.SPLIT):
        is_instant = fact.length.latest_us is not None and fact.length.latest_us < ROUNDING
        if is_instant and fact.onset is Onset.LEFT:
            continue  # corosync formed two memberships in a row
        may_be_fenced = fact.onset in (Onset.FENCED, Onset.UNKNOWN)
        is_fenced = may_be_fenced and facts_following(data, fact, FactKind.FENCED)
        has_other_step = fact.kind is FactKind.SPLIT or is_fenced
        is_departure_unknown = fact.onset is Onset.UNKNOWN and fact.begin.earliest_us is None
        if not (has_other_step or is_departure_unknown):
            yield FactBoundary(fact)
        if is_recovery(data, fact) and not is_departure_unknown:
            yield FactBoundary(fact, is_end=True)


def _ping_boundaries(data: ClusterData) -> Iterator[FactBoundary]:
    """Yield the logged losses of a ping target, and the returns."""
    for fact in facts_of(data, FactKind.PING_LOST):
        if fact.specifics_as(PingLoss).is_logged:
            yield FactBoundary(fact)
        if fact.end and fact.end.latest_us:
            yield FactBoundary(fact, is_end=True)


def _mode_boundaries(data: ClusterData) -> Iterator[FactBoundary]:
    """Yield when standby and maintenance mode began and ended, unless a change says who did that."""
    change_times = {fact.time_us for fact in facts_of(data, FactKind.CHANGED)}
    statuses = {snapshot.file for snapshot in data.snapshots}
    for fact in facts_of(data, FactKind.STANDBY, FactKind.MAINTENANCE):
        is_logged = bool(fact.sources) and fact.sources[0].file not in statuses
        has_known_begin = is_logged or shows_beginning(data, fact)  # a single status only shows that it was on
        if has_known_begin and fact.time_us not in change_times:
            yield FactBoundary(fact)
        if fact.end and fact.end.time_us not in change_times:
            yield FactBoundary(fact, is_end=True)
