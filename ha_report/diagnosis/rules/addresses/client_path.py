"""Addresses that are started, but whose path from a client to the service is broken, or differs from the peers'."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Question
from ha_report.diagnosis.findings.path_faults import path_findings
from ha_report.diagnosis.rule_definition import rule
from ha_report.results.finding import Finding


@rule("status-disagrees")
def status_disagrees(data: ClusterData) -> Iterator[Finding]:
    """Say that crm_mon shows an address started on a node that does not have it, or has it on an interface without a link.

    The cluster's state is as old as the last monitor.  Up to resource-agents 4.16, the monitor checks only whether the
    address exists, not whether the link is up.
    """
    return path_findings(data, Question.HELD, Question.CARRIER)


@rule("address-unreachable")
def address_unreachable(data: ClusterData) -> Iterator[Finding]:
    """Say that a started address does not lead to its service, or that its node lacks the default route of the others.

    The service runs on another node, listens on other addresses, or has its ports blocked by the firewall.  Monitors
    notice none of this, since they run on the node itself.
    """
    return path_findings(data, Question.TOGETHER, Question.LISTENER, Question.FIREWALL, Question.ROUTE)
