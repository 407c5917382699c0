"""Keeps the troubles whose causes were diagnosed.  A finding is plain data, so it refers to its trouble by id."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.evidence.troubles.model import Trouble
from ha_report.results.finding import Finding
from ha_report.results.trouble_evidence import TroubleId


@per_cluster
def decided_troubles(_data: ClusterData) -> dict[TroubleId, Trouble]:
    """Return the troubles of all findings that have been built."""
    return {}


def trouble_of_finding(data: ClusterData, finding: Finding) -> Trouble | None:
    """Return the trouble that was diagnosed to produce a finding; None if the finding needed no diagnosis."""
    trouble_id = finding.claim.reasoning.trouble_id
    return decided_troubles(data)[trouble_id] if trouble_id else None


def as_decided(data: ClusterData, finding: Finding, trouble: Trouble) -> tuple[ClusterData, Trouble]:
    """Return the data on which the cause of `finding` was decided, and the version of `trouble` in that data.

    The data may be that of an earlier bundle.
    """
    earlier = finding.claim.reasoning.earlier
    if earlier is None or earlier.trouble_id is None:
        return data, trouble
    then = data.series.earlier[earlier.bundle].data
    return then, decided_troubles(then)[earlier.trouble_id]
