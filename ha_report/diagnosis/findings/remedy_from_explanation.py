"""Builds the steps of a finding from the explanation of its trouble."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from ha_report.diagnosis.advice import Command, agent_log, diagnostic_steps
from ha_report.diagnosis.advice.logs_and_checks import has_log
from ha_report.diagnosis.investigation.faults.paths import generic_fix_steps
from ha_report.diagnosis.investigation.hypothesis import Explanation, Hypothesis
from ha_report.diagnosis.investigation.program_messages import MessageOrigin, ProgramMessage
from ha_report.incident.cluster_config.lookups import parameters_of
from ha_report.incident.cluster_config.service_names import matches_program_name
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_clarity import Clarity
from ha_report.incident.lines.whole_messages import advice_in
from ha_report.incident.model.node_system import ConfigFile
from ha_report.incident.nodes.node_paths import is_below
from ha_report.incident.nodes.service_config_differences import config_files
from ha_report.incident.nodes.unit_setup import unit_name
from ha_report.incident.results.finding import Depth, Finding
from ha_report.incident.troubles.model import Trouble
from ha_report.incident.wording.phrases import listed
from ha_report.translation import Phrase

_MAX_FILES = 3


class FindingFrame(NamedTuple):
    """The title format and the steps that a rule contributes when the investigation finds the cause."""

    title_for: Callable[[str], str] = lambda clause: clause  # builds the title from a cause's clause
    before: tuple[str, ...] = ()  # the steps before the fix
    after: tuple[str, ...] = ()


def remedy_for(
    incident: Incident,
    explanation: Explanation,
    frame: FindingFrame,
    draft: Finding,
    peer_explanations: Sequence[Explanation],
) -> tuple[str, ...]:
    """Return the remedy.

    The fix for a confirmed fault replaces the diagnostic steps, except those of a known symptom.
    """
    trouble, symptom_cause, fault, headline = (
        explanation.trouble,
        explanation.symptom_cause,
        explanation.fault,
        explanation.headline,
    )
    advice, rule_steps = _program_advice_steps(explanation), draft.remedy
    if fault and fault.fix and (fault is explanation.cause or symptom_cause is None):
        changes_something = any(isinstance(step, Command) and step.effect != "reads" for step in fault.fix)
        return *frame.before, *(fault.fix if changes_something else _with_advice(advice, fault)), *frame.after
    steps = (
        (*frame.before, *symptom_cause.fix, *(rule_steps if symptom_cause.longer_timeout_may_help else frame.after))
        if symptom_cause
        else rule_steps
    )
    message = headline or (
        symptom_cause.message
        if symptom_cause and symptom_cause.symptom and not symptom_cause.symptom.restates
        else None
    )
    is_log_available = has_log(incident, trouble.node, trouble.time_us) or (
        message
        and (message.origin is MessageOrigin.SERVICE or (message.source and message.source.file in incident.gathered))
    )
    if trouble.resource and is_log_available:
        steps = _without_log_search(agent_log(incident, trouble.resource), steps)
    first_steps = (*advice, *(fault.fix if fault else ()), *_obstacle_steps(explanation))
    reason = headline or explanation.reason
    if trouble.resource and reason and reason.origin <= MessageOrigin.AGENT and reason.clarity is Clarity.REASON:
        if symptom_cause is None:  # the files have the reason, so nobody needs to search for it
            searches = set(diagnostic_steps(incident, trouble.resource, trouble.node, trouble.time_us))
            steps = tuple(step for step in steps if step not in searches)
        elif (
            symptom_cause.symptom
            and symptom_cause.symptom.restates
            and reason.origin is MessageOrigin.SERVICE
            and not symptom_cause.longer_timeout_may_help
        ):
            steps = *frame.before, *frame.after
        if (symptom_cause is None and draft.claim.depth is not Depth.CAUSE) or steps == (*frame.before, *frame.after):
            first_steps = first_steps or _correction_steps(incident, trouble, reason, peer_explanations)
    elif headline and steps == (*frame.before, *frame.after) and unit_name(trouble.agent):
        first_steps = first_steps or _correction_steps(incident, trouble, headline, peer_explanations)
    # The steps after a failed stop protect the data, and stay first.
    insert_at = len(frame.before) if steps[: len(frame.before)] == frame.before else 0
    insert_at = insert_at or sum(trouble.operation == "stop" and not step.endswith(":") for step in steps[:1])
    return *steps[:insert_at], *first_steps, *steps[insert_at:]


def _obstacle_steps(explanation: Explanation) -> tuple[str, ...]:
    """Return the step for a fault that would block a start, although no message points to it."""
    obstacles = [fault for fault in explanation.other_faults if fault.blocks_start and fault.clause]
    if explanation.fault or not obstacles:
        return ()
    words = {"node": explanation.trouble.node, "fault": obstacles[0].clause}
    return (Phrase("On {node}, {fault}. Correct that, as it can prevent a start.", **words),)


def _with_advice(advice: tuple[str, ...], fault: Hypothesis) -> tuple[str, ...]:
    """Return a program's advice and the fix of a fault.  A program knows best how to create its own data."""
    is_data = fault.is_missing_path and is_below(fault.culprit or "", "/var/lib", "/var/spool", "/var/cache")
    return advice if advice and is_data else (*advice, *fault.fix)


def _program_advice_steps(explanation: Explanation) -> tuple[str, ...]:
    """Return a step that quotes the program's own advice, unless a known symptom provides a remedy."""
    symptom_cause, trouble = explanation.symptom_cause, explanation.trouble
    if trouble.failure is None or (symptom_cause and symptom_cause.symptom and not symptom_cause.symptom.restates):
        return ()
    for line in filter(None, (explanation.headline, *explanation.leads, explanation.reason)):
        if line.origin <= MessageOrigin.AGENT and (words := advice_in(line.hint) or advice_in(line.words)):
            node = trouble.node or Phrase("the node")
            return (
                Phrase(
                    'On {node}, the program itself advises: "{words}". Check that this applies before you follow it.',
                    node=node,
                    words=words,
                ),
            )
    return ()


def _correction_steps(
    incident: Incident, trouble: Trouble, reason: ProgramMessage, peer_explanations: Sequence[Explanation]
) -> tuple[str, ...]:
    """Return the step for an error message about which the files reveal nothing more."""
    files = [file.path for file in service_config_files(incident, trouble)]
    nodes = listed(other.trouble.node for other in peer_explanations if other.trouble.node)
    return generic_fix_steps(nodes or trouble.node or Phrase("the node"), reason.words.rstrip("!"), files)


def service_config_files(incident: Incident, trouble: Trouble, *, only_protected: bool = False) -> list[ConfigFile]:
    """Return the first few configuration files that are named after the service or referenced by its parameters."""
    files = config_files(incident, trouble.node or "").values()
    paths = [value for value in (parameters_of(incident, trouble.resource or "") or {}).values() if value[:1] == "/"]
    matching = (
        file
        for file in files
        if is_below(file.path, *paths)
        or any(matches_program_name(part, trouble.speakers) for part in file.path.split("/"))
    )
    return [file for file in matching if file.is_protected or not only_protected][:_MAX_FILES]


def _without_log_search(search: Command, steps: tuple[str, ...]) -> tuple[str, ...]:
    """Remove a log search command and its introductory sentence, unless that sentence introduces other commands too."""
    index = steps.index(search) if search in steps else 0
    if not index or any(isinstance(step, Command) for step in (steps[index - 1], *steps[index + 1 : index + 2])):
        return steps
    return *steps[: index - 1], *steps[index + 1 :]
