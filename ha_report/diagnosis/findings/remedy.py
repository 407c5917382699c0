"""Builds the steps of a finding from the decision on its trouble."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.node_system import ConfigFile
from ha_report.cluster.nodes.node_paths import is_below, is_log_path, is_program_path, provider_of
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.cluster.service_names import matches_program_name
from ha_report.common.message_clarity import Clarity
from ha_report.common.phrases import listed, shortened
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps
from ha_report.diagnosis.advice.agent_tracing import trace_steps
from ha_report.diagnosis.advice.logs_and_checks import has_log, own_log_step
from ha_report.diagnosis.cause import Cause, CauseKind, Decision, MessageOrigin, ProgramMessage
from ha_report.diagnosis.causes.shared_fixes import for_nodes, merged_steps, with_twins
from ha_report.diagnosis.findings.first_checks import first_checks
from ha_report.diagnosis.findings.output_files import output_file_step
from ha_report.diagnosis.probes.identical_files import nodes_with_same_file
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.symptom_match import classify_message, subjects_of
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.validity.node_facts import has_changed_since, is_fresh
from ha_report.history.operations.agent_traces import trace_of
from ha_report.history.operations.failure_wording import crashed_program
from ha_report.history.operations.model import Failure
from ha_report.knowledge.actions import Action, Verb
from ha_report.logs.lines.message_form import LogLevel, clarity_at_level
from ha_report.logs.lines.message_gist import advice_in
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.step import QuotedMessage, Step, StepKind, Steps, commands_in

_MAX_FILES = 3


class FindingFrame(NamedTuple):
    """The title format and the steps that a rule contributes when the investigation finds the cause."""

    title_for: Callable[[str], str] = lambda clause: clause  # builds the title from a cause's clause
    before: Steps = ()  # the steps before the fix
    after: Steps = ()
    occasion: str = ""  # what was done just before, as the end of the title
    heading: Phrase | None = None  # what happened, as the beginning of the title


def remedy_for(
    data: ClusterData, decision: Decision, frame: FindingFrame, draft: Finding, peers: Sequence[Decision]
) -> Steps:
    """Return the remedy.  The fix for a confirmed fault replaces the steps that look for one."""
    trouble, cause = decision.trouble, decision.cause
    if cause.kind in (CauseKind.STATE, CauseKind.COMPARED) and not decision.fact:
        return draft.steps
    advice = _program_advice_steps(decision)
    if cause.fix and cause.symptom is None and not cause.rests_on_rule:
        fix = _justified(cause.fix, cause.basis)
        if any(map(_changes_machine, fix)):
            return *frame.before, *fix, *frame.after
        fix = _with_unprobed_nodes(data, decision, peers, fix)
        if advice and len(fix) == 1 and fix[0].kind is StepKind.TASK:
            return *frame.before, advice[0].or_else(*fix), *frame.after
        return *frame.before, *advice, *fix, *frame.after
    steps = _with_first_checks(data, decision, _usual_steps(data, decision, frame, draft, peers))
    first_steps = advice
    if decision.fact:
        first_steps += _justified(decision.fact.fix, Basis.NONE) or _fact_steps(decision.fact)
    if decision.row and any(step.kind is StepKind.TASK and step in steps for step in decision.row.fix):
        first_steps = tuple(step for step in first_steps if step.kind is not StepKind.SEARCH)
    reason = cause.quotation or decision.reason
    if not first_steps and reason and steps == (*frame.before, *frame.after):
        first_steps = _correction_steps(data, trouble, reason, peers)
    # What protects the data stays first.
    precautions = tuple(takewhile(lambda step: step in frame.before or step.kind is StepKind.CAUTION, steps))
    return *precautions, *first_steps, *(step for step in steps if step not in precautions)


def _with_first_checks(data: ClusterData, decision: Decision, steps: Steps) -> Steps:
    """Add the checks for an unknown cause after the rule's own searches.  They name the service's log, if it has one."""
    given, trouble = {command.text for command in commands_in(steps)}, decision.trouble
    checks = [step for step in first_checks(data, decision) if given.isdisjoint(each.text for each in step.commands)]
    if not checks:
        return steps
    steps = tuple(step for step in steps if step != own_log_step(data, trouble.resource, trouble.node, trouble.time_us))
    searches = tuple(takewhile(lambda step: step.kind in (StepKind.CAUTION, StepKind.SEARCH), steps))
    return *searches, *checks, *steps[len(searches) :]


def _with_unprobed_nodes(data: ClusterData, decision: Decision, peers: Sequence[Decision], fix: Steps) -> Steps:
    """Extend a fix to the nodes that failed with the same known message, but whose files do not show the fault."""
    cause, row = decision.cause, decision.row
    if cause.kind is not CauseKind.PROBE or row is None or row.restates:
        return fix
    if cause.culprit and provider_of(data, cause.culprit, decision.trouble.resource):
        return fix  # the repaired storage moves with the service
    probed = [*filter(None, (cause.node, *cause.also_on))]
    unprobed = {
        node: _justified(peer.row.fix, peer.row.basis)
        for peer in peers
        if peer.row and peer.row.key == row.key and peer.trouble.lasts
        if (node := peer.trouble.node) and node not in probed
    }
    if any(commands_in(fix)):  # they may hold values of one node, such as a process ID
        return *fix, *merged_steps(unprobed)
    return tuple(for_nodes(step, probed, [*probed, *unprobed]) for step in fix)


def _usual_steps(
    data: ClusterData, decision: Decision, frame: FindingFrame, draft: Finding, peers: Sequence[Decision]
) -> Steps:
    """Return the steps of the row or the rule, without the search for a reason that the files already have."""
    trouble, cause = decision.trouble, decision.cause
    row = None if cause.kind in (CauseKind.RULE, CauseKind.MACHINE) else decision.row
    steps = draft.steps
    if row:
        last_steps = draft.steps if row.longer_timeout_may_help else frame.after
        steps = *frame.before, *_justified(_fix_for_peers(trouble, row, peers), cause.basis), *last_steps
    if not trouble.resource:
        return steps
    message = cause.quotation if cause.restates else cause.message
    is_collected = message and message.source and message.source.file in data.collected
    is_from_service = message and message.origin is MessageOrigin.SERVICE
    if is_collected or is_from_service or has_log(data, trouble.node, trouble.time_us):
        steps = tuple(step for step in steps if not _only_searches_log(step, trouble.resource))
    if is_from_service or any(lead.origin is MessageOrigin.SERVICE for lead in decision.leads):
        steps = tuple(
            step for step in steps if step != own_log_step(data, trouble.resource, trouble.node, trouble.time_us)
        )
    elif not cause.basis.names_cause and (output := output_file_step(data, (decision, *peers))):
        steps = _with_output_file(data, trouble, output, steps)
    elif trouble.failure and _gave_no_reason(decision):
        steps = _with_trace(data, trouble, trouble.failure, steps)
    reason = cause.quotation or decision.reason
    if reason is None or reason.origin > MessageOrigin.AGENT or reason.clarity is not Clarity.REASON:
        return steps
    if row is None:
        searches = set(diagnostic_steps(data, trouble.resource, trouble.node, trouble.time_us))
        searches.add(own_log_step(data, trouble.resource, trouble.node, trouble.time_us))
        return tuple(step for step in steps if step not in searches)
    if row.restates and reason.origin is MessageOrigin.SERVICE and not row.longer_timeout_may_help:
        return *frame.before, *frame.after
    return steps


def _fix_for_peers(trouble: Trouble, row: Cause, peers: Sequence[Decision]) -> Steps:
    """Return the steps of `row`, with each repair also for the nodes that still fail with the same message."""
    if trouble.node is None:
        return row.fix
    by_node = {
        peer.trouble.node: peer.row.fix
        for peer in peers
        if peer.trouble.node and peer.trouble.lasts and peer.row and peer.row.key == row.key
    }
    return tuple(
        with_twins(step, trouble.node, by_node) if step.changes_by_hand or _changes_machine(step) else step
        for step in row.fix
    )


def _with_output_file(data: ClusterData, trouble: Trouble, output: Step, steps: Steps) -> Steps:
    """Put `output`, the step that reads what the program printed, in place of the vaguer searches among `steps`."""
    own_log = own_log_step(data, trouble.resource, trouble.node, trouble.time_us)
    return output, *(step for step in steps if step != own_log and not _only_searches_log(step, trouble.resource))


def _gave_no_reason(decision: Decision) -> bool:
    """Say whether an agent reported an error, and nothing tells why.  That a service is not running is no such error."""
    trouble, cause = decision.trouble, decision.cause
    had_ended = trouble.operation in ("monitor", "promote", "demote") and trouble.rc == OcfRc.NOT_RUNNING
    has_error = not (trouble.timed_out or had_ended)
    is_unexplained = cause.basis is Basis.NONE and cause.rests_on_rule and not decision.fact
    return has_error and is_unexplained and decision.reason is None


def _with_trace(data: ClusterData, trouble: Trouble, failure: Failure, steps: Steps) -> Steps:
    """Put the trace in place of the advice to read the service's log.  Logs that were not collected come first."""
    if not (trace_of(data, failure) or has_log(data, trouble.node, trouble.time_us)):
        return steps
    trace = tuple(trace_steps(data, failure))
    own_log = own_log_step(data, trouble.resource, trouble.node, trouble.time_us)
    if trace and own_log in steps:
        return tuple(new for step in steps for new in (trace if step == own_log else (step,)))
    only_retries = all(step.is_clean_up for step in steps)
    return (*trace, *steps) if only_retries or trace_of(data, failure) else steps


