"""The links for what went wrong: the fault, and the later troubles as obstacles or aftermath.

The *onset* is the first trouble together with the other *signs* of the same fault, such as a broken link and the split
that it caused.  It gets one link.  Each later trouble gets its role from `trouble_roles.py`.  A trouble's *owner* is
the finding that explains it.
"""

from collections.abc import Collection, Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, CLOCK_SKEW, SETTLED
from ha_report.common.phrases import listed
from ha_report.common.time_bounds import Bounds, at, is_later
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.facts.effects import FENCING_RESULTS
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.facts.specifics import FencingRequester, Operation
from ha_report.incidents.account.fault import (
    can_explain,
    cause_key,
    explanatory_findings,
    fault_finding,
    is_fencing,
    onset_of,
)
from ha_report.incidents.account.model import (
    AccountLink,
    ExplainedLink,
    LinkRole,
    explained_by,
    link_of,
    recurrence_link,
)
from ha_report.incidents.account.trouble_roles import TroubleRoles, silent_nodes
from ha_report.incidents.model import Incident, ServiceOutage, of_kind
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.failure_reasons import with_fatal_signal
from ha_report.wording.statements import Statement, describe_recurrence, describe_start, group_similar, statement_of
from ha_report.wording.times import time_formatter

_IMPLIED_ABSENCES = (Onset.FENCED, Onset.UNKNOWN, Onset.LEFT)


def trouble_links(data: ClusterData, incident: Incident, findings: Sequence[Finding]) -> Iterator[ExplainedLink]:
    """Yield the link for the fault of `incident`, then the links for the other troubles.

    Repeats share a link, and each cause is attached only to the first link that it explains.
    """
    explanatory = explanatory_findings(findings)
    fault = fault_finding(data, incident, findings)
    onset = onset_of(data, incident)
    owners = _findings_by_trouble(incident, explanatory)

    def repeat_key(fact: Fact) -> tuple[object, ...]:
        owner = owners.get(fact.id)
        peers = fact.others if fact.kind is FactKind.LINK_DOWN else ()
        return fact.kind, fact.resource or fact.node, peers, fact.initial_specifics, owner and cause_key(owner)

    # A fence device may have failed before the fault.  Its cause is told with the fencing that it then prevents.
    earlier = incident.troubles[: incident.troubles.index(onset[0])] if onset else ()
    later = [fact for fact in _later_troubles(incident, onset) if fact not in earlier]
    groups = grouped(_without_lesser_signs(later), repeat_key)
    if onset:
        repeats = groups.pop(repeat_key(onset[0]), [])
        yield explained_by(_with_unnoticed_time(data, incident, _fault_link(data, onset, repeats, fault)), fault)
    else:
        yield explained_by(stop_link(incident, LinkRole.FAULT), fault)
    named_causes = {cause_key(fault)} if fault else set()
    for link in _later_links(data, incident, list(groups.values())):
        finding = owners.get(link.statement.facts[0])
        if finding is None or cause_key(finding) in named_causes:
            yield ExplainedLink(link)
        else:
            named_causes.add(cause_key(finding))
            yield explained_by(link._replace(holds=link.holds or bool(finding.claim.outages)), finding)
    # A finding that no link has taken gets a link of its own, if it is the best one or keeps something down.
    for finding in explanatory:
        if cause_key(finding) in named_causes:
            continue
        is_important = finding is explanatory[0] or finding.claim.outages
        if is_important and not _explains_onset(finding, onset):
            named_causes.add(cause_key(finding))
            yield explained_by(_finding_link(incident, finding), finding)


def _explains_onset(finding: Finding, onset: Sequence[Fact]) -> bool:
    """Say whether a finding is another explanation of the first trouble, whose link already has a cause."""
    return bool(onset) and onset[0].id in finding.claim.facts and can_explain(finding, onset[0])


