"""Says where a service listens, and what a firewall does to its ports."""

from ha_report.cluster.model.client_path import Check, Path, Question, Verdict
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase

_MAX_PORTS = 4  # in a sentence
_MAX_SOCKETS = 3


def port_clause(path: Path, check: Check) -> Phrase:
    """Say what a check has found of a service's node, sockets or firewall."""
    words = {"resource": path.resource, "address": path.address, "service": listed(check.services)}
    if check.question is Question.FIREWALL:
        return firewall_clause(path, check)
    if check.question is Question.TOGETHER:
        if len(check.services) > 1:
            return Phrase("{resource} runs on a different node from {service}", **words)
        return Phrase("{resource} and {service} run on different nodes", **words)
    sockets = dict.fromkeys(
        f"[{each.address}]:{each.port}" if ":" in each.address else f"{each.address}:{each.port}"
        for each in check.listeners
    )
    words["sockets"] = listed(sockets, _MAX_SOCKETS)
    if set(check.services).intersection(path.services):
        return Phrase("{sockets} of {service} cannot be reached directly through {address}", **words)
    return Phrase.counted(
        "{service} listens on {sockets}, but not on {address}",
        "{service} listen on {sockets}, but not on {address}",
        len(check.services),
        **words,
    )


def firewall_clause(path: Path, check: Check) -> Phrase:
    """Say which ports a node does not admit."""
    names = listed((f"{port.number}/{port.protocol}" for port in check.ports), _MAX_PORTS)
    words = {"node": path.node, "service": listed(check.services)}
    if check.dead_end:
        return Phrase(
            "The firewall of {node} redirects port {port} of {service} to port {new_port}, where nothing listens",
            port=names,
            new_port=str(check.dead_end.port),
            **words,
        )
    words["ports"] = Phrase.counted("port {names}", "ports {names}", len(check.ports), names=names)
    if check.verdict is Verdict.NOTED:
        return Phrase("The firewall of {node} blocks {ports} of {service} on {address}", address=path.address, **words)
    if check.cuts or not check.nodes:
        return Phrase("The firewall of {node} blocks {ports} of {service}", **words)
    return Phrase(
        "The firewall of {node} does not admit {ports} of {service} as that of {others} does",
        others=listed(check.nodes),
        **words,
    )
