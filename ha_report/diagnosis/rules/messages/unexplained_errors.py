"""Errors of cluster daemons and agents that no other finding explains, grouped, counted and quoted."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import MAX_TEXT_LENGTH, cluster_events, quotes
from ha_report.cluster.model.core import Event, Evidence, Source, base_name
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP, ROUNDING
from ha_report.common.message_clarity import clarity, crashed_script, without_traceback
from ha_report.common.phrases import join_escaped_lines, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.sentence_case import begins_with_pronoun, capitalised
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_cause import also_relevant, decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE
from ha_report.diagnosis.findings.trouble_context import facts_made_from
from ha_report.diagnosis.messages.daemon_problems import explains, symptom_of
from ha_report.diagnosis.messages.paste_parts import ToldParts
from ha_report.diagnosis.messages.pasted_lines import (
    PastedLine,
    concerns_cluster,
    unresolved_lines,
    without_bystanders,
    without_sequels,
)
from ha_report.diagnosis.messages.symptom_search import symptoms_by_origin
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.messages.standalone_messages import finding_for_message
from ha_report.diagnosis.symptom_match import FoundSymptom
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import NO_RESOURCE, Trouble, TroubleKind
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import DaemonDeath, DaemonEnding
from ha_report.history.later_recovery import (
    cluster_has_worked,
    cluster_recovered_after,
    end_of_set_up,
    is_cured_by_change,
    is_during_set_up,
)
from ha_report.history.nodes.daemon_deaths import COROSYNC
from ha_report.history.nodes.links_after_leave import follows_clean_leave
from ha_report.history.operations.folded_failures import failures, lines_of_agent
from ha_report.history.operations.neighbouring_operations import is_beside_failure
from ha_report.history.operations.reported_failures import (
    controller_operation_events,
    errors_without_resource,
    is_plain_output,
)
from ha_report.history.transcripts import is_harmless_in_session
from ha_report.incidents.claim_subjects import has_only_notices
from ha_report.knowledge.base import daemon_symptoms, is_harmless
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.knowledge.model import CLUSTER_DAEMONS, Symptom
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import bare_message, is_complaint
from ha_report.logs.reader.pasted_text import pasted_text
from ha_report.results.claim import Basis, Claim, Depth
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, StepKind

# Prefixes of the event kinds that other rules handle.
_HANDLED_KIND_PREFIXES = ("operation-", "action-", "agent-output", "fail-count", "fence", "fencing-result")
_ERROR_LEVELS = ("error", "crit")
_WARNING = lazy_compile(r"(?<!\S)(?i:warn(?:ing)?):\s")
_SUBSYSTEM = lazy_compile(r"\s*\[[A-Z]{2,6} *\] ")  # of corosync
_LOST_CONNECTION = lazy_compile(r"(?i)connect")
_MAX_EVIDENCE = 6  # errors in the evidence
_MAX_QUOTED = 3  # errors in the text
_MAX_MESSAGE_LENGTH = 200  # characters of a message in a title
_VARIABLE = lazy_compile(r"\b(?:0x)?[0-9a-f]*\d[0-9a-f]*\b")
_GIVE_FULL_LOG = Phrase("Give ha-report the full cluster log for that time.")
_BLANK_RESOURCE = {"resource": Blank("RESOURCE")}
_BLANK_RESOURCE_AND_NODE = {"resource": Blank("RESOURCE"), "node": Blank("NODE")}
_ERROR_PREFIXES = ("error: ", "crit: ", "emerg: ", "alert: ")
_FUNCTION = lazy_compile(r"^\s*\w+:\s+")  # the daemon's function, which old versions name first


class _ErrorGroup(NamedTuple):
    """All errors of a program on a node that differ only in their numbers."""

    first: PastedLine
    occurrences: int


@rule("unexplained-errors", after_others=True)
def unexplained_errors(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Quote the errors of cluster daemons and agents that no other finding explains, the clearest first.

    Messages that healthy clusters log at a start or stop are left out.  If nothing else is found, the pasted errors of
    other programs count, too; and so they do in a part of a paste that no finding is about.
    """
    told = ToldParts(data, findings)
    for finding in _error_findings(data, findings):
        told.add(finding)
        yield finding
    yield from _findings_on_other_parts(data, told)


