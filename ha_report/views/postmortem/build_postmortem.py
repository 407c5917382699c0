"""Puts the draft of a postmortem together: without commands to run and people's names, and with gaps to fill in."""

import math
from collections.abc import Iterator, Sequence
from functools import partial

from ha_report.answer.headline import headline_on
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.common.phrases import duration_text, listed
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND, TimeWord, instant
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.chronicle.main_events import MAX_EVENTS
from ha_report.incidents.model import ServiceOutage
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.views.postmortem.downtimes import shared_length
from ha_report.views.postmortem.form import form_of
from ha_report.views.postmortem.internal_details import without_user_names
from ha_report.views.postmortem.paragraphs import labelled, paragraph
from ha_report.views.postmortem.proposals import proposals_for, safeguards_against
from ha_report.views.postmortem.review import Review, review_of
from ha_report.views.postmortem.terms import explanations_for
from ha_report.views.postmortem.timeline import timeline_of
from ha_report.wording.times import for_how_long, length_text
from reports.content.report_data import Postmortem, Report
from reports.findings.block_parts import quote_of
from reports.findings.labelled_parts import speaker_label
from reports.text.formatting import zone_word

_MAX_FINDINGS = 3  # that get a quotation and proposals
_MAX_SERVICES = 3  # that a title names


def postmortem_of(data: ClusterData, report: Report) -> Postmortem:
    """Return the postmortem on what the answer of a report is about."""
    review = review_of(data, report)
    has_trouble = review.entry or review.fault or report.state.has_trouble
    draft = _on_trouble(review) if has_trouble else _on_quiet_period(review)
    caveats = (line.full_text for line in report.answer.state_lines if line.kind == "caveat")
    doubts = paragraph(labelled(Phrase("Note"), text) for text in (*caveats, *report.answer.gaps))
    terms = explanations_for(" ".join([*(row.contents for row in draft.form), *(row.what for row in draft.timeline)]))
    notes = tuple(note for note in (*draft.notes, doubts, Phrase.joined(terms)) if note)
    return _for_outsiders(data, draft._replace(notes=notes))


def _for_outsiders(data: ClusterData, draft: Postmortem) -> Postmortem:
    hidden = partial(without_user_names, data)
    return draft._replace(
        title=hidden(draft.title),
        opening=hidden(draft.opening),
        form=tuple(row._replace(contents=hidden(row.contents)) for row in draft.form),
        proposals=tuple(map(hidden, draft.proposals)),
        timeline=tuple(event._replace(what=hidden(event.what)) for event in draft.timeline),
        quotations=tuple((label, hidden(words), line) for label, words, line in draft.quotations),
        notes=tuple(map(hidden, draft.notes)),
    )


def _on_quiet_period(review: Review) -> Postmortem:
    answer, headline = review.report.answer, review.report.headline
    details = headline.cause if headline.is_healthy else None
    counts = (line.full_text for line in answer.state_lines if not line.label and line.kind != "caveat")
    state = *(line.full_text for line in answer.news), Phrase.joined(counts, ", ")
    return Postmortem(
        title=Phrase("Report on the cluster {name|}", name=review.report.cluster.name),
        opening=paragraph([headline.sentence, details or "", *state]),
        timeline_heading=Phrase("Planned work"),
        timeline=timeline_of(review)[0],
        notes=(Phrase("These are the latest events."),) if len(answer.events) == MAX_EVENTS else (),
    )


def _on_trouble(review: Review) -> Postmortem:
    findings = [each for each in (review.fault, *review.setbacks) if each][:_MAX_FINDINGS]
    proposals = dict.fromkeys(safeguards_against(review.circumstances.hindrances))
    proposals |= dict.fromkeys(text for finding in findings for text in proposals_for(finding))
    timeline, remark = timeline_of(review)
    return Postmortem(
        title=_title(review),
        opening=paragraph(_opening(review)),
        form=form_of(review),
        questions=tuple(_questions(review)),
        proposals=tuple(paragraph([labelled(Phrase("Proposed"), text)]) for text in proposals),
        timeline_heading=Phrase("Timeline"),
        timeline=timeline,
        quotations=tuple(dict.fromkeys(each for finding in findings for each in _quotation(review, finding))),
        notes=(remark,),
    )


