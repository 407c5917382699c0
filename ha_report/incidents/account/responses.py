"""The links for what the cluster did: fencing, giving up quorum, bringing services back, and taking nodes in again."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME, logged_about
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LASTING_STATE
from ha_report.common.phrases import abbreviated_list, duration_text, listed
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_following, facts_of, facts_of_resource
from ha_report.facts.effects import FENCING_RESULTS, TRANSFERS, is_recovery
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.facts.specifics import StopCause
from ha_report.history.periods import history_of
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.account.commands import clearing_command
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie, end_link, in_vain, link_of, recurrence_link
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident, ServiceOutage
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.wording.response_summaries import response_summary
from ha_report.wording.statements import (
    Statement,
    describe_start,
    displayed_time,
    group_similar,
    statement_of,
)
from ha_report.wording.times import time_formatter

_MAX_NAMED_PARTS = 3
_SEPARATIONS = (FactKind.ABSENT, FactKind.SPLIT, FactKind.LINK_DOWN, FactKind.PING_LOST)


def response_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the responses, not by time.  Arrivals are in the order of their lines, which decides within a second."""
    yield from _fencing_links(data, incident)
    yield from _quorum_links(incident)
    yield from sorted(_arrival_links(data, incident), key=lambda link: link.statement.sources[:1])
    yield from _return_links(data, incident)
    yield from _boot_links(incident)
    yield from _expired_ban_links(data, incident)


def _arrival_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    main_service = incident.main_outage.service if incident.main_outage else None
    transfers = {fact.follows: fact for fact in incident.facts if fact.kind in TRANSFERS}
    for service, outages in grouped(incident.outages, lambda outage: outage.service).items():
        ended = [outage for outage in outages if outage.end]
        recovery = _recovery_among(outages)
        shown = (each for each in ended if each in (ended[0], recovery, ended[-1]))
        for outage in shown:  # the failures in between are counted in their own link
            if link := _arrival_link(data, outage, transfers):
                is_outcome = service == main_service and outage is recovery
                yield link if is_outcome else link._replace(brief=None)


def _recovery_among(outages: Sequence[ServiceOutage]) -> ServiceOutage:
    """Return the first outage of a service after which it stayed up, except for orderly moves such as the way back."""
    return next((outage for outage in reversed(outages) if not _is_orderly_move(outage)), outages[0])


def _is_orderly_move(outage: ServiceOutage) -> bool:
    """Say whether an outage is over, and no failure or lost node had a part in it."""
    causes = {fact.stop_cause for fact in outage.facts}
    is_orderly = causes <= {StopCause.PLACEMENT, StopCause.DEPENDENCY, StopCause.REQUEST, None}
    return outage.end is not None and is_orderly and not any(fact.follows for fact in outage.facts)


def _fencing_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the fencings of each node, or the request if no file has its result."""
    answered = {fact.node for fact in incident.troubles if fact.kind in FENCING_RESULTS}
    answered.update(node for fact in incident.troubles if fact.kind is FactKind.FENCED for node in fact.others)

    def is_worth_a_link(fact: Fact) -> bool:
        is_unanswered_request = fact.kind is FactKind.FENCING_REQUESTED and fact.node not in answered
        return fact.kind is FactKind.FENCED or is_unanswered_request

    for facts in grouped(filter(is_worth_a_link, incident.troubles), lambda fact: fact.node).values():
        if len(facts) == 1:
            yield link_of(LinkRole.RESPONSE, facts[0].begin, _fencing_statement(data, incident, facts[0]), facts)
        else:
            yield recurrence_link(LinkRole.RESPONSE, facts, time_formatter(data))


def _fencing_statement(data: ClusterData, incident: Incident, fencing: Fact) -> Statement:
    """Describe a fencing, with the time for which the fencer says that it waited for the node's watchdog."""
    statement = describe_start([fencing], None)
    waits = logged_about(data, fencing.node, incident.span[0], order_of(fencing), "fencing-by-watchdog")
    if fencing.kind is not FactKind.FENCED or not waits:
        return statement
    length = duration_text((order_of(fencing) - waits[-1].time_us) / SECOND)
    text = Phrase("{what}, after a wait of {length} for the watchdog", what=statement.text, length=length)
    return statement._replace(text=text, sources=(*statement.sources, *distinct_sources(waits[-1])))


