"""Puts the chain of an incident together from its account."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.sentence_case import as_clause, capitalised
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.account.circumstances import Circumstances, FaultyChange, HindranceKind
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole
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
        return chain._replace(change_texts=_occasions(account.fault.finding))
    if fault.is_explained:
        return chain
    return chain._replace(
        change_texts=tuple(_change_texts(change)),
        blames_change=change.correction is not None or _is_pointed_to(data, account.fault.finding, change),
        has_suspect=change.is_named_in(fault.text),
    )


def _occasions(fault: Finding | None) -> tuple[str, ...]:
    """Return the job or firewall change that says more than `fault`, which has no cause or only blames the network."""
    if fault is None:
        return ()
    if fault.is_explained and fault.claim.topic is not Topic.NETWORK:
        return ()
    return tuple(part.occasion for part in fault.wording.parts if part.occasion)[-1:]


def _is_pointed_to(data: ClusterData, fault: Finding | None, change: FaultyChange) -> bool:
    """Say whether `change` cut the timeout that then ran out, or set off a `fault` whose reason the program gave."""
    if fault is None or set(fault.claim.reasoning.triggers).isdisjoint(change.made.statement.facts):
        return False
    made = change_of(data, fact_with_id(data, change.made.statement.facts[0]))
    return fault.basis is Basis.QUOTED or made.name_text.startswith("op ")


def _change_texts(change: FaultyChange) -> Iterator[str]:
    yield as_clause(change.clause)
    # The subject of any other change is the program that made it.
    names_object = change.is_setting or change.is_confirmed or change.subject.startswith("/")
    if names_object:
        yield Phrase("{name} was changed", name=change.subject)


def chain_of_finding(finding: Finding, unnoticed: Sequence[ServiceOutage] = ()) -> Chain:
    """Return the chain of a trouble that belongs to no incident.  The cluster missed its `unnoticed` outages."""
    fault = finding_link(ChainRole.FAULT, finding)
    # The list's words on the outage serve a title that has no room for the cause.
    fault = fault._replace(short_texts=(*fault.short_texts, *(outage.cause for outage in unnoticed[:1])))
    links = [*links_on_changes(finding), fault]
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
        link = link._replace(short_texts=(link.text,), lone_texts=(link.text,))
    unwatched = [each.clause for each in account.circumstances.hindrances if each.kind is HindranceKind.MAINTENANCE]
    if unwatched and link.is_explained:  # the failed check came only after the maintenance, and ended the outage
        link = link._replace(short_texts=(*link.short_texts[:1], *unwatched))
    elif event.statement.facts and not event.is_outage:
        texts = _event_texts(data, event)
        link = link._replace(short_texts=(*link.short_texts, *texts), lone_texts=(*link.lone_texts, *texts))
    if incident.may_be_requested:
        text = Phrase("{what}; the files do not show whether that was meant to stop it, too", what=link.text)
        return link._replace(text=text)
    return link


def _event_texts(data: ClusterData, event: AccountLink) -> list[str]:
    """Return what happened in `event`, without a cause: a failure on all its nodes, and then only the first fact."""
    facts = [fact_with_id(data, each) for each in event.statement.facts]
    texts: list[str] = [describe_start(facts[:1], None).text]
    first_on_nodes = {fact.node: fact for fact in reversed(facts) if fact.resource == facts[0].resource}
    if len(first_on_nodes) > 1 and all(fact.kind is FactKind.FAILED for fact in facts):
        texts.insert(0, describe_start([fact for fact in facts if fact in first_on_nodes.values()], None).text)
    return texts


def _missing_spare_link(circumstances: Circumstances) -> ChainLink:
    """Return the fault of a planned stop that the service should have survived: what had taken its spare away."""
    states = [each for each in circumstances.hindrances if not each.followed_fault]
    clauses = listed([each.clause for each in states])
    text = Phrase("{state} when {stop}", state=capitalised(clauses), stop=circumstances.planned_stop)
    facts = tuple(fact for each in states for fact in each.facts)
    texts = text, clauses, states[0].clause
    return ChainLink(ChainRole.FAULT, text, facts, confidence="certain", short_texts=texts, lone_texts=texts)


def _each_once(links: Iterable[ChainLink]) -> tuple[ChainLink, ...]:
    """Return `links` in the order of their roles, with each finding and each sentence once."""
    distinct: dict[int | str, ChainLink] = {}
    for link in sorted(links, key=lambda link: list(ChainRole).index(link.role)):
        distinct.setdefault(link.text if link.claim is None else link.claim, link)
    return tuple(distinct.values())
