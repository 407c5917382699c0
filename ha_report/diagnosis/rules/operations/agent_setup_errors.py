"""Failures because an agent or its program is missing (rc 5), or a parameter is wrong (rc 2 and 6).

Sources: OCF resource agent API; agents of resource-agents; `unpack_rsc_op()` of the scheduler for the consequences.
"""

import re
from collections.abc import Iterator, Mapping
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Event, Evidence, OcfRc
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    check,
    clean_up_step,
    cleanup,
    diagnostic_steps,
    status_check,
    system,
)
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import attempt_of
from ha_report.diagnosis.causes.link_checks import is_failed_link_check
from ha_report.diagnosis.causes.preceding_events import failures_caused_by_disconnection
from ha_report.diagnosis.findings.from_failures import findings_on, related_failures
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.operations.agent_setup_steps import (
    address_correction_steps,
    correction_steps,
    install_steps,
    step_to_check_programs,
    steps_to_find_rejection,
    steps_to_replace_agent,
    validation_check,
)
from ha_report.diagnosis.rules.operations.silent_agents import not_installed_parts
from ha_report.evidence.absent_agents import absent_agent_file, agent_file
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.operations.address_failures import is_address, is_link_down
from ha_report.history.operations.failure_wording import reported_reason, return_code_text
from ha_report.history.operations.folded_failures import is_harmless_probe_failure, lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.knowledge.stock_agents import is_unknown_agent, nearest_agent, required_programs_text
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.results.claim import Basis
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step, Steps

_MISSING_PROGRAM = lazy_compile(
    r"(?P<program>[\w./+-]+(?: httpd)? program not found|couldn't find command: \S+|Cannot execute '[^']+'|\S+ not installed|"
    r"(?<![\w./-])(?!(?:\d+|failed|[Ee]rror):)[\w./-]+: No such file or directory|\S+ not found or is not an executable)"
)
# The agent's file exists but cannot be run: services_linux.c of Pacemaker 2.1 and later, and of 1.1.
_NOT_EXECUTABLE = lazy_compile(r"unable to execute file|Cannot execute '[^']+': Permission denied")
_MENTIONS_ABSENCE = lazy_compile(
    r"not found|not installed|not exist|n't exist|missing|[Nn]o \S+ (?:script|unit|binary|program)|No such"
)
_FATAL_REFERENCE = "OCF resource agent API: 6, OCF_ERR_CONFIGURED, is fatal for the whole cluster"
_NO_SUCH_FILE = "No such file or directory"  # all that the executor says of a missing agent
_MAX_AMBIGUOUS_LENGTH = 4  # names and values up to this length can appear in a message by chance
# Messages of agents about a wrong parameter, each with that parameter; None if the message has its name.
_PARAMETER_ERRORS = (
    (lazy_compile(r"IP address \[(?P<value>[^\]]*)\] not valid"), "ip"),
    (lazy_compile(r"inet6? prefix is expected rather than \"(?P<value>[^\"/]*)"), "ip"),
    (lazy_compile(r"\(the (?P<name>\w+) parameter\) is mandatory"), None),
    (lazy_compile(r"[Ii]nvalid netmask specification \[(?P<value>[^\]]*)\]|Bogus netmask"), "cidr_netmask"),
    (lazy_compile(r"Invalid broadcast address \[(?P<value>[^\]]*)\]"), "broadcast"),
    (lazy_compile(r"'(?P<name>\w+)' parameter is mandatory"), None),
    (lazy_compile(r"unrecognized arp_sender value: (?P<value>\S+)"), "arp_sender"),
    (lazy_compile(r"[Ii]nvalid OCF_RESKEY_(?P<name>\w+)(?: \[(?P<value>[^\]]*)\])?"), None),
    (lazy_compile(r"Interface label \[(?P<value>[^\]]*)\] exceeds"), "iflabel"),
    (lazy_compile(r"Configuration file (?P<value>\S+) (?:not found|doesn't exist|does not exist)"), "configfile"),
    (lazy_compile(r"(?P<name>[a-z_]+) can't be empty"), None),
)


class _Explanation(NamedTuple):
    """What an answer of "not installed" means, and what to do about it."""

    clause: str
    details: str
    steps: Steps
    basis: Basis
    confidence: str
    parts: tuple[Part, ...] = ()


class _WrongParameter(NamedTuple):
    """A parameter that an agent rejects."""

    name: str
    value: str | None  # None: it is not set, or the message does not give it


