"""Builds the cause that a known message offers: tests its row and the row's candidates, and judges its basis."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence, has_name
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.translation import Phrase
from ha_report.copies.lock_files import LOCK_SYMPTOM, is_lock_removed
from ha_report.diagnosis.advice.logs_and_checks import SYSTEM_LOGS, has_log
from ha_report.diagnosis.advice.symptom_steps import expand_steps
from ha_report.diagnosis.cause import Cause, CauseKind, ProgramMessage
from ha_report.diagnosis.causes.busy_paths import services_naming, steps_after_reboot
from ha_report.diagnosis.causes.log_searches import without_searches_of_read_logs
from ha_report.diagnosis.causes.row_values import (
    nodes_with_faulty_file,
    placeholder_values,
    processes_using_path,
    with_faulty_line,
    without_edits_of_sound_file,
)
from ha_report.diagnosis.causes.stated_causes import states_cause
from ha_report.diagnosis.messages.program_messages import lines_of, messages_of
from ha_report.diagnosis.messages.quotations import locate_message
from ha_report.diagnosis.messages.service_endings import EndedBy, service_end
from ha_report.diagnosis.probes.inquiry import Inquiry, TestResult
from ha_report.diagnosis.probes.row_tests import TESTS
from ha_report.diagnosis.symptom_match import (
    MAX_SEARCHED_LENGTH,
    FoundSymptom,
    fill_sentence,
    fits_any_program,
    is_generic_match,
    values_in,
)
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.failure_wording import exit_status_clause
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.base import needs_service
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE, RULED_OUT
from ha_report.knowledge.model import CandidateCause, Symptom
from ha_report.knowledge.row_steps import Advice, CommandStep, RowCommand, RowStep
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import clause_of, without_header
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step, Steps, commands_in

_MAX_LINES = 30  # only an agent's last lines: a waiting agent repeats itself
_MAX_PROOF = 3  # lines of the system log, and of lsof or fuser
_CLAUSE_GROUPS = ("reason", "why", "error", "words")  # regex groups that hold a clause rather than a name
_READ_LOG = (RowStep(Phrase("Read what its agent logged:"), (Advice("agent_log", ("{resource}",)),)),)
_LONGEST_CLAUSE = 95  # characters; beyond that, "A, because B" is reduced to "B"


class _TestedCandidate(NamedTuple):
    candidate: CandidateCause
    result: TestResult
    message: str | None  # that matches the candidate's pattern


def row_cause(
    data: ClusterData, trouble: Trouble, match: FoundSymptom, result: Cause, nodes: str | None
) -> tuple[Cause, list[Cause]]:
    """Return the cause that a row offers, and its candidates that are open or ruled out if none of them holds."""
    symptom = match.symptom
    proof = []
    if symptom.system_log:
        proof = evidence_on(data, trouble).lines_near(re.compile(symptom.system_log))[:_MAX_PROOF]
    inquiry = Inquiry(
        data,
        trouble,
        trouble.node or "",
        messages=(Message(match.message),),
        context=tuple(Message(without_header(line)) for line in proof),
        named=placeholder_values(data, trouble, match, nodes),
    )
    tested = _tested_candidates(inquiry, match, proof)
    open_causes = [each.candidate for each in tested if each.result.holds is None]
    row = _plain_row(inquiry, match, proof, open_causes)
    candidates = [_candidate_cause(inquiry, match, row, each) for each in tested]
    test = TESTS[symptom.test].run(inquiry) if symptom.test else TestResult(None)
    if test.holds is False and test.is_sure:
        return _contradicted(inquiry, row, test), []
    if test.holds and match.agent_known:
        row = row._replace(basis=Basis.CONFIRMED, confidence=CERTAIN, sources=(*row.sources, *test.sources))
    holding = [candidate for candidate in candidates if candidate.kind is CauseKind.ROW]
    if holding:  # the first candidate that holds replaces the row
        row = holding[0]
        candidates = []
    if test.holds is False:  # but not surely, as the fact is of another time
        row = row._replace(parts=(*row.parts, inquiry.fact(test.fact, *test.sources)))
    if row.confidence == CERTAIN and (test.holds is False or _matches_bare_error(match)):
        row = row._replace(confidence=LIKELY)
    elif row.longer_timeout_may_help and row.confidence != CERTAIN:
        row = row._replace(confidence=result.confidence)
    if symptom.id == LOCK_SYMPTOM:
        row = row._replace(clause=_clause_of_past_lock(inquiry, match) or row.clause)
    if match.details is not None:
        row = row._replace(details=match.details)
    has_several_causes = sum(candidate.confidence == POSSIBLE for candidate in candidates) > 1
    return _with_basis(inquiry, match, row, has_several_causes=has_several_causes), candidates


def _clause_of_past_lock(inquiry: Inquiry, match: FoundSymptom) -> Phrase | None:
    """Return the clause for the lock file in `match`, if the files of `inquiry` show that it is no longer in the way."""
    if is_lock_removed(inquiry.data, inquiry.resource, inquiry.node):
        return Phrase("a lock file, since removed, kept this former primary from starting")
    named = match.symptom.search(match.message)
    if inquiry.trouble.lasts or named is None:
        return None
    return Phrase("the lock file {lock} kept this former primary from starting", lock=named["lock"])


def _tested_candidates(inquiry: Inquiry, match: FoundSymptom, proof: list[Evidence]) -> list[_TestedCandidate]:
    """Test the candidates of a row.  One without a clause of its own (`say`) is kept only if it holds."""
    texts = [
        match.message,
        *map(agent_message, inquiry.trouble.reports[-_MAX_LINES:]),
        *inquiry.trouble.reasons,
        *map(without_header, proof),
        *_lines_about_account(inquiry),
    ]
    tested = []
    for candidate in match.symptom.candidates:
        result, message = _test_candidate(inquiry, candidate, texts)
        if candidate.say or result.holds:
            tested.append(_TestedCandidate(candidate, result, message))
    return tested


def without_textbook(row: Cause, reason: ProgramMessage) -> Cause:
    """Drop the usual causes of a daemon's message, and the repairs for them, if the daemon has given its own reason."""
    if not (row.symptom and row.symptom.programs) or row.restates or reason.clarity < Clarity.REASON:
        return row
    return row._replace(details="", fix=tuple(step for step in row.fix if step.commands))


