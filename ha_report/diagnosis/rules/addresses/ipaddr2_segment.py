"""Addresses that cannot start on a node because it has no connected route to their network segment.

Sources: heartbeat/IPaddr2, heartbeat/findif.sh and tools/findif.c of resource-agents 1.0 to 4.18.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import (
    CLEAN_UP,
    Command,
    agent_log,
    cleanup,
    networking,
    set_parameter,
    show_configuration,
)
from ha_report.diagnosis.build_finding import Conclusion, finding_from, related_failures
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import (
    NO_ROUTE,
    WRONG,
    Attempt,
    addresses,
    attempt_of,
    may_be_findif,
    segment_of,
)
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.symptom_search import by_cause, with_symptom
from ha_report.incident.configuration import ConfiguredResource
from ha_report.incident.configuration_lookups import known_nodes, resource_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.model import OcfRc, Source
from ha_report.incident.nodes.node_network import NodeNetwork, ip_of, last_networks
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import failure_title, where_attempted
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def _no_route_proof(attempt: Attempt) -> str | None:
    """Return the confidence that the node has no route to the address; None if the failure has another reason."""
    if attempt.missing_nic or attempt.says(WRONG) or attempt.lacks_nic:
        return None
    if attempt.address is not None and ip_of(attempt.address) is None:
        return None
    hard = attempt.failure.rc in (OcfRc.NOT_CONFIGURED, OcfRc.INVALID_PARAM)
    if attempt.says(NO_ROUTE):
        return "certain" if attempt.off_segment or attempt.is_free else "likely"
    if hard or (attempt.parameters is not None and not attempt.is_free):
        return None
    if attempt.findif_failed:
        return "certain" if attempt.off_segment else "likely"
    if attempt.off_segment:
        return "likely"
    return None


def _has_only_result(attempt: Attempt) -> bool:
    """Say whether only the result is known, so that a missing segment is just a possibility."""
    silent = not attempt.messages and attempt.failure.reason is None
    is_possible = attempt.parameters is None or (attempt.is_free and attempt.off_segment is None)
    return silent and is_possible and attempt.failure.rc == OcfRc.UNKNOWN_ERROR


def no_route(incident: Incident) -> Iterator[Finding]:
    """Say that an address could not start because no interface of the node is in its network segment.

    Without nic or cidr_netmask, the agent takes them from the routing table, and only connected routes count.  The
    return code is 1 (unknown error, error) up to resource-agents 4.16, and 5 (not installed) from 4.17 on.  Both set the
    fail count to INFINITY, as a failed start is fatal on its node by default.
    """
    for group in related_failures(incident, may_be_findif):
        attempts = [attempt_of(incident, failure) for failure in group]
        sure = [attempt for attempt in attempts if _no_route_proof(attempt)]
        for of_one_cause in by_cause(incident, [attempt.failure for attempt in sure]):
            same_cause = [attempt for attempt in sure if attempt.failure in of_one_cause]
            for part in (
                [attempt for attempt in same_cause if attempt.down],
                [attempt for attempt in same_cause if not attempt.down],
            ):
                if part:
                    yield _no_route_finding(incident, part)
        if not sure:
            unclear = [attempt for attempt in attempts if _has_only_result(attempt)]
            if unclear:
                yield _possible(incident, unclear)
    yield from _before_it_fails(incident)


def _before_it_fails(incident: Incident) -> Iterator[Finding]:
    """Yield the addresses that would fail on a node to which they have not moved yet."""
    tried = {(failure.resource, failure.node) for failure in failures(incident)}
    for resource, address in addresses(incident):
        if (resource.parameters.get("nic") and resource.parameters.get("cidr_netmask")) or "nic" in resource.by_rule:
            continue
        networks = [
            network
            for network in last_networks(incident)
            if network.node in known_nodes(incident) and network.routes and network.is_whole
        ]
        lacking = [
            network for network in networks if not network.in_segment(address) or network.down_in_segment(address)
        ]
        untried = [network for network in lacking if (resource.id, network.node) not in tried]
        if len(lacking) < len(networks):
            down = [network for network in untried if network.down_in_segment(address)]
            bare = [network for network in untried if network not in down]
            yield from [_would_fail(incident, resource, address, part) for part in (down, bare) if part]


def _would_fail(incident: Incident, resource: ConfiguredResource, address: str, lacking: list[NodeNetwork]) -> Finding:
    nodes = listed(network.node for network in lacking)
    segment = segment_of(incident, address, resource.parameters)
    down = [(network.node, *found) for network in lacking for found in network.down_in_segment(address)]
    return Finding(
        rule="ipaddr2-no-route",
        severity="warning",
        confidence="certain",
        title=Phrase(
            "{resource} would fail to start on {nodes}: {lack}, and {unset} is not set",
            resource=resource.id,
            nodes=nodes,
            lack=_lack_there(
                [name for _, name, _ in down], segment or Phrase("{address}'s network segment", address=address)
            ),
            unset="cidr_netmask" if resource.parameters.get("nic") else "nic",
        ),
        cause=Phrase(
            'A failover there would fail with "unknown error" ("not installed" in resource-agents 4.17 and later).'
        ),
        resource=resource.id,
        node=lacking[0].node,
        evidence=quotes(
            incident,
            [
                resource.parameter_sources["ip"],
                *(source for _, _, source in down),
                *(source for network in lacking for _, _, source in network.segments()[:2]),
            ],
        ),
        remedy=tuple(_before(resource.id, nodes, segment, down)),
        verify=(_route_to(address),),
    )


def _lack_there(down: list[str], segment: str) -> Phrase:
    """Return what is missing for an address: an interface, or that it is up."""
    if down:
        return Phrase("{interfaces} in {segment} is down there", interfaces=listed(down), segment=segment)
    return Phrase("no interface there is in {segment}", segment=segment)


def _before(resource: str, nodes: str, segment: str | None, down: list[tuple[str, str, Source]]) -> Iterator[str]:
    """Yield what to do before the resource has to start there."""
    for node, name, _ in down:
        yield from (Phrase("On {node}:", node=node), networking.SET_UP.given(nic=name).on(node))
    if not down:
        yield Phrase(
            "Give {nodes} an interface with an address in {segment}, or keep {resource} from running there.",
            nodes=nodes,
            segment=segment or Phrase("the segment"),
            resource=resource,
        )


def _route_to(address: str | None) -> Command:
    """Return the command that shows the connected route to an address."""
    route = networking.CONNECTED_ROUTE_IPV6 if ":" in (address or "") else networking.CONNECTED_ROUTE
    return route.given(ip=address or "ADDRESS")


def _no_route_finding(incident: Incident, attempts: list[Attempt]) -> Finding:
    failures = [attempt.failure for attempt in attempts]
    first = attempts[0]
    surest = "certain" if any(_no_route_proof(attempt) == "certain" for attempt in attempts) else "likely"
    segment = segment_of(incident, first.address, first.parameters)
    why = Conclusion(
        rule="ipaddr2-no-route",
        confidence=surest,
        title=failure_title(failures, _title(attempts, segment)),
        cause=Phrase.joined(_no_route_cause(incident, attempts)),
        sources=tuple(_network_sources(incident, attempts)),
        remedy=_no_route_remedy(incident, attempts, segment),
        verify=_no_route_verify(first),
        references=(
            "findif.sh of resource-agents: nic and netmask come from `ip route list match ADDRESS scope link`",
            "Pacemaker Explained: start-failure-is-fatal",
        ),
    )
    return finding_from(incident, failures, with_symptom(incident, failures, why))


def _title(attempts: list[Attempt], segment: str | None) -> Phrase:
    """Return the reason for the title: the interface is down, or there is none and the parameters do not name it."""
    first, failures = attempts[0], [attempt.failure for attempt in attempts]
    if first.down:
        return Phrase("{interfaces} in {segment} is down", interfaces=_down(attempts), segment=segment or first.address)
    return Phrase("{lack}{unset}", lack=_lack(first, failures, segment), unset=_unset(first))


def _down(attempts: list[Attempt]) -> str:
    """Return "eth1 of node02": the interfaces that are down."""
    return listed(
        Phrase("{names} of {node}", names=name, node=attempt.failure.node or Phrase("the node"))
        for attempt in attempts
        for name, _ in attempt.down
    )


def _lack(first: Attempt, failures: list[Failure], segment: str | None) -> str:
    nodes = listed(failure.node or Phrase("the node") for failure in failures)
    return Phrase.counted(
        "{nodes} has no interface in {segment}",
        "{nodes} have no interface in {segment}",
        len({failure.node for failure in failures}),
        nodes=nodes,
        segment=segment or Phrase("{address}'s network segment", address=first.address or first.failure.resource),
    )


def _unset(attempt: Attempt) -> str:
    """Return ", and nic is not set" for a missing parameter."""
    if attempt.parameters is None:
        return ""
    if not attempt.nic:
        return Phrase(", and nic is not set")
    return Phrase(", and cidr_netmask is not set") if not attempt.parameters.get("cidr_netmask") else ""


def _no_route_cause(incident: Incident, attempts: list[Attempt]) -> Iterator[str]:
    first = attempts[0]
    if first.nic is None:
        yield Phrase(
            "Without nic, the agent takes the interface from the routing table, and needs a connected route to"
            " the address."
        )
    elif first.is_free:
        yield Phrase(
            "Without cidr_netmask the agent takes the netmask from a connected route on {nic}, and there is none.",
            nic=first.nic,
        )
    for attempt in attempts:
        if attempt.off_segment and attempt.network:
            networks = listed(
                Phrase("{name} in {network}", name=name, network=network)
                for name, network, _ in attempt.network.segments()
            )
            yield (
                Phrase("{node} has only {own}.", node=attempt.failure.node, own=networks)
                if networks
                else Phrase("{node} is not on any network.", node=attempt.failure.node)
            )
        elif attempt.down:
            yield Phrase(
                "When the files were gathered {interfaces} was administratively down: it keeps its address, but has no"
                " route.",
                interfaces=_down([attempt]),
            )
        elif attempt.off_segment is False:
            yield Phrase(
                "When the files were gathered {node} had such an interface; it came up too late for this start.",
                node=attempt.failure.node,
            )
    others = [Phrase("{names} of {node}", node=node, names=names) for node, names in _serving(incident, attempts)]
    if others:
        yield Phrase("Other nodes have an interface in this segment: {interfaces}.", interfaces=listed(others))


def _serving(incident: Incident, attempts: list[Attempt]) -> Iterator[tuple[str, str]]:
    """Yield the other nodes with an interface in the segment, and its name."""
    failed = {attempt.failure.node for attempt in attempts}
    for network in last_networks(incident):
        if network.node not in failed and attempts[0].address:
            names = [name for name, _ in network.in_segment(attempts[0].address)]
            if names and network.node in (known_nodes(incident) or [network.node]):
                yield network.node, listed(names)


def _network_sources(incident: Incident, attempts: list[Attempt]) -> Iterator[Source]:
    """Yield the lines that prove it: the existing routes and addresses, and the parameters."""
    for attempt in attempts:
        if attempt.network is not None and attempt.off_segment:
            yield from [source for _, _, source in attempt.network.segments()][:2]
        yield from [source for _, source in attempt.down]
    resource = resource_of(incident, attempts[0].failure.resource)
    if resource is not None:
        yield resource.parameter_sources.get("ip", resource.source)


def _no_route_remedy(incident: Incident, attempts: list[Attempt], segment: str | None) -> tuple[str, ...]:
    first, nodes = attempts[0], [attempt.failure.node for attempt in attempts]
    if first.down:
        return _set_up(incident, attempts)
    named = listed(node or Phrase("the node") for node in nodes)
    names = {names for _, names in _serving(incident, attempts)}
    like = Phrase(" (on other nodes it is {names})", names=listed(names)) if names else ""
    lines: list[str] = [
        Phrase(
            "Give {nodes} an interface with an address in {segment}{like}.",
            nodes=named,
            segment=segment or Phrase("the address's network segment"),
            like=like,
        )
    ]
    lines += [CLEAN_UP, *(cleanup(incident, first.failure.resource, node) for node in nodes)]
    if not first.nic:
        lines.append(Phrase("Or, where the interface has the same name on every node, set nic:"))
        lines += set_parameter(incident, first.failure.resource, "nic", next(iter(names), "INTERFACE").split(",")[0])
    return tuple(lines)


def _set_up(incident: Incident, attempts: list[Attempt]) -> tuple[str, ...]:
    """Return how to set the interfaces up, now and at the next boot."""
    interfaces = [(attempt.failure.node, name) for attempt in attempts for name, _ in attempt.down]
    return (
        *(
            line
            for node, name in interfaces
            for line in (
                Phrase("On {node}:", node=node or Phrase("the node")),
                networking.SET_UP.given(nic=name).on(node),
            )
        ),
        Phrase("Make sure that the network configuration also brings it up at boot."),
        CLEAN_UP,
        *(cleanup(incident, attempt.failure.resource, attempt.failure.node) for attempt in attempts),
    )


def _no_route_verify(attempt: Attempt) -> tuple[str, ...]:
    return (
        Phrase(
            "On {node}, this must show an interface. If it prints nothing, the start will fail:",
            node=attempt.failure.node or Phrase("the node"),
        ),
        _route_to(attempt.address),
    )


def _possible(incident: Incident, attempts: list[Attempt]) -> Finding:
    """Return the most likely reason for an address that fails to start without any message."""
    failures = [attempt.failure for attempt in attempts]
    first = attempts[0]
    on = first.failure.node or Phrase("the node")
    why = Conclusion(
        rule="ipaddr2-no-route",
        confidence="possible",
        title=Phrase(
            "{resource} could not start{where}, perhaps because {on} has no interface in the address's segment",
            resource=first.failure.resource,
            where=where_attempted(failures),
            on=on,
        )
        + ("" if first.parameters else Phrase(" and nic is not set")),
        cause=Phrase(
            "The result alone does not show the cause. For an address, the usual one is that nic is not set, and no"
            " interface of {on} has an address in its segment.",
            on=on,
        ),
        remedy=(
            Phrase(
                "To confirm this, collect the agent's log lines from {on}, the configuration and the node's network"
                " settings:",
                on=on,
            ),
            agent_log(incident, first.failure.resource),
            networking.ADDRESSES,
            networking.ROUTES,
            *show_configuration(incident),
        ),
        verify=_no_route_verify(first),
        references=("findif.sh of resource-agents: the same failure is rc 1 before 4.17 and rc 5 from then on",),
    )
    return finding_from(incident, failures, why)


RULES = (
    Rule(
        id="ipaddr2-no-route",
        find=no_route,
        looks_at=(
            "a failed start of IPaddr2 or IPaddr with rc 1 or 5",
            (
                'the agent\'s messages "Unable to find nic or netmask", "Unable to find cidr_netmask", "[findif] failed" (from'
                ' resource-agents 3.9.4 on), "findif -C] failed", "Cannot use default route w/o netmask", "No interface found" before'
            ),
            "the parameters nic and cidr_netmask",
            "addresses and routes of all nodes, and whether the interface in the segment is down",
        ),
        example="Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: Unable to find nic or netmask.",
    ),
)
