"""Nodes and replicas that are up but could not take over: their health is bad, or their promotion score is negative."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import properties_of
from ha_report.cluster.model.core import PROMOTED, base_name
from ha_report.common.phrases import listed
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.copies.states import copies_at
from ha_report.copies.takeover import competes_after_loss
from ha_report.diagnosis.advice import watch_attributes
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.reason_chain.obstacles import Obstacles, outage_chains
from ha_report.diagnosis.reason_chain.origins import with_origins
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import LIKELY
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cib_at_time import latest_answers, latest_evaluation
from ha_report.placement.reasons.for_all_nodes import root_clauses
from ha_report.placement.reasons.reason import Reason
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step
lazy from ha_report.placement.reasons.banned_from_node import bad_health_reason


def unhealthy_node_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for nodes whose health bans resources, unless an outage finding already reports them."""
    if properties_of(data).get("node-health-strategy", "none") == "none":
        return
    state = latest_evaluation(data)
    if state is None:
        return
    reported = {link.node for links in outage_chains(data).values() for link in links if link.kind == "health"}
    bans = (location for location in state.placement.cluster.locations if location.id == "node-health")
    nodes = {node.name: node for ban in bans for node in ban.nodes.values() if ban.scores[node.id] <= -INFINITY}
    if names := sorted(name for name, node in nodes.items() if node.online and name not in reported):
        subject = Phrase("Bad health keeps resources off {nodes}", nodes=listed(names, 3))
        yield _finding(data, subject, [bad_health_reason(nodes[name], "") for name in names])


def unpromotable_replica_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield findings for promoted resources whose replicas all have negative promotion scores."""
    for name in sorted({base_name(row.id) for row in data.resources if row.role in PROMOTED}):
        replicas = [answer for answer in latest_answers(data, name) if answer.role == "Unpromoted"]
        scores = []
        for replica in replicas:
            for reason in replica.reasons:
                is_negative_score = reason.kind == "no-promotion-score" and reason.value
                if is_negative_score and not competes_after_loss(data, name, replica.node):
                    scores.append(reason)
        if replicas and len(scores) == len(replicas) and not _is_out_of_sync(data, name):
            finding = _finding(data, Phrase("No replica of {resource} can take over", resource=name), scores, [name])
            steps = (
                Step.by_hand(
                    Phrase(
                        "Repair the replication, and the agent raises the scores. Do not raise one by hand: that instance may lack data. Check them:"
                    ),
                    watch_attributes(data),
                ),
            )
            yield finding._replace(steps=steps)


def _is_out_of_sync(data: ClusterData, resource: str) -> bool:
    """Say whether the state of the copies explains the promotion scores.  The rules on replication report that."""
    return any(
        copy.counts_as_broken
        for copy in copies_at(data, resource)
        if copy.node in present_state(data).location(resource).running
    )


def _finding(data: ClusterData, subject: Phrase, reasons: list[Reason], names: Sequence[str] = ()) -> Finding:
    state = latest_evaluation(data)
    chains = tuple(with_origins(data, reason) for reason in reasons)
    blocking = Obstacles(state.file if state else "", chains, is_after_failure=False)
    why = root_clauses(chains)[0]
    trouble = trouble_of_refusal(data, names, node=reasons[0].node)
    offer = state_cause(with_reason(subject, why), LIKELY)
    draft = Finding(
        severity="warning",
        wording=FindingWording(parts=blocking.parts(data, why)),
        evidence=blocking.proof(data),
        steps=blocking.remedy(data),
        claim=Claim(at_end=StateAtEnd(lacks_redundancy=True)),
    )
    return decided_finding(data, trouble, draft, offer)
