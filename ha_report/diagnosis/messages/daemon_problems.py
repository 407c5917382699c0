"""Finds problems in the messages of cluster daemons, using the symptoms in `ha_report/knowledge/data/daemons/`."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    MAX_TEXT_LENGTH,
    between,
    events_of,
    file_rank,
    has_time_and_writer,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import label_for_node_id, node_names
from ha_report.cluster.nodes.used_units import is_about_other_unit
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, DAEMONS_RECONNECT, SIGN_TO_FAILURE, STACK_START_OR_STOP
from ha_report.common.phrases import strip_trailing_punctuation
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.diagnosis.messages.pasted_lines import unresolved_lines
from ha_report.diagnosis.symptom_match import has_usable_values
from ha_report.evidence.validity.errors import retraction_of
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.ended_units import failed_unit_events
from ha_report.history.nodes.fence_agent_messages import has_agent_messages
from ha_report.history.nodes.fencing import fencings
from ha_report.history.transcripts import is_harmless_in_session
from ha_report.knowledge.base import active_site, cached_by_site, daemon_symptoms
from ha_report.knowledge.model import DAEMON_DOWN, Symptom

_PROBLEM_LEVELS = ("crit", "error", "warning", None)  # None: the program logs no level
_PROBLEM_KINDS = ("unexplained", "daemon-warning")
_NO_DIGITS = str.maketrans("", "", "0123456789")
_SERVANT = lazy_compile(r"\s*(/\S+?):\s")
_LOW_LEVEL = lazy_compile(r"\b(?:info|debug|trace)\b")
_DLM_WAIT_SYMPTOMS = ("dlm-fencing-failed", "dlm-space-waits")  # messages of dlm_controld
_NOT_CONNECTED_SYMPTOM = "remote-not-connected"
_MAX_PROBLEMS = 20  # problems of one kind on one node; a crafted log names thousands of nodes


class DaemonProblem(NamedTuple):
    """A problem on a node, with all its reports."""

    symptom: Symptom
    node: str | None  # the node that logged it
    names: Mapping[str, str]  # values in the message
    events: tuple[Event, ...]  # in order of time, each report once
    restarted: TimedEvent | None  # the next successful start of the cluster on that node
    effects: tuple[DaemonProblem, ...] = ()  # the problems that followed from it

    @property
    def consequences(self) -> tuple[Event, ...]:
        """Return the first report of each of its effects."""
        return tuple(effect.events[0] for effect in self.effects)

    @property
    def first_us(self) -> int | None:
        """Return the time of the first report."""
        return self.events[0].time_us

    @property
    def severity(self) -> str:
        """Return "error", "warning" or "notice"."""
        if self.symptom.lasting and self.first_us == self.last_us:
            return "warning"
        return self.symptom.severity

    @property
    def awaits_fencing(self) -> bool:
        """Say whether the daemon hangs until a peer is fenced."""
        return self.symptom.id in _DLM_WAIT_SYMPTOMS

    @property
    def last_us(self) -> int | None:
        """Return the time of the last report."""
        return self.events[-1].time_us


@per_cluster
def daemon_problems(data: ClusterData) -> tuple[DaemonProblem, ...]:
    """Return the problems that daemons report, in order of time, without those that follow from another one."""
    problems = [problem for problem in _reported_problems(data) if not _is_expected(data, problem)]
    causes = {id(problem): _explaining_problems(data, problem, problems) for problem in problems}
    kept = [_with_consequences(problem, problems, causes) for problem in problems if not causes[id(problem)]]
    return tuple(sorted(kept, key=lambda problem: END_OF_TIME if problem.first_us is None else problem.first_us))


def possible_problem_reports(data: ClusterData) -> list[Event]:
    """Return the lines that can report a problem: warnings and worse, and lines of programs that log no level."""
    return [event for event in data.event_rows if _may_report_problem(event)]


def _may_report_problem(event: Event) -> bool:
    return event.level in _PROBLEM_LEVELS or event.kind in _PROBLEM_KINDS or event.program == "corosync"


def _site_symptom_events(data: ClusterData) -> Iterator[Event]:
    """Yield the remaining events that match a site's own symptom; those apply at every log level."""
    symptoms = [symptom for symptom in active_site().symptoms if symptom.programs]
    if not symptoms:
        return
    for event in data.event_rows:
        if _may_report_problem(event):
            continue
        if any(
            event.program in symptom.programs and symptom.search(event.text[:MAX_TEXT_LENGTH]) for symptom in symptoms
        ):
            yield event


