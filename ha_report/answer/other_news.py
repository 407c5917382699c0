"""Reports what the headline's incident would hide: an outage that has just ended, leftover bans, an earlier failure.

An answer is about one incident, its "subject". The "other news" is what a reader should still hear of the rest. `Told`
has what the answer already says, so that nothing is said twice. The files are an "excerpt" if they are known to leave
out some of the past; incidents are then not referred to by number, as the whole logs may number them differently.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.answer.causes import Causes
from ha_report.answer.headline import headline_of
from ha_report.answer.past_outages import ended_outages, outage_lines_of
from ha_report.answer.subject import Choice, Subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.time_tolerances import JUST_NOW
from ha_report.common.phrases import abbreviated_list, format_time
from ha_report.common.time_bounds import is_same_or_later
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.facts.model import ids_of
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import service_name
from ha_report.incidents.holds.all_holds import is_hidden_by_standby, lasting_holds
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.their_findings import findings_by_number, incidents_about
from ha_report.results.finding import Finding
from ha_report.wording.times import time_formatter
from reports.summary.answer_data import Block, StateLine
from reports.text.formatting import list_text


class OtherNews(NamedTuple):
    """What an answer says of the things outside its incident."""

    lines: tuple[StateLine, ...]
    other_troubles: tuple[Finding, ...]
    other_incidents: str | None  # a sentence on the latest outage among them, or on the only one
    is_of_excerpt: bool  # the whole logs may give other incidents other numbers and lengths


class Told(NamedTuple):
    """The parts of an answer that the other news must not repeat."""

    causes: Causes
    state_lines: Sequence[StateLine]
    blocks: Sequence[Block]
    events: Sequence[AccountLink]

    def has_row_for(self, incident: Incident) -> bool:
        """Say whether the events have the first trouble of an incident."""
        if not incident.troubles:
            return False
        first_id = incident.troubles[0].id
        return any(first_id in link.statement.facts for link in self.events)


def other_news_of(
    data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState, told: Told
) -> OtherNews:
    """Return the news from outside the incident.

    With --incident, or without a status, that is only the sentence that points to another incident.
    """
    is_excerpt = choice.has_old_failures or _has_unread_periods(data)
    pointer = None if is_excerpt else _only_other_incident(data, choice, findings, told)
    if choice.is_chosen or not state.has_status:
        return OtherNews((), told.causes.other_troubles, pointer, is_excerpt)
    lines = list(_ban_lines(data, told))
    recent = _recent_outage(data, told.blocks, state)
    line = None
    if recent:
        line = _recent_outage_line(data, recent, told.state_lines, is_excerpt=is_excerpt)
    if recent and line:
        lines.append(line)
        if is_excerpt:
            pointer = Phrase("Recent outage: {text}.", text=line.text)
        elif not (told.has_row_for(recent) and _is_of_told_services(recent, told)):
            pointer = Phrase("Recent outage: {text} (--incident {number}).", text=line.text, number=str(recent.number))
    leading = told.causes.headline.finding
    others = tuple(_dated_if_earlier(data, finding, leading) for finding in told.causes.other_troubles)
    return OtherNews(tuple(lines), others, pointer, is_excerpt)


def _is_of_told_services(incident: Incident, told: Told) -> bool:
    """Say whether an incident took down only services of the answer, whose recovery the events show."""
    services = {own.service.name for own in told.causes.services}
    return all(outage.service in services for outage in incident.outages)


def _has_unread_periods(data: ClusterData) -> bool:
    return any(manifest.not_examined and manifest.not_examined.periods for manifest in data.manifests.values())


def _only_other_incident(data: ClusterData, choice: Choice, findings: Sequence[Finding], told: Told) -> str | None:
    """Return the headline of the only other incident, unless the answer has that."""
    own = choice.subject.incident
    others = [each for each in incidents_of(data) if own is None or each.number != own.number]
    if len(others) != 1 or others[0].lasts:  # the state lines have one that lasts
        return None
    other = others[0]
    if other.begin.time_us is None:
        return None
    headline = headline_of(data, Subject(other, findings_by_number(data, findings).get(other.number, ())))
    if headline is None:
        return None
    if headline.finding and headline.finding.number in _shown_numbers(told):
        return None
    names_cause = headline.finding is not None and headline.finding.basis.names_cause
    if told.has_row_for(other) and not names_cause:
        return None
    return Phrase(
        "Another incident, at {time}: {title} (--incident {number}).",
        time=time_formatter(data)(other.begin.time_us),
        title=headline.missing_spare or headline.sentence,
        number=str(other.number),
    )


def _shown_numbers(told: Told) -> set[int | None]:
    """Return the numbers of the findings that `told` shows, including the findings' repeats."""
    findings = list(told.causes.findings)
    for block in told.blocks:
        findings += block.causes_on_nodes
    numbers = set()
    for finding in findings:
        numbers.add(finding.number)
        numbers.update(repeat.number for repeat in finding.links.repeats)
    return numbers


