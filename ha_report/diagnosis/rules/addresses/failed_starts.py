"""Addresses that cannot start on a node: it lacks the interface in nic, or a connected route to their network segment.

The agent's messages say that it is so, and the node's facts show why.
Sources: heartbeat/IPaddr2, heartbeat/findif.sh and tools/findif.c of resource-agents 1.0 to 4.18.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes, resource_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import address_resources, interfaces_in_segment, needs_route, segment_of
from ha_report.cluster.model.core import OcfRc, Source
from ha_report.cluster.nodes.node_network import network_at, network_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import agent_log, journal, networking, set_parameter, show_configuration
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import (
    FINDIF_FAILED,
    NO_ROUTE,
    ROUTE_FAULT_KINDS,
    Attempt,
    attempt_of,
    lacks_nic,
    may_be_findif,
    start_without_nic,
)
from ha_report.diagnosis.causes.shared_fixes import merged_steps
from ha_report.diagnosis.findings.fact_sentences import fact_parts
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import finding_from, findings_on, related_failures
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.diagnosis.probes.interfaces import (
    connected_route_command,
    rename_or_unset_nic_steps,
    step_to_add_interface,
)
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.addresses.unfit_parameters import unfit_parameter_cause
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.of_failures import failed_facts
from ha_report.history.operations.address_failures import monitor_found_stopped
from ha_report.history.operations.failure_wording import failure_nodes_phrase
from ha_report.history.operations.folded_failures import failures as all_failures
from ha_report.history.operations.model import Failure
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.results.command import Blank
from ha_report.results.finding import Aspect, Basis, Finding, Part
from ha_report.results.step import Step, Steps

_USUAL_PREFIXES = {4: 24, 6: 64}  # by IP version


def _evidence(
    data: ClusterData, attempts: list[Attempt], parameter: str
) -> tuple[tuple[Part, ...], tuple[Source, ...]]:
    """Return the faults' additional parts, and the sources of their evidence and of the parameter."""
    faults = [attempt.fault for attempt in attempts if attempt.fault]
    sources = [Source(line.file, line.line) for fault in faults for line in fault.parts[0].proof]
    if resource := resource_of(data, attempts[0].failure.resource):
        sources.append(resource.parameter_sources.get(parameter, resource.source))
    return tuple(dict.fromkeys(part for fault in faults for part in fault.parts[1:])), tuple(sources)


def _fixes(attempts: list[Attempt]) -> Steps:
    return merged_steps({attempt.node: attempt.fault.fix for attempt in attempts if attempt.fault})


@rule("ipaddr2-no-route")
def no_route(data: ClusterData) -> Iterator[Finding]:
    """Say that an address could not start because no interface of the node is in its network segment.

    Without nic or cidr_netmask, the agent takes them from the routing table, and only connected routes count.  The
    return code is 1 (unknown error, error) up to resource-agents 4.16, and 5 (not installed) from 4.17 on.  Both set the
    fail count to INFINITY, as a failed start is fatal on its node by default.
    """
    for group in related_failures(data, may_be_findif):
        attempts = [attempt_of(data, failure) for failure in group]
        confirmed = [attempt for attempt in attempts if _no_route_confidence(attempt)]
        groups: dict[tuple[bool, bool], list[Failure]] = {}
        for attempt in confirmed:
            has_unfit_parameter = unfit_parameter_cause(data, attempt) is not None
            groups.setdefault((attempt.kind == "interface-down", has_unfit_parameter), []).append(attempt.failure)
        for part in groups.values():
            yield from findings_on(data, part, partial(_no_route_offer, data))
        if not confirmed and (unclear := [attempt for attempt in attempts if _has_only_result(attempt)]):
            yield _possible_no_route_finding(data, unclear)
    yield from _predicted_failure_findings(data)


