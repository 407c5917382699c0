"""The steps that undo or correct a setting which somebody entered just before an operation failed."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, parameters_of
from ha_report.cluster.model.changes import ADDED, RESOURCE, Change
from ha_report.cluster.nodes.connected_routes import nearest_address
from ha_report.cluster.nodes.node_network import last_networks
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, set_parameter, set_timeout
from ha_report.diagnosis.advice.undo.inverse import inverse_of
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.causes.changed_settings import (
    SuspectedChanges,
    is_faulty_everywhere,
    still_holds,
    suspected_changes,
)
from ha_report.evidence.entered_settings import parameter_of
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.last_state import cluster_nodes
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place, Verb
from ha_report.results.command import Blank, Guess
from ha_report.results.step import Purpose, Step, StepKind, Steps, without_void

_BLANKS = {"ip": "ADDRESS", "gateway": "ADDRESS", "nic": "INTERFACE"}
_USUAL_TIMEOUT_S = 60
_UNDO = "undo operation"  # the name of that step


def with_entered_values(data: ClusterData, decision: Decision, steps: Steps) -> Steps:
    """Begin with the correction of the suspected values.  The repair of the nodes is only for values that are right."""
    suspects = suspected_changes(data, decision)
    corrections = without_void(_corrections(data, decision, suspects))
    if not corrections:
        return steps
    if _UNDO in corrections[0].name and any(map(_edits_operation, steps)):  # no need to guess a timeout
        return tuple(corrections[0] if _edits_operation(step) else step for step in steps)
    if _is_settled_by(steps, corrections):
        return _with_undo_as_choice(steps, corrections[0]) if suspects else steps
    if suspects and suspects.is_tied:  # other changes, such as a shorter timeout, are then beside the point
        steps = tuple(step for step in steps if not _edits_operation(step))
    if decision.trouble.operation == "stop":  # what blocks it has to go first
        return *filter(None, (_without_choices_on(step, corrections) for step in steps)), *corrections
    steps = tuple(filter(None, (_without_choices_on(step, corrections) for step in steps)))
    causes = filter(None, (decision.cause, decision.row, decision.fact))
    fixes = {_without_choices_on(step, corrections) for cause in causes for step in cause.fix}
    cures = [step for step in steps if step in fixes and _is_repair(step)]
    others = [step for step in steps if step.kind is not StepKind.SEARCH]
    resource = decision.trouble.resource
    parameters = parameters_of(data, resource) or {}
    values = {parameters.get(name, "") for _, name in _parameters_set_by(corrections) if name}
    conditional = {step: _if_values_stay(step, values) for step in cures}
    if len(corrections) == len(cures) == 1:
        return tuple(corrections[0].or_else(conditional[step]) if step in cures else step for step in others)
    return *corrections, *(conditional.get(step, step) for step in others)


def _is_settled_by(steps: Steps, corrections: Steps) -> bool:
    """Say whether `steps` already have a choice that can be pasted, and that sets what `corrections` would."""
    if any(map(_edits_operation, corrections)):
        return any(map(_edits_operation, steps))
    wanted = {*step.actions for step in corrections}
    if any(wanted <= {*choice.actions} for step in steps for choice in step.alternatives if _is_runnable(choice)):
        return True
    return bool(_parameters_set_by(corrections) & _parameters_set_by(filter(_is_runnable, steps)))


def _with_undo_as_choice(steps: Steps, undo: Step) -> Steps:
    """Add `undo` as a choice to the step that gives its parameter another value, unless a choice already does the same."""
    choices = (choice for step in steps for choice in (step, *step.alternatives))
    if undo.purpose is Purpose.PREVENT or any(_values_set_by(undo) <= _values_set_by(choice) for choice in choices):
        return steps
    rival = next((step for step in steps if _parameters_set_by([step]) & _parameters_set_by([undo])), None)
    return tuple(step.or_else(undo) if step is rival else step for step in steps)


def _values_set_by(step: Step) -> set[tuple[str | None, str | None, str | None]]:
    actions = (command.action for command in step.commands if command.action)
    return {(action.resource, action.name, action.value) for action in actions if action.verb is Verb.SET_PARAMETER}


def _edits_operation(step: Step) -> bool:
    return any(action.verb is Verb.EDIT_OPERATION for action in step.actions)


def _without_choices_on(step: Step, corrections: Steps) -> Step | None:
    """Return a step without its choices that set what is being corrected; None if no other is left."""
    choices = (replace(step, alternatives=()), *step.alternatives)
    kept = [each for each in choices if not _parameters_set_by([each]) & _parameters_set_by(corrections)]
    return kept[0].in_place_of(step).or_else(*kept[1:]) if kept else None


def _if_values_stay(step: Step, values: set[str]) -> Step:
    """Put the condition before a step and before each of its alternatives, unless they have their own."""
    has_condition = step.doubted_value is not None and values == {step.doubted_value}
    sentence = step.sentence if has_condition else Phrase("If the new values are right: {step}", step=step.sentence)
    alternatives = tuple(_if_values_stay(other, values) for other in step.alternatives)
    return replace(step, sentence=sentence, alternatives=alternatives)


def _is_repair(step: Step) -> bool:
    return step.kind is StepKind.TASK and step.purpose is Purpose.REPAIR and not step.is_clean_up


def _is_runnable(step: Step) -> bool:
    return not any(command.blanks for command in step.commands)


def _parameters_set_by(steps: Iterable[Step]) -> set[tuple[str | None, str | None]]:
    actions = (action for step in steps for action in step.actions)
    return {(action.resource, action.name) for action in actions if action.verb is Verb.SET_PARAMETER}


def _corrections(data: ClusterData, decision: Decision, suspects: SuspectedChanges | None) -> Iterator[Step]:
    """Yield the step that undoes `suspects`, or one for each doubtful value of a resource that was just added."""
    trouble = decision.trouble
    if suspects:
        held = (each for each in suspects.changes if still_holds(data, each))
        yield from _steps_to_undo(data, trouble, [each for each in held if not _adds_required_parameter(data, each)])
        return
    parameters = parameters_of(data, trouble.resource) if trouble.failure and trouble.operation == "start" else None
    if parameters is None or trouble.lasts is False or present_state(data).location(trouble.resource).runs:
        return
    if _was_just_added(data, trouble):
        for name, value in parameters.items():
            if is_faulty_everywhere(data, decision, name, value):
                yield _step_to_correct(data, trouble.resource, name, value)


def _adds_required_parameter(data: ClusterData, change: Change) -> bool:
    """Say whether `change` added a parameter that the agent's meta-data demands, so that an undo would cure nothing."""
    if change.effect != ADDED:
        return False
    name = agent_of(data, change.subject)
    agents = (agent for node in cluster_nodes(data) for agent in system_of(data, node).agents if agent.name == name)
    parameters = (row for agent in agents for row in agent.parameters or ())
    return any(row.name == parameter_of(change) and row.required and not row.default for row in parameters)


