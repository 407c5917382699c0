"""Finds the trouble that matters now, if that is not the fault with which the incident began.

For example, an incident begins with the loss of node01, but web is still down because it failed to start on node02.
That failed start is the "present obstacle", and gets the headline. The `Choice` has the answer's incident with its
findings (the "subject"). The "root" of a finding is found by following its causes back, up to the first certain one.
"""

from collections.abc import Sequence

from ha_report.answer.headline import finding_on_fault
from ha_report.answer.subject import Choice
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.time_bounds import is_later
from ha_report.common.times import microseconds
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.model import Fact, order_of
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.incidents.account.fault import cause_key, explanatory_findings, root_of
from ha_report.incidents.account.in_the_way import stands_in_the_way
from ha_report.incidents.failure_records import explained_records
from ha_report.incidents.model import Incident
from ha_report.results.claim import Basis, Depth, Topic
from ha_report.results.finding import Finding
from reports.summary.answer_data import RelatedTrouble


def present_obstacle(data: ClusterData, choice: Choice) -> Finding | None:
    """Return the finding that leads the answer on `choice` instead of the first fault; None if the fault leads.

    If the incident is over, the first of these that exists leads:
    1. a replica that still cannot start, for a known cause;
    2. the disabling of a resource for which the failed resource waits;
    3. if the user asks about the present, a new failure after the fault was repaired.

    If the incident lasts:
    1. a pending operation leads, such as a start that has not returned;
    2. otherwise, the fault keeps the lead if it only says that a resource is failed or blocked;
    3. otherwise, whatever keeps the services down leads, such as a failed start or a ban.

    If the finding so chosen is the fault itself, the result is None, too.
    """
    incident, own = choice.subject.incident, choice.subject.findings
    if incident is None:
        return None
    fault = finding_on_fault(data, choice.subject)
    if not incident.lasts:
        for finding in own:
            if _keeps_replica_out(data, finding):
                return None if finding is fault else finding
        if disabling := _disabling_in_the_way(choice.considered, fault):
            return disabling
        if choice.is_about_present:
            return _trouble_after_repair(data, fault, own)
        return None
    pending = _pending_operation(own, fault)
    if pending:
        return None if pending is fault else pending
    # Such a fault names no past event.  It already describes the present, so no later obstacle can replace it.
    only_describes_state = fault and fault.resource and fault.claim.depth is Depth.STATE
    if only_describes_state:
        return None
    return _obstacle_of_outage(data, choice, incident, fault)


def _disabling_in_the_way(findings: Sequence[Finding], fault: Finding | None) -> Finding | None:
    """Return the one of `findings` that says that the resource of `fault` is down only as another is disabled."""
    if fault is None or fault.claim.outages:
        return None
    held_back = (each for each in findings if each.claim.topic is Topic.HELD_BACK)
    return next((each for each in held_back if fault.resource in each.claim.outages), None)


def _pending_operation(findings: Sequence[Finding], fault: Finding | None) -> Finding | None:
    """Return the finding on an operation that is still pending, if that is what holds the service up."""
    is_failover = fault is not None and fault.resource is None
    for finding in findings:
        if finding.claim.at_end.is_pending:
            # While a lost node's services are taken over, a start that waits for nothing known may only be slow.
            may_only_be_slow = is_failover and not finding.basis.names_cause
            return None if may_only_be_slow else finding
    return None


def _obstacle_of_outage(data: ClusterData, choice: Choice, incident: Incident, fault: Finding | None) -> Finding | None:
    """Return the finding that keeps the services of `incident` down; None if that is `fault`, or unknown.

    The best candidate's root cause is returned if that still keeps resources down or is still set up wrongly. Otherwise
    the candidate itself is.
    """
    candidates = _possible_obstacles(data, choice, incident, fault)
    if not candidates or _follows_from_setup(candidates[0], fault):
        return None
    best = candidates[0]
    root = root_of(best, choice.subject.findings)
    root_still_matters = root.keeps_down or _is_standing_cause(root)
    obstacle = root if root_still_matters else best
    return None if obstacle is fault else obstacle


def _possible_obstacles(data: ClusterData, choice: Choice, incident: Incident, fault: Finding | None) -> list[Finding]:
    """Return the findings that may keep the services of `incident` down instead of `fault`, the best first.

    Two tests are used. A finding is "possible" (`keeps_down`) if its resources are down and have not all run since.
    It is also "blocking" (`stands_in_the_way`) if it prevents a recovery now: a failed start does, but a crash does
    not, since the cluster restarts what has crashed. The result depends on how `fault` fares in these tests:
    - It is missing, or not possible: the blocking findings, or the possible ones if none is blocking.
    - It is blocking: none, as the fault itself is the obstacle.
    - It is only possible: the blocking findings that are about another trouble than the fault.
    """
    down = {fact.resource for fact in _outage_facts(incident)}
    # An obstacle can be left over from an earlier incident, as a ban is.
    earlier = [each for each in choice.considered if not down.isdisjoint(each.claim.outages)]
    best_first = [*explanatory_findings(choice.subject.findings), *explanatory_findings(earlier)]
    possible = [each for each in best_first if each.keeps_down]
    blocking = [each for each in possible if stands_in_the_way(data, each)]
    if fault is None or not fault.keeps_down:
        return blocking or possible
    if stands_in_the_way(data, fault):
        return []
    others = [each for each in blocking if _is_other_trouble(data, each, fault)]
    if fault.claim.failures:
        # A finding that `lacks_obstacle` knows what stopped the service on a node, but not what keeps it off that node
        # now. That is too little to replace a fault that explains a failed operation.
        others = [each for each in others if not each.claim.scope.lacks_obstacle]
    return others


