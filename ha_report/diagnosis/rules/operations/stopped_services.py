"""Services and addresses that a recurring monitor found stopped although the cluster had not stopped them.

Sources: OCF resource agent API (7, not running); messages of the kernel's OOM killer, systemd and NetworkManager.
"""

from collections.abc import Collection, Iterable, Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import duplicate_addresses
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import Evidence, OcfRc
from ha_report.cluster.nodes.node_network import canonical_form
from ha_report.cluster.service_names import names_in_command
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.command_effects import Effect
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps, journal, networking
from ha_report.diagnosis.advice.logs_and_checks import SYSTEM_LOGS, has_log
from ha_report.diagnosis.advice.repair_by_hand import steps_for_data
from ha_report.diagnosis.cause import WHO_STOPPED_IT, WHY_IT_CRASHED, Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import attempt_of, start_without_nic
from ha_report.diagnosis.causes.triggers.of_client_paths import removes_address
from ha_report.diagnosis.causes.triggers.wording import triggering_change_part
from ha_report.diagnosis.findings.from_cause import quotation_part
from ha_report.diagnosis.findings.from_failures import finding_from, findings_on, related_failures
from ha_report.diagnosis.messages.service_endings import shutdown_request_line
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.on_trouble import evidence_on, evidence_on_failure
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import HoldCause
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.operations.address_failures import is_address, monitor_found_stopped, preceding_address_stop
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.operations.model import Failure
from ha_report.history.operations.run_events import results_before
from ha_report.history.transcripts import change_by
from ha_report.history.typed_interference import typed_interference
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.lines.message_form import without_header
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step
from ha_report.wording.recorded_absences import LastSuccess, no_stop_sentence

_KILLED = lazy_compile(
    r"Out of memory: Kill|oom-kill|Killed process \d+|Main process exited|segfault at|systemd\[1\]: Stopp(?:ed|ing) (?!.*(?:[Ss]ession|[Ss]lice|User))"
    r"|core dumped|Failed with result"
)
_OUT_OF_MEMORY = lazy_compile(r"Out of memory|oom-kill")
_NETWORK = lazy_compile(
    r"NetworkManager.*(?:deactivat|disconnect|removed|reapply|unmanaged)|dhclient|avahi-daemon.*Withdrawing address"
    r"|kernel: .*(?:link is (?:not ready|down)|Link is Down)|(?:network|networking)\.service|ifdown|ntpd.*Deleting interface"
    r"|systemd-networkd.*(?:Lost carrier|Removing)"
)
_ADDRESS_MISSING = lazy_compile(r"IP status = no")  # ip_stop() of IPaddr2, when it finds nothing to remove
_NETWORK_STOPPED = lazy_compile(r"Stopp(?:ing|ed) network(?:ing)?\.service")

_STOP_COMMAND = lazy_compile(r"^p?kill(?:all)? |(?<!\S)(?:(?:graceful-)?stop|quit|shutdown)(?!\S)")
_SHORTENED_CONTROL_COMMAND = lazy_compile(r"\S*(?:ctl|ctlcluster|admin) (?:.* )?\.\.\.(?!\S)")
_ADDRESS_AGENT_TAG = lazy_compile(r"IP(?:addr2?|v6addr)\(([\w.-]+)\)")

# How a service ended, and the question that this leaves open.
_STOPPED_BY_SYSTEMD = Phrase("stopped by systemd")
_STOPPED_EXTERNALLY = Phrase("stopped from outside the cluster")
_CRASHED = Phrase("it crashed")
_OPEN_QUESTIONS: dict[str | None, str] = {
    _CRASHED: WHY_IT_CRASHED,
    _STOPPED_BY_SYSTEMD: WHO_STOPPED_IT,
    _STOPPED_EXTERNALLY: WHO_STOPPED_IT,
}


@rule("address-removed-outside", general=True)
def address_removed(data: ClusterData) -> Iterator[Finding]:
    """Say that an administrator or a program outside the cluster removed an address.

    The recurring monitor returns 7 (not running), and the cluster had not stopped the resource before.
    """
    for failures in related_failures(
        data, lambda failure: monitor_found_stopped(failure) and _is_address(data, failure)
    ):
        if not _was_stopped_by_cluster(data, failures[0]) and start_without_nic(data, failures[0]) is None:
            conclusion = _with_removal_by_hand(data, failures, _address_conclusion(data, failures))
            yield finding_from(data, failures, _after_typed_command(data, failures, conclusion, Effect.NETWORK))


@rule("service-died")
def service_died(data: ClusterData) -> Iterator[Finding]:
    """Say that a service that the cluster had started is no longer running: it was killed, crashed, or stopped by hand."""
    for failures in related_failures(
        data, lambda failure: monitor_found_stopped(failure) and not _is_address(data, failure)
    ):
        first = failures[0]
        if not (first.is_remote_connection or first.is_fence_device or _was_stopped_by_cluster(data, first)):
            yield from findings_on(data, failures, partial(_service_conclusion, data))


