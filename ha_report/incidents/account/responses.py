"""The links for what the cluster did: fencing, losing quorum, restarting services, and readmitting nodes.

An *arrival* is the start, move or promotion that ended an outage, and a *part* is one resource of a service.  A link's
`brief` is its short form for a row of `list`.  Only the arrival after which the main service stayed up keeps one.
"""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import START_OF_TIME, logged_about
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LASTING_STATE
from ha_report.common.phrases import abbreviated_list, duration_text, listed
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_following, facts_of, facts_of_resource
from ha_report.facts.effects import FENCING_RESULTS, TRANSFERS, is_recovery
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.facts.specifics import StopCause
from ha_report.history.periods import history_of
from ha_report.incidents.account.commands import clearing_command
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie, end_link, in_vain, link_of, recurrence_link
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident, ServiceOutage, facts_of_outages, of_kind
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
    """Yield the links for the cluster's responses in `incident`, grouped by kind.

    Arrivals are in the order of their log lines, which breaks ties in time.
    """
    yield from _fencing_links(data, incident)
    yield from _quorum_links(incident)
    yield from sorted(_arrival_links(data, incident), key=lambda link: link.statement.sources[:1])
    yield from _return_links(data, incident)
    yield from _boot_links(incident)
    yield from _expired_ban_links(data, incident)


def _arrival_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the links for each service's arrivals in `incident`: the first, the last, and the one that lasted."""
    main_service = incident.main_outage.service if incident.main_outage else None
    transfers_by_outage = {fact.follows: fact for fact in of_kind(incident.facts, *TRANSFERS)}
    for service, outages in grouped(incident.outages, attrgetter("service")).items():
        ended = [outage for outage in outages if outage.end]
        recovery = _recovery_among(outages)
        for outage in ended:
            if outage not in (ended[0], recovery, ended[-1]):
                continue  # the failures in between are counted in their own link
            link = _arrival_link(data, outage, transfers_by_outage, outages[0])
            if link is None:
                continue
            is_outcome = service == main_service and outage is recovery
            other_brief = link.brief if outage is recovery else None
            yield link if is_outcome else link._replace(brief=None, other_brief=other_brief)


def _recovery_among(outages: Sequence[ServiceOutage]) -> ServiceOutage:
    """Return the outage after which a service stayed up, ignoring orderly moves such as a failback."""
    for outage in reversed(outages):
        if not _is_orderly_move(outage):
            return outage
    return outages[0]


def _is_orderly_move(outage: ServiceOutage) -> bool:
    """Say whether `outage` is over, and involved neither a failure nor a lost node."""
    causes = {fact.stop_cause for fact in outage.facts}
    is_orderly = causes <= {StopCause.PLACEMENT, StopCause.DEPENDENCY, StopCause.REQUEST, None}
    return outage.end is not None and is_orderly and not any(fact.follows for fact in outage.facts)


def _fencing_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield a link for the fencings of each node in `incident`, or for the request if no result is on record."""
    answered = set()
    for fact in of_kind(incident.troubles, *FENCING_RESULTS):
        answered.add(fact.node)
        if fact.kind is FactKind.FENCED:
            answered.update(fact.others)  # the node that did the fencing won any race, so a request against it is void
    by_node: dict[str | None, list[Fact]] = {}
    for fact in incident.troubles:
        is_unanswered_request = fact.kind is FactKind.FENCING_REQUESTED and fact.node not in answered
        if fact.kind is FactKind.FENCED or is_unanswered_request:
            by_node.setdefault(fact.node, []).append(fact)
    for facts in by_node.values():
        if len(facts) == 1:
            yield link_of(LinkRole.RESPONSE, facts[0].begin, _fencing_statement(data, incident, facts[0]), facts)
        else:
            yield recurrence_link(LinkRole.RESPONSE, facts, time_formatter(data))


def _fencing_statement(data: ClusterData, incident: Incident, fencing: Fact) -> Statement:
    """Describe `fencing`, adding how long the fencer waited for the node's watchdog if that was logged."""
    statement = describe_start([fencing], None)
    waits = logged_about(data, fencing.node, incident.span[0], order_of(fencing), "fencing-by-watchdog")
    if fencing.kind is not FactKind.FENCED or not waits:
        return statement
    length = duration_text((order_of(fencing) - waits[-1].time_us) / SECOND)
    text = Phrase("{what}, after a wait of {length} for the watchdog", what=statement.text, length=length)
    return statement._replace(text=text, sources=(*statement.sources, *distinct_sources(waits[-1])))


