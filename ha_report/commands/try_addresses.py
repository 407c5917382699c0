"""`--try-addresses`: an ARP probe for each running address of the CIB, and a connection from a peer to each of its ports."""

import pathlib
from collections.abc import Collection, Iterator
from contextlib import ExitStack, suppress

from collectors.address_tries import ArpProbe, Connect, tries_item
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.client_path import Path, Question, Verdict
from ha_report.cluster.nodes.node_network import base_interface_name, ip_of, last_networks
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.login_options import Login
from ha_report.commands.status_queries import LiveState, NodeFiles, live_state
from ha_report.commands.status_samples import files_from, look_at, with_files
from ha_report.commands.status_second_sample import has_stayed_settled, is_changing
from ha_report.errors import UserError
from ha_report.files.bundle_format import ADDRESS_TRIES_FILE
from ha_report.files.destination import temporary_folder
from ha_report.history.client_path.paths import present_paths
from ha_report.history.client_path.ties import tie_of

_UNSETTLED = "the cluster is not settled"


def tries_on_cluster(login: Login, nodes: Collection[str], here: str | None) -> NodeFiles:
    """Look at the cluster, and return the results of the tries that `nodes` can make.  `here` needs no ssh."""
    with ExitStack() as stack:
        folder = stack.enter_context(temporary_folder())
        login = stack.enter_context(login.shared_with([node for node in nodes if node != here]))
        asked: Collection[str | None] = [login.from_node] if here or login.from_node else nodes
        states = (_state_of(stack, folder, login._replace(from_node=node)) for node in asked)
        live = next(filter(None, states), None)
        if live is None:
            return _not_tried("Pacemaker does not answer")
        files = look_at(live, addresses=True, databases=False, among=nodes)
        return tries_after(stack.enter_context(with_files(folder, live, files)))


def _state_of(stack: ExitStack, folder: pathlib.Path, login: Login) -> LiveState | None:
    with suppress(UserError):  # the collection names the nodes that cannot be reached
        return stack.enter_context(live_state(folder, login))
    return None


def tries_after(look: LiveState) -> NodeFiles:
    """Return the results of the tries that a look allows.  Standard error says what was not tried."""
    if look.is_own_view or is_changing(look.data):
        return _not_tried(_UNSETTLED)
    planned = grouped(dict.fromkeys(_planned_tries(look.data)), lambda each: each[0])
    if not planned:
        return _not_tried("no running address was found that can be tried")
    files = files_from(look, {node: [tries_item([each for _, each in own])] for node, own in planned.items()})
    if not has_stayed_settled(look):
        return _not_tried(_UNSETTLED)
    print_problems(dict.fromkeys(_omissions(files)))
    return files


def _not_tried(reason: str) -> NodeFiles:
    print_problems([f"the addresses were not tried: {reason}"])
    return {}


def _planned_tries(data: ClusterData) -> Iterator[tuple[str, ArpProbe | Connect]]:
    """Yield each try with the node that makes it.

    The address is passed on as parsed: with a suffix from the CIB, a node would resolve it as a name.
    """
    for path in present_paths(data):
        ip = ip_of(path.address)
        if ip is None or ip.is_loopback:
            continue
        if nic := _interface_to_probe(data, path):
            yield path.node, ArpProbe(str(ip), nic)
        needs_zone = ":" in path.address and ip.is_link_local
        if not needs_zone and (peer := _peer_of(data, path)):
            yield from ((peer, Connect(str(ip), port.number)) for port in path.ports if port.protocol == "tcp")


def _interface_to_probe(data: ClusterData, path: Path) -> str | None:
    """Return None for IPv6, and where others may answer by design: for a clone, in a cloud, or behind a load balancer."""
    if path.check(Question.HELD).verdict is not Verdict.HOLDS:  # a node that has it instead would pass for a stranger
        return None
    is_shared = path.resource in multi_node_resources(data) or tie_of(data, path.resource).is_balanced
    if is_shared or ":" in path.address or path.interface is None or not path.interface.carrier:
        return None
    nic = base_interface_name(path.interface.name)
    return None if nic == "lo" else nic


def _peer_of(data: ClusterData, path: Path) -> str | None:
    """Return a node that has answered, and whose connection would not end at itself."""
    others = (network for network in last_networks(data) if network.node != path.node)
    return next((network.node for network in others if not network.find_address(path.address)), None)


def _omissions(files: NodeFiles) -> Iterator[str]:
    for node, own in files.items():
        if ADDRESS_TRIES_FILE not in own:
            yield f"{node}: no address was tried, as the node sent no result"
        for line in own.get(ADDRESS_TRIES_FILE, b"").decode(errors="replace").splitlines():
            what, is_untried, reason = line.partition(" untried: ")
            if is_untried:
                kind = "an ARP probe" if what.startswith("arp") else "a connection"
                yield f"{node}: {kind} was not tried: {reason}"
