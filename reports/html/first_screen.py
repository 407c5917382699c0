"""Lays out an answer for the first screen of the page.  It shortens and folds, and adds nothing."""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.translation import Phrase, words_in
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie
from ha_report.results.finding import Aspect, Finding, Part
from reports.content.report_data import Report
from reports.findings.evidence_parts import MOST_CLUES, with_clues
from reports.findings.labelled_parts import (
    SHORTEST_QUOTATION,
    LabelledParts,
    parts_not_in_account,
    parts_not_in_proof,
    parts_not_in_state_lines,
    short_title,
)
from reports.incident_list.account_rows import event_rows
from reports.summary.answer_data import Answer, RelatedTrouble, StateLine
from reports.timeline.incident_chart import IncidentChart, incident_chart

FIRST_CLUES = 3  # that are shown without unfolding
_EVENT_LENGTH = 160  # characters that fit into one line on a laptop
_RESTATED_SHARE = 0.8  # of a sentence: the rest is no more than the name of a node
_BANNER_TONES = ("bad", "doubtful", "good")  # the worst first
_EVENT_TONES = {
    LinkRole.FAULT: "fault",
    LinkRole.OBSTACLE: "setback",
    LinkRole.AFTERMATH: "setback",
    LinkRole.REPAIR: "repair",
}
_FIRST_ASPECTS = frozenset({Aspect.CAUSE, Aspect.SAID, Aspect.DIFFERS, Aspect.CHANGED})


class Banner(NamedTuple):
    """The state lines and the warnings on data, in one box."""

    tone: str  # the kind of its worst line
    main: list[StateLine]
    details: list[StateLine]


class EventLine(NamedTuple):
    """An event of the answer."""

    time: str
    text: str
    tone: str  # "bare" if only its time connects it with the others
    source: Source | None
    related: RelatedTrouble | None  # whose title is the text


class FirstScreen(NamedTuple):
    """What the page shows below a headline, besides the steps."""

    events: list[EventLine]
    related_troubles: list[RelatedTrouble]  # that no event tells
    other_troubles: list[Finding]
    explanation: list[LabelledParts]
    folded_explanation: list[LabelledParts]


def first_screen(report: Report) -> FirstScreen:
    """Return the layout of a report's answer."""
    answer, events = report.answer, list(_event_lines(report))
    related_troubles = [
        related for related in answer.related_troubles if all(event.related is not related for event in events)
    ]
    first, folded = _explanation(report, answer.events)
    told = [*filter(None, [answer.headline.finding]), *(related.finding for related in answer.related_troubles)]
    others = [other for other in answer.distinct_troubles if not any(_repeats(other, each) for each in told)]
    return FirstScreen(events, related_troubles, others, [*first, *_further_parts(answer)], folded)


def chart_maker(report: Report) -> Callable[[Report], IncidentChart | None]:
    """Return the function that gives the timeline of the incident of the report, or of one of its tabs."""
    facts = {fact.id: fact for fact, _ in report.facts}
    as_of_us = report.state.confirmed_us or report.state.time_us

    def chart_of(view: Report) -> IncidentChart | None:
        if report.timeline is None:
            return None
        return incident_chart(report.timeline, view.main_incident, view.answer.events, facts, as_of_us)

    return chart_of


def banner_of(answer: Answer) -> Banner:
    """Return the banner.  Its main lines say what is or was down; counts, the time and the risks are its details.

    The worst line leads.  Beside a warning on data, that nothing is down is only a detail.
    """
    warnings = answer.warnings_above_headline
    lines = [*answer.state_lines, *(StateLine("bad", None, warning) for warning in warnings)]
    main = [line for line in lines if line.label or line.text in warnings]
    kinds = {line.kind for line in main}
    tone = next((kind for kind in _BANNER_TONES if kind in kinds), "plain")
    finding = answer.headline.finding
    if warnings:
        main = [line for line in main if line.kind != "good"]
    elif tone == "good" and finding and finding.claim.at_end.is_live_warning:  # it runs, but it is not well
        tone = "doubtful"
    main.sort(key=lambda line: line.kind != tone)
    return Banner(tone, main, [*answer.risk_lines, *(line for line in lines if line not in main)])


def _event_lines(report: Report) -> Iterator[EventLine]:
    """Yield the events.  The first that a further trouble explains has its title, so that it is told once."""
    answer = report.answer
    untold = {related.finding.claim.links.number: related for related in answer.related_troubles}
    for link, row in zip(answer.events, event_rows(report), strict=True):
        related = None if link.claim is None else untold.pop(link.claim, None)
        text = related.finding.title if related else row.text
        text = short_title(text, _EVENT_LENGTH - len(related.label if related else ""))
        yield EventLine(row.time, text, _tone_of(link, answer), next(iter(link.statement.sources), None), related)


def _repeats(other: Finding, told: Finding) -> bool:
    """Say whether a trouble that keeps nothing down has the node and the very reason of one that is `told`."""
    is_same_place = other.node == told.node and other.resource in (None, told.resource)
    if other.claim.outages or not is_same_place:
        return False
    return any(told.title.endswith(clause) for clause in _closing_clauses(other.title))


