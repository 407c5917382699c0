"""The part of an answer on replicated data: what may be lost."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.data_warnings import DataRisk, DataWarning, data_warnings
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding


def warnings_for(data: ClusterData, incident: Incident | None) -> list[DataWarning]:
    """Return the warnings about data that still apply, and the warnings about losses during `incident`."""
    return [warning for warning in data_warnings(data) if warning.lasts or is_part_of(incident, warning.time_us)]


def final_loss_warnings(data: ClusterData) -> list[str]:
    """Return the warnings about writes lost in the requested period that no node is known to have any more."""
    texts: list[str] = []
    for warning in data_warnings(data):
        if warning.lasts:
            continue
        if warning.time_us and data.asked.meets(warning.time_us, warning.time_us):
            texts.append(warning.text)
    return texts


def text_beside(headline: Finding | None, warning: DataWarning) -> str:
    """Return the text of `warning`, or only which nodes have the data if `headline` explains the loss."""
    is_recoverable_loss = warning.kind is DataRisk.LOST_WRITES and bool(warning.nodes)
    if not (is_recoverable_loss and is_about_promotion_of(warning, headline)):
        return warning.text
    return Phrase(
        "Only {nodes} may still have changes to {resource} that the primary lacks.",
        nodes=listed(warning.nodes),
        resource=warning.resource,
    )


def is_about_promotion_of(warning: DataWarning, finding: Finding | None) -> bool:
    """Say whether `finding` and `warning` are about the same promotion of an outdated copy."""
    trouble = finding.claim.reasoning.trouble_id if finding else None
    return trouble is not None and (trouble.kind, trouble.time_us) == (TroubleKind.REPLICATION.value, warning.time_us)


def warns_of_lost_writes(warnings: list[DataWarning]) -> bool:
    """Say whether any of `warnings` is about lost writes, and so already says how a takeover went."""
    return any(warning.kind is DataRisk.LOST_WRITES for warning in warnings)


def is_part_of(incident: Incident | None, time_us: int | None) -> bool:
    """Say whether a loss of data at `time_us` belongs to `incident`.

    Without an incident, every loss counts: it came with planned work, and is reported nowhere else.
    """
    if incident is None or time_us is None:
        return True
    return incident.span[0] <= time_us <= incident.span[1] + SETTLED
