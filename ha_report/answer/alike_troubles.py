"""Groups the findings of an answer that share a cause, so that the cause is reported once.

If one full disk makes db1, db2 and db3 fail, the answer explains db1 and adds "db2 and db3 failed in the same way as
db1". The "ending" of a failure is only how the operation ended, such as a timeout.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import listed
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.wording.alike_failures import MAX_TOLD_APART, failed_alike_sentence
from reports.summary.answer_data import AlikeTroubles


def alike_troubles(findings: Sequence[Finding], other_troubles: Sequence[Finding]) -> Iterator[AlikeTroubles]:
    """Yield the groups of `other_troubles` that repeat an earlier one of `findings` for other resources."""
    other_numbers = {finding.number for finding in other_troubles}
    for first, *later in by_cause(findings):
        repeats = []
        for finding in later:
            if finding.number in other_numbers and finding.resource != first.resource:
                repeats.append(finding)
        if repeats:
            names = listed([str(finding.resource) for finding in repeats], len(repeats))
            yield AlikeTroubles(first, tuple(repeats), failed_alike_sentence(names, str(first.resource)))


def by_cause(findings: Iterable[Finding]) -> list[list[Finding]]:
    """Group the `findings` that name the same cause on the same nodes, and large sets that failed the same way."""
    comparable = filter(_is_comparable, findings)
    groups = []
    for group in grouped(comparable, _cause_key).values():
        # Failures with the same ending may still have different causes, so a few are reported one by one.
        if group[0].basis.names_cause or len(group) > MAX_TOLD_APART:
            groups.append(group)
    return groups


def _is_comparable(finding: Finding) -> bool:
    """Return whether `finding` is on a resource, and names a cause or says only how the operation ended."""
    has_only_ending = finding.basis is Basis.NONE and all(
        part.aspect is not Aspect.SAID for part in finding.wording.parts
    )
    return bool(finding.resource and _clauses(finding)) and (finding.basis.names_cause or has_only_ending)


def _clauses(finding: Finding) -> tuple[str, ...]:
    """Return the words of the cause that was chosen for `finding`."""
    return tuple(tested.clause for tested in finding.claim.reasoning.tested if tested.is_chosen)


def _cause_key(finding: Finding) -> Hashable:
    nodes = frozenset((finding.node, *finding.claim.nodes))
    cause = finding.basis.names_cause, finding.claim.reasoning.faulty_object, _clauses(finding)
    return finding.rule, finding.symptom, cause, nodes
