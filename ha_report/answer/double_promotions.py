"""Warns that two instances were promoted at once.  Their data may differ ever since, whatever the incident."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.promotion_support import promotes_several
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_moves import overlap_facts
from ha_report.facts.of_runs import runs_of
from ha_report.wording.times import for_how_long, time_formatter, when_phrase


def double_promotion_warnings(data: ClusterData) -> tuple[str, ...]:
    """Return a sentence on the latest double promotion of each resource that may have only one promoted instance."""
    latest = {}
    for name, runs in runs_of(data, FactKind.PROMOTED).items():
        if promotes_several(data, name) is not False:
            continue
        for overlap in overlap_facts(runs):
            if overlap.lasts or data.asked.meets(*overlap.span):
                latest[name] = overlap
    return tuple(_warning(data, overlap) for overlap in latest.values())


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
