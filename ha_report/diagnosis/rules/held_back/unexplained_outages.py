"""Reports services that are down at the end of the files and that no other finding explains."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import show_scores
from ha_report.diagnosis.reason_chain.obstacles import obstacles, outage_chains
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.held_back.bans import finding_on_obstacles
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.history.waiting_resources import blocking_roots
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import LIKELY
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.results.finding import Depth, Finding, Topic
from ha_report.results.step import Step


@rule("service-down", topic=Topic.HELD_BACK, after_others=True)
def service_down(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Say what the scheduler makes of a service that is down, if no other finding explains that."""
    explained = {name for finding in findings for name in finding.claim.outages}
    present = present_state(data)
    down = sorted(name for name in present.unintended_outages - explained if present.is_stopped(name))
    if not down or not latest_evaluation(data):
        return
    for first, edges in blocking_roots(data, down).items():
        names = [first, *(edge.dependent for edge in edges)]
        blocking = obstacles(data).get(first)
        if blocking and all(root.kind != "unexplained" for root in blocking.roots):
            finding = finding_on_obstacles(data, names, blocking)
            is_surplus = all(root.kind == "clone-node-max" for root in blocking.roots)  # each node has its replica
            yield finding._replace(severity="warning") if is_surplus else finding
        elif not explained:
            yield _no_obstacle_finding(data, names)


def _no_obstacle_finding(data: ClusterData, names: list[str]) -> Finding:
    is_planned = any(link.kind == "starts" for link in outage_chains(data).get(names[0], ()))
    why = Phrase("the start is still pending") if is_planned else Phrase("the reason is not known")
    proof = quotes(data, present_state(data).location(names[0]).sources[:1])
    steps = (Step.search(Phrase("Check what the cluster plans, and each node's score:"), show_scores(data)),)
    finding = not_started_finding(data, names, why, "", proof, steps, confidence=LIKELY, is_explained=False)
    return finding._replace(severity="warning", claim=finding.claim._replace(depth=Depth.STATE))
