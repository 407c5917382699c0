"""Builds the answers of `ha-report why` for the reports: whether each resource can run on each node, and why."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.model.core import Source
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.causes.probed_causes import start_obstacles
from ha_report.diagnosis.reason_chain.origins import with_origins
from ha_report.diagnosis.reason_chain.remedies import remedies
from ha_report.placement.cib_at_time import latest_evaluation, with_later_stops
from ha_report.placement.model import Resource
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason
from ha_report.results.placement_answers import (
    AnswerReason,
    CibStatement,
    ClusterAnswers,
    NodeAnswer,
    ResourceAnswers,
)
lazy from ha_report.placement.held_back import instances_by_name, is_held_back

# Limits on the resource-node pairs that are explained. A hundred pairs add ten milliseconds to the page.
MAX_ANSWERS_FOR_ALL_RESOURCES = 300  # above this, only resources that are held back are explained
MAX_ANSWERS = 800


def answers_of(data: ClusterData) -> ClusterAnswers | None:
    """Return the answers for the newest CIB, or None if no CIB has a status section."""
    state = latest_evaluation(data)
    if state is None:
        return None
    model, explainer = state.placement.cluster, state.explainer()
    instances, nodes = instances_by_name(model), len(model.nodes)
    held_back = [name for name, resource_instances in instances.items() if is_held_back(model, resource_instances)]
    fits = len(instances) * nodes <= MAX_ANSWERS_FOR_ALL_RESOURCES
    chosen = list(instances) if fits else held_back[: max(MAX_ANSWERS // nodes, 1)]
    rows = [
        ResourceAnswers(
            name,
            _parent(instances[name][0]),
            name in held_back,
            tuple(
                _node_answer(data, state.file, answer) for answer in up_to_date_answers(data, explainer.answers(name))
            ),
        )
        for name in chosen
    ]
    return ClusterAnswers(utc(state.time_us), tuple(row for row in rows if row.nodes), len(instances) - len(chosen))


def up_to_date_answers(data: ClusterData, answers: Iterable[PlacementAnswer]) -> list[PlacementAnswer]:
    """Update the answers to the end of the files, and add faults that would prevent a start on an allowed node."""
    present = (
        answer._replace(reasons=tuple(with_origins(data, reason) for reason in answer.reasons))
        for answer in with_later_stops(data, answers)
    )
    return [_with_start_reasons(data, answer) for answer in present]


def _with_start_reasons(data: ClusterData, answer: PlacementAnswer) -> PlacementAnswer:
    if answer.verdict != NodeVerdict.MAY_RUN:
        return answer
    return answer._replace(reasons=(*_start_reasons(data, answer), *answer.reasons))


def _start_reasons(data: ClusterData, answer: PlacementAnswer) -> Iterator[Reason]:
    for name in primitives_in(data, answer.resource):
        for fault in start_obstacles(data, name, answer.node):
            fact = fault.parts[0].sentence
            if fault.rc:
                text = Phrase("{fact} The start of {resource} there would fail", fact=fact, resource=name)
            else:
                text = Phrase("{fact} The start of {resource} there may fail", fact=fact, resource=name)
            file, line = next(((proof.file, proof.line) for proof in fault.parts[0].proof), (None, None))
            yield Reason("start-fault", text, line, resource=name, node=answer.node, name=fault.culprit, file=file)


def _parent(resource: Resource) -> str | None:
    parent = resource.parent
    return parent.element.attrib.get("id", parent.id) if parent is not None else None


def _node_answer(data: ClusterData, file: str, answer: PlacementAnswer) -> NodeAnswer:
    reasons = tuple(_reason(data, file, reason) for reason in answer.reasons)
    return NodeAnswer(answer.node, answer.verdict.value, answer.role, answer.stays, reasons)


def _reason(data: ClusterData, file: str, reason: Reason) -> AnswerReason:
    causes = tuple(CibStatement(cause.text + ".", _source(file, cause)) for cause in _causes(reason))
    return AnswerReason(reason.kind, reason.text + ".", _source(file, reason), causes, tuple(remedies(data, reason)))


def _causes(reason: Reason) -> Iterator[Reason]:
    while reason.because:
        reason = reason.because[0]
        yield reason


def _source(file: str, reason: Reason) -> Source | None:
    return Source(reason.file or file, reason.line) if reason.line else None