def _reported_problems(data: ClusterData) -> list[DaemonProblem]:
    """Return all reported problems, with equal reports of a node merged."""
    groups: dict[tuple[object, ...], list[Event]] = defaultdict(list)
    first_matches: dict[tuple[object, ...], tuple[Symptom, Mapping[str, str]]] = {}
    counts_by_kind: dict[tuple[str, str | None], int] = defaultdict(int)
    for event in (
        *possible_problem_reports(data),
        *failed_unit_events(data),
        *_site_symptom_events(data),
        *_other_pasted_lines(data),
    ):
        match = symptom_of(event.program, event.text[:MAX_TEXT_LENGTH])
        if match is None or _was_retried(data, event) or is_about_other_unit(data, event.program, event.text):
            continue
        if is_harmless_in_session(data, event):
            continue
        symptom, names = match
        if symptom.id == "fence-device-check-failed" and has_agent_messages(data, event) and not fencings(data):
            continue  # the rule on fence devices reports it, with the agent's reason
        kind = symptom.id, event.writer
        title_values = {value for name, value in names.items() if name in symptom.title_names}
        key = (*kind, *sorted(title_values))
        if key not in groups:
            counts_by_kind[kind] += 1
            if counts_by_kind[kind] > _MAX_PROBLEMS:
                key = (*kind, "others")
        groups[key].append(event)
        first_matches.setdefault(key, match)
    return [_build_problem(data, *first_matches[key], _deduplicated(events)) for key, events in groups.items()]


def _was_retried(data: ClusterData, event: Event) -> bool:
    """Say whether sbd only waited for its disk at boot: Pacemaker, which starts after it, followed."""
    if not has_time_and_writer(event) or "otherwise retrying" not in event.text:
        return False
    starts = between(
        written_by(data, event.writer, ("stack-started",)), event.time_us, event.time_us + STACK_START_OR_STOP
    )
    return any(start.program == "pacemakerd" for start in starts)


def _other_pasted_lines(data: ClusterData) -> Iterator[Event]:
    """Yield the pasted lines that no parser keeps, such as warnings."""
    for pasted in unresolved_lines(data):
        line = pasted.line
        if pasted.writer and pasted.event is None and not _LOW_LEVEL.search(line.text):
            unknown = dict.fromkeys(Event._fields)
            yield Event(**unknown)._replace(  # type: ignore[arg-type]
                writer=pasted.node, node=pasted.node, program=pasted.writer, kind="daemon-warning",
                text=pasted.message, file=line.file, line=line.line,
            )  # fmt: skip


def _build_problem(
    data: ClusterData, symptom: Symptom, names: Mapping[str, str], events: tuple[Event, ...]
) -> DaemonProblem:
    writer = events[0].writer
    if "nodeid" in names:
        number = names["nodeid"]
        names = {**names, "peer": node_names(data).get(number) or label_for_node_id(number)}
    return DaemonProblem(symptom, writer, names, events, _next_successful_start(data, events[-1]))


def _deduplicated(events: Iterable[Event]) -> tuple[Event, ...]:
    """Return the reports in order of time; for each second only those of the most detailed file."""
    files: dict[int | None, str] = {}
    kept = []
    for event in sorted(events, key=lambda event: (file_rank(event.file), event.file, event.line)):
        second = None if event.time_us is None else event.time_us // SECOND
        if second is None or files.setdefault(second, event.file) == event.file:
            kept.append(event)
    return tuple(sorted(kept, key=lambda event: END_OF_TIME if event.time_us is None else event.time_us))


def _is_expected(data: ClusterData, problem: DaemonProblem) -> bool:
    """Say whether a healthy cluster also logs the problem, or the finding for a lost node covers it."""
    symptom = problem.symptom
    if len(_unexcused_reports(data, problem)) < symptom.least:
        return True
    if symptom.down == DAEMON_DOWN and _kept_running(data, problem.events[-1]):
        return True
    return symptom.departure and any(
        abs(departure.time_us - event.time_us) <= DAEMONS_RECONNECT
        for departure in departures(data)
        for event in problem.events
        if event.time_us is not None
    )


def _unexcused_reports(data: ClusterData, problem: DaemonProblem) -> list[Event]:
    """Return the reports that are not near an event at which healthy clusters log the same."""
    kinds = problem.symptom.expected_near
    excusing_events = events_of(data, *kinds) if kinds else []
    dated_texts = {event.text for event in problem.events if event.time_us is not None}
    unexcused = []
    for event in problem.events:
        is_undated_copy = event.time_us is None and event.text in dated_texts  # as `systemctl status` prints them
        if is_undated_copy and excusing_events:
            continue  # the dated report decides
        if not _is_near(excusing_events, event):
            unexcused.append(event)
    return unexcused


def _kept_running(data: ClusterData, report: Event) -> bool:
    """Say whether a process that reported a fatal error nevertheless joined the cluster and kept running."""
    if not has_time_and_writer(report) or report.pid is None:
        return False
    kinds = ("membership", "dc-set", "stack-stopped")
    soon = between(written_by(data, report.writer, kinds), report.time_us, report.time_us + SIGN_TO_FAILURE)
    later = [event for event in soon if event.file == report.file and event.line > report.line]
    return any(event.pid == report.pid for event in later) and all(event.kind != "stack-stopped" for event in later)