def _changes_machine(step: Step) -> bool:
    return step.is_outline or any(command.changes_machine for command in step.all_commands)


def _interrupts(step: Step) -> bool:
    return any(command.effect == "interrupts" for command in step.commands)


def _justified(steps: Steps, basis: Basis) -> Steps:
    """Return the steps that a basis justifies.  Without a cause, they end before the first one that changes anything on a node."""
    if basis.names_cause or not any(map(_changes_machine, steps)):
        return steps
    steps = tuple(map(_without_optional_changes, steps))
    if not any(map(_changes_machine, steps)):
        return steps
    # A stop only prepares that change, and nothing would start the resource again.
    return tuple(takewhile(lambda step: not (_changes_machine(step) or _interrupts(step)), steps))


def _without_optional_changes(step: Step) -> Step:
    """Keep only the sentence of a step that does not need its commands, such as "Install curl"."""
    is_optional = not step.needs_commands and all(
        each.changes_machine and each.effect == "changes" for each in step.commands
    )
    return replace(step, commands=()) if is_optional else step


def _fact_steps(fact: Cause) -> Steps:
    """Return the step for a broken object that no message points to."""
    if not fact.clause:
        return ()
    nodes = listed(filter(None, (fact.node, *fact.also_on)))
    return (
        Step(Phrase("On {node}, {fault}. Correct that, as it can prevent a start.", node=nodes, fault=fact.clause)),
    )


