"""A Pacemaker that runs, but knows no node: it has not received a membership from the cluster layer."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import QUORUM, cluster_daemons, status_check
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding
from ha_report.results.step import Step


def no_member_findings(data: ClusterData) -> Iterator[Finding]:
    """Report that the status has neither a node nor a DC."""
    if any(snapshot.nodes or snapshot.unjoined_nodes or snapshot.cluster.dc for snapshot in data.snapshots):
        return
    no_nodes = status_line_of(data, "0 nodes", "configured") or status_line_of(data, "0 Nodes", "configured")
    no_dc = status_line_of(data, "Current DC: NONE")
    if not (no_nodes and no_dc):
        return
    down = list(present_state(data).stopped)
    offer = state_cause(
        Phrase("Nothing can start: Pacemaker knows no nodes, and has no DC"),
        CAUSE_UNKNOWN,
        Phrase(
            "Pacemaker learns its nodes from corosync or Heartbeat. An empty list is normal only right after its first start."
        ),
    )
    draft = Finding(
        claim=Claim(resources=tuple(down)),
        evidence=(*no_nodes, *no_dc),
        steps=(
            Step.search(
                Phrase("Check that corosync is running, and that it lists each node by its name:"),
                QUORUM.on(Place.EACH_NODE),
            ),
            Step.search(
                Phrase("Read what corosync and Pacemaker logged when they started:"),
                cluster_daemons.COROSYNC_LOG.on(Place.EACH_NODE),
                cluster_daemons.CLUSTER_LOG.on(Place.EACH_NODE),
            ),
        ),
        checks=(status_check(data),),
    )
    yield decided_finding(data, trouble_of_refusal(data, down), draft, offer)
