"""The cures for an address to which its agent finds no route, with and without the facts of the node.

Source: `findif()` in heartbeat/findif.sh of resource-agents.  The agent needs no route if both nic and cidr_netmask
are set; one of them is not enough.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.ip_addresses import interfaces_in_segment, segment_of
from ha_report.cluster.nodes.connected_routes import USUAL_PREFIXES, nearest_address
from ha_report.cluster.nodes.node_network import ip_of, last_networks
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, set_parameter, show_resource
from ha_report.diagnosis.causes.address_attempts import Attempt
from ha_report.diagnosis.rules.addresses.suspect_interfaces import Suspect
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state
from ha_report.results.command import Blank, Command, Guess
from ha_report.results.step import Step, Steps


def runs_elsewhere(data: ClusterData, attempt: Attempt) -> bool:
    """Say whether another node runs the address, so that a change of its parameters would only restart it."""
    return any(node != attempt.failure.node for node in present_state(data).location(attempt.failure.resource).running)


def has_worked(data: ClusterData, attempt: Attempt, name: str = "ip") -> bool:
    """Say whether the resource was seen to run with the value that a parameter had in this attempt."""
    resource, value = attempt.failure.resource, (attempt.parameters or {}).get(name)
    runs = run_intervals_of(data, resource)[-1:]
    earlier = ((parameters_at(data, resource, run.begin_us) or {}).get(name) for run in runs)
    return runs_elsewhere(data, attempt) or value in earlier


def _may_be_mistyped(data: ClusterData, attempt: Attempt) -> bool:
    return not (
        has_worked(data, attempt, attempt.address_parameter) or interfaces_in_segment(data, attempt.address or "")
    )


def _choice(choices: Sequence[Step], attempt: Attempt) -> Step:
    """Join the cures.  Each one with commands states when it applies, so that none needs a further condition."""
    first, *others = (replace(each, doubted_value=attempt.address or "") if each.commands else each for each in choices)
    return first.or_else(*others)


def meant_address(data: ClusterData, attempt: Attempt) -> str | None:
    """Return the address for which one that has never worked may be a typo."""
    if attempt.address is None or has_worked(data, attempt):
        return None
    return nearest_address(last_networks(data), attempt.address)


def has_wide_netmask(attempt: Attempt) -> bool:
    """Say whether cidr_netmask is wider than most networks, so that it is as suspect as the node's interfaces."""
    network = attempt.network
    return network is not None and network.prefixlen < USUAL_PREFIXES[network.version]


def name_interface(data: ClusterData, attempt: Attempt, nic: str, prefix: str | None = None) -> tuple[Command, ...]:
    """Return the commands after which the agent needs no route."""
    resource = attempt.failure.resource
    netmask = () if attempt.network else set_parameter(data, resource, "cidr_netmask", prefix or _prefix(data, attempt))
    return *set_parameter(data, resource, "nic", attempt.nic if nic == attempt.nic else nic), *netmask


def _prefix(data: ClusterData, attempt: Attempt) -> str:
    if segment := segment_of(data, attempt.address, attempt.parameters):
        return segment.partition("/")[2]
    ip = ip_of(attempt.address)
    return Guess(USUAL_PREFIXES[ip.version]) if ip and attempt.fault else Blank("PREFIX")