def _quorum_links(incident: Incident) -> Iterator[AccountLink]:
    """Yield a link for each past loss of quorum in `incident` that made nodes stop services."""
    effects = grouped(facts_of_outages(incident.outages), attrgetter("follows"))
    for loss in of_kind(incident.facts, FactKind.NO_QUORUM):
        if loss.lasts or loss.id not in effects:
            continue
        if loss in incident.troubles:
            continue
        statement = describe_start([loss], None)
        names = []
        for stop in of_kind(effects[loss.id], FactKind.DOWN):
            name = str(stop.resource)
            if stop.node in loss.others and name not in names:
                names.append(name)
        if names:
            text = Phrase("{what}, and stopped {resources}", what=statement.text, resources=abbreviated_list(names))
            statement = statement._replace(text=text)
        yield link_of(LinkRole.RESPONSE, loss.begin, statement, [loss])


def _end_us(fact: Fact) -> int:
    return fact.span[1]


def _arrival_link(
    data: ClusterData, outage: ServiceOutage, transfers_by_outage: dict[str | None, Fact], first: ServiceOutage
) -> AccountLink | None:
    """Return the link for the end of `outage`: the promotion, or the start of the part that came up last.

    `transfers_by_outage` maps the id of a resource's outage to the move or restart that ended it.  `first` is the
    service's first outage in the incident, which tells whether the service ended up on another node.

    The result is None if no start is known, or if the instance that a status lists may have run all along.  If a gap in
    the logs hides the real end, the link has no `brief`, and is tied only by its time.
    """
    last = max(of_kind(outage.facts, FactKind.NOT_PROMOTED) or outage.facts, key=_end_us)
    arrival = transfers_by_outage.get(last.id) or run_after(data, last)
    if arrival is None:
        return None
    # The service's state was merely unknown, and a status then lists an instance that may have run all along.
    may_be_old_copy = (
        last.kind is FactKind.UNSEEN and arrival.kind is FactKind.RAN and arrival.begin.earliest_us is None
    )
    if may_be_old_copy:
        return None
    moves = [transfers_by_outage[fact.id] for fact in outage.facts if fact.id in transfers_by_outage]
    arrivals = _arrived_together(data, outage, arrival, moves)
    text = describe_start(_without_early_parts(arrival, moves) or arrivals, None).text
    statement = statement_of(text, list(dict.fromkeys([arrival, *moves, *outage.facts])))
    link = link_of(LinkRole.RESPONSE, displayed_time(arrival), statement, [arrival._replace(resource=outage.service)])
    if any(fact.kind is not FactKind.UNSEEN for fact in outage.facts):
        link = link._replace(downtime=with_planned_stop(data, outage).length)
    if outage.seen_until_us:  # the service may have been back, on any node, long before
        return link._replace(tie=Tie.TIME)
    if _has_changed_node(data, arrival, first):
        arrival = arrival._replace(kind=FactKind.MOVED)
    is_whole_group = arrivals[0].resource not in {fact.resource for fact in outage.facts}
    if is_whole_group:
        return link._replace(brief=response_summary(arrival, [outage.service]))
    names = [str(fact.resource) for fact in arrivals]
    return link._replace(brief=response_summary(arrival, list(dict.fromkeys(names))))


def _has_changed_node(data: ClusterData, arrival: Fact, first: ServiceOutage) -> bool:
    """Say whether `arrival` is a start on another node than the one which the resource left in the outage `first`."""
    if arrival.kind is FactKind.PROMOTED or arrival.resource in multi_node_resources(data):
        return False
    origin = next((fact.node for fact in first.facts if fact.resource == arrival.resource), None)
    return origin not in (None, arrival.node)


