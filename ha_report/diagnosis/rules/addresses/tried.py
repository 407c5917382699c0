"""The rules on the results of `--try-addresses`."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.findings.tried_addresses import taken_findings, unanswered_findings
from ha_report.diagnosis.rule_definition import rule
from ha_report.results.finding import Finding


@rule("address-taken")
def address_taken(data: ClusterData) -> Iterator[Finding]:
    """Say that another machine answered the ARP probe of --try-addresses for a started address."""
    return taken_findings(data)


@rule("address-not-answering")
def address_not_answering(data: ClusterData) -> Iterator[Finding]:
    """Say that another node could not connect to a started address with --try-addresses, and that no fact explains it.

    A node is not a client, so this is only a warning.
    """
    return unanswered_findings(data)
