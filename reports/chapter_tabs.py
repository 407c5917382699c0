"""The incidents of a report as tabs: that of the headline first, then the others, the latest first."""

from collections.abc import Sequence

from ha_report.incident.claim import Topic
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.story.chapters import Chapter, chapters, is_outdated
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase
from reports.report_data import ChapterTab, Verdict
from reports.verdict import error_verdict

MOST_TABS = 6  # the errors of more incidents are among the other findings
AROUND_US = 10 * SECOND  # shown before and after an incident


def chapter_tabs(incident: Incident, findings: Sequence[Finding], verdict: Verdict) -> tuple[ChapterTab, ...]:
    """Return a tab for each incident; none if there is only one."""
    found = chapters(incident, findings)
    lead = next((chapter for chapter in found if any(entry is verdict.finding for entry in chapter.findings)), None)
    others = [chapter for chapter in reversed(found) if chapter is not lead]
    recent = [chapter for chapter in others if not all(is_outdated(incident, finding) for finding in chapter.findings)]
    if verdict.finding is None or not recent:
        return ()
    elsewhere = {id(finding) for chapter in others for finding in chapter.findings} | {id(verdict.finding)}
    together = tuple(finding for finding in findings if finding.severity == "error" and id(finding) not in elsewhere)
    return (
        tab(verdict.finding, verdict, together, lead),
        *(
            tab(chapter.findings[0], error_verdict(incident, chapter.findings[0]), chapter.findings[1:], chapter)
            for chapter in recent[: MOST_TABS - 1]
        ),
    )


def tab(finding: Finding, verdict: Verdict, others: tuple[Finding, ...], chapter: Chapter | None) -> ChapterTab:
    """Return the tab of an incident; without a `chapter`, nobody knows when it was."""
    begin, end = (chapter.begin_us - AROUND_US, chapter.end_us + AROUND_US) if chapter else (None, None)
    return ChapterTab(name_of(finding), finding.time, utc(begin), utc(end), verdict, others)


def name_of(finding: Finding) -> str:
    """Return a few words for an incident: "node07 lost", "app_web11"."""
    if finding.claim.topic == Topic.SPLIT:
        return Phrase("split brain")
    if finding.claim.topic == Topic.LOST_NODE and finding.node:
        return Phrase("{node} lost", node=finding.node)
    return finding.resource or finding.node or finding.title


def older_failures(incident: Incident, findings: Sequence[Finding], verdict: Verdict) -> tuple[Finding, ...]:
    """Return the failures from before the logs, which only a status output or the CIB still records."""
    found: dict[tuple[str | None, str | None], Finding] = {}  # one for each resource and node
    for finding in findings:
        is_failure = finding.severity == "error" or finding.claim.topic == Topic.OLD_RECORD
        if is_failure and finding is not verdict.finding and is_outdated(incident, finding):
            found.setdefault((finding.resource, finding.node), finding)
    return tuple(found.values())
