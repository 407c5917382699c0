"""Shortens an account to the few events of an answer."""

from collections.abc import Collection, Iterator, Sequence
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.changes import COMMAND
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.times import microseconds
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.history.time_bounds import is_later
from ha_report.incidents.account.interventions import trigger_links
from ha_report.incidents.account.model import (
    AccountLink,
    ExplainedLink,
    IncidentAccount,
    LinkRole,
    Tie,
    end_link,
    link_of,
    main_links,
    position_of,
)
from ha_report.incidents.account.of_lapses import client_service_name, lapse_links, rests_on, services_named_by
from ha_report.incidents.account.responses import run_after
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.incidents.lapses import lapses_of
from ha_report.incidents.model import Incident
from ha_report.results.finding import Basis, Finding, Topic
from ha_report.wording.statements import describe_start, group_similar
from ha_report.wording.times import is_vague
from reports.summary.answer_data import StateLine

MAX_EVENTS = 6  # one for each role, if the outcome is the cluster's only response
_RETURNS = (FactKind.RAN, FactKind.PROMOTED, *TRANSFERS)


def events_of(
    data: ClusterData, account: IncidentAccount, state_lines: Sequence[StateLine], shown: Sequence[Finding]
) -> tuple[AccountLink, ...]:
    """Return the main links, without what the state lines and the findings `shown` above them say."""
    stated = {fact for line in state_lines if line.kind in ("bad", "doubtful") for fact in line.facts}
    shown_numbers = {finding.number for finding in shown}
    links = [
        link if _adds_cause(link, finding, shown_numbers) else link._replace(title=None)
        for link, finding in _without_strangers(data, account)
        if not _is_said_above(ExplainedLink(link, finding), stated, shown_numbers)
    ]
    is_fault_alone = [link.role for link in links] == [LinkRole.FAULT]
    if is_fault_alone and is_vague(links[0].time):
        return ()  # it would repeat the headline, and not even date it
    events = main_links(links, MAX_EVENTS)
    return tuple(link for link in events if not _repeats_request(data, link, events))


def with_lasting_stop(incident: Incident, events: tuple[AccountLink, ...]) -> tuple[AccountLink, ...]:
    """Add the stop that lasts, if the events would otherwise end with its service running."""
    dated = (link for link in events if link.time.time_us)
    turns = [link for link in dated if link.kind in _RETURNS or link.role is LinkRole.FAULT]
    if not turns or turns[-1].kind not in _RETURNS:
        return events
    told = {fact for link in events if link.time.time_us for fact in link.statement.facts}
    lasting = (fact for outage in incident.outages for fact in outage.facts if fact.lasts and fact.id not in told)
    back_us, _ = position_of(turns[-1])
    stops = [fact for fact in lasting if fact.kind is FactKind.DOWN and is_later(fact.time_us, back_us)]
    if not stops:
        return events
    facts = group_similar(sorted(stops, key=order_of))[0]
    stop = link_of(LinkRole.FAULT, facts[0].begin, describe_start(facts, None), facts)
    position = sum(position_of(link) <= position_of(stop) for link in events)
    return *events[:position], stop, *events[position:]


def _without_strangers(data: ClusterData, account: IncidentAccount) -> list[ExplainedLink]:
    """If all causes are known, leave out the supposed repairs that share an object with none of them, except commands."""
    causes = [objects_of_cause(data, finding) for _, finding in account.explained_links if finding]
    known = [objects for objects in causes if objects]
    if account.fault.finding is None or len(known) < len(causes):
        return list(account.explained_links)

    def is_stranger(link: AccountLink) -> bool:
        if (link.role, link.tie, link.kind) != (LinkRole.REPAIR, Tie.TIME, FactKind.CHANGED):
            return False
        change = change_of(data, fact_with_id(data, link.statement.facts[0]))
        return change.kind != COMMAND and not any(objects.shares_change(change) for objects in known)

    return [each for each in account.explained_links if not is_stranger(each.link)]


