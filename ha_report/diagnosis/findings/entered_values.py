"""Makes a parameter that somebody has just entered the first suspect when its resource then cannot start."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.model.changes import ADDED, RESOURCE, SETTING, Change
from ha_report.cluster.model.core import has_name
from ha_report.cluster.nodes.connected_routes import nearest_address
from ha_report.cluster.nodes.node_network import last_networks
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import delete_parameter, set_parameter
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.probes.access import ACCOUNT_PARAMETER
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.files.masked_values import MASKED
from ha_report.history.last_state import cluster_nodes
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Verb
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.command import Blank, Guess
from ha_report.results.step import Purpose, Step, StepKind, Steps, without_void

_BLANKS = {"ip": "ADDRESS", "gateway": "ADDRESS", "nic": "INTERFACE"}


def with_entered_values(data: ClusterData, decision: Decision, steps: Steps) -> Steps:
    """Begin with the correction of the suspected values.  The repair of the nodes is only for values that are right."""
    corrections = without_void(_corrections(data, decision))
    if not corrections or _parameters_set_by(corrections) & _parameters_set_by(filter(_is_runnable, steps)):
        return steps
    steps = tuple(filter(None, (_without_choices_on(step, corrections) for step in steps)))
    causes = filter(None, (decision.cause, decision.row, decision.fact))
    fixes = {_without_choices_on(step, corrections) for cause in causes for step in cause.fix}
    repairs = [step for step in steps if step in fixes and _is_repair(step)]
    others = [step for step in steps if step.kind is not StepKind.SEARCH]
    resource = decision.trouble.resource
    parameters = parameters_of(data, resource) or {}
    suspects = {parameters.get(name) for _, name in _parameters_set_by(corrections) if name}
    conditional = {step: _if_values_stay(step, suspects) for step in repairs}
    if len(corrections) == len(repairs) == 1:
        return tuple(corrections[0].or_else(conditional[step]) if step in repairs else step for step in others)
    return *corrections, *(conditional.get(step, step) for step in others)


def _without_choices_on(step: Step, corrections: Steps) -> Step | None:
    """Return a step without its choices that set what is being corrected; None if no other is left."""
    choices = (replace(step, alternatives=()), *step.alternatives)
    kept = [each for each in choices if not _parameters_set_by([each]) & _parameters_set_by(corrections)]
    return kept[0].in_place_of(step).or_else(*kept[1:]) if kept else None


def _if_values_stay(step: Step, values: set[str | None]) -> Step:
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


def _corrections(data: ClusterData, decision: Decision) -> Iterator[Step]:
    """Yield a step for each suspected value.  One that works on another node is no suspect."""
    trouble = decision.trouble
    parameters = parameters_of(data, trouble.resource) if trouble.failure and trouble.operation == "start" else None
    if parameters is None or trouble.lasts is False or present_state(data).location(trouble.resource).runs:
        return
    changes = _last_changes(data, trouble)
    if any((change.kind, change.effect) == (RESOURCE, ADDED) for change in changes):
        for name, value in parameters.items():
            if _is_faulty_everywhere(data, decision, name, value):
                yield _step_to_correct(data, trouble.resource, name, value)
        return
    edits = {
        change.name_text.removeprefix("params "): change
        for change in changes
        if change.kind == SETTING and change.name_text.startswith("params ")
    }
    is_cause_proved = decision.cause.basis.names_cause and decision.confidence == CERTAIN
    for name, change in edits.items():
        is_suspect = (len(edits) == 1 and not is_cause_proved) or _is_named(data, decision, name, change.after)
        if is_suspect and parameters.get(name) == change.after:
            yield from _steps_to_undo(data, name, change)


def _last_changes(data: ClusterData, trouble: Trouble) -> list[Change]:
    """Return the changes to a resource that came after its last good start, and just before its failure."""
    changes, end_us = evidence_on(data, trouble).recent_changes
    return [each for each in changes if each.subject == trouble.resource and end_us - each.time_us <= CAUSE_TO_EFFECT]


def _is_named(data: ClusterData, decision: Decision, name: str, value: str | None) -> bool:
    """Say whether the failure's message or fault points to a parameter; to a deleted one, by its name."""
    messages = filter(None, (decision.cause.message, decision.reason))
    if any(has_name(message.words, value or name) for message in messages):
        return True
    if ACCOUNT_PARAMETER.search(name) and (decision.cause.culprit or "").startswith("/"):
        return True  # the files are as the earlier account needs them
    return value is not None and _is_faulty_everywhere(data, decision, name, value)


def _is_faulty_everywhere(data: ClusterData, decision: Decision, name: str, value: str) -> bool:
    """Say whether no node has in working order what a parameter names."""
    cause, trouble = decision.cause, decision.trouble
    known = (cause.node, *cause.also_on) if cause.culprit == value else ()
    return all(
        node in known
        or any(
            fault.parameter == name and fault.rc
            for fault in start_faults(data, trouble.resource, node, trouble.time_us)
        )
        for node in cluster_nodes(data) or [trouble.node or ""]
    )


def _steps_to_undo(data: ClusterData, name: str, change: Change) -> Iterator[Step]:
    resource = change.subject
    sentence = Phrase(
        "Undo the change to {name}, after which {resource} failed to start:", name=name, resource=resource
    )
    if change.before is not None and not MASKED.search(change.before):
        yield Step.run(sentence, *set_parameter(data, resource, name, change.before))
    elif change.before is None and change.effect == ADDED:
        yield Step.run(sentence, *delete_parameter(data, resource, name))
    else:
        yield Step.run(sentence, *set_parameter(data, resource, name, Blank("VALUE")))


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