def _is_address(data: ClusterData, failure: Failure) -> bool:
    """Say whether a resource is an IP address; without a configuration, its agent's informational lines show that."""
    return is_address(failure) or (
        failure.agent is None and _has_address_agent_logged(data, failure.resource, failure.node)
    )


@per_cluster
def _has_address_agent_logged(data: ClusterData, resource: str, node: str | None) -> bool:
    first = failures_at(data, resource, node)[:1]
    lines = (line for failure in first for line in evidence_on_failure(data, failure).lines_near(_ADDRESS_AGENT_TAG))
    return any(resource in _ADDRESS_AGENT_TAG.findall(line.text) for line in lines)


def _was_stopped_by_cluster(data: ClusterData, failure: Failure) -> bool:
    """Say whether the cluster's last action on the resource there was a successful stop."""
    operations = ("start", "stop", "promote", "migrate_from")
    last = next((event for event in results_before(data, failure) if event.operation in operations), None)
    return last is not None and last.operation == "stop" and last.rc == OcfRc.OK


def _last_good_result(data: ClusterData, failure: Failure) -> LastSuccess | None:
    """Return the resource's last successful start, monitor or promote before the failure, unless a stop followed it."""
    for event in results_before(data, failure):
        if event.operation == "stop":
            return None
        if event.rc == OcfRc.OK and event.operation in ("start", "monitor", "promote"):
            return LastSuccess(event)
    return None


def _address_conclusion(data: ClusterData, failures: list[Failure]) -> Cause:
    first = failures[0]
    address = (parameters_at(data, first.resource, first.time_us) or {}).get("ip")
    last = _last_good_result(data, first)
    lines = evidence_on_failure(data, first).lines_near(_NETWORK)[:3]
    missing = [
        line
        for line in evidence_on_failure(data, first).lines_near(_ADDRESS_MISSING)
        if f"({first.resource})" in line.text
    ]
    is_address_shared = False
    for resources in duplicate_addresses(data).values():
        if any(resource.id == first.resource for resource in resources):
            is_address_shared = True
    node = listed(failure.node or Phrase("its node") for failure in failures)
    doubts = [*_alternative_explanations(data, first, address, node)]
    was_removed = last is not None and not (doubts or is_address_shared)
    if was_removed:
        removed = Phrase("An administrator or another program on {node} removed it.", node=node)
    else:
        removed = Phrase("An administrator or another program on {node} may have removed it.", node=node)
    quotations = [Phrase("At that time the log says: {line}.", line=without_header(line)) for line in lines[:1]]
    subject = Phrase("the address {address}", address=address) if address else Phrase("its address")
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=CERTAIN if was_removed and missing else LIKELY,  # "not running" does not mention the address
        clause=Phrase("{address} was gone", address=subject),
        needs_node=True,
        details=Phrase.joined([no_stop_sentence(last) if last else "", removed, *doubts, *quotations]),
        evidence=(*quotes(data, [last, preceding_address_stop(data, first)]), *lines, *missing[-1:]),
        fix=(_keep_address_step(node, lines).with_purpose(Purpose.PREVENT),),
        verify=(
            Step.run(
                Phrase("On the node that runs {resource}, this must show the address:", resource=first.resource),
                networking.ADDRESS_HELD.fill(ip=address).on(Place.UNKNOWN),
            ),
        ),
        references=("IPaddr2: monitor answers 7 when the address is on no interface",),
    )


def _keep_address_step(node: str, network_lines: list[Evidence]) -> Step:
    """Return how to keep an address.  No setting of the kernel saves it when the whole interface is taken down."""
    if any(_NETWORK_STOPPED.search(line.text) for line in network_lines):
        return Step(
            Phrase(
                "Put {node} in standby before you restart its network, which removes the cluster's addresses.",
                node=node,
            )
        )
    sentence = Phrase(
        "Find out what removes addresses on {node}: an administrator (ip addr del, ifdown), NetworkManager, DHCP,"
        " or a restart of the network.",
        node=node,
    )
    background = Phrase(
        "Unless the sysctl promote_secondaries is set, removing the first address of a subnet also removes the others."
    )
    return Step(sentence, background=background)


def _with_removal_by_hand(data: ClusterData, failures: list[Failure], conclusion: Cause) -> Cause:
    """Replace the search for what removed an address with the command that did, if each failure follows one."""
    commands = [command for failure in failures if (command := _removal_command(data, failure))]
    if len(commands) < len(failures):
        return conclusion
    return conclusion._replace(
        basis=Basis.CONFIRMED,
        confidence=CERTAIN,
        details="",
        parts=(triggering_change_part(data, commands[0]),),
        fix=tuple(_manual_stop_steps(data, failures)),
    )