def _findings_on_other_parts(data: ClusterData, told: ToldParts) -> Iterator[Finding]:
    """Yield the known symptoms in the parts of a paste that no finding is about, or else their errors or warnings.

    The known messages of daemons are left to their own rule.
    """
    lines = without_sequels([line for line in _unresolved_lines(data, ()) if concerns_cluster(line)])
    lines = [line for line in lines if told.is_apart(line.source, _time_of(line))]
    lines = [line for line in lines if not (line.event and follows_clean_leave(data, line.event))]
    lines = [line for line in lines if not (line.event and symptom_of(line.event.program, line.event.text))]
    if matches := symptoms_by_origin(lines):
        for match in matches:
            yield told.beside(_symptom_finding(data, *match))
        return
    errors = [line for line in lines if line.is_sure] or _warnings_among(data, lines)
    if errors:
        yield _finding(data, [_ErrorGroup(line._replace(message=bare_message(line.message)), 1) for line in errors])


def _warnings_among(data: ClusterData, lines: Sequence[PastedLine]) -> list[PastedLine]:
    """Return the warnings, the clearest first; none if the files show that the cluster works."""
    warnings = [line for line in lines if _is_warning(line)]
    if not warnings or cluster_has_worked(data):
        return []
    return sorted(warnings, key=lambda line: -clarity(line.message))


def _time_of(line: PastedLine) -> int | None:
    return line.event.time_us if line.event else line.latest_us


