"""Says in a clause what people did before the fault and before the recovery.  It claims only the order of events."""

from collections.abc import Sequence

from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.model.changes import COMMAND, FILE, NODE_KINDS, Change, describe_change
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.account.commands import is_clean_up_command
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie
from ha_report.views.postmortem.blocks import retold_clause
from ha_report.views.postmortem.own_words import has_place_for
from ha_report.views.postmortem.review import Review


def change_in(review: Review, link: AccountLink) -> Change | None:
    """Return the change that a link states."""
    fact = next(iter(review.facts(link)), None)
    return change_of(review.data, fact) if fact and fact.kind is FactKind.CHANGED else None


def is_start_or_stop(change: Change | None) -> bool:
    """Say whether a change tells the cluster to start or stop a resource."""
    return change is not None and change.name == "meta target-role"


def is_stop_command(change: Change | None) -> bool:
    """Say whether a change is a command, outside the cluster's configuration, that tells something to stop."""
    return change is not None and change.kind == COMMAND and "stop" in change.command_text.split()


def is_work(review: Review, link: AccountLink | None) -> bool:
    """Say whether a trigger altered something, and did not merely restart or move a service."""
    change = change_in(review, link) if link else None
    return link is not None and change is not None and not (is_start_or_stop(change) or is_node_request(review, link))


def is_node_request(review: Review, link: AccountLink) -> bool:
    """Say whether a link takes a node out of service, or moves one service away from it."""
    change = change_in(review, link)
    if change is None:
        return link.kind in (FactKind.STANDBY, FactKind.ABSENT)
    if change.subject.startswith("cli-prefer-"):  # a move matters only if it is its stop or its start that failed
        faults = (fact for fault in review.links(LinkRole.FAULT)[:1] for fact in review.facts(fault))
        return any(
            fact.operation in (Operation.START, Operation.STOP) and _is_moved_by(review, change, fact.resource)
            for fact in faults
        )
    return change.name == "attributes standby" or change.subject.startswith("cli-ban-")


def _is_moved_by(review: Review, change: Change, resource: str | None) -> bool:
    return resource in primitives_in(review.data, change.subject.removeprefix("cli-prefer-"))


def main_trigger(review: Review) -> AccountLink | None:
    """Return the trigger that says most: a change rather than the restart or the move that brought it to light."""
    links = [
        link for link in review.links(LinkRole.TRIGGER) if link.tie is not Tie.TIME or is_node_request(review, link)
    ]

    def rank(link: AccountLink) -> tuple[bool, bool, bool]:
        change = change_in(review, link)
        return (
            not is_work(review, link),
            change is None or change.user is None,
            change is None or change.kind not in NODE_KINDS,
        )

    return min(links, key=rank, default=None)


def trigger_clause(review: Review, link: AccountLink) -> str:
    """Return what a trigger did.  An order to stop and one to start are a restart."""
    change = change_in(review, link)
    orders = [each for each in review.links(LinkRole.TRIGGER) if is_start_or_stop(change_in(review, each))]
    if change and link in orders and len(orders) > 1:
        return Phrase("a requested restart")
    return _clause(review, link, [link])


def is_clean_up(review: Review, link: AccountLink) -> bool:
    """Say whether a link only has the cluster forget its failures."""
    return link.kind is FactKind.CLEANED_UP or any(
        is_clean_up_command(review.data, each) for each in review.facts(link)
    )


def repairs_before(review: Review, time_us: int) -> list[AccountLink]:
    """Return what people did up to a time, except what was in vain."""

    def is_by_somebody(link: AccountLink) -> bool:
        change = change_in(review, link)
        return link.tie is not Tie.TIME or change is None or change.user is not None

    repairs = (link for link in review.links(LinkRole.REPAIR) if not link.was_in_vain and is_by_somebody(link))
    return [link for link in repairs if link.is_decisive or (link.time.time_us or time_us + 1) <= time_us]


def repairs_clause(review: Review, repairs: Sequence[AccountLink]) -> str:
    """Return the last change among some repairs, and the action that then released the service."""
    last = next((link for link in repairs if link.is_decisive), repairs[-1])
    changes = [link for link in repairs if link is not last and not is_clean_up(review, link)]
    chosen = [link for link in repairs if link is last or link in changes[-1:]]
    return listed(dict.fromkeys(_clause(review, link, repairs) for link in chosen))


def _clause(review: Review, link: AccountLink, others: Sequence[AccountLink]) -> str:
    """Word a link, with all the nodes on which `others` do the same.  Commands and values are left to the timeline."""
    if is_clean_up(review, link):
        return Phrase("the cluster was told to try again")
    if link.kind is FactKind.FENCING_CONFIRMED:
        return Phrase("an administrator confirmed that {node} was off", node=review.facts(link)[0].node)
    change = change_in(review, link)
    if change and change.kind == COMMAND:  # it may also have run on nodes that the account leaves out
        if is_stop_command(change):
            return Phrase("{user|someone} ran a stop command", user=change.user)
        return Phrase("{user|someone} ran a command", user=change.user)
    if change and has_place_for(change.what, "setting") and has_place_for(link.statement.text, "setting"):
        return Phrase(
            "{user|someone} changed a setting of {subject|the cluster}",
            user=change.user,
            subject=change.subject or None,
        )
    if change is None or change.kind not in NODE_KINDS:
        return retold_clause(link.statement.text)
    changes = filter(None, (change_in(review, each) for each in others))
    nodes = listed(sorted({each.node for each in changes if each.node and each.what == change.what}))
    if change.kind == FILE:  # the same edit may have been made on nodes that the account leaves out
        return retold_clause(change.what)
    return retold_clause(describe_change(change, nodes) if nodes != change.subject else change.what)
