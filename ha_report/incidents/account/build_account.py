"""Puts the links of an incident together, each once and in order.

Other modules of this package make the links of each role: trigger, fault, later troubles, repairs, and the
*consequences* (what the cluster did, and what still holds).  These sources overlap: a ban can be both an obstacle and a
state at the end.  Most functions here decide which of two such links stays.
"""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.changes import CONSTRAINT
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.time_tolerances import CLOCK_SKEW, PROPAGATION_DELAY, ROUNDING, SLOW_COMMAND
from ha_report.common.time_bounds import Bounds, at, is_later, is_same_or_later, last_of
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.account.circumstances import Circumstances
from ha_report.incidents.account.commands import leaving_command
from ha_report.incidents.account.consequences import consequences_of
from ha_report.incidents.account.delays import recorded_delays
from ha_report.incidents.account.faulty_changes import broke_only_restart, faulty_change
from ha_report.incidents.account.hindrances import hindrances_of, planned_stop_of
from ha_report.incidents.account.interventions import deletion_links, is_uncorrected, repair_links, trigger_links
from ha_report.incidents.account.later_troubles import with_setback_marked
from ha_report.incidents.account.model import (
    AccountLink,
    ExplainedLink,
    IncidentAccount,
    LinkRole,
    link_of,
    position_of,
    recurrence_link,
)
from ha_report.incidents.account.recovery import recovery_of, response_of
from ha_report.incidents.account.trouble_links import stop_link, trouble_links
from ha_report.incidents.course import with_trigger
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.holds.changes_behind import change_at
from ha_report.incidents.model import Incident
from ha_report.incidents.outage_phases import maintenance_before, noticed_trouble
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_start, statement_of
from ha_report.wording.times import time_formatter, when_phrase


def account_of(
    data: ClusterData, incident: Incident, findings: Sequence[Finding], course: RecoveryCourse
) -> IncidentAccount:
    """Return the account of `incident`, explained by `findings`.  An account of planned work has no fault."""
    if incident.is_planned:
        opening = list(trigger_links(data, incident, None)) or [stop_link(incident, LinkRole.RESPONSE)]
        links = *opening, *consequences_of(data, incident).links
        work = IncidentAccount(tuple(map(ExplainedLink, links)))
        return work._replace(response=response_of(data, work))
    fault, *troubles = trouble_links(data, incident, findings)
    triggers = sorted(_with_new_facts(trigger_links(data, incident, fault.finding), []), key=position_of)
    repairs = list(_with_new_facts(repair_links(data, incident, course, findings), triggers))
    repairs += list(deletion_links(data, incident, repairs))
    obstacles = list(_obstacle_links(data, incident, course, [fault, *troubles]))
    consequences = list(_consequence_links(data, incident, fault.link, repairs))
    if obstacles and incident.lasts:  # these also say who put a node in standby
        consequences = [link for link in consequences if link.kind not in (FactKind.STANDBY, FactKind.MAINTENANCE)]
    listed = [*triggers, *_covering_obstacles(consequences, obstacles)]
    consequences = [_as_obstacle(link, obstacles) for link in consequences]
    others = [*_maintenance_links(data, incident), *_with_new_facts(obstacles, listed), *repairs, *consequences]
    later = sorted([*troubles, *map(ExplainedLink, others)], key=lambda each: _position_among(others, each.link))
    changed_us = _first_change_us(triggers)
    if changed_us:
        course = with_trigger(data, incident, course, changed_us)
    if course.phases:
        course = course._replace(delays=tuple(recorded_delays(data, incident)))
    chain = _with_restated_marked([*map(ExplainedLink, triggers), fault, *later])
    account = with_setback_marked(IncidentAccount(tuple(chain), course, is_uncorrected(data, incident)))
    account = account._replace(response=response_of(data, account))
    account = account._replace(recovery=recovery_of(data, incident, account))
    return account._replace(circumstances=_circumstances(data, incident, account))


