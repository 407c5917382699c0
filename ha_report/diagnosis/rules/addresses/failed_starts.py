"""Addresses that cannot start on a node: it has no connected route to their network segment.

The agent's messages say that it is so, and the node's facts show why.
Sources: heartbeat/IPaddr2, heartbeat/findif.sh and tools/findif.c of resource-agents 1.0 to 4.18.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import address_resources, interfaces_in_segment, needs_route, segment_of
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.node_network import base_interface_name, network_at
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import delete_parameter, networking
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import (
    FINDIF_FAILED,
    NO_ROUTE,
    ROUTE_FAULT_KINDS,
    Attempt,
    attempt_of,
    may_be_findif,
)
from ha_report.diagnosis.causes.shared_fixes import merged_steps
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import finding_from, findings_on, related_failures
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.diagnosis.probes.interfaces import (
    connected_route_command,
)
from ha_report.diagnosis.probes.voters import voting_only_nodes
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.addresses.attempt_evidence import evidence_of, fixes_of, line_with_cause, suspect_of
from ha_report.diagnosis.rules.addresses.route_steps import (
    has_wide_netmask,
    has_worked,
    meant_address,
    name_interface,
    runs_elsewhere,
    steps_without_facts,
    steps_without_segment,
)
from ha_report.diagnosis.rules.addresses.suspect_interfaces import Suspect
from ha_report.diagnosis.rules.addresses.unfit_parameters import missing_route_cause, unfit_parameter_cause
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.model import FactKind
from ha_report.history.operations.failure_wording import failure_nodes_phrase
from ha_report.history.operations.folded_failures import failures as all_failures
from ha_report.history.operations.model import Failure
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.results.claim import Basis
from ha_report.results.command import Guess
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Purpose, Step, Steps


@rule("ipaddr2-no-route")
def no_route(data: ClusterData) -> Iterator[Finding]:
    """Say that an address could not start because no interface of the node is in its network segment.

    Without nic or cidr_netmask, the agent takes them from the routing table, and only connected routes count.  The
    return code is 1 (unknown error, error) up to resource-agents 4.16, and 5 (not installed) from 4.17 on, where it stands
    for every failure of findif.  Both set the fail count to INFINITY, as a failed start is fatal on its node by default.
    """
    for related in related_failures(data, may_be_findif):
        attempts = [attempt_of(data, failure) for failure in related]
        failures_by_cause: dict[tuple[object, ...], list[Failure]] = {}
        for attempt in attempts:
            if _lacks_route(data, attempt):
                failures_by_cause.setdefault(_kind_of_cause(data, attempt), []).append(attempt.failure)
        for failures in failures_by_cause.values():
            yield from findings_on(data, failures, partial(_no_route_offer, data))
        has_other_cause = any(attempt.missing_nic for attempt in attempts)  # nic is set, but names no interface
        if failures_by_cause or has_other_cause:
            continue
        unclear = [attempt for attempt in attempts if _has_only_result(attempt)]
        if unclear:
            yield _possible_no_route_finding(data, unclear)
    yield from _predicted_failure_findings(data)


def _lacks_route(data: ClusterData, attempt: Attempt) -> bool:
    """Say whether there is evidence that an attempt failed for lack of a connected route."""
    if _no_route_confidence(attempt):
        return True
    return bool(attempt.misread_route and missing_route_cause(data, attempt))


def _no_route_confidence(attempt: Attempt) -> str | None:
    """Return the confidence that the node has no route to the address; None if the failure has another reason."""
    if attempt.is_misconfigured or attempt.missing_nic or attempt.kind == "no-interface":
        return None
    has_route_fault = attempt.kind in ROUTE_FAULT_KINDS
    depends_on_route = attempt.parameters is not None and needs_route(attempt.parameters)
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


def _specific_cause(data: ClusterData, attempt: Attempt) -> Cause | None:
    return unfit_parameter_cause(data, attempt) or missing_route_cause(data, attempt)


def _kind_of_cause(data: ClusterData, attempt: Attempt) -> tuple[object, ...]:
    """Return what is equal for the attempts that one finding can explain."""
    specific = _specific_cause(data, attempt)
    suspect = suspect_of(data, attempt)
    specific_clause = specific.clause if specific else None
    flaw_on_node = (attempt.node, suspect.flaw) if suspect and suspect.flaw else None  # each needs its own repair
    return attempt.kind == "interface-down", specific_clause, flaw_on_node


def _no_route_offer(data: ClusterData, failures: list[Failure]) -> Cause:
    attempts = [attempt_of(data, failure) for failure in failures]
    attempts.sort(key=lambda attempt: attempt.fault is None)  # those with a known fault come first
    first = attempts[0]
    message = line_with_cause(data, first, NO_ROUTE)
    causes_by_node = {}
    for attempt in attempts:
        if cause := _specific_cause(data, attempt):
            causes_by_node[attempt.node] = cause
    if causes_by_node:
        first_cause = next(iter(causes_by_node.values()))
        fix = merged_steps({node: cause.fix for node, cause in causes_by_node.items()})
        return first_cause._replace(message=message, fix=fix)
    faulty = [attempt for attempt in attempts if attempt.fault]
    suspect = suspect_of(data, first)
    parts, sources = evidence_of(data, attempts, "ip")
    is_proved = any(_no_route_confidence(attempt) == CERTAIN for attempt in attempts)
    suits_other_nodes = runs_elsewhere(data, first) or interfaces_in_segment(data, first.address or "")
    is_fault_of_node = first.kind == "interface-down" or suits_other_nodes
    checks = _no_route_verify_steps([failure.node for failure in failures], first.searched_route)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.CONFIRMED if is_proved and faulty else Basis.STATED,
        confidence=CERTAIN if is_proved else LIKELY,
        clause=_no_route_clause(data, attempts, suspect),
        details=Phrase.joined(_no_route_sentences(data, attempts)),
        message=message,
        parts=parts,
        evidence=quotes(data, (suspect.source if suspect else None, *sources)),
        fix=_no_route_steps(data, attempts, suspect),
        verify=checks if is_fault_of_node else (),  # the other cures add no route
        references=(
            "findif.sh of resource-agents: nic and netmask come from `ip route list match ADDRESS scope link`",
            "Pacemaker Explained: start-failure-is-fatal",
        ),
    )


def _segment_name(data: ClusterData, attempt: Attempt) -> str:
    return segment_of(data, attempt.address, attempt.parameters) or Phrase(
        "{address}'s network segment", address=attempt.address or attempt.failure.resource
    )


def _no_route_clause(data: ClusterData, attempts: list[Attempt], suspect: Suspect | None) -> Phrase:
    first = attempts[0]
    words = {"nodes": listed(attempt.node for attempt in attempts), "segment": _segment_name(data, first)}
    if first.kind == "interface-down":
        down = (
            Phrase("{names} of {node}", names=each.fault.culprit, node=each.node) for each in attempts if each.fault
        )
        return Phrase("{interfaces} in {segment} is down", interfaces=listed(down), **words)
    if first.namespace:
        return Phrase(
            "the network namespace {name} has no interface with a route to {segment}", name=first.namespace, **words
        )
    if not any(attempt.fault for attempt in attempts):
        if first.may_lack_nic:
            return Phrase(
                "{nodes} found no interface with a route to {segment}, or nic names one that does not exist", **words
            )
        if has_wide_netmask(first) and not first.had_segment:
            return Phrase("{nodes} found no connected route that covers all of {segment}", **words)
        lack = Phrase("{nodes} found no interface with a route to {segment}", **words)
    else:
        faulty_nodes = dict.fromkeys(attempt.node for attempt in attempts if attempt.fault)
        words["nodes"] = listed(faulty_nodes)
        lack = Phrase.counted(
            "{nodes} has no interface in {segment}",
            "{nodes} have no interface in {segment}",
            len(faulty_nodes),
            **words,
        )
        if meant := meant_address(data, first):
            return Phrase("{lack}; {address} may be a typo for {meant}", lack=lack, address=first.address, meant=meant)
        if suspect and suspect.flaw:
            return Phrase("{lack}, and {flaw}", lack=lack, flaw=suspect.flaw)
    return Phrase("{lack}{unset}", lack=lack, unset=_unset_parameter_clause(first.parameters))


def _no_route_steps(data: ClusterData, attempts: list[Attempt], suspect: Suspect | None) -> Steps:
    first = attempts[0]
    if first.namespace:
        return _namespace_steps(data, first)
    if first.kind == "interface-down":
        return fixes_of(attempts)
    if fixes := fixes_of(attempts):
        return *steps_without_segment(data, attempts, suspect, fixes[0]), *fixes[1:]
    network = network_at(data, first.failure.node, first.failure.time_us)
    if network and first.address and first.had_segment and not runs_elsewhere(data, first):
        interface, _ = network.in_segment(first.address)[0]
        nic = base_interface_name(interface)
        sentence = Phrase(
            "Set both nic and cidr_netmask of {resource}, so that it need not wait for a route:",
            resource=first.failure.resource,
        )
        return (Step.run(sentence, *name_interface(data, first, Guess(nic))).with_purpose(Purpose.PREVENT),)
    return () if first.had_segment else steps_without_facts(data, attempts)


def _namespace_steps(data: ClusterData, attempt: Attempt) -> Steps:
    resource = attempt.failure.resource
    words = {"resource": resource, "name": attempt.namespace, "node": attempt.node}
    remove = Step.run(
        Phrase("If {resource} belongs in the node's own network, remove network_namespace:", **words),
        *delete_parameter(data, resource, "network_namespace"),
    )
    connect = Step.by_hand(
        Phrase("Give the namespace {name} on {node} an interface in the address's network. It has these:", **words),
        networking.ADDRESSES_IN_NAMESPACE.fill(network_namespace=attempt.namespace).on(attempt.failure.node),
    )
    return (connect if has_worked(data, attempt, "network_namespace") else remove.or_else(connect),)


def _unset_parameter_clause(parameters: Mapping[str, str] | None) -> str:
    """Return ", and nic is not set" for a missing parameter."""
    if parameters is None or not needs_route(parameters):
        return ""
    if parameters.get("nic"):
        return Phrase(", and cidr_netmask is not set")
    return Phrase(", and nic is not set")


def _no_route_sentences(data: ClusterData, attempts: list[Attempt]) -> Iterator[str]:
    first = attempts[0]
    if first.may_lack_nic:
        yield Phrase(
            "Since resource-agents 4.17, the agent returns 5 for both, and also for an invalid ip or cidr_netmask."
        )
    elif first.nic is None:
        yield Phrase(
            "Without nic, the agent takes the interface from the routing table, and needs a connected route to the address."
        )
        if not (first.fault or first.had_segment) and has_wide_netmask(first):
            yield Phrase("Either no interface is in that network segment, or cidr_netmask is wider than its netmask.")
    elif needs_route(first.parameters or {}):
        yield Phrase(
            "Without cidr_netmask the agent takes the netmask from a connected route on {nic}, and there is none.",
            nic=first.nic,
        )
    for attempt in attempts:
        if attempt.had_segment and not attempt.fault:
            yield Phrase("When the files were collected {node} had such an interface.", node=attempt.node)
    lacks_interfaces = not any(network_at(data, each.failure.node, each.failure.time_us) for each in attempts)
    if first.address and first.failure.node and lacks_interfaces and not first.namespace:
        yield Phrase("To check this, add the output of `ip address` to these files, as {node}/ip.txt.", node=first.node)


def _no_route_verify_steps(nodes: Sequence[str | None], address: str | None) -> Steps:
    step = Phrase(
        "Check that {node} has an interface in this network. No output means that the start will fail:",
        node=listed(node or Phrase("the node") for node in nodes),
    )
    command = connected_route_command(address).on(filter(None, nodes))
    return (Step(step, (command,), needs_commands=True, precedes_start=True),)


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
        details=Phrase("The result alone does not show the cause. For an address, this is the usual one."),
        fix=steps_without_facts(data, attempts),
        references=("findif.sh of resource-agents: the same failure is rc 1 before 4.17 and rc 5 from then on",),
        headline=title,
    )
    return finding_from(data, failures, conclusion)


def _may_take_over(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a node is meant to run a resource.  A ban that a move has left is not meant to stay."""
    bans = (ban for ban in present_state(data).facts_of_resource(resource, FactKind.BANNED) if ban.node == node)
    is_excluded = any(ban.constraint and not ban.constraint.startswith(MOVE_CONSTRAINT_PREFIXES) for ban in bans)
    return not is_excluded and node not in voting_only_nodes(data)


