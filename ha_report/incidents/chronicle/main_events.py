"""Shortens the account of an incident, or of an outage that the cluster has not noticed, to a few events.

An account is a chain of "links", each a statement with a time and a role such as fault or repair. An `ExplainedLink`
pairs a link with the finding on it, if there is one. A link's `tie` says what connects it with the incident; `Tie.TIME`
means only that it happened at that time.
"""

from collections.abc import Collection, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import COMMAND
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.account.model import (
    AccountLink,
    ExplainedLink,
    IncidentAccount,
    LinkRole,
    Tie,
    main_links,
)
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.incidents.chronicle.focus import Focus
from ha_report.incidents.chronicle.planned_events import planned_events
from ha_report.incidents.present_state import present_state
from ha_report.incidents.unnoticed_outages import rests_on, services_named_by, unnoticed_outages
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.wording.times import is_vague

MAX_EVENTS = 6  # one for each role, if the outcome is the cluster's only response


def main_events(data: ClusterData, focus: Focus) -> tuple[AccountLink, ...]:
    """Return the main links of the incident, or else of an unnoticed outage, or else of planned work."""
    if focus.account:
        return _incident_events(data, focus.account, focus)
    if unnoticed := _unnoticed_events(data, focus.finding):
        return unnoticed
    return () if focus.is_error else planned_events(data, focus.finding, MAX_EVENTS)


def _incident_events(data: ClusterData, account: IncidentAccount, focus: Focus) -> tuple[AccountLink, ...]:
    """Return the main links of `account`, omitting what the state lines and the findings that are shown already say."""
    stated = set(focus.facts_in_state)
    stated.update(hold.id for hold in present_state(data).facts(FactKind.HELD) if hold.is_intended)  # "Disabled: ..."
    shown_numbers = {finding.number for finding in focus.shown_findings}
    links = []
    for explained in _without_unrelated_repairs(data, account):
        if _is_said_above(explained, stated, shown_numbers):
            continue
        link, finding = explained
        if link.claim in focus.claims_in_notes or not _adds_cause(link, finding, shown_numbers):
            link = link._replace(title=None)
        links.append(link)
    return () if is_lone_vague_fault(links) else tuple(main_links(links, MAX_EVENTS))


def is_lone_vague_fault(links: Sequence[AccountLink]) -> bool:
    """Say whether `links` would only repeat the headline, and not even date it."""
    return [link.role for link in links] == [LinkRole.FAULT] and is_vague(links[0].time)


def _without_unrelated_repairs(data: ClusterData, account: IncidentAccount) -> list[ExplainedLink]:
    """Return the links of `account` without supposed repairs that touch no object of any cause.

    Commands are always kept, and nothing is dropped unless all causes are known.
    """
    if account.fault.finding is None:
        return list(account.explained_links)
    causes = []
    for _, finding in account.explained_links:
        if finding:
            objects = objects_of_cause(data, finding)
            if not objects:
                return list(account.explained_links)
            causes.append(objects)

    def is_unrelated_repair(link: AccountLink) -> bool:
        if (link.role, link.tie, link.kind) != (LinkRole.REPAIR, Tie.TIME, FactKind.CHANGED):
            return False
        change = change_of(data, fact_with_id(data, link.statement.facts[0]))
        return change.kind != COMMAND and not any(cause.shares_change(change) for cause in causes)

    return [explained for explained in account.explained_links if not is_unrelated_repair(explained.link)]


def _is_said_above(explained: ExplainedLink, stated: set[str], shown_numbers: Collection[int | None]) -> bool:
    """Say whether a link only repeats the headline, a finding that is shown, or the facts `stated` by the state lines."""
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
    if link.kind is FactKind.STANDBY and link.claim is None:  # the line on the nodes has it
        return True
    return link.is_restated or stated.issuperset(link.statement.facts)


def _is_worded_as_finding(link: AccountLink) -> bool:
    """Say whether the text of `link` would only repeat the title of the finding on that link."""
    return link.kind in (None, FactKind.FENCING_NOTIFIED)


def _adds_cause(link: AccountLink, finding: Finding | None, shown_numbers: Collection[int | None]) -> bool:
    """Say whether the title of `finding` adds a reason to `link`, and is not already shown above the events."""
    if finding is None or finding.number in shown_numbers:
        return False
    has_reason = finding.basis is not Basis.NONE or finding.wording.open_question is not None
    return has_reason and not _is_worded_as_finding(link)


def _unnoticed_events(data: ClusterData, finding: Finding | None) -> tuple[AccountLink, ...]:
    """Return the events of the outage in `finding` that the cluster has not noticed; none if nothing would be new.

    The one shown is the first that still lasts and is of a service that `finding` names, or else the first whose lines
    `finding` cites.
    """
    if finding is None:
        return ()
    services = services_named_by(data, finding) if finding.claim.outages else set()
    lasting = [outage for outage in unnoticed_outages(data) if outage.end is None]
    of_named_services = [outage for outage in lasting if outage.service in services]
    outages = of_named_services or [outage for outage in lasting if rests_on(finding, outage.sources)]
    if not outages:
        return ()
    links = outages[0].account
    is_told_by_state = bool(of_named_services) and len(links) == 1
    if is_told_by_state:
        return ()
    return tuple(main_links(links, MAX_EVENTS))
