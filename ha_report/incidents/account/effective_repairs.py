"""Chooses among the repairs of an account those that removed its fault or an obstacle."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind, order_of
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole, Tie, position_of
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_downtime import services_without_downtime


def effective_repairs(data: ClusterData, incident: Incident, account: IncidentAccount) -> tuple[AccountLink, ...]:
    """Return what people did to some effect, in order of time.  More than its time connects each with `incident`."""
    repairs = {}
    for link in account.links:
        if link.role is not LinkRole.REPAIR:
            continue
        if link.was_in_vain or _left_it_down(data, link):
            continue
        is_tied = link.is_decisive or link.tie is not Tie.TIME
        if is_tied and not _only_tidied_up(data, incident, account, link):
            repairs[link.statement.facts] = link
    change = account.circumstances.change
    if change and (correction := change.correction):
        link = AccountLink(LinkRole.REPAIR, correction.time, correction.statement, tie=Tie.OBJECT)
        repairs.setdefault(link.statement.facts, link)
    return tuple(sorted(repairs.values(), key=position_of))


def _left_it_down(data: ClusterData, link: AccountLink) -> bool:
    """Say whether `link` cleared the failures of nothing but resources that have not been seen to run since."""
    if link.kind is not FactKind.CLEANED_UP:
        return False
    lasting = present_state(data).facts(FactKind.DOWN, FactKind.UNSEEN)
    down = {fact.resource for fact in lasting if order_of(fact) <= (link.time.time_us or END_OF_TIME)}
    return all(fact_with_id(data, each).resource in down for each in link.statement.facts)


def _only_tidied_up(data: ClusterData, incident: Incident, account: IncidentAccount, link: AccountLink) -> bool:
    """Say whether `link` cleared failures that had closed no node, when the services were already back."""
    if link.kind is not FactKind.CLEANED_UP or link.is_decisive:
        return False
    if not incident.outages or services_without_downtime(data, incident):  # it is not known when they were back
        return False
    if any(each.kind is FactKind.BANNED for each in account.links):
        return False
    ends_us = (outage.end and outage.end.latest_us for outage in incident.outages)
    return all(end_us and end_us < (link.time.earliest_us or 0) for end_us in ends_us)
