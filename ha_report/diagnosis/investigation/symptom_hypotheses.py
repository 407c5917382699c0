"""Builds hypotheses from a symptom and its candidate causes, and tests each: confirmed, ruled out, or undecided."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import groupby

from ha_report.diagnosis.advice.command_type import concrete_values, fill_template
from ha_report.diagnosis.advice.logs_and_checks import SYSTEM_LOGS, has_log
from ha_report.diagnosis.advice.symptom_steps import expand_steps
from ha_report.diagnosis.investigation.error_classes import placeholder_values_in
from ha_report.diagnosis.investigation.faults.inquiry import Inquiry, TestResult
from ha_report.diagnosis.investigation.faults.verify_candidate_causes import TESTS
from ha_report.diagnosis.investigation.hypothesis import CauseKind, Hypothesis
from ha_report.diagnosis.investigation.program_messages import locate_message, messages_of
from ha_report.diagnosis.investigation.symptom_match import MAX_SEARCHED_LENGTH, FoundSymptom, fill_sentence, values_in
from ha_report.incident.cluster_config.lookups import agent_of, agent_type, parameters_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.history.last_state import cluster_nodes, resource_location
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_form import clause_of
from ha_report.incident.lines.named_things import Message
from ha_report.incident.lines.system_log import system_lines, without_header
from ha_report.incident.model.configuration import OpenFile
from ha_report.incident.model.core import has_name
from ha_report.incident.nodes.boots import boots_by_node
from ha_report.incident.nodes.path_users import describe_processes, path_users
from ha_report.incident.operations.folded_failures import agent_message
from ha_report.incident.results.finding import Aspect, Part
from ha_report.incident.troubles.from_failures import UNKNOWN_FENCE_AGENT
from ha_report.incident.troubles.model import Trouble
from ha_report.incident.wording.phrases import join_escaped_lines
from ha_report.knowledge.base import needs_service
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE, RULED_OUT
from ha_report.knowledge.model import Advice, CandidateCause, CommandStep, Step, Symptom
from ha_report.translation import Phrase

_MAX_LINES = 30  # only an agent's last lines: a waiting agent repeats itself
_MAX_PROOF = 3  # lines of the system log, and of lsof or fuser
_DEFAULTS = {"pgdata": "/var/lib/pgsql/data"}  # agents' defaults, used only if the parameters are known
_CLAUSE_GROUPS = ("reason", "why", "error", "words")  # regex groups that hold a clause rather than a name
_READ_LOG = (Phrase("Read what its agent logged:"), Advice("agent_log", ("{resource}",)))


def symptom_hypotheses(
    incident: Incident, trouble: Trouble, symptom_match: FoundSymptom, nodes: str | None
) -> list[Hypothesis]:
    """Return a symptom's hypothesis, followed by those of its candidates. `nodes` lists all affected nodes."""
    symptom = symptom_match.symptom
    inquiry = Inquiry(
        incident, trouble, trouble.node or "", named=_placeholder_values(incident, trouble, symptom_match, nodes)
    )
    pattern = re.compile(symptom.system_log) if symptom.system_log else None
    proof = system_lines(incident, trouble.node, trouble.time_us, pattern)[:_MAX_PROOF] if pattern else []
    inquiry = inquiry._replace(
        messages=(Message(symptom_match.message),), context=tuple(Message(without_header(line)) for line in proof)
    )
    users = _processes_using_path(incident, trouble, symptom, inquiry.named)[:_MAX_PROOF]
    texts = [
        symptom_match.message,
        *map(agent_message, trouble.reports[-_MAX_LINES:]),
        *trouble.reasons,
        *map(without_header, proof),
        *_lines_about_account(inquiry),
    ]
    results = [(candidate, *_test_candidate(inquiry, candidate, texts)) for candidate in symptom.candidates]
    checks = _distinct_check_steps([candidate for candidate, result, _ in results if result.holds is None])
    logged = Phrase("At that time the log says: {line}.", line=without_header(proof[0])) if proof else ""
    affects_all_nodes = symptom.is_configuration_error and symptom.confidence == CERTAIN
    symptom_hypothesis = Hypothesis(
        CauseKind.SYMPTOM,
        LIKELY if users and symptom_match.confidence == CAUSE_UNKNOWN else symptom_match.confidence,
        _fill_text(symptom, symptom.title, inquiry.named),
        _fill_text(symptom, symptom.cause, inquiry.named),
        locate_message(incident, trouble, symptom_match.message),
        parts=(Part(Aspect.CAUSE, logged, tuple(proof)),) if proof else (),
        sources=tuple(user.source for user in users),
        fix=_steps_after_reboot(inquiry, symptom) or _remedy(inquiry, (*checks, *symptom.remedy)),
        verify=tuple(expand_steps(incident, symptom.verify, inquiry.named)),
        symptom=symptom,
        key=(symptom.id, fill_sentence(symptom.title, symptom_match.groups)),
        also_on=tuple(cluster_nodes(incident)) if affects_all_nodes else (),
        longer_timeout_may_help=trouble.timed_out
        and symptom.longer_timeout_may_help
        and not symptom_match.is_from_service,
    )
    hypotheses = [
        symptom_hypothesis,
        *(_candidate_hypothesis(inquiry, symptom_match, symptom_hypothesis, *tested) for tested in results),
    ]
    return (
        _apply_test_result(inquiry, symptom_match, hypotheses, TESTS[symptom.test].run(inquiry))
        if symptom.test
        else hypotheses
    )