def _title(review: Review) -> str:
    main = review.main
    if main is None and review.is_planned_work:
        return labelled(Phrase("Planned work"), review.cause)
    if main is None or not main.is_certain:
        return labelled(Phrase("Incident report"), review.cause)
    outage = _outage_text(review.certain_downtimes)
    if review.fault and review.fault.claim.topic is Topic.HELD_BACK:  # its headline begins with what is down
        says_more = main.end or main.label
        return Phrase("{title} ({outcome})", title=review.cause, outcome=outage) if says_more else review.cause
    return labelled(outage, review.cause)


def _outage_text(downtimes: Sequence[ServiceOutage]) -> str:
    """Return the services of `downtimes` by their names for readers, with one figure.  The first was hit hardest."""
    main = downtimes[0]
    if main.end is None:
        downtimes = [each for each in downtimes if each.end is None]
    else:
        downtimes = [main, *(each for each in downtimes[1:] if _is_news_beside(each.length, main.length))]
    names = listed((each.label or each.name for each in downtimes), _MAX_SERVICES)
    if main.end is None:
        length = ""
    elif len(downtimes) == 1:
        length = for_how_long(main.length)
    else:
        length = shared_length(downtimes) or _longest_length(downtimes)
    return Phrase("{service} down {length|}", service=names, length=length)


def _is_news_beside(length: Bounds, main: Bounds) -> bool:
    """Say whether a downtime of `length` belongs in a title beside the `main` one, unlike that of a mere move."""
    if (length.earliest_us or 0) >= QUICK_RECOVERY:
        return True
    if length.latest_us is None or main.latest_us is None:
        return False
    return max(main.latest_us / 2, QUICK_RECOVERY) <= length.latest_us <= main.latest_us


def _longest_length(downtimes: Sequence[ServiceOutage]) -> str:
    least_us, most_us = max((each.length for each in downtimes), key=lambda length: length.latest_us or END_OF_TIME)
    if most_us is None:
        return ""
    is_exact = most_us - (least_us or 0) <= SECOND
    length = length_text(Bounds(least_us, most_us)) if is_exact else duration_text(most_us / SECOND, math.ceil)
    return Phrase("for up to {length}", length=length)


def _opening(review: Review) -> Iterator[str]:
    if review.onset_us:
        time = TimeWord(review.onset_us, dated=True)
        zone = zone_word(instant(review.onset_us).astimezone(review.report.zone))
        if review.is_planned_work:
            yield Phrase("Planned work since {time} ({zone})", time=time, zone=zone)
        else:
            yield Phrase("Incident of {time} ({zone})", time=time, zone=zone)
    else:
        yield Phrase("The records do not show when this began")
    main = review.main
    if main and main.end is None and main.is_certain:
        words = {"service": main.name, "time": review.end_time}
        yield Phrase("Interim report: {service} was still down at {time|the end of the records}", **words)
    elif review.end_time:
        yield Phrase("This report rests on the cluster's records up to {time}", time=review.end_time)


def _questions(review: Review) -> Iterator[str]:
    if review.is_planned_work:
        yield Phrase("What was the change meant to do?")
        return
    yield Phrase("What did users notice, and how many were affected?")
    if review.entry and review.links(LinkRole.TRIGGER) and not review.circumstances.planned_stop:
        yield Phrase("What was the change meant to do?")
    yield Phrase("Why was this possible, and who will do what by when to prevent it?")


def _quotation(review: Review, finding: Finding) -> Iterator[tuple[str, str, Evidence | None]]:
    """Yield the message that the screen quotes, unless it is that of a change: the timeline has those, without names."""
    quote = quote_of(headline_on(finding), review.report)
    if quote is None or quote.speaker == "sudo":
        return
    changes = {*part.proof for part in finding.wording.parts if part.aspect is Aspect.CHANGED}
    if quote.part:
        yield speaker_label(quote.part), quote.words, quote.line
    elif finding.basis is not Basis.NONE and not quote.is_told and quote.line not in changes:
        yield "", quote.words, quote.line
