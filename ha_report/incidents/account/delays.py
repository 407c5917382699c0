"""Says why an outage lasted, but only from waits that the cluster recorded: for a fencing, a ban or a standby."""

import math
from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import logged_about
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.time_tolerances import CLOCK_SKEW, QUICK_RECOVERY
from ha_report.common.phrases import abbreviated_list, alternatives, duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.fence_races import delay_s, delay_statement, delays_between, watchdog_statement
from ha_report.incidents.model import Incident, ServiceOutage, first_of_kind, of_kind
from ha_report.incidents.nowhere_to_run import obstacles_during
from ha_report.incidents.outage_phases import PhaseStretch, phases_of
from ha_report.wording.statements import Statement, statement_of

_NOTABLE_SHARE = 0.2  # of an outage; a shorter wait does not explain it
_BARRIERS = (FactKind.BANNED, FactKind.STANDBY)


def recorded_delays(data: ClusterData, incident: Incident) -> Iterator[Statement]:
    """Yield what held up the recovery from the longest outage of `incident`; nothing while that outage lasts."""
    outage = incident.main_outage
    if outage is None or not outage.has_logged_end:
        return
    delays: dict[PhaseKind, list[Statement]] = {}
    for phase in phases_of(data, incident, outage):
        if phase.kind is PhaseKind.FENCING:
            delays[phase.kind] = list(_fencing_delays(data, incident, outage))
        elif phase.kind is PhaseKind.NOWHERE_TO_RUN:
            delays[phase.kind] = list(_wait_for_a_node(data, incident, outage, phase.longest))
    # An ordinary fencing is no news by itself, but another wait must not seem to be the whole explanation.
    if delays.get(PhaseKind.NOWHERE_TO_RUN) and not delays.get(PhaseKind.FENCING):
        yield from _waits_for_lost_nodes(incident, outage)
    for statements in delays.values():
        yield from statements


def _waits_for_lost_nodes(incident: Incident, outage: ServiceOutage) -> Iterator[Statement]:
    """Yield each notable time in `incident` from the loss of a node that had run the service of `outage` to the fencing."""
    losses = {fact.follows for fact in outage.facts}
    absences = {fact.id: fact for fact in of_kind(incident.troubles, FactKind.ABSENT) if fact.id in losses}
    for fencing in of_kind(incident.troubles, FactKind.FENCED):
        loss = absences.pop(fencing.follows or "", None)
        if loss is None or loss.begin.latest_us is None:
            continue
        wait_us = outage.stopwatch.least_us(loss.begin.latest_us, fencing.time_us or 0)
        if _is_notable(wait_us, outage):
            text = Phrase(
                "The cluster took at least {length} to declare {node} lost and fence it",
                node=loss.node,
                length=duration_text(wait_us / SECOND, math.floor),
            )
            yield statement_of(text, [loss, fencing])


def _is_notable(wait_us: float, outage: ServiceOutage) -> bool:
    """Say whether a wait of `wait_us` is long enough, by itself and as a share, to explain the length of `outage`."""
    return wait_us >= max(QUICK_RECOVERY, _NOTABLE_SHARE * (outage.length.earliest_us or 0))


def _fencing_delays(data: ClusterData, incident: Incident, outage: ServiceOutage) -> Iterator[Statement]:
    """Yield what delayed the fencing of each node that had run the service of `outage`."""
    begin_us, end_us = outage.span
    troubles = [fact for fact in incident.troubles if begin_us <= order_of(fact) <= end_us]
    by_node = grouped(troubles, attrgetter("node"))
    for node in dict.fromkeys(fact.node for fact in outage.facts if fact.node):
        facts = by_node.get(node, ())
        done = first_of_kind(facts, FactKind.FENCED, FactKind.FENCING_CONFIRMED)
        failed = first_of_kind(facts, FactKind.FENCING_FAILED)
        if done is None:
            continue
        if failed and _is_notable(order_of(done) - order_of(failed), outage):
            text = Phrase(
                "The failed fencing of {node} held up the recovery for {length}",
                node=node,
                length=duration_text((order_of(done) - order_of(failed)) / SECOND),
            )
            yield statement_of(text, [failed, done])
        elif done.kind is FactKind.FENCED:
            yield from _configured_waits(data, outage, done)


