"""Checks that each sentence on what happened names its facts, and that these are in the report."""

from ha_report.answer.overall_lines import UNKNOWN_STATE
from ha_report.answer.state_lines import NO_FAILURE_LISTED, NOTHING_FAILED
from ha_report.answer.unread_failures import NOT_UNDERSTOOD
from ha_report.results.finding_wording import Aspect
from reports.timeline.lane_members import with_members

NO_FACTS = ("decided", "transition", "stopped")  # marks that repeat a line of the scheduler


def sentences_with_facts(report):
    """Yield the place, the text and the ids of each sentence that has to tell facts."""
    yield from (
        ("state", part.full_text, part.facts) for part in report.state_lines if not is_about_files(report, part)
    )
    for finding in report.findings:
        impact = (part for part in finding.wording.parts if part.aspect is Aspect.IMPACT)
        yield from ((f"impact of {finding.rule}", part.sentence, part.facts) for part in impact)
    yield from (("story", step.sentence, step.facts) for step in report.story)
    for lane in with_members(report.timeline.lanes) if report.timeline else ():
        yield from (("timeline", mark.kind, mark.facts) for mark in lane.marks if mark.kind not in NO_FACTS)
        yield from ((f"bar of {lane.name}", bar.state, bar.facts) for bar in lane.bars if bar.state == "down")
    for row, event in zip(
        report.postmortem.timeline, report.answer.from_first_fault.chronicle.for_postmortem, strict=True
    ):
        if row.facts or not event.link.proof:  # a job or a shell is no fact, and has its own lines as proof instead
            yield "postmortem", row.what, row.facts


def is_about_files(report, part):
    """Say whether a state line only says what the files have or lack, such as resources that no file names."""
    lacks_names = (report.state.hidden and part.kind == "doubtful") or (
        not report.state.resources and part.kind == "good"
    )
    is_about_lines = part.label in (UNKNOWN_STATE, NOT_UNDERSTOOD, "Still reporting errors")  # unreadable, or repeated
    return (
        part.kind in ("source", "caveat")
        or is_about_lines
        or lacks_names
        or part.full_text in (NOTHING_FAILED, NO_FAILURE_LISTED, UNKNOWN_STATE)
    )


def without_facts(report):
    """Return the sentences that name no fact, or one that the report does not list."""
    known = {worded.fact.id for worded in report.facts}
    return [f"{place}: {text}" for place, text, ids in sentences_with_facts(report) if not ids or not known >= {*ids}]
