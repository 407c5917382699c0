"""Monitors of IPaddr2 that fail with no message, because the interface of the address has no link.

Source: `ip_monitor()` in heartbeat/IPaddr2 of resource-agents 4.17 and 4.18.  Whenever it returns 5 for another
reason, it says why.
"""

from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.link_checks import inquiry_on, is_failed_link_check
from ha_report.diagnosis.findings.from_failures import findings_on, related_failures
from ha_report.diagnosis.probes.dead_links import interface_of_address
from ha_report.diagnosis.rule_definition import rule
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.step import Step


@rule("ipaddr2-no-link")
def no_link(data: ClusterData) -> Iterator[Finding]:
    """Say that the monitor of an address failed because its interface had no link."""
    for failures in related_failures(data, partial(is_failed_link_check, data)):
        yield from findings_on(data, failures, partial(_cause_by_code, data))


def _cause_by_code(data: ClusterData, failures: list[Failure]) -> Cause:
    nic = interface_of_address(inquiry_on(data, failures[0]))
    nodes = [failure.node for failure in failures if failure.node]
    sentence = Phrase(
        "If {nic|the interface of the address} shows DOWN or NO-CARRIER, restore its link. Check its cable, its switch"
        " port, and any bond or VLAN below it:",
        nic=nic,
    )
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase(
            "{nic} on {nodes|its node} had no link",
            nic=nic or Phrase("the interface of {resource}", resource=failures[0].resource),
            nodes=listed(nodes) or None,
        ),
        details=Phrase("Since resource-agents 4.17, IPaddr2 returns 5 (not installed) for that, and gives no reason."),
        fix=(Step.by_hand(sentence, networking.INTERFACES).by_default_on(nodes or None),),
        references=("IPaddr2: check_link_status",),
    )
