"""Fills in the six rows of the form.  Each copies from the answer or the list, and none depends on another."""

from collections.abc import Iterable, Iterator

from ha_report.answer.healthy_headline import has_logs
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.history.periods import history_of
from ha_report.incidents.account.commands import is_clean_up_command
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.results.step import StepKind
from ha_report.views.postmortem.proposals import recommendations_in
from ha_report.views.postmortem.review import Review
from ha_report.wording.times import when_phrase
from reports.content.report_data import FormRow
from reports.findings.block_parts import full_headline, text_with_certainty
from reports.incident_list.model import IncidentEntry

_MAX_SENTENCES = 12  # of a row
_MAX_DETAILS = 2  # sentences of a finding's explanation
# The states and events of nodes, which are not decisions of the cluster.
_OF_NODES = (FactKind.BOOTED, FactKind.ABSENT, FactKind.STANDBY, FactKind.NO_QUORUM)


def form_of(review: Review) -> tuple[FormRow, ...]:
    """Return all rows."""
    return tuple(row(review) for row in (_impact, _just_before, _cause, _response, _repair, _still_open))


def paragraph(texts: Iterable[str]) -> str:
    """Return each text once, with a full stop."""
    sentences = list(dict.fromkeys(map(_as_sentence, filter(None, texts))))
    if len(sentences) > _MAX_SENTENCES:
        more = Phrase("{count} more entries are omitted", count=f"{len(sentences) - _MAX_SENTENCES + 1:,}")
        sentences[_MAX_SENTENCES - 1 :] = [_as_sentence(more)]
    return Phrase.joined(sentences)


def labelled(label: str, text: str) -> str:
    """Return a text after its label."""
    return Phrase("{label}: {text}", label=label, text=text)


def _as_sentence(text: str) -> str:
    return text if text.endswith((".", "!", "?")) else Phrase("{sentence}.", sentence=text)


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
    for downtime in review.downtimes:
        text = downtime.clause
        if downtime.interruptions > 1:
            text = Phrase("{what}, in {count} interruptions", what=text, count=f"{downtime.interruptions:,}")
        is_dated = downtime.begin.earliest_us or (review.entry is None and downtime.begin.latest_us)
        if downtime is review.main and is_dated:
            text = Phrase("{what}, beginning {when}", what=text, when=when_phrase(downtime.begin, review.clock))
        yield text
    if review.entry:
        yield from (labelled(Phrase("Unnoticed by the cluster"), row.cause) for row in review.unnoticed)
    if review.incident and review.incident.main_outage:
        whole = with_planned_stop(review.data, review.incident.main_outage)
        if whole.includes_planned_stop and (when := when_phrase(whole.begin, review.clock)):
            yield Phrase(
                "{service} had been stopped on purpose {when}; that planned stop is not counted as downtime",
                service=whole.service,
                when=when,
            )


def _other_outage_texts(review: Review) -> Iterator[str]:
    """Yield the other services that were down at the same time, each with the incident that tells why."""
    for number, downtime in review.other_downtimes:
        yield Phrase("{what} (incident {number})", what=downtime.clause, number=str(number))


def _texts_without_downtime(review: Review) -> list[str]:
    if review.entry is None and review.report.state.outages:
        return _state_texts(review)
    if has_logs(review.data) and history_of(review.data).periods:
        return [Phrase("The cluster recorded no outage"), *_state_texts(review)]
    return [Phrase("The records do not show whether a service was interrupted")]