def _circumstances(data: ClusterData, incident: Incident, account: IncidentAccount) -> Circumstances:
    """Return the faulty change and the hindrances of `incident`, or the planned stop that met a missing spare."""
    change = faulty_change(data, incident, account)
    hindrances = hindrances_of(data, incident, account, follows_change=change is not None)
    lacked_spare = any(each.is_of_spare for each in hindrances)
    if lacked_spare and (stop := planned_stop_of(data, incident, account)):
        return Circumstances(None, hindrances, stop)
    if change and broke_only_restart(account, change, hindrances):
        change = change._replace(broke_restart=True)
    return Circumstances(change, hindrances)


def _consequence_links(
    data: ClusterData, incident: Incident, fault: AccountLink, repairs: Sequence[AccountLink]
) -> Iterator[AccountLink]:
    """Yield the consequences of `incident`, omitting any that precede `fault`, or repeat `fault` or `repairs`."""
    for consequence in consequences_of(data, incident).links:
        if _repeats_fault_or_repair(consequence, fault, repairs):
            continue
        link = _without_fault(data, consequence, fault)
        if not _precedes(link, fault):
            yield link


def _covering_obstacles(consequences: Sequence[AccountLink], obstacles: Sequence[AccountLink]) -> Iterator[AccountLink]:
    """Yield the `consequences` that make one of `obstacles` on the same facts redundant.

    These are losses of quorum, and states other than outages that still hold.  A ban counts only if an obstacle still
    holds.  Otherwise the ban gets two links: one for having delayed the recovery, and one for being left in place.
    """
    is_still_blocked = any(link.holds for link in obstacles)
    for link in consequences:
        if link.kind is FactKind.BANNED and not is_still_blocked:
            continue
        is_lasting_state = link.holds and link.kind not in OUTAGES
        if is_lasting_state or link.kind is FactKind.NO_QUORUM:
            yield link


def _first_change_us(triggers: Sequence[AccountLink]) -> int | None:
    """Return the earliest possible time of the first change among `triggers`; None without one."""
    for link in triggers:
        if link.kind is FactKind.CHANGED:
            return link.time.earliest_us
    return None


def _with_restated_marked(chain: Sequence[ExplainedLink]) -> Iterator[ExplainedLink]:
    """Yield `chain`, marking as restated each final state whose beginning also has a link."""
    begun: set[str] = set()
    for link, _ in chain:
        if _shows_beginning(link):
            begun.update(link.statement.facts)
    for link, finding in chain:
        is_restated = _is_mere_final_state(link, finding) and begun.issuperset(link.statement.facts)
        yield ExplainedLink(link._replace(is_restated=True) if is_restated else link, finding)


def _shows_beginning(link: AccountLink) -> bool:
    """Say whether a link is the fault, or dates a trouble that is not over, such as the loss of a second node."""
    is_dated_and_lasting = link.holds and bool(link.time.time_us)
    return is_dated_and_lasting or link.role is LinkRole.FAULT


def _is_mere_final_state(link: AccountLink, finding: Finding | None) -> bool:
    """Say whether a link only says how things stand at the end, such as that a node is still offline."""
    if link.time.time_us is not None or link.role is LinkRole.FAULT:
        return False
    is_reason_of_scheduler = link.role is LinkRole.OBSTACLE and link.is_outage
    return finding is None and not is_reason_of_scheduler


def _position_among(others: Sequence[AccountLink], link: AccountLink) -> tuple[int, int]:
    """Return the sort key of `link`, placing a node's return or exit after the node's fencing among `others`.

    Another node may have logged the fencing a moment later.
    """
    time_us, rank = position_of(link)
    is_return = link.kind is FactKind.ABSENT and link.role is LinkRole.RESPONSE
    if link.kind is FactKind.FENCING_NOTIFIED or is_return:
        for other in others:
            if other.kind is not FactKind.FENCED or other.node != link.node:
                continue
            fenced_us, _ = position_of(other)
            if 0 < fenced_us - time_us <= PROPAGATION_DELAY:
                return fenced_us + 1, rank
    return time_us, rank


def _precedes(link: AccountLink, fault: AccountLink) -> bool:
    """Say whether a link is surely older than the fault, as is a move that was complete before anything failed."""
    return link.time.latest_us is not None and is_later(fault.time.earliest_us, link.time.latest_us + CLOCK_SKEW)