def _quorum_links(incident: Incident) -> Iterator[AccountLink]:
    """Yield a past loss of quorum, if it made nodes stop their services."""
    causes = grouped((fact for outage in incident.outages for fact in outage.facts), lambda fact: fact.follows)
    past_losses = (fact for fact in incident.facts if fact.kind is FactKind.NO_QUORUM and not fact.lasts)
    for fact in past_losses:
        if fact.id in causes and fact not in incident.troubles:
            statement = describe_start([fact], None)
            stops = (stop for stop in causes[fact.id] if stop.kind is FactKind.DOWN and stop.node in fact.others)
            if names := [*dict.fromkeys(str(stop.resource) for stop in stops)]:
                text = Phrase("{what}, and stopped {resources}", what=statement.text, resources=abbreviated_list(names))
                statement = statement._replace(text=text)
            yield link_of(LinkRole.RESPONSE, fact.begin, statement, [fact])


def _arrival_link(data: ClusterData, outage: ServiceOutage, transfers: dict[str | None, Fact]) -> AccountLink | None:
    """Return the link for the end of an outage: the promotion, or the start of the part that came up last."""
    last = max(outage.facts, key=lambda fact: (fact.kind is FactKind.NOT_PROMOTED, fact.span[1]))
    arrival = transfers.get(last.id) or run_after(data, last)
    if arrival is None:
        return None
    # The service was only out of sight, and a status then lists a copy that may have been running all along.
    may_be_old_copy = (
        last.kind is FactKind.UNSEEN and arrival.kind is FactKind.RAN and arrival.begin.earliest_us is None
    )
    if may_be_old_copy:
        return None
    moves = [transfers[fact.id] for fact in outage.facts if fact.id in transfers]
    arrivals = [arrival] if arrival.kind is FactKind.PROMOTED else _arrived_together(data, outage, arrival, moves)
    text = describe_start(_without_early_parts(arrival, moves) or arrivals, None).text
    statement = statement_of(text, list(dict.fromkeys([arrival, *moves, *outage.facts])))
    link = link_of(LinkRole.RESPONSE, displayed_time(arrival), statement, [arrival._replace(resource=outage.service)])
    if any(fact.kind is not FactKind.UNSEEN for fact in outage.facts):
        link = link._replace(downtime=with_planned_stop(data, outage).length)
    if outage.seen_until_us:  # the service may have been back, on any node, long before
        return link._replace(tie=Tie.TIME)
    is_whole_group = arrivals[0].resource not in {fact.resource for fact in outage.facts}
    names = [outage.service] if is_whole_group else [str(fact.resource) for fact in arrivals]
    return link._replace(brief=response_summary(arrival, list(dict.fromkeys(names))))


def _without_early_parts(arrival: Fact, moves: Sequence[Fact]) -> list[Fact] | None:
    """Return the parts that came with the last one, if others had gone the same way long before."""
    alike = [
        move for move in moves if (move.kind, move.node, move.others) == (arrival.kind, arrival.node, arrival.others)
    ]
    late = [move for move in alike if arrival.span[1] - move.span[1] <= LASTING_STATE]
    return sorted(late, key=lambda move: move.span[1]) if len(late) < len(alike) else None


def _arrived_together(data: ClusterData, outage: ServiceOutage, arrival: Fact, moves: Sequence[Fact]) -> list[Fact]:
    """Return the parts that went the same way; if all did, the service stands for them."""
    way = arrival.kind, arrival.node, arrival.others
    parts = [move for move in moves if (move.kind, move.node, move.others) == way] or [arrival]
    parts.sort(key=lambda part: part.span[1])
    service = service_of(data, str(arrival.resource))
    if service is None:
        return parts
    names = [str(part.resource) for part in parts]
    is_direct = sum(fact.resource == arrival.resource for fact in outage.facts) == 1
    if is_direct and _all_came_up_on(data, outage, service.resources, arrival.node):
        ends_us = {fact.resource: fact.span[1] for fact in outage.facts}
        names = sorted(dict.fromkeys([*names, *service.resources]), key=lambda name: ends_us[name])
    # "web-group (ip, apache)" is right only if the whole group moved, and it has a name apart from its members.
    is_whole_group = len(names) > 1 and outage.service not in names and set(names) == set(service.resources)
    if not is_whole_group:
        return parts
    if len(names) > _MAX_NAMED_PARTS:
        return [arrival._replace(resource=outage.service)]
    return [arrival._replace(resource=Phrase("{what} ({why})", what=outage.service, why=listed(names)))]


def _all_came_up_on(data: ClusterData, outage: ServiceOutage, parts: Sequence[str], node: str | None) -> bool:
    """Say whether all parts of a service left one node and came up on `node`, some perhaps by a detour."""
    by_part = grouped(outage.facts, lambda fact: fact.resource)
    if outage.service in parts or by_part.keys() != set(parts):
        return False
    former_nodes = {facts[0].node for facts in by_part.values()}
    if len(former_nodes) > 1:
        return False
    runs = (run_after(data, facts[-1]) for facts in by_part.values())
    return all(run is not None and run.node == node for run in runs)