def _moves_like(arrival: Fact, moves: Sequence[Fact]) -> list[Fact]:
    """Return the `moves` of the same kind and between the same nodes as `arrival`, sorted by end time."""
    alike = []
    for move in moves:
        has_same_nodes = move.node == arrival.node and move.others == arrival.others
        if move.kind is arrival.kind and has_same_nodes:
            alike.append(move)
    return sorted(alike, key=_end_us)


def _without_early_parts(arrival: Fact, moves: Sequence[Fact]) -> list[Fact] | None:
    """Return the `moves` that came with `arrival`, if other parts had made the same move long before; else None."""
    alike = _moves_like(arrival, moves)
    late = [move for move in alike if _end_us(arrival) - _end_us(move) <= LASTING_STATE]
    return late if len(late) < len(alike) else None


def _arrived_together(data: ClusterData, outage: ServiceOutage, arrival: Fact, moves: Sequence[Fact]) -> list[Fact]:
    """Return the facts that the sentence on `arrival`, which ended `outage`, should name.

    - For a promotion, that is `arrival` alone.
    - If every part of a group came up on that node, it is one fact that names the group: "web-group (ip, apache)", or
      just "web-group" for more than `_MAX_NAMED_PARTS` members.
    - Otherwise it is the `moves` between the same nodes as `arrival`, or `arrival` alone if there are none.
    """
    if arrival.kind is FactKind.PROMOTED:
        return [arrival]
    parts = _moves_like(arrival, moves) or [arrival]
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
    """Say whether all `parts` of the service of `outage` left one node and came up on `node`, perhaps by a detour."""
    by_part = grouped(outage.facts, attrgetter("resource"))
    if outage.service in parts or by_part.keys() != set(parts):
        return False
    former_nodes = {facts[0].node for facts in by_part.values()}
    if len(former_nodes) > 1:
        return False
    for facts in by_part.values():
        run = run_after(data, facts[-1])
        if run is None or run.node != node:
            return False
    return True


def run_after(data: ClusterData, outage: Fact) -> Fact | None:
    """Return the start or promotion that ended the outage of a resource."""
    kind = FactKind.PROMOTED if outage.kind is FactKind.NOT_PROMOTED else FactKind.RAN
    return _runs_by_begin(data, kind).get((outage.resource, outage.end))


@per_cluster
def _runs_by_begin(data: ClusterData, kind: FactKind) -> dict[tuple[str | None, Bounds | None], Fact]:
    return {(run.resource, run.begin): run for run in facts_of(data, kind)}