def _words_of(data: ClusterData, line: Evidence) -> str:
    """Return a line for a sentence; of an agent's whole output, which the log has in one line, only the error."""
    if r"\n" not in line.text:
        return without_header(line)
    output = line.text.partition(" output [ ")[2] or data.fields_of(line.text).message
    return clause_of(output.partition(r"\nocf-exit-reason:")[0].removeprefix("ocf-exit-reason:"))


def _plain_row(
    inquiry: Inquiry, match: FoundSymptom, proof: list[Evidence], open_causes: list[CandidateCause]
) -> Cause:
    """Return what a row says by itself, with the checks of the candidates that the files leave open."""
    data, trouble, symptom = inquiry.data, inquiry.trouble, match.symptom
    users = processes_using_path(data, trouble, symptom, inquiry.named)[:_MAX_PROOF]
    logged = (Phrase("At that time the log says: {line}.", line=_words_of(data, line)) for line in proof[:1])
    busy_path = fill_sentence(symptom.in_use, inquiry.named) if symptom.in_use and not users else ""
    suspects = services_naming(data, trouble, str(busy_path))
    affects_all_nodes = symptom.is_configuration_error and symptom.confidence == CERTAIN
    steps = (*_distinct_check_steps(open_causes), *symptom.remedy)
    return Cause(
        kind=CauseKind.ROW,
        basis=Basis.CONFIRMED if users else Basis.STATED,
        confidence=LIKELY if users and match.confidence == CAUSE_UNKNOWN else match.confidence,
        clause=_fill_text(symptom, symptom.title, inquiry.named),
        details=_fill_text(symptom, symptom.cause, inquiry.named),
        message=_matched_line(data, trouble, match),
        parts=(*(Part(Aspect.CAUSE, sentence, tuple(proof)) for sentence in logged), *suspects),
        sources=tuple(user.source for user in users),
        fix=steps_after_reboot(inquiry, symptom, _remedy(inquiry, steps)),
        verify=_checks(data, symptom, inquiry.named),
        symptom=symptom,
        key=(symptom.id, fill_sentence(symptom.title, match.groups)),
        also_on=tuple(cluster_nodes(data) if affects_all_nodes else nodes_with_faulty_file(inquiry)),
        longer_timeout_may_help=trouble.timed_out and symptom.longer_timeout_may_help and not match.is_from_service,
        restates=symptom.restates,
    )