def _removal_command(data: ClusterData, failure: Failure) -> Change | None:
    address = (parameters_at(data, failure.resource, failure.time_us) or {}).get("ip")
    return next((each for each in evidence_on_failure(data, failure).commands if removes_address(each, address)), None)


def _alternative_explanations(data: ClusterData, failure: Failure, address: str | None, node: str) -> Iterator[str]:
    """Yield why a monitor may have missed an address that nobody removed."""
    if canonical := canonical_form(address):
        yield Phrase(
            "Or the address is still there, but the agent does not find it: resource-agents before 4.4.0 search"
            " for {address} as configured, while the kernel shows {canonical}.",
            address=address,
            canonical=canonical,
        )
    if failure.agent_type == "IPv6addr":
        yield Phrase(  # monitor_addr6() in heartbeat/IPv6addr.c
            "Or the address is still there: the IPv6addr agent pings it, and gives up if there is no immediate reply."
        )
    attempt = attempt_of(data, failure)
    if attempt.kind == "no-interface" and attempt.nic:
        yield Phrase("{node} no longer has the interface {nic}.", node=node, nic=attempt.nic)
    if stopped := preceding_address_stop(data, failure):
        yield Phrase(
            "Just before, the cluster stopped {other} there. This address may have been removed together with that one.",
            other=stopped.resource,
        )


def _service_conclusion(data: ClusterData, failures: list[Failure]) -> Cause:
    first = failures[0]
    trouble = from_failures.trouble_of_failure(data, first)
    last = _last_good_result(data, first)
    nearby = evidence_on_failure(data, first).lines_near(_KILLED)
    service_lines = _lines_naming(trouble.speakers, nearby)
    lines = service_lines or [line for line in nearby if _OUT_OF_MEMORY.search(line.text)]
    lines = lines[:3]
    request = shutdown_request_line(data, trouble)
    command = _stop_command(data, trouble)
    termination = _termination_clause(lines)
    if not termination and (request or command):
        termination = _STOPPED_EXTERNALLY
    was_stopped = termination in (_STOPPED_BY_SYSTEMD, _STOPPED_EXTERNALLY)
    is_cause_unknown = termination == _CRASHED or (was_stopped and not command)  # why it crashed, or who stopped it
    if termination is None or not service_lines:
        confidence = LIKELY
    elif is_cause_unknown:
        confidence = CAUSE_UNKNOWN
    else:
        confidence = CERTAIN
    log_note = ""
    if lines:
        log_note = Phrase("At that time the log says: {line}.", line=without_header(lines[0]))
    if command:
        steps = _manual_stop_steps(data, failures)
    elif was_stopped:
        steps = _find_requester_steps(data, failures)
    else:
        steps = _find_cause_steps(data, failures)
    title = Phrase("it was no longer running")
    if was_stopped and command and command.user and command in _commands_before_shutdown(data, trouble):
        title += Phrase(", as {user} had stopped it with {program}", user=command.user, program=command.subject)
        lines = [*lines, *quotes(data, command.sources[:1])]
    elif termination:
        title += Phrase(", {how}", how=termination)
    conclusion = Cause(
        kind=CauseKind.RULE,
        basis=Basis.NONE if termination is None or is_cause_unknown else Basis.STATED,
        confidence=confidence,
        clause=title,
        details=Phrase.joined([no_stop_sentence(last) if last else "", log_note]),
        parts=(quotation_part(data, trouble, request),) if request else (),
        evidence=(*quotes(data, [last]), *lines),
        fix=(
            *steps,
            *steps_for_data(data, first),
        ),
        references=("OCF resource agent API: 7, OCF_NOT_RUNNING",),
        open_question=_open_question(data, trouble, termination),
    )
    return conclusion if termination else _after_typed_command(data, failures, conclusion, Effect.KILL)


def _lines_naming(programs: Collection[str], lines: Iterable[Evidence]) -> list[Evidence]:
    """Return the lines whose message, without its header, names one of some programs."""
    found = []
    for line in lines:
        message = line.text.partition(": ")[2].lower()
        if any(name in message for name in programs):
            found.append(line)
    return found


def _after_typed_command(data: ClusterData, failures: list[Failure], conclusion: Cause, effect: Effect) -> Cause:
    """Name the command of a pasted session that caused a failure.

    The steps to search for a cause are dropped only if that command names the resource.
    """
    failure = failures[0]
    interference, *others = (typed_interference(data, each.first, effect) for each in failures)
    if interference is None or not all(others):
        return conclusion
    command = interference.command
    conclusion = conclusion._replace(
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase("{what} after {change}", what=conclusion.clause, change=change_by(command).what),
        evidence=(*quotes(data, [command.source]), *conclusion.evidence),
    )
    if not interference.names_resource:
        return conclusion
    return conclusion._replace(details="", fix=tuple(steps_for_data(data, failure)), open_question=None)


