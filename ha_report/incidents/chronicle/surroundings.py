"""The events outside an incident that bear on its services.

They reach back to the oldest hold that still stands, and on to the last stop or move.  `subject` is that incident, and
`own` is the record of one service.  A "return" is a start, promotion or move that brings a service back.
"""

from collections.abc import Collection, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import QUICK_RECOVERY, RECENT_PAST
from ha_report.common.time_bounds import is_later
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.account.consequences import consequences_of
from ha_report.incidents.account.interventions import trigger_links
from ha_report.incidents.account.model import AccountLink, LinkRole, link_of
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.client_services import service_name
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.model import Incident, ServiceOutage, likely_length_us
from ha_report.incidents.service_downtime import service_outages
from ha_report.incidents.service_records import ServiceRecord
from ha_report.wording.statements import Statement, describe_start, group_similar, statement_of
from ha_report.wording.times import for_how_long

RETURNS = (FactKind.RAN, FactKind.PROMOTED, *TRANSFERS)
_RESPONSES_ON_NODES = (FactKind.FENCED, FactKind.ABSENT)


def origin_link(data: ClusterData, own: ServiceRecord, hold: Hold) -> AccountLink | None:
    """Return the link on how `hold` arose; None if that is not known, or not worth a row.

    - An absent node gets a link on its departure. If the service of `own` still runs, the departure must be recent, and
      not requested.
    - A standby or a manual ban gets a link on the change that set it, but only if the service is down.
    - A ban after failures gets none, as the failures have their own rows. Nor does a configured ban.
    """
    fact = hold.fact
    if fact.time_us is None or hold.kind in (HoldKind.FAILURES, HoldKind.CONFIGURED_BAN):
        return None
    if hold.kind is HoldKind.AWAY:
        is_recent = fact.time_us >= (data.window_us[1] or 0) - RECENT_PAST
        is_recent_loss = is_recent and fact.onset is not Onset.REQUEST
        is_worth_a_row = own.is_down or is_recent_loss
        if fact.onset is Onset.UNKNOWN or not is_worth_a_row:
            return None
        return link_of(LinkRole.FAULT, fact.begin, describe_start([fact], None), [fact])
    if not own.is_down or fact.begin.earliest_us is None:
        return None
    change = hold.origin if hold.is_by_hand else fact
    statement = statement_of(describe_start([change], None).text, list(dict.fromkeys([change, fact])))
    return link_of(LinkRole.TRIGGER, hold.begin, statement, [fact])


def links_around(
    data: ClusterData, troubles: Sequence[Fact], resources: Collection[str], subject: Incident | None
) -> list[AccountLink]:
    """Return what set off the `troubles` outside `subject`, and how the cluster brought `resources` back."""
    ids = {fact.id for fact in troubles if fact.resource is None or fact.resource in resources}
    links: list[AccountLink] = []
    if not ids:
        return links
    for incident in incidents_of(data):
        is_subject = subject is not None and incident.number == subject.number
        if is_subject or not any(trouble.id in ids for trouble in incident.troubles):
            continue
        links += trigger_links(data, incident, None)
        links += _responses(data, incident, resources)
    return [link for link in links if link.time.time_us]


def last_turn_links(data: ClusterData, own: ServiceRecord, subject: Incident) -> list[AccountLink]:
    """Return the links on how the service of `own` came back from the last outage.

    - If that outage began before the incident `subject`, there are none.
    - If it is part of `subject`, the link is the last start, promotion or move, provided that the outage has ended.
    - If it is part of a later incident or of planned work, the last request that set this off comes first. If there is
      neither a request nor a trouble, and the outage took at least `QUICK_RECOVERY`, the link on the start also says
      how long the service was down.
    """
    outage = _last_outages(data).get(own.service.name)
    if outage is None or order_of(outage.facts[0]) < subject.span[0]:
        return []
    if _has_outage(subject, outage):
        return _last_return(data, own, subject, outage)
    for later in reversed([*incidents_of(data), *planned_work_of(data)]):
        if not _has_outage(later, outage):
            continue
        requests = [link for link in trigger_links(data, later, None) if link.time.time_us]
        arrivals = _last_return(data, own, later, outage)
        is_unexplained = not (requests or later.troubles)
        is_unexplained_pause = is_unexplained and likely_length_us(outage.length) >= QUICK_RECOVERY
        if arrivals and is_unexplained_pause:
            return [_with_pause(arrivals[0], outage)]
        return [*requests[-1:], *arrivals]
    return []