@rule("agent-missing")
def agent_missing(data: ClusterData) -> Iterator[Finding]:
    """Say that a program, or the agent itself, is not installed on the node.

    rc 5 (not installed) bans the resource from that node only, and other nodes are tried.  The same holds for an agent
    that exists but cannot be executed.
    """
    drbd_failures = failures_caused_by_disconnection(data)

    def is_relevant(failure: Failure) -> bool:
        return _is_not_installed(failure) and failure not in drbd_failures and not is_failed_link_check(data, failure)

    for failures in related_failures(data, is_relevant, whole=True):
        not_executable = [failure for failure in failures if _is_not_executable(failure)]
        if not_executable:
            yield from findings_on(data, not_executable, partial(_not_executable_cause, data))
        missing = [failure for failure in failures if failure not in not_executable]
        harmless = [failure for failure in missing if is_harmless_probe_failure(data, failure)]
        harmful = [failure for failure in missing if failure not in harmless]
        for group in (harmless, harmful):
            if group:
                yield from findings_on(data, group, partial(_not_installed_cause, data))


def _is_not_installed(failure: Failure) -> bool:
    if failure.is_fence_device or failure.timed_out or failure.is_remote_connection:
        return False
    if is_link_down(failure) or (is_address(failure) and "findif" in failure.reason):
        return False  # resource-agents 4.17 answers 5 for a missing route or a link that is down
    return failure.rc == OcfRc.NOT_INSTALLED or _is_agent_absent(failure) or _is_not_executable(failure)


def _is_agent_absent(failure: Failure) -> bool:
    status = failure.first.status
    return status is not None and status.lower() == "not installed"


def _is_not_executable(failure: Failure) -> bool:
    """Say whether the file exists, but the kernel refused to run it; without its interpreter the answer is "not installed"."""
    return failure.rc in (OcfRc.INSUFFICIENT_PRIV, OcfRc.NOT_INSTALLED, None) and bool(
        _NOT_EXECUTABLE.search(failure.reason)
    )


def _not_executable_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    first, nodes = failures[0], listed(failure.node or Phrase("the node") for failure in failures)
    path = agent_file(first.agent) or Blank("AGENT_FILE")
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.STATED,
        confidence=CERTAIN,
        clause=Phrase("the agent {agent} cannot be executed", agent=first.agent or Phrase("of this resource")),
        details=Phrase(
            "The agent's file exists on {nodes}, but cannot be executed. Its permissions are wrong, its file"
            " system is mounted noexec, or the interpreter in its first line is missing. The resource may still"
            " be running.",
            nodes=nodes,
        ),
        fix=(
            Step.run(
                Phrase(
                    "Check the file and its interpreter on {nodes}, and compare with a node where the agent works:",
                    nodes=nodes,
                ),
                system.AGENT_FILE.fill(path=path),
                system.AGENT_INTERPRETER.fill(path=path),
            ).by_default_on(failure.node for failure in failures if failure.node),
        ),
        verify=(
            Step.run(
                Phrase("The agent must run, and report the state of {resource}:", resource=first.resource),
                *check(data, first.resource),
            ),
            status_check(data),
        ),
        references=("OCF resource agent API: 4, OCF_ERR_PERM, is a hard error on that node",),
    )


def _not_installed_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    first = failures[0]
    nodes = listed(failure.node or Phrase("the node") for failure in failures)
    lines = [*lines_of_agent(data, failure) for failure in failures]
    parts = []
    if is_harmless_probe_failure(data, first):
        only_probe = Phrase(
            "Only a probe failed, and {resource} is running on another node. If it should never run on {nodes}, a location constraint with resource-discovery=never avoids the probe.",
            resource=first.resource,
            nodes=nodes,
        )
        parts.append(Part(Aspect.MEANING, only_probe))
    explanation = _explain_not_installed(data, first, nodes, lines)
    return Cause(
        kind=CauseKind.RULE,
        basis=explanation.basis,
        confidence=explanation.confidence,
        clause=explanation.clause,
        details=explanation.details,
        parts=(*parts, *explanation.parts),
        evidence=quotes(data, tuple(event for event in lines if _MISSING_PROGRAM.search(agent_message(event)))[:2]),
        fix=explanation.steps,
        verify=(validation_check(data, first.resource), status_check(data)),
        references=("OCF resource agent API: 5, OCF_ERR_INSTALLED, is a hard error on that node",),
    )


