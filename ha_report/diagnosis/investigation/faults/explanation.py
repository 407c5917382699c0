"""Puts the faults that were found into a conclusion: the closest as its cause and remedy, the others as what differs."""

from __future__ import annotations

import posixpath
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, product
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, Command, is_command, watch
from ha_report.diagnosis.advice.failed_primary import steps_for_data
from ha_report.diagnosis.investigation.faults.addresses import address_faults
from ha_report.diagnosis.investigation.faults.inquiry import Bearing, Fault, Inquiry, closest
from ha_report.diagnosis.investigation.faults.named import Message
from ha_report.diagnosis.investigation.faults.parameters import changed_parameters, misspelt_parameters
from ha_report.diagnosis.investigation.faults.paths import path_faults
from ha_report.diagnosis.investigation.faults.software import software_faults
from ha_report.diagnosis.investigation.leads import complaints
from ha_report.diagnosis.investigation.quotations import of_agent, of_statement, words_in
from ha_report.diagnosis.investigation.statements import Origin, Statement, service_names, statements_of
from ha_report.incident.cache import per_incident
from ha_report.incident.claim import Depth
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.last_state import cluster_nodes, whereabouts
from ha_report.incident.history.stays import stays_of
from ha_report.incident.operations.failure_wording import failure_title
from ha_report.incident.operations.failures import failures as all_failures
from ha_report.incident.phrases import listed
from ha_report.incident.trouble import Trouble, TroubleKind
from ha_report.times import microseconds
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.diagnosis.build_finding import Conclusion
    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure

_CONFIDENCES = {Bearing.PROVED: "certain", Bearing.NAMED: "likely", Bearing.NEARBY: "possible"}
_MOST_BESIDE = 3  # differences that are told besides the cause
_MOST_ERRORS = 5  # of the operation, besides those that are quoted
_MOST_LINES = 50  # of the operation, in which further names are looked for


def with_faults(incident: Incident, failures: list[Failure], why: Conclusion) -> Conclusion:
    """Return `why` with what the files show to be wrong with the things that its messages and its resource name."""
    if failures[0].operation == "stop" or failures[0].is_fence_device or not incident.facts:
        return why
    last_ones = {failure.node: failure for failure in failures if failure.node}
    open_ones = {node: failure for node, failure in last_ones.items() if _lasts(incident, failure)}
    if not open_ones:
        return why
    parts = why.parts if words_in(why.parts) else (*of_agent(incident, failures[0]), *why.parts)
    inquiries = [_inquiry(incident, failure, node, why, parts) for node, failure in open_ones.items()]
    found = {inquiry.node: _faults(inquiry) for inquiry in inquiries}
    first = min(
        inquiries, key=lambda inquiry: min((fault.bearing for fault in found[inquiry.node]), default=len(Bearing))
    )
    if not (faults := found[first.node]):
        return why
    cause = faults[0] if _is_cause(faults, why) else None
    beside = [part for fault in faults if fault is not cause and _is_told(fault, cause) for part in fault.parts]
    if cause is None:
        beside = [] if why.confidence == "certain" else beside
        return why._replace(parts=(*why.parts, *beside[:_MOST_BESIDE]))
    others = dict(_elsewhere(first, cause, found))
    why = why._replace(
        parts=(*_quotation(first, why, cause, parts), *cause.parts, *_also_on(cause, others), *beside[:_MOST_BESIDE])
    )
    # A resource can fail for another reason on each node.
    unlike = {
        node: own[0]
        for node, own in found.items()
        if node != first.node and node not in others and own and own[0].title and own[0].bearing is Bearing.PROVED
    }
    of_unlike = (part for fault in unlike.values() for part in fault.parts)
    why = why._replace(parts=(*why.parts, *of_unlike), also_on=(*why.also_on, *others))
    fix = tuple(_for_all_nodes({first.node: cause, **others, **unlike}))
    failures = [failure for failure in failures if failure.node not in unlike]
    rest = why.remedy if why.symptom or not fix else _after_fix(incident, failures, why)
    return _caused_by(incident, failures, why, cause, fix) if cause.title else why._replace(remedy=(*fix, *rest))


def _after_fix(incident: Incident, failures: list[Failure], why: Conclusion) -> tuple[str, ...]:
    """Return a remedy without the steps that search for the cause: what protects the data, and the clean-up."""
    clean_up = why.remedy[why.remedy.index(CLEAN_UP) :] if CLEAN_UP in why.remedy else ()
    return *steps_for_data(incident, failures[0]), *clean_up


def _also_on(cause: Fault, others: Mapping[str, Fault]) -> Iterator[Part]:
    """Yield that other nodes have the same fault, unless it is one of the configuration."""
    if cause.parts and (
        different := {
            node: fault.parts[0] for node, fault in others.items() if fault.parts and fault.parts != cause.parts
        }
    ):
        proof = tuple(line for part in different.values() for line in part.proof[:1])
        yield Part(cause.parts[0].aspect, Phrase("The same is true of {nodes}.", nodes=listed(different)), proof)


def _for_all_nodes(faults: Mapping[str, Fault]) -> Iterator[str]:
    """Yield the fixes, each once with all nodes that need the same commands."""
    nodes_by_commands: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for node, fault in faults.items():
        key = fault.thing, *filter(is_command, fault.fix)
        nodes_by_commands[key].append(node)
    for first, *others in nodes_by_commands.values():
        for step in faults[first].fix:
            if others and isinstance(step, Command):
                yield step.on(None)
            elif others and isinstance(step, Phrase) and step.template and "node" in step.words:
                yield Phrase(step.template, **{**step.words, "node": listed([first, *others])})
            else:
                yield step


