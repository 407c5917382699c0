"""What `--try-addresses` has found: another machine that answers for an address, and ports that a peer cannot reach."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Path
from ha_report.cluster.nodes.node_network import base_interface_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.client_path.tried import failed_connections, taken_addresses
from ha_report.history.nodes.address_tries import Connection, Holder
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_LIVE = Claim(at_end=StateAtEnd(is_live_warning=True))


def taken_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each address that a stranger answers for."""
    return (_taken_finding(data, path, holder) for path, holder in taken_addresses(data))


def unanswered_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a warning for each address that a peer cannot connect to."""
    return (_unanswered_finding(data, path, failed) for path, failed in failed_connections(data))


def _taken_finding(data: ClusterData, path: Path, holder: Holder) -> Finding:
    words = {"address": path.address, "resource": path.resource, "node": path.node, "mac": holder.mac}
    blanks = {"ip": path.address, "nic": base_interface_name(path.interface.name) if path.interface else Blank("INTERFACE")}  # fmt: skip
    cause = state_cause(
        Phrase("Another machine ({mac}) also answers for {address} of {resource}", **words),
        CERTAIN,
        Phrase(
            "It answered two ARP probes from {node}, which runs {resource}. Each client reaches whichever of the two"
            " it has last heard from.",
            **words,
        ),
    )
    steps = (
        Step(Phrase("Find the machine with the MAC address {mac}, as in the switch's table, and remove {address} there.", **words)),
        Step.run(Phrase("Then tell the clients and routers that {node} has it:", **words), networking.ANNOUNCE.fill(**blanks).on(path.node)),
    )  # fmt: skip
    check = Step.run(Phrase("This must get no response:"), networking.OTHER_HOLDER.fill(**blanks).on(path.node))
    draft = Finding(evidence=(holder.source,), steps=steps, checks=(check,), claim=_LIVE)
    return decided_finding(data, trouble_of_state(resource=path.resource, node=path.node), draft, cause)


def _unanswered_finding(data: ClusterData, path: Path, failed: list[Connection]) -> Finding:
    words = {"address": path.address, "node": path.node, "peer": failed[0].peer}
    title = Phrase.counted(
        "{peer} cannot connect to port {ports} of {address}: {errors}",
        "{peer} cannot connect to ports {ports} of {address}: {errors}",
        len(failed),
        ports=listed(map(str, sorted(each.port for each in failed))),
        errors=listed(dict.fromkeys(str(each.error) for each in failed)),
        **words,
    )
    details = Phrase(
        "The service listens there on {node}. {peer} is not a client, so a firewall or a load balancer may keep it out"
        " on purpose.",
        **words,
    )
    step = Step(
        Phrase("Try {address} from a client. If that fails too, check the firewalls on the way to {node}.", **words)
    )
    draft = Finding(severity="warning", evidence=tuple(each.source for each in failed), steps=(step,), claim=_LIVE)
    trouble = trouble_of_state(resource=path.resource, node=path.node)
    return decided_finding(data, trouble, draft, state_cause(title, CAUSE_UNKNOWN, details))
