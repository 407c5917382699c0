"""The evidence on a finding, as report.json has it."""

from typing import Any

from ha_report.results.trouble_evidence import Clue, TroubleEvidence


def observed_entry(evidence: TroubleEvidence) -> dict[str, Any]:
    """Return the four parts."""
    return {name: [*map(_clue_entry, clues)] for name, clues in evidence.parts.items()}


def _clue_entry(clue: Clue) -> dict[str, Any]:
    return {
        "time": clue.time.isoformat() if clue.time else None,
        "program": clue.program,
        "text": clue.text,
        "rank": clue.rank,
        "evidence": [line._asdict() for line in clue.proof],
    }
