"""Marks of the timeline: what happened at one moment, with the log lines that report it.

Failed operations, the scheduler's decisions, fencing, quorum, transitions, changes.  A mark holds names and values; the
page makes a sentence of them (timeline_words.html.j2).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import END_OF_TIME, TimeIndex, distinct_events, events_of, file_rank
from ha_report.incident.history.stays import Stay, placement
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, Evidence, FailedOperation, Source, base_name
from ha_report.incident.nodes.fencing import fencings
from ha_report.incident.nodes.partitions import departures_from_cluster
from ha_report.incident.story.changes import change_steps
from ha_report.times import SECOND, instant, microseconds, utc
from reports.formatting import operation_text, result_text
from reports.report_data import Mark

Rows = Mapping[Source, Event]  # the events by their lines

MOST_EVIDENCE = 3  # lines of one mark
MOST_TRANSITIONS = 3_000  # that get a mark each; of more, those near each other are counted in one
MOST_QUOTED_CHANGES, NEAR_LINES = 300, 10_000
LONGEST_QUOTE = 300  # characters of a line
_LOST = ("lost", "non-primary")
_QUORUM_CHANGES = {(None, "lost"), ("has", "lost"), ("lost", "has")}

# Of several marks at the same place, the one with the highest number is shown.
GRAVITY = {
    "failed": 9, "not-fenced": 9, "lost": 8, "fenced": 7, "quorum-lost": 6, "stopped": 4, "change": 3, "decided": 3, "cleaned": 2, "quorum": 2, "transition": 1,
}  # fmt: skip
_ROLE = when_used(
    r"\b(?:Started|Stopped|Promoted|Unpromoted|Master|Slave) (?=\S)"
)  # "Started node01 -> node02" in Pacemaker 1.0
_REPEATED = 60 * SECOND  # the scheduler plans again after each change, until the action is done


def failure_marks(incident: Incident, rows: Rows) -> dict[str, list[Mark]]:
    """Return the marks of failed operations by resource, in order of time."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    for failed in incident.failed_operations:
        if failed.time is not None:
            words = {
                "resource": failed.resource,
                "operation": operation_text(failed.operation, failed.interval_ms),
                "node": failed.node or "",
                "result": result_text(failed),
                "reason": failed.exit_reason or "",
            }
            sources = _best_first(failed, rows)
            evidence = tuple(_line(source, rows) for source in sources[:MOST_EVIDENCE])
            time = _exact_time(failed.time, sources, rows)
            marks[base_name(failed.resource)].append(Mark(time, "failed", tuple(words.items()), evidence))
    return {name: sorted(of_resource, key=lambda mark: mark.time) for name, of_resource in marks.items()}


def _best_first(failed: FailedOperation, rows: Rows) -> list[Source]:
    """Return the lines that report a failure, those in the detail log of its node first."""
    folder = f"{failed.node}/"
    return sorted(
        (Source(*source) for source in failed.sources),
        key=lambda source: (source not in rows, folder not in source.file, file_rank(source.file)),
    )


def _line(source: Source, rows: Rows) -> Evidence:
    row = rows.get(source)
    return Evidence(source.file, source.line, row.text[:LONGEST_QUOTE] if row else "")


def _exact_time(time: datetime, sources: Iterable[Source], rows: Rows) -> datetime:
    """Return the time of a failure with its fraction, which a log often has where a snapshot has only the second."""
    times = [instant(row.time_us) for source in sources if (row := rows.get(source)) and row.time_us is not None]
    in_second = [candidate for candidate in times if timedelta(0) <= candidate - time < timedelta(seconds=1)]
    if time.microsecond or not in_second:
        return time
    return min(in_second, key=lambda candidate: (not candidate.microsecond, candidate))


def cleanup_marks(incident: Incident) -> dict[str, list[Mark]]:
    """Return the marks of clean-ups by resource."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    for event in distinct_events(events_of(incident, "resource-cleaned")):
        if event.resource and event.time_us is not None:
            words = {"resource": event.resource, "node": event.node or ""}
            marks[base_name(event.resource)].append(_mark(event, "cleaned", words))
    return marks


def node_marks(incident: Incident) -> dict[str, list[Mark]]:
    """Return the marks of lost nodes, fencing and quorum by node, in order of time."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    for departure in departures_from_cluster(incident):
        if departure.kind in ("lost", "cut off"):
            words = {"node": departure.node, "how": departure.kind}
            mark = _mark(departure.reports[0], "lost", words, [*departure.reports, *departure.proof])
            marks[departure.node].append(mark)
    for fencing in fencings(incident):
        words = {
            "node": fencing.node,
            "by": fencing.fenced_by or "",
            "tries": str(fencing.failed_tries),
            "device": ", ".join(fencing.devices),
        }
        kind, time_us = ("fenced", fencing.end_us) if fencing.done else ("not-fenced", fencing.begin_us)
        mark = _mark(fencing.results[0], kind, words, [*fencing.results, *fencing.device_lines])
        marks[fencing.node].append(mark._replace(time=instant(time_us)))
    for event in quorum_changes(incident):
        kind = "quorum-lost" if event.value in _LOST else "quorum"
        marks[event.writer or ""].append(_mark(event, kind, {"node": event.writer or ""}))
    return {name: sorted(of_node, key=lambda mark: mark.time) for name, of_node in marks.items() if name}