def _matched_line(data: ClusterData, trouble: Trouble, match: FoundSymptom) -> ProgramMessage:
    if (logged := match.logged) is None:
        return locate_message(data, trouble, match.message)
    lines = [line for line, _ in lines_of(logged)]
    for line in lines:
        if any(anchor in line.text for anchor in match.symptom.anchors):
            return line
    return lines[0]


def _with_basis(inquiry: Inquiry, match: FoundSymptom, row: Cause, *, has_several_causes: bool) -> Cause:
    """Keep a row from claiming more than its message states."""
    symptom = match.symptom
    if row.basis is not Basis.CONFIRMED and fits_any_program(match):
        is_login = symptom.error_class == Error.LOGIN.value  # whatever the reason, the credentials are at fault
        if (is_login or not has_several_causes) and states_cause(inquiry.data, inquiry.trouble, match, row):
            return row
        if _blames_setting_of_service(inquiry, match):
            nodes = inquiry.named["nodes"]
            step = Step(Phrase("On {nodes}, correct that setting in the service's own configuration.", nodes=nodes))
            row = row._replace(culprit=match.groups["parameter"], fix=(step,), verify=(), also_on=())
        return as_quotation(row)
    if row.restates:
        return _as_ending(inquiry, row)
    if symptom.is_site_specific and not symptom.error_class:  # with a class, it asks for that class's probe
        return row._replace(kind=CauseKind.SITE_ROW, basis=Basis.STATED)
    if _matches_bare_error(match) and row.basis is not Basis.CONFIRMED and not symptom.is_site_specific:
        return row._replace(basis=Basis.QUOTED)
    if row.confidence in (CAUSE_UNKNOWN, POSSIBLE):
        return row._replace(basis=Basis.NONE)
    return row


def as_quotation(row: Cause) -> Cause:
    """Return a row that only quotes its message, and names no cause."""
    return row._replace(basis=Basis.QUOTED, clause="", details="", restates=False)


def _blames_setting_of_service(inquiry: Inquiry, match: FoundSymptom) -> bool:
    """Say whether the service names a parameter that its resource lacks: the word then means a setting of its own."""
    name = match.groups.get("parameter")
    return match.is_from_service and match.agent_known and name is not None and name not in inquiry.named


def _matches_bare_error(match: FoundSymptom) -> bool:
    """Say whether the row of a resource agent matched no more than a text such as "Permission denied"."""
    agents = match.symptom.agents
    if not agents or agents[0].startswith("stonith:"):
        return False
    found = match.symptom.search(match.message)
    return found is not None and is_generic_match(found)


def _as_ending(inquiry: Inquiry, row: Cause) -> Cause:
    """Return a row that only restates the failure, with the service's exit status if that is known."""
    trouble = inquiry.trouble
    if trouble.kind is TroubleKind.MESSAGE and trouble.reports and row.message:
        report = trouble.reports[0]
        if report.reason and clarity(report.text) >= Clarity.REASON:
            return row._replace(basis=Basis.QUOTED, message=row.message._replace(speaker=""))
    end = service_end(inquiry.data, trouble)
    if end is None or end.by is not EndedBy.ERROR:
        return row._replace(basis=Basis.NONE)
    sources = (*row.sources, end.source) if end.source else row.sources
    return row._replace(basis=Basis.NONE, clause=exit_status_clause(end.status), details="", sources=sources)


