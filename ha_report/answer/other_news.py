"""What the headline's story would hide: an outage that has just ended, the bans that are left, an earlier failure."""

from collections.abc import Iterator

from ha_report.answer.outage_names import service_name
from ha_report.answer.past_outages import ended_outages, outage_lines_of
from ha_report.answer.subject import Choice
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import JUST_NOW
from ha_report.common.phrases import abbreviated_list, format_time
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.history.model import BanCause
from ha_report.history.service_state_model import ServiceState
from ha_report.history.time_bounds import is_same_or_later
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.finding import Finding
from reports.summary.answer_data import Answer, StateLine
from reports.text.formatting import list_text


def with_other_news(data: ClusterData, choice: Choice, answer: Answer, state: ServiceState) -> Answer:
    """Add that news to a whole answer, unless the user has asked for one incident."""
    if choice.is_chosen or not state.has_status:
        return answer
    news = [*_ban_lines(data, answer)]
    if last := _recent_outage(data, answer, state):
        label = Phrase("Recent outage (incident {number})", number=str(last.number))
        for line in outage_lines_of(data, label, [last]):
            if any(line.facts == each.facts for each in answer.state_lines):
                continue
            told = line._replace(is_of_other_incident=True)
            pointer = Phrase("Recent outage: {text} (--incident {number}).", text=line.text, number=str(last.number))
            if answer.is_of_excerpt:
                services = list_text(list(dict.fromkeys(each.service for each in ended_outages(data, [last]))))
                told = told._replace(label=Phrase("Recent outage"), text=services)
                pointer = Phrase("Recent outage: {text}.", text=services)
            news.append(told)
            answer = answer._replace(other_incidents=pointer)
    others = tuple(_dated_if_earlier(data, finding, answer.headline.finding) for finding in answer.other_troubles)
    return answer._replace(risk_lines=(*answer.risk_lines, *news), other_troubles=others)


def _dated_if_earlier(data: ClusterData, finding: Finding, leading: Finding | None) -> Finding:
    """Date a failure of the headline's resource in an incident that has ended, or it would read as the explanation."""
    if leading is None or finding.outcome:
        return finding
    if leading.time is None or finding.time is None:
        return finding
    if not finding.claim.failures or finding.resource != leading.resource:
        return finding
    incidents, leading_us = incidents_about(data, finding), microseconds(leading.time)
    if not incidents or any(each.lasts or is_same_or_later(each.end_us, leading_us) for each in incidents):
        return finding
    outcome = Phrase("in an earlier incident, at {time}", time=format_time(microseconds(finding.time)))
    return finding._replace(outcome=outcome)


def _recent_outage(data: ClusterData, answer: Answer, state: ServiceState) -> Incident | None:
    """Return the last incident with an outage, if that ended in the last minutes of the files and no block has it."""
    if state.time_us is None:
        return None
    since_us = state.time_us - JUST_NOW
    ended = (each for each in incidents_of(data) if each.troubles and not each.lasts)
    ended = (each for each in ended if each.outages and (each.end_us or START_OF_TIME) >= since_us)
    last = max(ended, key=lambda incident: incident.end_us or START_OF_TIME, default=None)
    told = {block.incident for block in answer.blocks}
    return last if last and last.number not in told else None


def _ban_lines(data: ClusterData, answer: Answer) -> Iterator[StateLine]:
    """Yield the nodes that a running service cannot fail over to, because of its failures or of a manual ban."""
    present = present_state(data)
    told = {fact for link in answer.events for fact in link.statement.facts}
    told.update(fact for finding in answer.findings for fact in (*finding.claim.facts, *finding.claim.stated))
    failed = {(name, each.node) for each in answer.findings for name in (each.resource, *each.claim.resources)}
    untold = (ban for ban in present.facts(FactKind.BANNED) if ban.id not in told)
    bans = [ban for ban in untold if (ban.resource, ban.node) not in failed and _is_left_behind(data, ban)]
    by_service = grouped(bans, lambda ban: service_name(data, str(ban.resource)))
    down = {service_name(data, name) for name in present.impaired}
    left = {service: own for service, own in by_service.items() if service not in down}
    texts = [
        Phrase("{service} from {nodes}", service=service, nodes=list_text(sorted({str(ban.node) for ban in own})))
        for service, own in left.items()
    ]
    if texts:
        facts = ids_of(*(ban for own in left.values() for ban in own))
        yield StateLine("doubtful", Phrase("Still banned"), abbreviated_list(texts), facts)


def _is_left_behind(data: ClusterData, ban: Fact) -> bool:
    if ban.resource is None or ban.node is None:
        return False
    is_by_design = ban.ban_cause is BanCause.CONSTRAINT and not (ban.constraint or "").startswith("cli-ban-")
    is_running_service = is_user_service(data, ban.resource) and present_state(data).location(ban.resource).runs
    return is_running_service and not is_by_design