def _repeats_request(data: ClusterData, link: AccountLink, events: Sequence[AccountLink]) -> bool:
    """Say whether a link only says that a node is still in the standby that another event put it in."""
    is_lasting_standby = link.kind is FactKind.STANDBY and link.time.time_us is None
    if not is_lasting_standby or link.claim is not None:
        return False
    began = fact_with_id(data, link.statement.facts[0]).begin
    requests = (each for each in events if each.kind in (FactKind.CHANGED, FactKind.STANDBY) and each.time.time_us)
    return any(
        (request.node, request.time) == (link.node, began)
        or not set(request.statement.sources).isdisjoint(link.statement.sources)
        for request in requests
        if request.node in (link.node, None)
    )


def _is_said_above(explained: ExplainedLink, stated: set[str], shown_numbers: Collection[int | None]) -> bool:
    link, finding = explained
    is_dated = link.time.time_us is not None
    if link.role is LinkRole.FAULT and is_dated:
        return False
    if finding and finding.number in shown_numbers:
        return not is_dated or _is_worded_as_finding(link)
    if is_dated:
        return False
    if link.role is LinkRole.FAULT:  # without a time, it only repeats the headline
        return True
    return link.is_restated or stated.issuperset(link.statement.facts)


def _is_worded_as_finding(link: AccountLink) -> bool:
    return link.kind in (None, FactKind.FENCING_NOTIFIED)


def _adds_cause(link: AccountLink, finding: Finding | None, shown_numbers: Collection[int | None]) -> bool:
    """Say whether the title of a link's finding says more than the link, and is not shown above it."""
    if finding is None or finding.number in shown_numbers:
        return False
    has_reason = finding.basis is not Basis.NONE or finding.open_question is not None
    return has_reason and not _is_worded_as_finding(link)


def unnoticed_events(data: ClusterData, finding: Finding | None) -> tuple[AccountLink, ...]:
    """Return the events of a finding's outage that the cluster has not noticed, if they add to the headline."""
    if finding is None:
        return ()
    services = services_named_by(data, finding) if finding.claim.outages else set()
    lasting = [each for each in lapses_of(data) if each.end is None]
    stated = [each for each in lasting if client_service_name(data, each.resource) in services]
    own = stated or [each for each in lasting if rests_on(finding, each.sources)]
    if not own:
        return ()
    links = lapse_links(data, own[0])
    is_told_by_state = bool(stated) and len(links) == 1
    return () if is_told_by_state else tuple(main_links(links, MAX_EVENTS))


def planned_events(data: ClusterData, finding: Finding | None) -> tuple[AccountLink, ...]:
    """Return the latest requests for planned work, and the end of each standby, maintenance or shutdown.

    Below a trouble with a known cause, they are only the work that it began in or rests on.
    """
    works = planned_work_of(data)
    if finding and finding.basis.names_cause:
        works = [work for work in works if _bears_on(work, finding)]
    links = [link for work in works[-MAX_EVENTS:] for link in _work_links(data, work)]
    dated = {link.statement: link for link in links if link and link.time.time_us}
    return tuple(sorted(dated.values(), key=position_of)[-MAX_EVENTS:])


def _bears_on(work: Incident, finding: Finding) -> bool:
    claim = finding.claim
    facts = {*claim.facts, *claim.stated, *claim.reasoning.triggers}
    if any(fact and fact.id in facts for fact in (work.request, *work.facts)):
        return True
    if finding.time is None:
        return False
    (begin_us, end_us), (asked_us, ended_us) = work.span, work.request.span if work.request else work.span
    if ended_us != END_OF_TIME or claim.topic is Topic.HELD_BACK:
        end_us = max(end_us, ended_us)
    return min(begin_us, asked_us) <= microseconds(finding.time) <= end_us + SETTLED


def _work_links(data: ClusterData, work: Incident) -> Iterator[AccountLink | None]:
    yield from islice(trigger_links(data, work, None), 1)
    if work.request is None and work.main_outage:
        stops = work.main_outage.facts[:1]
        yield link_of(LinkRole.TRIGGER, stops[0].begin, describe_start(stops, None), stops)
    if work.request and work.request.end != work.request.begin:
        yield end_link(LinkRole.TRIGGER, [work.request])
    elif work.main_outage:
        stop = work.main_outage.facts[0]
        if stop.is_intended and (start := run_after(data, stop)):
            yield link_of(LinkRole.RESPONSE, start.begin, describe_start([start], None), [start])
