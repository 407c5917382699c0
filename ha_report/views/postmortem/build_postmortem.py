"""Lays the answer out as the draft of a postmortem: without its steps and people's names, and with gaps to fill in.

Only the headings, the gaps and the remarks on the document itself are worded here.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.times import TimeWord, microseconds
from ha_report.common.translation import Phrase
from ha_report.views.postmortem.blocks import Blocks, ListItem, bullets, gap, labelled, paragraph
from ha_report.views.postmortem.cause_sentences import (
    cause_sentences,
    circumstances,
    related_trouble_items,
    with_certainty,
)
from ha_report.views.postmortem.internal_details import without_user_names
from ha_report.views.postmortem.tables import downtime_table, planned_work_table, timeline_links, timeline_table
from reports.content.report_data import Postmortem, PostmortemBlock, Report
from reports.incident_list.entry_texts import WHY_IT_LASTED
from reports.summary.answer_data import Answer, Headline, StateLine

_EFFECT_ON_USERS = Phrase("What did users notice, how many were affected, and for how long?")
_FOLLOW_UP = Phrase("What will be done to prevent a repeat, by whom, and by when?")


def postmortem_of(data: ClusterData, report: Report) -> Postmortem:
    """Return the postmortem on what the answer of a report is about."""
    report = replace(report, answer=report.answer.from_first_fault)
    sections = _quiet_sections(data, report) if _is_quiet(report) else _trouble_sections(data, report)
    return Postmortem(
        _title(report),
        tuple(
            (heading, tuple(_for_outsiders(data, block) for block in blocks))
            for heading, blocks in sections.items()
            if blocks
        ),
    )


def _is_quiet(report: Report) -> bool:
    return not (report.main_incident or report.headline.finding or report.state.has_trouble)


def _for_outsiders(data: ClusterData, block: PostmortemBlock) -> PostmortemBlock:
    return block._replace(rows=tuple(tuple(without_user_names(data, cell) for cell in row) for row in block.rows))


def _title(report: Report) -> str:
    name = report.cluster.name
    title = Phrase("Incident report for the cluster {name}", name=name) if name else Phrase("Incident report")
    if onset_us := _onset_us(report):
        return Phrase("{title}, {time}", title=title, time=TimeWord(onset_us, dated=True))
    return title


def _onset_us(report: Report) -> int | None:
    """Return when the trouble began, as the list has it."""
    if entry := report.main_incident:
        return entry.begin.time_us
    finding = report.headline.finding
    return microseconds(finding.time) if finding and finding.time else None


def _quiet_sections(data: ClusterData, report: Report) -> dict[str, Blocks]:
    answer, headline = report.answer, report.headline
    details = headline.cause if headline.is_healthy else None
    lines = [line for line in _state_lines(answer) if line.full_text.casefold() != headline.sentence.casefold()]
    return {
        Phrase("Summary"): (
            *paragraph(headline.sentence, details or ""),
            *bullets([*_state_items(lines), *map(ListItem, answer.data_warnings), *_gap_items(answer)]),
        ),
        Phrase("Planned work"): planned_work_table(data, report),
    }


def _trouble_sections(data: ClusterData, report: Report) -> dict[str, Blocks]:
    answer = report.answer
    own = [line for line in _state_lines(answer) if _is_about_subject(line, report)]
    others = [line for line in _state_lines(answer) if line not in own]
    losses = [answer.data_loss.warning] if answer.data_loss else []
    return {
        Phrase("Summary"): (
            *paragraph(*losses),
            *paragraph(_headline_text(answer.headline), *cause_sentences(answer.headline)),
            *bullets(
                [
                    *circumstances(answer.headline, timeline_links(report)),
                    *related_trouble_items(answer),
                    *_state_items(own),
                    *_delay_items(report),
                ]
            ),
            *paragraph(*_scope_sentences(report)),
        ),
        Phrase("Impact"): (
            *downtime_table(data, report),
            *bullets(ListItem(warning) for warning in answer.data_warnings if warning not in losses),
            *gap(_EFFECT_ON_USERS),
        ),
        Phrase("Timeline"): (
            *timeline_table(data, report),
            *bullets(ListItem(labelled(label, text)) for label, text in answer.notes if label != WHY_IT_LASTED),
        ),
        Phrase("Planned work"): planned_work_table(data, report),
        Phrase("Last known state"): bullets([*_lasting_items(answer), *_state_items(others), *_gap_items(answer)]),
        Phrase("Follow-up actions"): gap(_FOLLOW_UP),
    }


def _headline_text(headline: Headline) -> str:
    if headline.finding is None:
        return headline.sentence
    return with_certainty(headline.sentence, headline.finding, headline.finding.outcome)


def _state_lines(answer: Answer) -> tuple[StateLine, ...]:
    return *answer.state_lines, *answer.risk_lines


def _is_about_subject(line: StateLine, report: Report) -> bool:
    """Say whether a state line tells what the trouble did.  What is down now may be the work of another incident."""
    if line.label is None or line.kind == "good":
        return False
    if entry := report.main_incident:
        return not set(line.facts).isdisjoint(entry.facts)
    return line.kind in ("bad", "doubtful")


def _state_items(lines: Sequence[StateLine]) -> Iterator[ListItem]:
    """Yield an item for each line, one for the counts with their time, and the doubts about the files."""
    yield from (ListItem(line.full_text, line.facts) for line in lines if line.label)
    if counts := [line for line in lines if not line.label and line.kind != "caveat"]:
        text = Phrase.joined((line.full_text for line in counts), ", ")
        yield ListItem(text, tuple(fact for line in counts for fact in line.facts))
    yield from (ListItem(labelled(Phrase("Note"), line.full_text)) for line in lines if line.kind == "caveat")


def _delay_items(report: Report) -> Iterator[ListItem]:
    if delays := report.main_incident.course.delays if report.main_incident else ():
        text = Phrase.joined(delay.sentence for delay in delays)
        yield ListItem(labelled(WHY_IT_LASTED, text), tuple(fact for delay in delays for fact in delay.facts))


def _lasting_items(answer: Answer) -> Iterator[ListItem]:
    """Yield what the incident has left wrong, and what else keeps a service down."""
    for link in answer.events:
        if link.holds and link.time.time_us is None:
            yield ListItem(link.statement.text, link.statement.facts)
    for finding in answer.other_troubles:
        if finding.claim.outages:
            yield ListItem(labelled(Phrase("Also found"), with_certainty(finding.title, finding)))


def _gap_items(answer: Answer) -> Iterator[ListItem]:
    return (ListItem(labelled(Phrase("Note"), text)) for text in answer.gaps)


def _scope_sentences(report: Report) -> Iterator[str]:
    if report.main_incident and report.incident_count > 1:
        numbers = {"number": str(report.main_incident.number), "all": f"{report.incident_count:,}"}
        yield Phrase("The records show {all} incidents; only number {number} is described here.", **numbers)
    if _onset_us(report):
        yield Phrase("All times are in {zone}.", zone=report.zone.tzname(None))