def double_run_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the times at which resources ran on two nodes as a result of the fault."""
    runs = filter(_is_past_double_run, incident.troubles[1:])
    repeats = grouped(runs, attrgetter("resource", "node", "others"))
    for facts in _with_similar_joined(list(repeats.values())):
        is_repeated = len(facts) > 1 and facts[0].resource == facts[1].resource
        describe = describe_recurrence if is_repeated else describe_start
        statement = describe(facts, time_formatter(data))
        yield link_of(LinkRole.AFTERMATH, facts[0].begin, statement, facts)._replace(states_time=True)


def _is_past_double_run(trouble: Fact) -> bool:
    """Say whether `trouble` is a resource that ran on two nodes at once, and no longer does."""
    return trouble.kind is FactKind.RAN_TWICE and not trouble.lasts


def _findings_by_trouble(incident: Incident, findings: Sequence[Finding]) -> dict[str, Finding]:
    """Map the id of each trouble of `incident` to the first of `findings` that explains that trouble."""
    troubles = {fact.id: fact for fact in incident.troubles}
    if len(troubles) == 1:
        return {}  # it is the fault
    owners = {}
    for finding in findings:
        for fact_id in finding.claim.facts:
            is_unexplained_trouble = fact_id in troubles and fact_id not in owners
            if is_unexplained_trouble and can_explain(finding, troubles[fact_id]):
                owners[fact_id] = finding
    return owners


def _later_troubles(incident: Incident, onset: Sequence[Fact]) -> Iterator[Fact]:
    """Yield the troubles of `incident` that need a link here, besides the one for `onset`.

    Fencings and past double runs are left out, as they get their links elsewhere.  So are the absences that
    `_is_implied_absence` accepts, and the silence of a fenced node within SETTLED of a failed stop there, which is only
    that node being reset.
    """
    fenced = {fact.node for fact in of_kind(incident.troubles, FactKind.FENCED, FactKind.FENCING_NOTIFIED)}
    first = set(ids_of(*onset))
    failed_stops_us: dict[str | None, int] = {}
    for fact in incident.troubles:
        if fact.operation is Operation.STOP:
            failed_stops_us[fact.node] = order_of(fact)
        fenced_nodes = fenced.intersection(silent_nodes(fact))
        is_reset = any(order_of(fact) - failed_stops_us.get(node, 0) <= SETTLED for node in fenced_nodes)
        is_implied = is_reset or _is_implied_absence(fact, fenced)
        has_other_link = fact.id in first or _has_link_as_consequence(fact)
        if not (is_implied or has_other_link):
            yield fact


def _is_implied_absence(trouble: Fact, fenced: Collection[str | None]) -> bool:
    """Say whether `trouble` is a node merely found to be away, or one of the `fenced` nodes leaving the cluster."""
    left_when_fenced = trouble.onset is Onset.LEFT and trouble.node in fenced
    return left_when_fenced or trouble.onset is Onset.UNKNOWN


def _has_link_as_consequence(trouble: Fact) -> bool:
    return is_fencing(trouble) or _is_past_double_run(trouble)


def _without_lesser_signs(troubles: Sequence[Fact]) -> Sequence[Fact]:
    """Leave out the broken links that a simultaneous split already implies."""
    splits = of_kind(troubles, FactKind.SPLIT)
    if not splits:
        return troubles
    index = TimeIndex(splits, lambda split: (order_of(split) - CLOCK_SKEW, order_of(split) + CLOCK_SKEW))
    kept = []
    for fact in troubles:
        is_implied = fact.kind is FactKind.LINK_DOWN and index.overlapping(order_of(fact), order_of(fact))
        if not is_implied:
            kept.append(fact)
    return kept


def _later_links(data: ClusterData, incident: Incident, groups: Sequence[list[Fact]]) -> list[AccountLink]:
    if not groups:
        return []
    roles = TroubleRoles(data, incident)
    return [_trouble_link(data, roles.of(facts[0]), facts) for facts in _with_similar_joined(groups)]


def links_for_failures(data: ClusterData, failures: Sequence[Fact]) -> list[AccountLink]:
    """Return links for `failures` of any incidents.  Repeats share a link, as do simultaneous similar failures."""
    repeats = grouped(failures, attrgetter("resource", "node", "initial_specifics"))
    return [_trouble_link(data, LinkRole.FAULT, facts) for facts in _with_similar_joined(list(repeats.values()))]


def _with_similar_joined(groups: Sequence[list[Fact]]) -> list[list[Fact]]:
    """Return `groups`, merging the single troubles that hit several resources or nodes at once."""
    singles = []
    repeated = []
    for group in groups:
        if len(group) == 1:
            singles.append(group[0])
        else:
            repeated.append(group)
    return sorted([*group_similar(singles), *repeated], key=lambda group: order_of(group[0]))


def _fault_link(
    data: ClusterData, onset: Sequence[Fact], repeats: Sequence[Fact], finding: Finding | None
) -> AccountLink:
    """Return the one link for `onset`: the first trouble and the other signs of the same fault.

    `repeats` are later occurrences of the first trouble, and `finding` explains the fault.  The text begins with the
    first trouble and its repeats.  For a fencing, it begins with the result instead, unless a program other than the
    cluster asked for that fencing.  Up to two kinds of sentences follow:

    - another failure or dead daemon in `onset`, if that is the one that `finding` is about;
    - the gravest other sign, such as a lost node.  If the first trouble is a broken link, this sign replaces it.
    """
    results = of_kind(onset, *FENCING_RESULTS)
    shows_results = results and not _is_request_of_client(onset[0])
    first, *signs = group_similar(results if shows_results else onset)
    if first[0].onset is Onset.ABRUPT:  # they went down together, even if only some have come back
        first = [fact for fact in onset if fact.onset is Onset.ABRUPT]
    link = _trouble_link(data, LinkRole.FAULT, [first[0], *repeats] if repeats else first)
    text = link.statement.text
    if len(first) == 1 and not repeats:
        text = with_fatal_signal(data, text, first[0])
    if first[0].kind is FactKind.PING_LOST and not repeats:
        nodes = sorted({str(fact.node) for fact in of_kind(onset, FactKind.PING_LOST)})
        if len(nodes) > 1:
            text = Phrase("{nodes} lost their connection to the ping target", nodes=listed(nodes))
    mentioned = _signs_named_by(finding, first[0], signs)
    gravest = _gravest_sign(first[0], signs)
    if gravest and first[0].kind is FactKind.LINK_DOWN:  # the loss of contact implies the broken link
        text = describe_start(gravest, None).text
    elif gravest:
        mentioned.append(gravest)
    for facts in mentioned:
        text = Phrase.joined([Phrase("{sentence}.", sentence=text), describe_start(facts, time_formatter(data)).text])
    statement = link.statement._replace(text=text, facts=ids_of(*first, *onset, *repeats))
    row_text = link.row_text if text is link.statement.text else None
    return link._replace(statement=statement, row_text=row_text)


def _signs_named_by(finding: Finding | None, first: Fact, signs: Sequence[list[Fact]]) -> list[list[Fact]]:
    """Return the further failure, or death of a daemon, that the finding's title is about."""
    if finding is None or first.kind not in (FactKind.FAILED, FactKind.DAEMON_DIED):
        return []
    titled = finding.claim.facts[:1]
    alike = [facts for facts in signs if facts[0].kind is first.kind]
    return [facts for facts in alike if facts[0].id in titled]


