"""Facts on resources that run, but that no client can reach."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Question, Verdict
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import Fact, FactKind, distinct_sources, sorted_with_ids
from ha_report.facts.specifics import BrokenPath
from ha_report.history.client_path.paths import present_paths
from ha_report.history.client_path.unreachable import Cut, cuts_of, onset_of

_REASONS = {
    Question.HELD: Phrase("its node lacked the address"),
    Question.CARRIER: Phrase("the interface of its address had no link"),
    Question.TOGETHER: Phrase("the address and its service ran on different nodes"),
    Question.LISTENER: Phrase("the service did not listen on its address"),
    Question.FIREWALL: Phrase("the firewall blocked its ports"),
}


def unreachable_facts(data: ClusterData) -> list[Fact]:
    """Return what was unreachable at the last look at the nodes."""
    return sorted_with_ids(_fact_of(data, cut) for cut in cuts_of(data).values())


def _fact_of(data: ClusterData, cut: Cut) -> Fact:
    begin, line = onset_of(data, cut.path, cut.check.question)
    return Fact(
        FactKind.UNREACHABLE,
        begin,
        None,
        cut.resource,
        cut.path.node,
        specifics=BrokenPath(cut.check.question, cut.path.address),
        sources=distinct_sources(*cut.check.sources, line),
    )


def unreachable_lapses(data: ClusterData) -> Iterator[Lapse]:
    """Yield the same as downtime, and each address for which two nodes answered: some clients may have got through."""
    yield from _lapses_of_shared_addresses(data)
    for fact in unreachable_facts(data):
        question = fact.specifics_as(BrokenPath).question
        resource = str(fact.resource)
        why = Phrase("clients could not reach {resource}: {why}", resource=resource, why=_REASONS[question])
        lapse = Lapse(resource, fact.begin, None, is_certain=True, why=why, node=fact.node)
        yield lapse._replace(sources=fact.sources, kind=question.name)


def _lapses_of_shared_addresses(data: ClusterData) -> Iterator[Lapse]:
    for path in present_paths(data):
        check = path.check(Question.ALONE)
        if check.verdict is not Verdict.BROKEN:
            continue
        begin, line = onset_of(data, path, Question.ALONE)
        words = {"address": path.address, "resource": path.resource, "nodes": listed(check.nodes)}
        why = Phrase("{address} of {resource} was up on {nodes} at once", **words)
        lapse = Lapse(path.resource, begin, None, is_certain=False, why=why, node=path.node)
        yield lapse._replace(sources=distinct_sources(*check.sources, line), kind=Question.ALONE.name)