def _lasts(incident: Incident, failure: Failure) -> bool:
    """Say whether the resource has not run on the node since: else the facts, which are of a later time, say nothing."""
    last = failure.operations[-1].time
    if failure.node in whereabouts(incident, failure.resource).running:
        return False
    return last is None or _last_starts(incident, failure.resource).get(failure.node, 0) <= microseconds(last)


@per_incident
def _last_starts(incident: Incident, resource: str) -> dict[str | None, int]:
    return {stay.node: stay.begin_us for stay in stays_of(incident, resource)}


def _inquiry(incident: Incident, failure: Failure, node: str, why: Conclusion, parts: Sequence[Part]) -> Inquiry:
    quoted = dict.fromkeys((*words_in(parts), *(line.words for line in _other_errors(incident, failure, why))))
    parameters = parameters_of(incident, failure.resource) or {}
    lines = [line.words for line in statements_of(incident, failure) if line.origin <= Origin.AGENT][-_MOST_LINES:]
    context = tuple(map(Message, dict.fromkeys((*parameters.values(), *lines))))
    names = service_names(incident, failure)
    peers = _peers(incident, failure.resource)
    trouble = Trouble(
        TroubleKind.OPERATION,
        failure.resource,
        node,
        failure.time_us,
        agent=failure.agent,
        speakers=names,
        failure=failure,
    )
    return Inquiry(incident, trouble, node, peers, tuple(map(Message.of, quoted)), context)


def _other_errors(incident: Incident, failure: Failure, why: Conclusion) -> list[Statement]:
    """Return the gravest new lines of the service and its agent, unless a message has proved the cause already."""
    lines = () if why.confidence == "certain" else complaints(incident, failure)
    return [line for line in lines if line.origin <= Origin.AGENT][:_MOST_ERRORS]


def _quotation(inquiry: Inquiry, why: Conclusion, fault: Fault, parts: Sequence[Part]) -> tuple[Part, ...]:
    """Return the parts with the line that names the faulty thing as their first quotation."""
    lines = (
        of_statement(inquiry.incident, inquiry.trouble.failure, line)
        for line in _other_errors(inquiry.incident, inquiry.trouble.failure, why)
    )
    names = fault.thing, posixpath.basename(fault.thing)
    naming = next((part for name, part in product(names, (*parts, *lines)) if name in (part.words or "")), None)
    return tuple(dict.fromkeys((naming, *parts))) if naming else tuple(parts)


@per_incident
def _peers(incident: Incident, resource: str) -> tuple[str, ...]:
    """Return the nodes on which no failure of a resource lasts; first where it runs, then where it ran."""
    last_ones = {failure.node: failure for failure in all_failures(incident) if failure.resource == resource}
    failing = {node for node, failure in last_ones.items() if _lasts(incident, failure)}
    ran = (stay.node for stay in reversed(stays_of(incident, resource)))
    nodes = dict.fromkeys((*whereabouts(incident, resource).running, *ran, *cluster_nodes(incident)))
    return tuple(node for node in nodes if node not in failing)


def _faults(inquiry: Inquiry) -> list[Fault]:
    finders = (
        misspelt_parameters,
        changed_parameters,
        software_faults,
        path_faults,
        address_faults,
    )  # the deepest cause first
    return closest(chain.from_iterable(find(inquiry) for find in finders))


def _is_cause(faults: Sequence[Fault], why: Conclusion) -> bool:
    """Say whether the closest fault explains more than the conclusion does; one that no message names must be the only one."""
    if faults[0].bearing is not Bearing.NEARBY:
        return True
    return len(faults) == 1 and why.symptom is None and why.confidence != "certain"


def _is_told(fault: Fault, cause: Fault | None) -> bool:
    """Say whether a fault besides the cause is worth a sentence: the table of differences has all of them."""
    if cause is None or fault.bearing is Bearing.PROVED:
        return True
    return cause.bearing is not Bearing.PROVED and any(part.aspect is Aspect.DIFFERS for part in fault.parts)


def _elsewhere(first: Inquiry, cause: Fault, found: dict[str, list[Fault]]) -> Iterator[tuple[str, Fault]]:
    """Yield the same fault of the other nodes, also of those on which the resource was not tried."""
    for node in cluster_nodes(first.incident):
        if node != first.node and node not in whereabouts(first.incident, first.resource).running:
            peers = tuple(peer for peer in first.peers if peer != node)
            faults = found.get(node) or _faults(first._replace(node=node, peers=peers))
            yield from ((node, fault) for fault in faults if (fault.thing, fault.title) == (cause.thing, cause.title))


def _caused_by(
    incident: Incident, failures: list[Failure], why: Conclusion, fault: Fault, fix: tuple[str, ...]
) -> Conclusion:
    """Return the conclusion with the texts of its fault."""
    in_vain = Phrase("The agent kept waiting until the {operation} timed out.", operation=failures[0].operation)
    parts = (*why.parts, Part(Aspect.IMPACT, in_vain)) if failures[0].timed_out else why.parts
    return why._replace(
        title=failure_title(failures, fault.title),
        cause=Phrase.joined(why.outcome),
        confidence=_CONFIDENCES[fault.bearing],
        claim=why.claim._replace(depth=Depth.CAUSE, faulty=fault.thing),
        parts=tuple(part for part in parts if part.aspect is not Aspect.OPEN),
        circumstances=(),
        remedy=(*fix, *_after_fix(incident, failures, why)),
        verify=(*fault.verify, watch(incident)),
    )
