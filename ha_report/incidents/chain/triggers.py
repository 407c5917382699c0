"""Finds what set an incident off: the change behind the fault, and the request that the cluster was carrying out."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ROUNDING
from ha_report.common.time_bounds import is_later
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase, values_in
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.account.circumstances import FaultyChange
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole, Tie
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.incidents.chain.model import ChainLink, ChainRole, stated_link
from ha_report.incidents.chain.of_findings import links_on_changes
from ha_report.incidents.holds.all_holds import HOLDING_FACTS, hold_of
from ha_report.incidents.holds.changes_behind import change_that_began
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.model import Incident
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_start, statement_of


def trigger_links(data: ClusterData, incident: Incident, account: IncidentAccount, fault: ChainLink) -> list[ChainLink]:
    """Return what set `incident` off, unless `fault` tells it.  A change that only its time connects is left out."""
    change = account.circumstances.change
    links: list[ChainLink] = []
    told: set[str] = set()
    if change:
        told.update(change.made.statement.facts)
        if not change.is_named_in(fault.text):
            links.append(_change_link(change))
    finding = account.fault.finding
    if finding and finding.claim.topic is Topic.HELD_BACK:
        told.update(finding.claim.stated)
    requests = [link for link in _tied_triggers(data, incident, account) if told.isdisjoint(link.statement.facts)]
    requests = [link for link in requests if not _is_named_in(data, link, fault.text)]
    if finding and not change:
        known = {*link.statement.sources for link in account.links}
        links += (link for link in links_on_changes(finding) if known.isdisjoint(link.sources))
    later = [link for link in requests if _follows_fault(link, account)]
    requests = [link for link in requests if link not in later]
    has_change = bool(links or change)
    if finding and not has_change:
        links += _edit_before_restart(data, incident, finding)
    links += *_request_links(data, incident, requests), *_failure_before_restart(incident, account)
    return [*links, *(stated_link(ChainRole.SEQUEL, link.statement) for link in later)]


def _follows_fault(request: AccountLink, account: IncidentAccount) -> bool:
    """Say whether `request` came when the fault was already there, as a standby may after the spare's reboot."""
    event, finding = account.fault
    fault_us = event.time.latest_us
    cause = finding if finding and finding.claim.topic is not Topic.HELD_BACK else None
    began = cause.time if cause else None
    if event.is_outage and began:
        fault_us = microseconds(began)
    return fault_us is not None and is_later(request.time.earliest_us, fault_us + ROUNDING)


def _edit_before_restart(data: ClusterData, incident: Incident, fault: Finding) -> Iterator[ChainLink]:
    """Yield the last change that the person who asked for a restart had just made to an object of `fault`."""
    if _restart_link(data, incident) is None:
        return
    stop, objects = incident.request, objects_of_cause(data, fault)
    if stop is None or objects is None:
        return
    user = change_of(data, stop).user
    for fact in reversed(facts_during(data, (order_of(stop) - CAUSE_TO_EFFECT, order_of(stop)), FactKind.CHANGED)):
        edit = change_of(data, fact)
        # They wrote a file on the node where the start then failed.
        is_own_edit = user is not None and (edit.user, fact.node) == (user, fault.node) and bool(edit.written_paths)
        if is_own_edit and objects.shares_change(edit):
            yield stated_link(ChainRole.TRIGGER, describe_start([fact], None))
            return


def _failure_before_restart(incident: Incident, account: IncidentAccount) -> Iterator[ChainLink]:
    """Yield the failed monitor that ended the service's run, if the fault's finding is about the start that followed."""
    event, finding = account.fault
    if finding is None or incident.main_outage is None:
        return
    facts = event.statement.facts
    is_about_later_failure = bool(finding.claim.failures) and set(facts).isdisjoint(finding.claim.facts[:1])
    ended_run = event.kind is FactKind.FAILED and incident.main_outage.facts[0].follows in facts
    if is_about_later_failure and ended_run:
        yield stated_link(ChainRole.TRIGGER, event.statement)._replace(is_failure=True)


