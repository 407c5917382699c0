"""Combines each reported departure of a node with its absence and facts, so that rules need not search the events."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import longest_detection_us, loss_detection_us, one_fencing_us
from ha_report.cluster.event_lookups import TimeIndex, timed_between, written_by
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import CLOCK_SKEW, NEW_MEMBERSHIP, POWER_CYCLE, ROUNDING
from ha_report.common.time_bounds import at, within
from ha_report.facts.all_facts import facts_during, facts_of, facts_of_node
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_daemons import death_facts
from ha_report.facts.of_fencing import request_facts, result_facts
from ha_report.facts.of_nodes import absent_facts
from ha_report.facts.of_stalls import stall_before, stall_of_reporter
from ha_report.facts.specifics import NodeExit, Operation
from ha_report.history.nodes.absences import Absence, absence_at, absences
from ha_report.history.nodes.boots import Boot
from ha_report.history.nodes.daemon_deaths import causing_death
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.fencing import Fencing
from ha_report.history.nodes.reboot_causes import (
    BootEnd,
    ShutdownRequest,
    boot_end_of,
    shutdown_between,
    with_requester,
)
from ha_report.history.nodes.signs_of_life import in_ring_until, silent_since
from ha_report.history.operations.fenced_for_failure import blamed_failure

_ONSET_BY_KIND = {"shutdown": Onset.REQUEST, "left": Onset.LEFT, "cut off": Onset.CUT_OFF}


class Episode(NamedTuple):
    """A departure that other nodes reported, and what belongs to it."""

    departure: Departure
    absence: Absence | None  # None: only the node's id is known, or it was on the surviving side of a split
    fact: Fact  # the ABSENT fact; without `absence`, a stand-in that has no id
    boot_end: BootEnd | None  # how its machine went down, if it has booted since
    stall: Fact | None  # a stall of the node just before it was lost
    reporter_stall: Fact | None  # a stall of the only node that reported the loss
    death: Fact | None  # the death of a daemon that caused the loss of the node

    @property
    def node(self) -> str:
        """The name of the node, or "node 2"."""
        return self.departure.node

    @property
    def onset(self) -> Onset:
        """How it began."""
        return self.fact.specifics_as(NodeExit).onset

    @property
    def fenced(self) -> Fencing | None:
        """The first fencing that succeeded, or was confirmed by hand."""
        return self.absence.fenced if self.absence else None


@per_cluster
def episodes(data: ClusterData) -> dict[Departure, Episode]:
    """Return the episode of each departure, in order of time."""
    absence_by_departure = {absence.departure: absence for absence in absences(data)} if departures(data) else {}
    by_departure = {}
    for departure in departures(data):
        absence = absence_by_departure.get(departure) or _absence_around(data, departure)
        fact = absent_facts(data)[absence] if absence else _fact_without_absence(data, departure)
        death = causing_death(data, departure)
        by_departure[departure] = Episode(
            departure,
            absence,
            fact,
            boot_end_of(data, departure),
            stall=stall_before(data, departure, departure.node),
            reporter_stall=stall_of_reporter(data, departure),
            death=death and death_facts(data)[death],
        )
    return by_departure


def _absence_around(data: ClusterData, departure: Departure) -> Absence | None:
    """Return the absence in which a departure falls.

    A node that is cut off has been running, so it had come back from an earlier fencing, even if no line shows that.
    """
    absence = absence_at(data, departure.node, departure.time_us)
    fenced = absence.fenced if absence and departure.kind == "cut off" else None
    return None if fenced and fenced.end_us < departure.time_us - longest_detection_us(data) else absence


def _fact_without_absence(data: ClusterData, departure: Departure) -> Fact:
    onset, begin = _ONSET_BY_KIND.get(departure.kind, Onset.LOST), at(departure.time_us)
    if onset in (Onset.LOST, Onset.CUT_OFF):
        begin = within(in_ring_until(data, departure), silent_since(data, departure))
    end = None if departure.back_us is None else at(departure.back_us)
    observers = tuple(sorted({report.writer for report in departure.reports if report.writer}))
    return Fact(FactKind.ABSENT, begin, end, node=departure.node, others=observers, specifics=NodeExit(onset))


def episodes_during(data: ClusterData, span: tuple[int, int]) -> list[Episode]:
    """Return the episodes that may overlap `span`; a loss precedes its report by at most the token timeout."""
    return _episode_index(data).overlapping(*span)


@per_cluster
def _episode_index(data: ClusterData) -> TimeIndex[Episode]:
    def span_of(episode: Episode) -> tuple[int, int]:
        return max(
            episode.fact.span[0], episode.departure.time_us - longest_detection_us(data)
        ) - CLOCK_SKEW, episode.fact.span[1]

    return TimeIndex(episodes(data).values(), span_of)


def reset_span(data: ClusterData, episode: Episode) -> tuple[int, int]:
    """Return the span in which a fence device would have answered, had it reset the node."""
    noticed_us = episode.departure.time_us
    return (episode.fact.time_us or noticed_us) - loss_detection_us(data), noticed_us + POWER_CYCLE


def quorum_lost_in(data: ClusterData, episode: Episode) -> Fact | None:
    """Return the loss of quorum that a departure caused for the nodes that reported it."""
    noticed_us, observers = episode.departure.time_us, set(episode.fact.others)
    for loss in facts_during(data, (noticed_us, noticed_us + NEW_MEMBERSHIP), FactKind.NO_QUORUM):
        if loss.begin.earliest_us is not None and (observers.intersection(loss.others) or not loss.others):
            if _has_departure_between(data, noticed_us + CLOCK_SKEW, order_of(loss) + ROUNDING):
                return None
            return loss
    return None


def _has_departure_between(data: ClusterData, first_us: int, last_us: int) -> bool:
    return any(
        first_us < episode.departure.time_us <= last_us for episode in episodes_during(data, (first_us, last_us))
    )


def is_fenced_for_failure(data: ClusterData, episode: Episode) -> bool:
    """Say whether the cluster had the node fenced because an operation had failed there."""
    decisions = (event for event in episode.departure.proof if event.kind == "fencing-scheduled")
    if any(blamed_failure(data, decision) for decision in decisions):
        return True
    request = episode.absence and episode.absence.request
    if request and request.decision and request.decision.reason:
        return blamed_failure(data, request.decision) is not None
    if request is None:  # only the DC logs it
        return episode.fenced is not None and _follows_failed_stop(data, episode.fenced)
    return request_facts(data)[request].id in _effect_ids_of_failed_stops(data)


def _follows_failed_stop(data: ClusterData, fencing: Fencing) -> bool:
    """Say whether the cluster fenced a node just after a stop had failed there, to which that is its answer."""
    if fencing.by_hand or fencing.client:
        return False
    failures = facts_during(data, (fencing.end_us - one_fencing_us(data), fencing.end_us), FactKind.FAILED)
    return any(failure.node == fencing.node and failure.operation is Operation.STOP for failure in failures)


@per_cluster
def _effect_ids_of_failed_stops(data: ClusterData) -> set[str]:
    stops = (fact for fact in facts_of(data, FactKind.FAILED) if fact.operation in (Operation.STOP, Operation.DEMOTE))
    return {fact.id for fact in with_effects(data, stops)}


def shutdown_of(data: ClusterData, episode: Episode) -> ShutdownRequest | None:
    """Return the shutdown of the machine, or else of its cluster, with who asked for it."""
    if episode.boot_end and episode.boot_end.request:
        return episode.boot_end.request
    departure = episode.departure
    starts = timed_between(written_by(data, episode.node, ("stack-started",)), 0, departure.proof[0].time_us)
    since_us = max([departure.since_us, *(start.time_us for start in starts[-1:])])
    if request := shutdown_between(data, episode.node, since_us, departure.time_us + ROUNDING):
        return request
    stop = next((event for event in departure.proof if event.kind in ("stack-stopping", "stack-stopped")), None)
    if stop is None:
        return None
    return with_requester(
        data, episode.node, ShutdownRequest(stop.time_us, is_reboot=False, sources=(stop,), of_machine=False)
    )


def lasting_absence(data: ClusterData, node: str) -> Fact | None:
    """Return the node's absence that is ongoing at the end of the files."""
    return next((fact for fact in facts_of_node(data, node, FactKind.ABSENT)[-1:] if fact.lasts), None)


def fact_of_boot(data: ClusterData, boot: Boot) -> Fact:
    """Return the fact of a boot."""
    return next(
        fact for fact in facts_during(data, (boot.time_us, boot.time_us), FactKind.BOOTED) if fact.node == boot.node
    )


def fact_of_fencing(data: ClusterData, fencing: Fencing) -> Fact:
    """Return the last result of a fencing: its success, its confirmation, or its failure."""
    return result_facts(data)[fencing][-1]


def failure_of_fencing(data: ClusterData, fencing: Fencing) -> Fact | None:
    """Return the fact of the attempts that failed, if any did."""
    return next((fact for fact in result_facts(data)[fencing] if fact.kind is FactKind.FENCING_FAILED), None)


def fencing_wait_end_us(data: ClusterData, fencing: Fencing) -> int | None:
    """Return when a failed fencing stopped blocking the cluster.  A manual test is over only once a fencing succeeds."""
    failed = failure_of_fencing(data, fencing)
    if failed is None or failed.end is None:
        return None
    has_succeeded = any(fact.node == fencing.node for fact in facts_during(data, failed.span, FactKind.FENCED))
    return failed.end.time_us if has_succeeded or not fencing.client else None
