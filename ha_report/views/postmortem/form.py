"""Fills in the six rows of the form.  Each copies from the answer or the list, and none depends on another."""

from collections.abc import Iterator

from ha_report.answer.healthy_headline import has_logs
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.incidents.account.commands import is_clean_up_command
from ha_report.incidents.account.model import AccountLink, LinkRole, position_of
from ha_report.incidents.period_record import period_record
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.incidents.unseen_interruptions import has_unseen_interruption
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.results.step import StepKind
from ha_report.results.untested_repair import nodes_awaiting_repair, nodes_awaiting_test
from ha_report.views.postmortem.cause_row import cause_row, explanation
from ha_report.views.postmortem.downtimes import labelled_name, outage_clause, shared_length
from ha_report.views.postmortem.paragraphs import labelled, paragraph
from ha_report.views.postmortem.proposals import recommendations_in
from ha_report.views.postmortem.rejoining import late_rejoin_texts
from ha_report.views.postmortem.review import Review
from ha_report.wording.response_summaries import merged_summaries
from ha_report.wording.times import enclosing_bounds, when_phrase
from reports.content.report_data import FormRow
from reports.findings.block_parts import full_headline
from reports.incident_list.model import IncidentEntry

_MAX_CHANGES = 2  # that only the finding on the fault mentions
# The states and events of nodes, which are not decisions of the cluster.
_OF_NODES = (FactKind.BOOTED, FactKind.ABSENT, FactKind.STANDBY, FactKind.NO_QUORUM)


def form_of(review: Review) -> tuple[FormRow, ...]:
    """Return all rows."""
    return tuple(row(review) for row in (_impact, _just_before, cause_row, _response, _repair, _still_open))


def _impact(review: Review) -> FormRow:
    answer = review.report.answer
    texts = list(_downtime_texts(review)) or _texts_without_downtime(review)
    texts += _other_outage_texts(review)
    texts[1:1] = answer.data_warnings  # right after the first sentence, as a long row is cut off at its end
    texts += (link.statement.text for link in review.account if link.kind is FactKind.RAN_TWICE)
    if review.main and review.main.end is None:
        texts += (line.full_text for line in answer.risk_lines if line.kind == "good")
    has_new_primary = any(link.kind is FactKind.PROMOTED and link.time.time_us for link in review.account)
    return FormRow(Phrase("Impact"), paragraph(texts), Phrase("Were any writes lost?") if has_new_primary else "")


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
    for number, downtime in review.other_downtimes:
        yield Phrase("{what} (incident {number})", what=outage_clause(downtime), number=str(number))


def _texts_without_downtime(review: Review) -> list[str]:
    if review.entry is None and review.report.state.outages:
        return _state_texts(review)
    if review.incident and has_unseen_interruption(review.data, review.incident):
        return [Phrase("The records do not show for how long the service was down"), *_state_texts(review)]
    if has_logs(review.data) and period_record(review.data, review.data.asked).shows_resources:
        return [Phrase("The cluster recorded no outage"), *_state_texts(review)]
    return [Phrase("The records do not show whether a service was interrupted")]


def _just_before(review: Review) -> FormRow:
    if review.entry:
        links = review.links(LinkRole.TRIGGER)
    else:  # planned work, and what the cluster made of it
        work = review.links(LinkRole.TRIGGER, LinkRole.RESPONSE)
        links = [link for link in work if (link.time.time_us or 0) <= (review.onset_us or 0)]
    facts = {*link.statement.facts for link in links}
    origins = [each for each in review.circumstances.origins if facts.isdisjoint(each.statement.facts)]
    links = [*(AccountLink(LinkRole.TRIGGER, each.time, each.statement) for each in origins), *links]
    texts = [_dated(review, link) for link in sorted(links, key=position_of)]
    if fault := review.fault:
        told = {*link.statement.sources for link in (*review.account, *links)}
        changes = (part for part in fault.wording.parts if part.aspect is Aspect.CHANGED and part.proof)
        related = (part for part in changes if part.is_trigger or fault.is_explained)
        untold = [part.sentence for part in related if (part.proof[0].file, part.proof[0].line) not in told]
        texts += untold[:_MAX_CHANGES]
    return FormRow(Phrase("Just before"), paragraph(texts or [Phrase("Unknown")]))


