"""The headline of the report: what failed, where and why; or that nothing failed, and how far the data can show that.

Of several incidents each has a tab with its own headline: that of the report first, then the others, the latest first.
"""

from collections.abc import Sequence
from datetime import timedelta

from ha_report.incident.finding import Depth, Finding, Topic
from ha_report.incident.history.last_state import is_node_up, whereabouts
from ha_report.incident.history.service_state import ServiceState
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence, FailedOperation
from ha_report.incident.story.chapters import Chapter, chapters, is_outdated
from ha_report.times import SECOND, instant, utc
from ha_report.translation import Phrase
from reports.event_table import EventRow, EventTable
from reports.formatting import failure_text, list_text, message_text
from reports.no_failure import counted_failures, no_failure_verdict, snapshot_problems
from reports.report_data import ChapterTab, FailureGroup, Verdict

UNKNOWN = Phrase("No rule in ha-report explains this yet. The log lines about the failure are the best lead.")

COULD_NOT_START = "could not start"  # in the titles of findings on failed starts
MOST_LINES = 4  # of evidence where no rule knows the cause
AGENT_TIME = timedelta(seconds=10)  # an agent logs its errors during the operation, which seldom takes longer
ROUNDING = timedelta(seconds=1)  # the time of a failure may come from a source without fractions
LONG_AGO = timedelta(days=1)
RESULT = "operation-result"
MOST_TABS = 6  # the errors of more incidents are among the other findings
AROUND_US = 10 * SECOND  # shown before and after an incident


def verdict_of(
    incident: Incident,
    findings: Sequence[Finding],
    failure_groups: Sequence[FailureGroup],
    events: EventTable,
    state: ServiceState,
) -> Verdict:
    """Return the first finding as the verdict, unless it is only advice, old, or a remark on a healthy cluster."""
    outdated = [finding for finding in findings if is_outdated(incident, finding)]
    recent = [finding for finding in findings if finding not in outdated]
    if any(finding.severity == "error" for finding in recent):
        return error_verdict(incident, recent[0])
    over = [finding for finding in recent if finding.claim.topic == Topic.OLD_RECORD]
    explained = {(finding.resource, finding.node) for finding in (*over, *outdated)}
    current = [group for group in failure_groups if (group.first.resource, group.first.node) not in explained]
    if current:
        return failures_verdict(current, events)
    problems = [*snapshot_problems(incident), *counted_failures(incident, explained)]
    no_failure = no_failure_verdict(incident, recent, events, state, problems)
    if not recent or recent[0].claim.depth == Depth.ADVICE:
        return no_failure
    first = recent[0]
    is_node_down = first.node in {node.name for node in state.members.down}
    is_news = not (no_failure.is_healthy or problems or is_long_over(incident, first))
    leads = first.severity == "warning" or is_node_down or is_news or (over and failure_groups)
    return finding_verdict(first) if leads else no_failure


def is_long_over(incident: Incident, finding: Finding) -> bool:
    """Return whether a finding is a mere notice on a node that is up, from long before the end of the files."""
    if finding.severity != "notice" or finding.time is None or not is_node_up(incident, finding.node or ""):
        return False
    return instant(incident.window_us[1] or 0) - finding.time > LONG_AGO


def error_verdict(incident: Incident, finding: Finding) -> Verdict:
    """Return an error as the verdict; of a resource that only failed to start on one more node, it says first where it runs."""
    verdict = finding_verdict(finding)
    running = whereabouts(incident, finding.resource).running if finding.resource and finding.node else ()
    if not running or finding.node in running:
        return verdict
    return verdict._replace(sentence=with_place(verdict.sentence, list_text(list(running))))


def with_place(title: str, nodes: str) -> str:
    """Return a title such as "web could not start on node02: ..." as "web runs on node01, but could not start on node02: ..."."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined([with_place(title.parts[0], nodes), *title.parts[1:]], title.gap)
    if "title" in title.words and title.number is None:  # another title, with something added to it
        return Phrase(title.template, **{**title.words, "title": with_place(title.words["title"], nodes)})
    if title.words.get("attempted") != COULD_NOT_START or title.number is not None:
        return title
    attempted = Phrase("runs on {nodes}, but could not start", nodes=nodes)
    return Phrase(title.template, **{**title.words, "attempted": attempted})


def finding_verdict(finding: Finding) -> Verdict:
    """Return a finding as the verdict."""
    confidence = None if finding.claim.is_cause_unknown else finding.confidence
    return Verdict(finding.title, finding.severity, confidence, finding.cause, finding, finding.evidence)


def failures_verdict(failure_groups: Sequence[FailureGroup], events: EventTable) -> Verdict:
    """Return the first failure and the number of the others, where no rule knows the cause."""
    other_failures = sum(group.count for group in failure_groups[1:])
    sentence = failure_text(failure_groups[0])
    if other_failures:
        sentence = Phrase.counted(
            "{failure}; {count} other operation failed too",
            "{failure}; {count} other operations failed too",
            other_failures,
            failure=sentence,
        )
    return Verdict(sentence, "error", None, UNKNOWN, None, lines_about(failure_groups[0].first, events))


def lines_about(failed: FailedOperation, events: EventTable) -> tuple[Evidence, ...]:
    """Return the agent's errors about a failure, then the lines of the cluster, its result last.

    Where no rule knows the cause, these lines are the best lead there is.
    """
    wanted = set(failed.sources)
    rows: dict[str, EventRow] = {}  # by message: of copies in several logs the longest is kept
    errors = (number for number, severity in enumerate(events.severity) if severity == "error")
    for row in map(events.row, sorted({*events.numbers_at(wanted), *errors})):
        if row.source in wanted or is_error_before(failed, row):
            message = message_text(row.text)
            rows[message] = max(rows.get(message, row), row, key=lambda copy: len(copy.text))
    ordered = sorted(rows.values(), key=lambda row: not row.kind.startswith("agent"))
    results = [row for row in ordered if row.kind == RESULT][:1]
    ordered = [*[row for row in ordered if row.kind != RESULT][: MOST_LINES - len(results)], *results]
    return tuple(Evidence(row.source.file, row.source.line, row.text) for row in ordered)


def is_error_before(failed: FailedOperation, row: EventRow) -> bool:
    """Return whether a row is an error about the same resource on the same node, shortly before the failure."""
    if row.severity != "error" or row.resource != failed.resource or row.node != failed.node:
        return False
    return row.time is not None and failed.time is not None and -ROUNDING <= failed.time - row.time <= AGENT_TIME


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
