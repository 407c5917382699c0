"""What a plan is made for."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.data_warnings import DataWarning
from ha_report.incidents.account.model import IncidentAccount
from ha_report.results.finding import Finding


class PlanRequest(NamedTuple):
    """An incident, and the findings from which its plan is made."""

    data: ClusterData
    account: IncidentAccount | None
    own: Sequence[Finding]  # those of the incident, the leading one first
    others: Sequence[Finding]  # the answer's other troubles, which only get their services and nodes back
    findings: Sequence[Finding]  # those of the incident, and the current ones of all others
    only: Collection[str] | None = None  # no service is restored that has none of these primitives
    warnings: Sequence[DataWarning] = ()  # on the incident's data