def _change_link(change: FaultyChange) -> ChainLink:
    link = stated_link(ChainRole.TRIGGER, change.made.statement)
    if change.broke_restart:  # the cluster would have got over the fault
        link = link._replace(role=ChainRole.OBSTACLE)
    return link._replace(text=change.clause, confidence=change.confidence)


def _tied_triggers(data: ClusterData, incident: Incident, account: IncidentAccount) -> Iterator[AccountLink]:
    """Yield the triggers that a record or an object ties to the fault, or that asked for the action that failed."""
    request = incident.request
    orders = {fact.id for fact in (request, request and change_that_began(data, request)) if fact}
    for link in account.links:
        is_tied = link.tie is not Tie.TIME or not orders.isdisjoint(link.statement.facts)
        if link.role is LinkRole.TRIGGER and is_tied:
            yield link


def _is_named_in(data: ClusterData, link: AccountLink, text: str) -> bool:
    fact = fact_with_id(data, link.statement.facts[0])
    return fact.kind is FactKind.CHANGED and change_of(data, fact).user in set(values_in(text))


def _request_links(data: ClusterData, incident: Incident, requests: Sequence[AccountLink]) -> Iterator[ChainLink]:
    if requests and (restart := _restart_link(data, incident)):
        yield restart
        requests = [link for link in requests if set(restart.facts).isdisjoint(link.statement.facts)]
    for link in requests:
        yield _departure_link(data, incident, link) or stated_link(ChainRole.TRIGGER, link.statement)


def _restart_link(data: ClusterData, incident: Incident) -> ChainLink | None:
    """Return one link for a stop on request, and the request to start that the same person made before the fault."""
    stop = incident.request
    if stop is None or not incident.troubles:
        return None
    if _target_role(data, stop) != "stopped":
        return None
    user = change_of(data, stop).user
    for start in facts_during(data, (order_of(stop), order_of(incident.troubles[0])), FactKind.CHANGED):
        is_start = start.resource == stop.resource and _target_role(data, start) in ("", "started")
        if is_start and change_of(data, start).user == user:
            text = Phrase("{user|Someone} told the cluster to restart {subject}", user=user, subject=stop.resource)
            return stated_link(ChainRole.TRIGGER, statement_of(text, [stop, start]))
    return None


def _target_role(data: ClusterData, fact: Fact) -> str | None:
    """Return the target-role that the change `fact` sets, in lower case; empty if it removes it."""
    if fact.kind is not FactKind.CHANGED or fact.resource is None:
        return None
    change = change_of(data, fact)
    return (change.after or "").lower() if change.name == "meta target-role" else None


def _departure_link(data: ClusterData, incident: Incident, request: AccountLink) -> ChainLink | None:
    """Return the link on `request`, if it closed the service's node and the start on the next node is the fault."""
    outage, failure = incident.main_outage, next(iter(incident.troubles), None)
    if outage is None or failure is None:
        return None
    left = outage.facts[0].node
    is_start_elsewhere = failure.operation is Operation.START and failure.node not in (None, left)
    if not (is_start_elsewhere and failure.resource in outage.parts):
        return None
    hold = _hold_behind(data, request, left, order_of(failure))
    if hold is None or request.is_about_end:
        return None
    what: str = request.statement.text
    if hold.kind is HoldKind.STANDBY and hold.user:
        what = Phrase("{user|Someone} put {subject} in standby", user=hold.user, subject=hold.node)
    text = Phrase("{what}, which sent {service} to {node}", what=what, service=outage.service, node=failure.node)
    return stated_link(ChainRole.TRIGGER, request.statement)._replace(text=text)


def _hold_behind(data: ClusterData, request: AccountLink, node: str | None, time_us: int) -> Hold | None:
    """Return the hold that `request` set on `node`, if it was in force at `time_us`."""
    states = (fact for fact in facts_during(data, (time_us, time_us), *HOLDING_FACTS) if node and fact.node == node)
    for hold in (hold_of(data, fact) for fact in states):
        if not {hold.fact.id, hold.origin.id}.isdisjoint(request.statement.facts):
            return hold
    return None