def _was_just_added(data: ClusterData, trouble: Trouble) -> bool:
    changes, end_us = evidence_on(data, trouble).recent_changes
    recent = (change for change in changes if end_us - change.time_us <= CAUSE_TO_EFFECT)
    return any((each.kind, each.effect, each.subject) == (RESOURCE, ADDED, trouble.resource) for each in recent)


def _steps_to_undo(data: ClusterData, trouble: Trouble, changes: Sequence[Change]) -> Iterator[Step]:
    """Yield one step for all `changes`.  If an earlier value is not known, its first command looks that up."""
    if not changes or (changes[0].name is None and _is_over(data, trouble, changes[0].subject)):
        return
    resource, names = changes[0].subject, [*filter(None, map(parameter_of, changes))]
    inverse = inverse_of(data, changes)
    if inverse is None:
        if trouble.timed_out and not names:
            yield from _steps_for_more_time(data, trouble)
        return
    commands = [*inverse.commands]
    sentence = Phrase("Undo the change: {clauses}", clauses=listed(inverse.clauses, most=len(inverse.clauses)))
    if changes[0].name and not names:  # an operation, whose edit restarts nothing
        yield Step.run(Phrase("{undo}:", undo=sentence), *commands).named(_UNDO, resource, changes[0].name)
        return
    if any(change.before is None and change.effect != ADDED for change in changes):
        sentence = Phrase("{undo}. The first command lists the earlier values, the oldest first", undo=sentence)
        commands.insert(0, repairs.EARLIER_VALUES.fill(pattern=f"nvpair.*{resource}-instance").on(Place.ANY_NODE))
    if trouble.operation != "stop":
        yield Step.run(Phrase("{undo}:", undo=sentence), *commands)
        return
    sentence = Phrase(
        "{undo}. That restarts {resource}, so first remove whatever could block its stop again:",
        undo=sentence,
        resource=trouble.resource,
    )
    yield Step.run(sentence, *commands).with_purpose(Purpose.PREVENT)


def _is_over(data: ClusterData, trouble: Trouble, resource: str) -> bool:
    return trouble.lasts is False or present_state(data).location(resource).runs


def _steps_for_more_time(data: ClusterData, trouble: Trouble) -> Iterator[Step]:
    """Yield the steps that give an operation a usual timeout, where its earlier options are not known."""
    interval_ms = trouble.failure.first.interval_ms if trouble.failure else None
    interval_s = 0 if trouble.operation != "monitor" else interval_ms and interval_ms // 1000
    yield from set_timeout(data, trouble.resource, trouble.operation or "", interval_s, _USUAL_TIMEOUT_S)


def _step_to_correct(data: ClusterData, resource: str, name: str, value: str) -> Step:
    sentence = Phrase(
        "{resource} was just added, so {name}={value} may be mistyped. If so, correct {name}:",
        resource=resource,
        name=name,
        value=value,
    )
    new_value = Blank(_BLANKS.get(name, "VALUE"))
    if new_value == "ADDRESS" and (meant := nearest_address(last_networks(data), value)):
        new_value = Guess(meant)
        sentence = Phrase(
            "{resource} was just added, so {name}={value} may be a typo for {meant}, in the nodes' network."
            " If so, correct {name}:",
            meant=meant,
            **sentence.words,
        )
    return Step.run(sentence, *set_parameter(data, resource, name, new_value))