def _apply_test_result(
    inquiry: Inquiry, symptom_match: FoundSymptom, hypotheses: list[Hypothesis], result: TestResult
) -> list[Hypothesis]:
    """Update a symptom's hypotheses with the result of the test that checks its title."""
    symptom_hypothesis, *others = hypotheses
    if result.holds is None or (result.holds and not symptom_match.agent_known):
        return hypotheses
    if result.holds:
        return [
            symptom_hypothesis._replace(confidence=CERTAIN, sources=(*symptom_hypothesis.sources, *result.sources)),
            *others,
        ]
    proof = quotes(inquiry.incident, result.sources)
    if not result.is_sure:
        doubt = Part(Aspect.CAUSE, result.fact, proof)
        return [
            hypothesis._replace(
                confidence=LIKELY if hypothesis.confidence == CERTAIN else hypothesis.confidence,
                parts=(*hypothesis.parts, doubt),
            )
            if hypothesis.symptom
            else hypothesis
            for hypothesis in hypotheses
        ]
    unexplained = symptom_hypothesis._replace(
        confidence=POSSIBLE,
        clause=Phrase("the files contradict its error message"),
        cause="",
        fix=_remedy(inquiry, _READ_LOG),
        verify=(),
        key=(*symptom_hypothesis.key, RULED_OUT),
        also_on=(),
    )
    fact = Part(Aspect.RULED_OUT, result.fact, proof)
    return [unexplained, Hypothesis(CauseKind.CANDIDATE, RULED_OUT, symptom_hypothesis.clause, parts=(fact,))]


def _test_candidate(inquiry: Inquiry, candidate: CandidateCause, texts: Sequence[str]) -> tuple[TestResult, str | None]:
    """Test a candidate cause. Return the result, and the message that matches its pattern.

    A missing match rules nothing out, since the line may be truncated or lost.
    """
    if candidate.test:
        return TESTS[candidate.test].run(inquiry), None
    return match_candidate(candidate, texts) if candidate.words else (TestResult(None), None)


def match_candidate(candidate: CandidateCause, texts: Sequence[str]) -> tuple[TestResult, str | None]:
    """Match a candidate's pattern against the texts, singly and joined.

    Return the result and the first matching text.
    """
    lines = [join_escaped_lines(text)[:MAX_SEARCHED_LENGTH] for text in texts]
    joined = "; ".join(lines)[:MAX_SEARCHED_LENGTH]
    matches = [match for line in (*lines, joined) for match in candidate.pattern.finditer(line)]
    if not matches:
        return TestResult(None), None
    names = max(map(values_in, matches), key=len)
    return TestResult(holds=True, names=names), matches[0].string if matches[0].string in lines else None


