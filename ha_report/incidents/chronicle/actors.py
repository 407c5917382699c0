"""Tells who acted in an event: the cluster, or the user that the logs name."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SLOW_COMMAND
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import FencingRequester
from ha_report.incidents.account.commands import is_clean_up_command, joining_command, leaving_command
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.incidents.chronicle.model import Actor
from ha_report.incidents.holds.changes_behind import change_that_began, change_that_ended
from ha_report.incidents.period_record import people_who_acted

_ACTIONS_OF_CLUSTER = (FactKind.PROMOTED, *TRANSFERS)
_SETTINGS = (FactKind.STANDBY, FactKind.MAINTENANCE, FactKind.BANNED, FactKind.HELD)


def actor_of(data: ClusterData, link: AccountLink) -> Actor | None:
    """Return who did what `link` states; None if nobody did, or if the files do not show who."""
    if link.kind is None or not link.statement.facts:
        return None
    facts = [fact_with_id(data, fact_id) for fact_id in link.statement.facts]
    if _is_done_by_cluster(link, facts[0]):
        return Actor.CLUSTER
    changes = [fact for fact in facts if fact.kind is FactKind.CHANGED]
    change = changes[0] if changes else _change_behind(data, facts[0], is_end=link.is_about_end)
    user = change_of(data, change).user if change else None
    if user in people_who_acted(data):
        return Actor.PERSON
    return Actor.ROOT if user == "root" else None


def _is_done_by_cluster(link: AccountLink, fact: Fact) -> bool:
    if fact.kind in (FactKind.FENCED, FactKind.FENCING_FAILED):
        return link.role is not LinkRole.FAULT  # if no trouble came before it, anybody may have asked for it
    if fact.kind is FactKind.FENCING_REQUESTED:
        return fact.specifics_as(FencingRequester).client is None
    if fact.kind is FactKind.BANNED:
        return fact.follows is not None and not link.is_about_end  # after a failure
    if fact.kind is FactKind.RAN:
        return fact.was_started and not link.is_about_end  # it may have been found running, or dead
    return fact.kind in _ACTIONS_OF_CLUSTER


def _change_behind(data: ClusterData, fact: Fact, *, is_end: bool) -> Fact | None:
    """Return the edit or the command with which `fact` began or ended."""
    if fact.kind in _SETTINGS and fact.follows is None:
        return change_that_ended(data, fact) if is_end else change_that_began(data, fact)
    if fact.kind is FactKind.ABSENT:
        return joining_command(data, fact) if is_end else leaving_command(data, fact)
    if fact.kind is FactKind.CLEANED_UP:
        changes = facts_during(data, (order_of(fact) - SLOW_COMMAND, order_of(fact) + CLOCK_SKEW), FactKind.CHANGED)
        return next((change for change in reversed(changes) if is_clean_up_command(data, change)), None)
    return None