def _outage_facts(incident: Incident) -> list[Fact]:
    facts: list[Fact] = []
    for outage in incident.outages:
        facts += outage.facts
    return facts


def _trouble_after_repair(data: ClusterData, fault: Finding | None, findings: Sequence[Finding]) -> Finding | None:
    """Return the latest trouble among `findings` that followed the repair of `fault`, and is still on record."""
    if fault is None or fault.is_current:
        return None
    latest, latest_us = None, fault.claim.over_us or (microseconds(fault.time) if fault.time else END_OF_TIME)
    for finding in explanatory_findings(findings):
        root = root_of(finding, findings)
        if cause_key(root) == cause_key(fault):
            continue
        for record in explained_records(data, finding):
            if record.is_on_record and is_later(record.fact.time_us, latest_us):
                latest, latest_us = root, order_of(record.fact)
    return latest


def _follows_from_setup(obstacle: Finding, fault: Finding | None) -> bool:
    """Say whether an obstacle only follows from a fault that remains, such as no quorum because of a wrong address."""
    return fault is not None and _is_standing_cause(fault) and obstacle.links.caused_by == fault.number


def _keeps_replica_out(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` is on a replica that cannot start for a known cause, leaving the service no spare."""
    is_known_and_lasts = finding.basis.names_cause and finding.is_current
    if not is_known_and_lasts or finding.resource not in replicated_resources(data):
        return False
    return any(
        each.fact.operation is Operation.START and each.is_on_record for each in explained_records(data, finding)
    )


def _is_standing_cause(finding: Finding) -> bool:
    """Say whether a finding is on something that is still set up wrongly, such as a node's address."""
    return finding.time is None and finding.is_current


def _is_other_trouble(data: ClusterData, later: Finding, fault: Finding) -> bool:
    """Say whether `later` is a separate trouble, rather than a repeat or a vaguer view of the lasting `fault`.

    The first case that applies decides:
    1. Both have the same cause: not separate.
    2. `later` is on another resource, or names a cause of its own: separate.
    3. `later` has not even a message to quote: separate only if `fault` has none either.
    4. `later` only quotes a message: separate if `fault` names no cause, or if a monitor in `fault` found the resource
       stopped. What killed a process, such as a signal, does not explain why the next start fails. Any other named
       cause, such as a full disk, is assumed to have failed `later`, too.
    """
    if cause_key(later) == cause_key(fault):
        return False
    if later.resource != fault.resource or later.basis.names_cause:
        return True
    if later.basis is Basis.NONE:
        return fault.basis is Basis.NONE
    results = {(each.fact.operation, each.fact.failure_mode) for each in explained_records(data, fault)}
    return not fault.basis.names_cause or (Operation.MONITOR, FailureMode.NOT_RUNNING) in results


def is_fault_over(data: ClusterData, incident: Incident, obstacle: Finding) -> bool:
    """Say whether the first fault of `incident` is over, so that the answer shows that fault as "Earlier".

    - While the incident lasts, the fault is over if the first resource to go down had recovered before the present
      outage began.
    - Once the incident has ended, the fault is over unless `obstacle`, the finding that now leads, is on a replica that
      still cannot start.
    """
    if incident.lasts:
        return _had_recovered(incident)
    return not _keeps_replica_out(data, obstacle)


def _had_recovered(incident: Incident) -> bool:
    """Say whether the first resource to go down in `incident` was running again before the present outage began."""
    facts = _outage_facts(incident)
    if not facts:
        return False
    _, first_end_us = facts[0].span
    return all(first_end_us < order_of(fact) for fact in facts if fact.lasts)


def is_unrelated_past_failure(data: ClusterData, finding: Finding, obstacle: Finding) -> bool:
    """Say whether the answer can omit `finding`, as an unrelated failed monitor that ended before `obstacle`.

    For example, the monitor of vip fails at 10:00, vip runs again at 10:01, and web fails to start at 10:05 because a
    file is missing. All of this must hold:
    - `finding` is on another resource than `obstacle`, is not its cause, and keeps nothing down.
    - `obstacle` names a cause. Otherwise, the failed monitor might be a clue to that cause.
    - All failures in `finding` are monitors.
    - Their resource began a new run after the last of them, and before the first failure in `obstacle`.
    """
    failures, blocking = explained_records(data, finding), explained_records(data, obstacle)
    is_linked = finding.resource == obstacle.resource or obstacle.links.caused_by == finding.number
    may_explain_outage = is_linked or not obstacle.basis.names_cause
    if may_explain_outage or finding.claim.outages:
        return False
    if not blocking or {each.fact.operation for each in failures} != {Operation.MONITOR}:
        return False
    return all(is_later(blocking[0].fact.time_us, each.ran_again_us or END_OF_TIME) for each in failures)


def does_fault_outrank(fault: Finding | None, obstacle: Finding, related: Sequence[RelatedTrouble]) -> bool:
    """Say whether `fault` stays the headline although `obstacle` keeps the service down.

    It does if the obstacle tells the reader less than the fault, and is shown anyway. All of this must hold:
    - The fault is about no resource (but, say, a node), its cause is certain, and it is not over.
    - The obstacle is no failure, but only says that the cluster holds a resource back (the topic HELD_BACK).
    - The obstacle is among `related`, the troubles that are listed beside the headline.
    """
    if fault is None or fault.resource is not None:
        return False
    is_certain_and_lasts = fault.is_cause_certain and fault.is_current
    is_listed = any(each.finding is obstacle for each in related)
    only_describes = is_listed and obstacle.claim.topic is Topic.HELD_BACK
    return is_certain_and_lasts and only_describes
