"""Asks the probes about a trouble's node, and offers what is broken there as causes.

Most probes are loaded only for a trouble that can have their kind of fault.
"""

import posixpath
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.shared_volumes import shared_volume_of
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind, MessageOrigin, ProgramMessage
from ha_report.diagnosis.causes.shared_fixes import merged_steps
from ha_report.diagnosis.messages.deciding_line import leads_of
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.diagnosis.messages.service_endings import was_ended_from_outside
from ha_report.diagnosis.probes.addresses import address_faults
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.diagnosis.probes.inquiry import (
    UNIT_RUN_FAULT,
    UNIT_SETTING_FAULT,
    Fault,
    Inquiry,
    best_faults,
)
from ha_report.diagnosis.probes.parameters import misspelt_parameter_faults, wrong_value_faults
from ha_report.diagnosis.probes.service_config import carriage_return_faults, setting_faults
from ha_report.diagnosis.probes.software import software_faults
from ha_report.diagnosis.probes.stale_values import stale_value_faults
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.validity.node_facts import is_from_repair
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Part
lazy from ha_report.diagnosis.probes.address_setup import address_setup_faults
lazy from ha_report.diagnosis.probes.agent_files import agent_file_faults
lazy from ha_report.diagnosis.probes.differing_values import differing_value_faults
lazy from ha_report.diagnosis.probes.failed_tasks import traced_space_faults
lazy from ha_report.diagnosis.probes.httpd_modules import httpd_module_faults
lazy from ha_report.diagnosis.probes.path_faults import path_faults, shared_volume_faults
lazy from ha_report.diagnosis.probes.ports import connection_faults, port_faults
lazy from ha_report.diagnosis.probes.processes import lock_faults, signal_command_faults
lazy from ha_report.diagnosis.probes.restored_access import restored_access_faults
lazy from ha_report.diagnosis.probes.routes import route_faults
lazy from ha_report.diagnosis.probes.selinux_and_apparmor import denial_faults
lazy from ha_report.diagnosis.probes.spares.all_faults import spare_faults, unmet_needs_on_failed_node
lazy from ha_report.diagnosis.probes.storage import storage_faults
lazy from ha_report.diagnosis.probes.units.unit_faults import unit_faults
lazy from ha_report.diagnosis.probes.unmounting_agents import unmount_kill_faults

_MAX_LINES = 50  # lines of the trouble that are searched for more names
_STORAGE_EVENT_KINDS = ("disk-error", "task-blocked", "drbd-suspended")


@per_cluster
def probed_causes(data: ClusterData, trouble: Trouble, said: tuple[ProgramMessage, ...]) -> tuple[Cause, ...]:
    """Return causes for the faults on the trouble's node, best first.

    The first has a fix for all affected nodes.
    For a stop, and for troubles other than failed operations, only faults that a message proves count.
    """
    if trouble.node is None:
        return ()
    lines = [line.words for line in messages_of(data, trouble) if line.origin <= MessageOrigin.AGENT][-_MAX_LINES:]
    parameters = parameters_at(data, trouble.resource, trouble.time_us) or {}
    context = tuple(map(Message, dict.fromkeys((*parameters.values(), *lines))))
    peers = tuple(node for node in _healthy_peers(data, trouble.resource) if node != trouble.node)
    messages = dict.fromkeys(line.words for line in said)
    inquiry = Inquiry(
        data, trouble, trouble.node, peers, messages=tuple(map(classify_message, messages)), context=context
    )
    faults = best_faults(fault for fault in _find_faults(inquiry) if not _is_from_repair(inquiry, fault))
    if trouble.failure is None or trouble.kind is not TroubleKind.OPERATION or trouble.operation == "stop":
        faults = [fault for fault in faults if fault.confidence == CERTAIN]
    faults = [fault for fault in faults if fault.confidence != POSSIBLE or _can_prevent_start(inquiry, fault)]
    if not faults:
        return ()
    titled = [fault for fault in faults if fault.title]
    first = titled[0] if titled else faults[0]
    causes = []
    for fault in faults:
        on_other_nodes = dict(_same_fault_on_other_nodes(inquiry, fault)) if fault is first else {}
        causes.append(_cause_of(data, inquiry.node, said, fault, on_other_nodes))
    return tuple(causes)


