"""The postmortem's last section: what would prevent a repeat, as far as the account shows it."""

from collections.abc import Iterator

from ha_report.cluster.changes.model import NODE_KINDS
from ha_report.content.postmortem.cause import has_cause
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.files.safe_regex import lazy_compile
from ha_report.incidents.account.commands import command_of, constraint_of
from ha_report.incidents.account.model import LinkRole
from ha_report.translation import Phrase
from ha_report.wording.statements import Statement, statement_of

_STOP_BY_HAND = lazy_compile(r"(?:systemctl (?:stop|restart|kill)|service \S+ (?:stop|restart)|p?kill(?:all)?) ")


def prevention_statements(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield a measure for each link that a known practice would have avoided."""
    for link in scope.account.links:
        if link.kind is not None:
            fact = fact_with_id(scope.data, link.statement.facts[0])
            if text := _measure(scope, link.role, fact):
                yield statement_of(text, [fact])


def _measure(scope: PostmortemScope, role: LinkRole, fact: Fact) -> Phrase | None:
    if fact.kind is FactKind.FENCING_FAILED:
        return Phrase("Test the fencing of every server regularly, and provide a second way to fence")
    if fact.kind is FactKind.FENCING_NOTIFIED and fact.how == "after boot":
        return Phrase("Delay the start of the cluster software after a boot until a fencing has been confirmed")
    if fact.kind is FactKind.RAN_TWICE and _is_unfenced_split(scope):
        return Phrase("Make sure that fencing is enabled and works, so that only one side of a split runs a service")
    if fact.kind is FactKind.FAILED and (fact.detail, fact.how) == ("stop", "timed out"):
        return Phrase("Test that {resource} stops within its time limit, also under load", resource=fact.resource)
    if role is LinkRole.FAULT and fact.kind is FactKind.NO_QUORUM:
        return Phrase("Before stopping the cluster on a server, check that a majority of the servers remains")
    if role is LinkRole.TRIGGER and fact.how in NODE_KINDS and has_cause(scope.finding):
        if _STOP_BY_HAND.match(command_of(scope.data, fact)):
            return Phrase("Before stopping anything by hand that the cluster relies on, put the server in standby")
        return Phrase("Make such changes on a server in standby, and test the service there afterwards")
    if role is LinkRole.OBSTACLE:
        return _measure_against_obstacle(scope, fact)
    return None


def _is_unfenced_split(scope: PostmortemScope) -> bool:
    kinds = {fact.kind for fact in scope.incident.troubles} if scope.incident else set()
    return FactKind.SPLIT in kinds and FactKind.FENCED not in kinds


def _measure_against_obstacle(scope: PostmortemScope, fact: Fact) -> Phrase | None:
    if fact.kind is FactKind.MAINTENANCE:
        return Phrase("End maintenance mode as soon as the work is done, and watch the services while it lasts")
    if fact.kind is FactKind.STANDBY or (fact.kind is FactKind.ABSENT and fact.how == "request"):
        return Phrase("Before taking a server out, check that the others can run every service; bring it back promptly")
    if constraint_of(scope.data, fact).startswith("cli-ban-"):
        return Phrase("Clear each manual move or ban when the work is done, or give it a lifetime")
    first = scope.incident.troubles[0] if scope.incident and scope.incident.troubles else fact
    if fact.kind is FactKind.FAILED and fact.detail == "start" and fact.node != first.node:
        return Phrase("Test regularly that {resource} can start on every server", resource=fact.resource)
    return None
