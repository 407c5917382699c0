"""The few words in which a row of `list` says how the cluster brought a service back."""

from collections.abc import Sequence
from typing import NewType

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase, with_template
from ha_report.facts.model import Fact, FactKind

ResponseSummary = NewType("ResponseSummary", Phrase)  # made only here, so each rests on a fact


def response_summary(arrival: Fact, names: Sequence[str]) -> ResponseSummary | None:
    """Word a move, a promotion or a start.  `names` are its resource and those that went with it, or their group."""
    if arrival.node is None:
        return None
    words = {"resource": abbreviated_list(names), "node": arrival.node}
    if arrival.kind is FactKind.PROMOTED:
        return ResponseSummary(Phrase("promoted {resource} on {node}", **words))
    if arrival.kind is FactKind.MOVED:
        return ResponseSummary(Phrase("moved {resource} to {node}", **words))
    if arrival.kind is FactKind.RESTARTED:
        return ResponseSummary(Phrase("restarted {resource} on {node}", **words))
    return ResponseSummary(Phrase("started {resource} on {node}", **words))


def merged_summaries(summaries: Sequence[Phrase]) -> str:
    """Return `summaries` as one clause, in which the resources that went the same way are named together."""
    clauses = []
    for alike in grouped(summaries, lambda summary: (summary.template, summary.words["node"])).values():
        names = listed(summary.words["resource"] for summary in alike)
        clauses.append(with_template(alike[0], str, {**alike[0].words, "resource": names}))
    return listed(clauses)