def _gravest_sign(first: Fact, signs: Sequence[list[Fact]]) -> list[Fact] | None:
    """Return the last group in `signs` that tells more than the trouble `first`, or None.

    Broken links, troubles of the same kind as `first`, and the absences in `_IMPLIED_ABSENCES` tell nothing more.
    """
    for facts in reversed(signs):
        sign = facts[0]
        if sign.kind not in (FactKind.LINK_DOWN, first.kind) and sign.onset not in _IMPLIED_ABSENCES:
            return facts
    return None


def _is_request_of_client(fact: Fact) -> bool:
    """Say whether a program other than the cluster, such as stonith_admin or dlm_controld, asked for a fencing."""
    return isinstance(fact.specifics, FencingRequester) and bool(fact.specifics.client)


def _with_unnoticed_time(data: ClusterData, incident: Incident, link: AccountLink) -> AccountLink:
    """Return `link`, a failed monitor, adding when the resource was already down if that was much earlier."""
    if not incident.outages:
        return link
    check = incident.troubles[0]
    outage = incident.outages[0].facts[0]
    if outage.kind is not FactKind.DOWN:
        return link
    was_found_by_monitor = outage.follows == check.id and check.operation is Operation.MONITOR
    if not was_found_by_monitor:
        return link
    if len(link.statement.facts) > 1 or not is_later(check.time_us, order_of(outage) + APPROXIMATE_TIME):
        return link
    time = time_formatter(data)(order_of(outage))
    text = Phrase("{what}; it was already down at {time}", what=link.statement.text, time=time)
    return link._replace(statement=statement_of(text, [check, outage]), row_text=None)


