"""Builds the lines of an all-clear that say which checks the IP addresses passed, and which could not be made.

An "all-clear" is the line "Nothing is down".
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Question
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.incidents.check_records import AddressChecks, address_checks
from ha_report.wording.path_clauses import port_clause
from reports.summary.answer_data import StateLine
from reports.text.formatting import list_text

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
    checks = address_checks(data)
    if passed := list(_passed_checks(checks)):
        label = Phrase.counted("Checked for {count} address", "Checked for {count} addresses", checks.total)
        text = _with_ports(Phrase.joined(passed, ", "), checks)
        yield StateLine("plain", label, text, runs, lists_checks=True, brief_text=_checks_in_brief(checks))
    if checks.notes:
        yield StateLine("plain", Phrase("Seen, and may be intended"), _notes(checks), runs, lists_checks=True)
    if checks.unreached_nodes:
        text = Phrase("the addresses on {nodes} (that needs ssh)", nodes=list_text(checks.unreached_nodes))
        yield StateLine("plain", Phrase("Not looked at"), text, runs)
    if checks.unconfirmed:
        text = Phrase("{names} (ask again when the cluster has settled)", names=list_text(checks.unconfirmed))
        yield StateLine("plain", Phrase("Not checked"), text, runs)


def _with_ports(text: str, checks: AddressChecks) -> str:
    """Return `text`, followed by the ports on which the services listen on each node."""
    for node, ports_by_service in list(checks.ports.items())[:_MAX_NODES]:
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


def _notes(checks: AddressChecks) -> str:
    """Describe the ports that are closed or bound elsewhere without being a fault."""
    clauses = [port_clause(path, check) for path, check in checks.notes]
    omitted = len(clauses) - _MAX_NOTES
    if omitted > 0:
        clauses[_MAX_NOTES:] = [Phrase("`ha-report audit` lists {count} more", count=omitted)]
    return Phrase.joined(clauses, "; ")


def _passed_checks(checks: AddressChecks) -> Iterator[str]:
    """Yield the name of each check that any address has passed, with a count unless all have passed."""
    counts = {words: checks.passed[question] for question, words in _PASSED.items()}
    counts[Phrase("no other machine answers ARP")] = checks.alone_by_arp
    counts[Phrase("another node can connect")] = checks.accepting
    for words, count in counts.items():
        if count and count == checks.total:
            yield words
        elif count:
            yield Phrase("{check} (checked for {count})", check=words, count=count)


def _checks_in_brief(checks: AddressChecks) -> str | None:
    """Return the main checks in a sentence or two.

    Returns None if an address is not known to be up, or if the user had ARP or a connection tried.
    """
    held, unblocked = checks.passed[Question.HELD], checks.passed[Question.FIREWALL]
    was_tried = checks.alone_by_arp or checks.accepting
    if held < checks.total or was_tried:
        return None
    state = _with_ports(Phrase.counted("{count} address is up", "{count} addresses are up", held), checks)
    if 0 < unblocked < held:
        return Phrase(
            "{state}. The firewall could be checked for only {count} of the addresses", state=state, count=unblocked
        )
    return state