def _candidate_hypothesis(
    inquiry: Inquiry,
    symptom_match: FoundSymptom,
    symptom_hypothesis: Hypothesis,
    candidate: CandidateCause,
    result: TestResult,
    message: str | None,
) -> Hypothesis:
    incident, symptom = inquiry.incident, symptom_match.symptom
    inquiry = inquiry._replace(named={**inquiry.named, **result.names})
    clause = fill_sentence(candidate.say, inquiry.named)
    if not result.holds:
        aspect, confidence = (Aspect.OPEN, POSSIBLE) if result.holds is None else (Aspect.RULED_OUT, RULED_OUT)
        facts = (Part(aspect, result.fact, quotes(incident, result.sources)),) if result.fact else ()
        return Hypothesis(CauseKind.CANDIDATE, confidence, clause, parts=facts)
    because = Phrase("{title}, because {why}", title=_fill_text(symptom, symptom.title, inquiry.named), why=clause)
    affected_nodes = (
        node
        for node in cluster_nodes(incident)
        if candidate.everywhere or (candidate.test and TESTS[candidate.test].run(inquiry._replace(node=node)).holds)
    )
    return symptom_hypothesis._replace(
        basis=CauseKind.CANDIDATE,
        confidence=candidate.confidence if result.is_sure and symptom_match.agent_known else LIKELY,
        clause=_fill_text(symptom, candidate.title, inquiry.named) if candidate.title else because,
        cause=Phrase.joined([_fill_text(symptom, candidate.cause or symptom.cause, inquiry.named), result.fact]),
        message=locate_message(incident, inquiry.trouble, message) if message else symptom_hypothesis.message,
        sources=(*result.sources, *symptom_hypothesis.sources),
        fix=_steps_after_reboot(inquiry, symptom) or _remedy(inquiry, candidate.fix or symptom.remedy),
        key=(*symptom_hypothesis.key, candidate.say),
        also_on=tuple(affected_nodes),
        longer_timeout_may_help=symptom_hypothesis.longer_timeout_may_help and candidate.longer_timeout_may_help,
    )


def _placeholder_values(
    incident: Incident, trouble: Trouble, symptom_match: FoundSymptom, nodes: str | None
) -> dict[str, str]:
    """Return the values for the placeholders in a symptom's texts."""
    symptom = symptom_match.symptom
    names = _resource_values(incident, trouble, nodes) if symptom.agents else {}
    if symptom.error_class:  # a parameter with such a name can be about something else
        names = {name: value for name, value in names.items() if name not in ("name", "path", "address", "account")}
        names |= placeholder_values_in(clause_of(symptom_match.message))
    names |= {**symptom_match.groups, **trouble.named}
    names["sid"] = (names.get("sap_sid") or names.get("SID", "")).lower()  # SAP's account names use the lower-case SID
    if users := _processes_using_path(incident, trouble, symptom, names):
        names["users"] = Phrase(" by {processes}", processes=describe_processes(users))
    subject = fill_template(symptom.subject, concrete_values(names))
    return {**names, "subject": subject} if subject else names


def _resource_values(incident: Incident, trouble: Trouble, nodes: str | None) -> dict[str, str]:
    """Return placeholder values for a resource: its parameters, what failed, and a fence device's agent and plug."""
    configured = parameters_of(incident, trouble.resource) if trouble.resource else None
    parameters = {} if configured is None else {**_DEFAULTS, **configured}
    names = {name: value for name, value in parameters.items() if value and not re.search(r"[{}\0]", value)}
    if (trouble.agent or "").startswith("stonith:") and trouble.agent != UNKNOWN_FENCE_AGENT:
        plug = names.get("plug") or names.get("port") or names.get("pcmk_host_list", "").split(" ")[0]
        names |= {"agent": trouble.agent_type or "", "plug": plug}
    node = trouble.node or Phrase("the node")
    return names | {
        "resource": trouble.resource or Phrase("the resource"),
        "node": node,
        "nodes": nodes or node,
        "operation": trouble.operation or "operation",
        "agent_type": agent_type(agent_of(incident, trouble.resource)) or "" if trouble.resource else "",
        "time_us": str(trouble.time_us or ""),
    }


