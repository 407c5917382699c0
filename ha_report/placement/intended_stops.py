"""Resources that are stopped, or not promoted, as their configuration intends: by a schedule, or at a passive site.

Source: `pcmk_write_ticket_atomic()` of booth, which records the site that holds a ticket as its `owner`.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of
from ha_report.cluster.model.changes import TICKET
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause, Ticket
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.final_resources import final_resources
from ha_report.knowledge.base import daemon_symptoms
from ha_report.placement.cib.values import is_true
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, links_of, roots_of_reason

NO_OWNER = ("0", "-1")
_PERMANENT_EXCLUSIONS = ("location", "built-in-attribute", "opt-in", "discovery", "remote-node")
_MAX_RESOURCES = 100  # each takes a walk through all others


@per_cluster
def stopped_as_configured(data: ClusterData) -> dict[str, Reason]:
    """Return the primitives that are not meant to run or to be promoted now, each with the reason."""
    final = final_resources(data)
    state = latest_evaluation(data) if final.impaired else None
    if state is None:
        return {}
    cluster = state.placement.cluster
    has_rules = any(location.rule for location in cluster.locations)
    if not has_rules and not any(resource.tickets for resource in cluster.by_id.values()):
        return {}
    explainer = state.explainer()
    reasons = {}
    for name in sorted(final.impaired)[:_MAX_RESOURCES]:
        if name in final.promoted_nowhere:
            answers = explainer.answers(name)
            # Only a running instance can be promoted, so the other nodes do not count.
            answers = [answer for answer in answers if answer.verdict == NodeVerdict.RUNS] or answers
        elif final.is_stopped(name):
            answers = explainer.answers(name)
        else:
            continue
        if reason := _intended_reason(data, name, answers):
            reasons[name] = reason
    return reasons


def _intended_reason(data: ClusterData, name: str, answers: list[PlacementAnswer]) -> Reason | None:
    """Return the schedule or ticket that keeps a resource from each node on which it could ever run."""
    first_reason = None
    for answer in answers:
        intended = next((reason for reason in answer.reasons if _is_intended(data, name, reason)), None)
        roots = (root for reason in answer.reasons for root in roots_of_reason(reason))
        is_excluded = any(root.kind in _PERMANENT_EXCLUSIONS or root.kind.startswith("node-") for root in roots)
        if intended is None and (not is_excluded or _is_scheduled_for(answer, answers)):
            return None
        first_reason = first_reason or intended
    return first_reason


def _is_scheduled_for(answer: PlacementAnswer, answers: list[PlacementAnswer]) -> bool:
    """Return whether a schedule bans some node, while nothing excludes the node of `answer` permanently."""
    kinds_here = {root.kind for reason in answer.reasons for root in roots_of_reason(reason)}
    kinds = {root.kind for other in answers for reason in other.reasons for root in roots_of_reason(reason)}
    return "schedule" in kinds and kinds_here.isdisjoint(_PERMANENT_EXCLUSIONS)


def _is_intended(data: ClusterData, name: str, reason: Reason) -> bool:
    roots = list(roots_of_reason(reason))
    if tickets := [root.name or "" for root in roots if root.kind == "ticket"]:
        return all(_is_passive_site(data, name, ticket) for ticket in tickets)
    return any(root.kind == "schedule" for root in roots) and not _was_interrupted(data, name, reason)


def _was_interrupted(data: ClusterData, name: str, reason: Reason) -> bool:
    """Return whether the last run of a resource ended through a failure, or after a change to the constraints of `reason`."""
    runs = facts_of_resource(data, name, FactKind.RAN)
    outages = facts_of_resource(data, name, FactKind.DOWN)
    if any(outage.lasts and outage.stop_cause is StopCause.FAILURE for outage in outages):
        return True
    constraints = {link.element for link in links_of(reason)}
    edits = (change.time_us for change in changes_of(data) if change.subject in constraints)
    return bool(runs) and any(runs[-1].span[0] <= time_us <= runs[-1].span[1] for time_us in edits)


def _is_passive_site(data: ClusterData, name: str, ticket: str) -> bool:
    """Return whether booth handed a ticket to another site without an error, or this site never had it."""
    state = latest_evaluation(data)
    ticket_state = state.placement.cluster.tickets.get(ticket) if state else None
    if ticket_state is None or is_true(ticket_state.get("granted")):  # unknown to the cluster, or in standby
        return False
    if "owner" in ticket_state:
        return ticket_state["owner"] not in NO_OWNER and not _was_ticket_lost(data, ticket)
    return "last-granted" not in ticket_state and not facts_of_resource(data, name, FactKind.RAN)


def _was_ticket_lost(data: ClusterData, ticket: str) -> bool:
    """Return whether this site held a ticket until booth reported an error, or until somebody ran crm_ticket."""
    held = [fact for fact in facts_of(data, FactKind.TICKET) if fact.specifics == Ticket(ticket)]
    changes = [change for change in changes_of(data) if (change.kind, change.subject) == (TICKET, ticket)]
    if changes and changes[-1].user and "crm_ticket" in changes[-1].command_text:
        return True
    if not held:
        return False
    rows = [row for row in daemon_symptoms() if "boothd" in row.programs and row.severity == "error"]
    events = between(events_of(data, "daemon-warning"), held[-1].span[0], END_OF_TIME)
    return any(event.program in row.programs and row.search(event.text) for event in events for row in rows)
