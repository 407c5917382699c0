"""Clears the failures that the rest of a plan would leave on record.

The steps of a plan come from the findings that the answer is about. Other resources may have failed beside them: a
fence device, or a service that the cluster has restarted. Each such failure bans its resource from a node, or brings it
closer to that, so the cluster is not back at full redundancy until it is cleared.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service, primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.times import microseconds
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis import advice
from ha_report.facts.specifics import Operation
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.client_services import service_of, top_of
from ha_report.incidents.failure_records import failure_records
from ha_report.incidents.holds.all_holds import failure_bans_of
from ha_report.incidents.holds.model import Hold
from ha_report.incidents.node_records import node_record
from ha_report.incidents.present_state import present_state
from ha_report.incidents.settings_trial import settings_trial
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.request import PlanRequest
from ha_report.plan.spares import findings_behind, for_spares, scopes_cleared_by, scopes_covering, steps_to_reopen
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps

_MAX_CLEAN_UPS = 12  # a cluster can have thousands of failures; the next status lists the rest

_Place = tuple[str, str]  # a resource and a node


def with_failures_cleared(request: PlanRequest, steps: Steps) -> Steps:
    """Return `steps` with a clean-up of each recent failure that they leave.

    Where the failure bans its resource, the repair of the cause comes first. A fence device that runs nowhere is
    restored right after the services, as the cluster needs it for the next failure. All else follows at the end.
    """
    data = request.data
    left = [place for place in _left_on_record(data, steps) if _is_safe_to_clear(data, steps, *place)]
    left = _of_incident(request, left)[:_MAX_CLEAN_UPS]
    bans = [ban for name, node in left for ban in failure_bans_of(data, name) if ban.node == node]
    restored = max((number for number, step in enumerate(steps, 1) if step.purpose is Purpose.RESTORE), default=0)
    urgent: list[Step] = []
    later: list[Step] = []
    for name, own_bans in grouped(bans, lambda ban: str(ban.resource)).items():
        reopening = _reopening(request, own_bans)
        if restored and not is_user_service(data, name) and not present_state(data).location(name).running:
            urgent += (replace(step, purpose=Purpose.RESTORE, subject=name, spares=()) for step in reopening)
        else:
            later += reopening
    banned = {(ban.resource, ban.node) for ban in bans}
    # A failed start that is not known to ban its resource has no repair here, so it needs one among `steps`.
    repaired = _explained_by(data, request.own) if steps else set()
    others = (place for place in left if place not in banned and node_record(data, place[1]).is_up)
    others = (place for place in others if place in repaired or not _has_failed_to_start(data, *place))
    if clean_ups := [advice.cleanup(data, *place) for place in others]:
        later.append(advice.clean_up_step(*clean_ups))
    return *steps[:restored], *urgent, *steps[restored:], *later


def _reopening(request: PlanRequest, bans: Sequence[Hold]) -> Iterator[Step]:
    """Yield the repairs and clean-ups that lift `bans`, which are of one resource."""
    for ban in bans:
        causes = findings_behind(request.data, [ban.release], request.findings)
        steps = steps_to_reopen(request.data, [ban], causes, request.findings)
        # The cause of a failed fencing may be the same, but whether to fence is up to the rest of the plan.
        steps = tuple(step for step in steps if not any(action.settles_fencing for action in step.actions))
        has_spares = service_of(request.data, str(ban.resource)) is not None
        yield from for_spares(steps, Purpose.REPAIR, [str(ban.node)] if has_spares else [])


def _left_on_record(data: ClusterData, steps: Steps) -> list[_Place]:
    """Return the failures that are on record after `steps`.  A node that stops or is fenced loses its own."""
    actions = [*step.actions for step in steps]
    cleared = scopes_cleared_by(actions)
    leaving = {action.node for action in actions if action.settles_fencing or action.verb is Verb.STOP_NODE}
    on_record = settings_trial(data).after(actions).failures_on_record
    deleted = {action.resource for action in actions if action.verb is Verb.DELETE_RESOURCE}
    places = sorted((name, node) for name, node in on_record if name not in deleted)
    return [
        (name, node)
        for name, node in places
        if node not in leaving and cleared.isdisjoint(scopes_covering(data, Action(Verb.CLEAR_FAILURES, name, node)))
    ]


def _of_incident(request: PlanRequest, places: Sequence[_Place]) -> list[_Place]:
    """Return those of `places` whose failures the plan is responsible for.

    These are the failures of its findings. An answer on the present also has all that happened since shortly before
    its first finding. What is older has nothing to do with the incident.
    """
    data, own = request.data, request.own
    explained = _explained_by(data, own)
    if request.only is not None:
        return [place for place in places if request.account and place in explained]
    times_us = [microseconds(finding.time) for finding in own if finding.time]
    first_us = min(filter(None, (*times_us, data.window_us[1])), default=END_OF_TIME)
    since_us = first_us - CAUSE_TO_EFFECT
    return [place for place in places if place in explained or _last_failure_us(data, *place) >= since_us]


def _explained_by(data: ClusterData, findings: Sequence[Finding]) -> set[tuple[str, str | None]]:
    return {(each.resource, each.node) for finding in findings for each in explained_failures(data, finding)}


def _has_failed_to_start(data: ClusterData, name: str, node: str) -> bool:
    """Say whether the last start of `name` on `node` failed."""
    records = failure_records(data, name, node)
    return any(record.fact.operation is Operation.START and not record.was_restarted for record in records)


def _last_failure_us(data: ClusterData, name: str, node: str) -> int:
    facts = (record.fact for record in failure_records(data, name, node))
    return max(
        filter(None, (fact.end.latest_us if fact.end else fact.time_us for fact in facts)), default=START_OF_TIME
    )


def _is_safe_to_clear(data: ClusterData, steps: Steps, name: str, node: str) -> bool:
    """Say whether the failures of `name` on `node` can be cleared after `steps`, and whether that is of use.

    It is of no use for a resource that stays down for another reason. A clean-up also covers the rest of the resource's
    group, so it must be safe for each member.
    """
    if node_record(data, node).is_up is False or settings_trial(data).is_in_maintenance:
        return False
    is_restored = any(name in step.restores and action.releases for step in steps for action in step.actions)
    is_banned = any(ban.node == node for ban in failure_bans_of(data, name))
    if name in present_state(data).unintended_outages and not (is_restored or is_banned):
        return False
    members = {name, *primitives_in(data, top_of(data, name))}
    return not any(_needs_own_advice(data, member, node) for member in members)


def _needs_own_advice(data: ClusterData, name: str, node: str) -> bool:
    """Say whether a clean-up of `name` on `node` could do harm, so that only the resource's finding may advise it.

    That is so if it is unmanaged, is a stopped copy of replicated data, or may still be active after a failed stop.
    """
    present = present_state(data)
    if settings_trial(data).is_unmanaged(name):
        return True
    if name in replicated_resources(data) and node not in present.location(name).running:
        return True
    if node in present.location(name).stopped:
        return False
    records = (record for record in failure_records(data, name, node) if record.is_on_record)
    return any(record.fact.operation is Operation.STOP and record.ran_again_us is None for record in records)