def _processes_using_path(
    incident: Incident, trouble: Trouble, symptom: Symptom, names: Mapping[str, str]
) -> list[OpenFile]:
    """Return the processes that use the path which a symptom reports as busy."""
    return (
        path_users(incident, trouble.resource, trouble.node, str(fill_sentence(symptom.in_use, names)))
        if symptom.in_use
        else []
    )


def _fill_text(symptom: Symptom, template: str, names: Mapping[str, str]) -> str:
    """Fill in a symptom's text. Daemons' texts are whole sentences, so a leading value is capitalized."""
    if symptom.programs and template.startswith("{"):
        names = {
            **names,
            **{name: names[name][:1].upper() + names[name][1:] for name in _CLAUSE_GROUPS if name in names},
        }
        if template.startswith("{node") and isinstance(names.get("node"), Phrase):
            names = {**names, "node": Phrase("This node")}
    return fill_sentence(template, names)


def _distinct_check_steps(candidates: Sequence[CandidateCause]) -> Iterator[Step]:
    """Yield the checks of candidates, without those that an earlier one includes."""
    seen_steps: set[Step] = set()
    for candidate in candidates:
        if not seen_steps.issuperset(candidate.check):
            seen_steps.update(candidate.check)
            yield from candidate.check


def _remedy(inquiry: Inquiry, steps: Sequence[Step]) -> tuple[str, ...]:
    """Return the steps that are useful in the cluster's last state: a stopped service cannot be queried."""
    incident, resource = inquiry.incident, inquiry.resource
    if any(map(_queries_service, steps)) and resource and inquiry.node in resource_location(incident, resource).stopped:
        steps = [*_without_useless_steps(steps, _queries_service)]
        steps = [*_READ_LOG, *steps] if all(isinstance(step, str) for step in steps) else steps
    if has_log(incident, inquiry.node, inquiry.trouble.time_us, *SYSTEM_LOGS):
        steps = [*_without_useless_steps(steps, _reads_system_log)]
    return tuple(expand_steps(incident, steps, inquiry.named))


def _without_useless_steps(steps: Sequence[Step], is_useless: Callable[[Step], bool]) -> Iterator[Step]:
    """Drop the useless commands. If the first command after a sentence is useless, drop that whole step."""
    sentences: list[Step] = []
    for are_sentences, run in groupby(steps, key=lambda step: isinstance(step, str)):
        if are_sentences:
            sentences = [*run]
            continue
        commands = [*run]
        if is_useless(commands[0]):
            yield from sentences[:-1]  # the last one introduces the commands
        else:
            yield from (*sentences, *(step for step in commands if not is_useless(step)))
        sentences = []
    yield from sentences


def _queries_service(step: Step) -> bool:
    return isinstance(step, CommandStep) and needs_service(step.name)


def _reads_system_log(step: Step) -> bool:
    return step == CommandStep("system.unit_log") or (isinstance(step, Advice) and step.function == "kernel_log")


def _lines_about_account(inquiry: Inquiry) -> list[str]:
    """Return the logged lines that mention the message's account: a server logs more than it reveals to its client."""
    account = inquiry.named.get("account")
    lines = messages_of(inquiry.incident, inquiry.trouble) if account else ()
    return [line.words for line in lines if account and has_name(line.words, account)]


def _steps_after_reboot(inquiry: Inquiry, symptom: Symptom) -> tuple[str, ...]:
    """Return the step for something that was in use on a node that has booted since: nothing is left to stop."""
    failed_us = inquiry.trouble.time_us
    boots = boots_by_node(inquiry.incident).get(inquiry.node, ()) if symptom.in_use and failed_us else ()
    if inquiry.trouble.operation != "stop" or not any(boot.time_us > (failed_us or 0) for boot in boots):
        return ()
    words = {"node": inquiry.node, "resource": inquiry.resource}
    return (
        Phrase(
            "{node} has booted since. Make whatever used {resource} there a resource that is ordered after it.", **words
        ),
    )
