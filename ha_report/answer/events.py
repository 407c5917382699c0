"""Shortens an account to the few events of an answer."""

from collections.abc import Collection, Sequence
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.model import FactKind
from ha_report.incidents.account.interventions import trigger_links
from ha_report.incidents.account.model import (
    AccountLink,
    ExplainedLink,
    IncidentAccount,
    LinkRole,
    end_link,
    link_of,
    main_links,
    position_of,
)
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.results.finding import Basis, Finding
from ha_report.wording.statements import describe_start
from ha_report.wording.times import is_vague
from reports.summary.answer_data import StateLine

MAX_EVENTS = 6  # one for each role, if the outcome is the cluster's only response


def events_of(
    account: IncidentAccount, state_lines: Sequence[StateLine], shown: Sequence[Finding]
) -> tuple[AccountLink, ...]:
    """Return the main links, without what the state lines and the findings `shown` above them say."""
    stated = {fact for line in state_lines if line.kind in ("bad", "doubtful") for fact in line.facts}
    shown_numbers = {finding.number for finding in shown}
    links = [
        link if _adds_cause(link, finding, shown_numbers) else link._replace(title=None)
        for link, finding in account.explained_links
        if not _is_said_above(ExplainedLink(link, finding), stated, shown_numbers)
    ]
    is_fault_alone = [link.role for link in links] == [LinkRole.FAULT]
    if is_fault_alone and is_vague(links[0].time):
        return ()  # it would repeat the headline, and not even date it
    events = main_links(links, MAX_EVENTS)
    return tuple(link for link in events if not _repeats_request(link, events))


def _repeats_request(link: AccountLink, events: Sequence[AccountLink]) -> bool:
    """Say whether a link only says that a node is still in the standby that another event put it in."""
    is_lasting_standby = link.kind is FactKind.STANDBY and link.time.time_us is None
    if not is_lasting_standby or link.claim is not None:
        return False
    requests = (each for each in events if each.kind is FactKind.CHANGED and each.node == link.node)
    return any(not set(request.statement.sources).isdisjoint(link.statement.sources) for request in requests)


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


def planned_events(data: ClusterData) -> tuple[AccountLink, ...]:
    """Return the latest requests for planned work, and the end of each standby, maintenance or shutdown."""
    links: list[AccountLink | None] = []
    for work in planned_work_of(data)[-MAX_EVENTS:]:
        links += islice(trigger_links(data, work, None), 1)
        if work.request is None and work.main_outage:
            stops = work.main_outage.facts[:1]
            links.append(link_of(LinkRole.TRIGGER, stops[0].begin, describe_start(stops, None), stops))
        if work.request and work.request.end != work.request.begin:
            links.append(end_link(LinkRole.TRIGGER, [work.request]))
    dated = {link.statement: link for link in links if link and link.time.time_us}
    return tuple(sorted(dated.values(), key=position_of)[-MAX_EVENTS:])