def _program_advice_steps(decision: Decision) -> Steps:
    """Return a step that quotes the program's own advice, unless a known symptom provides a remedy."""
    row, trouble = decision.row, decision.trouble
    if trouble.failure is None or (row and not row.restates):
        return ()
    for line in filter(None, (decision.cause.quotation, *decision.leads, decision.reason)):
        if line.origin <= MessageOrigin.AGENT and (words := advice_in(line.hint) or advice_in(line.words)):
            node = trouble.node or Phrase("the node")
            sentence = Phrase(
                'On {node}, the program itself advises: "{words}". Check that this applies before you follow it.',
                node=node,
                words=words,
            )
            pointer = Phrase(
                "On {node}, check whether the program's advice above applies. If so, follow it.", node=node
            )
            return (Step(sentence, quoted=QuotedMessage(words, pointer)),)
    return ()


def _correction_steps(data: ClusterData, trouble: Trouble, reason: ProgramMessage, peers: Sequence[Decision]) -> Steps:
    """Return the step that corrects what a message reports.  Without it, a start would only fail again."""
    if trouble.operation != "start" and clarity_at_level(reason.words, LogLevel.ERROR) is Clarity.NOTHING:
        return ()  # it only says that a check failed, so its paths are not at fault
    if trouble.failure and (program := crashed_program(data, trouble.failure)):
        sentence = Phrase(
            "Find out why {program} crashes on {node|the node}: run it there, and compare its version and its configuration"
            " with those of a node where it works.",
            program=program,
            node=trouble.node,
        )
        return (Step(sentence),)
    subjects = subjects_of(classify_message(reason.words))
    files = [path for path in subjects if path.startswith("/") and not (is_log_path(path) or is_program_path(path))]
    if not is_fresh(data, trouble):
        files = [path for path in files if has_changed_since(data, trouble, path) is False]
    if not files and (trouble.operation != "start" or trouble.lasts is False):
        return ()
    failed = [peer.trouble.node for peer in peers if peer.trouble.node] or [*filter(None, [trouble.node])]
    alike = nodes_with_same_file(Inquiry(data, trouble, trouble.node or ""), files)
    node = listed(dict.fromkeys([*failed, *alike])) or Phrase("the node")
    sentence = Phrase(
        'On {node}, correct the error that came with the failure of {resource|the service}: "{words}".',
        node=node,
        resource=trouble.resource or None,
        words=shortened(reason.words),
    )
    pointer = Phrase("On {node}, correct the error of {resource|the service} that is shown above.", **sentence.words)
    return (Step(sentence, quoted=QuotedMessage(reason.words, pointer)),)


def protected_config_files(data: ClusterData, trouble: Trouble) -> list[ConfigFile]:
    """Return the first few unread configuration files that are named after the service or in its parameters."""
    if not trouble.node:
        return []
    files = config_files(data, trouble.node).values()
    paths = [value for value in (parameters_of(data, trouble.resource) or {}).values() if value[:1] == "/"]
    matching = (
        file
        for file in files
        if is_below(file.path, *paths)
        or any(matches_program_name(part, trouble.speakers) for part in file.path.split("/"))
    )
    return [file for file in matching if file.is_protected][:_MAX_FILES]


def _only_searches_log(step: Step, resource: str) -> bool:
    return {command.action for command in step.all_commands} == {Action(Verb.SEARCH_LOG, resource)}