def _is_near(events: list[Event], event: Event) -> bool:
    return event.time_us is not None and bool(
        between(events, event.time_us - DAEMONS_RECONNECT, event.time_us + DAEMONS_RECONNECT)
    )


def _explaining_problems(
    data: ClusterData, problem: DaemonProblem, problems: list[DaemonProblem]
) -> list[DaemonProblem]:
    """Return the problems of the same node that explain this one."""
    return [
        other
        for other in problems
        if other.node == problem.node
        and explains(other.symptom, problem.symptom)
        and _overlaps_in_time(other, problem)
        and not _had_ended_before(data, other, problem)
    ]


def _had_ended_before(data: ClusterData, cause: DaemonProblem, problem: DaemonProblem) -> bool:
    """Say whether a daemon logged the end of a fault above the first report of a later problem."""
    ending, first = retraction_of(data, cause.events[-1]), problem.events[0]
    return ending is not None and ending.file == first.file and ending.line < first.line


def explains(cause: Symptom, symptom: Symptom) -> bool:
    """Say whether `symptom` is a consequence of `cause`.  If each follows from the other, the earlier row is the cause."""
    if not symptom.follows_from(cause):
        return False
    symptoms = daemon_symptoms()
    return not cause.follows_from(symptom) or symptoms.index(cause) < symptoms.index(symptom)


def _overlaps_in_time(cause: DaemonProblem, problem: DaemonProblem) -> bool:
    if cause.first_us is None or problem.first_us is None or cause.last_us is None:
        return True
    return cause.first_us - CAUSE_TO_EFFECT <= problem.first_us <= cause.last_us + CAUSE_TO_EFFECT


def _with_consequences(
    problem: DaemonProblem, problems: list[DaemonProblem], causes: Mapping[int, list[DaemonProblem]]
) -> DaemonProblem:
    """Add the problems that this one explains.  `causes` is keyed by the `id()` of a problem."""
    return problem._replace(effects=tuple(other for other in problems if problem in causes[id(other)]))


@cached_by_site(256)
def _anchors_of(program: str | None) -> tuple[tuple[str, Symptom], ...]:
    """Return the anchors of a program's symptoms in order, without digits.

    A line without a program can be of any daemon.
    """
    symptoms = (symptom for symptom in daemon_symptoms() if program is None or program in symptom.programs)
    return tuple((words.translate(_NO_DIGITS), symptom) for symptom in symptoms for words in symptom.anchors)


@cached_by_site(8192)
def _candidate_symptoms(program: str | None, text: str) -> tuple[Symptom, ...]:
    """Return the symptoms that may match a message. `text` has its digits removed, so that results can be cached."""
    return tuple(dict.fromkeys(symptom for words, symptom in _anchors_of(program) if words in text))


def symptom_of(program: str | None, text: str) -> tuple[Symptom, Mapping[str, str]] | None:
    """Return the first symptom that matches the message, with the values in it."""
    for symptom in _candidate_symptoms(program, text.translate(_NO_DIGITS)):
        match = symptom.pattern.search(text) if symptom.is_worth_searching(text) else None
        if match is not None and has_usable_values(symptom, match):
            names = {**_disk_of_servant(program, text), **match.groupdict()}
            return symptom, _cleaned_values(names)
    return None


def _cleaned_values(names: Mapping[str, str | None]) -> dict[str, str]:
    """Strip trailing punctuation, and leave out the values that are empty or contain a brace or a NUL."""
    cleaned = {}
    for name, value in names.items():
        if not value or re.search(r"[{}\0]", value):
            continue
        if stripped := strip_trailing_punctuation(value):
            cleaned[name] = stripped
    return cleaned


def _disk_of_servant(program: str | None, text: str) -> dict[str, str]:
    """Return the disk that an sbd servant process names at the start of its message, under the key "disk"."""
    match = _SERVANT.match(text) if program in (None, "sbd") else None
    return {"disk": match[1]} if match else {}


def _next_successful_start(data: ClusterData, last: Event) -> TimedEvent | None:
    """Return the node's first successful cluster start after `last`."""
    if last.time_us is None:
        return None
    later = timed_between(events_of(data, "stack-started"), last.time_us + 1, END_OF_TIME)
    return next((event for event in later if event.writer == last.writer and _joined_cluster_after(data, event)), None)


def _joined_cluster_after(data: ClusterData, start: TimedEvent) -> bool:
    reports = events_of(data, "membership", "node-state", "controller-state")
    joined = between(reports, start.time_us, start.time_us + STACK_START_OR_STOP)
    return any(event.writer == start.writer for event in joined)


def later_connection(data: ClusterData, problem: DaemonProblem) -> Event | None:
    """Return the line in which a remote node that lacked the cluster's connection accepts it."""
    if problem.symptom.id != _NOT_CONNECTED_SYMPTOM or problem.last_us is None:
        return None
    connections = written_by(data, problem.node, ("remote-connected",))
    return next(iter(between(connections, problem.last_us + 1, END_OF_TIME - 1)), None)
