"""The links for what people did: the trigger before the fault, and the repairs after it.

A *trigger* is a change that the fault's finding blames, or the *request* (such as a move or a standby) that the cluster
was carrying out when something failed.  The *ending* is the fact that ended the service's last wait, such as a clean-up
or the end of a standby.  A link's *tie* says how firmly it is connected with the incident.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.model.changes import COMMAND, CONFIGURATION_KINDS, CONSTRAINT, FILE
from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.cluster.time_tolerances import ROUNDING, SETTLED, SLOW_COMMAND
from ha_report.common.phrases import listed
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of_resource
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_following, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import HoldCause, Operation
from ha_report.history.operations import folded_failures
from ha_report.incidents.account.attribution import tie_of_change
from ha_report.incidents.account.commands import (
    confirming_command,
    constraint_of,
    is_cluster_command,
    joining_command,
    leaving_command,
    reconnecting_command,
)
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie, end_link, in_vain, link_of
from ha_report.incidents.account.repairing_changes import edits_after_recovery, repairing_changes, with_commands_before
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.holds.changes_behind import change_that_began
from ha_report.incidents.model import Incident, first_of_kind, of_kind
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_start, group_similar, statement_of

_SEPARATIONS = (FactKind.LINK_DOWN, FactKind.SPLIT, FactKind.ABSENT)
_MAX_TRIGGERS, _MAX_CHANGES, _MAX_CLEAN_UPS = 2, 3, 2  # the latest of each


def trigger_links(data: ClusterData, incident: Incident, fault: Finding | None) -> Iterator[AccountLink]:
    """Yield the links for the changes that `fault` names as triggers, and for the request being carried out."""
    if fault:
        begin_us = order_of(incident.troubles[0] if incident.troubles else incident.outages[0].facts[0])
        earlier = [fact for fact in _fitting_triggers(data, incident, fault) if fact.span[0] <= begin_us + ROUNDING]
        for fact in earlier[-_MAX_TRIGGERS:]:
            tie = tie_of_change(data, incident, fact, is_in_proof=True)
            yield _action_link(data, LinkRole.TRIGGER, [fact])._replace(tie=tie)
    if incident.request and was_carrying_out(incident):
        for order in dict.fromkeys([incident.request, _last_order(data, incident, incident.request)]):
            link = _request_link(data, incident, order)
            if order.kind is FactKind.CHANGED:
                link = link._replace(tie=tie_of_change(data, incident, order, is_in_proof=False))
            yield link
    if incident.troubles and incident.troubles[0].kind is FactKind.NO_QUORUM:
        yield from _shutdown_links(data, incident.troubles[0])


def _shutdown_links(data: ClusterData, lost_quorum: Fact) -> Iterator[AccountLink]:
    """Yield the shutdowns that took away the votes for a quorum."""
    time_us = lost_quorum.time_us
    if time_us is None:
        return
    absences = facts_during(data, (time_us, time_us), FactKind.ABSENT)
    shutdowns = [fact for fact in absences if fact.onset is Onset.REQUEST and order_of(fact) <= time_us]
    if shutdowns and time_us - order_of(shutdowns[-1]) <= SETTLED:
        for absence in shutdowns[-_MAX_TRIGGERS:]:
            command = leaving_command(data, absence)
            facts = [command, absence] if command else [absence]
            link = _action_link(data, LinkRole.TRIGGER, facts[:1])
            yield link._replace(statement=statement_of(link.statement.text, facts), tie=Tie.RECORD)


def _last_order(data: ClusterData, incident: Incident, request: Fact) -> Fact:
    """Return the last change like `request` before the failed start that began `incident`; else `request`.

    `crm resource restart web` makes two edits: it sets target-role to Stopped, and then to Started.  `request` is the
    first of them, but the start that failed was due to the second.
    """
    began_with_failed_start = bool(incident.troubles) and incident.troubles[0].operation is Operation.START
    if not (request.resource and began_with_failed_start):
        return request
    span = order_of(request), min(order_of(request) + SETTLED, order_of(incident.troubles[0]))
    for change in reversed(facts_during(data, span, FactKind.CHANGED)):
        if change.resource == request.resource and change.change_kind == request.change_kind:
            return change
    return request


def was_carrying_out(incident: Incident) -> bool:
    """Say whether the cluster can have been carrying out a request when `incident` began.

    That is so if nothing failed, or if the first trouble is a failed action, such as a start or a stop.  A request
    leads to such actions, but not to a failed monitor or a crash, so one that precedes these is only a coincidence.
    """
    return not incident.troubles or _is_failed_action(incident.troubles[0])


def _is_failed_action(trouble: Fact) -> bool:
    return trouble.kind is FactKind.FAILED and trouble.operation is not Operation.MONITOR


def _fitting_triggers(data: ClusterData, incident: Incident, finding: Finding) -> list[Fact]:
    """Return the triggers of `finding` that can have caused the first trouble of `incident`, in order of time."""
    first = incident.troubles[0] if incident.troubles else None
    triggers = []
    for fact_id in finding.claim.reasoning.triggers:
        trigger = fact_with_id(data, fact_id)
        if first is None or _can_cause(trigger, first):
            triggers.append(trigger)
    return sorted(triggers, key=order_of)


def _can_cause(change: Fact, trouble: Fact) -> bool:
    """Say whether `change` is of a kind that can cause `trouble`.

    A change to a node, such as a command or a package, can cause anything.  An edit of the cluster's configuration
    cannot cause the absence of a node.  It can cause a failed monitor only if it changes the definition of a resource,
    unlike a standby or a constraint.
    """
    if change.change_kind not in CONFIGURATION_KINDS:
        return True
    if trouble.kind is FactKind.ABSENT:
        return False
    return trouble.operation is not Operation.MONITOR or _is_of_resource(change)


def _is_of_resource(change: Fact) -> bool:
    """Say whether `change` is to the definition of a resource, rather than to a constraint."""
    return change.resource is not None and change.change_kind != CONSTRAINT


def _request_link(data: ClusterData, incident: Incident, request: Fact) -> AccountLink:
    """Return the trigger link for `request`, which set `incident` off.  The first case that applies words the link.

    1. Planned shutdowns of several nodes: "The cluster was stopped on node01 and node02".
    2. The end of a standby, ban or absence, which let a service move back: the link tells that end.
    3. A shutdown during which something failed: "node01 began to leave the cluster".  A node stops its resources before
       it leaves, so the departure itself is dated after the failure.
    4. Any other request: the link tells the change made at that time, or else the beginning of the request.
    """
    if incident.is_planned:
        shutdowns = [fact for fact in incident.facts if fact.onset is Onset.REQUEST]
        nodes = sorted({str(fact.node) for fact in shutdowns})
        if len(nodes) > 1 and request in shutdowns:
            text = Phrase("The cluster was stopped on {nodes}", nodes=listed(nodes))
            return link_of(LinkRole.TRIGGER, request.begin, statement_of(text, shutdowns), shutdowns)
    is_period = request.end != request.begin  # a standby has a length, whereas a command is an instant
    is_outside_period = is_period and request not in incident.facts
    # The end of a standby, ban or absence let the service move back, so that end is the trigger.
    is_return = is_outside_period and (incident.is_planned or request.span[1] <= order_of(incident.facts[0]) + ROUNDING)
    if is_return:
        link = end_link(LinkRole.TRIGGER, [request])
        if link:
            return link
    begin_us = incident.begin.latest_us
    is_dated_later = begin_us is not None and begin_us // SECOND < request.span[0] // SECOND
    # A node stops its resources before it leaves, so a failure during its shutdown is dated before its absence.
    failed_while_leaving = request.kind is FactKind.ABSENT and is_dated_later and not incident.is_planned
    if failed_while_leaving:
        statement = statement_of(Phrase("{node} began to leave the cluster", node=request.node), [request])
        return link_of(LinkRole.TRIGGER, Bounds(None, begin_us), statement, [request])
    change = change_that_began(data, request) or request
    return link_of(LinkRole.TRIGGER, change.begin, describe_start([change], None), [request])


def repair_links(
    data: ClusterData, incident: Incident, course: RecoveryCourse, findings: Sequence[Finding]
) -> Iterator[AccountLink]:
    """Yield the links for what ended the outage of `incident`, for the repairs before that, and for the clean-ups."""
    ending = fact_with_id(data, course.ended_by.facts[0]) if course.ended_by else None
    main = incident.main_outage
    if ending:
        yield from _ending_links(data, ending)
    recovered_us = main.end.latest_us if main and main.end else None
    if course.obstacles and recovered_us:
        changes = repairing_changes(data, incident, findings, recovered_us)
        for fact, tie in with_commands_before(data, incident, ending, changes)[-_MAX_CHANGES:]:
            yield _action_link(data, LinkRole.REPAIR, [fact])._replace(tie=tie)
    if recovered_us:
        for fact in edits_after_recovery(data, findings, recovered_us)[-_MAX_CHANGES:]:
            yield _action_link(data, LinkRole.REPAIR, [fact])._replace(tie=Tie.OBJECT)
    for fact in _fencing_repairs(data, incident)[-_MAX_CHANGES:]:
        yield _action_link(data, LinkRole.REPAIR, [fact])._replace(tie=Tie.OBJECT)
    for fact in of_kind(incident.troubles, FactKind.FENCING_CONFIRMED):
        yield _action_link(data, LinkRole.REPAIR, [fact])
    yield from _rejoining_links(data, incident, course)
    yield from _clean_up_links(data, incident, ending)


def _rejoining_links(data: ClusterData, incident: Incident, course: RecoveryCourse) -> Iterator[AccountLink]:
    """Yield the commands that started an absent node's cluster software, or that restored the network."""
    for statement in course.obstacles:
        obstacle = fact_with_id(data, statement.facts[0])
        if obstacle.kind is not FactKind.ABSENT:
            continue
        command = joining_command(data, obstacle)
        if command:
            yield _action_link(data, LinkRole.REPAIR, [command])
    seen = set()
    for separation in of_kind(incident.troubles, *_SEPARATIONS):
        command = reconnecting_command(data, separation)
        if command and command not in seen:
            seen.add(command)
            yield _action_link(data, LinkRole.REPAIR, [command])._replace(tie=Tie.TIME)