def _no_route_confidence(attempt: Attempt) -> str | None:
    """Return the confidence that the node has no route to the address; None if the failure has another reason."""
    if attempt.is_misconfigured or attempt.missing_nic or attempt.kind == "no-interface":
        return None
    has_route_fault, depends_on_route = (
        attempt.kind in ROUTE_FAULT_KINDS,
        attempt.parameters is not None and needs_route(attempt.parameters),
    )
    if NO_ROUTE.search(attempt.messages):
        return CERTAIN if has_route_fault or depends_on_route else LIKELY
    if attempt.failure.rc in (OcfRc.NOT_CONFIGURED, OcfRc.INVALID_PARAM) or not needs_route(attempt.parameters or {}):
        return None
    if FINDIF_FAILED.search(attempt.messages):
        return CERTAIN if has_route_fault else LIKELY
    return LIKELY if has_route_fault else None


def _has_only_result(attempt: Attempt) -> bool:
    """Say whether only the result is known, so that a missing segment is just a possibility."""
    is_possible = needs_route(attempt.parameters or {}) and not attempt.had_segment
    return is_possible and not attempt.messages and attempt.failure.rc == OcfRc.UNKNOWN_ERROR


def _no_route_offer(data: ClusterData, failures: list[Failure]) -> Cause:
    attempts = [attempt_of(data, failure) for failure in failures]
    first = attempts[0]
    if cause := unfit_parameter_cause(data, first):
        return cause
    resource, nodes = first.failure.resource, listed(attempt.node for attempt in attempts)
    segment = segment_of(data, first.address, first.parameters)
    segment = segment or Phrase("{address}'s network segment", address=first.address or resource)
    faults = [attempt.fault for attempt in attempts if attempt.fault]
    fixes = _fixes(attempts) or (step_to_add_interface(nodes, segment),)
    if first.kind == "interface-down":
        down = (
            Phrase("{names} of {node}", names=attempt.fault.culprit, node=attempt.node)
            for attempt in attempts
            if attempt.fault
        )
        problem = Phrase("{interfaces} in {segment} is down", interfaces=listed(down), segment=segment)
    else:
        count = len({failure.node for failure in failures})
        problem = Phrase.counted(
            "{nodes} has no interface in {segment}",
            "{nodes} have no interface in {segment}",
            count,
            nodes=nodes,
            segment=segment,
        )
        problem = Phrase("{lack}{unset}", lack=problem, unset=_unset_parameter_clause(first.parameters))
        if not faults and _has_wide_netmask(first):
            problem = Phrase(
                "{nodes} found no connected route that covers all of {segment}", nodes=nodes, segment=segment
            )
        if not first.nic:
            interfaces = interfaces_in_segment(data, first.address) if first.address else {}
            name = next((name for name, _ in interfaces.values()), Blank("INTERFACE"))
            sentence = Phrase("Set nic of {resource} to an interface that every node has:", resource=resource)
            set_nic = Step.run(sentence, *set_parameter(data, resource, "nic", name))
            fixes = (fixes[0].or_else(set_nic, *_corrections_of_address(data, first)), *fixes[1:])
    parts, sources = _evidence(data, attempts, "ip")
    is_proved = any(_no_route_confidence(attempt) == CERTAIN for attempt in attempts)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.CONFIRMED if is_proved and faults else Basis.STATED,
        confidence=CERTAIN if is_proved else LIKELY,
        clause=problem,
        details=Phrase.joined(_no_route_cause(data, attempts)),
        parts=parts,
        evidence=quotes(data, sources),
        fix=tuple(fixes),
        verify=_no_route_verify_steps([failure.node for failure in failures], first.searched_route),
        references=(
            "findif.sh of resource-agents: nic and netmask come from `ip route list match ADDRESS scope link`",
            "Pacemaker Explained: start-failure-is-fatal",
        ),
    )


def _corrections_of_address(data: ClusterData, attempt: Attempt) -> Iterator[Step]:
    """Offer to correct an address that was never seen to work, if no output of the node tells more."""
    resource = attempt.failure.resource
    is_untried = not (attempt.fault or attempt.had_segment or run_intervals_of(data, resource))
    if is_untried and "ip" in (attempt.parameters or {}):
        sentence = Phrase("Correct the address, if {address} is mistyped:", address=attempt.address)
        yield Step.run(sentence, *set_parameter(data, resource, "ip", Blank("ADDRESS")))


