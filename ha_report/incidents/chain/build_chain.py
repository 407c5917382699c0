"""Puts the chain of an incident together from its account."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.sentence_case import as_clause, capitalised
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.incidents.account.circumstances import Circumstances, FaultyChange
from ha_report.incidents.account.model import IncidentAccount, LinkRole
from ha_report.incidents.chain.after_the_fault import later_links
from ha_report.incidents.chain.model import Chain, ChainLink, ChainRole, stated_link
from ha_report.incidents.chain.of_findings import finding_link, links_on_changes
from ha_report.incidents.chain.openings import opening_statement, orderly_stop_text
from ha_report.incidents.chain.triggers import trigger_links
from ha_report.incidents.model import Incident, ServiceOutage
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_start


def chain_of(data: ClusterData, incident: Incident, account: IncidentAccount) -> Chain:
    """Return the chain of `incident`, which is no planned work."""
    circumstances = account.circumstances
    if circumstances.planned_stop:
        return Chain(_each_once([_missing_spare_link(circumstances), *later_links(data, incident, account)]))
    fault = _fault_link(data, incident, account)
    links = [*trigger_links(data, incident, account, fault), fault, *later_links(data, incident, account)]
    chain = Chain(_each_once(links), _lost_node(account.fault.finding))
    change = circumstances.change
    if change is None or change.broke_restart:
        return chain
    if fault.is_explained:
        return chain
    is_corrected = change.correction is not None or _is_undone_after_error(account, change)
    return chain._replace(change_texts=tuple(_change_texts(change)), is_corrected=is_corrected)


def _is_undone_after_error(account: IncidentAccount, change: FaultyChange) -> bool:
    """Say whether the program gave its reason after `change`, and the repairs in `account` include undoing that change.

    The undo need not be what ended the outage: people first bring the service back on another node.
    """
    fault = account.fault.finding
    has_reason = fault is not None and fault.basis is Basis.QUOTED
    if change.successor is None or not has_reason:
        return False
    repairs = (link for link in account.links if link.role is LinkRole.REPAIR)
    return any(link.statement.facts == change.successor.statement.facts for link in repairs)


def _change_texts(change: FaultyChange) -> Iterator[str]:
    yield as_clause(change.clause)
    # The subject of any other change is the program that made it.
    names_object = change.is_setting or change.is_confirmed or change.subject.startswith("/")
    if names_object:
        yield Phrase("{name} was changed", name=change.subject)


def chain_of_finding(finding: Finding, unnoticed: Sequence[ServiceOutage] = ()) -> Chain:
    """Return the chain of a trouble that belongs to no incident.  The cluster missed its `unnoticed` outages."""
    links = [*links_on_changes(finding), finding_link(ChainRole.FAULT, finding)]
    for outage in unnoticed[:1]:
        triggers = (link for link in outage.account if link.role is LinkRole.TRIGGER)
        links[:0] = (stated_link(ChainRole.TRIGGER, link.statement) for link in triggers)
        text = Phrase("The cluster did not notice, and counted {service} as running", service=outage.name)
        links.append(ChainLink(ChainRole.OBSTACLE, text, outage.fact_ids, outage.sources))
    return Chain(tuple(links), _lost_node(finding))


def _lost_node(fault: Finding | None) -> str | None:
    return fault.node if fault and fault.claim.topic is Topic.LOST_NODE else None


def _fault_link(data: ClusterData, incident: Incident, account: IncidentAccount) -> ChainLink:
    event, finding = account.fault
    if finding:
        link = finding_link(ChainRole.FAULT, finding)
    else:
        link = stated_link(ChainRole.FAULT, opening_statement(account, orderly_stop_text(data, account)))
        link = link._replace(short_texts=(link.text,))
    if event.statement.facts and not event.is_outage:
        first = describe_start([fact_with_id(data, event.statement.facts[0])], None).text
        link = link._replace(short_texts=(*link.short_texts, first))
    if incident.may_be_requested:
        text = Phrase("{what}; the files do not show whether that was meant to stop it, too", what=link.text)
        return link._replace(text=text)
    return link


def _missing_spare_link(circumstances: Circumstances) -> ChainLink:
    """Return the fault of a planned stop that the service should have survived: what had taken its spare away."""
    states = [each for each in circumstances.hindrances if not each.followed_fault]
    clauses = listed([each.clause for each in states])
    text = Phrase("{state} when {stop}", state=capitalised(clauses), stop=circumstances.planned_stop)
    facts = tuple(fact for each in states for fact in each.facts)
    return ChainLink(ChainRole.FAULT, text, facts, confidence="certain", short_texts=(text, clauses, states[0].clause))


def _each_once(links: Iterable[ChainLink]) -> tuple[ChainLink, ...]:
    """Return `links` in the order of their roles, with each finding and each sentence once."""
    distinct: dict[int | str, ChainLink] = {}
    for link in sorted(links, key=lambda link: list(ChainRole).index(link.role)):
        distinct.setdefault(link.text if link.claim is None else link.claim, link)
    return tuple(distinct.values())
