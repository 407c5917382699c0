"""Marks of the timeline: what happened at one moment, with the log lines that report it.

The mark of a fact has that fact's sentence.  Decisions are not facts: they repeat a line of the scheduler,
in the words of timeline_words.html.j2.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import (
    TimeIndex,
    distinct_events,
    events_at,
    events_of,
    file_rank,
    has_time,
)
from ha_report.cluster.model.core import Event, Evidence, FailedOperation, Source, base_name
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_order import with_times
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant, microseconds
from ha_report.facts.all_facts import facts_of
from ha_report.facts.effects import is_recovery
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_failures import failed_facts
from ha_report.incidents.segments.stays import stays_of
from ha_report.incidents.story.changes import change_steps
from ha_report.wording.statements import Statement, describe_end, describe_start
from reports.content.report_data import Mark
from reports.text.formatting import operation_text, result_text

EventsBySource = Mapping[Source, Event]  # the events by their lines

MAX_EVIDENCE = 3  # lines of one mark
MAX_QUOTED_CHANGES, MAX_LINES_TO_UNPACK = 300, 10_000
LONGEST_QUOTE = 300  # characters of a line
_MARK_KINDS = {
    FactKind.ABSENT: "lost", FactKind.FENCED: "fenced", FactKind.FENCING_CONFIRMED: "fenced", FactKind.FENCING_FAILED: "not-fenced",
}  # fmt: skip
_ONSETS_WITHOUT_LOSS = (Onset.REQUEST, Onset.FENCED, Onset.LEFT, Onset.UNKNOWN)

_ROLE = lazy_compile(
    r"\b(?:Started|Stopped|Promoted|Unpromoted|Master|Slave) (?=\S)"
)  # "Started node01 -> node02" in Pacemaker 1.0


def failure_marks(data: ClusterData, events: EventsBySource) -> dict[str, list[Mark]]:
    """Return the marks of failed operations by resource, in order of time."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    for failed, statement in _failed_runs(data):
        if failed.time is not None:
            words = {
                "sentence": statement.text,
                "resource": failed.resource,
                "operation": operation_text(failed.operation, failed.interval_ms),
                "node": failed.node or "",
                "result": result_text(failed),
                "reason": failed.exit_reason or "",
            }
            sources = _ranked_sources(failed, events)
            evidence = tuple(_evidence_at(source, events) for source in sources[:MAX_EVIDENCE])
            time = _exact_time(failed.time, sources, events)
            marks[base_name(failed.resource)].append(
                Mark(time, "failed", tuple(words.items()), evidence, facts=statement.facts)
            )
    return {name: sorted(resource_marks, key=lambda mark: mark.time) for name, resource_marks in marks.items()}


def _failed_runs(data: ClusterData) -> Iterator[tuple[FailedOperation, Statement]]:
    """Yield each failed run of an operation, with the statement of its fact as if that had happened once."""
    for failure, fact in failed_facts(data).items():
        if failure.has_result:
            statement = describe_start([fact._replace(occurrences=1)], None)
            yield from ((failed, statement) for failed in failure.operations)


def _ranked_sources(failed: FailedOperation, events: EventsBySource) -> list[Source]:
    """Return the lines that report a failure, those in the detail log of its node first."""
    folder = f"{failed.node}/"
    return sorted(
        failed.sources,
        key=lambda source: (source not in events, folder not in source.file, file_rank(source.file)),
    )


def _evidence_at(source: Source, events: EventsBySource) -> Evidence:
    event = events.get(source)
    text = event.text[:LONGEST_QUOTE] if event else ""
    return Evidence(source.file, source.line, text)


def _exact_time(time: datetime, sources: Iterable[Source], events: EventsBySource) -> datetime:
    """Return the time of a failure with its fraction, which a log often has where a snapshot has only the second."""
    if time.microsecond:
        return time
    times = [
        instant(event.time_us) for source in sources if (event := events.get(source)) and event.time_us is not None
    ]
    in_second = [candidate for candidate in times if timedelta(0) <= candidate - time < timedelta(seconds=1)]
    if not in_second:
        return time
    return min(in_second, key=lambda candidate: (not candidate.microsecond, candidate))


def cleanup_marks(data: ClusterData) -> dict[str, list[Mark]]:
    """Return the marks of clean-ups by resource."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    for time_us, fact, evidence in _facts_with_evidence(data, FactKind.CLEANED_UP):
        if fact.resource:
            marks[fact.resource].append(_fact_mark(time_us, fact, "cleaned", evidence))
    return marks


def node_marks(data: ClusterData) -> dict[str, list[Mark]]:
    """Return the marks of lost nodes, fencing and quorum by node, in order of time."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    for time_us, fact, evidence in _facts_with_evidence(data, *_MARK_KINDS):
        if fact.node and fact.onset not in _ONSETS_WITHOUT_LOSS:
            marks[fact.node].append(_fact_mark(time_us, fact, _MARK_KINDS[fact.kind], evidence))
    for time_us, fact, evidence in _facts_with_evidence(data, FactKind.NO_QUORUM):
        for node in fact.others:
            marks[node] += _quorum_marks(data, time_us, fact, evidence)
    return {name: sorted(of_node, key=lambda mark: mark.time) for name, of_node in marks.items()}


