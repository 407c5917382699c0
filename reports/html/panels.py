"""Lays out each block of the answer, and each other incident, as a panel: the page shows one at a time."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import takewhile
from typing import NamedTuple

from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from reports.content.report_data import Report, Timeline
from reports.findings.block_parts import Explanation, Quote, explanation_of, quote_of
from reports.findings.further_troubles import related_worth_listing, worth_listing
from reports.html.event_lines import EventLine, event_lines
from reports.incident_list.account_rows import undated_rows
from reports.incident_list.entry_texts import compact_length_text
from reports.incident_list.model import IncidentEntry
from reports.summary.answer_data import AlikeTroubles, Answer, Block, Headline, RelatedTrouble
from reports.timeline.incident_chart import IncidentChart, incident_chart

_LONGEST_HEADING = 120  # characters: two lines on a laptop


class Panel(NamedTuple):
    """One cause, with its state, its proof, its part of the timeline and its steps."""

    key: str  # in the URL: the number of its incident, "7-2" for a second cause in it, "0" without one
    view: Report  # has the answer on its incident
    block: Block
    entry: IncidentEntry | None
    is_down: bool
    owns_finding: bool  # links to its finding lead here
    headline: str
    reason: str | None  # the sentences below the headline
    explanation: Explanation  # without those
    events: list[EventLine]
    chart: IncidentChart | None
    steps_before: str | None  # says which steps of other panels its own may rely on
    alike: list[AlikeTroubles]
    related_troubles: list[RelatedTrouble]  # those that matter
    other_troubles: list[Finding]  # likewise, from outside the incident
    omitted_count: int  # of the troubles that matter, too

    @property
    def untold_troubles(self) -> list[RelatedTrouble]:
        """The related troubles that no event tells."""
        told = {id(event.related) for event in self.events}
        return [related for related in self.related_troubles if id(related) not in told]

    @property
    def undated_failures(self) -> list[str]:
        """The failures that have no place among the events."""
        return [row.text for row in undated_rows(self.view.answer)]

    @property
    def outcome(self) -> str | None:
        """What came of the failure, unless the state above the headline tells that."""
        finding = self.block.headline.finding
        if finding is None or finding.wording.outcome is None or self.block.state:
            return None
        return Phrase("Outcome: {outcome}.", outcome=finding.wording.outcome)

    @property
    def so_far(self) -> str:
        """How long its services have been down.  That is known only if the incident's main service is among them."""
        entry = self.entry
        if entry is None or not entry.so_far:
            return ""
        is_own = any(each.service in self.block.services for each in entry.downtimes[:1])
        return compact_length_text(entry.so_far) if is_own and any(entry.so_far) else ""


def panels_of(report: Report, timeline: Timeline | None) -> list[Panel]:
    """Return the panels, that of the headline first."""
    facts = {fact.id: fact for fact, _ in report.facts}
    entries = {entry.number: entry for entry in report.incidents if entry.number}
    panels: list[Panel] = []
    counts: Counter[int] = Counter()  # of the panels of each incident
    anchored: set[int | None] = set()  # the findings that an earlier panel owns
    for view, block in _blocks(report):
        is_first = not panels
        is_of_answer = len(panels) < len(report.answer.blocks)  # and not of another incident
        number, finding = block.incident or 0, block.headline.finding
        counts[number] += 1
        reason, explanation = _explained(block, view)
        headline, failure = _heading(block.headline, explanation)
        related, omitted_related = related_worth_listing(block, view.answer)
        others, omitted_others = worth_listing(view.answer.remaining_troubles if is_first else [], view.answer)
        answer = report.answer if is_of_answer else view.answer
        panel = Panel(
            key=f"{number}-{counts[number]}" if counts[number] > 1 else str(number),
            view=view,
            block=block,
            entry=entries.get(number),
            is_down=bool(block.services) and is_of_answer,
            owns_finding=finding is not None and finding.number not in anchored,
            headline=view.answer.maintenance or block.heading(headline),
            reason=reason,
            explanation=explanation._replace(failure=failure),
            events=list(event_lines(view, block)),
            chart=None,
            steps_before=_steps_before(block, answer),
            alike=[alike for alike in answer.alike if _block_of(alike, answer) is block],
            related_troubles=related,
            other_troubles=others,
            omitted_count=omitted_related + omitted_others,
        )
        if finding:
            anchored.add(finding.number)
        panels.append(panel._replace(chart=_chart(panel, timeline, facts)) if timeline else panel)
    return panels


