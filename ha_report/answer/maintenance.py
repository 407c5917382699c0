"""Describes maintenance mode when nothing is known to be wrong.  It is set on purpose, so it raises no alarm."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.account.model import AccountLink
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.times import since_phrase, time_formatter


def maintenance_sentence(data: ClusterData, finding: Finding | None, events: Sequence[AccountLink]) -> str | None:
    """Return since when the cluster is in maintenance and who set that; None if the headline is about anything else."""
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
    request = _request_for(data, maintenance, events)
    if request and request.user:
        state = Phrase("{what} ({why})", what=state, why=request.user)
    return Phrase("{state}: nothing is monitored or recovered", state=state)


def _request_for(data: ClusterData, maintenance: Fact, events: Sequence[AccountLink]) -> Change | None:
    """Return the change with which a maintenance began."""
    for link in events:
        is_cluster_wide = link.kind is FactKind.MAINTENANCE and link.node is None
        if not is_cluster_wide or link.time != maintenance.begin:
            continue
        for fact_id in link.statement.facts:
            fact = fact_with_id(data, fact_id)
            if fact.kind is FactKind.CHANGED:
                return change_of(data, fact)
    return None