def is_uncorrected(data: ClusterData, incident: Incident) -> bool:
    """Say whether nothing that could remove the cause of `incident` was changed after the last trouble.

    Moves, the cluster's own commands and stray files do not count as such changes.  For an incident without a trouble,
    any change since its beginning counts.
    """
    if not incident.troubles:
        changes = facts_of(data, FactKind.CHANGED)
        return not changes or order_of(changes[-1]) < incident.span[0]
    return _last_correction_us(data) < max(map(order_of, incident.troubles))


@per_cluster
def _last_correction_us(data: ClusterData) -> int:
    """Return the time of the last change that did more than move a service or clean up a failure."""
    for change in reversed(facts_of(data, FactKind.CHANGED)):
        is_routine = constraint_of(data, change).startswith("cli-") or is_cluster_command(data, change)
        if not (is_routine or _is_stray_file(data, change)):
            return order_of(change)
    return START_OF_TIME


def _ending_links(data: ClusterData, ending: Fact) -> Iterator[AccountLink]:
    """Yield the decisive link for `ending`, the fact that ended the service's wait.

    It is a repair if somebody acted, or lifted a standby, maintenance or constraint.  Anything else that ended, such as
    the absence of a node, is a response of the cluster.
    """
    is_action = ending.end == ending.begin
    is_lifted = ending.kind in (FactKind.STANDBY, FactKind.MAINTENANCE) or ending.ban_cause is BanCause.CONSTRAINT
    role = LinkRole.REPAIR if is_action or is_lifted else LinkRole.RESPONSE
    link = _action_link(data, role, [ending]) if is_action else end_link(role, [ending])
    if link:
        yield link._replace(is_decisive=True)


