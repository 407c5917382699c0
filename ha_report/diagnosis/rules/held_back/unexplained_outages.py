"""Reports services that are down at the end of the files and that no other finding explains."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.changes import Change
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clear_bans, constraints_of, show_scores
from ha_report.diagnosis.causes.triggers.wording import triggering_change_part
from ha_report.diagnosis.reason_chain.obstacles import obstacles, outage_chains
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.held_back.bans import finding_on_obstacles
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of, is_unspecified_edit
from ha_report.facts.specifics import StopCause
from ha_report.history.changes.last_edits import edits_in_statuses
from ha_report.history.pending_operations import pending_operations
from ha_report.history.waiting_resources import blocking_roots
from ha_report.incidents.client_services import service_of
from ha_report.incidents.holds.all_holds import lasting_holds
from ha_report.incidents.planned_work import request_before
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import LIKELY
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.results.claim import ClaimScope, Depth, Topic
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.step import Step


@rule("service-down", topic=Topic.HELD_BACK, after_others=True)
def service_down(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Say what the scheduler makes of a service that is down, if no other finding explains that.

    Without a CIB, say so if the cluster stopped it upon the "Last change" of a status.
    """
    if not latest_evaluation(data):
        yield from _stopped_by_edit_findings(data)
        return
    explained: set[str] = set()
    for other in findings:
        explained.update(other.claim.outages)
    present = present_state(data)
    down = sorted(name for name in present.unintended_outages - explained if present.is_stopped(name))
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


def _stopped_by_edit_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the services that are down, and that an edit has taken off a node on which no obstacle is on record."""
    stops_by_edit: dict[tuple[Fact, str], list[Fact]] = {}
    for name in sorted(present_state(data).unintended_outages):
        if found := stop_by_edit(data, name):
            stop, edit = found
            stops_by_edit.setdefault((edit, str(stop.node)), []).append(stop)
    for (edit, node), stops in stops_by_edit.items():
        yield _stopped_by_edit_finding(data, change_of(data, edit), node, stops)


def stop_by_edit(data: ClusterData, name: str) -> tuple[Fact, Fact] | None:
    """Return a resource's last stop on a node and the edit behind it, if only that edit can keep it off the node."""
    if not edits_in_statuses(data) or latest_evaluation(data) or not present_state(data).is_stopped(name):
        return None
    service = service_of(data, name)
    if service and any(each.resource in service.resources for each in pending_operations(data)):
        return None  # the cluster is still at work on it
    last_stops = {stop.node: stop for stop in facts_of_resource(data, name, FactKind.DOWN)}
    for node, stop in last_stops.items():
        edit = _edit_behind(data, stop)
        if edit and node and not _has_known_obstacle(data, name, node):
            return stop, edit
    return None


def _edit_behind(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the edit of unknown content upon which the cluster stopped a healthy resource."""
    if stop.follows or stop.stop_cause not in (StopCause.PLACEMENT, StopCause.REQUEST, StopCause.DEPENDENCY):
        return None
    request = request_before(data, stop)
    return request if request and is_unspecified_edit(data, request) else None


def _has_known_obstacle(data: ClusterData, resource: str, node: str) -> bool:
    present = present_state(data)
    if present.facts(FactKind.NO_QUORUM, FactKind.MAINTENANCE) or present.facts_of_resource(resource, FactKind.HELD):
        return True
    return any(hold.node in (node, None) for hold in lasting_holds(data))


def _stopped_by_edit_finding(data: ClusterData, edit: Change, node: str, stops: Sequence[Fact]) -> Finding:
    names = [str(stop.resource) for stop in sorted(stops, key=order_of, reverse=True)]  # in the order of their start
    why = Phrase.counted(
        "the cluster stopped it on {node} when {change}",
        "the cluster stopped them on {node} when {change}",
        len(names),
        node=node,
        change=edit.what,
    )
    if not stops[0].lasts:  # it ran elsewhere for a while
        why = Phrase.counted(
            "it has been off {node} since {change}",
            "they have been off {node} since {change}",
            len(names),
            node=node,
            change=edit.what,
        )
    details = Phrase(
        "The status does not say which change that was. A ban from {node} would have this effect.", node=node
    )
    holders = set()
    for name in names:
        service = service_of(data, name)
        holders.add(service.name if service else name)
    holder = holders.pop() if len(holders) == 1 else Blank("NAME")  # they may be in a group that no file names
    steps = (
        Step.search(Phrase("List the constraints of {resource}:", resource=names[0]), constraints_of(data, names[0])),
        Step.run(
            Phrase(
                "If a manual ban keeps {resource} off {node}, and is no longer needed, lift it:",
                resource=names[0],
                node=node,
            ),
            clear_bans(data, holder, node),
        ),
    )
    proof = quotes(data, [*edit.sources, *stops[0].sources[:1]])
    finding = not_started_finding(data, names, why, details, proof, steps, node=node, confidence=LIKELY)
    finding = finding._replace(claim=finding.claim._replace(scope=ClaimScope(lacks_obstacle=True)))
    if stops[0].lasts:
        return finding
    # Something else began the outage, so the edit has a time of its own.
    finding = finding._replace(time=None)
    return finding.reworded(parts=(*finding.wording.parts, triggering_change_part(data, edit)))