def _configured_waits(data: ClusterData, outage: ServiceOutage, fencing: Fact) -> Iterator[Statement]:
    """Yield the notable waits that the configuration imposed on `fencing`: a fence delay, or the watchdog's timeout."""
    begin_us, fenced_us = outage.span[0], order_of(fencing)
    for node, line in delays_between(data, begin_us, fenced_us).items():
        if node in fencing.others and _is_notable(delay_s(line) * SECOND, outage):
            yield delay_statement(line, fencing)
    waits = logged_about(data, fencing.node, begin_us, fenced_us, "fencing-by-watchdog")
    if waits and _is_notable(fenced_us - waits[-1].time_us, outage):
        yield watchdog_statement(waits[-1], fencing)


def _wait_for_a_node(
    data: ClusterData, incident: Incident, outage: ServiceOutage, wait: PhaseStretch
) -> Iterator[Statement]:
    """Yield a statement on the bans and standbys that left no node during `wait`, and for how long."""
    obstacles = obstacles_during(data, outage, (wait.begin_us, wait.end_us))
    kinds = {fact.kind for fact in obstacles}
    if kinds.isdisjoint(_BARRIERS) or not kinds <= {*_BARRIERS, FactKind.ABSENT}:
        return
    begin_us = max(wait.begin_us, *(fact.time_us or 0 for fact in obstacles))
    end_us = min(wait.end_us, *(fact.span[1] for fact in obstacles))
    wait_us = min(outage.stopwatch.least_us(begin_us, end_us), outage.length.earliest_us or 0)
    if _is_notable(wait_us, outage):
        alike = grouped(obstacles, lambda fact: (fact.kind, fact.ban_cause is BanCause.CONSTRAINT)).values()
        text = Phrase(
            "For {length}, no node could take {service}: {why}",
            length=duration_text(wait_us / SECOND, math.floor),
            service=alternatives([outage.service, *_also_waiting(data, incident, obstacles, (begin_us, end_us))]),
            why=Phrase.joined(map(_obstacle_clause, alike), "; "),
        )
        yield statement_of(text, obstacles)


def _also_waiting(data: ClusterData, incident: Incident, obstacles: list[Fact], span: tuple[int, int]) -> Iterator[str]:
    """Yield the services of `incident` that were down throughout `span` because of the same `obstacles` of nodes."""
    if any(fact.resource for fact in obstacles):
        return
    for outage in incident.outages:
        covers_span = outage.span[0] <= span[0] + CLOCK_SKEW and span[1] <= outage.span[1]
        if covers_span and obstacles_during(data, outage, span) == obstacles:
            yield outage.service


def _obstacle_clause(alike: Sequence[Fact]) -> str:
    """Return one clause for the obstacles in `alike`, which are of one kind, such as "node02 was in standby"."""
    first = alike[0]
    nodes = abbreviated_list(sorted(str(fact.node) for fact in alike))
    if first.kind is FactKind.STANDBY:
        return Phrase.counted("{nodes} was in standby", "{nodes} were in standby", len(alike), nodes=nodes)
    if first.kind is FactKind.ABSENT:
        return Phrase.counted("{nodes} was offline", "{nodes} were offline", len(alike), nodes=nodes)
    banned_from = nodes if first.node else None
    if first.ban_cause is BanCause.CONSTRAINT:
        return Phrase("a constraint ruled out {nodes|all nodes}", nodes=banned_from)
    failed = abbreviated_list(sorted({str(fact.resource) for fact in alike}))
    return Phrase("the failures of {resources} ruled out {nodes|all nodes}", resources=failed, nodes=banned_from)
