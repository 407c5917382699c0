"""Decides whether people or the cluster ended an incident.  Without a record of either, it says nothing.

The *main service* is the one with the incident's main outage.  Its *arrival* is the link in which it came back, and is
the only link that has a `brief`.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import FENCING_RESULTS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import StopCause
from ha_report.facts.unwatched_stops import lines_of_restarts_by_hand
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole, Recovery, Tie
from ha_report.incidents.action_targets import can_have_repaired
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.model import Incident, of_kind
from ha_report.incidents.recorded_reasons import aborting_failure

_FENCING_KINDS = (*FENCING_RESULTS, FactKind.FENCING_REQUESTED, FactKind.ABSENT)
_FAULTS = (StopCause.FAILURE, StopCause.LOST_NODE, StopCause.NO_QUORUM)


def response_of(data: ClusterData, account: IncidentAccount) -> str:
    """Say in a few words which nodes the cluster fenced, and where the main service of `account` came back."""
    facts: list[Fact] = []
    for link in account.links:
        if link.kind in _FENCING_KINDS:
            facts += [fact_with_id(data, fact_id) for fact_id in link.statement.facts]
    fenced = [str(fact.node) for fact in of_kind(facts, FactKind.FENCED)]
    unfenced = [str(fact.node) for fact in of_kind(facts, FactKind.FENCING_FAILED)]
    words: list[str] = []
    if fenced:
        words.append(Phrase("fenced {nodes}", nodes=listed(fenced)))
    elif unfenced:
        words.append(Phrase("could not fence {nodes}", nodes=listed(unfenced)))
    for link in account.links:
        if not link.brief or _is_restart_by_hand(data, link):
            continue
        words.append(link.brief)
    return Phrase.joined(words, ", ")


def _is_restart_by_hand(data: ClusterData, link: AccountLink) -> bool:
    return not lines_of_restarts_by_hand(data).isdisjoint(link.statement.sources)


def _arrival_in(account: IncidentAccount) -> AccountLink | None:
    """Return the link in which the main service came back."""
    for link in account.links:
        if link.brief:
            return link
    return None


def recovery_of(data: ClusterData, incident: Incident, account: IncidentAccount) -> Recovery | None:
    """Return who brought the main service of `incident` back; None if still down, or if the files do not tell.

    It was people if a repair in `account` took effect.  It was the cluster if a fault took the service down, and the
    cluster's own actions fill the time until the arrival.
    """
    outage = incident.main_outage
    if outage is None or not outage.has_logged_end:
        return None
    arrival = _arrival_in(account)
    arrived_us = arrival.time.time_us if arrival else None
    back_us = min(outage.span[1], arrived_us or END_OF_TIME)
    repairs = [link for link in account.links if _is_repair_of(data, link, incident, outage.service)]
    repair = _effective_repair(incident, account, repairs, back_us)
    if repair:
        return Recovery(is_by_hand=True, text=repair.statement.text, facts=repair.statement.facts)
    if arrival is None or _is_restart_by_hand(data, arrival):
        return None
    follows_fault = bool(incident.troubles) and any(_is_due_to_fault(data, fact) for fact in outage.facts)
    if follows_fault and not _may_have_needed_help(incident, account):
        return Recovery(is_by_hand=False, text=account.response, facts=arrival.statement.facts)
    return None


def _is_due_to_fault(data: ClusterData, stop: Fact) -> bool:
    """Say whether `stop` followed from a failure, a lost node or lost quorum, rather than from a request."""
    return stop.stop_cause in _FAULTS or bool(stop.follows or aborting_failure(data, stop))


def _is_repair_of(data: ClusterData, link: AccountLink, incident: Incident, service: str) -> bool:
    """Say whether `link` is a repair that a person made, and that can have brought `service` back.

    Three kinds of repairs do not count: one after which the resource failed again, one that only its time connects with
    the incident, and the end of a ban, which may have expired without anybody's help.
    """
    may_have_expired = link.kind is FactKind.BANNED and link.is_about_end
    if link.role is not LinkRole.REPAIR or link.was_in_vain:
        return False
    if link.tie is Tie.TIME or may_have_expired:
        return False
    actions = (fact_with_id(data, fact_id) for fact_id in link.statement.facts)
    return any(can_have_repaired(data, action, incident, service) for action in actions)


def _effective_repair(
    incident: Incident, account: IncidentAccount, repairs: Sequence[AccountLink], back_us: int
) -> AccountLink | None:
    """Return the one of `repairs` that brought the service back at the time `back_us`, or None.

    1. A repair that is known to have let the service start (`is_decisive`) wins.
    2. Otherwise, if the cluster's own actions account for the whole recovery, no repair gets the credit.
    3. Otherwise it is the last repair between the last failure and `back_us`.
    """
    for repair in repairs:
        if repair.is_decisive:
            return repair
    if not _may_have_needed_help(incident, account):
        return None
    failed_us = 0
    for failure in of_kind(incident.troubles, FactKind.FAILED):
        if order_of(failure) < back_us:
            failed_us = max(failed_us, order_of(failure))
    for repair in reversed(repairs):
        if failed_us < (repair.time.time_us or 0) <= back_us:
            return repair
    return None


def _may_have_needed_help(incident: Incident, account: IncidentAccount) -> bool:
    """Say whether the files fail to show that the cluster got from the fault to the recovery by itself.

    That is so if the outage has no known phases, if for a time no node could run the service, if a fencing failed, if
    maintenance mode held the recovery up, or if more than SETTLED of the outage may be unaccounted for.
    """
    phases = dict(account.course.phases)
    if not phases or PhaseKind.NOWHERE_TO_RUN in phases:
        return True
    if any(fact.kind is FactKind.FENCING_FAILED for fact in incident.troubles):
        return True
    if any((link.role, link.kind) == (LinkRole.OBSTACLE, FactKind.MAINTENANCE) for link in account.links):
        return True
    return PhaseKind.UNKNOWN in phases and (phases[PhaseKind.UNKNOWN].latest_us or 0) > SETTLED