def _has_wide_netmask(attempt: Attempt) -> bool:
    """Say whether cidr_netmask is wider than most networks, so that it is as suspect as the node's interfaces."""
    network = network_of(attempt.address or "", (attempt.parameters or {}).get("cidr_netmask"))
    return network is not None and not attempt.had_segment and network.prefixlen < _USUAL_PREFIXES[network.version]


def _unset_parameter_clause(parameters: Mapping[str, str] | None) -> str:
    """Return ", and nic is not set" for a missing parameter."""
    if parameters is None or not needs_route(parameters):
        return ""
    if parameters.get("nic"):
        return Phrase(", and cidr_netmask is not set")
    return Phrase(", and nic is not set")


def _no_route_cause(data: ClusterData, attempts: list[Attempt]) -> Iterator[str]:
    first = attempts[0]
    if first.nic is None:
        yield Phrase(
            "Without nic, the agent takes the interface from the routing table, and needs a connected route to the address."
        )
        if not first.fault and _has_wide_netmask(first):
            yield Phrase("Either no interface is in that network segment, or cidr_netmask is wider than its netmask.")
    elif needs_route(first.parameters or {}):
        yield Phrase(
            "Without cidr_netmask the agent takes the netmask from a connected route on {nic}, and there is none.",
            nic=first.nic,
        )
    for attempt in attempts:
        if attempt.had_segment and not attempt.fault:
            yield Phrase(
                "When the files were collected {node} had such an interface; it came up too late for this start.",
                node=attempt.node,
            )
    lacks_interfaces = not any(network_at(data, each.failure.node, each.failure.time_us) for each in attempts)
    if first.address and first.failure.node and lacks_interfaces:
        yield Phrase("To check this, add the output of `ip address` to these files, as {node}/ip.txt.", node=first.node)


def _no_route_verify_steps(nodes: Sequence[str | None], address: str | None) -> Steps:
    step = Phrase(
        "Check that {node} has an interface in this network. No output means that the start will fail:",
        node=listed(node or Phrase("the node") for node in nodes),
    )
    return (Step.run(step, connected_route_command(address).on(filter(None, nodes))),)


def _possible_no_route_finding(data: ClusterData, attempts: list[Attempt]) -> Finding:
    """Return the most likely reason for an address that fails to start without any message."""
    failures = [attempt.failure for attempt in attempts]
    first = attempts[0]
    node = first.node
    title = Phrase(
        "{resource} could not start{where}, perhaps because {on} has no interface in the address's segment",
        resource=first.failure.resource,
        where=failure_nodes_phrase(failures),
        on=node,
    )
    if not first.parameters:
        title += Phrase(" and nic is not set")
    conclusion = Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=POSSIBLE,
        clause=title,
        details=Phrase(
            "The result alone does not show the cause. For an address, the usual one is that nic is not set, and no"
            " interface of {on} has an address in its segment.",
            on=node,
        ),
        fix=(
            Step.search(
                Phrase(
                    "To confirm this, collect the agent's log lines from {on}, the configuration and the node's network"
                    " settings:",
                    on=node,
                ),
                agent_log(data, first.failure.resource),
                networking.ADDRESSES,
                networking.ROUTES,
                *show_configuration(data),
            ),
        ),
        verify=_no_route_verify_steps([first.failure.node], first.address),
        references=("findif.sh of resource-agents: the same failure is rc 1 before 4.17 and rc 5 from then on",),
        headline=title,
    )
    return finding_from(data, failures, conclusion, cleans_up=False)