def _can_prevent_start(inquiry: Inquiry, fault: Fault) -> bool:
    """Say whether a fault matters although no message agrees with it."""
    if any(fault.culprit in message.paths for message in inquiry.messages) and fault.kind == "no-access":
        return False  # a message names the path, but complains of something else
    if was_ended_from_outside(inquiry.data, inquiry.trouble):
        return False
    return bool(fault.title and (fault.rc or fault.is_new))


def _cause_of(
    data: ClusterData, node: str, said: Sequence[ProgramMessage], fault: Fault, others: Mapping[str, Fault]
) -> Cause:
    is_confirmed = fault.confidence != POSSIBLE and fault.title and not (fault.only_locates or fault.is_ending)
    faults = {node: fault, **others}
    if shared_volume_of(data, fault.culprit) and all(other.fix == fault.fix for other in others.values()):
        faults = {node: fault}  # they all see one file
    return Cause(
        kind=CauseKind.ENDING if fault.is_ending else CauseKind.PROBE,
        basis=Basis.CONFIRMED if is_confirmed else Basis.NONE,
        confidence=fault.confidence,
        clause=fault.title,
        culprit=fault.culprit,
        node=node,
        also_on=tuple(others),
        message=_message_naming(fault.culprit, said),
        parts=(*fault.parts, *_other_nodes_parts(fault, others)),
        fix=merged_steps({name: each.fix for name, each in faults.items()}),
        verify=merged_steps({name: each.verify for name, each in faults.items()}),
        key=(fault.culprit, fault.title),
        open_question=fault.open_question,
        needs_node=fault.needs_node,
    )


def _message_naming(path: str, messages: Sequence[ProgramMessage]) -> ProgramMessage | None:
    """Return the first message that has a path, or else the first that has its last component."""
    for name in (path, posixpath.basename(path)):
        for message in messages:
            if name in message.words:
                return message
    return None


def _find_faults(inquiry: Inquiry) -> list[Fault]:
    if inquiry.trouble.failure and is_address(inquiry.trouble.failure):  # the rules on addresses compare the networks
        of_agent = agent_file_faults(inquiry) if inquiry.has_valid_facts else ()
        return best_faults(chain(of_agent, address_setup_faults(inquiry)))
    if not (inquiry.has_valid_facts and inquiry.data.facts):
        return best_faults(chain(logged_faults(inquiry), carriage_return_faults(inquiry)))
    finders = (
        agent_file_faults,
        misspelt_parameter_faults,
        wrong_value_faults,
        route_faults,
        httpd_module_faults,
        software_faults,
        traced_space_faults,
        path_faults,
        shared_volume_faults,
        stale_value_faults,
        port_faults,
        address_faults,
        connection_faults,
        lock_faults,
        unmet_need_faults,
        setting_faults,
    )  # the deepest cause first
    gathered = [fault for find in finders for fault in find(inquiry) if fault and inquiry.held_then(fault)]
    behind_them = filter(inquiry.held_then, differing_value_faults(inquiry, gathered))
    return best_faults(chain(behind_them, logged_faults(inquiry), gathered))


@per_cluster
def _unresolved_failures(data: ClusterData, resource: str) -> dict[str | None, Trouble]:
    """Map each node to the resource's last failure there, if it is unresolved."""
    last_failures = {failure.node: failure for failure in failures_of_resource(data, resource)}
    return {
        node: trouble
        for node, last in last_failures.items()
        if (trouble := from_failures.trouble_of_failure(data, last)).lasts
    }


