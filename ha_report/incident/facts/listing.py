"""The one list of facts, and its look-ups.  Each kind is worked out when it is first asked for."""

from collections.abc import Callable
from functools import partial

from ha_report.incident.event_lookups import TimeIndex
from ha_report.incident.facts import (
    of_cluster,
    of_failures,
    of_fencing,
    of_holds,
    of_nodes,
    of_outages,
    of_people,
    of_runs,
)
from ha_report.incident.facts.horizon import up_to_horizon
from ha_report.incident.facts.model import Fact, Kind, order_of
from ha_report.incident.grouping import grouped
from ha_report.incident.incident import Incident, per_incident

_MAKERS: dict[Kind, Callable[[Incident], list[Fact]]] = {
    Kind.RAN: partial(of_runs.ran, kind=Kind.RAN),
    Kind.PROMOTED: partial(of_runs.ran, kind=Kind.PROMOTED),
    Kind.FAILED: of_failures.failed,
    Kind.DOWN: partial(of_outages.outages, kind=Kind.DOWN),
    Kind.UNSEEN: partial(of_outages.outages, kind=Kind.UNSEEN),
    Kind.NOT_PROMOTED: of_outages.not_promoted,
    Kind.MOVED: partial(of_outages.moves, kind=Kind.MOVED),
    Kind.RESTARTED: partial(of_outages.moves, kind=Kind.RESTARTED),
    Kind.RAN_TWICE: of_outages.ran_twice,
    Kind.BANNED: of_holds.bans,
    Kind.HELD: of_holds.holds,
    Kind.MEMBER: of_nodes.members,
    Kind.ABSENT: of_nodes.absent,
    Kind.STANDBY: of_nodes.standbys,
    Kind.MAINTENANCE: of_nodes.maintenances,
    Kind.BOOTED: of_nodes.boots,
    Kind.DC: of_nodes.dcs,
    Kind.LINK_DOWN: of_cluster.links_down,
    Kind.SPLIT: of_cluster.splits,
    Kind.NO_QUORUM: of_cluster.without_quorum,
    Kind.FENCING_REQUESTED: of_fencing.requests,
    Kind.DEVICE_TRIED: of_fencing.devices_tried,
    Kind.FENCED: partial(of_fencing.results, kind=Kind.FENCED),
    Kind.FENCING_FAILED: partial(of_fencing.results, kind=Kind.FENCING_FAILED),
    Kind.FENCING_CONFIRMED: partial(of_fencing.results, kind=Kind.FENCING_CONFIRMED),
    Kind.TICKET: of_cluster.tickets,
    Kind.CHANGED: of_people.changes,
    Kind.CLEANED_UP: of_failures.clean_ups,
    Kind.JOB: of_people.jobs,
}


@per_incident
def facts_of(incident: Incident, *kinds: Kind) -> list[Fact]:
    """Return the facts of some kinds, or of all, in order of time; those without a time come last."""
    if len(kinds) == 1:
        return up_to_horizon(incident, kinds[0], _MAKERS[kinds[0]](incident))
    return sorted((fact for kind in kinds or Kind for fact in facts_of(incident, kind)), key=order_of)


def fact_with_id(incident: Incident, fact_id: str) -> Fact:
    """Return the fact that has an id."""
    return _by_id(incident, Kind(fact_id.rpartition("-")[0]))[fact_id]


def of_resource(incident: Incident, resource: str, *kinds: Kind) -> list[Fact]:
    """Return the facts of some kinds on a resource, in order of time."""
    return _by_field(incident, "resource", kinds).get(resource, [])


def of_node(incident: Incident, node: str, *kinds: Kind) -> list[Fact]:
    """Return the facts of some kinds on a node, in order of time."""
    return _by_field(incident, "node", kinds).get(node, [])


def following(incident: Incident, fact: Fact, *kinds: Kind) -> list[Fact]:
    """Return the facts of some kinds that belong to a fact, in order of time."""
    return _by_field(incident, "follows", kinds).get(fact.id, [])


def during(incident: Incident, span: tuple[int, int], *kinds: Kind) -> list[Fact]:
    """Return the facts of some kinds that may have held in the `span` of another one, in order of time."""
    return _by_time(incident, kinds).touching(*span)


@per_incident
def _by_id(incident: Incident, kind: Kind) -> dict[str, Fact]:
    return {fact.id: fact for fact in facts_of(incident, kind)}


@per_incident
def _by_field(incident: Incident, field: str, kinds: tuple[Kind, ...]) -> dict[str | None, list[Fact]]:
    return grouped(facts_of(incident, *kinds), lambda fact: getattr(fact, field))


@per_incident
def _by_time(incident: Incident, kinds: tuple[Kind, ...]) -> TimeIndex[Fact]:
    return TimeIndex(facts_of(incident, *kinds), lambda fact: fact.span)
