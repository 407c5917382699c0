"""A status that names a DC, and lists that node as offline."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import QUORUM, cluster_daemons, watch
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.state_clauses import stopped_clause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.history.final_status import last_status
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import LIKELY
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding
from ha_report.results.step import Step


def offline_dc_findings(data: ClusterData, stopped: Sequence[str]) -> Iterator[Finding]:
    """Report an offline DC as the reason why resources are `stopped`, when no other reason is known."""
    status = last_status(data)
    if status is None or status.is_cib or not stopped:
        return
    dc = status.snapshot.cluster.dc
    if dc is None or not status.node_states.get(dc, "").startswith("offline"):
        return
    title = Phrase(
        "{state}, and the status names {dc} as the DC although that node is offline",
        state=stopped_clause(data, list(stopped)),
        dc=dc,
    )
    details = Phrase(
        "Only the DC starts and stops resources. Either the other nodes have not elected a new one, or this status is"
        " out of date."
    )
    draft = Finding(
        claim=Claim(resources=tuple(stopped)),
        evidence=status_line_of(data, "Current DC:", dc),
        steps=(
            Step.search(
                Phrase("Check which DC and members each node sees now:"),
                watch(data).on(Place.EACH_NODE),
                QUORUM.on(Place.EACH_NODE),
            ),
            Step.search(
                Phrase("If the DC is still {dc}, read what Pacemaker logs about the election:", dc=dc),
                cluster_daemons.CLUSTER_LOG.on(Place.EACH_NODE),
            ),
        ),
    )
    yield decided_finding(data, trouble_of_refusal(data, stopped), draft, state_cause(title, LIKELY, details))
