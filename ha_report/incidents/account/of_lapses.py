"""The account of a lapse: an outage that the cluster did not notice.

A lapse has no incident, so its account is short: any planned work that led up to it, and the fault.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import FactKind, ids_of
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.client_services import service_name
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.model import Incident
from ha_report.wording.statements import Statement


def lapse_links(data: ClusterData, lapse: Lapse) -> tuple[AccountLink, ...]:
    """Return the links for any planned work that led up to `lapse`, and then for the beginning of the lapse."""
    service = service_name(data, lapse.resource)
    if lapse.is_certain:
        text = Phrase("{service} was failing its clients", service=service)
    else:
        text = Phrase("{service} may have been failing its clients", service=service)
    runs = [run for run in facts_of_resource(data, lapse.resource, FactKind.RAN) if lapse.node in (None, run.node)]
    fault = AccountLink(
        LinkRole.FAULT, lapse.begin, Statement(text, ids_of(*runs[-1:]), lapse.sources), node=lapse.node
    )
    for work in reversed(planned_work_of(data)):
        if _leads_up_to(work, service, lapse):
            return *_links_before(data, work, lapse), fault
    return (fault,)


def _links_before(data: ClusterData, work: Incident, lapse: Lapse) -> list[AccountLink]:
    """Return the dated links of planned work, up to the beginning of a lapse."""
    begin_us = lapse.begin.time_us or 0
    links = account_of(data, work, (), RecoveryCourse()).links
    return [link for link in links if 0 < (link.time.time_us or 0) <= begin_us]


def _leads_up_to(work: Incident, service: str, lapse: Lapse) -> bool:
    """Say whether the planned `work` moved or restarted `service` just before `lapse` may have begun."""
    earliest_us = lapse.begin.earliest_us
    if earliest_us is None:
        return False
    for outage in work.outages:
        if outage.service != service or outage.end is None:
            continue
        begin_us, end_us = outage.span
        if begin_us <= earliest_us <= end_us + SETTLED:
            return True
    return False
