"""What a service and its agent logged in a failed attempt, and not in a good one."""

from collections.abc import Iterable, Iterator
from itertools import chain, islice
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.event_lookups import between, failed_by_resource, results_of
from ha_report.cluster.model.core import Evidence, OcfRc, Source, base_name
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below
from ha_report.cluster.operations.failed_and_healthy_periods import good_periods
from ha_report.cluster.operations.folded_failures import agent_message
from ha_report.cluster.time_tolerances import START_MESSAGES_END, TROUBLE_ONSET
from ha_report.evidence.voice import Voice, voice_of
from ha_report.files.safe_regex import lazy_compile
from ha_report.logs.lines.gathered_sections import gathered_sections
from ha_report.logs.lines.message_clarity import without_harmless_errors
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.log_text import after_header
from ha_report.logs.reader.merged_logs import log_reader, nodes_of
from ha_report.logs.reader.message import LogMessage, shape_of, text_and_level
from ha_report.logs.reader.routine import is_login
from ha_report.times import SECOND
from ha_report.troubles.model import TimeRange, Trouble

MAX_LINES_READ = 50_000  # of a period, from its end
_MAX_MESSAGES = 600  # that are parsed of these
_MAX_UNDATED_LINES = 40
# What systemd says of any unit that starts, fails or stops.
_UNIT_BOOKKEEPING = lazy_compile(
    r"(?:Starting|Started|Stopped|Failed to start) |\S+: (?:Failed with result '(?:exit-code|signal)'|Consumed |Scheduled restart"
    r"|Unit entered failed state|Unit process \d+ .* remains running)"
)


@per_cluster
def said_in(data: ClusterData, trouble: Trouble) -> tuple[LogMessage, ...]:
    """Return the passage in its own order, with the first message of each shape."""
    if trouble.period is None or not (trouble.resource or trouble.speakers):
        return ()
    voice, period = voice_of(data, trouble), since_known_well(data, trouble, trouble.period)
    logged = _own_messages(data, voice, trouble.node, period)
    if trouble.operation == "monitor":
        logged = _before_recovery(trouble, logged)
    elif trouble.operation == "start":
        logged = _after_previous_stop(logged)
    if any(message.origin == voice.unit for message in logged if message.origin):  # its status tells which are its own
        logged = [message for message in logged if not voice.shares_tag(message)]
    logged = [message for message in logged if not _is_bookkeeping(message)]
    usual = usual_shapes(data, trouble, period) if logged else set()
    new = [message for message in logged if message.shape not in usual]
    new += _agent_output(data, trouble, period, new)
    return tuple(first_of_each_shape(sorted(new, key=lambda message: message.time_us)))


def since_known_well(data: ClusterData, trouble: Trouble, period: TimeRange) -> TimeRange:
    """Extend the period of a first monitor back to the start.  Other operations can hold it up for longer than its interval."""
    if trouble.operation != "monitor" or not trouble.resource:
        return period
    results = between(results_of(data, trouble.resource), period.begin_us - TROUBLE_ONSET, period.end_us)
    good = [event for event in results if event.node == trouble.node and event.rc in (OcfRc.OK, OcfRc.RUNNING_PROMOTED)]
    if good and good[-1].operation == "start" and (started_us := good[-1].time_us):
        return period._replace(begin_us=min(period.begin_us, started_us - SECOND))
    return period


def end_of_moment(time_us: int) -> int:
    """Return the latest time that a timestamp can stand for: one in whole seconds covers its second."""
    return time_us if time_us % SECOND else time_us + SECOND - 1


def first_of_each_shape(messages: Iterable[LogMessage]) -> list[LogMessage]:
    """Drop the repeats of each message, also those with the program's name before them, as on standard error."""
    firsts: dict[str, LogMessage] = {}
    for message in messages:
        firsts.setdefault(message.shape[1].removeprefix(f"{message.program}: "), message)
    return list(firsts.values())


def _own_messages(data: ClusterData, voice: Voice, node: str | None, period: TimeRange) -> list[LogMessage]:
    window = Window(
        period.begin_us - period.begin_us % SECOND, end_of_moment(period.end_us)
    )  # for logs in whole seconds
    files = _logs_for(data, node)
    latest = log_reader(data).messages(
        window, files=files, wanted=voice.may_have_written, backwards=True, most_lines=MAX_LINES_READ
    )
    own = [
        message
        for message in islice(latest, _MAX_MESSAGES)
        if _is_of_node(data, message, node) and voice.wrote(message)
    ]
    return own[::-1]


@per_cluster
def _logs_for(data: ClusterData, node: str | None) -> set[str]:
    has_shared_storage = bool(cluster_mounts(data))
    return {
        name
        for name, log in log_reader(data).logs.items()
        if node is None or log.covers(Window(), [node]) or (has_shared_storage and name.endswith(SERVICE_LOGS_FILE))
    }


def _is_of_node(data: ClusterData, message: LogMessage, node: str | None) -> bool:
    """Say whether a node may have written a message.  A log on shared storage is gathered where that is mounted by then."""
    if node is None or message.node in (node, None):
        return True
    return message.origin is not None and is_below(message.origin, *cluster_mounts(data))