def stop_link(incident: Incident, role: LinkRole) -> AccountLink:
    """Return a link in `role` for the first outage of an `incident` in which nothing failed."""
    # A resource that was deleted has stopped, but has no outage.
    stop: ServiceOutage | Incident = incident.outages[0] if incident.outages else incident
    # The link tells no length of a stop.  An unseen period keeps its end, after which the state is known again.
    beginnings = (fact if fact.kind is FactKind.UNSEEN else fact._replace(end=None) for fact in stop.facts)
    stopped = group_similar(beginnings)[0]
    return link_of(role, stop.begin, describe_start(stopped, None), stopped)


def _trouble_link(data: ClusterData, role: LinkRole, facts: Sequence[Fact]) -> AccountLink:
    """Return one link in `role` for `facts`: the repeats of one trouble, or similar troubles at the same time."""
    first = facts[0]
    has_one_subject = len({fact.resource or fact.node for fact in facts}) == 1
    has_several_times = len(facts) > 1 or first.occurrences > 1
    if has_one_subject and has_several_times:
        return recurrence_link(role, facts, time_formatter(data))._replace(holds=facts[-1].lasts)
    return link_of(role, first.begin, describe_start(facts, None), facts)._replace(holds=facts[-1].lasts)


def _finding_link(incident: Incident, finding: Finding) -> AccountLink:
    """Return the link for a `finding` of `incident` that explains no single trouble, such as a refused start.

    It is an obstacle if the finding keeps a resource down, or is about fencing or a resource that is held back;
    otherwise it is aftermath.  It has a time only if it no longer holds, and did not precede the incident.
    """
    claim = finding.claim
    # A finding without an end, such as a logged error, still holds only if the incident goes on or it keeps a service down.
    holds = claim.over_us is None and (incident.lasts or bool(claim.outages))
    is_obstacle = bool(claim.outages) or claim.topic in (Topic.HELD_BACK, Topic.FENCING)
    time = Bounds()
    if finding.time and not holds:
        time_us = microseconds(finding.time)
        if time_us >= incident.span[0]:
            time = at(time_us)
    sources = tuple(Source(line.file, line.line) for line in finding.evidence[:1])
    fact_ids = (*claim.facts, *claim.stated) or ids_of(*incident.facts[:1])
    statement = Statement(Phrase.joined([finding.title]), fact_ids, sources)
    role = LinkRole.OBSTACLE if is_obstacle else LinkRole.AFTERMATH
    return AccountLink(role, time, statement, node=finding.node, holds=holds)