def _contradicted(inquiry: Inquiry, row: Cause, test: TestResult) -> Cause:
    """Return a row whose title the files disprove.  Only its message is left."""
    return row._replace(
        basis=Basis.QUOTED,
        confidence=POSSIBLE,
        clause="",
        details="",
        parts=(_ruled_out(inquiry, row.clause, test),),
        fix=_remedy(inquiry, _READ_LOG),
        verify=(),
        key=(*row.key, RULED_OUT),
        also_on=(),
    )


def _ruled_out(inquiry: Inquiry, clause: str, test: TestResult) -> Part:
    sentence = Phrase.joined([Phrase("The files rule out that {cause}.", cause=clause), test.fact])
    return Part(Aspect.RULED_OUT, sentence, quotes(inquiry.data, test.sources))


def _test_candidate(inquiry: Inquiry, candidate: CandidateCause, texts: Sequence[str]) -> tuple[TestResult, str | None]:
    """Test a candidate cause. Return the result, and the message that matches its pattern.

    A missing match rules nothing out, since the line may be truncated or lost.
    """
    if candidate.test:
        return TESTS[candidate.test].run(inquiry), None
    if candidate.words:
        return match_candidate(candidate, texts)
    return TestResult(None), None


def match_candidate(candidate: CandidateCause, texts: Sequence[str]) -> tuple[TestResult, str | None]:
    """Match a candidate's pattern against the texts, singly and joined.

    Return the result and the first matching text.
    """
    lines = [join_escaped_lines(text)[:MAX_SEARCHED_LENGTH] for text in texts]
    joined = "; ".join(lines)[:MAX_SEARCHED_LENGTH]
    matches = [*candidate.pattern.finditer(line) for line in (*lines, joined)]
    if not matches:
        return TestResult(None), None
    names = max(map(values_in, matches), key=len)  # of the match that captures most
    first_text = matches[0].string
    is_single_line = first_text in lines
    return TestResult(holds=True, names=names), (first_text if is_single_line else None)


def _candidate_cause(inquiry: Inquiry, symptom_match: FoundSymptom, row: Cause, tested: _TestedCandidate) -> Cause:
    """Return the row as a candidate refines it, or a cause of the kind CANDIDATE if that is open or ruled out."""
    candidate, result, message = tested
    data, symptom = inquiry.data, symptom_match.symptom
    inquiry = inquiry._replace(named={**inquiry.named, **result.names})
    if not (candidate.say or candidate.title):  # a variant that only narrows the row's explanation and steps
        fix = _remedy(inquiry, candidate.fix) if candidate.fix else row.fix
        details = _fill_text(symptom, candidate.cause, inquiry.named)
        return row._replace(details=details, fix=fix, key=(*row.key, candidate.words))
    clause = fill_sentence(candidate.say, inquiry.named)
    if not result.holds:
        confidence, fact = RULED_OUT, _ruled_out(inquiry, clause, result)
        if result.holds is None:
            confidence, fact = POSSIBLE, Part(Aspect.OPEN, result.fact, quotes(data, result.sources))
        return Cause(CauseKind.CANDIDATE, Basis.NONE, confidence, clause, parts=(fact,) if result.fact else ())
    because: str = Phrase("{title}, because {why}", title=_fill_text(symptom, symptom.title, inquiry.named), why=clause)
    if len(because) > _LONGEST_CLAUSE and inquiry.trouble.failure:
        because = clause
    affected_nodes = (
        node
        for node in cluster_nodes(data)
        if candidate.everywhere or (candidate.test and TESTS[candidate.test].run(inquiry._replace(node=node)).holds)
    )
    if symptom_match.logged and message == symptom_match.message:
        message = None  # the row already cites its line
    return row._replace(
        basis=Basis.CONFIRMED if candidate.test else Basis.STATED,
        restates=False,
        confidence=candidate.confidence if result.is_sure and symptom_match.agent_known else LIKELY,
        clause=_fill_text(symptom, candidate.title, inquiry.named) if candidate.title else because,
        details=Phrase.joined([_fill_text(symptom, candidate.cause or symptom.cause, inquiry.named), result.fact]),
        message=locate_message(data, inquiry.trouble, message) if message else row.message,
        sources=(*result.sources, *row.sources),
        fix=steps_after_reboot(inquiry, symptom, _remedy(inquiry, candidate.fix or symptom.remedy)),
        key=(*row.key, candidate.say or candidate.words),
        also_on=tuple(affected_nodes),
        longer_timeout_may_help=row.longer_timeout_may_help and candidate.longer_timeout_may_help,
    )