def _just_before(review: Review) -> FormRow:
    if review.entry:
        links = review.links(LinkRole.TRIGGER)
    else:  # planned work, and what the cluster made of it
        work = review.links(LinkRole.TRIGGER, LinkRole.RESPONSE)
        links = [link for link in work if (link.time.time_us or 0) <= (review.onset_us or 0)]
    texts = [_dated(review, link) for link in links]
    if fault := review.fault:
        told = {source for link in review.account for source in link.statement.sources}
        changes = (part for part in fault.wording.parts if part.aspect is Aspect.CHANGED and part.proof)
        related = (part for part in changes if part.is_trigger or fault.is_explained)
        untold = [part.sentence for part in related if (part.proof[0].file, part.proof[0].line) not in told]
        texts += untold[:_MAX_DETAILS]
    return FormRow(Phrase("Just before"), paragraph(texts or [Phrase("Unknown")]))


def _dated(review: Review, link: AccountLink) -> str:
    when = "" if link.states_time or link.was_in_vain else when_phrase(link.time, review.clock)
    return Phrase("{what} {when|}", what=link.statement.text, when=when)


def _cause(review: Review) -> FormRow:
    fault = review.fault
    texts = [review.cause, *_explanation(fault, Aspect.CAUSE)]
    effect = fault.wording.gist.failure if fault and fault.is_explained else None
    if effect:
        texts.append(labelled(Phrase("Effect"), effect))
    block = review.report.answer.blocks[0]
    on_nodes = {finding.number for finding in block.causes_on_nodes}
    for later in review.setbacks:
        if later.headline not in (review.cause, effect) and later.number not in on_nodes:
            label = Phrase("Also blocking") if later.claim.outages else Phrase("Then")
            text = full_headline(later)
            texts.append(labelled(label, _with_confidence(text, later) if later.basis.names_cause else text))
    if block.node_lines:
        lines = [text_with_certainty(line) for line in block.node_lines.lines]
        texts.append(labelled(block.node_lines.heading, Phrase.joined(lines, "; ")))
    question = ""
    if fault is None or not fault.is_explained or fault.wording.open_question:
        question = Phrase("What was the underlying cause?")
    return FormRow(_with_confidence(Phrase("Cause"), fault), paragraph(texts), question)


def _with_confidence(text: str, finding: Finding | None) -> str:
    if finding is None:
        return text
    if finding.is_explained:
        confidence = Phrase("certain") if finding.is_cause_certain else Phrase("likely")
    else:
        confidence = Phrase("not known") if finding.basis is Basis.NONE else Phrase("unconfirmed")
    return Phrase("{title} ({outcome})", title=text, outcome=confidence)


def _explanation(finding: Finding | None, aspect: Aspect) -> list[str]:
    """Return the first sentences below a headline that can be read without the screen."""
    if finding is None or not (finding.is_explained or finding.claim.topic is Topic.LOST_NODE):
        return []
    parts = (
        part
        for part in finding.wording.parts
        if part.aspect is aspect and part.claim is None and not part.needs_context
    )
    sentences = []
    for part in parts:
        if part.addition is None:
            sentences.append(part.sentence)
        elif part.addition:  # if it is empty, the part adds nothing to the headline
            sentences.append(part.addition)
    return sentences[:_MAX_DETAILS]


def _response(review: Review) -> FormRow:
    texts = list(_response_texts(review, review.entry)) if review.entry else []
    if review.unnoticed and not review.entry:
        texts.append(Phrase("It did not notice the fault, and counted the service as running"))
    elif not texts and review.main and review.main.is_certain and review.main.end is None:
        texts.append(Phrase("The cluster has not brought {service} back", service=review.main.service))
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
        yield from (link.statement.text for link in review.links(LinkRole.RESPONSE) if link.kind not in _OF_NODES)
    if entry.lasts:
        yield from _explanation(review.fault, Aspect.MEANING)
    obstacles = (link for link in review.links(LinkRole.OBSTACLE) if link.claim is None and not link.is_restated)
    waits = entry.course.delays or [each.statement for each in obstacles if not _is_in_another_row(each)]
    yield from (each.text for each in (*entry.course.race, *waits))
    is_by_hand = entry.recovery is not None and entry.recovery.is_by_hand
    for action in (each for each in actions if each in arrivals):
        if is_by_hand:
            yield Phrase("After people had stepped in, the cluster {action}", action=action)
        else:
            yield Phrase("The cluster {action}", action=action)
    yield from (each.text for each in entry.course.replication)