def _recent_outage_line(
    data: ClusterData, incident: Incident, state_lines: Sequence[StateLine], *, is_excerpt: bool
) -> StateLine | None:
    """Return the line on the ended outage of `incident`; None if there is none, or `state_lines` have the same.

    For an excerpt, the line names only the services, without the incident's number and the times.
    """
    label = Phrase("Recent outage (incident {number})", number=str(incident.number))
    line = next(outage_lines_of(data, label, [incident]), None)
    if line is None or any(line.facts == each.facts for each in state_lines):
        return None
    line = line._replace(is_of_other_incident=True)
    if not is_excerpt:
        return line
    services = dict.fromkeys(outage.service for outage in ended_outages(data, [incident]))
    return line._replace(label=Phrase("Recent outage"), text=list_text(list(services)))


def _dated_if_earlier(data: ClusterData, finding: Finding, leading: Finding | None) -> Finding:
    """Return `finding`, with the time added if the resource of `leading` failed in an earlier incident.

    Without its time, that failure would seem to be the cause of the present one.
    """
    if leading is None or finding.wording.outcome:
        return finding
    if leading.time is None or finding.time is None:
        return finding
    if not finding.claim.failures or finding.resource != leading.resource:
        return finding
    incidents, leading_us = incidents_about(data, finding), microseconds(leading.time)
    if not incidents or any(each.lasts or is_same_or_later(each.end_us, leading_us) for each in incidents):
        return finding
    outcome = Phrase("in an earlier incident, at {time}", time=format_time(microseconds(finding.time)))
    return finding.reworded(outcome=outcome)


def _recent_outage(data: ClusterData, blocks: Sequence[Block], state: ServiceState) -> Incident | None:
    """Return the last incident whose outage ended in the files' last minutes; None if one of `blocks` covers that."""
    if state.time_us is None:
        return None
    since_us = state.time_us - JUST_NOW
    recent = []
    for incident in incidents_of(data):
        if incident.lasts:
            continue
        had_outage = incident.troubles and incident.outages
        if had_outage and (incident.end_us or START_OF_TIME) >= since_us:
            recent.append(incident)
    if not recent:
        return None
    last = max(recent, key=lambda incident: incident.end_us or START_OF_TIME)
    if any(block.incident == last.number for block in blocks):
        return None
    return last


def _ban_lines(data: ClusterData, told: Told) -> Iterator[StateLine]:
    """Yield the line on services that are still banned from nodes, after failures or by a manual ban.

    A service that is down is left out, as its bans are among the reasons for its outage, unless a standby hides the
    ban.
    """
    by_service = grouped(_untold_bans(data, told), lambda ban: service_name(data, str(ban.resource)))
    down = {service_name(data, name) for name in present_state(data).impaired}
    texts = []
    listed_bans: list[Hold] = []
    for service, all_bans in by_service.items():
        bans = [ban for ban in all_bans if service not in down or is_hidden_by_standby(data, ban)]
        if bans:
            nodes = sorted({str(ban.node) for ban in bans})
            texts.append(Phrase("{service} from {nodes}", service=service, nodes=list_text(nodes)))
            listed_bans += bans
    if texts:
        is_in_doubt = any(ban.may_be_lifted for ban in listed_bans)
        label = Phrase("May still be banned") if is_in_doubt else Phrase("Still banned")
        yield StateLine("doubtful", label, abbreviated_list(texts), ids_of(*(ban.fact for ban in listed_bans)))


def _untold_bans(data: ClusterData, told: Told) -> list[Hold]:
    """Return the leftover bans that neither an event nor a finding of the answer accounts for."""
    told_ids: set[str] = set()
    for link in told.events:
        told_ids.update(link.statement.facts)
    failed: set[tuple[str | None, str | None]] = set()
    for finding in told.causes.findings:
        told_ids.update(finding.claim.facts, finding.claim.stated)
        for name in (finding.resource, *finding.claim.resources):
            failed.add((name, finding.node))
    bans = []
    for ban in (hold for hold in lasting_holds(data) if hold.resource and hold.fact.id not in told_ids):
        is_left_behind = (ban.resource, ban.node) not in failed and _is_left_behind(data, ban)
        if is_left_behind or is_hidden_by_standby(data, ban):
            bans.append(ban)
    return bans


def _is_left_behind(data: ClusterData, ban: Hold) -> bool:
    """Say whether a running service is still banned from a node, after failures or by a manual ban."""
    if ban.resource is None or ban.node is None:
        return False
    if ban.kind is HoldKind.CONFIGURED_BAN:
        return False
    return is_user_service(data, ban.resource) and present_state(data).location(ban.resource).runs
