"""Adds the cause of a failure to the answers of `ha-report why`, where that failure keeps a resource off a node."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_order import untimed_first
from ha_report.common.time_bounds import is_same_or_later
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.diagnosis.findings.equal_failures import is_only_compared
from ha_report.diagnosis.reason_chain.remedies import is_after_failure
from ha_report.history.operations.failure_wording import reported_reason
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.placement.reasons.reason import PlacementAnswer, Reason
from ha_report.results.finding import Finding


def with_failure_causes(
    data: ClusterData, answers: Iterable[PlacementAnswer], until_us: int | None
) -> list[PlacementAnswer]:
    """Attach the cause of the latest failure up to `until_us` to each reason that results from a failure."""

    def explained(reason: Reason) -> Reason:
        if reason.because:
            return reason._replace(because=tuple(map(explained, reason.because)))
        cause = _cause(data, reason, until_us) if is_after_failure(reason) else None
        return reason._replace(because=(cause,)) if cause else reason

    return [answer._replace(reasons=tuple(map(explained, answer.reasons))) for answer in answers]


def _cause(data: ClusterData, reason: Reason, until_us: int | None) -> Reason | None:
    """Return the title of the finding about the failure behind a reason, or else what the agent reported."""
    if reason.resource is None:
        return None
    matching = [
        (untimed_first(failure), number)
        for number, failure in enumerate(failures(data))
        if base_name(failure.resource) == base_name(reason.resource)
        and reason.node in (None, failure.node)
        # Scheduler inputs have whole seconds.
        and (until_us is None or not is_same_or_later(failure.time_us, until_us + SECOND))
    ]
    if not matching:
        return None
    _, number = max(matching)
    if finding := _findings_by_failure(data).get(failures(data)[number]):
        return Reason("failure", finding.title, proof=finding.evidence)
    reported = reported_reason(data, failures(data)[number])
    return Reason("failure", Phrase("The agent reported: {reason}", reason=reported)) if reported else None


@per_cluster
def _findings_by_failure(data: ClusterData) -> dict[Failure, Finding]:
    """Map each failure to the first finding that explains it."""
    findings = findings_per_resource(data)
    repeats = (repeat for finding in findings for repeat in finding.links.repeats)
    investigated = [*findings, *(repeat for repeat in repeats if not is_only_compared(repeat))]
    return {failure: finding for finding in reversed(investigated) for failure in explained_failures(data, finding)}