def _fencing_repairs(data: ClusterData, incident: Incident) -> list[Fact]:
    """Return the changes to fence devices between a fencing that failed and one that worked."""
    failed = first_of_kind(incident.troubles, FactKind.FENCING_FAILED)
    if failed is None or failed.time_us is None:
        return []
    fenced_us = None
    for fencing in of_kind(incident.troubles, FactKind.FENCED):
        if fencing.node == failed.node and order_of(fencing) > failed.time_us:
            fenced_us = fencing.time_us
            break
    if not fenced_us:
        return []
    changes = facts_during(data, (failed.time_us, fenced_us), FactKind.CHANGED)
    return [fact for fact in changes if fact.resource in fence_devices(data)]


def _is_stray_file(data: ClusterData, fact: Fact) -> bool:
    """Say whether `fact` is a change to a file with no known author, which no failed resource uses.

    Configuration management rewrites many such files.
    """
    if fact.change_kind != FILE:
        return False
    change = change_of(data, fact)
    return change.user is None and change.subject not in _paths_of_failed_resources(data)


@per_cluster
def _paths_of_failed_resources(data: ClusterData) -> set[str]:
    """Return the paths that the failed resources use, or that the latest errors of each resource name."""
    last_failures = {failure.resource: failure for failure in folded_failures.failures(data)}
    paths: set[str] = set()
    for name, failure in last_failures.items():
        messages = (event.text for event in folded_failures.lines_of_agent(data, failure))
        paths |= used_things(data, voice_of_resource(data, name), messages).with_folders
    return paths


