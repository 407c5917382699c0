"""Writes the answers of `ha-report why` as JSON.  Texts are in English whatever the language of the terminal."""

import json
from collections.abc import Iterator, Sequence
from typing import Any

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.times import utc
from ha_report.masking.mask import Mask
from ha_report.placement.cib_at_time import EvaluatedCib
from ha_report.placement.moves import Move
from ha_report.placement.reasons.reason import PlacementAnswer, Reason
from ha_report.plan.lone_remedies import labelled_remedies
from ha_report.results.step import Step
from reports.exports.json_values import iso_or_none
from reports.text.control_characters import encodable


def answers_as_data(
    data: ClusterData, mask: Mask, state: EvaluatedCib, answers: Sequence[PlacementAnswer]
) -> dict[str, Any]:
    """Return the JSON data for `answers`, which are already masked; `mask` is applied to file names and remedies."""
    file = mask(state.file)
    return {
        "resource": answers[0].resource,
        "file": file,
        "time": iso_or_none(utc(state.time_us)),
        "nodes": [
            {
                "node": answer.node,
                "verdict": answer.verdict.value,
                "role": answer.role,
                "stays": answer.stays,
                "reasons": [_reason_entry(data, mask, file, reason) for reason in answer.reasons],
            }
            for answer in answers
        ],
    }


def moves_as_data(data: ClusterData, mask: Mask, name: str, moves: Sequence[Move]) -> dict[str, Any]:
    """Return the moves of a resource."""
    return {
        "resource": name,
        "moves": [
            {
                "time": iso_or_none(utc(move.time_us)),
                "from": move.before,
                "to": move.after,
                "file": move.source.file,
                "line": move.source.line,
                "reasons": [_reason_entry(data, mask, move.source.file, reason) for reason in move.reasons],
            }
            for move in moves
        ],
    }


def _reason_entry(data: ClusterData, mask: Mask, file: str, reason: Reason) -> dict[str, Any]:
    return {
        "kind": reason.kind,
        "text": f"{reason.text}.",
        "file": (reason.file or file) if reason.line else None,
        "line": reason.line,
        "constraint": reason.element,
        "because": [_reason_entry(data, mask, file, cause) for cause in reason.because],
        "remedy": [*_step_entries(step) for step in mask(labelled_remedies(data, reason))],
    }


def _step_entries(step: Step) -> Iterator[dict[str, str | None]]:
    for choice in (step, *step.alternatives):
        yield {"text": choice.full_sentence if choice is step else choice.as_alternative}
        for command in choice.commands:
            for node in command.nodes or (None,):
                yield {"command": command.text, "effect": command.effect, "node": node}


def as_json(content: dict[str, Any]) -> str:
    """Return answers or moves as the text to print."""
    return encodable(json.dumps(content, ensure_ascii=False, indent=2))
