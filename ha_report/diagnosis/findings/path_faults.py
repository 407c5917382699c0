"""Words the faults on the path to a started address, and chooses the steps that let the clients through again.

Sources: heartbeat/IPaddr2 of resource-agents.
"""

from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.config.lookups import collected_nodes, multi_node_resources, resource_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.client_path import Check, Path, Question
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.nodes.node_network import base_interface_name
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import add_monitor, locate, networking, reprobe_command
from ha_report.diagnosis.advice.client_path import (
    colocation_step,
    firewall_steps,
    link_step,
    listener_steps,
    route_step,
)
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.causes.triggers.of_client_paths import blocking_command, link_down_command, removes_address
from ha_report.diagnosis.causes.triggers.wording import triggering_change_part
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.moving_away import move_for
from ha_report.diagnosis.findings.trouble_context import lasting_outages
from ha_report.diagnosis.probes.spares.client_path import no_route_clause
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.model import FactKind
from ha_report.history.client_path.node_look import network_now, rows_by_resource
from ha_report.history.client_path.paths import faults_of
from ha_report.history.client_path.ties import tie_of
from ha_report.history.client_path.unreachable import onset_of, resources_behind, start_of
from ha_report.incidents.client_services import service_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step, StepKind, Steps
from ha_report.wording.path_clauses import firewall_clause, port_clause

_NETWORK_STOP = lazy_compile(
    r"Stopp(?:ing|ed) (?:(?:networking|network|NetworkManager|systemd-networkd|wicked)\.service"
    r"|Raise network interfaces|LSB: Bring up/down networking|Network (?:Manager|Configuration|Service))"
)
_ABOUT_PORTS = (Question.TOGETHER, Question.LISTENER, Question.FIREWALL)


class _Fault(NamedTuple):
    """One fault, with all addresses that it concerns."""

    data: ClusterData
    paths: Sequence[Path]
    check: Check

    @property
    def path(self) -> Path:
        return self.paths[0]

    @property
    def words(self) -> dict[str, str]:
        return {
            "resource": listed(path.resource for path in self.paths),
            "address": listed(path.address for path in self.paths),
            "node": self.path.node,
            "service": listed(self.check.services),
            "others": listed(self.check.nodes),
        }


def path_findings(data: ClusterData, *questions: Question) -> Iterator[Finding]:
    """Yield a finding for each fault that answers one of the questions."""
    for alike in grouped(faults_of(data, *questions), lambda pair: _cause_key(*pair)).values():
        yield _finding(_Fault(data, [path for path, _ in alike], alike[0][1]))


def _cause_key(path: Path, check: Check) -> Hashable:
    subject = {Question.HELD: path.resource, Question.CARRIER: path.interface}.get(check.question)
    return path.node, subject, check._replace(sources=())


def _finding(fault: _Fault) -> Finding:
    data, paths, check = fault
    behind = dict.fromkeys(name for path in paths for name in resources_behind(path, check))
    outages = tuple(sorted(name for name in behind if name in present_state(data).unreachable))
    facts = tuple(fact.id for fact in present_state(data).facts_of_services(outages, FactKind.UNREACHABLE))
    resource = check.services[0] if check.services else fault.path.resource
    is_missing = check.question is Question.HELD and resource not in multi_node_resources(data)
    cause = _CAUSES[check.question](fault)
    if check.question in _ABOUT_PORTS and not check.cuts:  # a change could expose or interrupt a healthy service
        sentence = Phrase("From a client, check whether {service} can be reached through {address}.", **fault.words)
        cause = cause._replace(fix=(Step(sentence, kind=StepKind.SEARCH),), verify=())
    draft = Finding(
        severity="error" if check.cuts or is_missing else "warning",
        evidence=quotes(data, check.sources),
        wording=FindingWording(parts=cause.parts),
        claim=Claim(
            resources=tuple(path.resource for path in paths[1:]),
            stated=facts,
            outages=outages,
            at_end=StateAtEnd(is_live_warning=not outages),
        ),
    )
    trouble = trouble_of_state(
        resource=resource,
        node=fault.path.node,
        time_us=fault.path.time_us if draft.severity == "error" else None,
        context=lasting_outages(data, [resource]) if check.question in (Question.HELD, Question.CARRIER) else (),
    )
    steps = _with_restoring(data, cause.fix, outages)
    if check.question is Question.HELD and (route := fault.path.check(Question.ROUTE)).is_fault:
        steps += (route_step(data, fault.path, route),)  # it went with the addresses
    return decided_finding(data, trouble, draft, cause._replace(fix=steps, parts=()))


def _with_restoring(data: ClusterData, steps: Steps, outages: tuple[str, ...]) -> Steps:
    """Say which resources the steps bring back.  If none is down, they are mere repairs."""
    purpose = Purpose.RESTORE if outages else Purpose.REPAIR
    services = (service.name if (service := service_of(data, name)) else name for name in outages)
    subject = listed(dict.fromkeys(services)) if outages else None
    return tuple(
        replace(step, purpose=purpose, restores=outages, subject=subject) if step.purpose is Purpose.RESTORE else step
        for step in steps
    )