def _explain_not_installed(data: ClusterData, failure: Failure, nodes: str, lines: list[Event]) -> _Explanation:
    """Explain an answer of "not installed" by a missing agent, else by the reason given, else by the code alone."""
    if not is_unknown_agent(failure.agent) and (absent := absent_agent_file(data, failure)):
        return _explain_absent_file(failure, nodes, *absent)
    program_message = _missing_program_message(lines)
    reason = program_message or reported_reason(data, failure)
    is_agent_absent = _is_agent_absent(failure)
    if is_agent_absent and reason == _NO_SUCH_FILE:
        reason = None
    agent = failure.agent or Phrase("of this resource")

    if reason is None and is_unknown_agent(failure.agent):
        clause = Phrase("resource-agents has no agent {agent}", agent=agent)
        steps = tuple(steps_to_replace_agent(data, failure))
        confidence = CERTAIN if is_agent_absent else LIKELY
        return _Explanation(clause, _unknown_agent_sentence(agent), steps, Basis.STATED, confidence)
    if is_agent_absent:
        clause = Phrase("the agent {agent} is not installed", agent=agent)
        steps = tuple(install_steps(failure, nodes, failure.agent))
        return _Explanation(reason or clause, Phrase.joined([]), steps, Basis.STATED, CERTAIN)
    if reason is None:
        return _explain_bare_code(data, failure, nodes)
    if program_message or _names_what_is_absent(reason):
        steps = tuple(install_steps(failure, nodes, None))
        return _Explanation(reason, Phrase.joined([]), steps, Basis.STATED, CERTAIN)
    details = Phrase(
        "The agent returned 5 (not installed) on {nodes}. Agents also use this code for other problems with"
        " a node's setup.",
        nodes=nodes,
    )
    steps = tuple(diagnostic_steps(data, failure.resource, failure.node, failure.time_us))
    return _Explanation(reason, details, steps, Basis.STATED, LIKELY)


def _explain_absent_file(failure: Failure, nodes: str, path: str, line: Evidence) -> _Explanation:
    """Explain a failure by the executor's line that its agent's file is missing."""
    clause = Phrase("its agent {path} does not exist", path=path)
    proof = Part(Aspect.CAUSE, Phrase("The cluster did not find that file, so no agent ran."), (line,))
    steps = tuple(install_steps(failure, nodes, path))
    return _Explanation(clause, Phrase.joined([]), steps, Basis.STATED, CERTAIN, (proof,))


def _explain_bare_code(data: ClusterData, failure: Failure, nodes: str) -> _Explanation:
    """Say what to try if an agent returned 5 and gave no reason.  An exit code alone shows no cause."""
    clause = Phrase("its agent returned {answer}", answer=return_code_text(failure))
    if programs := required_programs_text(failure.agent):
        details = Phrase(
            "{agent} needs {programs}. Agents also use this code for other problems with a node's setup.",
            agent=failure.agent or Phrase("of this resource"),
            programs=programs,
        )
        return _Explanation(clause, details, (step_to_check_programs(programs, nodes),), Basis.NONE, LIKELY)
    may_be_ocf = not failure.agent or failure.agent.startswith("ocf:")
    if may_be_ocf:
        parts = tuple(not_installed_parts(data, failure))
        steps = tuple(diagnostic_steps(data, failure.resource, failure.node, failure.time_us))
        return _Explanation(clause, Phrase.joined([]), steps, Basis.NONE, LIKELY, parts)
    return _Explanation(clause, Phrase.joined([]), tuple(install_steps(failure, nodes, None)), Basis.NONE, LIKELY)


def _missing_program_message(lines: list[Event]) -> str | None:
    """Return the first words in an agent's lines that say that a program is missing."""
    for event in lines:
        if match := _MISSING_PROGRAM.search(agent_message(event) or event.text):
            return match["program"]
    return None


def _names_what_is_absent(reason: str) -> bool:
    """Say whether an exit reason names something missing. An empty name means that a setting could not be read."""
    return _MENTIONS_ABSENCE.search(reason) is not None and "''" not in reason and '""' not in reason


def _unknown_agent_sentence(agent: str) -> Phrase:
    """Return the sentence about an agent that no release of resource-agents has."""
    nearest = nearest_agent(agent)
    if nearest is None:
        return Phrase(
            "No release of resource-agents has it. If somebody wrote it for this cluster, it is missing there."
        )
    return Phrase(
        "No release of resource-agents has it. The closest name is {nearest}. If somebody wrote {agent} for this cluster, it is missing there.",
        nearest=nearest,
        agent=agent,
    )


@rule("agent-misconfigured")
def agent_misconfigured(data: ClusterData) -> Iterator[Finding]:
    """Say that a parameter is invalid or missing.

    rc 6 (not configured) is fatal for the whole cluster, rc 2 (invalid parameter) on that node.
    """
    for failures in related_failures(data, partial(_is_misconfigured, data), whole=True):
        yield from findings_on(data, failures, partial(_misconfigured_cause, data))


