"""Puts the draft of a postmortem together: without commands to run and people's names, and with gaps to fill in."""

from collections.abc import Iterator
from functools import partial

from ha_report.answer.headline import headline_on
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.common.times import TimeWord, instant
from ha_report.common.translation import Phrase
from ha_report.incidents.chronicle.main_events import MAX_EVENTS
from ha_report.plan.prevention import proposals_for, safeguards_against
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.views.postmortem.form import form_of
from ha_report.views.postmortem.internal_details import without_user_names
from ha_report.views.postmortem.paragraphs import labelled, paragraph
from ha_report.views.postmortem.review import Review, review_of
from ha_report.views.postmortem.timeline import timeline_of
from ha_report.views.postmortem.title import title_of
from reports.content.report_data import Postmortem, Report
from reports.findings.block_parts import quote_of
from reports.findings.labelled_parts import speaker_label
from reports.text.formatting import zone_word

_MAX_FINDINGS = 3  # that get a quotation and proposals


def postmortem_of(data: ClusterData, report: Report) -> Postmortem:
    """Return the postmortem on what the answer of a report is about."""
    review = review_of(data, report)
    has_trouble = review.entry or review.fault or report.state.has_trouble
    draft = _on_trouble(review) if has_trouble else _on_quiet_period(review)
    caveats = (line.full_text for line in report.answer.state_lines if line.kind == "caveat")
    doubts = paragraph(labelled(Phrase("Note"), text) for text in (*caveats, *report.answer.gaps))
    notes = tuple(note for note in (*draft.notes, doubts) if note)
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
    findings = review.chain_findings[:_MAX_FINDINGS]
    proposals = dict.fromkeys(safeguards_against(review.circumstances.hindrances))
    causes = *findings, *review.causes_of_other_services
    proposals |= dict.fromkeys(text for finding in causes for text in proposals_for(finding))
    timeline, remark = timeline_of(review)
    return Postmortem(
        title=title_of(review),
        opening=paragraph(_opening(review)),
        form=form_of(review),
        questions=tuple(_questions(review)),
        proposals=tuple(paragraph([labelled(Phrase("Proposed"), text)]) for text in proposals),
        timeline_heading=Phrase("Timeline"),
        timeline=timeline,
        quotations=tuple(dict.fromkeys(each for finding in findings for each in _quotation(review, finding))),
        notes=(remark,),
    )


def _opening(review: Review) -> Iterator[str]:
    if review.onset_us:
        time = TimeWord(review.onset_us, dated=True)
        zone = zone_word(instant(review.onset_us).astimezone(review.report.zone))
        if review.is_planned_work:
            yield Phrase("Planned work since {time} ({zone})", time=time, zone=zone)
        else:
            yield Phrase("Incident of {time} ({zone})", time=time, zone=zone)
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
    if review.entry and review.chain.follows_change:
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