def _with_new_facts(links: Iterable[AccountLink], listed: Iterable[AccountLink]) -> Iterator[AccountLink]:
    """Yield the `links` that add a fact or other news to `listed`, and to the links yielded before."""
    facts: set[str] = set()
    for link in listed:
        facts.update(link.statement.facts)
    for link in links:
        # A known fact can still bring news: the end of a standby, or one more of the scheduler's reasons for an outage.
        adds_something = link.kind in OUTAGES or link.is_about_end or not facts.issuperset(link.statement.facts)
        if adds_something:
            facts.update(link.statement.facts)
            yield link


def _repeats_fault_or_repair(consequence: AccountLink, fault: AccountLink, repairs: Sequence[AccountLink]) -> bool:
    """Say whether `consequence` repeats `fault`, as an unexplained fencing does, or one of `repairs`."""
    first = consequence.statement.facts[0]
    if consequence.kind in (FactKind.FENCED, FactKind.FENCING_REQUESTED):
        return set(consequence.statement.facts).issubset(fault.statement.facts)
    if consequence.kind is FactKind.BANNED and consequence.is_about_end:
        for repair in repairs:
            ended_outage = repair.is_decisive and repair.role is LinkRole.REPAIR
            if ended_outage and repair.time.is_near(consequence.time, CLOCK_SKEW):
                return True
    return any(first in link.statement.facts for link in repairs)


def _without_fault(data: ClusterData, consequence: AccountLink, fault: AccountLink) -> AccountLink:
    """Return `consequence`, a node's repeated fencings, without the first fencing if that one is `fault`."""
    ids = consequence.statement.facts
    if not (consequence.kind is fault.kind is FactKind.FENCED and ids[0] in fault.statement.facts):
        return consequence
    later = [fact_with_id(data, each) for each in ids if each not in fault.statement.facts]
    if len(later) > 1:
        return recurrence_link(consequence.role, later, time_formatter(data))
    return link_of(consequence.role, later[0].begin, describe_start(later, None), later)


def _as_obstacle(consequence: AccountLink, obstacles: Sequence[AccountLink]) -> AccountLink:
    """Return `consequence` in the role of an obstacle, if that is a loss of quorum listed in `obstacles`.

    The loss then appears only once, at its own time.
    """
    is_obstacle = any(link.statement.facts == consequence.statement.facts for link in obstacles)
    if is_obstacle and consequence.kind is FactKind.NO_QUORUM:
        return consequence._replace(role=LinkRole.OBSTACLE)
    return consequence


def _maintenance_links(data: ClusterData, incident: Incident) -> Iterator[AccountLink]:
    """Yield the maintenance mode that kept the cluster from noticing the failure."""
    outage = incident.main_outage
    if outage is None:
        return
    failure = noticed_trouble(incident, outage)
    if failure is None:
        return
    maintenance = maintenance_before(data, failure, outage)
    if maintenance is None:
        return
    clock, end_us = time_formatter(data), maintenance.span[1]
    text = Phrase("Maintenance mode had suspended the health checks until {time}", time=clock(end_us))
    facts = [maintenance]
    change = change_at(data, end_us)
    if change:
        text = Phrase("{what} ({why})", what=text, why=describe_start([change], None).text)
        facts.append(change)
    yield link_of(LinkRole.OBSTACLE, failure.begin, statement_of(text, facts), [maintenance])._replace(states_time=True)


