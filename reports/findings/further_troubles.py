"""Chooses the troubles that a first screen names besides its headlines."""

from collections.abc import Sequence

from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from reports.summary.answer_data import Answer, Block, RelatedTrouble

MAX_OTHER_FINDINGS = 3  # besides those that keep a service down
MAX_OUTAGE_FINDINGS = 20


def related_worth_listing(block: Block, answer: Answer) -> tuple[list[RelatedTrouble], int]:
    """Return the further troubles of a block that matter, and how many of those are left out for lack of room."""
    troubles = block.troubles_beside_nodes
    listed, omitted_count = worth_listing([related.finding for related in troubles], answer)
    numbers = {finding.number for finding in listed}
    return [related for related in troubles if related.finding.number in numbers], omitted_count


def worth_listing(findings: Sequence[Finding], answer: Answer) -> tuple[list[Finding], int]:
    """Return the first few findings that matter and those that say why yet another resource is down; count the rest."""
    mattering = [finding for finding in findings if _matters(finding, answer)]
    listed: list[Finding] = []
    explained: set[str] = set()
    for finding in mattering:
        if len(listed) < MAX_OTHER_FINDINGS or not explained.issuperset(finding.claim.outages):
            explained.update(finding.claim.outages)
            listed.append(finding)
    del listed[MAX_OUTAGE_FINDINGS:]
    return listed, len(mattering) - len(listed)


def _matters(finding: Finding, answer: Answer) -> bool:
    """Say whether a finding is a cause or a clue, is about data or redundancy, or asks for something to be done."""
    claim, fault = finding.claim, answer.from_first_fault.headline.finding
    if claim.outages or fault is None or fault.number == finding.number:
        return True
    if claim.scope.is_about_replicas or claim.at_end.lacks_redundancy or claim.topic is Topic.SPLIT:
        return True
    if finding.wording.gist.warns_of_data:
        return True
    is_clue = not fault.basis.names_cause and finding.severity == "error"
    return is_clue or (finding.severity != "notice" and bool(finding.steps))
