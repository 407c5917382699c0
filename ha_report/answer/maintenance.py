"""Words a maintenance during which nothing is known to be wrong.  People set it on purpose, so it is no alarm."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.account.model import AccountLink
from ha_report.results.finding import Finding, Topic
from ha_report.wording.times import since_phrase, time_formatter


def maintenance_sentence(data: ClusterData, finding: Finding | None, events: Sequence[AccountLink]) -> str | None:
    """Return since when and by whom, if the headline is on the maintenance of the whole cluster."""
    if finding is None or finding.claim.topic is not Topic.HELD_BACK:
        return None
    if finding.severity == "error":
        return None
    facts = [fact_with_id(data, each) for each in (*finding.claim.facts, *finding.claim.stated)]
    if [fact.kind for fact in facts] != [FactKind.MAINTENANCE]:
        return None
    [maintenance] = facts
    if maintenance.resource or maintenance.node:
        return None
    state = Phrase("The cluster is in maintenance")
    if maintenance.begin.earliest_us:
        since = since_phrase(maintenance.begin, time_formatter(data))
        state = Phrase("The cluster has been in maintenance {since}", since=since)
    if (request := _request_for(data, maintenance, events)) and request.user:
        state = Phrase("{what} ({why})", what=state, why=request.user)
    return Phrase("{state}: nothing is monitored or recovered", state=state)


def _request_for(data: ClusterData, maintenance: Fact, events: Sequence[AccountLink]) -> Change | None:
    """Return the change with which a maintenance began."""
    links = (link for link in events if link.kind is FactKind.MAINTENANCE and link.node is None)
    ids = (each for link in links if link.time == maintenance.begin for each in link.statement.facts)
    changes = (fact for each in ids if (fact := fact_with_id(data, each)).kind is FactKind.CHANGED)
    return next((change_of(data, fact) for fact in changes), None)
