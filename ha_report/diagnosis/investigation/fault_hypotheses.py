"""Turns the faults found in a node's collected data into hypotheses for a trouble."""

import posixpath
from collections.abc import Iterator, Mapping
from itertools import chain

from ha_report.diagnosis.advice import Command, is_command
from ha_report.diagnosis.investigation.deciding_line import leads_of
from ha_report.diagnosis.investigation.error_classes import classify_message
from ha_report.diagnosis.investigation.faults.connections import connection_faults
from ha_report.diagnosis.investigation.faults.full_file_systems import space_faults
from ha_report.diagnosis.investigation.faults.inquiry import (
    UNIT_RUN_FAULT,
    UNIT_SETTING_FAULT,
    Fault,
    Inquiry,
    best_faults,
)
from ha_report.diagnosis.investigation.faults.packages_and_accounts import software_faults
from ha_report.diagnosis.investigation.faults.parameters import (
    changed_parameter_faults,
    lowered_timeout_fault,
    misspelt_parameter_faults,
)
from ha_report.diagnosis.investigation.faults.paths import path_faults
from ha_report.diagnosis.investigation.faults.ports_and_routes import address_faults
from ha_report.diagnosis.investigation.faults.runtime_blockers import (
    firewall_faults,
    lock_faults,
    suspended_process_faults,
    variable_faults,
)
from ha_report.diagnosis.investigation.faults.service_config import setting_faults, stale_value_faults
from ha_report.diagnosis.investigation.faults.spares.unmet_needs import unmet_need_faults
from ha_report.diagnosis.investigation.faults.systemd_and_kernel import logged_faults, unusual_setting_faults
from ha_report.diagnosis.investigation.hypothesis import CauseKind, Hypothesis
from ha_report.diagnosis.investigation.preceding_events import onset_of
from ha_report.diagnosis.investigation.program_messages import MessageOrigin, messages_of
from ha_report.incident.cluster_config.ip_addresses import is_address
from ha_report.incident.cluster_config.lookups import parameters_of
from ha_report.incident.grouping import grouped
from ha_report.incident.history.last_state import cluster_nodes, resource_location
from ha_report.incident.history.run_intervals import run_intervals_of
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.nodes.node_paths import is_below, status_of
from ha_report.incident.nodes.service_needs import needs_of
from ha_report.incident.operations.folded_failures import failures_of_resource
from ha_report.incident.results.finding import Part
from ha_report.incident.troubles import from_failures
from ha_report.incident.troubles.model import Trouble, TroubleKind
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.translation import Phrase

_ERRORS_OF_FAULTS = {
    "no-path": (Error.MISSING, Error.LIBRARY),
    "other-mount": (Error.MISSING, Error.DENIED, Error.READ_ONLY),
    "no-access": (Error.DENIED, Error.MISSING, Error.READ_ONLY),
    "no-space": (Error.NO_SPACE,),
}
_MAX_LINES = 50  # lines of the trouble that are searched for more names


@per_incident
def fault_hypotheses(incident: Incident, trouble: Trouble, messages: tuple[str, ...]) -> tuple[Hypothesis, ...]:
    """Return hypotheses for the faults on the trouble's node, best first.

    The first has a fix for all affected nodes.
    The data dates from the collection, so it says nothing about a trouble that is over. For a stop, and for troubles
    other than failed operations, only faults that a message proves count.
    """
    if trouble.node is None:
        return ()
    if trouble.failure and is_address(trouble.failure):  # the rules on addresses compare the networks
        return ()
    lines = [line.words for line in messages_of(incident, trouble) if line.origin <= MessageOrigin.AGENT][-_MAX_LINES:]
    parameters = parameters_of(incident, trouble.resource or "") or {}
    context = tuple(map(Message, dict.fromkeys((*parameters.values(), *lines))))
    peers = tuple(node for node in _healthy_peers(incident, trouble.resource or "") if node != trouble.node)
    inquiry = Inquiry(incident, trouble, trouble.node, peers, tuple(map(classify_message, messages)), context)
    faults = best_faults(
        _downgrade_unless_named(inquiry, fault)
        for fault in _find_faults(inquiry)
        if not _is_from_repair(inquiry, fault)
    )
    if trouble.failure is None or trouble.kind is not TroubleKind.OPERATION or trouble.operation == "stop":
        faults = [fault for fault in faults if fault.confidence == CERTAIN]
    others = [dict(_same_fault_on_other_nodes(inquiry, fault)) if fault is faults[0] else {} for fault in faults]
    return tuple(_hypothesis_from_fault(inquiry.node, *pair) for pair in zip(faults, others, strict=True))


def _hypothesis_from_fault(node: str, fault: Fault, others: Mapping[str, Fault]) -> Hypothesis:
    return Hypothesis(
        CauseKind.FAULT,
        fault.confidence,
        fault.title,
        parts=(*fault.parts, *_other_nodes_parts(fault, others)),
        fix=tuple(_merged_fix_steps({node: fault, **others})),
        verify=fault.verify,
        key=(fault.culprit, fault.title),
        culprit=fault.culprit,
        also_on=tuple(others),
        only_locates=fault.only_locates,
        is_missing_path=fault.kind == "no-path",
        blocks_start=fault.rc is not None,
    )


def _find_faults(inquiry: Inquiry) -> list[Fault]:
    if inquiry.trouble.lasts is False or not inquiry.incident.facts:
        return best_faults((*logged_faults(inquiry), lowered_timeout_fault(inquiry)))
    finders = (
        logged_faults,
        misspelt_parameter_faults,
        changed_parameter_faults,
        software_faults,
        space_faults,
        path_faults,
        stale_value_faults,
        address_faults,
        connection_faults,
        firewall_faults,
        lock_faults,
        variable_faults,
        suspended_process_faults,
        unmet_need_faults,
        setting_faults,
        unusual_setting_faults,
    )  # the deepest cause first
    return best_faults((*chain.from_iterable(find(inquiry) for find in finders), lowered_timeout_fault(inquiry)))


