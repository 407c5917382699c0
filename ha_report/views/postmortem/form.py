"""Fills in the rows of the form.  Each copies from the chain, the answer or the list."""

from collections.abc import Iterator

from ha_report.answer.overall_lines import UNKNOWN_STATE
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.chain.model import ChainLink, ChainRole
from ha_report.incidents.chain.of_findings import finding_link
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.incidents.unseen_interruptions import services_interrupted_unseen
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.results.untested_repair import nodes_awaiting_repair, nodes_awaiting_test
from ha_report.views.postmortem.downtimes import labelled_name, outage_clause, shared_length
from ha_report.views.postmortem.paragraphs import labelled, paragraph
from ha_report.views.postmortem.review import Review
from ha_report.wording.times import enclosing_bounds, when_phrase
from reports.content.report_data import FormRow
from reports.findings.block_parts import text_with_certainty
from reports.summary.answer_data import NodeLine, StateLine

_HOLDS = (FactKind.BANNED, FactKind.HELD, FactKind.MAINTENANCE, FactKind.NO_QUORUM)


def form_of(review: Review) -> tuple[FormRow, ...]:
    """Return the rows that have contents."""
    rows = (row_of(review) for row_of in (_impact, _cause, _repair, _still_open))
    return tuple(row for row in rows if row.contents)


def _impact(review: Review) -> FormRow:
    texts = [*_downtime_texts(review), *_other_outage_texts(review)]
    if review.entry is None:
        texts += _effects_without_incident(review)
    elif not texts and review.incident:
        services = services_interrupted_unseen(review.data, review.incident)
        texts += (Phrase("{service} was down {length|}", service=name, length="") for name in services)
    texts[1:1] = review.report.answer.data_warnings  # right after the first sentence, as a long row is cut off
    # A double run that lasts is in the account twice, and the later link tells that it does.
    double_runs = [link.statement for link in review.account if link.kind is FactKind.RAN_TWICE]
    texts += {statement.facts[:1]: statement.text for statement in double_runs}.values()
    has_new_primary = any(link.kind is FactKind.PROMOTED and link.time.time_us for link in review.account)
    return FormRow(Phrase("Impact"), paragraph(texts), Phrase("Were any writes lost?") if has_new_primary else "")


def _effects_without_incident(review: Review) -> Iterator[str]:
    """Yield the services that are down without a row in the list, and what the fault means for those that run."""
    told = {downtime.name for downtime in review.downtimes}
    yield from (line.full_text for line in _bad_news(review) if line.trouble and not told.issuperset(line.names))
    if review.fault and review.fault.is_explained:
        parts = (part for part in review.fault.wording.parts if not part.needs_context)
        still_runs = review.fault.claim.at_end.is_live_warning
        yield from (
            part.sentence for part in parts if part.aspect is Aspect.MEANING or (still_runs and part.is_details)
        )


def _downtime_texts(review: Review) -> Iterator[str]:
    yield from _shared_downtime_texts(review) or _own_downtime_texts(review)
    if review.entry:
        yield from (labelled(Phrase("Unnoticed by the cluster"), row.cause) for row in review.unnoticed)
    if review.incident and review.incident.main_outage:
        whole = with_planned_stop(review.data, review.incident.main_outage)
        if whole.includes_planned_stop and (when := when_phrase(whole.begin, review.clock)):
            yield Phrase(
                "{service} had been stopped on purpose {when}; that planned stop is not counted as downtime",
                service=whole.name,
                when=when,
            )


def _shared_downtime_texts(review: Review) -> list[str]:
    """Return one sentence for all services, if they were down for about equally long."""
    length = None if review.unnoticed else shared_length(review.downtimes)
    if length is None:
        return []
    text = Phrase("{services} were down {length}", services=listed(map(labelled_name, review.downtimes)), length=length)
    when = when_phrase(enclosing_bounds([each.begin for each in review.downtimes]), review.clock)
    return [Phrase("{what}, beginning {when}", what=text, when=when) if when else text]


def _own_downtime_texts(review: Review) -> Iterator[str]:
    for downtime in review.downtimes:
        text = outage_clause(downtime)
        if downtime.interruptions > 1:
            text = Phrase("{what}, in {count} interruptions", what=text, count=f"{downtime.interruptions:,}")
        is_dated = downtime.begin.earliest_us or (review.entry is None and downtime.begin.latest_us)
        if downtime is review.main and is_dated:
            text = Phrase("{what}, beginning {when}", what=text, when=when_phrase(downtime.begin, review.clock))
        yield text


def _other_outage_texts(review: Review) -> Iterator[str]:
    """Yield the other services that were down at the same time, each with the incident that tells why."""
    others = review.other_downtimes if review.downtimes else []
    if count := len({number for number, _ in others}):
        yield Phrase.counted(
            "Another incident, which this report does not explain, overlapped with this one",
            "{count} other incidents, which this report does not explain, overlapped with this one",
            count,
        )
    for number, downtime in others:
        yield Phrase("{what} (incident {number})", what=outage_clause(downtime), number=str(number))