def _dated(review: Review, link: AccountLink) -> str:
    when = "" if link.states_time or link.was_in_vain else when_phrase(link.time, review.clock)
    return Phrase("{what} {when|}", what=link.statement.text, when=when)


def _response(review: Review) -> FormRow:
    texts = list(_response_texts(review, review.entry)) if review.entry else []
    if review.unnoticed and not review.entry:
        texts.append(Phrase("It did not notice the fault, and counted the service as running"))
    elif not texts and review.main and review.main.is_certain and review.main.end is None:
        texts.append(Phrase("The cluster has not brought {service} back", service=review.main.name))
    if not (texts or review.entry) and has_logs(review.data):
        texts.append(Phrase("The records show no restart, move or fencing in response"))
    question = "" if texts else Phrase("Did the cluster react, and how?")
    return FormRow(Phrase("What the cluster did"), paragraph(texts), question)


def _response_texts(review: Review, entry: IncidentEntry) -> Iterator[str]:
    """Yield whom it fenced, what held it up, and where it brought the service back."""
    arrivals = [link.brief for link in entry.account if link.brief]
    actions = entry.response.parts if isinstance(entry.response, Phrase) else ()
    yield from (Phrase("The cluster {action}", action=each) for each in actions if each not in arrivals)
    if not actions:
        yield from (link.statement.text for link in review.links(LinkRole.RESPONSE) if _needs_own_sentence(link))
    if entry.lasts:
        yield from explanation(review.fault, Aspect.MEANING)
    obstacles = (link for link in review.links(LinkRole.OBSTACLE) if link.claim is None and not link.is_restated)
    waits = entry.course.delays or [each.statement for each in obstacles if not _is_in_another_row(each)]
    yield from (each.text for each in (*entry.course.race, *waits))
    is_by_hand = entry.recovery is not None and entry.recovery.is_by_hand
    others = [link.other_brief for link in entry.account if link.other_brief]
    if action := merged_summaries([*(each for each in arrivals if each in actions), *others]):
        if is_by_hand:
            yield Phrase("After people had stepped in, the cluster {action}", action=action)
        else:
            yield Phrase("The cluster {action}", action=action)
    yield from (each.text for each in entry.course.replication)


def _needs_own_sentence(response: AccountLink) -> bool:
    """Say whether `response` is the cluster's own doing, unlike a clean-up, and is not in the summary of the moves."""
    may_be_clean_up = response.kind is FactKind.BANNED and response.is_about_end
    return response.kind not in _OF_NODES and not (may_be_clean_up or response.other_brief)


def _is_in_another_row(obstacle: AccountLink) -> bool:
    return obstacle.kind is FactKind.FAILED or (obstacle.holds and obstacle.kind in _OF_NODES)


def _repair(review: Review) -> FormRow:
    """Tell what people did.  The order of events is all that it claims."""
    label, ending = Phrase("Repair"), _ending(review)
    repairs = review.repairs
    if ending is None:
        texts = *(_dated(review, link) for link in repairs), _recommendation(review)
        return FormRow(label, paragraph(texts), Phrase("When and how was this put right?"))
    text, end_us = ending
    before = [link for link in repairs if link.is_decisive or (link.time.time_us or 0) <= end_us]
    texts = *(_dated(review, link) for link in before), text
    texts += tuple(late_rejoin_texts(review))
    soon_after = (link for link in repairs if (link.time.time_us or 0) <= end_us + CAUSE_TO_EFFECT)
    texts += tuple(_dated(review, link) for link in soon_after if link not in before)
    has_change = not all(_is_clean_up(review, link) for link in repairs)
    return FormRow(label, paragraph(texts), "" if has_change else Phrase("What was done about the cause?"))