def _fill_text(symptom: Symptom, template: str, names: Mapping[str, str]) -> str:
    """Fill in a symptom's text. Daemons' texts are whole sentences, so a leading value is capitalized."""
    if symptom.programs and template.startswith("{"):
        capitalized = {name: names[name][:1].upper() + names[name][1:] for name in _CLAUSE_GROUPS if name in names}
        names = {**names, **capitalized}
        if template.startswith("{node") and isinstance(names.get("node"), Phrase):
            names = {**names, "node": Phrase("This node")}
    return fill_sentence(template, names)


def _distinct_check_steps(candidates: Sequence[CandidateCause]) -> Iterator[RowStep]:
    """Yield the checks of candidates, without those that an earlier one includes."""
    seen_steps: set[RowStep] = set()
    for candidate in candidates:
        if not seen_steps.issuperset(candidate.check):
            seen_steps.update(candidate.check)
            yield from candidate.check


def _remedy(inquiry: Inquiry, steps: Sequence[RowStep]) -> Steps:
    """Return the steps that are useful in the cluster's last state: a stopped service cannot be queried."""
    data, resource = inquiry.data, inquiry.resource
    has_queries = any(_queries_service(entry) for step in steps for entry in step.commands)
    is_stopped = has_queries and bool(resource) and inquiry.node in present_state(data).location(resource).stopped
    has_system_log = has_log(data, inquiry.node, inquiry.trouble.time_us, *SYSTEM_LOGS)

    def is_useless(entry: RowCommand) -> bool:
        return (is_stopped and _queries_service(entry)) or (has_system_log and _reads_system_log(entry))

    steps = without_searches_of_read_logs(inquiry, steps)
    steps, leave_file_steps = without_edits_of_sound_file(inquiry, steps)
    useful = tuple(expand_steps(data, steps, with_faulty_line(inquiry), is_useless))
    if leave_file_steps:
        has_actions = any(step.actions for step in useful)
        return useful if has_actions else (*leave_file_steps, *useful)
    if is_stopped and not any(commands_in(useful)):
        return *expand_steps(data, _READ_LOG, inquiry.named), *useful
    return useful


def _queries_service(step: RowCommand) -> bool:
    return isinstance(step, CommandStep) and needs_service(step.name)


def _reads_system_log(step: RowCommand) -> bool:
    return step == CommandStep("system.unit_log") or (isinstance(step, Advice) and step.function == "kernel_log")


def _lines_about_account(inquiry: Inquiry) -> list[str]:
    """Return the logged lines that mention the message's account: a server logs more than it reveals to its client."""
    account = inquiry.named.get("account")
    lines = messages_of(inquiry.data, inquiry.trouble) if account else ()
    return [line.words for line in lines if account and has_name(line.words, account)]


def _checks(data: ClusterData, symptom: Symptom, names: Mapping[str, str]) -> Steps:
    """Return a row's checks.  Only one with a sentence is printed, so a site's bare command gets one."""
    checks = tuple(expand_steps(data, symptom.verify, names))
    if not symptom.is_site_specific:
        return checks
    return tuple(replace(check, sentence=check.sentence or Phrase("Check the result:")) for check in checks)
