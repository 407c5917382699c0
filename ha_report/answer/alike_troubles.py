"""Finds the troubles of an answer that have one cause, so that it is told once."""

from collections.abc import Hashable, Iterable, Iterator

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.results.finding import Finding
from reports.summary.answer_data import AlikeTroubles, Answer


def alike_troubles(answer: Answer) -> Iterator[AlikeTroubles]:
    """Yield the other troubles that repeat an earlier finding for other resources."""
    besides = {finding.number for finding in answer.other_troubles}
    for first, *later in by_cause(answer.findings):
        if others := tuple(each for each in later if each.number in besides and each.resource != first.resource):
            names = listed([str(each.resource) for each in others], len(others))
            sentence = Phrase("{names} failed in the same way as {resource}", names=names, resource=first.resource)
            yield AlikeTroubles(first, others, sentence)


def by_cause(findings: Iterable[Finding]) -> Iterable[list[Finding]]:
    """Group the findings that name the same cause on the same nodes."""
    return grouped(filter(_is_explained, findings), _cause_key).values()


def _is_explained(finding: Finding) -> bool:
    """Say whether a resource's trouble has a cause that can be compared with others."""
    return bool(finding.resource and finding.basis.names_cause and _clauses(finding))


def _clauses(finding: Finding) -> tuple[str, ...]:
    return tuple(tested.clause for tested in finding.claim.reasoning.tested if tested.is_chosen)


def _cause_key(finding: Finding) -> Hashable:
    nodes = frozenset((finding.node, *finding.claim.nodes))
    return finding.rule, finding.symptom, finding.claim.reasoning.faulty_object, _clauses(finding), nodes
