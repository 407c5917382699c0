"""Finds the links that follow the fault: what ended the service's run, and what made the outage last."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.common.sentence_case import capitalised
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.incidents.account.circumstances import HindranceKind
from ha_report.incidents.account.hindrances import hold_hindrance
from ha_report.incidents.account.model import ExplainedLink, IncidentAccount, LinkRole
from ha_report.incidents.chain.model import ChainLink, ChainRole, stated_link
from ha_report.incidents.chain.of_findings import finding_link
from ha_report.incidents.holds.all_holds import holds_of
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.model import Incident
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding

_MAX_OLD_FAILURES = 2


def later_links(data: ClusterData, incident: Incident, account: IncidentAccount) -> list[ChainLink]:
    """Return the links after the fault of `incident`.  Several may tell the same finding."""
    delays = [stated_link(ChainRole.OBSTACLE, delay) for delay in account.course.delays]
    endings, setbacks = list(_endings_of_run(incident, account)), list(_setback_links(incident, account))
    states = list(_state_links(account))
    if _tells_why_held_back(incident, account, [*endings, *setbacks]):
        # A link on the outage itself only has the scheduler's word that no node was left.
        outage_facts = {*outage.fact_ids for outage in incident.outages}
        states = [link for link in states if outage_facts.isdisjoint(link.facts)]
    obstacles = [*states, *_old_failures(data, incident, account), *_failed_fencing_links(data, account)]
    # Each of these says why no node was left.
    is_lack_of_nodes_told = obstacles or setbacks or account.circumstances.planned_stop
    if is_lack_of_nodes_told:
        told = [*obstacles, *setbacks]
        delays = [
            delay
            for delay in delays
            if not _is_wait_for_node(data, delay) or _adds_setting(data, incident, account, delay, told)
        ]
    return [*endings, *obstacles, *delays, *setbacks]


def _tells_why_held_back(incident: Incident, account: IncidentAccount, links: Sequence[ChainLink]) -> bool:
    """Say whether one of `links` is a finding with a known cause for which the main service stays down."""
    if incident.main_outage is None:
        return False
    explained = {link.claim for link in links if link.is_explained}
    findings = (finding for _, finding in account.explained_links if finding and finding.number in explained)
    kept_down = {*finding.claim.outages for finding in findings}
    return not kept_down.isdisjoint(incident.main_outage.parts)


def _is_wait_for_node(data: ClusterData, delay: ChainLink) -> bool:
    return any(fact_with_id(data, each).kind in (FactKind.BANNED, FactKind.STANDBY) for each in delay.facts)


def _adds_setting(
    data: ClusterData, incident: Incident, account: IncidentAccount, wait: ChainLink, told: Sequence[ChainLink]
) -> bool:
    """Say whether only `wait` names a ban or a standby that somebody had set, and that prolonged a past outage."""
    if incident.lasts or account.circumstances.planned_stop:
        return False
    told_facts = {*link.facts for link in told}
    untold = (fact_with_id(data, each) for each in wait.facts if each not in told_facts)
    return any(fact.kind is FactKind.STANDBY or fact.ban_cause is BanCause.CONSTRAINT for fact in untold)


def _link_of(role: ChainRole, explained: ExplainedLink) -> ChainLink:
    link, finding = explained
    return finding_link(role, finding) if finding else stated_link(role, link.statement)


def _endings_of_run(incident: Incident, account: IncidentAccount) -> Iterator[ChainLink]:
    """Yield the later fault or the fencing that stopped the main service, which the first fault may have left running."""
    main = incident.main_outage
    if main is None:
        return
    stop, fault = main.facts[0], account.fault
    is_node_lost = fault.finding is not None and fault.finding.claim.topic is Topic.LOST_NODE
    for explained in account.explained_links:
        link = explained.link
        if link is fault.link or link.is_about_end:
            continue
        if _repeats_fault(explained.finding, fault.finding):
            continue
        if link.kind is FactKind.FENCED:
            is_during_outage = stop.span[0] <= (link.time.time_us or 0) <= stop.span[1]
            # The fencing of a lost node stops nothing more.
            took_service_away = link.node == stop.node and is_during_outage and not is_node_lost
            if took_service_away:
                yield stated_link(ChainRole.SEQUEL, link.statement)
        elif link.role in (LinkRole.FAULT, LinkRole.OBSTACLE) and stop.follows in link.statement.facts:
            yield from _reason_for_loss(account, explained)
            yield _link_of(ChainRole.SEQUEL, explained)


def _reason_for_loss(account: IncidentAccount, ending: ExplainedLink) -> Iterator[ChainLink]:
    """Yield the setback that took away the node in `ending`, such as the fencing of another node that hit this one."""
    link, finding = ending
    setback = account.setback
    is_unexplained_loss = link.kind is FactKind.ABSENT and finding is None
    if setback is None or not is_unexplained_loss:
        return
    # The finding on a fencing that failed has that failure as its fact.
    was_hit = setback.claim.topic is Topic.FENCING and setback.node == link.node and not setback.claim.facts
    if was_hit and setback.is_explained:
        yield finding_link(ChainRole.SEQUEL, setback)._replace(explains_outage=True)


def _state_links(account: IncidentAccount) -> Iterator[ChainLink]:
    """Yield the bans, standbys and maintenance that were already there, unless they are the fault."""
    if account.circumstances.planned_stop:
        return
    for hindrance in account.circumstances.hindrances:
        if not hindrance.followed_fault:
            yield ChainLink(ChainRole.OBSTACLE, capitalised(hindrance.clause), hindrance.facts)


def _old_failures(data: ClusterData, incident: Incident, account: IncidentAccount) -> Iterator[ChainLink]:
    """Yield the failures of earlier incidents that close the spares of a service which the cluster holds back."""
    main, fault = incident.main_outage, account.fault.finding
    if main is None or main.end:
        return
    if fault is None or fault.claim.topic is not Topic.HELD_BACK:
        return
    own = {*(trouble.id for trouble in incident.troubles), *fault.claim.stated, *fault.claim.facts}
    holds = [hold for hold in holds_of(data, main.parts) if hold.kind is HoldKind.FAILURES and hold.node]
    earlier = [hold for hold in holds if hold.set_by and own.isdisjoint((hold.fact.id, hold.origin.id))]
    for hold in earlier[:_MAX_OLD_FAILURES]:
        text = capitalised(hold_hindrance(data, hold, main).clause)
        yield ChainLink(ChainRole.OBSTACLE, text, (hold.fact.id,), hold.proof)


def _failed_fencing_links(data: ClusterData, account: IncidentAccount) -> Iterator[ChainLink]:
    """Yield the fencing that failed, with its reason or else with the failure of a fence device."""
    for hindrance in account.circumstances.hindrances:
        if hindrance.kind is not HindranceKind.FAILED_FENCING:
            continue
        if hindrance.origin:  # somebody had disabled the fence devices
            yield stated_link(ChainRole.OBSTACLE, hindrance.origin.statement)
        findings = [finding for _, finding in account.later_causes]
        own = [finding for finding in findings if finding.number == hindrance.claim]
        of_devices = [finding for finding in findings if finding.resource in fence_devices(data)]
        if own:
            yield finding_link(ChainRole.OBSTACLE, own[0])
            continue
        yield from (finding_link(ChainRole.OBSTACLE, finding) for finding in of_devices[:1])
        if not any(hindrance.facts[0] in delay.facts for delay in account.course.delays):
            yield ChainLink(ChainRole.OBSTACLE, capitalised(hindrance.clause), hindrance.facts)


def _setback_links(incident: Incident, account: IncidentAccount) -> Iterator[ChainLink]:
    """Yield the later trouble that prolonged the outage.  Without an outage, it is only a further fault."""
    setback, main = account.setback, incident.main_outage
    if setback is None or _repeats_fault(setback, account.fault.finding):
        return
    if main is None:
        if account.fault.finding is None or setback.links.caused_by != account.fault.finding.number:
            yield finding_link(ChainRole.SEQUEL, setback)
        return
    if account.circumstances.planned_stop and setback.claim.topic is Topic.HELD_BACK:  # the fault says both
        return
    down = {*outage.parts for outage in incident.outages}
    if setback.resource is not None and down.isdisjoint((setback.resource, *setback.claim.outages)):
        return
    if _is_displaced(incident, account, setback):
        yield ChainLink(ChainRole.SEQUEL, Phrase("The cluster stopped {service}", service=main.name), main.fact_ids)
    yield finding_link(ChainRole.OBSTACLE, setback)


def _repeats_fault(later: Finding | None, fault: Finding | None) -> bool:
    """Say whether `later` only gives the reason of `fault` for another resource that the cluster holds back."""
    if later is None or fault is None:
        return False
    return later.claim.topic is Topic.HELD_BACK and later.claim.chosen_clauses == fault.claim.chosen_clauses


def _is_displaced(incident: Incident, account: IncidentAccount, setback: Finding) -> bool:
    """Say whether the main service ran on a node that was not lost, until the scheduler found no place for it."""
    main, fault = incident.main_outage, account.fault.finding
    if main is None or fault is None:
        return False
    if setback.claim.topic is not Topic.HELD_BACK:
        return False
    stop = main.facts[0]
    is_other_node_lost = fault.claim.topic is Topic.LOST_NODE and stop.node not in (None, fault.node)
    return is_other_node_lost and stop.stop_cause is StopCause.PLACEMENT
