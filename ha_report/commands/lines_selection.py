"""Resolves the options of `lines` against the cluster data, and yields the masked messages that they choose."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import tzinfo
from itertools import islice
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.config.lookups import configured_resources, primitives_in
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.core import Evidence, Source, base_name
from ha_report.cluster.time_tolerances import AROUND_WINDOW
from ha_report.commands.lines_repeats import without_late_kernel_lines
from ha_report.common.times import instant, is_time_of_day, microseconds, parse_time
from ha_report.errors import UserError
from ha_report.evidence.routine import UsualMessages, baseline_beside
from ha_report.evidence.voice import voice_of_resource
from ha_report.files.bundle_format import first_names
from ha_report.incidents.story.build_story import fact_steps
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.log_text import short_host
from ha_report.logs.reader.merged_logs import complete_log_reader, nodes_of
from ha_report.logs.reader.message import LogMessage
from ha_report.masking.mask import Mask
from ha_report.masking.masked_messages import masked_messages
from reports.terminal.merged_messages import Landmark, ShownMessage
from reports.text.control_characters import one_line
lazy from ha_report.reporting.page_logs.packed_files import MAX_FILE_BYTES, masked_files

_BATCH = 2000  # messages that are masked at once
_MAX_NAMED = 20
_NEIGHBOURS = 20  # on each side of a line without a time
# How results and fail counts are written to the CIB; other lines say the same in words.
_STATUS_UPDATE = r"[+-]+ +(?:/cib/status/|<lrm_)|Sent CIB request |CIB update \d+ result |\* \S+\]="
_PLAIN_WORDS = r"[A-Za-z0-9 _/:=|-]+"  # a pattern that cannot match a mask


class LineChoice(NamedTuple):
    """Which messages are wanted."""

    period: Window
    nodes: Sequence[str]
    resources: Sequence[str]
    pattern: re.Pattern[str] | None
    only_unusual: bool
    cited: Source | None
    moment_us: int | None  # that --around names, or at which the incident began


def time_in_logs(data: ClusterData, text: str, zone: tzinfo) -> int:
    """Return the time that `text` means; a time of day is in the last 24 hours of the logs.  Raises ValueError."""
    grace_us = AROUND_WINDOW if is_time_of_day(text) else 0
    return microseconds(parse_time(text, instant(end_of_logs(data) + grace_us), zone))


def moment_of(data: ClusterData, text: str, zone: tzinfo) -> tuple[int | None, Source | None]:
    """Return the time that --around names, and its line if it is given as FILE:LINE.  A line may have no time."""
    name, _, number = text.rpartition(":")
    paths = [entry.path for entry in data.inputs]
    files = [name] if name in paths else [path for path in paths if path.endswith(f"/{name}")]
    if not (files and re.fullmatch(r"[0-9]{1,12}", number)):
        try:
            return time_in_logs(data, text, zone), None
        except (ValueError, OverflowError, OSError) as problem:
            logs = _listed(complete_log_reader(data).logs)
            raise UserError(f"--around: {text!r} is neither a time nor FILE:LINE. The logs are: {logs}.") from problem
    if len(files) > 1:
        raise UserError(f"--around: several files are called {name!r}. Give one of: {_listed(files)}.")
    reader = complete_log_reader(data)
    if files[0] not in reader.logs:
        return None, Source(files[0], int(number))
    numbers = reader.logs[files[0]].open().file.numbers(int(number), int(number))
    if not numbers or numbers[0] < 1:
        raise UserError(f"--around: {name!r} has no line {number}.")
    source = Source(files[0], numbers[0])
    if (time_us := reader.time_of(source)) is None:
        return None, Source(files[0], int(number))
    return time_us, source


def neighbours_of(data: ClusterData, place: Source, mask: Mask, pattern: re.Pattern[str] | None) -> list[Evidence]:
    """Return the masked lines around one that has no time; with a pattern, those of its whole file that match."""
    entries = [entry for entry in data.inputs if entry.path == place.file and entry.skipped is None]
    names = {place.file: mask([place.file])[0]}
    files = masked_files(data, entries, mask, names, most_bytes=MAX_FILE_BYTES, with_traces=True)
    if not files:
        raise UserError(
            f"--around: line {place.line} of {place.file!r} has no time, and the file is over 1 MB, secret or not text. "
            "Give another line, or a time."
        )
    lines = files[0].numbered_lines
    if not 1 <= place.line <= lines[-1].line:
        raise UserError(f"--around: {place.file!r} has no line {place.line}.")
    if pattern:
        return [line for line in lines if pattern.search(line.text)]
    return [line for line in lines if abs(line.line - place.line) <= _NEIGHBOURS]


def chosen_messages(data: ClusterData, choice: LineChoice, mask: Mask) -> Iterator[ShownMessage]:
    """Yield the messages in order of time.  The pattern sees only masked text."""
    reader, usual, pattern = complete_log_reader(data), baseline_beside(data, choice.moment_us), choice.pattern
    words = []
    if pattern and re.fullmatch(_PLAIN_WORDS, pattern.pattern):
        words = pattern.pattern.lower().split("|")
    messages = reader.messages(choice.period, [_node_named(data, name) for name in choice.nodes], near_words=words)
    if choice.resources:
        messages = filter(_resource_filter(data, choice.resources), messages)
    messages = without_late_kernel_lines(messages, lambda message: _has_line(message, choice.cited))
    wanted = _marked(messages, usual, choice)
    names = {name: short for name, short in zip(reader.logs, mask(list(reader.logs)), strict=True) if name != short}
    is_renamed = bool(names or data.line_maps)
    while batch := list(islice(wanted, _BATCH)):
        masked = masked_messages(reader, [shown.message for shown in batch], mask)
        for shown, message in zip(batch, masked, strict=True):
            if pattern is None or any(pattern.search(line.text) for line in message.lines):
                cited = _renamed(in_original_lines(message, data.line_maps), names) if is_renamed else message
                yield shown if cited is shown.message else shown._replace(message=cited)


def _marked(messages: Iterable[LogMessage], usual: UsualMessages, choice: LineChoice) -> Iterator[ShownMessage]:
    """Yield the `messages` with their marks, without the routine that `choice` hides."""
    only_unusual, cited = choice.only_unusual, choice.cited
    for message in messages:
        is_unusual = not usual.is_routine(message)
        is_standing = only_unusual and not is_unusual and usual.is_standing_error(message)
        is_cited = cited is not None and _has_line(message, cited)
        if not only_unusual or is_unusual or is_standing or is_cited:
            is_trouble = is_standing or (is_unusual and usual.is_trouble(message))
            yield ShownMessage(message, is_unusual, is_cited, is_trouble, is_standing)


def landmarks_for(data: ClusterData, choice: LineChoice, mask: Mask) -> list[Landmark]:
    """Return the steps of the story around an incident or a moment.  The result of a search has none."""
    if choice.moment_us is None or choice.pattern or choice.resources:
        return []
    landmarks = [
        Landmark(step.time_us, step.statement.text, is_trouble=step.severity == "error")
        for step in fact_steps(data)
        if step.time_us is not None and choice.period.holds(step.time_us)
    ]
    return mask(sorted(landmarks, key=lambda landmark: landmark.time_us))


def _renamed(message: LogMessage, names: dict[str, str]) -> LogMessage:
    return message._replace(
        lines=tuple(Evidence(names.get(file, file), line, text) for file, line, text in message.lines),
        twins=tuple(Source(names.get(file, file), line) for file, line in message.twins),
    )


def _has_line(message: LogMessage, source: Source | None) -> bool:
    return source is not None and (source in message.twins or any(line[:2] == source for line in message.lines))


def _node_named(data: ClusterData, name: str) -> str:
    nodes = nodes_of(data)
    matching = [node for node in nodes if short_host(node) == short_host(name)]
    if not matching:
        raise UserError(f"There is no node {name!r} in the files. They have: {_listed(nodes)}.")
    return name if name in matching else matching[0]


def _resource_filter(data: ClusterData, names: Sequence[str]) -> Callable[[LogMessage], bool]:
    """Return a test for the messages of resources, or of the members of groups and clones, and for those that name them."""
    known = {base_name(event.resource) for event in data.event_rows if event.resource}
    known |= {base_name(state.id) for state in data.resources}
    known |= {resource.id for resource in configured_resources(data)}
    chosen = set(map(base_name, names))
    if unknown := chosen - known:
        raise UserError(f"There is no resource {min(unknown)!r} in the files. They have: {_listed(known)}.")
    primitives = {*primitives_in(data, name) for name in chosen}
    voices = [voice_of_resource(data, name) for name in primitives]
    chosen |= primitives
    # Also within the key of an operation or the name of an attribute: web_start_0, fail-count-web#start_0.
    named = re.compile(
        rf"(?:(?<![\w-])|fail-count-|last-failure-|master-)(?:{'|'.join(map(re.escape, chosen))})(?:_[a-z_]+_\d+)?(?![\w-])"
    )

    def is_wanted(message: LogMessage) -> bool:
        if message.is_from_cluster and re.match(_STATUS_UPDATE, message.text):
            return False
        return bool(named.search(message.text)) or any(voice.wrote(message) for voice in voices)

    return is_wanted


def _listed(names: Iterable[str]) -> str:
    return one_line(first_names(sorted(names), _MAX_NAMED)) or "none"
