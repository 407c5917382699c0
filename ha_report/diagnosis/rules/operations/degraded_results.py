"""Reports the results "degraded", which a status lists among the failed actions.

Source: `remap_operation()` in lib/pengine/unpack.c of Pacemaker 3.0.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import OperationRecord, base_name
from ha_report.cluster.time_order import latest_rows
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clean_up_step, cleanup
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Depth
from ha_report.results.finding import Finding
from ha_report.results.step import Step


@rule("reported-degraded", depth=Depth.STATE)
def reported_degraded(data: ClusterData) -> Iterator[Finding]:
    """Say that an agent has reported its service as degraded, which is no failure."""
    records: dict[tuple[str, str | None], OperationRecord] = {}
    statuses = [status for status in data.current_snapshots if status.format.startswith("crm_mon")]
    for snapshot in latest_rows(statuses, ONE_COLLECTION) or statuses:
        for record in snapshot.degraded_results:
            records.setdefault((base_name(record.resource), record.node), record)
    for record in records.values():
        yield _finding(data, record)


def _finding(data: ClusterData, record: OperationRecord) -> Finding:
    resource = base_name(record.resource)
    words = {"resource": resource, "node": record.node or Phrase("the node")}
    title = Phrase("{resource} was reported as degraded on {node}", **words)
    if record.exit_reason:
        title = Phrase("{resource} was reported as degraded on {node}: {reason}", reason=record.exit_reason, **words)
    details = Phrase(
        "Its agent found that it works but might fail soon. The cluster lists that among the failed actions, but does"
        " not restart it."
    )
    draft = Finding(
        severity="warning",
        resource=resource,
        node=record.node,
        time=utc(record.time_us),
        evidence=quotes(data, [record.source]),
        steps=(
            Step(Phrase("On {node}, check whether {resource} is still degraded, and repair it.", **words)),
            clean_up_step(cleanup(data, resource, record.node)),
        ),
    )
    trouble = trouble_of_state(resource=resource, node=record.node, time_us=record.time_us)
    return decided_finding(data, trouble, draft, state_cause(title, CERTAIN, details))
