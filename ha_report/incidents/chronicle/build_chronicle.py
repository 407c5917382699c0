"""Builds the chronicle: the main links of its subject, what surrounds them, and then the details.

The subject is usually an incident.  If the input is a pasted terminal session, its commands and statuses may take the
place of the main links.  These are the session's "steps", as opposed to the steps of a plan.
"""

from collections.abc import Collection, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole
from ha_report.incidents.account.of_transcripts import main_session_links, session_links
from ha_report.incidents.account.trouble_links import links_for_failures
from ha_report.incidents.chronicle.actors import actor_of
from ha_report.incidents.chronicle.details import with_account
from ha_report.incidents.chronicle.draft import MAX_ON_SCREEN, Draft
from ha_report.incidents.chronicle.focus import Focus
from ha_report.incidents.chronicle.main_events import main_events
from ha_report.incidents.chronicle.model import Chronicle, ChronicleEvent, Rank
from ha_report.incidents.chronicle.named_changes import with_changes_behind
from ha_report.incidents.chronicle.peoples_commands import with_peoples_commands
from ha_report.incidents.chronicle.surroundings import (
    last_turn_links,
    lasting_stops,
    links_around,
    origin_link,
    services_named_in,
    stop_links,
)
from ha_report.incidents.client_services import service_name
from ha_report.incidents.model import Incident

MAX_STEPS = 12  # of a session on the screen.  Each test takes two: a command and a status


def chronicle_of(data: ClusterData, focus: Focus) -> Chronicle:
    """Return the chronicle of the services in `focus`."""
    main = main_events(data, focus)
    if _is_told_by_session(data, focus, main):
        chronicle = _of_session(data, main)
    else:
        chronicle = _around(data, focus, main)
    services = _own_services(data, focus)
    chronicle = chronicle._replace(events=tuple(_completed(data, event, services) for event in chronicle.events))
    if account := focus.account or focus.background:
        chronicle = with_account(data, chronicle, account.links, account.circumstances)
        chronicle = _with_untold_causes(chronicle, account, focus.told_causes)
    if focus.finding:
        chronicle = with_changes_behind(data, chronicle, focus.finding, is_headline=True)
        chronicle = with_peoples_commands(data, chronicle, focus.finding)
    if focus.account and focus.account.fault.finding:
        chronicle = with_changes_behind(data, chronicle, focus.account.fault.finding, is_headline=False)
    return chronicle


def _with_untold_causes(chronicle: Chronicle, account: IncidentAccount, told: Collection[str]) -> Chronicle:
    """Return `chronicle` with the cause of each later fault of `account` whose headline is not `told`."""
    findings = {link.claim: finding for link, finding in account.explained_links if finding}
    events = list(chronicle.events)
    for position, event in enumerate(events):
        finding = findings.get(event.link.claim)
        if finding is None or finding.headline in told:
            continue
        if finding.is_explained or event.link.kind is FactKind.FENCING_FAILED:
            events[position] = event._replace(untold_cause=finding.wording.gist.with_failure or finding.headline)
    return chronicle._replace(events=tuple(events))


def _own_services(data: ClusterData, focus: Focus) -> set[str]:
    """Return the names of the services of the incident, or else of those that are down or in the headline."""
    if focus.incident:
        return {service_name(data, fact.resource) for fact in focus.incident.facts if fact.resource}
    names = {record.service.name for record in focus.services}
    if focus.finding and focus.finding.resource:
        names.add(service_name(data, focus.finding.resource))
    return names


def _completed(data: ClusterData, event: ChronicleEvent, own_services: set[str]) -> ChronicleEvent:
    """Return `event` with who acted, and whether it concerns only other services."""
    named = services_named_in(data, event.link) if event.link.is_outside_incident else set()
    is_of_other_service = bool(named) and named.isdisjoint(own_services)
    return event._replace(actor=actor_of(data, event.link), is_of_other_service=is_of_other_service)


def _is_told_by_session(data: ClusterData, focus: Focus, main: Sequence[AccountLink]) -> bool:
    """Say whether the steps of a pasted session take the place of the `main` links.

    They do if there is no alternative: there are no links, or no dated log messages.  Otherwise, they do if at least
    two steps are dated, and the steps mention every fault and failure in `main`.
    """
    steps = session_links(data)
    if not (steps and focus.may_follow_session):
        return False
    if not (main and focus.has_dated_messages):
        return True
    if sum(step.time.time_us is not None for step in steps) <= 1:
        return False
    in_session = {*step.statement.facts for step in steps}
    faults = (link for link in main if link.role is LinkRole.FAULT or link.kind is FactKind.FAILED)
    return not any(in_session.isdisjoint(link.statement.facts) for link in faults)


