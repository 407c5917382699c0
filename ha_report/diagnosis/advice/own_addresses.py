"""What to say of a resource that was given the own address of a node.

Source: `ip_stop()` in heartbeat/IPaddr2 of resource-agents, which removes the address whoever set it.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.own_addresses import is_only_address_in_network, owner_of_address
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.doubted_values import has_run_with
from ha_report.diagnosis.advice.resources import set_parameter
from ha_report.incidents.present_state import present_state
from ha_report.results.command import Blank
from ha_report.results.step import Step, Steps


def own_address_clause(resource: str, address: str, owner: str) -> Phrase:
    """Return what is wrong."""
    words = {"resource": resource, "address": address, "node": owner}
    return Phrase("{address}, the ip of {resource}, is the own address of {node}", **words)


def may_remove_address(data: ClusterData, resource: str, node: str | None, address: str) -> bool:
    """Say whether removing `address` from `node` may be offered at all.

    A node's only address in a network is its own, unless `resource` has run with that address and so may have left it.
    """
    if owner_of_address(data, address):
        return False
    return has_run_with(data, resource, "ip") or not is_only_address_in_network(data, node, address)


def steps_to_leave_own_address(data: ClusterData, resource: str, address: str, owner: str) -> Steps:
    """Return the steps that give a resource another address.  A change restarts it, so there is no command on the owner."""
    words = {"resource": resource, "address": address, "node": owner}
    location = present_state(data).location(resource)
    if owner in (*location.running, *location.possibly):
        caution = Phrase(
            "Do not stop, move or change {resource} now: its agent would take {address} from {node}.", **words
        )
        sentence = Phrase(
            "With access to the console of {node}, give {resource} a free address, and then put {address} back there.",
            **words,
        )
        return Step.caution(caution), Step(sentence)
    sentence = Phrase("Give {resource} a free address, and leave {address} to {node}:", **words)
    return (Step.run(sentence, *set_parameter(data, resource, "ip", Blank("ADDRESS"))),)