def run_after(data: ClusterData, outage: Fact) -> Fact | None:
    """Return the start or promotion that ended the outage of a resource."""
    kind = FactKind.PROMOTED if outage.kind is FactKind.NOT_PROMOTED else FactKind.RAN
    return _runs_by_begin(data, kind).get((outage.resource, outage.end))


@per_cluster
def _runs_by_begin(data: ClusterData, kind: FactKind) -> dict[tuple[str | None, Bounds | None], Fact]:
    return {(run.resource, run.begin): run for run in facts_of(data, kind)}


def _return_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the last return of each node, then the end of a split or of broken links that no such return implies."""
    separations = [fact for fact in incident.facts if fact.kind in _SEPARATIONS]
    if not separations:
        return
    left_again = {fact.node: fact.span[0] for fact in incident.troubles if fact.kind is FactKind.FENCING_NOTIFIED}
    reunited_us = START_OF_TIME
    for kind in _SEPARATIONS:
        latest = {fact.node: fact for fact in separations if fact.kind is kind and fact.span[0] >= reunited_us}.values()
        ended = [fact for fact in latest if is_recovery(data, fact) and fact.span[1] > left_again.get(fact.node, 0)]
        for facts in group_similar(ended, by_end=True)[: None if kind is FactKind.ABSENT else 1]:
            if link := end_link(LinkRole.RESPONSE, facts):
                yield link
        reunited_us = max((fact.span[1] for fact in ended), default=reunited_us)


def _boot_links(incident: Incident) -> Iterator[AccountLink]:
    """Yield the last boot of each node that has not rejoined the cluster."""
    apart = [fact for fact in incident.troubles if fact.lasts and fact.kind in (FactKind.ABSENT, FactKind.SPLIT)]
    outside = {node for fact in apart for side in (*fact.sides, [fact.node]) for node in side}
    # The link for a node that learnt of its own fencing already mentions its boot.
    outside -= {fact.node for fact in incident.troubles if fact.kind is FactKind.FENCING_NOTIFIED}
    boots = {fact.node: fact for fact in incident.facts if fact.kind is FactKind.BOOTED and fact.node in outside}
    for boot in boots.values():
        statement = describe_start([boot], None)
        yield link_of(LinkRole.RESPONSE, boot.begin, statement, [boot])


def _expired_ban_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the end of a ban that neither a logged clean-up nor the restart of its node explains."""
    restarted = {fact.node for fact in incident.facts if fact.kind in (FactKind.ABSENT, FactKind.FENCED)}
    failures = (fact for fact in incident.troubles if fact.kind is FactKind.FAILED and fact.node not in restarted)
    latest = {(fact.resource, fact.node): fact for fact in failures}
    uncleared = (fact for fact in latest.values() if not facts_following(data, fact, FactKind.CLEANED_UP))
    bans = (ban for fact in uncleared for ban in facts_following(data, fact, FactKind.BANNED))
    ended = (ban for ban in bans if ban.end and ban.end.latest_us)
    expired = [ban for ban in ended if not _may_have_gone_with_resource(data, ban)]
    for facts in group_similar(expired, by_end=True):
        if command := clearing_command(data, facts[0]):
            yield _clearing_link(command, fact_with_id(data, str(facts[0].follows)))
        elif not _ended_with_clean_up(data, facts[0]) and (link := end_link(LinkRole.RESPONSE, facts)):
            yield link


def _may_have_gone_with_resource(data: ClusterData, ban: Fact) -> bool:
    """Say whether a resource was deleted without running again after its ban had ended."""
    name = str(ban.resource)
    if history_of(data).disabled_or_removed(name) != "removed":
        return False
    return all(order_of(run) < ban.span[1] for run in facts_of_resource(data, name, FactKind.RAN)[-1:])


def _ended_with_clean_up(data: ClusterData, ban: Fact) -> bool:
    """Say whether a clean-up of the resource coincides with the end of a ban.  Only one node may have logged it."""
    clean_ups = facts_during(data, (ban.span[1] - CLOCK_SKEW, ban.span[1] + CLOCK_SKEW), FactKind.CLEANED_UP)
    return any(fact.resource == ban.resource and fact.follows for fact in clean_ups)


def _clearing_link(command: Fact, failure: Fact) -> AccountLink:
    """Return the link for the clean-up that ended a ban.  It says whether the failure came back."""
    link = link_of(LinkRole.REPAIR, command.begin, describe_start([command], None), [command])
    if failure.occurrences > 1 and failure.span[1] > order_of(command):
        link = link._replace(statement=statement_of(link.statement.text, [command, failure]))
        return in_vain(link, [str(failure.resource)])
    return link