def _is_misconfigured(data: ClusterData, failure: Failure) -> bool:
    if failure.is_fence_device or failure.timed_out:
        return False
    if failure.rc not in (OcfRc.INVALID_PARAM, OcfRc.NOT_CONFIGURED):
        return False
    if not is_address(failure):
        return True
    attempt = attempt_of(data, failure)
    if attempt.missing_nic is not None:
        return False
    return _wrong_parameter(data, failure) is not None or attempt.kind != "no-interface"


def _wrong_parameter(data: ClusterData, failure: Failure) -> _WrongParameter | None:
    """Return the wrong parameter and its value, by the agent's message or the configuration."""
    parameters = parameters_at(data, failure.resource, failure.time_us)
    for event in lines_of_agent(data, failure):
        for pattern, name in _PARAMETER_ERRORS:
            match = pattern.search(agent_message(event)) or pattern.search(event.text)
            if match:
                groups = match.groupdict()
                return _WrongParameter(name or groups["name"], groups.get("value"))
        if (mentioned := _mentioned_parameter(agent_message(event), parameters)) is not None:
            return mentioned
    address = (parameters or {}).get("ip")
    if is_address(failure) and parameters is not None:
        if address is None:
            return _WrongParameter("ip", None)
        if ip_of(address) is None:
            return _WrongParameter("ip", address)
    return _mentioned_parameter(failure.reason, parameters)


def _mentioned_parameter(text: str, parameters: Mapping[str, str] | None) -> _WrongParameter | None:
    """Return the parameter whose name or value appears in the agent's message."""
    for name, value in (parameters or {}).items():
        is_name_mentioned = len(name) > _MAX_AMBIGUOUS_LENGTH and re.search(rf"\b{re.escape(name)}\b", text)
        is_value_mentioned = len(value) > _MAX_AMBIGUOUS_LENGTH and value in text
        if is_name_mentioned or is_value_mentioned:
            return _WrongParameter(name, value)
    return None


def _bare_rejection_cause(data: ClusterData, failure: Failure) -> Cause:
    """Return what the return code shows by itself, which is no cause."""
    resource = resource_of(data, failure.resource)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.NONE,
        confidence=LIKELY,
        clause=Phrase("its agent returned {answer}", answer=return_code_text(failure)),
        details=Phrase(
            "Agents use this code for a parameter that is invalid or missing, and also for problems with the service's"
            " own setup."
        ),
        evidence=quotes(data, [resource.source if resource else None]),
        fix=(*steps_to_find_rejection(data, failure), clean_up_step(cleanup(data, failure.resource, None))),
        references=(_FATAL_REFERENCE,),
    )


def _misconfigured_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    first = failures[0]
    parameter = _wrong_parameter(data, first)
    reason = reported_reason(data, first)
    is_unexplained_address = parameter is None and is_address(first)
    if not (parameter or reason or is_unexplained_address):
        return _bare_rejection_cause(data, first)
    fault: str
    if is_unexplained_address:
        fault = Phrase("nic names an interface that does not exist, or ip, cidr_netmask or broadcast is not valid")
    elif parameter is None:
        fault = reason or ""
    elif parameter.value is None:
        if not reason or "mandatory" in reason:
            fault = Phrase("its parameter {name} is not set", name=parameter.name)
        else:
            fault = Phrase("its parameter {name} is wrong", name=parameter.name)
    else:
        fault = Phrase("{name}={value} is not valid", name=parameter.name, value=parameter.value)
    resource = resource_of(data, first.resource)
    name = parameter.name if parameter else None
    source = resource.source if resource else None
    if resource and name:
        source = resource.parameter_sources.get(name, source)
    corrections = correction_steps(data, first.resource, name, reason or "")
    if is_unexplained_address:
        confidence, corrections = POSSIBLE, address_correction_steps(data, first)
    elif parameter:
        confidence = CERTAIN
    else:
        confidence = LIKELY
    cause = ""
    if parameter or not reason:
        cause = Phrase("{agent|The agent} rejects its parameters.", agent=first.agent)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.STATED,
        confidence=confidence,
        clause=fault,
        details=cause,
        evidence=quotes(data, [source]),
        fix=(*corrections, clean_up_step(cleanup(data, first.resource, None))),
        verify=(validation_check(data, first.resource),),
        references=(_FATAL_REFERENCE,),
    )