def quorum_changes(incident: Incident) -> Iterator[Event]:
    """Yield the events in which a node loses or regains quorum, once each; a node that starts has not lost it."""
    state: dict[str, str] = {}
    for event in distinct_events(events_of(incident, "quorum", "stack-started")):
        if event.writer is None or event.time_us is None:
            continue
        before = state.get(event.writer)
        now = "new" if event.kind != "quorum" else "lost" if event.value in _LOST else "has"
        if (before, now) in _QUORUM_CHANGES:
            yield event
        state[event.writer] = "new" if (before, now) == ("new", "lost") else now


def transition_marks(incident: Incident) -> list[Mark]:
    """Return the marks of transitions, at their end; of many, one for those with one status in each stretch of time."""
    ended = [event for event in distinct_events(events_of(incident, "transition-ended")) if event.time_us is not None]
    if len(ended) <= MOST_TRANSITIONS:
        return [*map(_transition, ended)]
    times = [event.time_us or 0 for event in ended]
    stretch_us = (times[-1] - times[0]) // MOST_TRANSITIONS + 1
    groups: dict[tuple[int, str | None], list[Event]] = defaultdict(list)
    for event, time_us in zip(ended, times, strict=True):
        groups[time_us // stretch_us, event.status].append(event)
    return [_transition(run[0])._replace(times=len(run), last=utc(run[-1].time_us)) for run in groups.values()]


def _transition(event: Event) -> Mark:
    words = {"number": event.value or "?", "status": event.status or "", "node": event.writer or ""}
    return _mark(event, "transition" if event.status == "Complete" else "stopped", words)


def change_marks(incident: Incident) -> list[Mark]:
    """Return the marks of changes, as the story tells them; the latest have their line."""
    steps = change_steps(incident)
    quoted = {step.source: _message(incident, step.source) for step in steps[-MOST_QUOTED_CHANGES:] if step.source}
    return [
        Mark(
            instant(step.time_us or 0),
            "change",
            (("change", step.sentence),),
            quoted.get(step.source, ()) if step.source else (),
        )
        for step in steps
    ]


def _message(incident: Incident, source: Source) -> tuple[Evidence, ...]:
    """Return a line without its time and host, unless a long compressed log would have to be unpacked for it."""
    is_far = source.line > NEAR_LINES and incident.quotes.only_from_the_beginning(
        source.file, [(source.line, source.line)]
    )
    text = "" if is_far else incident.fields_of(incident.quotes.evidence(source).text).message.strip()
    return (Evidence(*source, text if len(text) <= LONGEST_QUOTE else ""),)


def _mark(event: Event, kind: str, words: dict[str, str], more: Iterable[Event] = ()) -> Mark:
    lines = dict.fromkeys(Evidence(each.file, each.line, each.text[:LONGEST_QUOTE]) for each in (event, *more))
    return Mark(instant(event.time_us or 0), kind, tuple(words.items()), tuple(lines)[:MOST_EVIDENCE])


def merge_marks(marks: Sequence[Mark], grain: timedelta) -> list[Mark]:
    """Return `marks`, which are in order of time, with those of a kind within `grain` of the first merged into it."""
    merged: list[Mark] = []
    latest: dict[str, int] = {}
    for mark in marks:
        number = latest.get(mark.kind)
        if number is not None and mark.time - merged[number].time < grain:
            first = merged[number]
            merged[number] = first._replace(times=first.times + mark.times, last=mark.last or mark.time)
        else:
            latest[mark.kind] = len(merged)
            merged.append(mark)
    return merged


def decision_marks(incident: Incident, failures: Mapping[str, Sequence[Mark]]) -> dict[str, list[Mark]]:
    """Return the marks of decisions by resource, in order of time; `failures` are the marks of failed operations.

    The plans of a cluster that starts are left out, as they answer no failure.
    """
    marks: dict[str, list[Mark]] = defaultdict(list)
    last: dict[str, tuple[object, int]] = {}
    first = _first_times(incident, failures)
    stays: dict[str, list[Stay]] = defaultdict(list)
    for stay in placement(incident):
        stays[stay.resource].append(stay)
    running = {name: TimeIndex(of_one, _running) for name, of_one in stays.items()}
    for event in distinct_events(events_of(incident, "action-planned")):
        if event.resource is None or event.time_us is None or "#" in event.resource:  # "#011" is a tab in old syslogs
            continue
        name, plan = base_name(event.resource), (event.operation, event.value)
        before, time_us = last.get(name, (None, 0))
        last[name] = plan, event.time_us
        if event.time_us <= first.get(name, event.time_us) or (before == plan and event.time_us - time_us < _REPEATED):
            continue
        if event.operation == "Stop" and not (name in running and running[name].touches(event.time_us, event.time_us)):
            continue  # it makes sure that nothing is left on a node that was lost
        places = _ROLE.sub("", event.value or "").removeprefix("-> ").replace(" -> ", " → ")
        words = {"resource": name, "node": event.writer or "?", "how": event.operation or "", "places": places}
        marks[name].append(_mark(event, "decided", words))
    return marks


def _running(stay: Stay) -> tuple[int, int]:
    return stay.begin_us, END_OF_TIME if stay.end_us is None else stay.end_us - 1


def _first_times(incident: Incident, failures: Mapping[str, Sequence[Mark]]) -> dict[str, int]:
    """Return when each resource ran or failed first."""
    first = {name: microseconds(marks[0].time) for name, marks in failures.items()}
    for stay in placement(incident):
        first[stay.resource] = min(stay.begin_us, first.get(stay.resource, stay.begin_us))
    return first
