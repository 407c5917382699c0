"""SAP HANA databases whose system replication is broken."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.service_names import has_hana
from ha_report.diagnosis.rule_definition import rule
from ha_report.results.finding import Finding
lazy from ha_report.diagnosis.findings.hana_states import hana_findings


@rule("hana-replication", about_replicas=True)
def hana_replication(data: ClusterData) -> Iterator[Finding]:
    """Say that a HANA secondary is out of sync and cannot take over, or that a former primary has to be registered.

    The agent starts or promotes a database only if the replication shows which one has the latest data.
    """
    if has_hana(data):
        yield from hana_findings(data)