def _of_session(data: ClusterData, main: Sequence[AccountLink]) -> Chronicle:
    """Return the steps of the session, followed by the obstacles among `main` that remain at the end."""
    steps = session_links(data)
    best = {step.step_number for step in main_session_links(steps, MAX_STEPS)}
    events = [ChronicleEvent(step, Rank.MAIN if step.step_number in best else Rank.MINOR) for step in steps]
    for link in main:
        is_present_state = link.holds and link.time.time_us is None
        if is_present_state and link.role is LinkRole.OBSTACLE:
            events.append(ChronicleEvent(link, Rank.ESSENTIAL))
    return Chronicle(tuple(events))


def _around(data: ClusterData, focus: Focus, main: Sequence[AccountLink]) -> Chronicle:
    """Return the `main` links with their surroundings."""
    undated_links = [link for link in main if _is_undated_failure(link.kind, link.time.time_us)]
    draft = Draft(data, [link for link in main if link not in undated_links])
    failures: dict[Fact, Rank] = {}
    if focus.has_surroundings:
        failures = _ranked_failures(focus)
        _add_surroundings(data, draft, focus, failures)
        draft.restate_bans(focus.services, focus.facts_in_node_lines)
    draft.drop_covered_bans()
    draft.join_arrivals()
    troubles = focus.incident.troubles if focus.incident else ()
    undated = [fact for fact in (*troubles, *failures) if _is_undated_failure(fact.kind, fact.time_us)]
    return Chronicle(draft.finished(), _undated_failures(data, focus, undated, undated_links))


def _ranked_failures(focus: Focus) -> dict[Fact, Rank]:
    """Return the failures that are on record, that a step cleans up, or that bar a node."""
    ranks = dict.fromkeys(focus.recorded_failures, Rank.ON_RECORD)
    ranks |= dict.fromkeys(focus.failures_with_steps, Rank.HAS_STEP)
    for record in focus.services:
        for hold in record.holds:
            if hold.origin.kind is FactKind.FAILED:
                ranks[hold.origin] = Rank.ESSENTIAL
    return ranks


def _add_surroundings(data: ClusterData, draft: Draft, focus: Focus, failures: dict[Fact, Rank]) -> None:
    """Add the `failures`, the origins of the holds, what surrounds both, and each last move or stop."""
    troubles = sorted((fact for fact in failures if fact.time_us is not None), key=order_of)
    draft.add_failures(troubles, failures)
    for record in focus.services:
        for hold in record.holds:
            if link := origin_link(data, record, hold):
                draft.add([link], Rank.ESSENTIAL)
                troubles.append(hold.fact)
    draft.add(links_around(data, troubles[-MAX_ON_SCREEN:], focus.resources, focus.incident), Rank.CONTEXT)
    if focus.incident is not None and draft.events:
        _add_last_starts_and_stops(data, draft, focus, focus.incident)


def _add_last_starts_and_stops(data: ClusterData, draft: Draft, focus: Focus, incident: Incident) -> None:
    """Add the last start or move of each service, and any later stop that still lasts."""
    main_service = incident.main_outage.service if incident.main_outage else None
    stops: list[Fact] = []
    for record in focus.services[:MAX_ON_SCREEN]:
        is_main = record.is_down or record.service.name == main_service
        draft.add(last_turn_links(data, record, incident), Rank.ESSENTIAL if is_main else Rank.CONTEXT)
        back_us = draft.final_return_us(record)
        if back_us is not None:
            stops += lasting_stops(data, record, back_us)
    draft.add(stop_links(stops), Rank.ESSENTIAL)


def _is_undated_failure(kind: FactKind | None, time_us: int | None) -> bool:
    return kind is FactKind.FAILED and time_us is None


def _undated_failures(
    data: ClusterData, focus: Focus, failures: Sequence[Fact], main: Sequence[AccountLink]
) -> tuple[AccountLink, ...]:
    """Return links for the undated `failures`; none if the findings that are shown already cover every failure."""
    explained = {*(*finding.claim.facts, *finding.claim.failures) for finding in focus.shown_findings}
    if all(fact.id in explained for fact in failures):
        return ()
    titled = {link.statement.facts: link for link in main if link.title}  # these have the title of a finding
    links = links_for_failures(data, list(dict.fromkeys(failures)))
    return tuple(titled.get(link.statement.facts, link) for link in links[:MAX_ON_SCREEN])
