"""Answers for each resource and node whether it runs there, and why: what `ha-report why` says, as rows for the reports."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.placement_remedies import remedies
from ha_report.incident.model import Source
from ha_report.incident.node_answers import AnswerReason, ClusterAnswers, NodeAnswer, ResourceAnswers, Statement
from ha_report.placement.moments import latest, up_to_date
from ha_report.times import utc

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.placement.model import Resource
    from ha_report.placement.reasons.reason import Answer, Reason

# Pairs of resource and node that are explained: a hundred of them take ten milliseconds on the page.
FEW_ANSWERS = 300  # up to this, all; beyond it, only resources that are held back
MOST_ANSWERS = 800


def answers_of(incident: Incident) -> ClusterAnswers | None:
    """Return the answers for the newest CIB; None if no file has one with the state of the nodes."""
    state = latest(incident)
    if state is None:
        return None
    from ha_report.placement.held_back import instances_by_name, is_held_back  # noqa: PLC0415 - a report without a CIB needs no scheduler

    moment, explainer = state.situation.moment, state.explainer()
    instances, nodes = instances_by_name(moment), len(moment.nodes)
    held_back = [name for name, found in instances.items() if is_held_back(moment, found)]
    fits = len(instances) * nodes <= FEW_ANSWERS
    chosen = list(instances) if fits else held_back[: max(MOST_ANSWERS // nodes, 1)]
    rows = [
        ResourceAnswers(
            name,
            _parent(instances[name][0]),
            name in held_back,
            tuple(
                _node_answer(incident, state.file, answer) for answer in up_to_date(incident, explainer.answers(name))
            ),
        )
        for name in chosen
    ]
    return ClusterAnswers(utc(state.time_us), tuple(row for row in rows if row.nodes), len(instances) - len(chosen))


def _parent(resource: Resource) -> str | None:
    parent = resource.parent
    return parent.element.attrib.get("id", parent.id) if parent is not None else None


def _node_answer(incident: Incident, file: str, answer: Answer) -> NodeAnswer:
    reasons = tuple(_reason(incident, file, reason) for reason in answer.reasons)
    return NodeAnswer(answer.node, answer.verdict.value, answer.role, answer.stays, reasons)


def _reason(incident: Incident, file: str, reason: Reason) -> AnswerReason:
    causes = tuple(Statement(cause.text + ".", _source(file, cause)) for cause in _causes(reason))
    return AnswerReason(
        reason.kind, reason.text + ".", _source(file, reason), causes, tuple(remedies(incident, reason))
    )


def _causes(reason: Reason) -> Iterator[Reason]:
    while reason.because:
        reason = reason.because[0]
        yield reason


def _source(file: str, reason: Reason) -> Source | None:
    return Source(file, reason.line) if reason.line else None