def _has_outage(incident: Incident, outage: ServiceOutage) -> bool:
    return any(own is outage for own in incident.outages)


def _last_return(data: ClusterData, own: ServiceRecord, incident: Incident, outage: ServiceOutage) -> list[AccountLink]:
    """Return the link on the last start, promotion or move of the service in `incident`; none if `outage` lasts."""
    if not outage.end:
        return []
    returns = list(_responses(data, incident, own.service.resources, RETURNS))
    return returns[-1:]


def _with_pause(arrival: AccountLink, outage: ServiceOutage) -> AccountLink:
    """Return `arrival` with the length of `outage` added to the text, as no row shows the stop."""
    text = Phrase("{what}, after being down {length}", what=arrival.statement.text, length=for_how_long(outage.length))
    return arrival._replace(statement=arrival.statement._replace(text=text))


def lasting_stops(data: ClusterData, own: ServiceRecord, after_us: int) -> list[Fact]:
    """Return the earliest group of similar stops after `after_us` that still keep the service of `own` down."""
    outage = _last_outages(data).get(own.service.name)
    if outage is None:
        return []
    stops = []
    for fact in outage.facts:
        is_still_down = fact.kind is FactKind.DOWN and fact.lasts
        if is_still_down and is_later(fact.time_us, after_us):
            stops.append(fact)
    if not stops:
        return []
    return group_similar(sorted(stops, key=order_of))[0]


def stop_links(stops: Sequence[Fact]) -> Iterator[AccountLink]:
    """Yield a link for each set of resources that stopped together."""
    for facts in group_similar(sorted(stops, key=order_of)):
        yield link_of(LinkRole.FAULT, facts[0].begin, describe_start(facts, None), facts)


def joined_arrival(data: ClusterData, first: AccountLink, second: AccountLink) -> AccountLink | None:
    """Merge two links on resources that moved to the same node at the same time; None for any other two links."""
    arrivals = []
    for link in (first, second):
        is_arrival = link.kind in TRANSFERS and link.role is LinkRole.RESPONSE
        if link.title or not is_arrival:
            return None
        facts = [fact_with_id(data, fact_id) for fact_id in link.statement.facts]
        own = [fact for fact in facts if fact.kind is link.kind]
        names_whole_group = describe_start(own, None).text != link.statement.text
        if names_whole_group:
            return None
        arrivals += own
    if len(group_similar(arrivals)) > 1:
        return None
    statement = Statement(
        describe_start(arrivals, None).text,
        (*first.statement.facts, *second.statement.facts),
        (*first.statement.sources, *second.statement.sources),
    )
    return second._replace(statement=statement, brief=first.brief or second.brief)


def is_about(data: ClusterData, link: AccountLink, resources: Collection[str]) -> bool:
    """Say whether `link` states a fact about one of `resources`."""
    return any(fact_with_id(data, fact_id).resource in resources for fact_id in link.statement.facts)


def services_named_in(data: ClusterData, link: AccountLink) -> set[str]:
    """Return the names of the services about which `link` states a fact; none for an event of a node."""
    facts = (fact_with_id(data, fact_id) for fact_id in link.statement.facts)
    return {service_name(data, fact.resource) for fact in facts if fact.resource}


def _responses(
    data: ClusterData,
    incident: Incident,
    resources: Collection[str],
    kinds: Collection[FactKind] = (*RETURNS, *_RESPONSES_ON_NODES),
) -> Iterator[AccountLink]:
    """Yield the cluster's dated responses of the given `kinds` in `incident`, on nodes or on `resources`."""
    for link in consequences_of(data, incident).links:
        is_dated_response = link.role is LinkRole.RESPONSE and link.time.time_us is not None
        if link.kind not in kinds or not is_dated_response:
            continue
        if link.kind in _RESPONSES_ON_NODES or is_about(data, link, resources):
            yield link


@per_cluster
def _last_outages(data: ClusterData) -> dict[str, ServiceOutage]:
    """Return the last outage of each service.  One that has not ended counts as later than all that have."""
    by_time = sorted(service_outages(data), key=lambda outage: order_of(outage.facts[0]))
    last = {}
    for outage in by_time:
        if outage.end is not None:
            last[outage.service] = outage
    for outage in by_time:
        if outage.end is None:
            last[outage.service] = outage
    return last
