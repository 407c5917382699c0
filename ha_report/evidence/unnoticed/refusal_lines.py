"""Finds the lines with which a database turned clients away, and the times that its own logs cover."""

import re
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, parameters_of
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.time_spans import SpanUs
from ha_report.common.times import MINUTE
from ha_report.evidence.voice import Voice, all_voices
from ha_report.knowledge.base import refusals
from ha_report.knowledge.model import Refusal
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE, LineTimes
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import MAX_LINES_READ

# The parameters that name the accounts of an agent's checks and of replication.
_OWN_ACCOUNTS = ("repuser", "replication_user", "monitor_user", "check_user", "test_user")


class OwnLog(NamedTuple):
    """A server's log, or a part of it."""

    times: LineTimes
    numbers: range
    is_excerpt: bool  # the collector has kept only the minutes in which the cluster did something

    @property
    def node(self) -> str | None:
        """Where it was collected."""
        return self.times.file.node


class RefusalLine(NamedTuple):
    """One client that was turned away."""

    time_us: int
    row: Refusal
    client: tuple[tuple[str, str], ...]  # the groups of the row's regex
    log: OwnLog
    number: int

    @property
    def evidence(self) -> Evidence:
        """The line itself."""
        file = self.log.times.file
        return Evidence(file.name, self.number, file.line(self.number)[:MAX_QUOTE_LENGTH])

    def message(self, data: ClusterData) -> LogMessage:
        """Return the line, parsed."""
        return log_reader(data).message_of([self.evidence], self.time_us)


def database_voices(data: ClusterData) -> list[Voice]:
    """Return the servers whose refusals are known.  The logs of several of one kind cannot be told apart."""
    if not any(log.is_of_services for log in log_reader(data).logs.values()):
        return []
    voices = [voice for voice in dict.fromkeys(all_voices(data)) if _rows_of(voice)]
    kinds = [_rows_of(voice) for voice in voices]
    return [voice for voice, kind in zip(voices, kinds, strict=True) if kinds.count(kind) == 1]


def _rows_of(voice: Voice) -> list[Refusal]:
    name = (agent_type(voice.agent) or "").removesuffix(".service")
    return [row for row in refusals() if any(fnmatchcase(name, pattern) for pattern in row.services)]


def refusal_lines(data: ClusterData, voice: Voice) -> list[RefusalLine]:
    """Return the refusals of a server in order of time.  A line that several bundles have is there several times."""
    rows, parameters = _rows_of(voice), parameters_of(data, voice.resource) or {}
    own_accounts = {("user", parameters[name]) for name in _OWN_ACCOUNTS if name in parameters}
    lines = (line for log in own_logs(data, voice) for line in _refusals_in(log, rows))
    return sorted((line for line in lines if own_accounts.isdisjoint(line.client)), key=lambda line: line.time_us)


def _refusals_in(log: OwnLog, rows: Sequence[Refusal]) -> Iterator[RefusalLine]:
    texts = log.times.file.lines(log.numbers)
    whole = "\n".join(texts)
    for row in (row for row in rows if any(anchor in whole for anchor in row.anchors)):
        pattern = re.compile(row.regex)
        for number, text, following in zip(log.numbers, texts, [*texts[1:], ""], strict=True):
            match = pattern.search(text, 0, MAX_QUOTE_LENGTH)
            if match is None or _is_exempt(row, text, following):
                continue
            if time_us := log.times.written_time(number):
                client = tuple((name, value) for name, value in match.groupdict().items() if value)
                yield RefusalLine(time_us, row, client, log, number)


def _is_exempt(row: Refusal, text: str, following: str) -> bool:
    detail = following if "DETAIL: " in following else ""
    return bool(row.unless and re.search(row.unless, f"{text[:MAX_QUOTE_LENGTH]}\n{detail[:MAX_QUOTE_LENGTH]}"))


def was_admitted_between(first: RefusalLine, last: RefusalLine) -> bool:
    """Say whether the server let the same account in between two refusals.  Few servers log that."""
    if not first.row.admitted or first.log != last.log:
        return False
    texts = first.log.times.file.lines(range(first.number, last.number))
    matches = (re.search(first.row.admitted, text[:MAX_QUOTE_LENGTH]) for text in texts)
    return any(match and ("user", match["user"]) in first.client for match in matches)


@per_cluster
def own_logs(data: ClusterData, voice: Voice) -> list[OwnLog]:
    """Return the logs of a server in all bundles; of a long one, its end."""
    logs = []
    for times in (log.open() for log in log_reader(data).logs.values() if log.is_of_services):
        name = times.file.name
        is_collection = name.endswith(SERVICE_LOGS_FILE)
        last_of_each = {section.origin: section for section in times.sections}
        for section in times.sections:
            path = section.origin or ("" if is_collection else name)
            if path and (path == voice.unit or voice.has_log(path)):
                is_rotated = any(origin and origin != path and path.startswith(origin) for origin in last_of_each)
                is_excerpt = is_collection and (is_rotated or section != last_of_each[path])
                logs.append(OwnLog(times, section.numbers[-MAX_LINES_READ:], is_excerpt))
    return logs


def covered_spans(data: ClusterData, logs: Sequence[OwnLog]) -> Iterator[SpanUs]:
    """Yield the times in which the logs would show a refusal.  The newest of each file was read to its end."""
    newest: dict[str, SpanUs] = {}
    for log in logs:
        if log.is_excerpt:
            minutes = {time_us // MINUTE for time_us in map(log.times.written_time, log.numbers) if time_us}
            yield from ((minute * MINUTE, (minute + 1) * MINUTE) for minute in minutes)
        elif first_us := _first_time_us(log, log.numbers):
            span = first_us, _first_time_us(log, log.numbers[::-1]) or first_us
            newest[log.times.file.name] = max(span, newest.get(log.times.file.name, span), key=lambda each: each[1])
            yield span
    yield from ((last_us, max(last_us, read_at_us(data, file))) for file, (_, last_us) in newest.items())


def _first_time_us(log: OwnLog, numbers: range) -> int | None:
    return next(filter(None, map(log.times.written_time, numbers)), None)


def read_at_us(data: ClusterData, file: str) -> int:
    """Return a time before which a log was not read: a collector takes its node's status first."""
    position = data.series.positions.get(file, len(data.series.earlier))
    end_us = data.series.earlier[position].time_us if position < len(data.series.earlier) else end_of_logs(data)
    return _status_times(data).get(file.rpartition("/")[0], end_us)


@per_cluster
def _status_times(data: ClusterData) -> dict[str, int]:
    statuses = (each for each in reversed(data.snapshots) if each.format != "cib" and each.file in data.collected)
    return {status.file.rpartition("/")[0]: status.time_us for status in statuses if status.time_us}