def steps_without_segment(
    data: ClusterData, attempts: Sequence[Attempt], suspect: Suspect | None, by_hand: Step
) -> Steps:
    """Return the cure for nodes that are known to have no interface in the address's network, the likeliest first."""
    first = attempts[0]
    resource, nodes = first.failure.resource, [attempt.node for attempt in attempts]
    meant = meant_address(data, first)
    choices = [by_hand]
    if suspect:
        words = {"nic": suspect.name, "nodes": listed(nodes), "resource": resource}
        sentence = Phrase(
            "If {nic} of {nodes} has lost its own address, add it again, also for the next boot:", **words
        )
        add = networking.ADD_ADDRESS.fill(node_address=None, cidr_netmask=_prefix(data, first), nic=suspect.name)
        if suspect.repair or not suspect.flaw:
            set_up = networking.SET_UP.fill(nic=suspect.name).on(nodes) if suspect.is_down else None
            choices = [Step.run(sentence, set_up, add.on(nodes))]
        if not runs_elsewhere(data, first):
            sentence = Phrase(
                "If {resource} belongs on {nic}, set both nic and cidr_netmask. It then needs no route:", **words
            )
            choices.insert(0, Step.run(sentence, *name_interface(data, first, suspect.name)))
    if meant:
        sentence = Phrase("If {address} is a typo for {meant}, correct it:", address=first.address, meant=meant)
        choices.insert(0, Step.run(sentence, *set_parameter(data, resource, "ip", Guess(meant))))
    elif _may_be_mistyped(data, first) and not (suspect and suspect.repair):
        choices.insert(len(choices) if suspect else 0, _step_to_correct_address(data, first))
    return *(suspect.repair if suspect and not meant else ()), _choice(choices, first)


def _step_to_correct_address(data: ClusterData, attempt: Attempt) -> Step:
    sentence = Phrase("If {address|the address} is mistyped, correct it:", address=attempt.address)
    return Step.run(
        sentence, *set_parameter(data, attempt.failure.resource, attempt.address_parameter, Blank("ADDRESS"))
    )


def steps_without_facts(data: ClusterData, attempts: Sequence[Attempt]) -> Steps:
    """Return the command whose output tells the causes apart, and the cure for each."""
    first = attempts[0]
    nodes = [attempt.failure.node for attempt in attempts if attempt.failure.node]
    resource = first.failure.resource
    words = {"resource": resource, "nodes": listed(nodes) or None, "address": first.searched_route}
    if first.parameters is None:
        sentence = Phrase(
            "Compare the parameters of {resource} with the networks and links of {nodes|the node}:", **words
        )
        look = Step.search(sentence, show_resource(data, resource), networking.LINKS_AND_ADDRESSES.on(nodes))
    else:
        sentence = Phrase(
            "Look on {nodes|the node} for the interface in the network of {address|the address}:", **words
        )
        look = Step.search(sentence, networking.LINKS_AND_ADDRESSES.on(nodes))
    return look, _choice([*_possible_cures(data, first, nodes)], first)


def _possible_cures(data: ClusterData, attempt: Attempt, nodes: list[str]) -> Iterator[Step]:
    resource, nic = attempt.failure.resource, attempt.nic or Blank("INTERFACE")
    netmask = Step.run(
        Phrase("If cidr_netmask is less than the prefix length of that network, correct it:"),
        *set_parameter(data, resource, "cidr_netmask", Blank("PREFIX")),
    )
    may_be_netmask = (attempt.parameters is None or attempt.network) and not has_worked(data, attempt, "cidr_netmask")
    if may_be_netmask and has_wide_netmask(attempt):
        yield netmask
    yield Step.run(
        Phrase("If the interface in that network is DOWN, check its link, and bring it up:"),
        networking.SET_UP.fill(nic=Guess(nic) if attempt.nic else nic).on(nodes),
    )
    if attempt.may_lack_nic:
        yield Step.run(
            Phrase("If nic names an interface that does not exist, correct it:"),
            *set_parameter(data, resource, "nic", Blank("INTERFACE")),
        )
    if runs_elsewhere(data, attempt):
        add = networking.ADD_ADDRESS.fill(node_address=None, cidr_netmask=_prefix(data, attempt), nic=nic)
        yield Step.run(
            Phrase("If no interface is in that network, give the right one an address of its own there:"), add.on(nodes)
        )
        return
    if _may_be_mistyped(data, attempt):
        yield _step_to_correct_address(data, attempt)
    if may_be_netmask and not has_wide_netmask(attempt):
        yield netmask
    yield Step.run(
        Phrase(
            "If the address is right, but the node has no address or route in its network, set both nic and cidr_netmask:"
        ),
        *name_interface(data, attempt, Blank("INTERFACE")),
    )