def _return_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the links for the ends of the separations in `incident`: absences, splits, broken links and lost pings.

    The kinds are taken in that order.  A separation that may have begun before the end of one of an earlier kind is
    left out: if a node has rejoined, the end of the split goes without saying.  Each node's last return gets a link,
    and each other kind at most one.  A return does not count if the node then learnt of its own fencing, and so left
    again.
    """
    separations = of_kind(incident.facts, *_SEPARATIONS)
    if not separations:
        return
    left_again_us = {fact.node: fact.span[0] for fact in of_kind(incident.troubles, FactKind.FENCING_NOTIFIED)}
    reunited_us = START_OF_TIME
    for kind in _SEPARATIONS:
        ended = []
        for fact in _last_of_each_node(of_kind(separations, kind), reunited_us):
            has_stayed = fact.span[1] > left_again_us.get(fact.node, 0)
            if is_recovery(data, fact) and has_stayed:
                ended.append(fact)
        groups = group_similar(ended, by_end=True)
        if kind is not FactKind.ABSENT:
            groups = groups[:1]
        for facts in groups:
            link = end_link(LinkRole.RESPONSE, facts)
            if link:
                yield link
        reunited_us = max(map(_end_us, ended), default=reunited_us)


def _last_of_each_node(facts: Sequence[Fact], since_us: int) -> list[Fact]:
    """Return the last of `facts` for each node, among those that cannot have begun before `since_us`."""
    latest = {}
    for fact in facts:
        began_us = fact.span[0]
        if began_us >= since_us:
            latest[fact.node] = fact
    return list(latest.values())


def _boot_links(incident: Incident) -> Iterator[AccountLink]:
    """Yield the last boot of each node that has not rejoined the cluster."""
    outside: set[str | None] = set()
    for fact in of_kind(incident.troubles, FactKind.ABSENT, FactKind.SPLIT):
        if fact.lasts:
            outside.add(fact.node)
            outside.update(*fact.sides)
    # The link for a node that learnt of its own fencing already mentions its boot.
    outside -= {fact.node for fact in of_kind(incident.troubles, FactKind.FENCING_NOTIFIED)}
    last_boots = {fact.node: fact for fact in of_kind(incident.facts, FactKind.BOOTED)}
    for node, boot in last_boots.items():
        if node in outside:
            yield link_of(LinkRole.RESPONSE, boot.begin, describe_start([boot], None), [boot])


def _expired_ban_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield links for the bans that ended in `incident` without a logged clean-up or a restart of the node.

    If a typed command explains the end, the link is for that command.
    """
    for bans in group_similar(sorted(_expired_bans(data, incident), key=_end_us), by_end=True):
        command = clearing_command(data, bans[0])
        if command:
            yield _clearing_link(command, fact_with_id(data, str(bans[0].follows)))
        elif not _ended_with_clean_up(data, bans[0]):
            link = end_link(LinkRole.RESPONSE, bans)
            if link:
                yield link


def _expired_bans(data: ClusterData, incident: Incident) -> Iterator[Fact]:
    """Yield the ended bans for failures in `incident`, unless a clean-up or a node's restart explains the end."""
    restarted = {fact.node for fact in of_kind(incident.facts, FactKind.ABSENT, FactKind.FENCED)}
    last_failures = {(fact.resource, fact.node): fact for fact in of_kind(incident.troubles, FactKind.FAILED)}
    for failure in last_failures.values():
        if failure.node in restarted or facts_following(data, failure, FactKind.CLEANED_UP):
            continue
        bans = facts_following(data, failure, FactKind.BANNED)
        # A fatal error bans a resource from all nodes as well as from its own, and one clean-up ends both.
        ends_everywhere = {ban.end for ban in bans if ban.node is None}
        for ban in bans:
            has_ended = ban.end and ban.end.latest_us
            if ban.node is not None and ban.end in ends_everywhere:
                continue
            if has_ended and not _may_have_gone_with_resource(data, ban):
                yield ban


def _may_have_gone_with_resource(data: ClusterData, ban: Fact) -> bool:
    """Say whether the resource of `ban` was deleted without running again after the ban ended."""
    name = str(ban.resource)
    if history_of(data).disabled_or_removed(name) != "removed":
        return False
    runs = facts_of_resource(data, name, FactKind.RAN)
    return not runs or order_of(runs[-1]) < ban.span[1]


def _ended_with_clean_up(data: ClusterData, ban: Fact) -> bool:
    """Say whether a clean-up of the resource, perhaps logged by only one node, coincides with the end of `ban`."""
    clean_ups = facts_during(data, (ban.span[1] - CLOCK_SKEW, ban.span[1] + CLOCK_SKEW), FactKind.CLEANED_UP)
    return any(fact.resource == ban.resource and fact.follows for fact in clean_ups)


def _clearing_link(command: Fact, failure: Fact) -> AccountLink:
    """Return the link for the clean-up `command` that ended a ban, noting whether `failure` came back."""
    link = link_of(LinkRole.REPAIR, command.begin, describe_start([command], None), [command])
    if failure.occurrences > 1 and failure.span[1] > order_of(command):
        link = link._replace(statement=statement_of(link.statement.text, [command, failure]))
        return in_vain(link, [str(failure.resource)])
    return link