def _closing_clauses(text: str) -> Iterator[str]:
    """Yield a phrase of several words, and those within it that it ends with."""
    if isinstance(text, Phrase) and " " in text:
        yield text
        for inner in text.parts or text.words.values():
            if text.endswith(str(inner)):
                yield from _closing_clauses(inner)


def _further_parts(answer: Answer) -> list[LabelledParts]:
    """Return the reasons of a later trouble that keeps a service down, and the notes on the recovery."""
    obstacles = () if answer.first_fault else answer.related_troubles[:1]
    texts = [(related.label, related.reasons) for related in obstacles if related.reasons]
    texts += [(label, [text]) for label, text in answer.notes]
    return [
        LabelledParts(Aspect.CAUSE, label, tuple(Part(Aspect.CAUSE, sentence) for sentence in sentences))
        for label, sentences in texts
    ]


def _tone_of(link: AccountLink, answer: Answer) -> str:
    """Return how an event is drawn.  Without an incident, each event is a separate piece of planned work."""
    is_bare = link.tie is Tie.TIME or answer.incident is None
    return "bare" if is_bare else _EVENT_TONES.get(link.role, "plain")


def _explanation(report: Report, events: Sequence[AccountLink]) -> tuple[list[LabelledParts], list[LabelledParts]]:
    """Return the cause with the best clues, and all else that is known of the headline."""
    headline = report.headline
    own, deciding = parts_not_in_proof(headline, report), report.proof(headline.evidence).deciding
    if headline.finding is None and report.answer.first_fault:  # a loss of data has the clues of the fault behind it
        headline = report.answer.first_fault
        own = parts_not_in_state_lines(headline, report)
    best, whole = (
        parts_not_in_account(
            with_clues(own, headline.finding, most, deciding, has_bystanders=most == MOST_CLUES), events
        )
        for most in (FIRST_CLUES, MOST_CLUES)
    )
    first = [group for group in best if group.aspect in _FIRST_ASPECTS or not events]
    first = _without(first, _changes_among(first, events))
    first = _without(first, _quoted_by(report.answer.other_troubles, first))
    first = _without(first, list(_restating(headline.sentence, first)))
    first = _without(first, _quoted_in(deciding, first))
    first = _without(first, _pointers_to(report.answer.related_troubles, first))
    return _with_one_label_each(first), _without(whole, [part for group in first for part in group.parts])


def _restating(title: str, groups: Sequence[LabelledParts]) -> Iterator[Part]:
    """Yield the sentences on the cause that say hardly more than the end of the title."""
    clauses = list(_closing_clauses(title))
    for part in (part for group in groups if group.aspect is Aspect.CAUSE for part in group.parts):
        if any(clause in part.sentence and len(clause) >= _RESTATED_SHARE * len(part.sentence) for clause in clauses):
            yield part


def _changes_among(groups: Sequence[LabelledParts], events: Sequence[AccountLink]) -> list[Part]:
    """Return the changes that cite the line of an event, such as the command that set the incident off."""
    lines = {source for link in events for source in link.statement.sources}
    changes = (part for group in groups if group.aspect is Aspect.CHANGED for part in group.parts)
    return [part for part in changes if any((line.file, line.line) in lines for line in part.proof[:1])]


def _quoted_by(troubles: Sequence[Finding], groups: Sequence[LabelledParts]) -> list[Part]:
    """Return the quotations whose message is in the title of another trouble."""
    messages = [word for word in words_in(trouble.title for trouble in troubles) if len(word) >= SHORTEST_QUOTATION]
    parts = (part for group in groups for part in group.parts)
    return [part for part in parts if part.words and any(message in part.words for message in messages)]


def _quoted_in(lines: Sequence[Evidence], groups: Sequence[LabelledParts]) -> list[Part]:
    """Return the quotations whose message is in one of `lines`, although they cite another log."""
    parts = (part for group in groups for part in group.parts)
    return [part for part in parts if part.words and any(part.words in line.text for line in lines)]


def _pointers_to(troubles: Sequence[RelatedTrouble], groups: Sequence[LabelledParts]) -> list[Part]:
    """Return the sentences that only name a trouble which has its own line."""
    pointers = {Phrase("Related finding: {why}.", why=related.finding.title) for related in troubles}
    return [part for group in groups for part in group.parts if part.sentence in pointers]


def _with_one_label_each(groups: Sequence[LabelledParts]) -> list[LabelledParts]:
    """Merge the groups whose labels differ only in case, as those of the agent Squid and the program squid do."""
    merged: dict[str, LabelledParts] = {}
    for group in groups:
        earlier = merged.get(group.label.lower())
        merged[group.label.lower()] = earlier._replace(parts=(*earlier.parts, *group.parts)) if earlier else group
    return list(merged.values())


def _without(groups: Sequence[LabelledParts], shown: Sequence[Part]) -> list[LabelledParts]:
    rest = (group._replace(parts=tuple(part for part in group.parts if part not in shown)) for group in groups)
    return [group for group in rest if group.parts]