def _cause(review: Review) -> FormRow:
    """Return the chain.  It ends in a question unless its cause is known."""
    chain = review.chain
    texts = [text for link in chain.links for text in _link_texts(link)]
    return FormRow(Phrase("Cause"), paragraph(texts), chain.question)


def _link_texts(link: ChainLink) -> list[str]:
    """Return the sentence of `link`, with any doubt about its cause."""
    if link.detail:
        return [link.text, link.detail]
    if link.doubt:
        return [Phrase("{title} ({outcome})", title=link.text, outcome=link.doubt)]
    return [link.text]


def _repair(review: Review) -> FormRow:
    """Return what people did to some effect."""
    texts = []
    for link in review.entry.repairs if review.entry else ():
        when = "" if link.states_time else when_phrase(link.time, review.clock)
        texts.append(Phrase("{what} {when|}", what=link.statement.text, when=when))
    return FormRow(Phrase("Repair"), paragraph(texts))


def _still_open(review: Review) -> FormRow:
    """Return what is wrong at the end of the files, unless the impact tells it."""
    lines = [line for line in _bad_news(review) if not _is_in_impact(review, line)]
    texts = [line.full_text for line in lines]
    texts += _hold_texts(review, {*line.facts for line in lines})
    texts += map(_open_trouble, _current_troubles(review))
    label = Phrase("Still open at {time|the end of the records}", time=review.end_time)
    return FormRow(label, paragraph(texts))


def _is_in_impact(review: Review, line: StateLine) -> bool:
    """Say whether the impact has all that a state line says.  It has neither a present doubt, nor which part is down."""
    if not line.trouble or review.entry is None:
        return bool(line.trouble)
    lasting = [downtime for downtime in review.downtimes if downtime.end is None]
    if not lasting:
        return False
    if line.trouble not in ("down", "unsure"):
        return True
    lasting += (downtime for _, downtime in review.other_downtimes if downtime.end is None)
    return {downtime.name for downtime in lasting if downtime.is_certain}.issuperset(line.names)


def _bad_news(review: Review) -> list[StateLine]:
    """Return the lines on what is wrong now.  After a later incident, only a doubt about the same services counts."""
    own = {downtime.name for downtime in review.downtimes if not downtime.is_certain}
    lines = (line for line in review.report.answer.news if review.is_about_present or _doubts(line, own))
    return [line for line in lines if line.kind in ("bad", "doubtful") and line.label != UNKNOWN_STATE]


def _doubts(line: StateLine, services: set[str]) -> bool:
    return line.trouble == "unsure" and not services.isdisjoint(line.names)


def _hold_texts(review: Review, told: set[str]) -> Iterator[str]:
    """Yield what keeps the service off its nodes, as the screen has it, unless its facts are `told`."""
    node_lines = review.report.answer.blocks[0].node_lines
    if node_lines:
        yield from (_node_text(review, line) for line in node_lines.lines if not told.issuperset(line.facts))
        return
    if review.is_about_present and (standby := review.report.state.members.standby):
        yield labelled(Phrase("In standby"), abbreviated_list(standby))
    for link in review.account:
        is_lasting_hold = link.holds and link.kind in _HOLDS and link.role is not LinkRole.FAULT
        if is_lasting_hold and told.isdisjoint(link.statement.facts):
            yield link.statement.text


def _node_text(review: Review, line: NodeLine) -> str:
    """Return the line on a node, without a cause that the chain has told."""
    is_cause_told = line.finding is not None and line.finding.number in review.chain.claims
    return line.without_cause if is_cause_told and line.without_cause else text_with_certainty(line)


def _current_troubles(review: Review) -> Iterator[Finding]:
    """Yield the current findings that neither the chain, the state nor a line on a node tells."""
    told = {*review.chain.claims, *(finding.number for finding in review.report.answer.blocks[0].causes_on_nodes)}
    for finding in review.lasting_troubles:
        is_hold = finding.claim.topic is Topic.HELD_BACK and (finding.claim.outages or finding.severity == "notice")
        is_state = is_hold or finding.claim.topic is Topic.LOST_NODE
        is_untold = finding.is_current and not is_state and finding.number not in told
        if is_untold or nodes_awaiting_test(finding) or nodes_awaiting_repair(finding):
            yield finding


def _open_trouble(finding: Finding) -> str:
    """Return what is left of the trouble in `finding`."""
    if nodes := nodes_awaiting_test(finding):
        return Phrase("The repair of {resource} on {nodes} is untested", resource=finding.resource, nodes=listed(nodes))
    if nodes := nodes_awaiting_repair(finding):
        return Phrase("{resource} may still fail on {nodes}", resource=finding.resource, nodes=listed(nodes))
    return finding_link(ChainRole.SEQUEL, finding).text