def _is_bookkeeping(message: LogMessage) -> bool:
    if message.program == "systemd" and _UNIT_BOOKKEEPING.match(message.text):
        return True
    return is_login(message) or not any(map(str.isalpha, without_harmless_errors(message.text)))


def _after_previous_stop(messages: list[LogMessage]) -> list[LogMessage]:
    """Drop the end of the previous run, which a restart logs right before the start."""
    was_stopped = False
    for index, message in enumerate(messages):
        if message.program == "systemd" and message.text.startswith(("Starting ", "Started ")):
            return messages[index:] if was_stopped else messages
        was_stopped |= message.program == "systemd" and message.text.startswith("Stopped ")
    return messages


def _before_recovery(trouble: Trouble, messages: list[LogMessage]) -> list[LogMessage]:
    """Drop what follows the result in the same log and the same second."""
    ends = dict(sorted(trouble.failure.first.sources)) if trouble.failure else {}
    return [message for message in messages if message.source.line <= ends.get(*message.source)]


@per_cluster
def usual_shapes(data: ClusterData, trouble: Trouble, failed: TimeRange) -> set[object]:
    """Return the shapes of what a service logs when it starts and runs well."""
    if trouble.failure is None:
        return set()
    shapes = set(_shapes_of_earlier_starts(data, voice_of(data, trouble)))
    for node, (begin_us, end_us) in good_periods(data, trouble.failure):
        settled_us = end_us + START_MESSAGES_END
        if begin_us <= failed.end_us:
            settled_us = min(settled_us, failed.begin_us - SECOND)
        shapes |= _shapes_in(data, voice_of(data, trouble), node, TimeRange(begin_us, settled_us))
    return shapes


@per_cluster  # the failures of a resource share its good starts
def _shapes_in(data: ClusterData, voice: Voice, node: str | None, period: TimeRange) -> set[object]:
    return {message.shape for message in _own_messages(data, voice, node, period)}


@per_cluster
def _shapes_of_earlier_starts(data: ClusterData, voice: Voice) -> set[object]:
    """Return the shapes of a service's last good starts before the logs begin, which the collector adds."""
    shapes: set[object] = set()
    for node in nodes_of(data):
        sections = gathered_sections(data, node, "last_starts.txt")
        own = (lines for name, lines in sections.items() if name == voice.resource or voice.is_own_unit(name))
        for line in chain.from_iterable(own):
            fields = data.fields_of(line.text)
            text, _ = text_and_level(after_header(line.text, fields))
            shapes.add((fields.program, shape_of(text)))
    return shapes


def _agent_output(data: ClusterData, trouble: Trouble, period: TimeRange, known: list[LogMessage]) -> list[LogMessage]:
    """Return what the agent printed, which the cluster logs under its own name."""
    messages, told = [], "\n".join(message.text for message in known)
    for event in trouble.reports[:_MAX_MESSAGES]:
        if event.kind != "agent-output" or event.time_us is None or event.time_us > period.end_us + SECOND:
            continue
        text, level = text_and_level(agent_message(event).removeprefix("ocf-exit-reason:"))
        if any(line.removeprefix("ocf-exit-reason:") not in told for line in text.split("; ")):
            line = data.quotes.evidence(Source(event.file, event.line))
            program = trouble.agent_type or trouble.resource
            messages.append(
                LogMessage(
                    time_us=event.time_us,
                    node=event.writer,
                    program=program,
                    resource=trouble.resource,
                    level=level,
                    text=text,
                    lines=(line,),
                )
            )
    return messages


def undated_log_ends(data: ClusterData, trouble: Trouble) -> list[LogMessage]:
    """Return the lines without a time that end the service's own logs, if it has not run since.  Their time is 0.

    What the same log ends with on a node without a failure is left out.
    """
    if not trouble.lasts or trouble.failure is None:
        return []
    ends = list(_undated_ends(data, voice_of(data, trouble)))
    failed = {run.node for run in failed_by_resource(data).get(base_name(trouble.failure.first.resource), ())}
    usual = {message.shape for message in ends if message.node not in failed}
    return first_of_each_shape(end for end in ends if end.node == trouble.node and end.shape not in usual)


def _undated_ends(data: ClusterData, voice: Voice) -> Iterator[LogMessage]:
    excerpts = [log.open() for log in log_reader(data).logs.values() if log.name.endswith(SERVICE_LOGS_FILE)]
    for log in excerpts:
        for numbers, path in log.sections:
            if path is None or not voice.has_log(path):
                continue
            last = numbers[1:][-_MAX_UNDATED_LINES:]
            first = max(filter(log.written_time, last), default=last.start - 1) + 1
            for number in range(first, last.stop):
                line = Evidence(log.file.name, number, log.file.line(number))
                text, level = text_and_level(line.text)
                if text[:1].strip():
                    yield LogMessage(
                        time_us=0,
                        node=log.file.node,
                        program=PurePosixPath(path).name,
                        resource=None,
                        level=level,
                        text=text,
                        lines=(line,),
                        origin=path,
                    )
