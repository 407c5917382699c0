"""Builds the lines of an all-clear that say which checks the IP addresses passed, and which could not be made.

An "all-clear" is the line "Nothing is down". A `Path` is the way from one cluster address to the services that listen
behind it. It has a check for each `Question`, such as whether the node holds the address; the verdict HOLDS means that
the check passed. An address's "tie" says which services it belongs to.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.history.client_path.model import Path, Question, Verdict
from ha_report.history.client_path.paths import present_paths
from ha_report.history.client_path.sockets import listening_for
from ha_report.history.client_path.ties import tie_of
from ha_report.history.nodes.address_look import unconfirmed_addresses, unreached_nodes
from ha_report.history.nodes.address_tries import connections_to, other_holders
from ha_report.wording.path_clauses import port_clause
from reports.summary.answer_data import StateLine
from reports.text.formatting import list_text

_LISTENERS_FILE = "/listeners.txt"
_MAX_NOTES, _MAX_NODES, _MAX_SERVICES, _MAX_PORTS = 3, 3, 4, 3
_PASSED = {
    Question.HELD: Phrase("on the right node"),
    Question.ALONE: Phrase("on no other node"),
    Question.CARRIER: Phrase("link up"),
    Question.ROUTE: Phrase("default route"),
    Question.FIREWALL: Phrase("not blocked by the node's firewall"),
}


def address_lines(data: ClusterData, runs: tuple[str, ...]) -> Iterator[StateLine]:
    """Yield the checks that the addresses passed, if the nodes' sockets were collected; then what was not checked.

    `runs` are the ids of the facts that show where the resources run.
    """
    paths = present_paths(data)
    if any(entry.path.endswith(_LISTENERS_FILE) for entry in data.inputs):
        passed = list(_passed_checks(data, paths))
        if passed:
            label = Phrase.counted("Checked for {count} address", "Checked for {count} addresses", len(paths))
            brief = _checks_in_brief(data, paths)
            text = _with_ports(data, Phrase.joined(passed, ", "), paths)
            yield StateLine("plain", label, text, runs, lists_checks=True, brief_text=brief)
    if notes := _notes(paths):
        yield StateLine("plain", Phrase("Seen, and may be intended"), notes, runs, lists_checks=True)
    if nodes := unreached_nodes(data):
        text = Phrase("the addresses on {nodes} (that needs ssh)", nodes=list_text(nodes))
        yield StateLine("plain", Phrase("Not looked at"), text, runs)
    if names := sorted(unconfirmed_addresses(data)):
        text = Phrase("{names} (ask again when the cluster has settled)", names=list_text(names))
        yield StateLine("plain", Phrase("Not checked"), text, runs)


def _with_ports(data: ClusterData, checks: str, paths: Sequence[Path]) -> str:
    """Return `checks`, followed by the ports on which the services of `paths` listen on each node.

    That says nothing of the addresses: the files need not show that a socket is bound to one interface.
    """
    ports_by_node: dict[str, dict[str, set[int]]] = {}
    for path in paths:
        sockets = listening_for(data, tie_of(data, path.resource), path.node).serving(path.address)
        for service in path.services:
            ports = ports_by_node.setdefault(path.node, {}).setdefault(service, set())
            ports.update(socket.port for socket in sockets[service])
    text = checks
    for node, ports_by_service in list(ports_by_node.items())[:_MAX_NODES]:
        services = [
            Phrase("{service} ({ports})", service=service, ports=listed(map(str, sorted(ports)), _MAX_PORTS))
            for service, ports in ports_by_service.items()
        ]
        text = Phrase(
            "{checks}. Listening on {node}: {services}",
            checks=text,
            node=node,
            services=listed(services, _MAX_SERVICES),
        )
    return text


def _notes(paths: Sequence[Path]) -> str:
    """Describe the ports of `paths` that are closed or bound elsewhere without being a fault, each port once."""
    clause_by_check = {}
    for path in paths:
        for check in path.notes:
            clause_by_check[check] = port_clause(path, check)
    clauses = list(clause_by_check.values())
    omitted = len(clauses) - _MAX_NOTES
    if omitted > 0:
        clauses[_MAX_NOTES:] = [Phrase("`ha-report audit` lists {count} more", count=omitted)]
    return Phrase.joined(clauses, "; ")


def _passed_checks(data: ClusterData, paths: Sequence[Path]) -> Iterator[str]:
    """Yield the name of each check that any of `paths` has passed, with a count unless all have passed."""
    counts = {words: _count_passed(data, paths, question) for question, words in _PASSED.items()}
    counts[Phrase("no other machine answers ARP")] = sum(_is_alone_by_arp(data, path) for path in paths)
    counts[Phrase("another node can connect")] = sum(_accepts_peer(data, path) for path in paths)
    for words, count in counts.items():
        if count and count == len(paths):
            yield words
        elif count:
            yield Phrase("{check} (checked for {count})", check=words, count=count)


def _checks_in_brief(data: ClusterData, paths: Sequence[Path]) -> str | None:
    """Return the main checks of `paths` in a sentence or two.

    Returns None if an address is not known to be up, or if the user had ARP or a connection tried.
    """
    held = _count_passed(data, paths, Question.HELD)
    unblocked = _count_passed(data, paths, Question.FIREWALL)
    was_tried = any(_is_alone_by_arp(data, path) or _accepts_peer(data, path) for path in paths)
    if held < len(paths) or was_tried:
        return None
    state = _with_ports(data, Phrase.counted("{count} address is up", "{count} addresses are up", held), paths)
    if 0 < unblocked < held:
        return Phrase(
            "{state}. The firewall could be checked for only {count} of the addresses", state=state, count=unblocked
        )
    return state


def _count_passed(data: ClusterData, paths: Sequence[Path], question: Question) -> int:
    """Return how many of `paths` passed the check `question`."""
    if question is Question.ALONE and unreached_nodes(data):
        return 0  # a node that was not reached may hold any of them
    return sum(path.check(question).verdict is Verdict.HOLDS for path in paths)


def _is_alone_by_arp(data: ClusterData, path: Path) -> bool:
    """Say whether ARP was tried for an address, and no other machine answered."""
    return other_holders(data, path.address) == []  # None: it was not tried


def _accepts_peer(data: ClusterData, path: Path) -> bool:
    """Say whether connections to the address of `path` were tried from another node, and all succeeded."""
    connections = connections_to(data, path.address)
    return bool(connections) and all(each.error is None for each in connections)