def _heading(headline: Headline, explanation: Explanation) -> tuple[str, str | None]:
    """Return the heading, with what failed where.  If that is too long, the failure is a line of its own above the cause."""
    finding = headline.finding
    if finding is None or finding.wording.gist.with_failure is None or finding.claim.topic is Topic.LOST_NODE:
        return headline.text, explanation.failure  # the headline has its subject
    if len(finding.wording.gist.with_failure) > _LONGEST_HEADING:
        return headline.text, finding.wording.gist.failure
    return headline.missing_spare or finding.wording.gist.with_failure, None


def _blocks(report: Report) -> Iterator[tuple[Report, Block]]:
    """Yield the blocks of the answer, and then those of the other incidents, the latest first."""
    views = {tab.entry.number: report.on_tab(tab) for tab in report.tabs}
    first, *others = report.answer.blocks
    yield report, first
    without_events = replace(report, answer=report.answer._replace(events=(), undated_failures=(), notes=()))
    for block in others:
        is_of_headline = block.incident is not None and block.incident == first.incident
        view = report if is_of_headline else views.get(block.incident, without_events)
        yield view, block
    told = {block.incident for block in report.answer.blocks}
    for number in reversed(views):
        if number not in told:
            yield from ((views[number], block) for block in views[number].answer.blocks)


def _steps_before(block: Block, answer: Answer) -> str | None:
    """Return a sentence on the services whose steps precede those of a block, if there are any.

    The steps for each service assume that the earlier ones are done, for example that a node is out of standby.
    """
    own = {step.restores for step in block.steps}
    restoring = [step for step in answer.plan if step.restores and step.subject]
    earlier = [*takewhile(lambda step: step.restores not in own, restoring)]
    has_own_step = len(earlier) < len(restoring)
    if not (earlier and has_own_step):
        return None
    services = [*dict.fromkeys(filter(None, (step.subject for step in earlier)))]
    return Phrase("In the plan, these steps follow those for {services}.", services=abbreviated_list(services))


def _block_of(alike: AlikeTroubles, answer: Answer) -> Block:
    return next((block for block in answer.blocks if block.headline.finding is alike.first), answer.blocks[0])


def _explained(block: Block, view: Report) -> tuple[str | None, Explanation]:
    """Return the sentences below a headline, and the evidence."""
    whole = explanation_of(block, view)
    if view.answer.maintenance:  # its sentence says it all
        return None, Explanation(None, None, [], whole.first + whole.rest)
    reason, whole = _split_off_reason(whole)
    return reason, _with_clues_to_fault(whole, block, view)._replace(quote=_quote(block, view))


def _split_off_reason(explanation: Explanation) -> tuple[str | None, Explanation]:
    if not explanation.first or explanation.first[0].aspect not in (Aspect.CAUSE, Aspect.MEANING):
        return None, explanation
    cause, *clues = explanation.first
    return cause.text, explanation._replace(first=clues)


def _with_clues_to_fault(explanation: Explanation, block: Block, view: Report) -> Explanation:
    """Add to a loss of data, which is no finding, the clues to the fault behind it."""
    if block.headline.finding or view.answer.first_fault is None:
        return explanation
    fault = explanation_of(block._replace(headline=view.answer.first_fault), view)
    return explanation._replace(first=explanation.first + fault.first, rest=explanation.rest + fault.rest)


def _quote(block: Block, view: Report) -> Quote | None:
    """Return the proof below a headline.  A short line of the CIB is quoted whole, and a long one is only cited."""
    quote, proof = quote_of(block.headline, view), view.proof(block.headline.evidence)
    if quote is None or quote.speaker:
        return quote
    if proof.deciding or quote.line not in proof.first:
        return quote
    return quote._replace(words="".join(line.text.strip() for line in proof.below_headline))


def _chart(panel: Panel, timeline: Timeline, facts: Mapping[str, Fact]) -> IncidentChart | None:
    view, state = panel.view, panel.block.state
    as_of_us = view.state.confirmed_us or view.state.time_us
    stated = state.facts if state and panel.block.services else ()
    return incident_chart(timeline, panel.entry, view.answer.cluster_events, facts, as_of_us, stated=stated)