def _restoring(*steps: Step) -> Steps:
    return tuple(step.with_purpose(Purpose.RESTORE) for step in steps)


def _repair_or_move(fault: _Fault, *repairs: Step) -> Steps:
    """Return the repairs if commands do them at once; otherwise, move the services first where that helps."""
    is_quick = all(step.actions for step in repairs)
    move = move_for(fault.data, fault.paths) if fault.check.cuts and not is_quick else None
    return (*_restoring(move.away), *repairs, move.back) if move else _restoring(*repairs)


def _status_lines(fault: _Fault) -> tuple[Evidence, ...]:
    return tuple(status_line_of(fault.data, fault.path.resource, fault.path.node))


def _not_held(fault: _Fault) -> Cause:
    data, path, check = fault.data, fault.path, fault.check
    resource, network = resource_of(data, path.resource), network_now(data, path.node)
    if network and network.find_address(path.address):
        return _refused_as_duplicate(fault)
    title = Phrase("crm_mon shows {resource} started on {node}, but {node} does not have {address}", **fault.words)
    if check.nodes:
        title += Phrase("; {elsewhere} has it", elsewhere=listed(check.nodes))
    details = Phrase("The cluster relies on the last monitor")
    steps = _restoring(_step_to_hold(fault))
    if resource and any(operation.name == "monitor" and operation.interval_ms for operation in resource.operations):
        details += Phrase(", which has not run since the address was lost, or checks the wrong place.")
    else:
        details += Phrase(": none is configured, so it never checks again.")
        monitor = Step.run(Phrase("Give {resource} a monitor:", **fault.words), *add_monitor(data, path.resource))
        steps += (monitor.with_purpose(Purpose.PREVENT),)
    # A pasted file may lack a line, but a collected one is a proof, and so are two that agree.
    is_proved = collected_nodes(data) or len({row.source.file for row in (network.addresses if network else ())}) > 1
    verify = Step.run(
        Phrase("On the node that runs {resource}, this must show the address:", **fault.words),
        networking.ADDRESS_HELD.fill(ip=path.address).on(Place.UNKNOWN),
    )
    return state_cause(title, CERTAIN if is_proved else LIKELY, details)._replace(
        evidence=(
            *_status_lines(fault),
            *quotes(data, [*check.sources, resource.parameter_sources.get("ip") if resource else None]),
        ),
        parts=tuple(_removal_parts(data, path)),
        fix=steps,
        verify=(verify,),
    )


def _step_to_hold(fault: _Fault) -> Step:
    """Return the step that lets the cluster find that an address is missing."""
    sentence = Phrase("Let the cluster check {resource} again:", **fault.words)
    if any(row.managed is False for row in rows_by_resource(fault.data)[fault.path.resource]):
        sentence = Phrase(
            "Let the cluster check {resource} again. It will not start the address until it manages it again:",
            **fault.words,
        )
    return Step.run(sentence, reprobe_command(fault.data, fault.path.resource))


def _removal_parts(data: ClusterData, path: Path) -> Iterator[Part]:
    """Yield the line on the removal of an address, or else on the last stop of the network since it was started."""
    begin, source = onset_of(data, path, Question.HELD)
    if source and begin.time_us:
        yield _removal_part(data, path, begin.time_us, source)
        return
    period = Window(start_of(data, path), path.time_us)
    messages = log_reader(data).messages(period, [path.node], near_words=("stopp",), backwards=True)
    if stop := next((each for each in messages if _NETWORK_STOP.match(each.text)), None):
        words = {"node": path.node, "time": TimeWord(stop.time_us)}
        sentence = Phrase("The networking service of {node} was stopped or restarted at {time}, which can remove addresses.", **words)  # fmt: skip
        yield Part(Aspect.CHANGED, sentence, stop.lines[:1], is_trigger=True)


def _removal_part(data: ClusterData, path: Path, time_us: int, source: Source) -> Part:
    """Return who removed the address of `path` at `time_us`, or else only what the line `source` shows."""
    for change in changes_on_node(data, path.node):
        if abs(change.time_us - time_us) <= ROUNDING and removes_address(change, path.address):
            return triggering_change_part(data, change)
    sentence = Phrase("The address was removed at {time}.", time=TimeWord(time_us))
    return Part(Aspect.CHANGED, sentence, quotes(data, [source]), is_trigger=True)


def _refused_as_duplicate(fault: _Fault) -> Cause:
    data, path = fault.data, fault.path
    title = Phrase("{node} does not use {address} of {resource}: another host answered for it first", **fault.words)
    steps = (
        Step(Phrase("Remove {address} from the other host.", **fault.words)),
        Step.run(
            Phrase("Restart {resource}. That interrupts what depends on it:", **fault.words),
            *restart(data, path.resource, path.node),
        ),
    )
    details = Phrase(
        "The kernel lists the address, so the monitor passes, but it has marked it as a duplicate (dadfailed)."
    )
    return state_cause(title, CERTAIN, details)._replace(fix=_restoring(*steps))