def _obstacle_links(
    data: ClusterData, incident: Incident, course: RecoveryCourse, troubles: Sequence[ExplainedLink]
) -> Iterator[AccountLink]:
    """Yield why the main service had nowhere to run, unless a finding or a trouble of `incident` already says so.

    The reasons come from `course`.  `troubles` are the links made so far, beginning with the fault.

    - While the service is still down, a link has no time, unless it is about a change made after the fault.
    - For a past outage, a link is dated when the service became stranded, but not before the fault.  A constraint from
      before that time is introduced with "An earlier change still applied", and a ban for an earlier failure gives the
      time of that failure.
    """
    if any(map(_explains_outage, troubles)):
        return
    main = incident.main_outage
    holds = main is not None and main.end is None
    time = Bounds() if holds else at(last_of(course.stranded.time_us, troubles[0].link.time.time_us))
    fault_us = troubles[0].link.time.time_us or END_OF_TIME
    lost = {fact.id for fact in incident.troubles}
    for statement in course.obstacles:
        if lost.issuperset(statement.facts):
            continue
        fact = fact_with_id(data, statement.facts[0])
        link = link_of(LinkRole.OBSTACLE, time, statement, [fact])
        if fact.kind in OUTAGES or fact.kind is FactKind.CHANGED:
            link = link._replace(node=None)
        is_change_after_fault = fact.kind is FactKind.CHANGED and is_later(fact.time_us, fault_us)
        if holds and is_change_after_fault:  # it is an event of the incident, and not only a state at its end
            link = link._replace(time=fact.begin, row_text=describe_start([fact], None).text)
        if not holds:
            link = _without_repeated_time(_past_obstacle_link(data, link, fact, fault_us), fact)
            if _is_earlier_constraint(fact, link, ROUNDING if incident.troubles else SLOW_COMMAND):
                text = Phrase("An earlier change still applied: {what}", what=statement.text)
                link = link._replace(statement=statement._replace(text=text))
            elif fact.ban_cause is BanCause.FAILURES and is_later(link.time.time_us, order_of(fact) + SLOW_COMMAND):
                link = link._replace(statement=statement._replace(text=_earlier_ban_text(data, fact)))
        yield link._replace(holds=holds, states_time=True)


def _earlier_ban_text(data: ClusterData, ban: Fact) -> Phrase:
    """Return the sentence on a `ban` for a failure, for a row that has the time of a later outage."""
    failure = fact_with_id(data, ban.follows) if ban.follows else ban
    return Phrase(
        "{resource} was still banned from {node} for a failure {when|}",
        resource=ban.resource,
        node=ban.node,
        when=when_phrase(failure.begin, time_formatter(data)),
    )


def _explains_outage(explained: ExplainedLink) -> bool:
    """Say whether `explained` is a link on an outage, or on a finding alone, whose finding keeps something down."""
    link, finding = explained
    if finding is None or not finding.claim.outages:
        return False
    return link.kind in (None, *OUTAGES)


def _without_repeated_time(link: AccountLink, obstacle: Fact) -> AccountLink:
    """Return `link` with a row text that omits the time, if the hold `obstacle` began in the link's own second."""
    if obstacle.kind is not FactKind.HELD or link.statement.facts != (obstacle.id,):
        return link
    time_us = link.time.time_us
    if time_us is None or obstacle.time_us is None:
        return link
    if time_us // SECOND != obstacle.time_us // SECOND:
        return link
    return link._replace(row_text=describe_start([obstacle], None).text)


def _is_earlier_constraint(obstacle: Fact, link: AccountLink, margin_us: int) -> bool:
    """Say whether `obstacle` is a constraint created over `margin_us` before `link`, when the service got stuck."""
    is_constraint = obstacle.change_kind == CONSTRAINT or obstacle.constraint is not None
    if not is_constraint or obstacle.begin.earliest_us is None:
        return False
    return is_later(link.time.time_us, order_of(obstacle) + margin_us)


def _past_obstacle_link(data: ClusterData, link: AccountLink, obstacle: Fact, fault_us: int) -> AccountLink:
    """Return `link` on a past `obstacle`, with a later time if the obstacle arose only during the outage.

    A ban since the fault at `fault_us` is dated by its beginning, or by the failure behind it if that is later.  Any
    other obstacle is dated by its beginning if that came after the time of `link`.  The link on an absence also gets
    the command that made the node leave.  A reason of the scheduler, whose fact is the outage itself, is unchanged.
    """
    if obstacle.kind in OUTAGES:
        return link
    if obstacle.kind is FactKind.BANNED and is_same_or_later(obstacle.time_us, fault_us):
        failed_us = fact_with_id(data, obstacle.follows).time_us if obstacle.follows else None
        return link._replace(time=at(last_of(obstacle.time_us, failed_us)))
    stranded_us = link.time.time_us or END_OF_TIME
    if is_later(obstacle.begin.earliest_us, stranded_us):
        link = link._replace(time=obstacle.begin)
    if obstacle.kind is not FactKind.ABSENT:
        return link
    command = leaving_command(data, obstacle)
    if command:
        why = describe_start([command], time_formatter(data)).text
        text = Phrase("{what} ({why})", what=link.statement.text, why=why)
        link = link._replace(statement=statement_of(text, [obstacle, command]))
    return link
