"""Gaps in the data: logs that are missing or end too early, damaged files, and lines that were dropped."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import distinct_events, events_of, quotes
from ha_report.cluster.model.core import NOT_IN_BUNDLE, PARTLY_READ, Event, InputFile, Source
from ha_report.cluster.nodes.membership_changes import other_names
from ha_report.cluster.nodes.used_units import is_about_other_unit
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LOG_LAG, RECENT_PAST
from ha_report.common.numerals import whole_number
from ha_report.common.phrases import format_date_time, format_time, listed, plural
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.rule_definition import rule
from ha_report.files.bundle_format import uncollected_caveat
from ha_report.history.operations.folded_failures import failures
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import ClaimScope, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps


def _is_unrelated(data: ClusterData, event: Event) -> bool:
    return event.program == "systemd" and is_about_other_unit(data, event.program, event.text)


def _logs_by_node(data: ClusterData) -> dict[str, list[TimeRange]]:
    """Return the periods of each node's logs that have cluster messages."""
    logs: dict[str, list[TimeRange]] = defaultdict(list)
    unrelated = Counter(event.file for event in events_of(data, "unit-failed") if _is_unrelated(data, event))
    for file in data.inputs:
        if (
            file.node
            and file.events > unrelated[file.path]
            and file.first_time_us is not None
            and file.last_time_us is not None
            and file.is_log
        ):
            logs[file.node].append(TimeRange(file.first_time_us, file.last_time_us))
    return logs


@rule("log-gap", topic=Topic.MISSING_DATA, depth=Depth.ADVICE)
def log_gap(data: ClusterData) -> Iterator[Finding]:
    """Say for which nodes there is no log, or none from the time of the failure."""
    yield from _absent_file_findings(data)
    logs = _logs_by_node(data)
    if not logs:
        return
    members = (node.name for node in data.nodes if {"guest", "ping"}.isdisjoint(node.roles))
    hosts = {node: {node, *other_names(data, node)} for node in members}
    missing = [node for node, names in hosts.items() if names.isdisjoint(logs)]
    if missing:
        # A central log has lines from several nodes.
        writers = {event.writer for event in data.event_rows if not _is_unrelated(data, event)}
        missing = [node for node in missing if hosts[node].isdisjoint(writers)]
    if missing:
        if any(_writer_of(data, file) in missing for file in data.inputs if file.is_log and file.last_time_us):
            title = Phrase("The logs have no cluster messages from {missing}", missing=listed(missing))
        else:
            title = Phrase("No logs from {missing} were read", missing=listed(missing))
        gap = _gap_finding(
            title,
            "",
            missing[0],
            (
                Step(
                    Phrase(
                        "Collect the logs from {missing} too, and analyze them all together.", missing=listed(missing)
                    )
                ),
            ),
            Phrase("What happened on {missing} is known only from the other nodes' logs.", missing=listed(missing)),
        )
        scope = ClaimScope(repeats_caveat=uncollected_caveat(missing) in data.caveats)
        yield gap._replace(claim=gap.claim._replace(scope=scope))
    yield from _uncovered_failure(data, logs)
    truncated = [file for file in data.inputs if file.skipped and file.skipped.startswith(PARTLY_READ)]
    if truncated:
        yield _gap_finding(
            Phrase(
                "{count} could not be read to the end: {paths}",
                count=plural(len(truncated), "file"),
                paths=listed((file.path for file in truncated), 3),
            ),
            f"{truncated[0].skipped}.",
            truncated[0].node,
            (Step(Phrase("Get an undamaged copy.")),),
        )


def _uncovered_failure(data: ClusterData, logs: dict[str, list[TimeRange]]) -> Iterator[Finding]:
    """Yield the gap at the first failure that has no log, passing over those from long before the latest."""
    uncovered = [
        (failure.time_us, failure.node, failure.resource)
        for failure in failures(data)
        if failure.node in logs and failure.time_us is not None and not _covers(logs[failure.node], failure.time_us)
    ]
    if not uncovered:
        return
    since_us = max(uncovered)[0] - RECENT_PAST
    time_us, node, resource = next(each for each in uncovered if each[0] >= since_us)
    title = Phrase(
        "The logs from {node} do not cover {time}, when {resource} failed",
        node=node,
        time=_time_text(data, time_us),
        resource=resource,
    )
    step = Step(Phrase("Collect the logs for that time, or provide the rotated ones (such as pacemaker.log-*.gz)."))
    gap = _gap_finding(title, _why_not_covered(logs[node], time_us), node, (step,))
    yield _limited_to(gap, ClaimScope(unlogged_us=tuple(each_us for each_us, _, _ in uncovered if each_us >= since_us)))