def _error_findings(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    error_groups = _cluster_errors(data, _explained_messages(data, findings)) if _errors(data) else []
    if has_only_notices(data, findings):
        if matches := symptoms_by_origin(_unresolved_lines(data, error_groups)):
            for match in matches:
                yield _symptom_finding(data, *match)
            return
        error_groups = _with_pasted_errors(data, error_groups, _quoted_lines(findings))
    if error_groups:
        event = error_groups[0].first.event
        known = finding_for_message(data, event) if event and len(error_groups) == 1 else None
        if known:
            yield known._replace(claim=known.claim._replace(depth=Depth.QUOTATION))  # it ranks as a quotation
        else:
            yield _finding(data, error_groups)
    elif not findings and (harmless := _selected_harmless_errors(data)):
        yield _harmless_finding(data, harmless)


def _cluster_errors(data: ClusterData, covered: set[str]) -> list[_ErrorGroup]:
    """Group the errors of daemons and agents that are not `covered`: critical first, then by clarity and frequency."""
    groups: dict[tuple[str | None, ...], list[Event]] = defaultdict(list)
    set_up_us = end_of_set_up(data)
    for event, normalized_text in _errors(data).items():
        if is_harmless_in_session(data, event) or normalized_text in covered:
            continue
        if is_during_set_up(event.time_us, set_up_us) or is_harmless(event.text) or is_cured_by_change(data, event):
            continue
        writer = event.base_resource or event.program or crashed_script(event.text)
        groups[writer, event.writer, normalized_text].append(event)
    error_groups = []
    for (writer, _, _), events in sorted(groups.items(), key=lambda group: _rank_of_errors(group[1])):
        error_groups.append(_ErrorGroup(_line_of(events[0], writer), len(events)))
    return error_groups


def _rank_of_errors(events: list[Event]) -> tuple[bool, int, int]:
    first = events[0]
    return first.level != "crit", -clarity(first.text), -len(events)


def _line_of(event: Event, writer: str | None) -> PastedLine:
    line = Evidence(event.file, event.line, event.text)
    agent = event.program if event.kind == "agent-error" else None
    return PastedLine(
        line=line,
        node=event.writer,
        writer=writer,
        message=_message_of(event),
        is_sure=True,
        clarity=clarity(event.text),
        agent=agent,
        event=event,
    )


def _unresolved_lines(data: ClusterData, error_groups: Sequence[_ErrorGroup]) -> list[PastedLine]:
    """Return the error lines after which the cluster did not recover, except from resources with a logged result."""
    collected = (group.first for group in error_groups[:_MAX_EVIDENCE] if group.first.line.file in data.collected)
    lines = (
        line for line in collected if not cluster_recovered_after(data, line.source, line.event and line.event.time_us)
    )
    with_results = {base_name(event.resource) for event in controller_operation_events(data) if event.resource}
    unresolved = []
    for line in without_bystanders(data, [*unresolved_lines(data), *lines]):
        # A fence plugin does not name the resource that it belongs to, so any result may be its own.
        is_of_fence_plugin = line.writer and "/" in line.writer
        may_have_result = line.writer in with_results or (with_results and is_of_fence_plugin)
        if not may_have_result:
            unresolved.append(line)
    return unresolved


def _with_pasted_errors(
    data: ClusterData, error_groups: list[_ErrorGroup], explained: set[Source]
) -> list[_ErrorGroup]:
    """Prefer the pasted errors if one is clearer than the cluster's. If there are no errors, fall back to warnings."""
    unexpected = [line for line in unresolved_lines(data) if not (line.event and follows_clean_leave(data, line.event))]
    unexpected = [
        line for line in without_sequels(without_bystanders(data, unexpected)) if line.source not in explained
    ]
    lines = [line for line in unexpected if line.is_sure]
    if error_groups:
        other_errors = [line for line in lines if not (line.event and _is_error(line.event))]
        best_clarity = max(group.first.clarity for group in error_groups)
        if not other_errors or other_errors[0].clarity <= best_clarity:
            return error_groups
    if not (lines or data.snapshots):  # beside a status, warnings count only in `_findings_on_other_parts`
        lines = _warnings_among(data, unexpected)
    return [_ErrorGroup(line._replace(message=bare_message(line.message)), 1) for line in lines]


def _is_warning(line: PastedLine) -> bool:
    """Say whether a line is a warning, or describes a problem without a level or at the level INFO."""
    if line.event and line.event.kind == "setup-policy":  # it only repeats a setting
        return False
    if line.event and line.event.kind == "daemon-warning":
        return True
    if line.writer is None:
        return _SUBSYSTEM.match(line.message) is not None and is_complaint(line.message)
    return bool(_WARNING.search(line.line.text)) or ("INFO: " in line.line.text and is_complaint(line.message))


def _selected_harmless_errors(data: ClusterData) -> list[Event]:
    """Return the harmless errors if the input contains nothing else: the user must have selected them."""
    errors = _errors(data)
    if not errors or len(errors) < len(cluster_events(data)) or data.snapshots or data.collected:
        return []
    lines = (line for text in pasted_text(data).values() for line in text)
    daemon_line_count = sum(data.fields_of(line.text).program in CLUSTER_DAEMONS for line in lines)
    if daemon_line_count > len(errors):
        return []
    return [event for event in errors if is_harmless(event.text)]


def _harmless_finding(data: ClusterData, events: list[Event]) -> Finding:
    """Return the answer for somebody who pasted only errors that name no cause."""
    trouble = trouble_of_state(TroubleKind.MESSAGE, node=events[0].writer, time_us=events[0].time_us)
    offer = state_cause(
        Phrase("This error does not explain an outage: {words}", words=bare_message(events[0].text)),
        LIKELY,
        Phrase("Healthy clusters log it too, or it only refers to the errors before it."),
    )
    draft = Finding(
        severity="notice",
        evidence=quotes(data, events[:_MAX_EVIDENCE]),
        steps=(
            Step(
                Phrase("If something is down, give ha-report the full cluster log for that time."), kind=StepKind.SEARCH
            ),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _quoted_lines(findings: Sequence[Finding]) -> set[Source]:
    return {Source(line.file, line.line) for finding in findings for line in finding.evidence}


def _explained_messages(data: ClusterData, findings: Sequence[Finding]) -> set[str]:
    """Return the normalized messages that findings quote or that belong to failed operations.

    The cluster's errors about a failed resource count as explained. So do the agent's other errors, once the cause is
    proved.
    """
    quoted = _quoted_lines(findings)
    quoted |= {*failure.sources for failure in failures(data)}
    symptoms: dict[str | None, set[str | None]] = defaultdict(set)
    for finding in findings:
        symptoms[finding.node].add(finding.symptom)
    symptoms_by_node = {
        node: [symptom for symptom in daemon_symptoms() if symptom.id in reported]
        for node, reported in symptoms.items()
    }
    errors = [finding for finding in findings if finding.severity == "error"]
    subjects = {base_name(finding.resource) for finding in errors if finding.resource}
    solved = {base_name(finding.resource) for finding in errors if finding.resource and finding.confidence == CERTAIN}
    normalized_texts = {_normalized(event) for failure in failures(data) for event in lines_of_agent(data, failure)}
    for event, normalized_text in _errors(data).items():
        if normalized_text in normalized_texts:
            continue
        covered = solved if event.kind.startswith("agent-") else subjects
        is_reaction = event.base_resource in covered
        if (
            is_reaction
            or is_beside_failure(data, event)
            or _follows_end_of_corosync(data, event)
            or _misses_stopped_heartbeat(data, event)
            or Source(event.file, event.line) in quoted
            or _belongs_to_symptom(event, symptoms_by_node.get(event.writer, []))
        ):
            normalized_texts.add(normalized_text)
    return normalized_texts


def _follows_end_of_corosync(data: ClusterData, event: Event) -> bool:
    """Say whether a daemon only reports a lost connection, right after corosync died on its node."""
    if event.time_us is None or event.kind.startswith("agent-") or not _LOST_CONNECTION.search(event.text):
        return False
    deaths = facts_during(data, (event.time_us - NEW_MEMBERSHIP, event.time_us + ROUNDING), FactKind.DAEMON_DIED)
    local = (death.specifics_as(DaemonDeath) for death in deaths if death.node == event.writer)
    return any(death.daemon == COROSYNC and death.ending is not DaemonEnding.STOPPED for death in local)


def _misses_stopped_heartbeat(data: ClusterData, event: Event) -> bool:
    """Say whether a tool only reports that it cannot sign on to Heartbeat, on a node that has left cleanly."""
    if event.time_us is None or event.program in CLUSTER_DAEMONS or "signon" not in event.text:
        return False
    absences = facts_during(data, (event.time_us, event.time_us), FactKind.ABSENT)
    return any(fact.node == event.writer and fact.onset in (Onset.REQUEST, Onset.LEFT) for fact in absences)


def _belongs_to_symptom(event: Event, reported: list[Symptom]) -> bool:
    """Say whether a message is another wording of a symptom that is `reported` for its node, or follows from one."""
    symptom_match = symptom_of(event.program, event.text[:MAX_TEXT_LENGTH]) if reported else None
    return symptom_match is not None and any(
        symptom is symptom_match[0] or explains(symptom, symptom_match[0]) for symptom in reported
    )


@per_cluster
def _errors(data: ClusterData) -> dict[Event, str]:
    """Map the errors of daemons and agents to their normalized text, except reports of operations and fencing."""
    errors = [
        event for event in filter(_is_error, data.event_rows) if not event.kind.startswith(_HANDLED_KIND_PREFIXES)
    ]
    distinct = {(event.kind, event.text): event for event in errors}
    normalized_texts = {key: _normalized(event) for key, event in distinct.items()}
    return {event: normalized_texts[event.kind, event.text] for event in errors}


def _is_error(event: Event) -> bool:
    """Say whether a line is an error; a line that was copied without its header can begin with the level."""
    if event.level is not None:
        return event.level in _ERROR_LEVELS
    return event.text.lstrip()[:7].lower().startswith(_ERROR_PREFIXES)


def _message_of(event: Event) -> str:
    words = agent_message(event) if event.kind.startswith("agent-") else event.text
    return (
        without_traceback(_FUNCTION.sub("", join_escaped_lines(words))).strip()
        or join_escaped_lines(event.text).strip()
    )


def _normalized(event: Event) -> str:
    """Return the message with its numbers replaced, so that repeated messages are equal."""
    return _VARIABLE.sub("N", _message_of(event))


def _writer_label(line: PastedLine, unknown: str) -> str:
    writer = line.writer or unknown
    if line.event and line.event.kind == "output-by-hand":
        writer = Phrase("A resource agent")
    if line.event and line.event.kind == "agent-output" and line.event.operation:
        writer = Phrase("The {operation} of {resource}", operation=line.event.operation, resource=writer)
    if line.node:
        return Phrase("{program} on {node}", program=writer, node=line.node)
    return writer


def _finding(data: ClusterData, error_groups: list[_ErrorGroup]) -> Finding:
    """Return the finding for unrecognized errors."""
    first = error_groups[0].first
    title = Phrase(
        "{writer} reports: {words}",
        writer=_writer_label(first, Phrase("The log")),
        words=first.message[:_MAX_MESSAGE_LENGTH],
    )
    if len(error_groups) > 1:
        counted = Phrase.counted(
            "{first}; {count} other error has no known cause",
            "{first}; {count} other errors have no known cause",
            len(error_groups) - 1,
            first=title,
        )
        if len(counted) <= LONGEST_HEADLINE:
            title = counted
    full_message = Phrase("The message: {words}.", words=first.message[:_MAX_MESSAGE_LENGTH].rstrip("."))
    others = (group.first for group in error_groups[1:_MAX_QUOTED] if group.first.message != first.message)
    if first.line.file in data.collected or cluster_has_worked(data):
        step = Phrase("Read the lines around these errors in the same log. The first error usually causes the others.")
    else:
        step = _GIVE_FULL_LOG
    failed = _agent_failure(data, first)
    trouble = trouble_of_state(
        TroubleKind.MESSAGE,
        facts=failed,
        node=first.node,
        time_us=first.event and first.event.time_us,
        context=facts_made_from(data, (group.first.event for group in error_groups[:_MAX_EVIDENCE])),
    )
    offer = inferred_cause(
        title, POSSIBLE, Phrase("ha-report does not know what these messages mean for the cluster."), basis=Basis.QUOTED
    )
    draft = Finding(
        severity="error" if failed else "warning",
        claim=Claim(depth=Depth.FAILURE if failed else Depth.QUOTATION),
        wording=FindingWording(
            parts=(
                Part(Aspect.CAUSE, full_message if len(title) > LONGEST_HEADLINE else ""),
                *(
                    also_relevant(line.writer, bare_message(line.message).rstrip(".! "), quotes(data, [line.source]))
                    for line in others
                ),
                *_error_count_parts(error_groups),
            )
        ),
        evidence=quotes(data, [group.first.source for group in error_groups[:_MAX_EVIDENCE]]),
        steps=(Step(step, kind=StepKind.SEARCH),),
    )
    return decided_finding(data, trouble, draft, offer)


def _agent_failure(data: ClusterData, line: PastedLine) -> tuple[str, ...]:
    """Return the fact of the run in which an agent logged a line without naming its resource."""
    return facts_made_from(data, (run[0] for run in errors_without_resource(data) if line.event in run))


def _error_count_parts(error_groups: list[_ErrorGroup]) -> Iterator[Part]:
    is_dated = any(group.first.event and group.first.event.time_us for group in error_groups)
    programs = listed(filter(None, (group.first.writer for group in error_groups)))
    if is_dated and programs and (count := sum(group.occurrences for group in error_groups)) > 1:
        sentence = Phrase.counted(
            "{count} line with an error from {programs}.",
            "{count} lines with errors from {programs}.",
            count,
            programs=programs,
        )
        yield Part(Aspect.CAUSE, sentence)


def _reported_problem(line: PastedLine, fault: str) -> str:
    """Return `fault` after the writer of `line`, or alone if that is unknown and `fault` has its own subject."""
    if not (line.writer or line.node or begins_with_pronoun(fault)):
        return capitalised(fault)
    return Phrase("{writer} reports a problem: {fault}", writer=_writer_label(line, Phrase("A service")), fault=fault)


def _symptom_finding(data: ClusterData, symptom_match: FoundSymptom, line: PastedLine) -> Finding:
    """Return the finding for an error that matches an agent's symptom, although no failed operation is known."""
    offer = Cause(kind=CauseKind.RULE, basis=Basis.NONE, confidence=LIKELY, clause="")
    facts = _agent_failure(data, line)
    draft = Finding(node=line.node, time=utc(line.event and line.event.time_us), evidence=quotes(data, [line.source]))
    if line.event and is_plain_output(line.event):
        doubt = Phrase("This is only output of the agent. The operation may well have succeeded.")
        draft = draft._replace(severity="warning")
        draft = draft.reworded(parts=(Part(Aspect.MEANING, doubt),))
    frame = FindingFrame(partial(_reported_problem, line))
    time_us = line.event.time_us if line.event else None
    match = symptom_match._replace(agent_known=False)
    trouble = Trouble(TroubleKind.MESSAGE, NO_RESOURCE, line.node, time_us=time_us, facts=facts)
    finding = decided_finding(data, trouble, draft, offer, frame=frame, match=match)
    # A step may need a name that only the reader knows.  Leave blanks for such names if that gives more steps.
    blanks_to_try = [_BLANK_RESOURCE] if line.node else [_BLANK_RESOURCE, _BLANK_RESOURCE_AND_NODE]
    for blanks in blanks_to_try:
        steps = decided_finding(data, replace(trouble, named=blanks), draft, offer, frame=frame, match=match).steps
        if len(steps) > len(finding.steps):
            finding = finding._replace(steps=steps)
    # This trouble has no lines of its own for a quotation to cite.
    parts = (
        part._replace(proof=draft.evidence) if part.words and not part.proof else part for part in finding.wording.parts
    )
    finding = finding.reworded(parts=tuple(parts))
    if finding.steps:
        return finding
    return finding._replace(steps=(Step(_GIVE_FULL_LOG, kind=StepKind.SEARCH),))
