"""Looks up the facts that are still true at the end of the files."""

from collections.abc import Collection, Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind


def facts_at_end(data: ClusterData, *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` that are still true at the end."""
    return [fact for fact in facts_of(data, *kinds) if fact.lasts]


def facts_of_services(data: ClusterData, names: Iterable[str], *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` about the named resources, or about their members if they are groups or clones."""
    members = (member for name in names for member in primitives_in(data, name))
    return [fact for member in members for fact in facts_of_resource(data, member, *kinds)]


def ongoing_facts_of_services(data: ClusterData, names: Iterable[str], *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` about the named resources that are still true at the end."""
    return [fact for fact in facts_of_services(data, names, *kinds) if fact.lasts]


def ongoing_facts_of_nodes(data: ClusterData, nodes: Collection[str], *kinds: FactKind) -> list[Fact]:
    """Return the facts of `kinds` about `nodes` that are still true at the end."""
    return [fact for fact in facts_at_end(data, *kinds) if fact.node in nodes]