def _clean_up_links(data: ClusterData, incident: Incident, ending: Fact | None) -> Iterator[AccountLink]:
    """Yield the clean-ups of the incident's failures, and whether a failure came back."""
    clean_ups: list[Fact] = []
    last_failed_us = {}
    for failure in of_kind(incident.troubles, FactKind.FAILED):
        clean_ups += facts_following(data, failure, FactKind.CLEANED_UP)[:1]
        if failure.time_us:
            last_failed_us[failure.resource, failure.node] = failure.span[1]
    for facts in group_similar(sorted(clean_ups, key=order_of))[-_MAX_CLEAN_UPS:]:
        time_us = order_of(facts[0])
        if ending and _is_same_clean_up(ending, time_us):
            continue
        link = _action_link(data, LinkRole.REPAIR, facts)
        failed_again = set()
        for fact in facts:
            failed_us = last_failed_us.get((fact.resource, fact.node), 0)
            if failed_us > time_us:
                failed_again.add(str(fact.resource))
        yield in_vain(link, sorted(failed_again)) if failed_again else link


def _is_same_clean_up(ending: Fact, cleaned_up_us: int) -> bool:
    """Say whether `ending`, which ended the outage, is the clean-up at `cleaned_up_us` or the command behind that."""
    can_clean_up = ending.change_kind == COMMAND or ending.kind is FactKind.CLEANED_UP
    return can_clean_up and abs(cleaned_up_us - order_of(ending)) <= SLOW_COMMAND


def deletion_links(data: ClusterData, incident: Incident, repairs: Sequence[AccountLink]) -> Iterator[AccountLink]:
    """Yield a link for each resource that failed in `incident` and no longer exists, unless `repairs` have that edit."""
    edits = [link.time for link in repairs if link.kind is FactKind.CHANGED]
    for name in dict.fromkeys(trouble.resource for trouble in incident.troubles if trouble.resource):
        for hold in facts_of_resource(data, name, FactKind.HELD):
            is_deletion = hold.lasts and hold.hold_cause is HoldCause.REMOVED
            if is_deletion and not any(hold.begin.is_near(edit, SLOW_COMMAND) for edit in edits):
                yield _action_link(data, LinkRole.REPAIR, [hold])._replace(holds=False)


def _action_link(data: ClusterData, role: LinkRole, facts: Sequence[Fact]) -> AccountLink:
    """Return a link in `role` for the action in `facts`.  A confirmed fencing is told with the confirming command."""
    statement = describe_start(facts, None)
    command = confirming_command(data, facts[0]) if facts[0].kind is FactKind.FENCING_CONFIRMED else None
    if command:
        what = describe_start([command], None).text
        text = Phrase("{what} to confirm that {node} was off", what=what, node=facts[0].node)
        statement = statement_of(text, [*facts, command])
    return link_of(role, facts[0].begin, statement, facts)
