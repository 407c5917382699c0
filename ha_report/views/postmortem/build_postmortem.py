"""Puts the draft of a postmortem together: without commands to run and people's names, and with gaps to fill in."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import abbreviated_list
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase
from ha_report.views.postmortem.blocks import Blocks, ListItem, bullets, labelled, paragraph, summary
from ha_report.views.postmortem.cause import cause_section, cause_sentence
from ha_report.views.postmortem.ending import ending_sentence, open_items, state_items
from ha_report.views.postmortem.follow_ups import follow_up_section
from ha_report.views.postmortem.impact import impact_section, impact_sentence
from ha_report.views.postmortem.internal_details import without_user_names
from ha_report.views.postmortem.review import Review, review_of
from ha_report.views.postmortem.terms import explanations_for
from ha_report.views.postmortem.timeline import planned_work_table, timeline_table
from reports.content.report_data import Postmortem, PostmortemBlock, Report
from reports.postmortem.plain_english import plain


def postmortem_of(data: ClusterData, report: Report) -> Postmortem:
    """Return the postmortem on what the answer of a report is about."""
    report = replace(report, answer=report.answer.from_first_fault)
    review = review_of(data, report)
    sections = _quiet_sections(data, report) if _is_quiet(report) else _trouble_sections(review)
    return Postmortem(
        _title(review),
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


def _title(review: Review) -> str:
    title: str = Phrase("Incident report")
    if review.entry and review.entry.downtimes:
        title = labelled(title, abbreviated_list([service for service, _ in review.entry.downtimes]))
    elif name := review.report.cluster.name:
        title = Phrase("Incident report for the cluster {name}", name=name)
    if review.onset_us:
        return Phrase("{title}, {time}", title=title, time=TimeWord(review.onset_us, dated=True))
    return title


def _quiet_sections(data: ClusterData, report: Report) -> dict[str, Blocks]:
    answer, headline = report.answer, report.headline
    details = headline.cause if headline.is_healthy else None
    lines = (*answer.state_lines, *answer.risk_lines)
    items = state_items([line for line in lines if line.full_text.casefold() != headline.sentence.casefold()])
    notes = map(ListItem, _doubts_about_files(report))
    return {
        Phrase("Summary"): (
            *paragraph(headline.sentence, details or ""),
            *bullets([*items, *map(ListItem, answer.data_warnings), *notes]),
        ),
        Phrase("Planned work"): planned_work_table(data, report),
    }


def _trouble_sections(review: Review) -> dict[str, Blocks]:
    still_open = Phrase(
        "Still open at {time|the end of the records}", time=review.end_us and review.clock(review.end_us)
    )
    sections: dict[str, Blocks] = {
        Phrase("Summary"): summary(impact_sentence(review), cause_sentence(review), ending_sentence(review)),
        Phrase("Impact"): impact_section(review),
        Phrase("Cause"): cause_section(review),
        Phrase("Timeline"): timeline_table(review),
        Phrase("Planned work"): () if review.entry else planned_work_table(review.data, review.report),
        still_open: bullets(open_items(review)),
        Phrase("Follow-up actions"): follow_up_section(review),
    }
    sections[Phrase("About this report")] = (
        *paragraph(*_scope_sentences(review), *_doubts_about_files(review.report)),
        *paragraph(*explanations_for(_whole_text(sections))),
    )
    return sections


def _whole_text(sections: Mapping[str, Blocks]) -> str:
    return " ".join(
        plain(cell) for blocks in sections.values() for block in blocks for row in block.rows for cell in row
    )


def _doubts_about_files(report: Report) -> list[str]:
    caveats = (line.full_text for line in report.answer.state_lines if line.kind == "caveat")
    return [labelled(Phrase("Note"), text) for text in (*caveats, *report.answer.gaps)]


def _scope_sentences(review: Review) -> Iterator[str]:
    report = review.report
    if review.end_us:
        words = {"name": report.cluster.name, "time": TimeWord(review.end_us, dated=True)}
        yield Phrase("This report rests on the records of the cluster {name|} up to {time}.", **words)
    if review.onset_us:
        yield Phrase("All times are in {zone}.", zone=report.zone.tzname(None))
