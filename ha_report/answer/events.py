"""Asks for the chronicle of an answer's services, telling it what the rest of the answer already says."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.answer.background import ToldIncident
from ha_report.answer.causes import Causes
from ha_report.answer.failures_on_record import failures_with_steps, recent_failures_on_record, split_by_service
from ha_report.answer.healthy_headline import has_dated_messages
from ha_report.answer.subject import Choice
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import ExplainedLink, IncidentAccount
from ha_report.incidents.chain.model import Chain, ChainLink
from ha_report.incidents.chain.of_findings import link_omits_quotation
from ha_report.incidents.chronicle.build_chronicle import chronicle_of
from ha_report.incidents.chronicle.focus import Focus
from ha_report.incidents.chronicle.model import Chronicle
from ha_report.incidents.model import ServiceOutage
from reports.summary.answer_data import Block, StateLine


class Beside(NamedTuple):
    """What an answer has besides its events."""

    told: ToldIncident | None
    unnoticed: Sequence[ServiceOutage]
    chain: Chain  # of the incident that is told
    noted: Sequence[ChainLink]  # the links of it that stand below the events
    state_lines: Sequence[StateLine]
    blocks: Sequence[Block]


def chronicle_for(data: ClusterData, choice: Choice, causes: Causes, beside: Beside) -> Chronicle:
    """Return the chronicle for the answer on `choice`.

    If the user has asked for an incident that is over, it has only that incident's events.
    """
    incident, blocks = choice.subject.incident, beside.blocks
    account = beside.told.account if beside.told else None
    is_over = incident is not None and not incident.lasts
    is_about_past = choice.is_chosen and is_over
    has_surroundings = not (is_about_past or causes.headline.is_healthy)
    node_lines = [*block.node_lines.lines for block in blocks if block.node_lines]
    recorded = recent_failures_on_record(data) if has_surroundings else []
    own, others = split_by_service(data, recorded, causes.services, causes.findings, is_chosen=choice.is_chosen)
    focus = Focus(
        incident=incident,
        account=account if incident else None,
        background=None if incident else account or _account_of_unnoticed(beside.unnoticed),
        finding=causes.headline.finding,
        is_error=causes.headline.severity == "error",
        services=causes.services,
        has_surroundings=has_surroundings,
        may_follow_session=not choice.is_chosen and data.asked == ALL_TIMES,
        has_dated_messages=has_dated_messages(data),
        recorded_failures=own,
        failures_with_steps=[*failures_with_steps(data, block.steps) for block in blocks],
        shown_findings=causes.findings,
        claims_in_notes=_claims_in_notes(beside),
        told_causes=_told_causes(causes, beside),
        facts_in_state={*line.facts for line in beside.state_lines if line.kind in ("bad", "doubtful")},
        facts_in_node_lines={*line.facts for line in node_lines},
    )
    chronicle = chronicle_of(data, focus)
    told = {*link.statement.facts for link in chronicle.for_screen}
    return chronicle._replace(failures_elsewhere=tuple(fact for fact in others if fact.id not in told))


def _account_of_unnoticed(outages: Sequence[ServiceOutage]) -> IncidentAccount | None:
    return IncidentAccount(tuple(map(ExplainedLink, outages[0].account))) if outages else None


def _claims_in_notes(beside: Beside) -> set[int]:
    """Return the numbers of the findings whose causes stand below the events.  A long quotation stays in its event."""
    explained = beside.told.account.explained_links if beside.told else ()
    unquoted = {finding.number for _, finding in explained if finding and link_omits_quotation(finding)}
    return {link.claim for link in beside.noted if link.claim is not None and link.claim not in unquoted}


def _told_causes(causes: Causes, beside: Beside) -> set[str]:
    """Return the headlines of the findings in the chain, and of those that stand above the events."""
    explained = beside.told.account.explained_links if beside.told else ()
    in_chain = (finding for _, finding in explained if finding and finding.number in beside.chain.claims)
    related = (each.finding for each in causes.related_troubles)
    findings = causes.fault.finding, causes.headline.finding, *related, *in_chain
    return {finding.headline for finding in findings if finding}


def omission_notes(chronicle: Chronicle) -> Iterator[tuple[str, str]]:
    """Yield notes, with their labels, on what the screen has no rows for: other services, and steps of a pasted session."""
    if failures := chronicle.failures_elsewhere:
        places = (Phrase("{resource} on {node}", resource=fact.resource, node=fact.node) for fact in failures)
        yield Phrase("Failures of other services on record"), abbreviated_list(list(dict.fromkeys(places)))
    if count := chronicle.omitted_steps:
        yield Phrase("Not shown"), Phrase.counted("{count} step of the paste", "{count} steps of the paste", count)
