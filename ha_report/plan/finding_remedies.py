"""Gives the fleet's index the findings as they are."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.results.finding import Finding


def with_remedies(_data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Return `findings`, whose steps the diagnosis has completed."""
    return list(findings)