def _predicted_failure_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield warnings for addresses that would fail to start on an untried node, although another node can run them."""
    tried = {(failure.resource, failure.node) for failure in all_failures(data)}
    for resource, address in address_resources(data):
        groups: dict[str, dict[str, Fault]] = {}  # by title and node
        if needs_route(resource.parameters):
            for node in known_nodes(data):
                if (resource.id, node) in tried:
                    continue
                for fault in start_faults(data, resource.id, node):
                    if fault.kind in ROUTE_FAULT_KINDS and interfaces_in_segment(data, address).keys() - {node}:
                        groups.setdefault(fault.title, {})[node] = fault
        for problem, by_node in groups.items():
            nodes, faults = listed(by_node), list(by_node.values())
            proof = (line for fault in faults for line in fault.parts[0].proof)
            trouble = trouble_of_state(resource=resource.id, node=next(iter(by_node)))
            offer = state_cause(
                Phrase(
                    "{resource} would fail to start on {nodes}: {lack}, and {unset} is not set",
                    resource=resource.id,
                    nodes=nodes,
                    lack=problem,
                    unset="cidr_netmask" if resource.parameters.get("nic") else "nic",
                ),
                CERTAIN if faults[0].rc else LIKELY,
                Phrase(
                    'A failover there would fail with "unknown error" ("not installed" in resource-agents 4.17 and later).'
                ),
            )
            draft = Finding(
                severity="warning",
                parts=tuple(dict.fromkeys(part for fault in faults for part in fault.parts[1:])),
                evidence=(*quotes(data, [resource.parameter_sources["ip"]]), *proof),
                steps=merged_steps({node: fault.fix for node, fault in by_node.items()}),
                checks=_no_route_verify_steps(list(by_node), address),
            )
            yield decided_finding(data, trouble, draft, offer)


@rule("ipaddr2-nic-missing")
def no_nic(data: ClusterData) -> Iterator[Finding]:
    """Say that the parameter nic names an interface that the node does not have.

    The agent returns 6 (not configured), which is fatal for the whole cluster: nodes with the interface are not tried,
    either.
    """
    for failures in related_failures(data, may_be_findif):
        if attempts := [attempt for failure in failures if lacks_nic(attempt := attempt_of(data, failure))]:
            yield _no_nic_finding(data, attempts)


def _no_nic_finding(data: ClusterData, attempts: list[Attempt]) -> Finding:
    first, failures = attempts[0], [attempt.failure for attempt in attempts]
    failed_monitors = [
        other
        for other in all_failures(data)
        if monitor_found_stopped(other) and start_without_nic(data, other) in failures
    ]
    nic = first.missing_nic or first.nic or "nic"
    confirmed_attempts = [attempt for attempt in attempts if attempt.kind == "no-interface"]
    parts, sources = _evidence(data, confirmed_attempts or [first._replace(fault=None)], "nic")
    fix = _fixes(confirmed_attempts) or rename_or_unset_nic_steps(data, first.failure.resource, nic)
    if failed_monitors:
        sentence = Phrase("The interface existed earlier. The address was lost with it.")
        parts += (
            Part(Aspect.CHANGED, sentence),
            *fact_parts(data, [failed_facts(data)[failed_monitors[0]]], Aspect.CHANGED),
        )
        restore = Phrase("Restore {nic} on {node}, and check the log for what removed it:", nic=nic, node=first.node)
        fix = (Step.run(restore, networking.INTERFACES, journal(data, failed_monitors[0].time_us, words=(nic,))),)
    problem = Phrase.counted(
        "{nodes} has no interface {nic}, which the parameter nic names",
        "{nodes} have no interface {nic}, which is set as nic",
        len(failures),
        nodes=listed(attempt.node for attempt in attempts),
        nic=nic,
    )
    check = Step.run(
        Phrase("Check on each node that the interface is UP:"), networking.INTERFACE.fill(nic=nic).on(Place.EACH_NODE)
    )
    is_sure = any(attempt.missing_nic for attempt in attempts) or FINDIF_FAILED.search(first.messages)
    conclusion = Cause(
        kind=CauseKind.STATE,
        basis=Basis.CONFIRMED if is_sure and confirmed_attempts else Basis.STATED,
        confidence=CERTAIN if is_sure else LIKELY,
        clause=problem,
        parts=parts,
        evidence=quotes(data, sources),
        fix=tuple(fix),
        verify=(check,) if failed_monitors else (),  # the other steps remove nic
        references=("findif.sh of resource-agents: an interface that does not exist is OCF_ERR_CONFIGURED (6)",),
    )
    return finding_from(data, failures, conclusion, failed_monitors)
