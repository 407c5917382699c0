"""Words a maintenance during which nothing is known to be wrong.  People set it on purpose, so it is no alarm."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.results.finding import Topic
from ha_report.wording.times import since_phrase, time_formatter
from reports.summary.answer_data import Answer


def maintenance_sentence(data: ClusterData, answer: Answer) -> str | None:
    """Return since when and by whom, if the headline is on the maintenance of the whole cluster."""
    finding = answer.headline.finding
    if finding is None or finding.claim.topic is not Topic.HELD_BACK:
        return None
    if finding.severity == "error" or _has_other_trouble(answer):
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
    if (request := _request_for(data, maintenance, answer)) and request.user:
        state = Phrase("{what} ({why})", what=state, why=request.user)
    return Phrase("{state}: nothing is monitored or recovered", state=state)


def _request_for(data: ClusterData, maintenance: Fact, answer: Answer) -> Change | None:
    """Return the change with which a maintenance began."""
    links = (link for link in answer.events if link.kind is FactKind.MAINTENANCE and link.node is None)
    ids = (each for link in links if link.time == maintenance.begin for each in link.statement.facts)
    changes = (fact for each in ids if (fact := fact_with_id(data, each)).kind is FactKind.CHANGED)
    return next((change_of(data, fact) for fact in changes), None)


def _has_other_trouble(answer: Answer) -> bool:
    """Say whether the answer has more to tell than its headline, so that maintenance must not lead."""
    has_bad_news = any(line.kind in ("bad", "data") for line in answer.news)
    return bool(answer.related_troubles or len(answer.blocks) > 1 or has_bad_news)
