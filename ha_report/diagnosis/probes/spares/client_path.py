"""Words the faults that the path of an address may have on any node, and finds those of a spare one."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Check, Path, Question
from ha_report.cluster.nodes.node_network import base_interface_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.client_path import firewall_steps, link_step, route_step
from ha_report.results.step import Steps
from ha_report.wording.path_clauses import firewall_clause


def spare_path_faults(data: ClusterData, spare: Path) -> Iterator[tuple[Check, str, Steps]]:
    """Yield what is wrong with the node of a spare path, each with its sentence and its repair."""
    for check in spare.faults:
        if check.question is Question.CARRIER and spare.interface and spare.interface.up:  # else it does not start
            nic = base_interface_name(spare.interface.name)
            yield check, Phrase("{nic} of {node} has no carrier", nic=nic, node=spare.node), (link_step(data, spare),)
        elif check.question is Question.ROUTE:
            yield check, no_route_clause(spare, check), (route_step(data, spare, check),)
        elif check.question is Question.FIREWALL:
            yield check, firewall_clause(spare, check), firewall_steps(data, spare, check)


def no_route_clause(path: Path, check: Check) -> Phrase:
    """Say that a node lacks the default route of others."""
    return Phrase("{node} has no default route, unlike {others}", node=path.node, others=listed(check.nodes))
