"""Trims the findings in the page's copy of report.json, so that it hides no line from whoever reviews the page."""

from collections.abc import Collection, Iterable, Mapping

from ha_report.cluster.model.core import Evidence
from ha_report.results.finding import Finding
from ha_report.results.trouble_evidence import Clue
from reports.content.report_data import Report
from reports.findings.evidence_parts import parts_beside_proof


def findable_findings(report: Report, embedded: Mapping[str, Collection[int]]) -> list[Finding]:
    """Return the findings with only those clues and lines that the page prints, or has `embedded`."""
    quoted = {line[:2] for finding in report.findings for line in finding.evidence}

    def findable(lines: Iterable[Evidence]) -> tuple[Evidence, ...]:
        return tuple(line for line in lines if line[:2] in quoted or line.line in embedded.get(line.file, ()))

    def clues_in_page(clues: Iterable[Clue], printed: str) -> tuple[Clue, ...]:
        kept = (clue for clue in clues if clue.text in printed or findable(clue.proof) == clue.proof)
        return tuple(clue._replace(proof=findable(clue.proof)) for clue in kept)

    def trimmed(finding: Finding) -> Finding:
        observed = finding.observed
        if observed:
            groups = parts_beside_proof(finding, report)
            printed = "\n".join(part.sentence for group in groups for part in group.parts)
            clues = {name: clues_in_page(part, printed) for name, part in observed.parts.items()}
            observed = observed._replace(**clues)  # type: ignore[arg-type]  # the parts are named after their fields
        parts = tuple(part._replace(proof=findable(part.proof)) for part in finding.wording.parts)
        finding = finding._replace(observed=observed)
        return finding.reworded(parts=parts)

    return [*map(trimmed, report.findings)]