@per_cluster
def _healthy_peers(data: ClusterData, resource: str) -> tuple[str, ...]:
    """Return the nodes without an unresolved failure of a resource: first where it runs, then where it ran."""
    past_nodes = (run.node for run in reversed(run_intervals_of(data, resource)))
    nodes = dict.fromkeys((*present_state(data).location(resource).running, *past_nodes, *cluster_nodes(data)))
    return tuple(node for node in nodes if node not in _unresolved_failures(data, resource))


def _same_fault_on_other_nodes(first: Inquiry, cause: Fault) -> Iterator[tuple[str, Fault]]:
    """Yield the same fault on other nodes, including nodes where the resource was never tried."""
    data = first.data
    for node in cluster_nodes(data):
        if node == first.node or node in present_state(data).location(first.resource).running:
            continue
        inquiry = first._replace(node=node, peers=tuple(peer for peer in first.peers if peer != node))
        node_trouble = _unresolved_failures(data, first.resource).get(node)
        if node_trouble and _may_show_same_fault(data, node_trouble, cause):
            inquiry = inquiry._replace(trouble=node_trouble)
        for fault in _find_faults(inquiry):
            if (fault.culprit, fault.title) == (cause.culprit, cause.title):
                yield node, fault


def _may_show_same_fault(data: ClusterData, trouble: Trouble, cause: Fault) -> bool:
    """Say whether another node is to be probed for a fault with its own failure, rather than with the first node's."""
    if cause.kind in (UNIT_SETTING_FAULT, UNIT_RUN_FAULT, "unit-masked"):  # that node's own journal decides
        return True
    return any(cause.culprit in line.words for line in leads_of(data, trouble))


def _other_nodes_parts(cause: Fault, others: Mapping[str, Fault]) -> Iterator[Part]:
    """Yield a sentence that names the other nodes with the same fault, unless they all share the same proof."""
    if not cause.parts:
        return
    different = {node: fault.parts[0] for node, fault in others.items() if fault.parts and fault.parts != cause.parts}
    if different:
        proof = tuple(line for part in different.values() for line in part.proof[:1])
        sentence = Phrase("The same is true of {nodes}.", nodes=listed(different))
        yield Part(cause.parts[0].aspect, sentence, proof, needs_context=True)


def _is_from_repair(inquiry: Inquiry, fault: Fault) -> bool:
    """Say whether a difference that no message proves is in a file that was changed after the first failure."""
    status = status_of(inquiry.data, inquiry.node, fault.culprit)
    if fault.confidence == CERTAIN or fault.kind not in ("no-access", "other-content") or status is None:
        return False
    if fault.kind == "other-content" and fault.confidence == LIKELY:
        return False  # the service names this file as one that it cannot parse
    return is_from_repair(inquiry.data, inquiry.trouble, status)


def logged_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the faults that the logs show, which also works for a trouble that is over."""
    yield from signal_command_faults(inquiry)
    if events_of(inquiry.data, "process-signalled"):
        yield from unmount_kill_faults(inquiry)
    if inquiry.node == inquiry.trouble.node and (storage_events := events_of(inquiry.data, *_STORAGE_EVENT_KINDS)):
        yield from storage_faults(inquiry, storage_events)
    if inquiry.node == inquiry.trouble.node and inquiry.reports(Error.DENIED):
        yield from denial_faults(inquiry)
        yield from restored_access_faults(inquiry)
    if unit_name(inquiry.trouble.agent):
        yield from unit_faults(inquiry)


def unmet_need_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the needs that the node of a failure does not meet, also if no message points to them."""
    if inquiry.peers and system_of(inquiry.data, inquiry.node).needs:
        yield from unmet_needs_on_failed_node(inquiry)


def start_obstacles(data: ClusterData, resource: str, node: str) -> tuple[Fault, ...]:
    """Return the faults of a start on a node, with the unmet needs if these were recorded."""
    if history_of(data).disabled_or_removed(resource) == REMOVED:  # an earlier configuration may still have it
        return ()
    if not system_of(data, node).needs:
        return start_faults(data, resource, node)
    return spare_faults(data, resource, node)