def _no_link(fault: _Fault) -> Cause:
    interface = fault.path.interface
    words = {"nic": base_interface_name(interface.name) if interface else "", **fault.words}
    command = None
    if interface and interface.up is False:
        title = Phrase("{nic} of {node} is down", **words)
        command = link_down_command(fault.data, fault.path.node, words["nic"])
    else:
        title = Phrase("{nic} of {node} has no carrier", **words)
    if fault.check.cuts:
        title = Phrase("{fault}, so {address} cannot be reached", fault=title, **words)
    else:
        title = Phrase("{fault}, so {address} may not be reachable there", fault=title, **words)
    details = Phrase(
        "The address is still on the interface, and the agent's monitor checks only that. In resource-agents 4.17"
        " and later it also checks the link (check_link_status)."
    )
    prevention = Phrase(
        "To have the cluster notice it, monitor the link (a clone of ocf:heartbeat:ethmonitor or ocf:pacemaker:ping,"
        " and a location rule), or use a bond."
    )
    verify = Step.run(
        Phrase("Check on each node that the interface is UP:"),
        networking.INTERFACE.fill(nic=words["nic"]).on(Place.EACH_NODE),
    )
    return state_cause(title, CERTAIN, details)._replace(
        evidence=(*quotes(fault.data, fault.check.sources[:1]), *_status_lines(fault)),
        parts=_command_parts(fault, command),
        fix=(*_repair_or_move(fault, link_step(fault.data, fault.path)), Step(prevention, purpose=Purpose.PREVENT)),
        verify=(verify,),
    )


def _command_parts(fault: _Fault, command: Change | None) -> tuple[Part, ...]:
    return (triggering_change_part(fault.data, command),) if command else ()


def _no_route(fault: _Fault) -> Cause:
    title = no_route_clause(fault.path, fault.check)
    details = Phrase("Clients of {address} get no answer unless {node} has another route to them.", **fault.words)
    return state_cause(title, CERTAIN, details)._replace(fix=(route_step(fault.data, fault.path, fault.check),))


def _apart(fault: _Fault) -> Cause:
    data, path, check = fault.data, fault.path, fault.check
    title = port_clause(path, check)
    details = Phrase.counted(
        "{address} is on {node}, but {service} listens on {others}.",
        "{address} is on {node}, but {service} listen on {others}.",
        len(check.services),
        **fault.words,
    )
    if tie_of(data, path.resource).services:
        why = Phrase("Their colocation does not keep them on the same node.")
    else:
        why = Phrase("No group or colocation keeps them on the same node.")
    verify = Step.run(
        Phrase("Both must name the same node:"), locate(data, path.resource), locate(data, check.services[0])
    )
    return state_cause(title, LIKELY if check.cuts else POSSIBLE, Phrase.joined([details, why]))._replace(
        fix=_restoring(colocation_step(data, path.resource, check.services)), verify=(verify,)
    )


def _not_listening(fault: _Fault) -> Cause:
    data, path, check = fault.data, fault.path, fault.check
    title = port_clause(path, check)
    details = Phrase("Nothing on {node} passes the clients of {address} on to it.", **fault.words)
    if not check.cuts:
        details = Phrase("That is fine only if no client connects to it through {address}.", **fault.words)
    steps = (step for service in check.services for step in listener_steps(data, path, check, service))
    verify = Step.run(
        Phrase("On the node that runs {service}, this must show it on {address} or on all addresses:", **fault.words),
        networking.LISTENERS.on(Place.UNKNOWN),
    )
    return state_cause(title, CERTAIN, details)._replace(fix=_restoring(*steps), verify=(verify,))


def _redirected(fault: _Fault, new_port: int) -> Cause:
    check, port = fault.check, fault.check.ports[0]
    words = {"port": f"{port.number}/{port.protocol}", "new_port": str(new_port), **fault.words}
    title = firewall_clause(fault.path, check)
    repair = Phrase(
        "On {nodes}, remove the NAT rule that redirects port {port} of {address} to port {new_port}, also from the"
        " saved rules. If the rule is intended, start what should listen there instead.",
        nodes=listed([fault.path.node, *check.nodes]),
        **words,
    )
    return state_cause(title, CERTAIN, "")._replace(fix=_restoring(Step(repair)))


def _blocked(fault: _Fault) -> Cause:
    check = fault.check
    if check.dead_end:
        return _redirected(fault, check.dead_end.port)
    title = firewall_clause(fault.path, check)
    details = (
        Phrase("The firewall of {others} lets its clients through.", **fault.words)
        if check.cuts and check.nodes
        else ""
    )
    steps = _repair_or_move(fault, *firewall_steps(fault.data, fault.path, check))
    commands = (blocking_command(fault.data, fault.path.node, port.number) for port in check.ports)
    parts = _command_parts(fault, next(filter(None, commands), None))
    return state_cause(title, CERTAIN if check.cuts else POSSIBLE, details)._replace(fix=steps, parts=parts)


_CAUSES: dict[Question, Callable[[_Fault], Cause]] = {
    Question.HELD: _not_held,
    Question.CARRIER: _no_link,
    Question.ROUTE: _no_route,
    Question.TOGETHER: _apart,
    Question.LISTENER: _not_listening,
    Question.FIREWALL: _blocked,
}