def _ending(review: Review) -> tuple[str, int] | None:
    """Return how and when the outage ended, or a trouble without one; None unless the files show that."""
    entry, main = review.entry, review.main
    if main is None:
        over_us = None
        if review.fault:
            over_us = review.fault.claim.over_us
        elif entry:
            over_us = entry.end_us
        if not over_us or (entry and entry.lasts):
            return None
        return Phrase("The problem was over by {time}", time=review.clock(over_us)), over_us
    if main.end is None or main.end.latest_us is None:
        return None
    words = {"service": main.name, "when": when_phrase(main.end, review.clock)}
    if entry and entry.recovery and not entry.recovery.is_by_hand:
        return Phrase("The cluster restored {service} {when}", **words), main.end.latest_us
    return Phrase("{service} was back {when}", **words), main.end.latest_us


def _is_clean_up(review: Review, link: AccountLink) -> bool:
    facts = (fact_with_id(review.data, each) for each in link.statement.facts)
    return link.kind is FactKind.CLEANED_UP or any(is_clean_up_command(review.data, fact) for fact in facts)


def _recommendation(review: Review) -> str:
    """Return the steps of the answer's first block.  Once the outage is over, a question replaces the search for its cause."""
    steps = [*block.steps for block in review.report.answer.blocks[:1]]
    if _ending(review):
        steps = [step for step in steps if step.kind is not StepKind.SEARCH]
    sentences = list(dict.fromkeys(recommendations_in(steps)))
    return labelled(Phrase("Recommended"), paragraph(sentences)) if sentences else ""


def _still_open(review: Review) -> FormRow:
    texts = _state_texts(review)
    if review.is_about_present and (standby := review.report.state.members.standby):
        texts.append(labelled(Phrase("In standby"), abbreviated_list(standby)))
    rejoined = {link.node for link in review.links(LinkRole.RESPONSE) if link.kind is FactKind.ABSENT}
    over = {link.claim for link in review.account if link.kind is FactKind.FENCING_NOTIFIED and link.node in rejoined}
    texts += (
        _open_trouble(each) for each in review.lasting_troubles if not (each.claim.outages or each.number in over)
    )
    news = review.report.answer.news if review.is_about_present else ()
    told = {*line.facts for line in news}
    for link in review.links(LinkRole.AFTERMATH):
        is_left_over = link.holds and link.claim is None and link.kind is not FactKind.STANDBY
        has_rejoined = link.kind is FactKind.FENCING_NOTIFIED and link.node in rejoined
        if is_left_over and not has_rejoined and told.isdisjoint(link.statement.facts):
            texts.append(link.statement.text)
    if _ending(review) is None:
        texts = texts or [Phrase("The records do not show that the fault has been corrected")]
    elif texts:
        texts.append(_recommendation(review))
    label = Phrase("Open at {time|the end of the records}", time=review.end_time)
    texts = texts or [Phrase("The records show nothing left over from this incident")]
    return FormRow(label, paragraph(texts), _question_on_absent_nodes(review))


def _open_trouble(finding: Finding) -> str:
    """Return what is left of the trouble in `finding`."""
    if nodes := nodes_awaiting_test(finding):
        return Phrase("The repair of {resource} on {nodes} is untested", resource=finding.resource, nodes=listed(nodes))
    if nodes := nodes_awaiting_repair(finding):
        return Phrase("{resource} may still fail on {nodes}", resource=finding.resource, nodes=listed(nodes))
    return full_headline(finding)


def _question_on_absent_nodes(review: Review) -> str:
    """Ask about the nodes that are down, unless the incident is about a lost node."""
    is_explained = review.fault is not None and review.fault.claim.topic is Topic.LOST_NODE
    needed_fencing = any(link.kind in (FactKind.FENCED, FactKind.FENCING_FAILED) for link in review.account)
    down = [node.name for node in review.report.state.members.down]
    if not (down and review.is_about_present) or is_explained or needed_fencing:
        return ""
    return Phrase("Was the cluster stopped on purpose on {nodes}?", nodes=abbreviated_list(down))


def _state_texts(review: Review) -> list[str]:
    lines = review.report.answer.news if review.is_about_present else ()
    return [line.full_text for line in lines if line.kind in ("bad", "doubtful")]