def _is_in_another_row(obstacle: AccountLink) -> bool:
    return obstacle.kind is FactKind.FAILED or (obstacle.holds and obstacle.kind in _OF_NODES)


def _repair(review: Review) -> FormRow:
    """Tell what people did.  The order of events is all that it claims."""
    label, ending = Phrase("Repair"), _ending(review)
    repairs = review.links(LinkRole.REPAIR)
    if ending is None:
        texts = *(_dated(review, link) for link in repairs), _recommendation(review)
        return FormRow(label, paragraph(texts), Phrase("When and how was this put right?"))
    text, end_us = ending
    before = [link for link in repairs if link.is_decisive or (link.time.time_us or 0) <= end_us]
    texts = *(_dated(review, link) for link in before), text
    texts += tuple(_dated(review, link) for link in repairs if link not in before)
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
    words = {"service": main.service, "when": when_phrase(main.end, review.clock)}
    if entry and entry.recovery and not entry.recovery.is_by_hand:
        return Phrase("The cluster restored {service} {when}", **words), main.end.latest_us
    return Phrase("{service} was back {when}", **words), main.end.latest_us


def _is_clean_up(review: Review, link: AccountLink) -> bool:
    facts = (fact_with_id(review.data, each) for each in link.statement.facts)
    return link.kind is FactKind.CLEANED_UP or any(is_clean_up_command(review.data, fact) for fact in facts)


def _recommendation(review: Review) -> str:
    """Return the steps of the answer's first block.  Once the outage is over, a question replaces the search for its cause."""
    steps = [step for block in review.report.answer.blocks[:1] for step in block.steps]
    if _ending(review):
        steps = [step for step in steps if step.kind is not StepKind.SEARCH]
    sentences = list(dict.fromkeys(recommendations_in(steps)))
    return labelled(Phrase("Recommended"), paragraph(sentences)) if sentences else ""


def _still_open(review: Review) -> FormRow:
    texts = _state_texts(review)
    if review.is_about_present and (standby := review.report.state.members.standby):
        texts.append(labelled(Phrase("In standby"), abbreviated_list(standby)))
    texts += (full_headline(each) for each in review.lasting_troubles if not each.claim.outages)
    news = review.report.answer.news if review.is_about_present else ()
    told = {fact for line in news for fact in line.facts}
    for link in review.links(LinkRole.AFTERMATH):
        is_left_over = link.holds and link.claim is None and link.kind is not FactKind.STANDBY
        if is_left_over and told.isdisjoint(link.statement.facts):
            texts.append(link.statement.text)
    if _ending(review) is None:
        texts = texts or [Phrase("The records do not show that the fault has been corrected")]
    elif texts:
        texts.append(_recommendation(review))
    label = Phrase("Open at {time|the end of the records}", time=review.end_time)
    texts = texts or [Phrase("The records show nothing left over from this incident")]
    return FormRow(label, paragraph(texts), _question_on_absent_nodes(review))


def _question_on_absent_nodes(review: Review) -> str:
    """Ask about the nodes that are down, unless the incident is about a lost node."""
    is_explained = review.fault is not None and review.fault.claim.topic is Topic.LOST_NODE
    was_fenced = any(link.kind is FactKind.FENCED for link in review.account)
    down = [node.name for node in review.report.state.members.down]
    if not (down and review.is_about_present) or is_explained or was_fenced:
        return ""
    return Phrase("Was the cluster stopped on purpose on {nodes}?", nodes=abbreviated_list(down))


def _state_texts(review: Review) -> list[str]:
    lines = review.report.answer.news if review.is_about_present else ()
    return [line.full_text for line in lines if line.kind in ("bad", "doubtful")]
