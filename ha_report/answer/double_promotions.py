"""Warns that two instances were promoted at once.  Their data may differ ever since, whatever the incident."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.promotion_support import promotes_several
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import DRBD
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_moves import overlap_facts
from ha_report.facts.of_runs import runs_of
from ha_report.wording.times import for_how_long, time_formatter, when_phrase


def double_promotion_warnings(data: ClusterData) -> tuple[str, ...]:
    """Return a sentence on the latest double promotion of each resource that may have only one promoted instance."""
    latest = {}
    for name, runs in runs_of(data, FactKind.PROMOTED).items():
        if not allows_one_promotion(data, name):
            continue
        for overlap in overlap_facts(runs):
            if overlap.lasts or data.asked.meets(*overlap.span):
                latest[name] = overlap
    return tuple(_warning(data, overlap) for overlap in latest.values())


def allows_one_promotion(data: ClusterData, resource: str) -> bool:
    """Say whether only one instance may be promoted, as is the default.  Without a configuration, the agent decides."""
    has_several = promotes_several(data, resource)
    if has_several is not None:
        return not has_several
    table = replicated_resources(data).get(resource)
    if table is DRBD:  # which may have two primaries
        return False
    return table is not None and not table.is_multi_primary


def _warning(data: ClusterData, overlap: Fact) -> str:
    words = {"resource": overlap.resource, "nodes": listed(sorted([*overlap.others, str(overlap.node)]))}
    if overlap.lasts:
        return Phrase("{resource} is promoted on both {nodes}, so their data may differ.", **words)
    return Phrase(
        "{resource} was promoted on both {nodes} {when|} {length|}, so their data may differ.",
        when=when_phrase(overlap.begin, time_formatter(data)),
        length=for_how_long(overlap.length),
        **words,
    )