def _stop_commands(data: ClusterData, trouble: Trouble) -> list[Change]:
    """Return the commands that somebody ran to stop anything, shortly before the monitor failed."""
    outside = (each for each in evidence_on(data, trouble).commands if not each.command_text.startswith(("crm", "pcs")))
    return [change for change in outside if _STOP_COMMAND.search(change.command_text)]


def _stop_command(data: ClusterData, trouble: Trouble) -> Change | None:
    """Return the first stop command that names the service."""
    commands = *_stop_commands(data, trouble), *_commands_before_shutdown(data, trouble)
    return next((each for each in commands if trouble.speakers & names_in_command(each.command_text)), None)


def _commands_before_shutdown(data: ClusterData, trouble: Trouble) -> list[Change]:
    """Return the control commands right before the service of `trouble` logged a request to shut down.

    The collector leaves out most arguments of a command, and the word "stop" may be among them.
    """
    request = shutdown_request_line(data, trouble)
    if request is None or request.time_us is None or trouble.node is None:
        return []
    begin_us, end_us = request.time_us - ROUNDING, request.time_us + ROUNDING
    recent = (each for each in changes_on_node(data, trouble.node) if begin_us <= each.time_us <= end_us)
    return [change for change in recent if _SHORTENED_CONTROL_COMMAND.match(change.command_text)]


def _open_question(data: ClusterData, trouble: Trouble, termination: str | None) -> str | None:
    question = _OPEN_QUESTIONS.get(termination)
    if question is WHO_STOPPED_IT and _stop_commands(data, trouble):  # such as "rndc stop", which the evidence shows
        return Phrase("only the order of events is known")
    return question


def _find_cause_steps(data: ClusterData, failures: list[Failure]) -> Iterator[Step]:
    first = failures[0]
    if has_log(data, first.node, first.time_us, *SYSTEM_LOGS):
        yield from diagnostic_steps(data, first.resource, first.node, first.time_us)
        return
    yield Step.search(
        Phrase(
            "Search the system log on {node} for {resource} and for crashes:",
            node=listed(failure.node or Phrase("its node") for failure in failures),
            resource=first.resource,
        ),
        journal(data, first.time_us, words=("oom", "segfault", first.resource)),
    )


def _manual_stop_steps(data: ClusterData, failures: list[Failure]) -> Iterator[Step]:
    resource = failures[0].resource
    if _was_unmanaged(data, failures[0]):
        sentence = Phrase(
            "After work on {resource}, start it again, and then let the cluster manage it.", resource=resource
        )
    else:
        sentence = Phrase(
            "Stop and start {resource} only through the cluster, or put it into maintenance first.", resource=resource
        )
    yield Step(sentence).with_purpose(Purpose.PREVENT)


def _was_unmanaged(data: ClusterData, failure: Failure) -> bool:
    """Say whether a resource was unmanaged or in maintenance when it was stopped, or else when that was noticed."""
    command = _stop_command(data, from_failures.trouble_of_failure(data, failure))
    time_us = command.time_us if command else failure.time_us
    if time_us is None:
        return False
    holds = facts_during(data, (time_us, time_us), FactKind.HELD)
    if any(hold.resource == failure.resource and hold.specifics is HoldCause.UNMANAGED for hold in holds):
        return True
    maintenances = facts_during(data, (time_us, time_us), FactKind.MAINTENANCE)
    return any(maintenance.node in (None, failure.node) for maintenance in maintenances)


def _find_requester_steps(data: ClusterData, failures: list[Failure]) -> Iterator[Step]:
    first = failures[0]
    if has_log(data, first.node, first.time_us, *SYSTEM_LOGS):
        yield from _manual_stop_steps(data, failures)
        return
    yield Step.search(
        Phrase(
            "Find out who stopped {resource} on {node}: an administrator, a package upgrade or a configuration tool:",
            resource=first.resource,
            node=first.node or Phrase("its node"),
        ),
        journal(data, first.time_us, words=("sudo", "session", "systemctl", "reloading", "starting", "stopping")),
    )


def _termination_clause(lines: list[Evidence]) -> str | None:
    text = " ".join(line.text for line in lines)
    if _OUT_OF_MEMORY.search(text):
        return Phrase("killed by the kernel because memory ran out")
    if "segfault" in text or "core dumped" in text:
        return _CRASHED
    return _STOPPED_BY_SYSTEMD if "systemd[1]: Stopp" in text else None