def _limited_to(gap: Finding, scope: ClaimScope) -> Finding:
    return gap._replace(claim=gap.claim._replace(scope=scope))


def _writer_of(data: ClusterData, log: InputFile) -> str | None:
    """Return the node of a log.  One without cluster messages may be assigned to none, though its lines name their host."""
    return log.node or data.fields_of(data.quotes.evidence(Source(log.path, 1)).text).node


def _absent_file_findings(data: ClusterData) -> Iterator[Finding]:
    absent = [file.path for file in data.inputs if file.skipped == NOT_IN_BUNDLE]
    if absent:
        gap = _gap_finding(
            Phrase("The bundle lacks {count} that its manifest lists", count=plural(len(absent), "file")),
            Phrase("The following were collected, but are not among these files: {paths}.", paths=listed(absent)),
            None,
            (Step(Phrase("Get an undamaged copy.")),),
        )
        yield _limited_to(gap, ClaimScope(repeats_caveat=True))  # the note on skipped files names them


def _covers(logs: list[TimeRange], time_us: int) -> bool:
    return any(log.begin_us - LOG_LAG <= time_us <= log.end_us + LOG_LAG for log in logs)


def _why_not_covered(logs: list[TimeRange], time_us: int) -> str:
    """Return a sentence that says when the logs end or begin. They do not show why they were cut."""
    if ends := [log.end_us for log in logs if log.end_us < time_us]:
        return Phrase(
            "They break off at {time}, so the lines that show the reason are missing.", time=format_time(max(ends))
        )
    begin = format_time(min(log.begin_us for log in logs))
    return Phrase("They begin only at {time}, so the lines that show the reason are missing.", time=begin)


def _gap_finding(title: str, cause: str, node: str | None, remedy: Steps, impact: str = "") -> Finding:
    parts = (Part(Aspect.MEANING, impact),)
    return Finding(
        severity="notice",
        confidence=CERTAIN,
        wording=FindingWording(title=title, cause=cause, parts=parts),
        node=node,
        steps=remedy,
    )


@rule("rate-limited", topic=Topic.MISSING_DATA, depth=Depth.ADVICE)
def rate_limited(data: ClusterData) -> Iterator[Finding]:
    """Say that the logging service dropped lines, so that a missing message proves nothing."""
    by_node: dict[str | None, list[Event]] = defaultdict(list)
    for event in distinct_events(events_of(data, "log-lost")):
        by_node[event.writer].append(event)
    for node, events in by_node.items():
        lost = sum(whole_number(event.value) or 0 for event in events)
        gap = Finding(
            severity="notice",
            confidence=CERTAIN,
            wording=FindingWording(
                title=Phrase(
                    "{lost} lines from {node} were dropped by its logging service",
                    lost=lost or Phrase("Some"),
                    node=node or Phrase("a node"),
                ),
                cause=Phrase("The logging service applies a rate limit."),
                parts=(
                    Part(
                        Aspect.MEANING,
                        Phrase("Lines about a failure may be missing. The detail log (pacemaker.log) is not limited."),
                    ),
                ),
            ),
            node=node,
            time=utc(events[0].time_us),
            evidence=quotes(data, events[:4]),
            steps=(
                Step(
                    Phrase(
                        "Lift the limit: RateLimitIntervalSec=0 in journald.conf, or imuxsock's"
                        ' SysSock.RateLimit.Interval="0" in rsyslog.conf.'
                    )
                ),
            ),
        )
        yield _limited_to(gap, ClaimScope(gap_times_us=tuple(event.time_us for event in events if event.time_us)))


def _time_text(data: ClusterData, time_us: int) -> str:
    """Return a time, with its date if it is long before the end of the files."""
    is_old = (data.window_us[1] or time_us) - time_us > RECENT_PAST // 2
    return format_date_time(time_us) if is_old else format_time(time_us)
