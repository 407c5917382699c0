"""Addresses that cannot start on a node, as it lacks the interface in nic.

Source: `findif_check_params()` in heartbeat/findif.sh of resource-agents.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import journal, networking
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import (
    FINDIF_FAILED,
    NO_NIC,
    Attempt,
    attempt_of,
    lacks_nic,
    may_be_findif,
    start_without_nic,
)
from ha_report.diagnosis.findings.fact_sentences import fact_parts
from ha_report.diagnosis.findings.from_failures import finding_from, related_failures
from ha_report.diagnosis.probes.interfaces import (
    rename_or_unset_nic_steps,
)
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.addresses.attempt_evidence import evidence_of, fixes_of, line_with_cause, suspect_of
from ha_report.diagnosis.rules.addresses.route_steps import (
    name_interface,
    runs_elsewhere,
)
from ha_report.facts.of_failures import failed_facts
from ha_report.history.operations.address_failures import monitor_found_stopped
from ha_report.history.operations.folded_failures import failures as all_failures
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step


@rule("ipaddr2-nic-missing")
def no_nic(data: ClusterData) -> Iterator[Finding]:
    """Say that the parameter nic names an interface that the node does not have.

    Up to resource-agents 4.16, the agent returns 6 (not configured), which is fatal for the whole cluster: nodes with the
    interface are not tried, either.  Later versions return 5 (not installed).
    """
    for failures in related_failures(data, may_be_findif):
        if attempts := [attempt for failure in failures if lacks_nic(attempt := attempt_of(data, failure))]:
            yield _no_nic_finding(data, attempts)


def _no_nic_finding(data: ClusterData, attempts: list[Attempt]) -> Finding:
    first, failures = attempts[0], [attempt.failure for attempt in attempts]
    failed_monitors = [
        other
        for other in all_failures(data)
        if monitor_found_stopped(other) and start_without_nic(data, other) in failures
    ]
    nic = first.missing_nic or first.nic or "nic"
    confirmed_attempts = [attempt for attempt in attempts if attempt.kind == "no-interface"]
    parts, sources = evidence_of(data, confirmed_attempts or [first._replace(fault=None)], "nic")
    fix = fixes_of(confirmed_attempts) or rename_or_unset_nic_steps(data, first.failure.resource, nic)
    if (suspect := suspect_of(data, first)) and not (runs_elsewhere(data, first) or failed_monitors):
        sentence = Phrase(
            "If {resource} belongs on {nic}, set both nic and cidr_netmask. It then needs no route:",
            resource=first.failure.resource,
            nic=suspect.name,
        )
        fix = (Step.run(sentence, *name_interface(data, first, suspect.name)).or_else(*fix),)
    if failed_monitors and not first.had_segment:
        sentence = Phrase("The interface existed earlier. The address was lost with it.")
        parts += (
            Part(Aspect.CHANGED, sentence),
            *fact_parts(data, [failed_facts(data)[failed_monitors[0]]], Aspect.CHANGED),
        )
        restore = Phrase("Restore {nic} on {node}, and check the log for what removed it:", nic=nic, node=first.node)
        fix = (Step.by_hand(restore, networking.INTERFACES, journal(data, failed_monitors[0].time_us, words=(nic,))),)
    problem = Phrase.counted(
        "{nodes} has no interface {nic}, which the parameter nic names",
        "{nodes} have no interface {nic}, which is set as nic",
        len(failures),
        nodes=listed(attempt.node for attempt in attempts),
        nic=nic,
    )
    check = Step.run(
        Phrase("Check on each node that the interface is UP:"), networking.INTERFACE.fill(nic=nic).on(Place.EACH_NODE)
    )
    is_sure = any(attempt.missing_nic for attempt in attempts) or (
        confirmed_attempts and FINDIF_FAILED.search(first.messages)
    )
    conclusion = Cause(
        kind=CauseKind.STATE,
        basis=Basis.CONFIRMED if is_sure and confirmed_attempts else Basis.STATED,
        confidence=CERTAIN if is_sure else LIKELY,
        clause=problem,
        message=line_with_cause(data, first, NO_NIC),
        parts=parts,
        evidence=quotes(data, sources),
        fix=tuple(fix),
        verify=(check,) if failed_monitors and not first.had_segment else (),  # the other steps remove nic
        references=("findif.sh of resource-agents: an interface that does not exist is code 6, and from 4.17 on 5",),
    )
    return finding_from(data, failures, conclusion, failed_monitors)