def _quorum_marks(data: ClusterData, time_us: int, loss: Fact, evidence: tuple[Evidence, ...]) -> Iterator[Mark]:
    yield _fact_mark(time_us, loss, "quorum-lost", evidence[:1])
    if loss.end and loss.end.latest_us and is_recovery(data, loss) and (end := describe_end([loss], None)):
        yield Mark(instant(loss.end.latest_us), "quorum", (("sentence", end.text),), evidence[1:], facts=end.facts)


def _facts_with_evidence(data: ClusterData, *kinds: FactKind) -> Iterator[tuple[int, Fact, tuple[Evidence, ...]]]:
    """Yield the facts of some kinds that have a time, each with that time and its lines."""
    facts = with_times(facts_of(data, *kinds))
    events = {}
    if facts:
        events = events_at(data, {*fact.sources for _, fact in facts})
    for time_us, fact in facts:
        yield time_us, fact, tuple(_evidence_at(source, events) for source in fact.sources[:MAX_EVIDENCE])


def _fact_mark(time_us: int, fact: Fact, kind: str, evidence: tuple[Evidence, ...]) -> Mark:
    words = ("node", fact.node or ""), ("sentence", describe_start([fact], None).text)
    return Mark(instant(time_us), kind, words, evidence, facts=(fact.id,))


def change_marks(data: ClusterData) -> list[Mark]:
    """Return the marks of changes, worded as in the story; only the latest ones quote their log line."""
    steps = change_steps(data)
    quoted = {step.source: _message_evidence(data, step.source) for step in steps[-MAX_QUOTED_CHANGES:] if step.source}
    return [
        Mark(
            instant(time_us),
            "change",
            (("sentence", step.sentence),),
            quoted.get(step.source, ()) if step.source else (),
            facts=step.statement.facts,
        )
        for time_us, step in with_times(steps)
    ]


def _message_evidence(data: ClusterData, source: Source) -> tuple[Evidence, ...]:
    """Return a line without its time and host, unless a long compressed log would have to be unpacked for it."""
    is_costly_to_read = source.line > MAX_LINES_TO_UNPACK and data.quotes.ranges_needing_full_read(
        source.file, [(source.line, source.line)]
    )
    text = "" if is_costly_to_read else data.fields_of(data.quotes.evidence(source).text).message.strip()
    if len(text) > LONGEST_QUOTE:
        text = ""
    return (Evidence(*source, text),)


def _event_mark(event: TimedEvent, kind: str, words: dict[str, str]) -> Mark:
    line = Evidence(event.file, event.line, event.text[:LONGEST_QUOTE])
    return Mark(instant(event.time_us), kind, tuple(words.items()), (line,))


def merge_marks(marks: Sequence[Mark], resolution: timedelta) -> list[Mark]:
    """Merge marks of the same kind that lie within `resolution` of the first; `marks` are in order of time."""
    groups: list[list[Mark]] = []
    latest: dict[str, list[Mark]] = {}
    for mark in marks:
        group = latest.get(mark.kind)
        if group and mark.time - group[0].time < resolution:
            group.append(mark)
        else:
            latest[mark.kind] = [mark]
            groups.append(latest[mark.kind])
    return [*map(_as_one_mark, groups)]


def _as_one_mark(marks: list[Mark]) -> Mark:
    if len(marks) == 1:
        return marks[0]
    occurrences = sum(mark.occurrences for mark in marks)
    return marks[0]._replace(occurrences=occurrences, last_time=marks[-1].last_time or marks[-1].time)


def decision_marks(data: ClusterData, failures: Mapping[str, Sequence[Mark]]) -> dict[str, list[Mark]]:
    """Return the marks of decisions by resource, in order of time; `failures` are the marks of failed operations.

    Actions planned at cluster start-up are left out, since they are not a response to a failure.
    """
    marks: dict[str, list[Mark]] = defaultdict(list)
    last_plans: dict[str, tuple[object, int]] = {}
    first_activity = _first_activity_times(data, failures)
    running = {
        name: TimeIndex(stays, lambda stay: (stay.begin_us, stay.end_us - 1)) for name, stays in stays_of(data).items()
    }
    for event in distinct_events(events_of(data, "action-planned")):
        if event.resource is None or not has_time(event) or "#" in event.resource:  # "#011" is a tab in old syslogs
            continue
        name, plan = base_name(event.resource), (event.operation, event.value)
        previous_plan, time_us = last_plans.get(name, (None, 0))
        last_plans[name] = plan, event.time_us
        if event.time_us <= first_activity.get(name, event.time_us) or (
            previous_plan == plan and event.time_us - time_us < CLUSTER_REACTION
        ):
            continue
        if event.operation == "Stop" and not (name in running and running[name].touches(event.time_us, event.time_us)):
            continue  # it makes sure that nothing is left on a node that was lost
        places = _ROLE.sub("", event.value_text).removeprefix("-> ").replace(" -> ", " → ")
        words = {"resource": name, "node": event.writer or "?", "how": event.operation or "", "places": places}
        marks[name].append(_event_mark(event, "decided", words))
    return marks


def _first_activity_times(data: ClusterData, failures: Mapping[str, Sequence[Mark]]) -> dict[str, int]:
    """Return when each resource ran or failed first."""
    first = {name: microseconds(marks[0].time) for name, marks in failures.items()}
    for name, (stay, *_) in stays_of(data).items():
        first[name] = min(stay.begin_us, first.get(name, stay.begin_us))
    return first
