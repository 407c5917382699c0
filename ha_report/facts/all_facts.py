"""Looks up facts by kind, id, resource, node or time.  Each kind is computed on first use."""

from collections.abc import Callable, Iterable
from functools import partial

from ha_report.cluster.clocks.steps import clock_steps, stopwatch_for
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.facts import (
    of_changes_and_jobs,
    of_client_paths,
    of_cluster,
    of_daemons,
    of_failures,
    of_fencing,
    of_holds,
    of_missing_promotions,
    of_moves,
    of_nodes,
    of_outages,
    of_ping,
    of_runs,
    of_stalls,
)
from ha_report.facts.end_of_evidence import limited_to_evidence
from ha_report.facts.model import Fact, FactKind, order_of

_BUILDERS: dict[FactKind, Callable[[ClusterData], list[Fact]]] = {
    FactKind.RAN: partial(of_runs.run_facts, kind=FactKind.RAN),
    FactKind.PROMOTED: partial(of_runs.run_facts, kind=FactKind.PROMOTED),
    FactKind.FAILED: of_failures.all_failure_facts,
    FactKind.DOWN: partial(of_outages.outages, kind=FactKind.DOWN),
    FactKind.UNSEEN: partial(of_outages.outages, kind=FactKind.UNSEEN),
    FactKind.NOT_PROMOTED: of_missing_promotions.unpromoted_facts,
    FactKind.UNREACHABLE: of_client_paths.unreachable_facts,
    FactKind.MOVED: partial(of_moves.moves, kind=FactKind.MOVED),
    FactKind.RESTARTED: partial(of_moves.moves, kind=FactKind.RESTARTED),
    FactKind.RAN_TWICE: of_moves.double_run_facts,
    FactKind.BANNED: of_holds.bans,
    FactKind.HELD: of_holds.hold_facts,
    FactKind.MEMBER: of_nodes.member_facts,
    FactKind.ABSENT: of_nodes.all_absence_facts,
    FactKind.STANDBY: of_nodes.standbys,
    FactKind.MAINTENANCE: of_nodes.maintenances,
    FactKind.BOOTED: of_nodes.boots,
    FactKind.DC: of_nodes.dc_terms,
    FactKind.STALLED: of_stalls.stalls,
    FactKind.HUNG: of_stalls.hung_nodes,
    FactKind.DAEMON_DIED: of_daemons.dead_daemons,
    FactKind.PING_LOST: of_ping.ping_losses,
    FactKind.LINK_DOWN: of_cluster.links_down,
    FactKind.SPLIT: of_cluster.splits,
    FactKind.NO_QUORUM: of_cluster.quorum_loss_facts,
    FactKind.FENCING_REQUESTED: of_fencing.all_request_facts,
    FactKind.DEVICE_TRIED: of_fencing.devices_tried,
    FactKind.FENCED: partial(of_fencing.result_facts_of_kind, kind=FactKind.FENCED),
    FactKind.FENCING_FAILED: partial(of_fencing.result_facts_of_kind, kind=FactKind.FENCING_FAILED),
    FactKind.FENCING_CONFIRMED: partial(of_fencing.result_facts_of_kind, kind=FactKind.FENCING_CONFIRMED),
    FactKind.FENCING_NOTIFIED: of_daemons.fencing_notifications,
    FactKind.TICKET: of_cluster.tickets,
    FactKind.CHANGED: of_changes_and_jobs.all_change_facts,
    FactKind.CLEANED_UP: of_failures.clean_ups,
    FactKind.JOB: of_changes_and_jobs.job_facts,
}
_KINDS_WITH_DOWNTIME = (FactKind.DOWN, FactKind.UNSEEN, FactKind.NOT_PROMOTED, FactKind.MOVED, FactKind.RESTARTED)


@per_cluster
def facts_of(data: ClusterData, *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` (default: all) in order of time; those without a time come last."""
    if len(kinds) == 1:
        facts = limited_to_evidence(data, kinds[0], _BUILDERS[kinds[0]](data))
        if kinds[0] in _KINDS_WITH_DOWNTIME and clock_steps(data):
            return [fact._replace(stopwatch=stopwatch_for(data, fact.span, fact.sources)) for fact in facts]
        return facts
    return sorted((fact for kind in kinds or FactKind for fact in facts_of(data, kind)), key=order_of)


def fact_with_id(data: ClusterData, fact_id: str) -> Fact:
    """Return the fact that has an id."""
    return _by_id(data, FactKind(fact_id.rpartition("-")[0]))[fact_id]


def facts_of_resource(data: ClusterData, resource: str, *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` about a resource, in order of time."""
    return _by_field(data, "resource", kinds).get(resource, [])


def facts_of_services(data: ClusterData, names: Iterable[str], *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` about the named resources, or about their members if they are groups or clones."""
    members = (member for name in names for member in primitives_in(data, name))
    return [*facts_of_resource(data, member, *kinds) for member in members]


def facts_of_node(data: ClusterData, node: str, *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` about a node, in order of time."""
    return _by_field(data, "node", kinds).get(node, [])


def facts_following(data: ClusterData, fact: Fact, *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` whose `follows` is `fact`, in order of time."""
    return _by_field(data, "follows", kinds).get(fact.id, [])


def facts_during(data: ClusterData, span: tuple[int, int], *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` that may overlap `span`, in order of time."""
    return _time_index(data, kinds).overlapping(*span)


@per_cluster
def _by_id(data: ClusterData, kind: FactKind) -> dict[str, Fact]:
    return {fact.id: fact for fact in facts_of(data, kind)}


@per_cluster
def _by_field(data: ClusterData, field: str, kinds: tuple[FactKind, ...]) -> dict[str | None, list[Fact]]:
    return grouped(facts_of(data, *kinds), lambda fact: getattr(fact, field))


@per_cluster
def _time_index(data: ClusterData, kinds: tuple[FactKind, ...]) -> TimeIndex[Fact]:
    return TimeIndex(facts_of(data, *kinds), lambda fact: fact.span)