@per_incident
def _unresolved_failures(incident: Incident, resource: str) -> dict[str | None, Trouble]:
    """Map each node to the resource's last failure there, if it is unresolved."""
    last_failures = {failure.node: failure for failure in failures_of_resource(incident, resource)}
    return {
        node: trouble
        for node, last in last_failures.items()
        if (trouble := from_failures.trouble_of_failure(incident, last)).lasts
    }


@per_incident
def _healthy_peers(incident: Incident, resource: str) -> tuple[str, ...]:
    """Return the nodes without an unresolved failure of a resource: first where it runs, then where it ran."""
    past_nodes = (run.node for run in reversed(run_intervals_of(incident, resource)))
    nodes = dict.fromkeys((*resource_location(incident, resource).running, *past_nodes, *cluster_nodes(incident)))
    return tuple(node for node in nodes if node not in _unresolved_failures(incident, resource))


def _same_fault_on_other_nodes(first: Inquiry, cause: Fault) -> Iterator[tuple[str, Fault]]:
    """Yield the same fault on other nodes, including nodes where the resource was never tried."""
    incident = first.incident
    for node in cluster_nodes(incident):
        if node != first.node and node not in resource_location(incident, first.resource).running:
            inquiry = first._replace(node=node, peers=tuple(peer for peer in first.peers if peer != node))
            node_trouble = _unresolved_failures(incident, first.resource).get(node)
            is_unit_fault = cause.kind in (UNIT_SETTING_FAULT, UNIT_RUN_FAULT, "unit-masked")  # its own journal decides
            is_similar = node_trouble and (
                is_unit_fault or any(cause.culprit in line.words for line in leads_of(incident, node_trouble))
            )
            faults = _find_faults(inquiry._replace(trouble=node_trouble) if node_trouble and is_similar else inquiry)
            yield from (
                (node, fault) for fault in faults if (fault.culprit, fault.title) == (cause.culprit, cause.title)
            )


def _other_nodes_parts(cause: Fault, others: Mapping[str, Fault]) -> Iterator[Part]:
    """Yield a sentence that names the other nodes with the same fault, unless they all share the same proof."""
    if cause.parts and (
        different := {
            node: fault.parts[0] for node, fault in others.items() if fault.parts and fault.parts != cause.parts
        }
    ):
        proof = tuple(line for part in different.values() for line in part.proof[:1])
        yield Part(cause.parts[0].aspect, Phrase("The same is true of {nodes}.", nodes=listed(different)), proof)


def _merged_fix_steps(faults: Mapping[str, Fault]) -> Iterator[str]:
    """Yield the fixes. Nodes share a step if they need the same commands, or if only their commands differ."""
    fixes = {node: fault.fix for node, fault in faults.items()}
    nodes_by_commands = grouped(fixes, lambda node: tuple(filter(is_command, fixes[node])))
    sentences = {_for_nodes(step, [*fixes]) for fix in fixes.values() for step in fix if not is_command(step)}
    if len(nodes_by_commands) > 1 and len(sentences) == 1:
        yield from (*sentences, *(step for fix in fixes.values() for step in fix if is_command(step)))
        return
    for nodes in nodes_by_commands.values():
        yield from (_for_nodes(step, nodes) for step in fixes[nodes[0]])


def _for_nodes(step: str, nodes: list[str]) -> str:
    """Return a step that was made for one of `nodes` as a step for all of them."""
    if len(nodes) == 1:
        return step
    if isinstance(step, Command):
        return step.on(None)
    if isinstance(step, Phrase) and step.template and "node" in step.words:
        return Phrase(step.template, **{**step.words, "node": listed(nodes)})
    return step


def _is_from_repair(inquiry: Inquiry, fault: Fault) -> bool:
    """Say whether a difference that no message proves is in a file that was changed after the first failure."""
    status, failed_us = status_of(inquiry.incident, inquiry.node, fault.culprit), inquiry.trouble.time_us
    if fault.confidence == CERTAIN or fault.kind not in ("no-access", "other-content") or not (status and failed_us):
        return False
    if fault.kind == "other-content" and fault.title:
        return False  # the service names this file as one that it cannot parse
    return (status.changed_us or 0) > onset_of(inquiry.incident, inquiry.resource, failed_us)


def _downgrade_unless_named(inquiry: Inquiry, fault: Fault) -> Fault:
    """Downgrade a path fault unless a message contains the path, or the error that the fault would cause."""
    errors = _ERRORS_OF_FAULTS.get(fault.kind)
    if errors is None or fault.confidence != LIKELY or inquiry.reports(*errors):
        return fault
    names = _file_names(inquiry, fault)
    is_named = any(name in message.words for name in names for message in inquiry.messages if not message.errors)
    return fault if is_named else fault._replace(confidence=POSSIBLE)


def _file_names(inquiry: Inquiry, fault: Fault) -> set[str]:
    """Return the name of a faulty path, and the names of the files below it that the service writes or reads."""
    needs = needs_of(inquiry.incident, inquiry.node, inquiry.resource, "names", "writes")
    below = (need.word(0) for need in needs if fault.culprit != "/" and is_below(need.word(0), fault.culprit))
    words = {word for message in inquiry.messages for word in message.names} - inquiry.service_names
    return {posixpath.basename(fault.culprit) or "/", *words.intersection(map(posixpath.basename, below))}