def _predicted_faults(
    data: ClusterData, resource: str, address: str, tried: set[tuple[str, str | None]]
) -> dict[str, dict[str, Fault]]:
    """Return the route faults of the untried nodes, by title and node, if another node is in the address's segment."""
    faults: dict[str, dict[str, Fault]] = {}
    for node in known_nodes(data):
        if (resource, node) in tried or not _may_take_over(data, resource, node):
            continue
        for fault in start_faults(data, resource, node):
            if fault.kind in ROUTE_FAULT_KINDS and interfaces_in_segment(data, address).keys() - {node}:
                faults.setdefault(fault.title, {})[node] = fault
    return faults


def _predicted_failure_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield warnings for addresses that would fail to start on an untried node, although another node can run them."""
    tried = {(failure.resource, failure.node) for failure in all_failures(data)}
    for resource, address in address_resources(data):
        if not needs_route(resource.parameters):
            continue
        for problem, by_node in _predicted_faults(data, resource.id, address, tried).items():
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
                wording=FindingWording(
                    parts=tuple(dict.fromkeys(part for fault in faults for part in fault.parts[1:]))
                ),
                evidence=(*quotes(data, [resource.parameter_sources["ip"]]), *proof),
                steps=merged_steps({node: fault.fix for node, fault in by_node.items()}),
                checks=_no_route_verify_steps(list(by_node), address),
            )
            yield decided_finding(data, trouble, draft, offer)
